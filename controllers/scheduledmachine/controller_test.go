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

package scheduledmachine

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/observe"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// The reconciler must check the filter itself, because an event for a Machine, Cluster or override enqueues the
// ScheduledMachine in every manager, regardless of its watch filter.
func TestReconcileHonorsWatchFilter(t *testing.T) {
	g := NewWithT(t)
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", Labels: map[string]string{clusterv1.WatchLabel: "theirs"}}}
	c := fake.NewClientBuilder().WithScheme(NewScheme()).WithObjects(sm).WithStatusSubresource(sm).Build()
	key := client.ObjectKeyFromObject(sm)
	for _, filter := range []string{"ours", "theirs"} {
		r := WithoutManager(&Reconciler{Client: c, Clock: clock.RealClock{}, WatchFilterValue: filter})
		g.Expect(r.Reconcile(t.Context(), reconcile.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
		now := &v1alpha1.ScheduledMachine{}
		g.Expect(c.Get(t.Context(), key, now)).To(Succeed())
		g.Expect(len(now.Status.Conditions) == 0).To(Equal(filter == "ours"), filter)
	}
}

// The fake client rejects the patch in the same way as OwnerReferencesPermissionEnforcement.
func TestReconcileHonorsKillSwitchIfMetadataPatchIsRejected(t *testing.T) {
	g := NewWithT(t)
	meta := metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: meta, Spec: ValidSpec()}
	sm.Spec.KillSwitch = true
	sm.Spec.Schedule = v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{{From: "2000-01-01", To: "2000-01-01", Active: ptr.To(true)}}}
	machine := &clusterv1.Machine{ObjectMeta: meta, Spec: clusterv1.MachineSpec{ClusterName: sm.Spec.ClusterName}}
	machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sm, state.ScheduledMachineKind)}
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: sm.Spec.ClusterName, UID: "2"}}

	refusing := interceptor.Funcs{Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
		return apierrors.NewForbidden(v1alpha1.GroupVersion.WithResource("scheduledmachines").GroupResource(), "worker",
			errors.New("cannot set an ownerRef on a resource you can't delete"))
	}}
	live := fake.NewClientBuilder().WithScheme(NewScheme()).WithStatusSubresource(sm).WithObjects(sm, machine, cluster).WithInterceptorFuncs(refusing).Build()
	events := record.NewFakeRecorder(10)
	// Once stale is set, the cached client returns it instead of the current ScheduledMachine.
	var stale *v1alpha1.ScheduledMachine
	c := interceptor.NewClient(live, interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
		if into, ok := o.(*v1alpha1.ScheduledMachine); ok && stale != nil {
			stale.DeepCopyInto(into)
			return nil
		}
		return c.Get(ctx, key, o, options...)
	}})
	nodes := workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(cluster), fake.NewClientBuilder().Build())
	r := WithoutManager(&Reconciler{Client: c, APIReader: live, Nodes: nodes, Recorder: events, Clock: clocktesting.NewFakePassiveClock(time.Now())})
	request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(sm)}
	_, err := r.Reconcile(t.Context(), request) // It writes the condition Paused.
	g.Expect(err).NotTo(HaveOccurred())
	before := &v1alpha1.ScheduledMachine{}
	g.Expect(live.Get(t.Context(), request.NamespacedName, before)).To(Succeed())
	_, err = r.Reconcile(t.Context(), request)
	g.Expect(err).To(MatchError(ContainSubstring("can't delete")))

	g.Expect(c.Get(t.Context(), request.NamespacedName, sm)).To(Succeed())
	g.Expect(conditions.Get(sm, v1alpha1.MachineReadyCondition)).To(And(
		HaveField("Reason", v1alpha1.CreateFailedReason),
		HaveField("Message", And(ContainSubstring("finalizers and owners"), ContainSubstring("can't delete"), ContainSubstring("ClusterRole labelled")))))
	g.Expect(events.Events).To(Receive(HavePrefix("Normal " + v1alpha1.MachineDeletedEvent)))
	g.Expect(events.Events).To(Receive(HavePrefix("Warning " + v1alpha1.CreateFailedReason)))
	g.Expect(apierrors.IsNotFound(c.Get(t.Context(), request.NamespacedName, machine))).To(BeTrue())

	stale = before
	r.observer.Expectations = observe.Expectations{}
	_, err = r.Reconcile(t.Context(), request)
	g.Expect(err).To(MatchError(ContainSubstring("can't delete")))
	g.Expect(events.Events).NotTo(Receive(), "the Event is not repeated")
}

func TestReconcileReportsAPauseThatDelaysAShutdownEvenIfStatusHasNoMachine(t *testing.T) {
	g := NewWithT(t)
	meta := metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: meta, Spec: ValidSpec()}
	sm.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
	sm.Spec.Schedule = v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{{From: "2000-01-01", To: "2000-01-01", Active: ptr.To(true)}}}
	conditions.Set(sm, metav1.Condition{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.OutOfWindowReason})
	machine := &clusterv1.Machine{ObjectMeta: meta}
	machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sm, state.ScheduledMachineKind)}
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: sm.Spec.ClusterName}}
	c := fake.NewClientBuilder().WithScheme(NewScheme()).WithStatusSubresource(sm).WithObjects(sm, machine, cluster).Build()
	r := WithoutManager(&Reconciler{Client: c, Clock: clock.RealClock{}})
	request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(sm)}

	for range 2 { // The first reconcile writes the condition Paused.
		g.Expect(r.Reconcile(t.Context(), request)).Error().NotTo(HaveOccurred())
	}

	g.Expect(c.Get(t.Context(), request.NamespacedName, sm)).To(Succeed())
	g.Expect(sm.Status.Verdict.Severity).To(Equal(v1alpha1.SeverityProblem))
}
