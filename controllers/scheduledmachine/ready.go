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
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/stuck"
)

// readyCondition computes Ready, which reports whether the actual state matches the schedule. Inside the
// window, that means a Ready Machine whose Node has its taints. Outside the window, it means no Machine.
// Ready also stays True during a normal startup or shutdown, so that GitOps tools do not block at every
// schedule transition. It is never True past a deadline in status.outcome, or if the Node is cordoned or has
// had the holdUntilTainted startup taint for too long.
func (s *statusBuilder) readyCondition() metav1.Condition {
	ready := s.summarizeConditions()
	if status.NeedsUserAction(ready.Reason) {
		return ready // Ready is already False, and its reason identifies the cause.
	}
	if c := s.unschedulableCondition(); c != nil && ready.Reason != v1alpha1.MachineDeletingReason {
		ready = newCondition(ready.Type, metav1.ConditionFalse, c.Reason, c.Type+": "+c.Message)
	}
	// A Node is gated briefly after every boot, so Ready only names the taint until the deadline has passed.
	if c := conditions.Get(s.sm, v1alpha1.NodeGatedCondition); c != nil && ready.Reason == v1alpha1.MachineReadyReason {
		ready.Message = c.Type + ": " + c.Message
	}
	if overdue := outcome.Overdue(s.sm.Status.Outcome); overdue != nil {
		return newCondition(ready.Type, metav1.ConditionFalse, overdue.Reason, strings.TrimSpace(ready.Message+"\n"+overdue.Message))
	}
	return ready
}

// unschedulableCondition returns the condition that explains why the Node accepts no Pods, or nil.
func (s *statusBuilder) unschedulableCondition() *metav1.Condition {
	switch {
	case s.machine == nil:
		return nil
	case conditions.GetReason(s.sm, v1alpha1.NodeHeldCondition) == v1alpha1.NodeHeldTooLongReason:
		return conditions.Get(s.sm, v1alpha1.NodeHeldCondition)
	case s.want == schedule.On:
		return conditions.Get(s.sm, v1alpha1.NodeCordonedCondition)
	default:
		return nil
	}
}

// summarizeConditions derives Ready from ObjectsValid, ScheduleValid, MachineReady and NodeTainted.
func (s *statusBuilder) summarizeConditions() metav1.Condition {
	const t = v1alpha1.ReadyCondition
	if s.problem == nil && len(s.specErrors) == 0 {
		switch c := preflight.Current(s.sm); {
		case c != nil && c.Status == metav1.ConditionFalse:
			return newCondition(t, c.Status, c.Reason, c.Type+": "+c.Message)
		case s.missingSchedule() != "":
			return newCondition(t, metav1.ConditionFalse, v1alpha1.ScheduleNotFoundReason, s.missingSchedule())
		case s.reason == v1alpha1.ClusterNotFoundReason:
			return newCondition(t, metav1.ConditionFalse, s.reason, s.message)
		case s.want != schedule.On && s.machine == nil && !s.next.waiting:
			return newCondition(t, metav1.ConditionTrue, s.reason, s.message)
		}
	}
	for _, source := range []string{v1alpha1.ScheduleValidCondition, v1alpha1.MachineReadyCondition, v1alpha1.NodeTaintedCondition} {
		c := conditions.Get(s.sm, source)
		if c == nil { // The nodetaints controller has not set NodeTainted yet.
			c = &metav1.Condition{Status: metav1.ConditionUnknown, Reason: v1alpha1.NoNodeYetReason, Message: "The condition has not been reported yet"}
		} else if c.ObservedGeneration != s.sm.Generation { // Only NodeTainted can be stale, because another controller sets it.
			return newCondition(t, metav1.ConditionUnknown, v1alpha1.TaintsNotObservedReason, source+": The Node's taints have not been compared with the updated spec yet")
		}
		if c.Status == metav1.ConditionTrue {
			continue
		}
		message := source + ": " + c.Message
		if source == v1alpha1.MachineReadyCondition && s.explanation.Cause != "" {
			message = c.Message // It begins with the provider's error.
		}
		if status.NeedsUserAction(c.Reason) || !s.isInNormalTransition() {
			return newCondition(t, c.Status, c.Reason, message)
		}
		if s.want == schedule.Off {
			return newCondition(t, metav1.ConditionTrue, v1alpha1.WaitingForShutdownGraceReason, message)
		}
		return newCondition(t, metav1.ConditionTrue, v1alpha1.MachineStartingReason, message)
	}
	return newCondition(t, metav1.ConditionTrue, v1alpha1.MachineReadyReason, "")
}

// isInNormalTransition reports whether the Machine is starting or shutting down as scheduled.
func (s *statusBuilder) isInNormalTransition() bool {
	starting := s.want == schedule.On && outcome.IsStarting(s.sm.Status.Outcome)
	switch {
	case s.machine == nil:
		return starting && !s.next.waiting // If true, the Machine is about to be created.
	case stuck.TerminalFailure(s.machine) != "":
		return false
	case s.want == schedule.Off:
		return true
	default:
		// A Machine from an earlier window is not starting, even if its window has only just reopened.
		return starting && !isDeleting(s.machine) && s.realNow.Sub(s.machine.CreationTimestamp.Time) < max(outcome.ProgressDeadline, s.earlyStart())
	}
}
