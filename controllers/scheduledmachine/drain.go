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
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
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

// In some Clusters, Cluster API deletes a Machine without a drain. The manager then repeats one step for as long as the
// Machine stays: it cordons the Node, evicts its Pods and checks its volumes. Only the attempt of the same reconcile can
// allow the deletion.
//
// Any Pod delays the deletion until nodeDrainTimeout expires. Afterwards, volumes, stopping Pods and a Node that cannot
// be checked delay it until nodeVolumeDetachTimeout expires. Annotations on the Machine store the starts of both
// timeouts, so that a restart neither resets nor skips them.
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
		return metav1.HasLabel(m.ObjectMeta, clusterv1.MachineControlPlaneLabel) && m.DeletionTimestamp.IsZero()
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

// drainFirst returns the next step of the manager's own drain, or the given deletion if the drain is over.
func (o observed) drainFirst(deletion step) step {
	if !o.drainsNode {
		return deletion
	}
	next := o.waitForDrain()
	switch {
	case annotations.HasPaused(o.machine):
	case o.awaitsShutdownRecord(): // The drain belongs to the shutdown, which decide records next.
	case o.currentDrain().Started.IsZero():
		next.action = actionStartDrain
		next.deletionCause = deletion.deletionCause
	case o.drainAttempt == nil:
		next.action = actionDrain
	case o.drainAttempt.Postponed:
	case o.drainAttempt.Done:
		return deletion
	case !o.drainAfterAttempt().Equal(o.currentDrain()):
		next.action = actionStoreDrain
		next.deletionCause = deletion.deletionCause
	case o.hasEnded(o.drainStage(), o.drainAttempt):
		return deletion
	}
	return next
}

// drainAfterAttempt returns the starts of the timeouts that apply to what this reconcile's attempt has found.
func (o observed) drainAfterAttempt() shutdown.Drain {
	progress := o.currentDrain()
	found := o.drainAttempt
	hasJoinedSince := found.NodeCreated.After(progress.Started) && !found.NodeCreated.After(o.realNow)
	waitsForPods := !found.PodsAreGone && o.realNow.Before(o.drainTimesOut())
	switch {
	case hasJoinedSince:
		return shutdown.Drain{Started: o.drainClock()}
	case waitsForPods:
		progress.Ended = time.Time{}
	case progress.Ended.IsZero() && found.NeedsMoreTime():
		progress.Ended = o.drainClock()
	}
	return progress
}

func (o observed) drainTimesOut() time.Time {
	return o.currentDrain().Started.Add(*shutdown.ForMachine(o.sm.Spec).DrainTimeout)
}

// drainStage describes the drain, with the timeout that is running.
func (o observed) drainStage() deletionStage {
	if annotations.HasPaused(o.machine) {
		return deletionStageOf(o.machine)
	}
	progress := o.currentDrain()
	stage := deletionStage{description: "the manager is draining the Node", started: progress.Started, timesOut: o.drainTimesOut()}
	needsMoreTime := o.drainAttempt == nil || o.drainAttempt.NeedsMoreTime()
	if needsMoreTime && !progress.Ended.IsZero() {
		seconds := *shutdown.WithTimeouts(clusterv1.MachineDeletionSpec{}, o.sm.Spec).NodeVolumeDetachTimeoutSeconds
		stage.timesOut = progress.Ended.Add(time.Duration(seconds) * time.Second)
	}
	return stage
}

// hasEnded reports whether a stage is done or has timed out. A timeout counts only after an attempt, so that Pods are
// evicted even if the manager was down until then.
func (o observed) hasEnded(stage deletionStage, attempt *drain.Report) bool {
	if attempt == nil || attempt.Postponed {
		return false
	}
	return attempt.Done || !o.realNow.Before(stage.timesOut)
}

// waitForDrain returns a step that reports the drain, and the result of this reconcile's attempt if there is one.
func (o observed) waitForDrain() step {
	stage := o.drainStage()
	attempt := o.drainAttempt
	reason := v1alpha1.MachineDeletingReason
	if o.want == schedule.Off {
		reason = v1alpha1.WaitingForShutdownGraceReason // A window that opens still keeps the Machine.
	}
	next := waitFor(reason, "Waiting to delete Machine %s: %s", o.machine.Name, stage)
	next.requeueAt = o.now.Add(drain.PollInterval)
	if attempt == nil {
		return next
	}
	isSameWait := !o.attempted.has(actionStartDrain) && conditions.GetReason(o.sm, v1alpha1.MachineReadyCondition) == reason
	switch {
	case attempt.Obstacle != "":
		next.message += ": " + attempt.Obstacle
	case attempt.Postponed && isSameWait:
		next.keepsCondition = true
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

func (r *Reconciler) attemptDrain(ctx context.Context, o observed) observed {
	skips := drain.Skips{
		Pods:    o.isExcludedBy(clusterv1.ExcludeNodeDrainingAnnotation),
		Volumes: o.isExcludedBy(clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation),
	}
	o.drainAttempt = new(r.drainer.Drain(ctx, o.cluster, o.machine, skips))
	return o
}

// logDrainProgress logs the obstacle of this reconcile's attempt if it changes the status.
func logDrainProgress(ctx context.Context, s *statusBuilder, before *v1alpha1.ScheduledMachine) {
	hasChanged := conditions.GetMessage(before, v1alpha1.MachineReadyCondition) != conditions.GetMessage(s.sm, v1alpha1.MachineReadyCondition)
	if hasChanged && s.drainAttempt != nil && s.drainAttempt.Obstacle != "" {
		ctrl.LoggerFrom(ctx).Info("The drain is not complete", "Machine", s.machine.Name, "obstacle", s.drainAttempt.Obstacle)
	}
}

// describeAbandonedDrain returns a message if the manager deletes the Machine although Pods remain, or may remain, after
// its own drain. Otherwise it returns "".
func (o observed) describeAbandonedDrain() string {
	timeout := *shutdown.ForMachine(o.sm.Spec).DrainTimeout
	if o.drainAttempt == nil || o.drainAttempt.PodsAreGone || !waitsForDrain(timeout) {
		return ""
	}
	return status.Message(describeDrainTimeout("Machine "+o.machine.Name, timeout) + " The last attempt reported: " + o.drainAttempt.Obstacle)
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
