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
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/stuck"
)

// fault explains why a ScheduledMachine has no usable Node. The zero value means that no cause is known.
type fault struct {
	cause *status.Problem
	// isFinal is true if the Machine has had its chance. A new Machine only shows how far its start has come.
	isFinal bool
	// providerFails is true if the provider reports an error. It may still succeed while the window is open.
	providerFails bool
	// since is the time since which the Machine has been unready or terminating. It is zero if that is unknown.
	since time.Time
}

// findFault must run before the Machine is deleted, because the deletion replaces its conditions and its provider's error.
func (r *Reconciler) findFault(ctx context.Context, o observed) fault {
	switch {
	case o.machine == nil:
		return fault{cause: o.problemOf(v1alpha1.MachineReadyCondition)}
	case isDeleting(o.machine):
		return fault{cause: o.problemOf(v1alpha1.MachineReadyCondition), since: o.machine.DeletionTimestamp.Time}
	}
	isUnhealthy := conditions.IsFalse(o.machine, clusterv1.MachineHealthCheckSucceededCondition)
	isOld := o.realNow.Sub(o.machine.CreationTimestamp.Time) >= outcome.ProgressDeadline
	isOverdue := isOld && outcome.IsOverdue(o.measureOutcome(), v1alpha1.NodeMissingReason)
	explanation := r.explainer.Explain(ctx, o.machine)
	return fault{
		cause:         o.faultOfMachine(explanation.Cause),
		providerFails: explanation.IsError,
		since:         o.nodeMissingSince(),
		isFinal:       isUnhealthy || isOverdue || stuck.TerminalFailure(o.machine) != "",
	}
}

// faultOfMachine returns the first step of the start that the Machine has not passed, or nil. providerError may be empty.
func (o observed) faultOfMachine(providerError string) *status.Problem {
	const notReady = v1alpha1.MachineNotReadyReason
	missing := o.describeMissingNode()
	isNodeUnready := conditions.GetReason(o.sm, v1alpha1.NodeTaintedCondition) == v1alpha1.NodeNotReadyReason
	switch {
	case o.isMachineReady() && !isNodeUnready:
		return o.faultOfReadyNode()
	case providerError != "":
		return status.NewProblem(notReady, providerError)
	case o.obstacle != nil:
		return status.NewProblem(notReady, o.obstacle.Cause+": "+o.obstacle.Remedy)
	case !o.bootstrapOverdueAt().IsZero():
		return status.NewProblem(notReady, "The bootstrap provider has created no bootstrap data: check its logs"+o.detailOf(clusterv1.MachineBootstrapConfigReadyCondition))
	case neverHadHost(o.machine):
		return status.NewProblem(notReady, missing.Message+o.detailOf(clusterv1.MachineInfrastructureReadyCondition))
	case missing != nil:
		return missing
	}
	return status.NewProblem(notReady, "The Machine is not Ready"+o.detailOf(clusterv1.MachineReadyCondition))
}

// faultOfReadyNode returns the reason why a Ready Node accepts no Pods, or nil.
func (o observed) faultOfReadyNode() *status.Problem {
	for _, conditionType := range []string{v1alpha1.NodeCordonedCondition, v1alpha1.NodeHeldCondition, v1alpha1.NodeGatedCondition} {
		if conditions.IsTrue(o.sm, conditionType) {
			return o.problemOf(conditionType)
		}
	}
	return nil
}

// problemOf returns the reason and the message of a condition of the ScheduledMachine, or nil if it is absent.
func (o observed) problemOf(conditionType string) *status.Problem {
	c := conditions.Get(o.sm, conditionType)
	if c == nil {
		return nil
	}
	return status.NewProblem(c.Reason, c.Message)
}

// detailOf formats the message of a condition of the Machine for the end of a sentence.
func (o observed) detailOf(conditionType string) string {
	words := strings.Fields(conditions.GetMessage(o.machine, conditionType))
	if len(words) == 0 {
		return ""
	}
	return " (" + strings.Join(words, " ") + ")"
}

// lastFailedWindow returns the new status.lastFailedWindow. measured is the new outcome. It must run before the status
// is updated.
func (s *statusBuilder) lastFailedWindow(measured *v1alpha1.Outcome) *v1alpha1.FailedWindow {
	stored := s.sm.Status.LastFailedWindow
	wasReclaimed := stored != nil && stored.Reason == v1alpha1.ReclaimedReason
	isReclaimed := s.reason == v1alpha1.ReclaimedReason
	switch {
	case wasReclaimed && isReclaimed:
		return stored
	case wasReclaimed, s.keepsUsableNode():
		return nil
	case isReclaimed:
		return s.failureOfReclaim()
	case s.isScheduledToRun():
		return cmp.Or(s.missedWindow(), s.failureOfOpenWindow(measured), s.removalFailure)
	}
	return cmp.Or(s.missedWindow(), s.failureOfClosedWindow(), s.removalFailure) // A missing Node can be the cause of a drain timeout.
}

// keepsUsableNode is false during a shutdown, in which gates and cordons are not reported.
func (o observed) keepsUsableNode() bool {
	staysUp := o.isScheduledToRun() || o.want == schedule.Keep
	return staysUp && o.hasUsableNode()
}

