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
	"maps"
	"reflect"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const (
	// minProgressDelay combines the writes of one Cluster API reconcile, which patches a Machine up to three times.
	minProgressDelay = time.Second
	// maxProgressDelay limits the wait, because only a reconcile finds the error of a provider or a blocked drain.
	maxProgressDelay = 20 * time.Second
)

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// enqueueByPriority enqueues a ScheduledMachine with its spec.priority. This also applies at startup, so
// that schedule transitions missed during downtime are handled in priority order. Status-only updates get
// the lowest priority. They are still enqueued, to correct a status that was computed from a stale cache, and because
// some decisions depend on the stored status: for example, a Machine is replaced only after ObjectsValid accepts the new spec.
var enqueueByPriority = handler.Funcs{
	CreateFunc: func(_ context.Context, e event.CreateEvent, q queue) { enqueueScheduledMachine(q, e.Object) },
	DeleteFunc: func(_ context.Context, e event.DeleteEvent, q queue) { enqueueScheduledMachine(q, e.Object) },
	UpdateFunc: func(_ context.Context, e event.UpdateEvent, q queue) {
		if onlyStatusChanged(e.ObjectOld, e.ObjectNew) {
			enqueueAfter(q, client.ObjectKeyFromObject(e.ObjectNew), handler.LowPriority, 0)
			return
		}
		enqueueScheduledMachine(q, e.ObjectNew)
	},
}

// isNews reports whether an update of a ScheduledMachine is more than the status that its latest reconcile has computed.
// A status that another writer has changed in the meantime differs from that.
func (r *Reconciler) isNews(e event.UpdateEvent) bool {
	computed, found := r.computed.Get(client.ObjectKeyFromObject(e.ObjectNew))
	isResync := e.ObjectOld.GetResourceVersion() == e.ObjectNew.GetResourceVersion()
	mayBeOwnWrite := found && !isResync
	if !mayBeOwnWrite || e.ObjectOld.GetUID() != e.ObjectNew.GetUID() {
		return true
	}
	return !onlyStatusChanged(e.ObjectOld, e.ObjectNew) || status.Differs(e.ObjectNew.(*v1alpha1.ScheduledMachine), computed)
}

func onlyStatusChanged(before, after client.Object) bool {
	// Treat a change of the Paused condition like a spec change. A reconcile returns early after writing that
	// condition, so the next reconcile does the actual work and must not get a low priority.
	paused := func(o client.Object) string {
		return conditions.GetReason(o.(conditions.Getter), clusterv1.PausedCondition)
	}
	return before.GetGeneration() == after.GetGeneration() &&
		before.GetDeletionTimestamp().Equal(after.GetDeletionTimestamp()) &&
		equality.Semantic.DeepEqual(before.GetAnnotations(), after.GetAnnotations()) &&
		equality.Semantic.DeepEqual(before.GetLabels(), after.GetLabels()) &&
		equality.Semantic.DeepEqual(before.GetFinalizers(), after.GetFinalizers()) &&
		equality.Semantic.DeepEqual(before.GetOwnerReferences(), after.GetOwnerReferences()) &&
		paused(before) == paused(after)
}

// enqueueScheduledMachine enqueues a ScheduledMachine with its own priority.
func enqueueScheduledMachine(q queue, sm client.Object) {
	enqueueAfter(q, client.ObjectKeyFromObject(sm), report.Priority(sm.(*v1alpha1.ScheduledMachine)), 0)
}

func enqueueAfter(q queue, name types.NamespacedName, priority int, delay time.Duration) {
	req := reconcile.Request{NamespacedName: name}
	if pq, ok := q.(priorityqueue.PriorityQueue[reconcile.Request]); ok {
		pq.AddWithOpts(priorityqueue.AddOpts{Priority: &priority, After: delay}, req)
		return
	}
	q.Add(req)
}

