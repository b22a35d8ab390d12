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

package nodes

import (
	"context"
	"errors"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/reclaim"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// scopeOf returns which taints may change. A Machine has no grace period once it or its owner is being deleted, or with killSwitch.
func (r *Reconciler) scopeOf(objects inputs.Objects) decide.Scope {
	sm := objects.ScheduledMachine
	switch {
	case objects.Machine == nil || !r.isShuttingDown(objects):
		return decide.AllTaints
	case isFrozen(objects.Cluster, objects.Machine) || !sm.DeletionTimestamp.IsZero() || sm.Spec.KillSwitch:
		return decide.NoTaints
	default:
		return decide.FirstTaints
	}
}

// isShuttingDown reports whether the Machine is being deleted or is due to be. It evaluates the schedule
// instead of reading the status, which may lag. Otherwise, an edit that both ends the schedule window and
// changes the taints would still change the Node.
func (r *Reconciler) isShuttingDown(objects inputs.Objects) bool {
	begun := shutdown.HasBegun(objects.ScheduledMachine, objects.Machine)
	if annotations.HasPaused(objects.ScheduledMachine) {
		return begun
	}
	return begun || objects.Leaving(r.Clock.Now())
}

// idleShutdownSince returns the start of the grace period of a Machine that waits for its Node to become idle. It
// returns the zero time if shutdownWhenIdle is false or no grace period is running.
func idleShutdownSince(objects inputs.Objects, now time.Time) time.Time {
	mayWaitForIdle := objects.ScheduledMachine.Spec.ShutdownWhenIdle && objects.Machine.DeletionTimestamp.IsZero()
	if !mayWaitForIdle {
		return time.Time{}
	}

	plan, _ := objects.Plan()
	if plan.At(now).Wants != schedule.Off {
		return time.Time{}
	}
	return shutdown.StartOf(objects.ScheduledMachine, objects.Machine).Time
}

func (r *Reconciler) requeueAt(result ctrl.Result, at time.Time) ctrl.Result {
	return util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: requeue.After(r.Clock.Now(), at)})
}

// addShutdown declares the closing taint, the cordon, and what the reclaim agent needs.
func (r *Reconciler) addShutdown(ctx context.Context, objects inputs.Objects, in *decide.Input) {
	sm := objects.ScheduledMachine
	in.ScheduleTime = r.Clock.Now()
	in.ClosingTaint = v1alpha1.ClosingTaint
	in.Labels = reclaim.NodeLabels(sm)
	switch {
	case in.Scope != decide.FirstTaints || !sm.Spec.ShutdownWhenIdle:
	case idleShutdownSince(objects, in.ScheduleTime).IsZero():
		in.Closing = decide.Keep
	default:
		in.Closing, in.CountsWork = decide.Add, true
	}

	// Another finalizer can keep the ScheduledMachine after it has orphaned its Machine.
	deletesMachine := slices.Contains(sm.Finalizers, v1alpha1.ScheduledMachineFinalizer) && !slices.Contains(sm.Finalizers, metav1.FinalizerOrphanDependents)
	in.Cordon = r.cordonOf(ctx, objects.Cluster, objects.Machine, sm.DeletionTimestamp.IsZero() || deletesMachine)
	switch {
	case in.WantsCordon():
	case reclaim.IsUnderWay(objects, in.ScheduleTime):
		in.Cordon = &shutdown.ReclaimCordon
	case len(sm.Spec.KillIfCommands) > 0 && reclaim.IsRequested(r.peek(objects.Machine)): // It begins again at once.
		in.Cordon = nil
	}
}

// reconcileShutdown handles the Node of a Machine that is shutting down, and writes the status.
func (r *Reconciler) reconcileShutdown(ctx context.Context, req ctrl.Request, objects inputs.Objects, in decide.Input) (ctrl.Result, error) {
	sm, original := objects.ScheduledMachine, objects.ScheduledMachine.DeepCopy()
	conditions.Delete(sm, v1alpha1.NodeCordonedCondition) // A cordon is expected during a shutdown.
	conditions.Delete(sm, v1alpha1.NodeGatedCondition)
	left, leftErr := r.reconcileLeftNodes(ctx, sm, in)

	if in.Scope == decide.NoTaints {
		keepUnreportedName(sm, in)
		conditions.Delete(sm, v1alpha1.NodeHeldCondition) // Do not warn about a startup taint on a Node that will be deleted.
		result, err := r.reconcileCordon(ctx, req, objects, in)
		return util.LowestNonZeroResult(result, left), errors.Join(leftErr, err, r.writeStatus(ctx, original, sm))
	}

	// A Node that first becomes Ready now gets its taints, for example because the window closed while the host was
	// booting. A Node that was already tainted keeps its taints and its status.
	node, err := r.writeNode(ctx, req, objects, in)
	if node.Seen || !decide.ReportsTainted(sm) {
		node.SetStatus(sm)
	} else {
		node.SetNodeHeld(sm) // It names the Pods that came too early, until they are gone.
	}

	if node.Shutdown.Outcome == workload.Done || node.Shutdown.Failed() {
		clearIdleCheck(sm)
		reportFailure(sm, in, node.Shutdown.Result)
	}
	if node.Shutdown.Pods != nil {
		since := metav1.NewTime(idleShutdownSince(objects, in.ScheduleTime)).Rfc3339Copy()
		sm.Status.NodeWork = &v1alpha1.NodeWork{ShutdownSince: since, Pods: node.Shutdown.Pods, Example: node.Shutdown.Example}
	}
	return util.LowestNonZeroResult(ctrl.Result{RequeueAfter: node.RequeueAfter}, left), errors.Join(leftErr, err, r.writeStatus(ctx, original, sm))
}

// reconcileCordon handles a Node whose taints no longer change.
func (r *Reconciler) reconcileCordon(ctx context.Context, req ctrl.Request, objects inputs.Objects, in decide.Input) (ctrl.Result, error) {
	conditions.Delete(objects.ScheduledMachine, v1alpha1.IdleCheckFailedCondition)
	if in.Cordon == nil || !objects.Cluster.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, nil
	}

	node, err := r.writeNode(ctx, req, objects, in)
	reportFailure(objects.ScheduledMachine, in, node.Shutdown.Result)
	return ctrl.Result{RequeueAfter: node.RequeueAfter}, err
}

func reportFailure(sm *v1alpha1.ScheduledMachine, in decide.Input, result workload.Result) {
	if isShutdownProblem(in, result) {
		status.Set(sm, metav1.Condition{Type: v1alpha1.IdleCheckFailedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.IdleCheckFailedReason, Message: result.Message})
	}
}

func clearIdleCheck(sm *v1alpha1.ScheduledMachine) {
	sm.Status.NodeWork = nil
	conditions.Delete(sm, v1alpha1.IdleCheckFailedCondition)
}
