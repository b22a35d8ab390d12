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
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/throttle"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// desiredState specifies whether the Machine should exist, and why.
type desiredState struct {
	want    schedule.Wants
	reason  string // reason and message are reported in the ScheduleActive condition.
	message string
}

// action identifies the write that a reconcile step performs.
type action int

const (
	// actionNone writes nothing. A watch event or a timed requeue triggers the next reconcile.
	actionNone action = iota
	// actionCreate creates the next missing object: the bootstrap object, the infrastructure object or the
	// Machine.
	actionCreate
	// actionUpdateMachine patches the Machine in place.
	actionUpdateMachine
	// actionRecordShutdown stores the start or the cancellation of the grace period on the Machine.
	actionRecordShutdown
	// actionStartDrain, actionDrain, actionStoreDrain and actionUncordon are the steps in drain.go.
	actionStartDrain
	actionDrain
	actionStoreDrain
	actionUncordon
	// actionDeleteMachine deletes the Machine. Cluster API then drains the Node, unless the manager had to, and
	// deletes the related objects.
	actionDeleteMachine
	// actionDeleteChildren deletes bootstrap and infrastructure objects that no Machine will use.
	actionDeleteChildren
	// actionRemoveFinalizer removes the ScheduledMachine's finalizer after all its objects have been deleted, or
	// to orphan them.
	actionRemoveFinalizer
)

// actions is a set of actions that is copied by assignment.
type actions uint

func (s actions) has(a action) bool { return s&(1<<a) != 0 }
func (s *actions) add(a action)     { *s |= 1 << a }

// step describes what a reconcile does next: either the write to perform, or the reason for waiting.
type step struct {
	action action
	// waiting is true if the controller is waiting for a grace period or a deletion to finish.
	waiting bool
	// reason and message are reported in the MachineReady condition if waiting is true.
	reason, message string
	// keepsCondition is true if the reconcile has learned nothing new about a wait that MachineReady already reports.
	keepsCondition bool
	// requeueAt is the time at which to reconcile again. It is zero if watch events are sufficient.
	requeueAt time.Time
	// deletionCause explains in the Event and the log why the Machine is being deleted.
	deletionCause string
	// postponed is set if the write was not sent because similar requests are hanging.
	postponed *throttle.Postponement
	// problem is a failure that the user must fix, and err is a failure that is retried with backoff. Both are
	// reported in status.
	problem *status.Problem
	err     error
}

func waitFor(reason, format string, args ...any) step {
	return step{waiting: true, reason: reason, message: fmt.Sprintf(format, args...)}
}

func waitForDeletion(obj *unstructured.Unstructured) step {
	next := waitFor(v1alpha1.WaitingForPreviousReason, "Waiting for %s %s to be deleted", obj.GetKind(), obj.GetName())
	if len(obj.GetFinalizers()) > 0 {
		next.message += ": it has the finalizers " + strings.Join(obj.GetFinalizers(), ", ")
	}
	return next
}

// describeFinalizers returns a message fragment that lists the finalizers blocking an object's deletion.
func describeFinalizers(o metav1.Object) string {
	return "blocked by finalizers " + strings.Join(o.GetFinalizers(), ", ")
}

// decide returns the next step for the observed state. It is a pure function and makes all decisions about
// creating, updating and deleting the Machine.
func decide(o observed) step {
	next := decideMachine(o)
	// The shutdown is recorded last, and even if another action has failed. Otherwise each retry of that action
	// would restart the grace period.
	if (next.action == actionNone || o.attempted.has(next.action)) && o.hasUnrecordedShutdown() {
		next.action = actionRecordShutdown
	}
	return next
}

