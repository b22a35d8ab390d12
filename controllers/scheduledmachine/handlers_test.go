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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestOnlyStatusChanged(t *testing.T) {
	set := func(conditionType string, status metav1.ConditionStatus, reason string) func(*v1alpha1.ScheduledMachine) {
		return func(sm *v1alpha1.ScheduledMachine) {
			conditions.Set(sm, metav1.Condition{Type: conditionType, Status: status, Reason: reason})
		}
	}
	for _, row := range []struct {
		what   string
		change func(*v1alpha1.ScheduledMachine)
		behind bool
	}{
		{"a status update", set(v1alpha1.ReadyCondition, metav1.ConditionTrue, v1alpha1.MachineReadyReason), true},
		{"an edit", func(sm *v1alpha1.ScheduledMachine) { sm.Generation++ }, false},
		{"an annotation", func(sm *v1alpha1.ScheduledMachine) { sm.Annotations = map[string]string{"a": "b"} }, false},
		{"the end of a pause", set(clusterv1.PausedCondition, metav1.ConditionFalse, clusterv1.NotPausedReason), false},
	} {
		t.Run(row.what, func(t *testing.T) {
			before := &v1alpha1.ScheduledMachine{}
			set(clusterv1.PausedCondition, metav1.ConditionTrue, clusterv1.PausedReason)(before)
			after := before.DeepCopy()
			row.change(after)
			NewWithT(t).Expect(onlyStatusChanged(before, after)).To(Equal(row.behind))
		})
	}
}

// countingQueue counts calls to Add, including those that the queue deduplicates.
type countingQueue struct {
	queue
	added int
}

func (q *countingQueue) Add(r reconcile.Request) {
	q.added++
	q.queue.Add(r)
}

func TestEnqueueOwnerIncludesPreviousOwner(t *testing.T) {
	q := &countingQueue{queue: workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())}
	defer q.ShutDown()
	o := NewSnapshot(schedule.On, Running)
	lost := o.Machine.DeepCopy()
	lost.OwnerReferences, lost.Labels = nil, nil
	(&Reconciler{}).enqueueOwner().Update(t.Context(), event.UpdateEvent{ObjectOld: o.Machine, ObjectNew: lost}, q)
	NewWithT(t).Expect(q.Len()).To(Equal(1))
	(&Reconciler{}).enqueueOwner().Update(t.Context(), event.UpdateEvent{ObjectOld: o.Machine, ObjectNew: o.Machine}, q)
	NewWithT(t).Expect(q.added).To(Equal(2), "once for each event")
}

// delayRecorder records the delay of each request.
type delayRecorder struct {
	priorityqueue.PriorityQueue[reconcile.Request]
	delays []time.Duration
}

func (q *delayRecorder) AddWithOpts(o priorityqueue.AddOpts, _ ...reconcile.Request) {
	q.delays = append(q.delays, o.After)
}

func (q *delayRecorder) Add(reconcile.Request) { q.delays = append(q.delays, 0) }

func TestEnqueueOwnerDelaysProgressButNotADeletion(t *testing.T) {
	before := NewSnapshot(schedule.On, Running).Machine
	progressed := before.DeepCopy()
	progressed.Status.Phase = string(clusterv1.MachinePhaseProvisioned)
	deleted := before.DeepCopy()
	deleted.DeletionTimestamp = new(metav1.Now())

	q := &delayRecorder{}
	for _, after := range []*clusterv1.Machine{progressed, deleted} {
		(&Reconciler{}).enqueueOwner().Update(t.Context(), event.UpdateEvent{ObjectOld: before, ObjectNew: after}, q)
	}
	NewWithT(t).Expect(q.delays).To(Equal([]time.Duration{time.Second, 0}))
}

