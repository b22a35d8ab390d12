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

package pooltaints

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

const oldTaint, newTaint = "old:NoSchedule", "new:NoSchedule"

// fixture is a Cluster that declares newTaint, and a MachinePool that is still annotated with oldTaint.
type fixture struct {
	cluster clusterv1.Cluster
	pool    clusterv1.MachinePool
	filter  string
	// listErr is the error that listing ScheduledPools returns. The fixture has no ScheduledPools.
	listErr   error
	intercept interceptor.Funcs
	events    *record.FakeRecorder
}

func newFixture() *fixture {
	f := &fixture{events: record.NewFakeRecorder(1)}
	f.cluster.Name, f.pool.Spec.ClusterName = "fleet", "fleet"
	f.cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{{Name: variables.NodeTaints}}
	f.declare(`[{"key":"new","effect":"NoSchedule"}]`)
	f.pool.ObjectMeta = metav1.ObjectMeta{
		Name: "fleet-gpu",
		Labels: map[string]string{
			clusterv1.ClusterNameLabel: "fleet", clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachinePoolNameLabel: "gpu",
		},
		Annotations: map[string]string{taintsAnnotation: oldTaint, ownershipAnnotation: oldTaint},
	}
	return f
}

func (f *fixture) declare(value string) {
	f.cluster.Spec.Topology.Variables[0].Value.Raw = []byte(value)
}

// reconcile handles one event of the pool and returns its taints annotation afterwards.
func (f *fixture) reconcile(t *testing.T) (string, error) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	f.intercept.List = func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
		return f.listErr
	}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(&f.cluster, &f.pool).WithInterceptorFuncs(f.intercept).Build()
	r := &Reconciler{Client: c, Recorder: f.events, WatchFilterValue: f.filter, Clock: clock.RealClock{}, SettlingTime: time.Minute}
	_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&f.pool)})
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(&f.pool), &f.pool)).To(Succeed())
	return f.pool.Annotations[taintsAnnotation], err
}

func TestReconcileAnnotatesAMachinePool(t *testing.T) {
	NewWithT(t).Expect(newFixture().reconcile(t)).To(Equal(newTaint))
}

func TestReconcileRecordsTheInitialTaintsOfTheVariableUntilItIsEmpty(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	f.cluster.Spec.Topology.ClassRef.Name = "class"
	f.cluster.Spec.Topology.Workers.MachinePools = []clusterv1.MachinePoolTopology{{Name: "gpu"}}
	g.Expect(f.reconcile(t)).Error().NotTo(HaveOccurred())
	g.Expect(initial.RecordedOn(&f.pool)).To(HaveField("List", ConsistOf(HaveField("Key", "new"))))

	f.declare(`[]`)
	g.Expect(f.reconcile(t)).Error().NotTo(HaveOccurred())
	g.Expect(initial.RecordedOn(&f.pool)).To(BeNil())
}

func TestReconcileLeavesThePoolUnchanged(t *testing.T) {
	for name, change := range map[string]func(*fixture){
		"paused Cluster":             func(f *fixture) { f.cluster.Spec.Paused = new(true) },
		"paused pool":                func(f *fixture) { f.pool.Annotations[clusterv1.PausedAnnotation] = "" },
		"other watch filter":         func(f *fixture) { f.filter = "team" },
		"pool outside the topology":  func(f *fixture) { delete(f.pool.Labels, clusterv1.ClusterTopologyOwnedLabel) },
		"variable of another type":   func(f *fixture) { f.declare(`"gpu"`) },
		"invalid taint":              func(f *fixture) { f.declare(`[{"key":"a,b","effect":"NoSchedule"}]`) },
		"annotation in the topology": func(f *fixture) { f.pool.Spec.Template.Annotations = map[string]string{taintsAnnotation: oldTaint} },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture()
			change(f)
			NewWithT(t).Expect(f.reconcile(t)).To(Equal(oldTaint))
		})
	}
}

func TestReconcileKeepsAValueThatTheUserSetsConcurrently(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	f.intercept.Patch = func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
		f.pool.Annotations[taintsAnnotation] = "user:NoSchedule"
		g.Expect(c.Update(ctx, &f.pool)).To(Succeed())
		return c.Patch(ctx, o, patch, options...)
	}
	g.Expect(f.reconcile(t)).To(Equal("user:NoSchedule"))
	g.Expect(f.events.Events).NotTo(Receive())
}

func TestReconcileReportsAFailedPatch(t *testing.T) {
	g, f, failure := NewWithT(t), newFixture(), errors.New("the webhook is down")
	f.intercept.Patch = func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
		return failure
	}
	_, err := f.reconcile(t)
	g.Expect(err).To(MatchError(failure))
	g.Expect(f.events.Events).To(Receive(And(HavePrefix("Warning "+AutoscalerTaintsFailedEvent), HaveSuffix(failure.Error()))))
}

func TestReconcileKeepsTheTaintsOfADeletedOrUnreadableScheduledPool(t *testing.T) {
	for listErr, want := range map[error]string{nil: oldTaint + "," + newTaint, errors.New("forbidden"): oldTaint} {
		f := newFixture()
		f.listErr, f.pool.Annotations[pool.TaintsAnnotation] = listErr, `{"taints":[{"key":"old","effect":"NoSchedule"}]}`
		got, _ := f.reconcile(t)
		NewWithT(t).Expect(got).To(Equal(want))
		NewWithT(t).Expect(pool.Of(&f.pool).Taints()).To(HaveField("List", HaveLen(1)))
	}
}
