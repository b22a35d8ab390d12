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

package schedule

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Inputs holds everything that NewPlan needs to build a Plan.
type Inputs struct {
	// Own is the schedule in the object's own spec.
	Own v1alpha1.Schedule
	// Subject is the kind of that object. A SharedSchedule can be a mere list of days off, unlike the others.
	Subject Subject
	// Override is the object's ScheduleOverride, or nil. It takes precedence over the schedule until it expires.
	Override *v1alpha1.ScheduleOverride
	// SharedOverride is the ScheduleOverride of the SharedSchedule in Own.Ref, or nil. It applies whenever
	// Override is not in effect.
	SharedOverride *v1alpha1.ScheduleOverride
	// Bookings are additional windows. They take precedence over exceptions, but not over overrides.
	Bookings []*v1alpha1.Booking
	// UnreadableBookings explains why Bookings may be missing. If it is set, the end of a window keeps the Machine.
	UnreadableBookings string
	// Since is the time from which the overrides and the Bookings without a start apply. Set it if the plan is also
	// evaluated for the past. If it is zero, they apply to all times before they expire.
	Since time.Time
	// Halt, if not nil, is a fixed desired state that replaces the schedule, for example because
	// spec.killSwitch is set. A state that deletes the Machine always applies. Any other state is ignored if
	// the schedule is disabled or invalid, so that the user sees that problem first. The exception is
	// whenDisabled: Stop, whose shutdown every halt replaces.
	Halt *State
	// InvalidMachine is true if spec fields that describe a new Machine are invalid. No Machine is then
	// created while the schedule is active, and the reported reason is InvalidSpec. An existing Machine is
	// still deleted on schedule, unless a SharedSchedule is missing too.
	InvalidMachine bool
	// Shared holds the SharedSchedules that the schedule references. A reference without a namespace uses the
	// Namespace field.
	Shared    Shared
	Namespace string
	// Early is how long before each window the schedule becomes active.
	Early time.Duration
	// MissingExceptions determines how the remaining rules apply while a SharedSchedule in exceptionsFrom does not
	// exist.
	MissingExceptions MissingExceptionsPolicy
}

// Plan is a compiled schedule. For any time, it computes whether the Machine should exist and why. It is
// immutable and safe for concurrent use.
type Plan struct {
	// halt, if not nil, suspends the schedule: [Plan.At] returns this state, unless a reclaim takes precedence.
	halt *State
	// invalidMachine is true if no Machine may be created, because the spec fields that describe it are
	// invalid.
	invalidMachine bool
	// missing describes a referenced SharedSchedule that does not exist. It is empty if all of them exist.
	missing           string
	missingExceptions MissingExceptionsPolicy
	subject           Subject
	// reclaim is the object's own override if its state is Reclaimed. It also applies while the plan is halted.
	reclaim *v1alpha1.ScheduleOverride
	// overrides are sorted by precedence, highest first.
	overrides  []override
	zone       *time.Location
	zoneOrigin ZoneOrigin
	timeline   timeline
	rules      rules
	// early is how many seconds before each window the schedule becomes active.
	early int64
	// booked holds the windows that Bookings add.
	booked             bookedPeriods
	unreadableBookings string
	// hasWindows is false if the schedule is disabled, invalid or missing.
	hasWindows bool
}

// NewPlan builds a plan and returns all validation errors of the schedule, even if the schedule is disabled. Each
// error names a field under path and explains how to fix it. Some errors, such as an unknown time zone, cannot be
// detected by the CRD's CEL rules and are only found here.
//
// If the schedule is disabled or invalid, the plan is never active. Without a valid time zone, it uses UTC. If the SharedSchedule
// in ref is missing, only an override starts a Machine. If one in exceptionsFrom is missing, in.MissingExceptions applies.
func NewPlan(in Inputs, path *field.Path) (*Plan, field.ErrorList) {
	resolved := resolver{Inputs: in, compiledSchedule: resolveCached(in, path)}
	resolved.rejectOnlyDaysOff(path)
	plan := &Plan{zone: cmp.Or(resolved.zone, time.UTC), zoneOrigin: resolved.zoneOrigin(), subject: in.Subject}
	if in.Override != nil && in.Override.Spec.State == v1alpha1.OverrideReclaimed {
		plan.reclaim = in.Override
	}

	// A halt is a fixed state that replaces the schedule. One that deletes the Machine, such as the kill switch,
	// also applies to a disabled or invalid schedule. Such a schedule otherwise keeps its Machine, unless it is disabled
	// with whenDisabled: Stop and in.Halt is nil. A missing SharedSchedule together with in.InvalidMachine counts as invalid.
	plan.halt = resolved.suspendedState(path)
	if plan.halt != nil {
		if in.Halt != nil && in.Halt.Wants.Leaving() {
			plan.halt = in.Halt
		}
		return plan, resolved.errs
	}

	plan.halt = in.Halt
	plan.invalidMachine = in.InvalidMachine
	plan.overrides = newOverrides(in, resolved.rules.sharedName)
	if resolved.missing != "" {
		plan.missing = resolved.missing
		isRefMissing := in.Own.Ref != nil && in.referenced() == nil
		if in.MissingExceptions == IgnoreWindows || isRefMissing {
			return plan, nil
		}
		plan.missingExceptions = in.MissingExceptions
	}

	plan.timeline = resolved.timeline
	plan.rules = resolved.rules
	plan.early = int64(in.Early / time.Second)
	plan.hasWindows = true
	plan.unreadableBookings = in.UnreadableBookings
	plan.booked = mergeBookings(in.Bookings, in.Since) // Since is the start of the Bookings that specify none.
	return plan, nil
}

