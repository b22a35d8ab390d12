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

package state

import (
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// GracePeriodEnd returns the time at which gracefulShutdownTimeout expires.
func (s Snapshot) GracePeriodEnd() time.Time {
	since, _ := s.ShutdownSince()
	return since.Add(shutdown.ForMachine(s.ScheduledMachine.Spec).GracePeriod)
}

// ShutdownSince returns the start of the grace period, and whether that time is already stored in the
// shutdown-since annotation. Without a usable annotation, the grace period starts when the manager first sees the
// shutdown, because the Node has accepted Pods until then.
func (s Snapshot) ShutdownSince() (since time.Time, recorded bool) {
	stored := shutdown.StartOf(s.ScheduledMachine, s.Machine).Time
	if s.isInCurrentShutdown(stored) {
		return stored, true
	}
	reported := s.failingSince()
	if s.isInCurrentShutdown(reported) {
		return reported, false
	}
	return s.Now, false
}

// AwaitsShutdownRecord reports whether the window has closed, and the start of the grace period is not stored yet.
func (s Snapshot) AwaitsShutdownRecord() bool {
	_, recorded := s.ShutdownSince()
	return s.Want == schedule.Off && !recorded
}

// isInCurrentShutdown reports whether t can be the start of the running grace period.
//
// A time in the future cannot, so that setting the clock back does not extend the grace period indefinitely. Neither
// can a time from an earlier shutdown, for example from a restored backup, which would skip the grace period. A time
// counts as such if the schedule has turned on or off since then, or if status.nextActivation has passed since then.
// The second check detects a window that opened while the manager was down, even if the schedule has been edited or
// overridden since.
func (s Snapshot) isInCurrentShutdown(t time.Time) bool {
	if t.IsZero() || t.After(s.Now) {
		return false
	}
	opened := s.ScheduledMachine.Status.NextActivation
	hasReopened := s.HasArrived(opened) && opened.After(t)
	return !hasReopened && !s.LastTransition.After(t)
}

// failingSince returns when the status first reported a shutdown that fails, or the zero time. It stands in for an
// annotation that cannot be written, for example because a webhook is down. Otherwise each retry would restart the
// grace period.
func (s Snapshot) failingSince() time.Time {
	fails := conditions.GetReason(s.ScheduledMachine, v1alpha1.MachineReadyCondition) == v1alpha1.DeleteFailedReason
	if !fails || !conditions.IsFalse(s.ScheduledMachine, v1alpha1.ScheduleActiveCondition) {
		return time.Time{}
	}
	age := min(s.conditionAge(v1alpha1.ScheduleActiveCondition), s.conditionAge(v1alpha1.MachineReadyCondition))
	if conditions.Has(s.ScheduledMachine, v1alpha1.PausedCondition) { // The Node may have accepted Pods during a pause.
		age = min(age, s.conditionAge(v1alpha1.PausedCondition))
	}
	return s.Now.Add(-max(age-time.Second, 0)) // A condition's time is rounded down to a second.
}

// conditionAge returns how long an existing condition of the ScheduledMachine has had its status.
func (s Snapshot) conditionAge(conditionType string) time.Duration {
	return max(s.RealNow.Sub(conditions.Get(s.ScheduledMachine, conditionType).LastTransitionTime.Time), 0)
}

// DeletionDue returns the end of the grace period. It returns the zero time if the deletion has another cause, such as
// an idle Node, or an edit that may have moved that end into the past.
func (s Snapshot) DeletionDue() time.Time {
	isEdited := s.ScheduledMachine.Status.ObservedGeneration != s.ScheduledMachine.Generation
	if isEdited || s.Now.Before(s.GracePeriodEnd()) {
		return time.Time{}
	}
	return s.GracePeriodEnd()
}

// WasDeletionDeferred reports whether the previous reconcile kept the Machine, so that its deletion is not late.
func (s Snapshot) WasDeletionDeferred() bool {
	return conditions.GetReason(s.ScheduledMachine, v1alpha1.MachineReadyCondition) == v1alpha1.DeletionDeferredReason
}
