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
	"fmt"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// MissingExceptionsPolicy determines how a schedule's remaining rules apply while a SharedSchedule in
// exceptionsFrom does not exist. A needless start on a holiday costs less than a missed working day.
type MissingExceptionsPolicy int

const (
	// IgnoreWindows keeps existing Machines, and the plan has no windows.
	IgnoreWindows MissingExceptionsPolicy = iota
	// TrackWindows starts Machines in the windows of the remaining rules and in Bookings, and keeps them afterwards.
	TrackWindows
	// CloseWindows is like TrackWindows, but shuts Machines down outside those windows.
	CloseWindows
)

// Subject is the kind of object that has a schedule.
type Subject int

// The subjects of a schedule.
const (
	ForSharedSchedule Subject = iota
	ForMachine
	ForPool
	ForVariable
)

var effectsOfDisabling = map[Subject]string{
	ForSharedSchedule: "its users neither start nor stop Machines, except that a pool wakes",
	ForMachine:        "a running Machine keeps running, and no new Machine is created",
	ForPool:           "a pool wakes, and does not shrink",
	ForVariable:       "the variable does not scale the pool",
}

// referenced returns the SharedSchedule in Own.Ref, or nil if there is no reference or it does not exist.
func (in Inputs) referenced() *v1alpha1.SharedSchedule {
	if in.Own.Ref == nil {
		return nil
	}
	return in.Shared[ReferenceKey(*in.Own.Ref, in.Namespace)]
}

// suspendedState returns the fixed state of a disabled or invalid schedule, or nil if the schedule can be
// evaluated.
func (r *resolver) suspendedState(path *field.Path) *State {
	stopped := stoppedState(r.Own, path)
	if shared := r.referenced(); stopped == nil && shared != nil {
		stopped = stoppedState(shared.Spec, sharedSpecPath(r.displayName(shared)))
	}
	switch {
	case stopped != nil:
		return cmp.Or(r.Halt, stopped) // Anything that prevents a scheduled shutdown also prevents this one.
	case r.disabledBy != "":
		return r.disabledState()
	case len(r.errs) > 0 || (r.missing != "" && r.InvalidMachine):
		return Invalid()
	default:
		return nil
	}
}

// disabledState returns the state of a schedule that is disabled with whenDisabled: Keep.
func (r *resolver) disabledState() *State {
	message := r.disabledBy + " is false: " + effectsOfDisabling[r.Subject]
	isDisabledByShared := r.Subject == ForSharedSchedule || ptr.Deref(r.Own.Enabled, true)

	switch {
	case r.Subject == ForVariable: // The variable lacks whenDisabled.
	case isDisabledByShared:
		message += ". To shut down the Machines of all its users instead, set whenDisabled: Stop in the SharedSchedule"
	default:
		message += ". To shut down as at the end of a window instead, set whenDisabled: Stop in the schedule"
	}
	return &State{Reason: v1alpha1.DisabledReason, Message: message}
}

// stoppedState returns the state of a schedule that is disabled with whenDisabled: Stop, or nil for any other
// schedule.
func stoppedState(spec v1alpha1.Schedule, path *field.Path) *State {
	if ptr.Deref(spec.Enabled, true) || spec.WhenDisabled != v1alpha1.WhenDisabledStop {
		return nil
	}
	return &State{Wants: Off, Reason: v1alpha1.StoppedWhileDisabledReason,
		Message: path.Child("enabled").String() + " is false and whenDisabled is Stop; set enabled to true to resume the schedule"}
}

// StopsOnlyByOverride reports whether a missing SharedSchedule keeps Machines running even after the override that
// started them has expired.
func (p *Plan) StopsOnlyByOverride() bool {
	return p.missing != "" && (p.missingExceptions == IgnoreWindows || p.subject == ForPool)
}

// LacksOnlyExceptions reports whether a list in exceptionsFrom is missing, but windows and Bookings still start Machines.
func (p *Plan) LacksOnlyExceptions() bool { return p.missing != "" && p.hasWindows && p.halt == nil }

// stateWhileMissing returns the desired state while a referenced SharedSchedule does not exist. state is the
// result of the overrides and the remaining rules.
func (p *Plan) stateWhileMissing(unix int64, state State) State {
	state.Missing = p.missing
	if o := p.overrideAt(unix); o != nil {
		reason, rule := o.rule(State{Wants: state.Wants}, p.zone)
		state.Reason = reason
		state.Message = fmt.Sprintf("Overridden: %s. %s", rule, p.missing)
		state.Until, _ = timeInRange(o.to)
		return state
	}

	state.Reason = v1alpha1.ScheduleNotFoundReason
	if p.missingExceptions == IgnoreWindows {
		return State{Reason: state.Reason, Message: p.missing + ". Existing Machines keep running and no new ones are created", Missing: p.missing}
	}

	state.Message = p.missing + ". Until then, windows also open on its days off"
	if p.subject == ForPool {
		state.Message += ", and the pools do not shrink"
	}
	if state.Wants == Off && p.missingExceptions == TrackWindows {
		state.Wants = Keep
	}
	return state
}
