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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// progressDeadline is how long Ready stays True while a Machine is starting, or while it is still being
// deleted after its drain and detach timeouts. It allows for hosts that are reinstalled and boot twice,
// which takes about 15 minutes.
const progressDeadline = 20 * time.Minute

// readyCondition computes Ready, which reports whether the actual state matches the schedule. Inside the
// window, that means a Ready Machine whose Node has its taints. Outside the window, it means no Machine.
// Ready also stays True during a normal startup or shutdown, so that GitOps tools do not block at every
// schedule transition. It is never True if the holdUntilTainted startup taint has kept Pods off the Node for
// too long.
func (s *statusBuilder) readyCondition() metav1.Condition {
	ready, held := s.summarizeConditions(), conditions.Get(s.sm, v1alpha1.NodeHeldCondition)
	switch {
	case s.machine == nil, held == nil, held.Reason != v1alpha1.NodeHeldTooLongReason:
		return ready
	case status.NeedsUserAction(ready.Reason), ready.Reason == v1alpha1.MachineDeletingReason:
		return ready // Ready is already False, with a more specific reason than NodeHeldTooLong.
	default:
		return newCondition(ready.Type, metav1.ConditionFalse, held.Reason, held.Type+": "+held.Message)
	}
}

// summarizeConditions derives Ready from ObjectsValid, ScheduleValid, MachineReady and NodeTainted.
func (s *statusBuilder) summarizeConditions() metav1.Condition {
	const t = v1alpha1.ReadyCondition
	if s.problem == nil && len(s.specErrors) == 0 {
		switch c := s.currentObjectsValid(); {
		case c != nil && c.Status == metav1.ConditionFalse:
			return newCondition(t, c.Status, c.Reason, c.Type+": "+c.Message)
		case s.hasMissingReference():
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
		inProgress, deadline := s.transitionInProgress()
		if status.NeedsUserAction(c.Reason) || !inProgress || s.hasPassed(deadline) {
			return newCondition(t, c.Status, c.Reason, message)
		}
		s.scheduleRefresh(deadline)
		if s.want == schedule.Off {
			return newCondition(t, metav1.ConditionTrue, v1alpha1.WaitingForShutdownGraceReason, message)
		}
		return newCondition(t, metav1.ConditionTrue, v1alpha1.MachineStartingReason, message)
	}
	return newCondition(t, metav1.ConditionTrue, v1alpha1.MachineReadyReason, "")
}

// transitionInProgress reports whether the Machine is starting or shutting down as scheduled. It also
// returns the time at which the transition becomes overdue, or the zero time if there is no limit.
func (s *statusBuilder) transitionInProgress() (inProgress bool, deadline time.Time) {
	if s.machine == nil {
		return s.want == schedule.On && !s.next.waiting, time.Time{} // If true, the Machine is about to be created.
	}
	if s.want == schedule.Gone || s.want == schedule.WithCluster || terminalFailure(s.machine) != "" {
		return false, time.Time{}
	}
	started, limit := s.machine.CreationTimestamp.Time, progressDeadline
	switch {
	case s.want == schedule.Off && !isDeleting(s.machine):
		return true, time.Time{} // The Machine is in its grace period or is about to be deleted.
	case s.want == schedule.Off:
		timeouts := withDeletionTimeouts(clusterv1.MachineDeletionSpec{}, s.sm.Spec)
		started = s.machine.DeletionTimestamp.Time
		limit += time.Duration(*timeouts.NodeDrainTimeoutSeconds+*timeouts.NodeVolumeDetachTimeoutSeconds) * time.Second
	case isDeleting(s.machine):
		return false, time.Time{} // The Machine is being deleted although the schedule does not call for it.
	}
	// Tests can inject a clock that differs from the real time in the Machine's timestamps. Therefore, compute
	// the remaining time with the real clock and add it to s.now.
	return true, s.now.Add(limit - time.Since(started))
}
