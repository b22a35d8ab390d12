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
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// In some Clusters, Cluster API deletes a Machine without a drain. The manager then takes these steps before it
// deletes the Machine:
//
//  1. Store the start of the drain on the Machine, so that a restart neither resets nor skips the timeout.
//  2. Cordon the Node and evict its Pods, until none remains or nodeDrainTimeout expires.
//  3. Store the end of the drain.
//  4. Wait until the volumes have detached or nodeVolumeDetachTimeout expires.
//
// The annotations block nothing, unlike a deletion hook. If the Machine is wanted again, desiredMachine removes them,
// and the nodetaints controller then removes the cordon.

// mustDrain reports whether the deletion of the Machine is due, and the manager has to drain its Node first.
func (r *Reconciler) mustDrain(ctx context.Context, o observed) bool {
	if o.machine == nil || isDeleting(o.machine) || o.hasNoNode() || o.skipsDrainAndVolumes() {
		return false
	}
	isDue := decideRunning(o).action == actionDeleteMachine
	return isDue && o.machine.Spec.ClusterName == o.sm.Spec.ClusterName && r.replacesClusterAPIDrain(ctx, o)
}

// skipsDrainAndVolumes reports whether the host was reclaimed, or the Machine is excluded from both steps.
func (o observed) skipsDrainAndVolumes() bool {
	isExcluded := o.isExcludedBy(clusterv1.ExcludeNodeDrainingAnnotation) && o.isExcludedBy(clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation)
	return isExcluded || schedule.Reclaimed(o.inputs.Override, o.now)
}

// isExcludedBy reports whether the Machine has one of Cluster API's annotations that skip a step. The annotations of a
// reclaim can outlast it, so they count only for a terminating ScheduledMachine, whose reclaim has no override.
func (o observed) isExcludedBy(annotation string) bool {
	by, isSet := o.machine.Annotations[annotation]
	return isSet && (by != v1alpha1.EmergencyReclaimEvent || isDeleting(o.sm))
}

// replacesClusterAPIDrain reports whether Cluster API may neither drain nor delete the Nodes of a Cluster that stays.
// It mirrors isDeleteNodeAllowed in Cluster API's Machine controller. If a read fails, the manager drains, because a
// second drain costs only time.
func (r *Reconciler) replacesClusterAPIDrain(ctx context.Context, o observed) bool {
	if r.drainer == nil || o.cluster == nil || isDeleting(o.cluster) {
		return false
	}
	machines, err := nodes.ListMachines(ctx, r.Client, client.ObjectKeyFromObject(o.cluster))
	hasControlPlaneMachine := err == nil && slices.ContainsFunc(machines, func(m clusterv1.Machine) bool {
		return util.IsControlPlaneMachine(&m) && !isDeleting(&m)
	})
	return !hasControlPlaneMachine && !r.preflight.HasExternalControlPlane(ctx, r.subject(o))
}

// currentDrain returns the stored drain if it belongs to the removal that is due, and otherwise the zero value. A drain
// starts again after a pause or a restore, because the Node may have received new Pods.
func (o observed) currentDrain() shutdown.Drain {
	if !o.drainsNode || annotations.HasPaused(o.machine) || o.awaitsShutdownRecord() {
		return shutdown.Drain{}
	}
	stored := shutdown.DrainOf(o.machine)
	if stored.Started.Before(o.resumedAt()) || stored.Started.After(o.drainClock()) {
		return shutdown.Drain{}
	}
	return stored
}

// drainClock returns the time to store for a step of the drain. It is never before resumedAt, which comes from the
// clock of the API server.
func (o observed) drainClock() time.Time {
	resumed := o.resumedAt()
	if resumed.After(o.realNow) {
		return resumed
	}
	return o.realNow
}

