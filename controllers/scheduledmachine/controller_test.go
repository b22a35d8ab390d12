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
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// Events for a Machine, Cluster or override enqueue the ScheduledMachine in every manager.
func TestReconcileHonorsWatchFilter(t *testing.T) {
	g := NewWithT(t)
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", Labels: map[string]string{clusterv1.WatchLabel: "theirs"}}}
	c := fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(sm).WithStatusSubresource(sm).Build()
	key := client.ObjectKeyFromObject(sm)
	for _, filter := range []string{"ours", "theirs"} {
		r := &Reconciler{Client: c, Clock: clock.RealClock{}, WatchFilterValue: filter}
		g.Expect(r.Reconcile(t.Context(), reconcile.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
		now := &v1alpha1.ScheduledMachine{}
		g.Expect(c.Get(t.Context(), key, now)).To(Succeed())
		g.Expect(len(now.Status.Conditions) == 0).To(Equal(filter == "ours"), filter)
	}
}

// Cluster API sets providerID shortly before it marks the Machine as provisioned. An infrastructure object
// that is missing from the cache at that point must not be treated as deleted.
func TestActKeepsMachineIfInfrastructureIsNotCachedYet(t *testing.T) {
	g := NewWithT(t)
	o := newObserved(schedule.On, func(o *observed) { o.version = "v1.36.4" }, running)
	o.machine.Spec.ProviderID, o.machine.Status = "host://1", clusterv1.MachineStatus{}
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{o.children.Infrastructure.GroupVersionKind().GroupVersion(), o.children.Bootstrap.GroupVersionKind().GroupVersion()})
	o.sm.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"0-23"}}
	o.cluster.Namespace = o.sm.Namespace
	there := []client.Object{o.sm, o.cluster, o.machine}
	for _, obj := range o.children.All() {
		obj.SetNamespace(o.sm.Namespace)
		obj.SetOwnerReferences([]metav1.OwnerReference{ownerReference(o.sm, scheduledMachineKind)})
		mapper.Add(obj.GroupVersionKind(), meta.RESTScopeNamespace)
		there = append(there, obj)
	}
	c := fake.NewClientBuilder().WithScheme(newScheme()).WithRESTMapper(mapper).WithObjects(there...).Build()
	r := &Reconciler{Client: c, APIReader: c, Recorder: record.NewFakeRecorder(1), expectations: newExpectations()}
	o.children.Infrastructure = nil
	after, next, err := r.act(t.Context(), o)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(next).To(Equal(step{}))
	g.Expect(isDeleting(after.machine)).To(BeFalse())
}

// The fake client rejects the patch in the same way as OwnerReferencesPermissionEnforcement.
func TestReconcileHonorsKillSwitchIfMetadataPatchIsRejected(t *testing.T) {
	g := NewWithT(t)
	meta := metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: meta, Spec: validSpec()}
	sm.Spec.KillSwitch = true
	sm.Spec.Schedule = v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{{From: "2000-01-01", To: "2000-01-01", Active: ptr.To(true)}}}
	machine := &clusterv1.Machine{ObjectMeta: meta, Spec: clusterv1.MachineSpec{ClusterName: sm.Spec.ClusterName}}
	machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sm, scheduledMachineKind)}
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: sm.Spec.ClusterName, UID: "2"}}

	refusing := interceptor.Funcs{Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
		return apierrors.NewForbidden(v1alpha1.GroupVersion.WithResource("scheduledmachines").GroupResource(), "worker",
			errors.New("cannot set an ownerRef on a resource you can't delete"))
	}}
	live := fake.NewClientBuilder().WithScheme(newScheme()).WithStatusSubresource(sm).WithObjects(sm, machine, cluster).WithInterceptorFuncs(refusing).Build()
	events := record.NewFakeRecorder(10)
	// A cache that lags shows what was there before.
	var stale *v1alpha1.ScheduledMachine
	c := interceptor.NewClient(live, interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
		if into, ok := o.(*v1alpha1.ScheduledMachine); ok && stale != nil {
			stale.DeepCopyInto(into)
			return nil
		}
		return c.Get(ctx, key, o, options...)
	}})
	r := &Reconciler{Client: c, APIReader: live, Recorder: events, Clock: clocktesting.NewFakePassiveClock(time.Now()), expectations: newExpectations()}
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

	stale, r.expectations = before, newExpectations()
	_, err = r.Reconcile(t.Context(), request)
	g.Expect(err).To(MatchError(ContainSubstring("can't delete")))
	g.Expect(events.Events).NotTo(Receive(), "it was told")
}

func TestReconcileReportsAPauseThatKeepsAMachineWhichTheStatusLacks(t *testing.T) {
	g := NewWithT(t)
	meta := metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: meta, Spec: validSpec()}
	sm.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
	sm.Spec.Schedule = v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{{From: "2000-01-01", To: "2000-01-01", Active: ptr.To(true)}}}
	conditions.Set(sm, metav1.Condition{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.OutOfWindowReason})
	machine := &clusterv1.Machine{ObjectMeta: meta}
	machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sm, scheduledMachineKind)}
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: sm.Spec.ClusterName}}
	c := fake.NewClientBuilder().WithScheme(newScheme()).WithStatusSubresource(sm).WithObjects(sm, machine, cluster).Build()
	r := &Reconciler{Client: c, Clock: clock.RealClock{}}
	request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(sm)}

	for range 2 { // The first reconcile writes the condition Paused.
		g.Expect(r.Reconcile(t.Context(), request)).Error().NotTo(HaveOccurred())
	}

	g.Expect(c.Get(t.Context(), request.NamespacedName, sm)).To(Succeed())
	g.Expect(sm.Status.Verdict.Severity).To(Equal(v1alpha1.SeverityProblem))
}