func decideMachine(o observed) step {
	var next step
	switch {
	case isDeleting(o.sm) && !slices.Contains(o.sm.Finalizers, v1alpha1.ScheduledMachineFinalizer):
		return step{} // The Machine was deleted or orphaned, and only other controllers' finalizers remain.
	case isDeleting(o.sm) && slices.Contains(o.sm.Finalizers, metav1.FinalizerOrphanDependents):
		// The user passed --cascade=orphan. The policy in config/admission/deletion.yaml keeps the garbage collector
		// from removing that finalizer before this controller has seen it.
		return o.decideOrphaning()
	case o.keepsRestoredHost():
		return waitFor(v1alpha1.NodeWithoutMachineReason, "%s", o.describeRestoredHost())
	case o.machine == nil && o.want == schedule.Keep:
		return step{}
	case o.machine == nil:
		return decideAbsent(o)
	case isDeleting(o.machine):
		next = decideDeleting(o)
	default:
		next = decideRunning(o)
	}
	if next.action == actionDeleteMachine && o.needsUpdateBeforeDeletion() {
		next.action = actionUpdateMachine
		return next
	}
	if next.action == actionDeleteMachine {
		next = o.drainFirst(next)
	}
	stays := next.action == actionNone || o.failed.has(actionDeleteMachine)
	if stays && o.needsUpdate() {
		next.action = actionUpdateMachine
	}
	return next
}

// needsUpdate reports whether the Machine differs from the desired one. It skips the status, which is large and the same.
func (o observed) needsUpdate() bool {
	desired := o.desiredMachine()
	hasSameKeys := maps.Equal(desired.Labels, o.machine.Labels) && maps.Equal(desired.Annotations, o.machine.Annotations)
	hasSameOwners := equality.Semantic.DeepEqual(desired.OwnerReferences, o.machine.OwnerReferences)
	return !hasSameKeys || !hasSameOwners || !equality.Semantic.DeepEqual(&desired.Spec, &o.machine.Spec)
}

// needsUpdateBeforeDeletion reports whether the Machine still lacks hooks or timeouts that protect its Pods. If the
// update fails, only a scheduled shutdown waits for it.
func (o observed) needsUpdateBeforeDeletion() bool {
	if o.attempted.has(actionUpdateMachine) && (o.want != schedule.Off || !o.failed.has(actionUpdateMachine)) {
		return false
	}
	desired := o.desiredMachine()
	return !maps.Equal(desired.Annotations, o.machine.Annotations) || !equality.Semantic.DeepEqual(desired.Spec.Deletion, o.machine.Spec.Deletion)
}

// decideAbsent returns the next step if the ScheduledMachine has no Machine.
func decideAbsent(o observed) step {
	obsolete := o.obsoleteChildren()
	keptUntil := o.restoreDeadline(obsolete)
	switch {
	case o.readErr != nil:
		return step{err: o.readErr}
	case o.want == schedule.On && o.nameConflict != nil:
		return step{problem: nameTaken(o.nameConflict)}
	case keptUntil.After(o.now):
		return o.waitForRestore(obsolete[0], keptUntil)
	case o.adoptsRestoredHost():
		return o.createOrWaitForHost()
	case len(obsolete) > 0:
		next := waitForDeletion(obsolete[0])
		if slices.ContainsFunc(obsolete, func(obj *unstructured.Unstructured) bool { return !isDeleting(obj) }) {
			next.action = actionDeleteChildren
		}
		return next
	case o.want == schedule.On && o.leftover != "":
		next := waitFor(v1alpha1.WaitingForPreviousReason, "Waiting for %s of the previous Machine to be deleted", o.leftover)
		next.requeueAt = o.now.Add(time.Second) // Poll, because the previous Machine's leftover objects are not watched.
		return next
	case o.versionBlocker != nil:
		return o.waitForVersion()
	case o.want == schedule.On:
		return o.createOrWaitForHost()
	case !o.sm.DeletionTimestamp.IsZero():
		return step{action: actionRemoveFinalizer}
	default:
		return step{}
	}
}

// decideDeleting returns a step that waits for the Machine's deletion and reports its progress.
func decideDeleting(o observed) step {
	next := waitFor(v1alpha1.MachineDeletingReason, "Waiting for Cluster API to drain and delete Machine %s", o.machine.Name)
	if o.want == schedule.On {
		next = waitFor(v1alpha1.MachineDeletingReason, "Waiting for the previous Machine %s to be deleted", o.machine.Name)
	}
	stage := deletionStageOf(o.machine)
	for _, detail := range []string{stage.String(), conditions.GetMessage(o.machine, clusterv1.MachineDeletingCondition)} {
		if detail != "" {
			next.message += ": " + detail
		}
	}
	if stage.wakeAt.After(o.realNow) {
		next.requeueAt = o.now.Add(stage.wakeAt.Sub(o.realNow))
	}
	return next
}