// drainFirst returns the next step of the manager's own drain, or the given deletion if no such step remains.
func (o observed) drainFirst(deletion step) step {
	progress := o.currentDrain()
	switch {
	case !o.drainsNode:
		return deletion
	case annotations.HasPaused(o.machine):
		return o.waitForDrain(deletionStageOf(o.machine), nil)
	case o.awaitsShutdownRecord(): // The drain belongs to the shutdown, which decide records next.
		return o.waitForDrain(deletionStage{description: drainingDescription}, nil)
	case progress.Started.IsZero():
		next := o.waitForDrain(deletionStage{description: drainingDescription}, nil)
		next.action = actionStartDrain
		next.deletionCause = deletion.deletionCause
		return next
	case progress.Ended.IsZero():
		return o.decideEvictions(deletion)
	default:
		return o.decideVolumeWait(deletion)
	}
}

const drainingDescription = "the manager is draining the Node"

// drainStage returns the stage in which the manager evicts Pods.
func (o observed) drainStage() deletionStage {
	started := o.currentDrain().Started
	return deletionStage{description: drainingDescription, started: started, timesOut: started.Add(*shutdown.ForMachine(o.sm.Spec).DrainTimeout)}
}

func (o observed) decideEvictions(deletion step) step {
	stage := o.drainStage()
	next := o.waitForDrain(stage, o.evictions)
	switch {
	case o.isExcludedBy(clusterv1.ExcludeNodeDrainingAnnotation), o.hasEnded(stage, o.evictions):
		next.action = actionEndDrain
		next.deletionCause = deletion.deletionCause
	case o.evictions == nil:
		next.action = actionEvictPods
	}
	return next
}

func (o observed) decideVolumeWait(deletion step) step {
	started := o.currentDrain().Ended
	seconds := *shutdown.WithTimeouts(clusterv1.MachineDeletionSpec{}, o.sm.Spec).NodeVolumeDetachTimeoutSeconds
	stage := deletionStage{description: "the manager is waiting for volumes to detach", started: started, timesOut: started.Add(time.Duration(seconds) * time.Second)}
	if o.isExcludedBy(clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation) || o.hasEnded(stage, o.volumes) {
		return deletion
	}
	next := o.waitForDrain(stage, o.volumes)
	if o.volumes == nil {
		next.action = actionCheckVolumes
	}
	return next
}

// hasEnded reports whether a stage is done or has timed out. A timeout counts only after an attempt, so that Pods are
// evicted even if the manager was down until then.
func (o observed) hasEnded(stage deletionStage, attempt *drain.Report) bool {
	if attempt == nil || attempt.Postponed {
		return false
	}
	return attempt.Done || !o.realNow.Before(stage.timesOut)
}

// waitForDrain returns a step that reports a stage, and the result of this reconcile's attempt if there is one.
func (o observed) waitForDrain(stage deletionStage, attempt *drain.Report) step {
	reason := v1alpha1.MachineDeletingReason
	if o.want == schedule.Off {
		reason = v1alpha1.WaitingForShutdownGraceReason // A window that opens still keeps the Machine.
	}
	next := waitFor(reason, "Waiting to delete Machine %s: %s", o.machine.Name, stage)
	next.requeueAt = o.now.Add(drain.PollInterval)
	if attempt == nil {
		return next
	}
	previous := conditions.GetMessage(o.sm, v1alpha1.MachineReadyCondition)
	switch {
	case attempt.Obstacle != "":
		next.message += ": " + attempt.Obstacle
	case attempt.Postponed && strings.HasPrefix(previous, next.message): // Keep the last known obstacle.
		next.message = previous
	}
	next.requeueAt = o.now.Add(attempt.RetryAfter)
	if stage.timesOut.After(o.realNow) {
		next.requeueAt = requeue.Earliest(next.requeueAt, o.now.Add(stage.timesOut.Sub(o.realNow)))
	}
	return next
}

// uncordonTimeout limits how long --cascade=orphan waits for a Node that cannot be uncordoned.
const uncordonTimeout = 5 * time.Minute

// uncordonStage returns the stage in which the manager uncordons the Node of a Machine that is being orphaned.
func (o observed) uncordonStage() deletionStage {
	started := o.sm.DeletionTimestamp.Time
	return deletionStage{description: "the manager is removing the cordon of its drain", started: started, timesOut: started.Add(uncordonTimeout)}
}