// enqueueOwner enqueues the ScheduledMachine that owns an object, or that owned it before its owner
// references were removed. It uses low priority, so that creating Machines takes precedence over status
// updates. When an object is deleted, the ScheduledMachine with the same name is enqueued regardless of
// ownership, because it may be waiting for the name to become free.
//
// An event that is only progress waits, see [Reconciler.enqueueProgress].
func (r *Reconciler) enqueueOwner() handler.EventHandler {
	owner := func(o client.Object) (name string) {
		i := slices.IndexFunc(o.GetOwnerReferences(), state.IsScheduledMachine)
		if i >= 0 {
			return o.GetOwnerReferences()[i].Name
		}

		_, wasOwned := o.GetLabels()[v1alpha1.ScheduledMachineLabel]
		if wasOwned {
			return o.GetName()
		}
		return ""
	}

	enqueue := func(name string, o client.Object, q queue) {
		if name != "" {
			enqueueAfter(q, types.NamespacedName{Namespace: o.GetNamespace(), Name: name}, handler.LowPriority, 0)
		}
	}
	return handler.Funcs{
		CreateFunc: func(_ context.Context, e event.CreateEvent, q queue) { enqueue(owner(e.Object), e.Object, q) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q queue) {
			oldOwner, newOwner := owner(e.ObjectOld), owner(e.ObjectNew)
			keepsOwner := newOwner != "" && oldOwner == newOwner
			if keepsOwner && (isOnlyProgress(e.ObjectOld, e.ObjectNew) || r.goesWithMachine(ctx, e.ObjectNew)) {
				r.enqueueProgress(q, types.NamespacedName{Namespace: e.ObjectNew.GetNamespace(), Name: newOwner})
				return
			}
			enqueue(newOwner, e.ObjectNew, q)
			if oldOwner != newOwner { // Enqueuing the same owner twice could cause two reconciles.
				enqueue(oldOwner, e.ObjectOld, q)
			}
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q queue) {
			if r.goesWithMachine(ctx, e.Object) {
				r.enqueueProgress(q, client.ObjectKeyFromObject(e.Object))
				return
			}
			q.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(e.Object)})
		},
	}
}

// enqueueProgress enqueues a ScheduledMachine after minProgressDelay, or when its status stops waiting for more progress,
// up to maxProgressDelay.
func (r *Reconciler) enqueueProgress(q queue, key types.NamespacedName) {
	delay := min(r.progress.Remaining(key, time.Now()), maxProgressDelay)
	enqueueAfter(q, key, handler.LowPriority, max(minProgressDelay, delay))
}

// goesWithMachine reports whether an object is the bootstrap or infrastructure object of a terminating Machine. Cluster
// API deletes that Machine last, so no action depends on the events of such an object.
func (r *Reconciler) goesWithMachine(ctx context.Context, o client.Object) bool {
	if _, isMachine := o.(*clusterv1.Machine); isMachine {
		return false
	}
	machine := &clusterv1.Machine{}
	err := r.Client.Get(ctx, client.ObjectKeyFromObject(o), machine, client.UnsafeDisableDeepCopy)
	return err == nil && state.IsDeleting(machine)
}

// isOnlyProgress reports whether an update of a Machine or of its objects calls for no action, and is no result or failure.
func isOnlyProgress(before, after client.Object) bool {
	if state.IsDeleting(before) != state.IsDeleting(after) {
		return false
	}
	machine, isMachine := after.(*clusterv1.Machine)
	if !isMachine {
		return true
	}

	hasSameState := resultsOf(before.(*clusterv1.Machine)) == resultsOf(machine) && maps.Equal(before.GetAnnotations(), after.GetAnnotations())
	return hasSameState && reflect.DeepEqual(before.GetOwnerReferences(), after.GetOwnerReferences())
}

// machineResults are the facts about a Machine that must be acted on or reported at once.
type machineResults struct {
	isReady, isReadyExceptForNode, needsReplacement bool
	failure                                         string
	// providerID identifies the host if the Machine disappears.
	providerID string
}

func resultsOf(machine *clusterv1.Machine) machineResults {
	stays := !state.IsDeleting(machine) // No status reports the readiness of a terminating Machine.
	return machineResults{
		isReady:              stays && conditions.IsTrue(machine, clusterv1.MachineReadyCondition),
		isReadyExceptForNode: stays && capi.IsReadyExceptForNode(machine),
		needsReplacement:     collections.IsUnhealthyAndOwnerRemediated(machine),
		failure:              stuck.TerminalFailure(machine),
		providerID:           machine.Spec.ProviderID,
	}
}

// enqueueScheduleUsers enqueues the ScheduledMachines affected by a change to a SharedSchedule or its
// override. Each is enqueued with its spec.priority, because a single edit can start many Machines at once.
func enqueueScheduleUsers(c client.Reader) handler.EventHandler {
	enqueue := func(ctx context.Context, o client.Object, q queue) {
		for _, sm := range index.ScheduleUsers(ctx, c, o, &v1alpha1.ScheduledMachineList{}) {
			enqueueScheduledMachine(q, sm)
		}
	}
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q queue) { enqueue(ctx, e.Object, q) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q queue) { enqueue(ctx, e.ObjectNew, q) },
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q queue) { enqueue(ctx, e.Object, q) },
	}
}

// ignoreResync drops the periodic resync of Machines, because their ScheduledMachines have their own.
var ignoreResync = predicate.ResourceVersionChangedPredicate{}

// metadataChanged ignores status updates of bootstrap and infrastructure objects, of which only metadata is cached.
func metadataChanged() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		before, after := meta.AsPartialObjectMetadata(e.ObjectOld), meta.AsPartialObjectMetadata(e.ObjectNew)
		after.ResourceVersion = before.ResourceVersion
		after.ManagedFields = before.ManagedFields
		return !reflect.DeepEqual(before, after)
	}}
}
