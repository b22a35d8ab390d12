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

package override

import (
	"errors"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// An override that lasts longer than these durations draws a warning. The first applies if the user gave no end time,
// and covers a weekend. The second catches a mistyped month or year.
const (
	longDefaultOverride = 3 * 24 * time.Hour
	longOverride        = 31 * 24 * time.Hour
)

var errNoWindowEnds = fmt.Errorf("the override has no default end time, because no current or future window of the schedule ends: %w", cli.ErrEndRequired)

// overrideChange is what start, stop or resume does with one object.
type overrideChange struct {
	// override is the override that the object should have, or nil. If nothing changes, it is the same pointer as in
	// the overrideTarget.
	override *v1alpha1.ScheduleOverride
	// summary describes the resulting state, and details are further sentences about it.
	summary           string
	details, warnings []string
}

// decideFunc chooses the change for one object. It makes no API calls.
type decideFunc func(target overrideTarget, now time.Time) (overrideChange, error)

func decideResume(target overrideTarget, now time.Time) (overrideChange, error) {
	change := overrideChange{summary: resumeMessage(target.PlanWith(nil).At(now))}
	if target.Paused {
		change.summary = "still paused, because resume removes only an override"
	}
	if schedule.Reclaimed(target.Override, now) {
		if target.bySelector {
			return keepReclaim(target), nil
		}
		change.details = []string{"The host is no longer marked as reclaimed."}
	}
	return change, nil
}

// resumeMessage returns the output of the resume command, given the state after the override was removed.
func resumeMessage(state schedule.State) string {
	switch {
	case schedule.Overridden(state.Reason):
		return "the referenced SharedSchedule still has an override. " + state.Message
	case schedule.IsScheduleReason(state.Reason):
		return "following the schedule. " + state.Message
	}
	return "no override remains. " + state.Message
}

func keepReclaim(target overrideTarget) overrideChange {
	return overrideChange{override: target.Override, summary: "unchanged, because " + reclaimedMessage(target)}
}

func reclaimedMessage(target overrideTarget) string {
	return fmt.Sprintf("the host was reclaimed: when it is free again, run `kubectl 5spot resume %s -n %s`", target.Ref.Name, target.Ref.Namespace)
}

// overrideOptions holds the requested state and the flags of the start and stop commands.
type overrideOptions struct {
	state         v1alpha1.OverrideState
	until, reason string
	duration      time.Duration
	// drainTimeout is zero without --drain-timeout.
	drainTimeout time.Duration
	// onlyExcess is true with --excess.
	onlyExcess bool
	// zones holds the time zones of all selected schedules, in which until is read.
	zones scheduled.Zones
}

func (o *overrideOptions) hasEnd() bool { return o.until != "" || o.duration != 0 }

func (o *overrideOptions) overrideUntil(end time.Time) *v1alpha1.ScheduleOverride {
	return &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{
		State: o.state, Until: metav1.NewTime(end), Reason: o.reason, NodeDrainTimeout: formatTimeout(o.drainTimeout),
	}}
}

// decide implements start and stop.
func (o *overrideOptions) decide(target overrideTarget, now time.Time) (overrideChange, error) {
	if schedule.Reclaimed(target.Override, now) {
		if o.state == v1alpha1.OverrideStarted {
			return overrideChange{}, errors.New(reclaimedMessage(target))
		}
		if o.drainTimeout > 0 {
			return overrideChange{}, errors.New("the host was reclaimed, and the override of a reclaim cannot have a drain timeout: set spec.nodeDrainTimeout instead")
		}
		return keepReclaim(target), nil
	}
	if err := o.checkEffective(target, now); err != nil {
		return overrideChange{}, err
	}
	if o.onlyExcess {
		return o.decideExcess(target, now)
	}
	if !o.hasEnd() && o.drainTimeout > 0 {
		return o.decideDrainWithoutEnd(target, now)
	}
	if !o.hasEnd() {
		return o.decideStopWithoutEnd(target, now)
	}

	plan, end := target.PlanWith(nil), now.Add(o.duration)
	if o.until != "" {
		var err error
		o.zones.Add(target.Ref.Describe(target.Ref.Namespace), plan)
		if end, err = o.zones.Instant(o.until, now); err != nil {
			return overrideChange{}, err
		}
	}
	if !end.After(now) {
		return overrideChange{}, fmt.Errorf("%s is in the past: specify a future time", plan.When(end))
	}

	change := o.replaceOverride(target, now, end, longOverride)
	change.details = describeEarlierExpiry(target.PlanWith(change.override), now, end)
	if old := target.Override; old != nil && old.Spec.State == o.state && old.Spec.Until.After(end) {
		warning := "this replaces a longer override, which lasted until " + plan.When(old.Spec.Until.Time)
		if o.state == v1alpha1.OverrideStarted {
			warning += ". To add hours without shortening those of another user, use `kubectl 5spot book`"
		}
		change.warnings = append(change.warnings, warning)
	}
	return change, nil
}