// Wants is the desired state of a scheduled Machine.
type Wants int

const (
	// Keep means that an existing Machine keeps running, but no Machine is created.
	Keep Wants = iota
	// On means that the Machine should exist.
	On
	// Off means that the Machine should be deleted after its grace period.
	Off
	// Gone means that the Machine should be deleted immediately.
	Gone
	// WithCluster means that the Machine should be deleted with its Cluster, once Cluster API allows it.
	WithCluster
)

// Leaving reports whether the Machine should be deleted, either immediately or later.
func (w Wants) Leaving() bool { return w >= Off }

// State is the result of evaluating a Plan at one instant.
type State struct {
	Wants Wants
	// Reason is the reason for the ScheduleActive condition. The values are defined in api/v1alpha1.
	Reason string
	// Message explains how long the state lasts, in local time, and which part of the schedule causes it. It omits
	// the evaluation time, so that a condition with this message does not change on every reconcile.
	Message string
	// Since and Until are the previous and the next time at which the schedule switches between active and
	// inactive, in UTC. Each is zero if there is no such time.
	Since, Until time.Time
	// StartedBy is set if an override or a Booking without a start hides Since. The schedule has been active at least since then.
	StartedBy time.Time
	// Opens is the start of the upcoming window, in UTC, if the schedule is active only because of startEarly.
	// Otherwise it is zero.
	Opens time.Time
	// Missing describes a referenced SharedSchedule that does not exist, and the remedy. It is also set while an
	// override determines the state.
	Missing string
}

// Invalid returns the state for an invalid spec, in which Machines are neither created nor deleted.
func Invalid() *State {
	return &State{Reason: v1alpha1.InvalidSpecReason, Message: "The spec is invalid: existing Machines keep running and no new ones are created"}
}

// IsScheduleReason reports whether a reason of the ScheduleActive condition means that the controller is following
// the schedule or an override. For other reasons, such as KillSwitch, the schedule does not create
// Machines.
func IsScheduleReason(reason string) bool {
	switch reason {
	case v1alpha1.InWindowReason, v1alpha1.OutOfWindowReason, v1alpha1.ForcedOnReason, v1alpha1.ForcedOffReason, v1alpha1.StartingEarlyReason,
		v1alpha1.BookedReason:
		return true
	}
	return Overridden(reason)
}

// Overridden reports whether a ScheduleActive reason comes from a ScheduleOverride.
func Overridden(reason string) bool {
	return reason == v1alpha1.OverriddenOnReason || reason == v1alpha1.OverriddenOffReason
}

// At returns the desired state at t. A reclaimed host or a halt replaces the schedule. While Bookings are unreadable,
// the end of a window keeps the Machine. So can a missing SharedSchedule.
func (p *Plan) At(t time.Time) State {
	haltDeletesAtOnce := p.halt != nil && p.halt.Wants == Gone
	if Reclaimed(p.reclaim, t) && !haltDeletesAtOnce {
		return p.reclaimedState()
	}
	if p.halt != nil {
		return *p.halt
	}

	state := State{Wants: Off}
	if p.Active(t) {
		state.Wants = On
	}

	state.Since, _ = p.Previous(t)
	state.Until, _ = p.Next(t)
	if state.Wants == On && state.Since.IsZero() && !state.Until.IsZero() {
		state.StartedBy, _ = p.WithOverridesSince(t).Previous(t)
	}

	mayBeBooked := p.unreadableBookings != "" && p.overrideAt(t.Unix()) == nil
	if mayBeBooked && state.Wants == Off {
		return p.stateWhileBookingsAreUnreadable(state)
	}
	if p.missing != "" {
		return p.stateWhileMissing(t.Unix(), state)
	}
	if p.invalidMachine && state.Wants == On {
		state.Wants = Keep
		state.Reason = v1alpha1.InvalidSpecReason
		state.Message = "The spec is invalid, so no new Machine is created. An existing Machine is still deleted on schedule"
		return state
	}

	state.Reason, state.Message = p.reasonAndMessage(t.Unix(), state)
	if state.Reason == v1alpha1.StartingEarlyReason {
		state.Opens, _ = timeInRange(p.nextWindowTransition(t.Unix()))
	}
	return state
}

// Active reports whether the schedule is active at t, including overrides and spec.startEarly. It ignores
// [Inputs.Halt], which suspends the schedule, for example for spec.killSwitch. Fractions of a second are
// dropped, because a schedule changes state only at whole seconds.
func (p *Plan) Active(t time.Time) bool { return p.active(t.Unix()) }

// Edges returns the next time after t at which the schedule becomes active and the next time at which it
// becomes inactive, in UTC. Each is zero if there is no such transition.
func (p *Plan) Edges(t time.Time) (activation, cleanup time.Time) {
	first, ok := p.Next(t)
	if !ok {
		return time.Time{}, time.Time{}
	}
	second, _ := p.Next(first)
	if p.Active(first) {
		return first, second
	}
	return second, first
}

// Span is a period during which a schedule is active.
type Span struct{ From, To time.Time }

// Spans returns the periods during which the schedule is active, clipped to the range between from and to.
// Transition times are in the time zone of the schedule. Overrides, Bookings and early starts count, but [Inputs.Halt],
// such as the kill switch, does not.
func (p *Plan) Spans(from, to time.Time) []Span {
	var spans []Span
	isActive := p.Active(from)
	for from.Before(to) {
		next, ok := p.Next(from)
		if !ok || next.After(to) {
			next = to
		}
		next = next.In(p.zone)

		if isActive {
			spans = append(spans, Span{From: from, To: next})
		}
		from = next
		isActive = !isActive
	}
	return spans
}
