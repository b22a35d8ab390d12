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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// machineStage is how far the shutdown of a Machine has progressed. It determines whether the taints of the
// Machine's Node may still be changed.
type machineStage int

const (
	// running means that the Machine, if there is one, is not shutting down. The Node's taints follow the spec.
	running machineStage = iota
	// inGracePeriod means that the Machine will be deleted after its grace period. Its Node gets the declared
	// taints only if it was never tainted.
	inGracePeriod
	// terminating means that the Machine is being deleted, or is about to be deleted without a grace period. The
	// taints of its Node are no longer changed.
	terminating
)

func (r *Reconciler) stageOf(objects inputs.Objects) machineStage {
	switch {
	case objects.Machine == nil || !r.isShuttingDown(objects):
		return running
	case !objects.Machine.DeletionTimestamp.IsZero() || objects.ScheduledMachine.Spec.KillSwitch:
		return terminating
	case objects.Cluster == nil || !objects.Cluster.DeletionTimestamp.IsZero():
		return terminating
	default:
		return inGracePeriod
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

// reconcileShutdown reconciles the Node of a Machine that is shutting down, and writes the status. It changes that Node
// only during a grace period. A Machine has none once it is being deleted, with killSwitch, or if its Cluster is missing
// or being deleted.
func (r *Reconciler) reconcileShutdown(ctx context.Context, req ctrl.Request, objects inputs.Objects, stage machineStage, notices []string) (ctrl.Result, error) {
	sm, original := objects.ScheduledMachine, objects.ScheduledMachine.DeepCopy()
	conditions.Delete(sm, v1alpha1.NodeCordonedCondition) // A cordon is expected during a shutdown.
	conditions.Delete(sm, v1alpha1.NodeGatedCondition)
	in := r.newInput(ctx, objects, stage, notices)
	left, leftErr := r.reconcileLeftNodes(ctx, sm, in)

	if stage != inGracePeriod {
		keepUnreportedName(sm, in)
		conditions.Delete(sm, v1alpha1.IdleCheckFailedCondition)
		conditions.Delete(sm, v1alpha1.NodeHeldCondition) // Do not warn about a startup taint on a Node that will be deleted.
		return left, errors.Join(leftErr, r.writeStatus(ctx, original, sm))
	}

	// A Node that first becomes Ready now gets its taints, for example because the window closed while the host was
	// booting. A Node that was already tainted keeps its taints and its status.
	nodeReport, taintErr := r.taintNode(ctx, req, objects, stage, in)
	if nodeReport.Seen || !decide.ReportsTainted(sm) {
		setNodeStatus(sm, nodeReport)
	} else {
		nodeReport.SetNodeHeld(sm) // It names the Pods that came too early, until they are gone.
	}

	idleResult, idleErr := r.reconcileShutdownTaints(ctx, objects, notices, nodeReport).Requeue()
	result := util.LowestNonZeroResult(ctrl.Result{RequeueAfter: nodeReport.RequeueAfter}, idleResult)
	return util.LowestNonZeroResult(result, left), errors.Join(leftErr, taintErr, idleErr, r.writeStatus(ctx, original, sm))
}

// reconcileShutdownTaints sets the notices, and closes the Node to new Pods, or reopens it if shutdownWhenIdle
// was turned off. It reports the remaining Pods in status.nodeWork, and a failure in IdleCheckFailed.
func (r *Reconciler) reconcileShutdownTaints(ctx context.Context, objects inputs.Objects, notices []string, nodeReport report.Report) (result workload.Result) {
	sm, now := objects.ScheduledMachine, r.Clock.Now()
	node := shutdown.Node{
		Nodes: &r.Nodes.Nodes, APIReader: r.Nodes.APIReader, Lists: &r.lists, Recorder: r.Nodes.Recorder,
		Object: sm, Cluster: objects.Cluster, Machine: objects.Machine, Taint: v1alpha1.ClosingTaint, Notices: notices,
	}

	var work shutdown.Work
	since := idleShutdownSince(objects, now)
	unlinked := decide.UnlinkedNodeNames(sm, objects.Machine)
	switch {
	case !since.IsZero() && len(unlinked) > 0:
		work, result = node.CountUnlinked(ctx, now, unlinked)
	case !objects.Machine.Status.NodeRef.IsDefined():
		clearIdleCheck(sm)
	case !since.IsZero():
		work, result = node.Close(ctx, now)
	case nodeReport.Closed && !sm.Spec.ShutdownWhenIdle:
		result = node.Reopen(ctx)
	case len(notices) > 0 || nodeReport.Notified:
		result = node.Notify(ctx)
	default:
		clearIdleCheck(sm)
	}

	if result.Failed() {
		sm.Status.NodeWork = nil
		status.Set(sm, metav1.Condition{Type: v1alpha1.IdleCheckFailedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.IdleCheckFailedReason, Message: result.Message})
	} else if result.Outcome == workload.Done {
		clearIdleCheck(sm)
	}
	if work.Pods != nil {
		sm.Status.NodeWork = &v1alpha1.NodeWork{ShutdownSince: metav1.NewTime(since).Rfc3339Copy(), Pods: work.Pods, Example: work.Example}
	}
	return result
}

func clearIdleCheck(sm *v1alpha1.ScheduledMachine) {
	sm.Status.NodeWork = nil
	conditions.Delete(sm, v1alpha1.IdleCheckFailedCondition)
}
