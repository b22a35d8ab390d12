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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// Clock is the time of a reconcile on both clocks. They differ only if a test or the demo injects a clock.
type Clock struct {
	// Now is the time at which the schedule was evaluated. Requeue times use this clock.
	Now time.Time
	// RealNow is the real time, for comparison with the timestamps of Cluster API and the API server.
	RealNow time.Time
}

// ToRealTime converts a time on the schedule's clock to the real clock. It preserves the zero time.
func (c Clock) ToRealTime(t time.Time) time.Time {
	if t.IsZero() {
		return t
	}
	// Round the offset, because the two clocks were not read at the same instant.
	return t.Add(c.RealNow.Sub(c.Now).Round(time.Second))
}

// RequeueAt converts a deadline on the real clock to a requeue time. It returns the zero time unless the deadline is
// in the future.
func (c Clock) RequeueAt(deadline time.Time) time.Time {
	if !deadline.After(c.RealNow) {
		return time.Time{}
	}
	return c.Now.Add(deadline.Sub(c.RealNow))
}

// HasArrived reports whether a time on the schedule's clock is set and is not in the future.
func (c Clock) HasArrived(t *metav1.Time) bool { return !t.IsZero() && !t.After(c.Now) }

// Schedule is the result of evaluating a ScheduledMachine's schedule at a point in time.
type Schedule struct {
	// Want specifies whether the Machine should exist. Reason and Message explain it in the ScheduleActive condition.
	Want            schedule.Wants
	Reason, Message string
	SpecErrors      field.ErrorList
	// Active is true if the schedule is active. LastTransition is the time at which Active last changed, or
	// zero if it never has.
	Active         bool
	LastTransition time.Time
	// StartedBy is [schedule.State.StartedBy].
	StartedBy time.Time
	// NextActivation and NextCleanup are the next times at which the schedule becomes active and inactive.
	// They are zero if there is no such transition.
	NextActivation, NextCleanup time.Time
	// WindowOpens is the start of the upcoming window while a Machine is starting early, and zero otherwise.
	WindowOpens time.Time
	// Request is the user and the reason of the Booking or override that causes Want, if any.
	Request schedule.Request
	// Inputs are the objects from which the schedule was evaluated.
	Inputs inputs.Objects
}

// Evaluate returns a snapshot that has only the given objects, and the state of their schedule at the given time.
func Evaluate(in inputs.Objects, now time.Time) Snapshot {
	plan, specErrors := in.Plan()
	current := plan.At(now)
	s := Snapshot{
		ScheduledMachine: in.ScheduledMachine, Cluster: in.Cluster, Sources: providers.Sources(in.ScheduledMachine.Spec),
		Clock: Clock{Now: now, RealNow: time.Now()},
		Schedule: Schedule{
			Want: current.Wants, Reason: current.Reason, Message: current.Message, SpecErrors: specErrors, Active: plan.Active(now),
			LastTransition: current.Since, StartedBy: current.StartedBy, WindowOpens: current.Opens, Request: plan.RequestAt(now, current), Inputs: in,
		},
		Objects: Objects{Machine: in.Machine},
	}

	s.NextActivation, s.NextCleanup = plan.Edges(now)
	return s
}

// IsScheduledToRun reports whether an existing Machine should be running because its window is open. It can
// be true even if the spec is invalid or a SharedSchedule is missing, so that a reopened window still
// cancels a shutdown.
func (s Schedule) IsScheduledToRun() bool {
	hasScheduleProblem := s.Reason == v1alpha1.InvalidSpecReason || s.Reason == v1alpha1.ScheduleNotFoundReason
	isOpenDespiteProblem := s.Active && hasScheduleProblem
	return s.Want == schedule.On || isOpenDespiteProblem
}

// IsReclaimed reports whether the owner of the host has reclaimed it.
func (s Snapshot) IsReclaimed() bool { return schedule.Reclaimed(s.Inputs.Override, s.Now) }

// IsHeld reports whether the only pause is that of `kubectl 5spot pause`, and the Machine can stay.
func (s Snapshot) IsHeld() bool {
	onlyHolds := pause.Of(s.ScheduledMachine) != nil && !pause.Forbids(pause.Upkeep, s.Cluster, s.ScheduledMachine)
	return onlyHolds && s.Cluster != nil && !IsDeleting(s.ScheduledMachine)
}

// ActivationDue returns the start of the window. It returns the zero time if status.nextActivation did not predict
// it, for example after a spec edit, an override or a manual deletion.
func (s Snapshot) ActivationDue() time.Time {
	announced := s.ScheduledMachine.Status.NextActivation
	if announced == nil || announced.After(s.LastTransition) {
		return time.Time{}
	}
	return s.LastTransition
}