// decideOrphaning removes the cordon of a drain before the finalizer, because no controller visits the Node afterwards.
// It does not depend on the stored drain, because the cordon of a cancelled one can still be there.
func (o observed) decideOrphaning() step {
	stage := o.uncordonStage()
	switch {
	case !o.drainsNode, o.hasEnded(stage, o.uncordoning):
		return step{action: actionRemoveFinalizer}
	case o.uncordoning == nil:
		return step{action: actionUncordon}
	}
	next := waitFor(v1alpha1.MachineDeletingReason, "Waiting to orphan Machine %s: %s", o.machine.Name, stage)
	if o.uncordoning.Obstacle != "" {
		next.message += ": " + o.uncordoning.Obstacle
	}
	next.requeueAt = o.now.Add(o.uncordoning.RetryAfter)
	return next
}

func (r *Reconciler) uncordon(ctx context.Context, o observed) observed {
	o.uncordoning = new(r.drainer.Uncordon(ctx, o.cluster, o.machine))
	givesUp := !o.uncordoning.Done && o.hasEnded(o.uncordonStage(), o.uncordoning)
	if givesUp && !shutdown.DrainOf(o.machine).Started.IsZero() {
		message := "The Node of the orphaned Machine " + o.machine.Name + " may still be cordoned: uncordon it in the workload cluster. " + o.uncordoning.Obstacle
		ctrl.LoggerFrom(ctx).Info("Warning: "+message, "reason", v1alpha1.NodeCordonedReason)
		r.Recorder.Event(o.sm, corev1.EventTypeWarning, v1alpha1.NodeCordonedReason, status.Message(message))
	}
	return o
}

func (r *Reconciler) startDrain(ctx context.Context, o observed, why string) (observed, error) {
	o, err := r.storeDrain(ctx, o, shutdown.Drain{Started: o.drainClock()})
	if err != nil || o.awaitingCache {
		return o, err
	}
	if o.want == schedule.Off {
		observeLateness(lateness.Cleanup, o.deletionDue(), r.Clock.Now())
	}
	logCause(ctx, "Draining the Node, because Cluster API may skip the drain in this Cluster", o.machine.Name, o.causeFor(why))
	return o, nil
}

func (r *Reconciler) endDrain(ctx context.Context, o observed) (observed, error) {
	o, err := r.storeDrain(ctx, o, shutdown.Drain{Started: o.currentDrain().Started, Ended: o.drainClock()})
	if err != nil || o.awaitingCache {
		return o, err
	}
	timeout := *shutdown.ForMachine(o.sm.Spec).DrainTimeout
	timedOut := o.evictions != nil && !o.evictions.Done
	if timedOut && waitsForDrain(timeout) {
		message := describeDrainTimeout("Machine "+o.machine.Name, timeout) + " The last attempt reported: " + o.evictions.Obstacle
		r.Recorder.Event(o.sm, corev1.EventTypeWarning, v1alpha1.DrainTimedOutEvent, status.Message(message))
	}
	return o, nil
}

// storeDrain writes the progress of the drain to the Machine. It sets awaitingCache if the Machine has changed.
func (r *Reconciler) storeDrain(ctx context.Context, o observed, progress shutdown.Drain) (observed, error) {
	machine := *o.machine
	written, err := status.Metadata(ctx, client.WithFieldOwner(r.Client, v1alpha1.FieldManager), &machine, func(m *clusterv1.Machine) { progress.SetOn(&m.ObjectMeta) })
	if err != nil {
		return o, fmt.Errorf("storing the progress of the drain on Machine %s: %w", machine.Name, err)
	}
	o.machine = &machine
	o.awaitingCache = !written
	return o, nil
}

// deleteLastNode deletes the Node of a terminating ScheduledMachine's last Machine, if Cluster API has not. The
// nodetaints controller deletes the Nodes of all earlier Machines.
func (r *Reconciler) deleteLastNode(ctx context.Context, o observed) error {
	orphans := slices.Contains(o.sm.Finalizers, metav1.FinalizerOrphanDependents)
	if orphans || r.DeletePredecessorNodes == nil || o.sm.Status.NodeRef == nil || !r.replacesClusterAPIDrain(ctx, o) {
		return nil
	}
	return r.DeletePredecessorNodes(ctx, o.sm)
}
