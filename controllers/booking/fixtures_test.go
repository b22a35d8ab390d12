/*
Copyright 2026 The 5-Spot Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package booking

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// evening is outside the office hours of the fixture.
var evening = time.Date(2027, time.January, 5, 20, 0, 0, 0, time.UTC)

// fixture is a booked Cluster whose pool has one Ready Node. Tests change the objects before they call start.
type fixture struct {
	cluster *clusterv1.Cluster
	workers *clusterv1.MachineDeployment
	machine *clusterv1.Machine
	office  *v1alpha1.ScheduledPool
	booking *v1alpha1.Booking
	others  []client.Object
	// nodeProblem explains why the Node accepts no Pods.
	nodeProblem string
	// isConnecting is true until the manager has listed the Nodes of the workload cluster.
	isConnecting bool

	client.Client
	g        *WithT
	ctx      context.Context
	clock    *clocktesting.FakePassiveClock
	recorder *record.FakeRecorder
}

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "default", Name: name, UID: types.UID(name), Generation: 1, CreationTimestamp: metav1.NewTime(evening)}
}

func after(d time.Duration) metav1.Time { return metav1.NewTime(evening.Add(d)) }

func newBooking(name string) *v1alpha1.Booking {
	return &v1alpha1.Booking{ObjectMeta: named(name), Spec: v1alpha1.BookingSpec{ClusterName: "dev-1", Until: after(2 * time.Hour), By: "anna"}}
}

func newFixture(t *testing.T) *fixture {
	f := &fixture{
		g: NewWithT(t), ctx: t.Context(), clock: clocktesting.NewFakePassiveClock(evening), recorder: record.NewFakeRecorder(10),
		cluster: &clusterv1.Cluster{ObjectMeta: named("dev-1")},
		workers: &clusterv1.MachineDeployment{ObjectMeta: named("workers"), Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev-1", Replicas: new(int32(1))}},
		machine: &clusterv1.Machine{ObjectMeta: named("workers-a")},
		booking: newBooking("late"),
		office: &v1alpha1.ScheduledPool{ObjectMeta: named("office"), Spec: v1alpha1.ScheduledPoolSpec{
			ClusterName: "dev-1", MachineDeployment: "workers",
			Schedule: v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}},
			Inside:   &v1alpha1.PoolSize{Replicas: new(int32(1))}, Outside: v1alpha1.PoolSize{Replicas: new(int32(0))},
		}},
	}
	f.workers.Annotations = sizing.State{Applied: sizing.Applied{Mode: sizing.Sized, Size: sizing.Exactly(1), Since: evening}}.Annotations()
	f.workers.Status.ReadyReplicas = new(int32(1))
	f.machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: "workers"}
	f.machine.Status.NodeRef.Name = "a"
	conditions.Set(f.machine, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue})
	return f
}

// start creates the fake client with the fixture's objects.
func (f *fixture) start() {
	scheme := runtime.NewScheme()
	f.g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	b := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(f.booking).
		WithObjects(f.cluster, f.workers, f.machine, f.office, f.booking).WithObjects(f.others...)
	for _, kind := range []client.Object{f.workers, f.machine, f.office, f.booking, &clusterv1.MachinePool{}, &clusterv1.MachineSet{}} {
		b.WithIndex(kind, pool.IndexName, schedules.IndexKeys)
	}
	f.Client = b.Build()
}

// reconcile updates the status of the Cluster's Bookings.
func (f *fixture) reconcile() ctrl.Result {
	r := &Reconciler{Client: f.Client, Clock: f.clock, Recorder: f.recorder}
	r.whyUnschedulable = func(client.ObjectKey, string) (string, bool) {
		return f.nodeProblem, !f.isConnecting
	}
	r.knownOutage = workloadtest.NoOutage
	r.readNode = workloadtest.UnknownNodes{}.Cached
	r.awaitsNodes = func(client.ObjectKey) bool { return true }
	result, err := r.Reconcile(f.ctx, ctrl.Request{NamespacedName: client.ObjectKey{Namespace: "default", Name: f.booking.Spec.ClusterName}})
	f.g.Expect(err).NotTo(HaveOccurred())
	return result
}

// ready reads a Booking, and formats its Ready condition as "Status/Reason: Message".
func (f *fixture) ready(b *v1alpha1.Booking) string {
	f.g.Expect(f.Get(f.ctx, client.ObjectKeyFromObject(b), b)).To(Succeed())
	c := ptr.Deref(conditions.Get(b, v1alpha1.ReadyCondition), metav1.Condition{})
	return fmt.Sprintf("%s/%s: %s", c.Status, c.Reason, c.Message)
}