// missedWindow returns the failure of a window that has opened and closed since the previous status, or nil.
func (s *statusBuilder) missedWindow() *v1alpha1.FailedWindow {
	st := &s.sm.Status
	hasKeptRunning := s.fault.cause == nil || wantsNode(*st) && s.realNow.Sub(s.fault.since) < outcome.ProgressDeadline
	if hasKeptRunning || st.NextSizeTime.IsZero() || st.NextActivation == nil { // A paused or disabled object has no next size.
		return nil
	}
	demand := func(t time.Time) (nodes int32, until time.Time) {
		plan, _ := s.inputs.Plan() // ScheduleValid reports an invalid spec.
		state := plan.At(t)
		if state.Wants == schedule.On {
			nodes = 1
		}
		return nodes, state.Until
	}
	start := outcome.Announcement{Time: st.NextActivation.Time, Min: 1, Max: 1, Since: s.sm.CreationTimestamp.Time}
	opened := start.MissedWindow(0, demand, s.now)
	if opened.IsZero() {
		return nil
	}
	return status.NewFailedWindow(opened, v1alpha1.NodeMissingReason, outcome.MissedWindowMessage)
}

// unseenLoss returns the failure of a window whose Node was usable in the previous status, and overdue at its end, or nil.
func (o observed) unseenLoss(found fault) *v1alpha1.FailedWindow {
	end := o.sm.Status.NextCleanup
	wasLost := outcome.ReadyNodes(o.sm.Status.Outcome) > 0 && found.cause != nil && !found.since.IsZero()
	if !wasLost || end == nil || end.After(o.now) || o.toRealTime(end.Time).Sub(found.since) < outcome.ProgressDeadline {
		return nil
	}
	return status.NewFailedWindow(found.since, v1alpha1.NodeMissingReason, outcome.LostNodeMessage)
}

// failureOfOpenWindow records the fault of a Machine that has failed, because its replacement may be too new to show
// that fault when the window ends.
func (s *statusBuilder) failureOfOpenWindow(measured *v1alpha1.Outcome) *v1alpha1.FailedWindow {
	if !s.fault.isFinal || s.fault.cause == nil {
		return s.sm.Status.LastFailedWindow
	}
	return status.NewFailedWindow(measured.MissingNodes.Since.Time, s.fault.cause.Reason, s.fault.cause.Message)
}

// failureOfClosedWindow judges the window that has ended since the previous status, if there is one.
func (s *statusBuilder) failureOfClosedWindow() *v1alpha1.FailedWindow {
	st := &s.sm.Status
	var scheduledEnd time.Time
	if st.NextCleanup != nil && s.hasPassed(st.NextCleanup.Time) {
		scheduledEnd = st.NextCleanup.Time
	}
	isRecorded := describesMissingNode(st.LastFailedWindow, st.Outcome)
	if isRecorded || s.fault.cause == nil || !outcome.HasFailed(st.Outcome, scheduledEnd, s.fault.providerFails) {
		return st.LastFailedWindow
	}
	return status.NewFailedWindow(st.Outcome.MissingNodes.Since.Time, s.fault.cause.Reason, s.fault.cause.Message)
}

// describesMissingNode reports whether a record is about the Node that an outcome lacks. Both may be nil.
func describesMissingNode(failed *v1alpha1.FailedWindow, o *v1alpha1.Outcome) bool {
	return failed != nil && o != nil && o.MissingNodes != nil && failed.Time.Equal(&o.MissingNodes.Since)
}

// failureOfReclaim records a reclaim once a window has ended without the host. A window without an end fails at once.
func (s *statusBuilder) failureOfReclaim() *v1alpha1.FailedWindow {
	unreclaimed := s.inputs
	unreclaimed.Override = nil
	plan, _ := unreclaimed.Plan() // ScheduleValid reports an invalid spec.
	since := s.reclaimedAt()
	_, end := plan.Edges(since)
	s.scheduleRefresh(end)
	isEndless := end.IsZero() && plan.At(s.now).Wants == schedule.On
	if !isEndless && !s.hasPassed(end) {
		return s.sm.Status.LastFailedWindow
	}
	return status.NewFailedWindow(since, s.reason, s.message)
}

// reclaimedAt returns the time of the reclaim. Its override can be older, because a reclaim reuses that of a manual start.
func (s *statusBuilder) reclaimedAt() time.Time {
	created := s.inputs.Override.CreationTimestamp.Time
	active := ptr.Deref(conditions.Get(s.sm, v1alpha1.ScheduleActiveCondition), metav1.Condition{})
	switch {
	case active.Status == metav1.ConditionTrue:
		return s.realNow
	case active.LastTransitionTime.After(created):
		return active.LastTransitionTime.Time
	}
	return created
}

// hasNewFailedWindow reports whether a status change is the first to show that a failed window has ended.
func hasNewFailedWindow(before, after v1alpha1.ScheduledMachineStatus) bool {
	if after.LastFailedWindow == nil || describesMissingNode(after.LastFailedWindow, after.Outcome) {
		return false
	}
	isNew := before.LastFailedWindow == nil || !before.LastFailedWindow.Time.Equal(&after.LastFailedWindow.Time)
	return isNew || describesMissingNode(after.LastFailedWindow, before.Outcome)
}

// judgesWindowAgain reports whether a new status judges the start of a window whose end is already stored. That happens
// if the cache was behind, and the Machine that showed the cause is gone by then.
func judgesWindowAgain(stored, updated v1alpha1.ScheduledMachineStatus) bool {
	failed := updated.LastFailedWindow
	if updated.Phase == v1alpha1.PhaseShuttingDown || updated.Phase == v1alpha1.PhaseInactive { // No Node can have ended the stored failure.
		failed = cmp.Or(failed, stored.LastFailedWindow)
	}
	foundBetweenWindows := []string{v1alpha1.ReclaimedReason, v1alpha1.DrainTimedOutEvent, v1alpha1.NodeMissingReason}
	hasFailedStart := failed != nil && !slices.Contains(foundBetweenWindows, failed.Reason)
	return hasFailedStart && !wantsNode(stored) && !wantsNode(updated)
}

func wantsNode(st v1alpha1.ScheduledMachineStatus) bool {
	return st.Outcome != nil && st.Outcome.WantedNodes > 0
}
