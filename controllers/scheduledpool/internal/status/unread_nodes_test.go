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

package status

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

func TestReconcilerNeitherSetsNorClearsReadyWhileNodesAreAwaited(t *testing.T) {
	g := NewWithT(t)
	now := time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)
	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: "default", Name: name, Generation: 1}
	}
	workers := &clusterv1.MachineDeployment{ObjectMeta: named("workers"), Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev", Replicas: new(int32(1))}}
	workers.Annotations = pool.State{Applied: pool.Applied{Mode: pool.Sized, Size: pool.Exactly(1), Since: now}}.Annotations()
	workers.Status.ReadyReplicas = new(int32(1))
	machine := &clusterv1.Machine{ObjectMeta: named("workers-a")}
	machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: "workers"}
	machine.Status.NodeRef.Name = "a"
	conditions.Set(machine, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue})
	sp := &v1alpha1.ScheduledPool{ObjectMeta: named("office"), Spec: v1alpha1.ScheduledPoolSpec{
		ClusterName: "dev", MachineDeployment: "workers",
		Schedule: v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}},
		Inside:   &v1alpha1.PoolSize{Replicas: new(int32(1))}, Outside: v1alpha1.PoolSize{Replicas: new(int32(0))},
	}}
	scheme := runtime.NewScheme()
	g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	b := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(sp).WithObjects(&clusterv1.Cluster{ObjectMeta: named("dev")}, workers, machine, sp)
	for _, kind := range []client.Object{workers, machine, sp, &v1alpha1.Booking{}, &clusterv1.MachinePool{}, &clusterv1.MachineSet{}} {
		b.WithIndex(kind, pool.IndexName, pool.IndexKeys)
	}
	c := b.Build()

	isReadyAfterRestart := func(nodesAreKnown bool) bool {
		r := &Reconciler{Client: c, Recorder: &record.FakeRecorder{}, Clock: clocktesting.NewFakePassiveClock(now)}
		r.awaitsNodes = func(client.ObjectKey) bool { return true }
		r.WhyUnschedulable = func(context.Context, client.ObjectKey, string, []v1alpha1.NodeTaint) (string, bool) {
			return "", nodesAreKnown
		}
		g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(sp)})).Error().NotTo(HaveOccurred())
		g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(sp), sp)).To(Succeed())
		g.Expect(conditions.IsFalse(sp, v1alpha1.ReadyCondition)).To(BeFalse())
		return conditions.IsTrue(sp, v1alpha1.ReadyCondition)
	}
	g.Expect(isReadyAfterRestart(false)).To(BeFalse())
	g.Expect(isReadyAfterRestart(true)).To(BeTrue())
	g.Expect(isReadyAfterRestart(false)).To(BeTrue())
}