func TestEnqueueOwnerDelaysTheStepsOfADeletionButNotItsEnd(t *testing.T) {
	g := NewWithT(t)
	ready := NewSnapshot(schedule.Off, Running).Machine
	ready.DeletionTimestamp = new(metav1.Now())
	ready.Finalizers = []string{clusterv1.MachineFinalizer}
	conditions.Set(ready, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue})
	machine := ready.DeepCopy()
	conditions.Set(machine, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionFalse})
	deletedHost := &metav1.PartialObjectMetadata{ObjectMeta: machine.ObjectMeta}
	host := deletedHost.DeepCopy()
	host.DeletionTimestamp = nil

	scheme := runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	q := &delayRecorder{}
	enqueue := (&Reconciler{Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(machine).Build()}).enqueueOwner()
	enqueue.Update(t.Context(), event.UpdateEvent{ObjectOld: ready, ObjectNew: machine}, q)
	enqueue.Update(t.Context(), event.UpdateEvent{ObjectOld: host, ObjectNew: deletedHost}, q)
	enqueue.Delete(t.Context(), event.DeleteEvent{Object: deletedHost}, q)
	enqueue.Delete(t.Context(), event.DeleteEvent{Object: machine}, q)

	withoutMachine := (&Reconciler{Client: fake.NewClientBuilder().WithScheme(scheme).Build()}).enqueueOwner()
	withoutMachine.Delete(t.Context(), event.DeleteEvent{Object: deletedHost}, q)
	g.Expect(q.delays).To(Equal([]time.Duration{time.Second, time.Second, time.Second, 0, 0}))
}

func TestIgnoreResyncPassesEachRealUpdate(t *testing.T) {
	g := NewWithT(t)
	before := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{ResourceVersion: "1"}}
	after := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{ResourceVersion: "2"}}
	g.Expect(ignoreResync.Update(event.UpdateEvent{ObjectOld: before, ObjectNew: before})).To(BeFalse())
	g.Expect(ignoreResync.Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after})).To(BeTrue())
}

func TestIsOnlyProgress(t *testing.T) {
	set := func(status metav1.ConditionStatus, types ...string) func(*clusterv1.Machine) {
		return func(m *clusterv1.Machine) {
			for _, conditionType := range types {
				conditions.Set(m, metav1.Condition{Type: conditionType, Status: status, Reason: "Changed"})
			}
		}
	}
	for name, row := range map[string]struct {
		change func(*clusterv1.Machine)
		want   bool
	}{
		"another step of the start": {set(metav1.ConditionFalse, clusterv1.MachineReadyCondition), true},
		"a provider ID":             {func(m *clusterv1.Machine) { m.Spec.ProviderID = "host://1" }, false},
		"the Machine is Ready":      {set(metav1.ConditionTrue, clusterv1.MachineReadyCondition), false},
		"a failed health check":     {set(metav1.ConditionFalse, clusterv1.MachineHealthCheckSucceededCondition, clusterv1.MachineOwnerRemediatedCondition), false},
		"a deletion":                {func(m *clusterv1.Machine) { m.DeletionTimestamp = new(metav1.Now()) }, false},
		"an annotation":             {func(m *clusterv1.Machine) { m.Annotations = map[string]string{"a": "b"} }, false},
	} {
		t.Run(name, func(t *testing.T) {
			after := &clusterv1.Machine{}
			row.change(after)
			NewWithT(t).Expect(isOnlyProgress(&clusterv1.Machine{}, after)).To(Equal(row.want))
		})
	}
}

func TestIsNewsSkipsOnlyTheStatusThatTheLatestReconcileComputed(t *testing.T) {
	keep := func(*v1alpha1.ScheduledMachine) {}
	set := func(conditionType string) func(*v1alpha1.ScheduledMachine) {
		return func(sm *v1alpha1.ScheduledMachine) {
			conditions.Set(sm, NewCondition(conditionType, metav1.ConditionTrue, "Changed", ""))
		}
	}
	for name, row := range map[string]struct {
		compute, store func(*v1alpha1.ScheduledMachine)
		want           bool
	}{
		"the computed status":          {keep, keep, false},
		"a merge with another status":  {keep, set(v1alpha1.NodeTaintedCondition), true},
		"an edit of the spec":          {keep, func(sm *v1alpha1.ScheduledMachine) { sm.Generation++ }, true},
		"a resync":                     {keep, func(sm *v1alpha1.ScheduledMachine) { sm.ResourceVersion = "" }, true},
		"a new result of ObjectsValid": {set(v1alpha1.ObjectsValidCondition), keep, true},
		"the status of a new spec":     {func(sm *v1alpha1.ScheduledMachine) { sm.Status.ObservedGeneration++ }, keep, true},
	} {
		t.Run(name, func(t *testing.T) {
			r := &Reconciler{}
			before := NewSnapshot(schedule.On).ScheduledMachine
			after := before.DeepCopy()
			after.Status.Phase = v1alpha1.PhaseActive
			row.compute(after)
			r.expectStatus(before, after)
			after.ResourceVersion = "2"
			row.store(after)
			NewWithT(t).Expect(r.isNews(event.UpdateEvent{ObjectOld: before, ObjectNew: after})).To(Equal(row.want))
		})
	}
}