// checkEffective returns an error if the controller would ignore the override. That can depend on the requested state:
// a ScheduledMachine with invalid Machine fields can be stopped, but not started. A stop is also accepted while the spec
// keeps the Machines off, because it applies as soon as a user reverts that field.
func (o *overrideOptions) checkEffective(target overrideTarget, now time.Time) error {
	result := target.PlanWith(o.overrideUntil(now.Add(time.Minute))).At(now)
	disabled := result.Reason == v1alpha1.DisabledReason || result.Reason == v1alpha1.StoppedWhileDisabledReason
	outlastsSwitch := o.state == v1alpha1.OverrideStopped && isSwitchedOff(result) && result.Reason != v1alpha1.DeletingReason
	limitsDrain := o.drainTimeout > 0 && (result.Reason == v1alpha1.DeletingReason || disabled && target.isDeletingMachine())

	switch {
	case disabled && o.state == v1alpha1.OverrideStarted:
		return fmt.Errorf("the override would have no effect: %s. For a schedule that is off unless started, replace enabled: false and any windows with onDemand: true", result.Message)
	case !schedule.Overridden(result.Reason) && !outlastsSwitch && !limitsDrain:
		return fmt.Errorf("the override would have no effect: %s", result.Message)
	case target.Paused:
		return fmt.Errorf("the %s or its Cluster is paused, so an override would have no effect: unpause it first", target.Ref.Kind.Kind)
	case len(target.pools) > 0 && len(target.pausedPools()) == len(target.pools):
		return fmt.Errorf("an override would have no effect until you unpause a pool. %s", strings.Join(target.pausedPools(), ". "))
	}
	return nil
}

// offSwitches describes the causes that keep the Machines off despite any override, by the reason of the state.
var offSwitches = map[string]string{
	v1alpha1.DeletingReason:             "the ScheduledMachine is being deleted",
	v1alpha1.KillSwitchReason:           "spec.killSwitch is true",
	v1alpha1.StoppedWhileDisabledReason: "the schedule is disabled",
}

func isSwitchedOff(state schedule.State) bool { return offSwitches[state.Reason] != "" }

// decideStopWithoutEnd skips the current or next window, unless the user more likely means something else: to end an
// earlier start or a Booking, to remove Machines that were added by hand, or to stop a Machine that is already stopping.
func (o *overrideOptions) decideStopWithoutEnd(target overrideTarget, now time.Time) (overrideChange, error) {
	current, plan := target.PlanWith(target.Override), target.PlanWith(nil)
	state, on := current.At(now), current.Active(now)
	switch {
	case isSwitchedOff(state):
		return overrideChange{}, fmt.Errorf("the override has no default end time while %s: %w", offSwitches[state.Reason], cli.ErrEndRequired)
	case state.Missing != "":
		return overrideChange{}, fmt.Errorf("the override has no default end time while a SharedSchedule is missing: %w. %s", cli.ErrEndRequired, state.Missing)
	case on && !plan.Active(now):
		return decideResume(target, now)
	case !on && !schedule.Overridden(state.Reason) && target.bookedUntil(now).After(now):
		change := o.replaceOverride(target, now, instants.Earliest(target.bookedUntil(now), state.Until), longDefaultOverride)
		change.details = []string{"This skips the rest of the running Bookings, and does not cancel the next window."}
		return change, nil
	case !on && target.hasExcess(now):
		return o.removeExcess(target, now), nil
	case plan.At(now).Reason == v1alpha1.OverriddenOffReason:
		plan = target.Compile(nil, nil) // Do not skip the first window after a stop of the SharedSchedule.
	}

	opens, end := plan.Edges(now)
	unchanged := overrideChange{override: target.Override, summary: describeState(current, now)}
	if target.hadStateBefore(now) {
		unchanged.summary = "unchanged, already " + unchanged.summary
	}
	switch {
	case !on && (state.Until.IsZero() || (schedule.Overridden(state.Reason) && !state.Until.Before(end))):
		return unchanged, nil
	case !on && target.isShuttingDown(now):
		if !end.IsZero() {
			unchanged.details = []string{"To stay off until the next window has closed, add --until " + end.In(plan.Zone()).Format("2006-01-02T15:04")}
		}
		return unchanged, nil
	case end.IsZero():
		return overrideChange{}, errNoWindowEnds
	}

	change := o.replaceOverride(target, now, end, longDefaultOverride)
	if plan.Active(now) {
		change.details = []string{fmt.Sprintf("This skips the rest of the current window, which closes %s.", plan.When(end))}
	} else {
		change.details = []string{fmt.Sprintf("This skips the next window, from %s to %s.", timezone.Format(opens.In(plan.Zone())), plan.When(end))}
	}
	return change, nil
}

