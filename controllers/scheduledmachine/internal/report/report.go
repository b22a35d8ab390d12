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

// Package report computes the status of a ScheduledMachine, its Events and the next requeue. It has no client.
//
// A function that takes a snapshot sees only the stored status. The new status is built in a copy.
package report

import (
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Input is everything that the status depends on.
type Input struct {
	// Snapshot includes the writes of this reconcile.
	state.Snapshot
	// Fault is why there was no usable Node before those writes.
	Fault    Fault
	Result   decide.Result
	Findings state.Findings
	// RemovalFailure is a failure that was found when a Machine was removed, such as a drain timeout. It is usually nil.
	RemovalFailure *v1alpha1.FailedWindow

	// stepWithheldUntil is zero, except in [WithoutWithheldSteps].
	stepWithheldUntil time.Time
}

// Report is the result of a reconcile for the user and for the work queue.
type Report struct {
	// ScheduledMachine is a copy that has the new status.
	ScheduledMachine *v1alpha1.ScheduledMachine
	// RequeueAt is the time of the next timed reconcile, or zero if none is needed. It is in the past if a step that was
	// due has failed.
	RequeueAt time.Time
}

// builder holds the status while it is computed.
type builder struct {
	Input
	// updated is the copy that receives the new status.
	updated *v1alpha1.ScheduledMachine
	// problem is the failure to report in the MachineReady condition, if any.
	problem *status.Problem
	// refreshAt is the next time at which the status changes without a watch event, or zero.
	refreshAt time.Time
}

func newBuilder(in Input) *builder {
	b := &builder{Input: in, updated: in.ScheduledMachine.DeepCopy(), problem: in.Result.Step.Problem}

	// Conflicts are retried immediately and are not reported in status.
	err := in.Result.Err
	hasFailed := err != nil && !apierrors.IsConflict(err)
	if b.problem == nil && hasFailed {
		b.problem = status.AsProblem(in.Result.Step.FailureReason(in.Want), err)
	}
	return b
}

// Compute returns the new status, and the time at which to reconcile again.
func Compute(in Input) Report {
	b := newBuilder(in)
	b.computeStatus()
	return Report{ScheduledMachine: b.updated, RequeueAt: b.nextRequeueTime()}
}

// computeStatus fills in the status of b.updated, and notes in b.refreshAt when the passing of time will change it.
func (b *builder) computeStatus() {
	measured := measureOutcome(b.Snapshot)
	outcome.NoteProviderReport(measured, b.Findings.Explanation.Cause != "")
	b.scheduleRefresh(b.RequeueAt(outcome.NextDeadline(measured))) // RequeueAt only converts real time to the clock of b.Now.
	b.scheduleRefresh(b.Now.Add(b.Findings.Explanation.RecheckAfter))

	st := &b.updated.Status
	st.ObservedGeneration = b.updated.Generation
	st.Outcome = measured
	st.LastFailedWindow = b.lastFailedWindow(measured)
	st.NodeUsableTime = nodeUsableTime(b.Snapshot)
	st.Phase = b.phase()
	b.setScheduleFields()
	b.setReferences()

	// Delete ObjectsValid first, so that it gets the transition time of the preflight check. Without a result for the
	// current spec it stays absent, because users could mistake an older result for the current one.
	conditions.Delete(b.updated, v1alpha1.ObjectsValidCondition)
	status.SetOrDelete(b.updated, v1alpha1.ObjectsValidCondition, b.Findings.ObjectsValid)
	status.SetOrDelete(b.updated, v1alpha1.DrainBlockedCondition, blockedDrain(b.Snapshot))
	b.setMachineUpToDate()
	status.SetOrDelete(b.updated, v1alpha1.HostKeptCondition, b.hostKeptCondition())
	machineReady := b.machineReadyCondition(measured)
	b.setLeftBehindIfHostRestored(machineReady)
	status.Set(b.updated, machineReady)

	// Ready and Stalled summarize everything above.
	ready := b.readyCondition()
	status.Set(b.updated, ready)
	st.LastStarts = lastStarts(b.Snapshot, ready, st.NodeUsableTime)
	// SetStalled returns the delay after which the condition becomes True.
	b.scheduleRefresh(b.Now.Add(status.SetStalled(b.updated, reconcile.Result{}).RequeueAfter))
}

func newCondition(conditionType string, conditionStatus metav1.ConditionStatus, reason, message string) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: conditionStatus, Reason: reason, Message: message}
}

// phase returns status.phase. The cases are in order of precedence, so a problem hides even a running Machine.
// b.problem is the error or obstacle of a step in this reconcile. A Machine that is only not Ready is still Active.
func (b *builder) phase() v1alpha1.Phase {
	isOffWithSpecErrors := b.Want == schedule.Off && len(b.SpecErrors) > 0
	isInvalid := b.Reason == v1alpha1.InvalidSpecReason || isOffWithSpecErrors
	hasMissingReference := b.Reason == v1alpha1.ClusterNotFoundReason || missingSchedule(b.Snapshot) != ""
	switch {
	case b.problem != nil || isInvalid || hasMissingReference:
		return v1alpha1.PhaseError
	case b.Reason == v1alpha1.KillSwitchReason || b.Reason == v1alpha1.ReclaimedReason:
		return v1alpha1.PhaseTerminated
	case b.Want == schedule.Keep:
		return v1alpha1.PhaseDisabled
	case b.Want == schedule.On && hasUndeletedMachine(b.Snapshot):
		return v1alpha1.PhaseActive
	case b.Want == schedule.On:
		return v1alpha1.PhasePending
	case b.Machine != nil || b.Result.Step.IsWaiting():
		return v1alpha1.PhaseShuttingDown
	default:
		return v1alpha1.PhaseInactive
	}
}