// decideRunning returns the next step if the Machine exists and is not being deleted.
func decideRunning(o observed) step {
	deleteBecause := func(cause string) step {
		next := decideDeleting(o)
		next.action, next.deletionCause = actionDeleteMachine, cause
		return o.deferIfEndless(next)
	}
	switch o.want {
	case schedule.Keep:
		return step{}
	case schedule.Gone:
		if o.cluster == nil && o.reason == v1alpha1.KillSwitchReason {
			// A restore can create the Cluster last. Until then, the Node cannot be drained, and Cluster API deletes no host.
			return waitFor(v1alpha1.ClusterNotFoundReason, "Machine %s cannot be drained, because Cluster %s does not exist: restore it", o.machine.Name, o.sm.Spec.ClusterName)
		}
		if o.awaitsNodeLookup() {
			return o.waitForNodeLookup()
		}
		return deleteBecause(o.message)
	case schedule.WithCluster:
		if isForegroundDeletion(o.cluster) {
			return deleteBecause(o.message)
		}
		return waitFor(v1alpha1.MachineDeletingReason, "Waiting for Cluster API to delete Machine %s together with Cluster %s", o.machine.Name, o.cluster.Name)
	case schedule.Off:
		since, _ := o.shutdownSince()
		noNode := o.hasNoNode() || o.foundNoNode
		switch stage, deadline := shutdown.ForMachine(o.sm.Spec).At(shutdown.Progress{Since: since, Idle: noNode || o.isNodeIdle()}, o.now); {
		case stage == shutdown.Expired && o.awaitsNodeLookup():
			return o.waitForNodeLookup()
		case stage == shutdown.Expired:
			return deleteBecause(o.message)
		case collections.IsUnhealthyAndOwnerRemediated(o.machine):
			return deleteBecause("a MachineHealthCheck found it unhealthy. " + o.message)
		case stage == shutdown.Idle && noNode:
			return deleteBecause("it has no Node, so it runs no Pods. " + o.message)
		case stage == shutdown.Idle:
			return deleteBecause("its Node is idle. " + o.message)
		default:
			next := waitFor(v1alpha1.WaitingForShutdownGraceReason, "Machine %s will be deleted %s", o.machine.Name, o.describeGracePeriod())
			next.requeueAt = deadline
			if o.searchesForNode() { // This controller gets no event when the Nodes can be read again.
				next.requeueAt = requeue.Earliest(deadline, o.now.Add(drain.PollInterval))
			}
			return next
		}
	}
	switch {
	case collections.IsUnhealthyAndOwnerRemediated(o.machine):
		return deleteBecause("a MachineHealthCheck found it unhealthy, so it will be replaced")
	case o.readErr != nil:
		return step{err: o.readErr}
	case o.nameConflict != nil:
		return step{problem: nameTaken(o.nameConflict)}
	case o.isMissing(o.sources.Infrastructure) && o.machine.Spec.ProviderID != "":
		// This happens if clusterctl moved the Machine while it was being deleted, because a move does not
		// preserve the deletion timestamp.
		return deleteBecause("its infrastructure object no longer exists")
	case o.isOutdatedWithoutHost():
		return deleteBecause("the spec changed before it had a host, so it will be replaced")
	case o.hasCorrection:
		return deleteBecause("its template changed before it had a host, so it will be replaced")
	case o.terminatingChild() != nil:
		return waitForDeletion(o.terminatingChild())
	case slices.ContainsFunc(o.sources.All(), o.isMissing):
		return o.createOrWaitForHost()
	default:
		return step{}
	}
}

// hasNoNode reports whether the Machine's host is known not to have joined the cluster.
func (o observed) hasNoNode() bool {
	return o.sm.Status.NodeRef == nil && capi.HasNoNode(o.machine)
}

// isForegroundDeletion reports whether the Cluster is being deleted with foreground propagation. The
// garbage collector then deletes its dependents first, without waiting for Cluster API's lifecycle hooks.
// A dependent with a second owner, such as a scheduled Machine, only loses its owner reference to the
// Cluster.
func isForegroundDeletion(cluster *clusterv1.Cluster) bool {
	return slices.Contains(cluster.Finalizers, metav1.FinalizerDeleteDependents)
}

// isDeleting reports whether an object has a deletion timestamp.
func isDeleting(o metav1.Object) bool { return !o.GetDeletionTimestamp().IsZero() }