// replaceOverride returns the change that writes an override with the given end. It warns if the override lasts longer
// than long.
func (o *overrideOptions) replaceOverride(target overrideTarget, now, end time.Time, long time.Duration) overrideChange {
	change := overrideChange{override: o.overrideUntil(end)}
	plan := target.PlanWith(change.override)
	change.summary = describeState(plan, now)
	if isSwitchedOff(plan.At(now)) {
		change.summary += ", and at least until " + plan.When(end)
	} else if o.state == v1alpha1.OverrideStopped {
		change.summary += target.describeEarlierStart(plan, now, end)
	}
	if before := target.PlanWith(target.Override).At(now); schedule.Overridden(before.Reason) && target.hadStateBefore(now) {
		change.summary += ". Previously " + strings.ToLower(before.Message[:1]) + before.Message[1:]
	}
	if length := end.Sub(now); length > long {
		change.warnings = append(change.warnings, fmt.Sprintf("the override lasts %s, until %s. If that is too long, run the command again with an earlier --until, or use `kubectl 5spot resume`",
			timezone.FormatDuration(length), plan.When(end)))
	}
	if o.state == v1alpha1.OverrideStopped {
		change.warnings = append(change.warnings, target.interruptedBookings(end, plan.Zone())...)
	}
	if end.Sub(now) < o.drainTimeout {
		change.warnings = append(change.warnings, "the override expires "+plan.When(end)+", so the drain timeout applies only if the drain has begun early enough")
	}
	if missing := plan.At(now).Missing; missing != "" {
		change.warnings = append(change.warnings, "the schedule cannot be followed after the override expires. "+missing)
	}
	return change
}

// describeEarlierExpiry returns a sentence about the end of the override if the state lasts longer. [describeState] then
// names only the end of the state, which is not the time that the user has specified.
func describeEarlierExpiry(plan *schedule.Plan, now, end time.Time) []string {
	state := plan.At(now)
	outlastsOverride := state.Until.IsZero() || state.Until.After(end)
	if !outlastsOverride || isSwitchedOff(state) || state.Missing != "" {
		return nil
	}
	return []string{fmt.Sprintf("The override lasts %s, until %s. The schedule stays %s after that.",
		timezone.FormatDuration(end.Sub(now)), plan.When(end), onOrOff(state))}
}

func onOrOff(state schedule.State) string {
	if state.Wants == schedule.On {
		return "on"
	}
	return "off"
}

// describeState returns a message that states whether the schedule, including overrides, is on or off now,
// and until when.
func describeState(plan *schedule.Plan, now time.Time) string {
	state := plan.At(now)
	label := onOrOff(state)
	if state.Wants == schedule.On && plan.StopsOnlyByOverride() {
		return "on until it is stopped, although the override expires " + plan.When(state.Until)
	}
	if isSwitchedOff(state) {
		return "off while " + offSwitches[state.Reason]
	}
	if state.Until.IsZero() {
		return label + " indefinitely, according to the schedule"
	}
	return fmt.Sprintf("%s until %s, %s from now", label, plan.When(state.Until), timezone.FormatDuration(state.Until.Sub(now)))
}
