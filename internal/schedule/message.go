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
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// reasonAndMessage returns the condition reason and message for the state at the given Unix time. They
// identify the override, early start, Booking, exception or window that causes the state.
func (p *Plan) reasonAndMessage(unix int64, state State) (reason, message string) {
	var rule string
	wall := p.wallSeconds(unix)
	if o := p.overrideAt(unix); o != nil {
		reason, rule = o.rule(state, p.zone)
	} else if state.Wants == On && !p.inWindow(unix) {
		reason, rule = v1alpha1.StartingEarlyReason, p.describeEarlyStart(unix, state)
	} else if state.Wants == On && !p.activeOnTimeline(unix) {
		reason, rule = v1alpha1.BookedReason, DescribeBooking(p.bookingAt(unix))
	} else if cause, open := p.rules.causeAt(wall); cause != nil {
		reason, rule = describeException(cause)
	} else if state.Wants == On {
		reason, rule = v1alpha1.InWindowReason, p.rules.describeActive(open)+sharedScheduleSuffix(p.rules.sharedName)
	} else {
		reason, rule = v1alpha1.OutOfWindowReason, p.rules.describeInactive()+sharedScheduleSuffix(p.rules.sharedName)
	}
	return reason, p.describeState(state) + p.describeUpcomingEarlyStart(state) + ": " + rule + "."
}

// describeState returns the first part of a message, such as "Active until <time>".
func (p *Plan) describeState(state State) string {
	label := "Inactive"
	if state.Wants == On {
		label = "Active"
	}
	if state.Until.IsZero() {
		return fmt.Sprintf("%s indefinitely (%s)", label, p.zone)
	}
	return label + " until " + p.When(state.Until)
}

// When formats t for messages. It uses the time zone of the schedule and includes the name of that zone.
func (p *Plan) When(t time.Time) string {
	t = t.In(p.zone)
	if abbreviation, _ := t.Zone(); abbreviation == p.zone.String() {
		return timezone.Format(t)
	}
	return fmt.Sprintf("%s (%s)", timezone.Format(t), p.zone)
}

// describeException returns the condition reason and a description of an exception. It reports the declared dates
// even if another exception overlaps them, so that the message matches the spec.
func describeException(e *exceptionRule) (reason, rule string) {
	reason, state := v1alpha1.ForcedOffReason, "off"
	if e.active {
		reason, state = v1alpha1.ForcedOnReason, "on"
	}
	return reason, fmt.Sprintf("%s forces %s %s", e.label(), e, state) + sharedScheduleSuffix(e.sharedName)
}

// label identifies the exception in messages, such as `exceptions[1] "Christmas Day"`.
func (e *exceptionRule) label() string {
	label := fmt.Sprintf("exceptions[%d]", e.specIndex)
	if name := printable.Line(e.name); name != "" {
		label += ` "` + name + `"`
	}
	return label
}

// String describes when the exception applies.
func (e *exceptionRule) String() string {
	var text string
	switch {
	case e.repeat == nil:
		text = e.exceptionSpan.String()
	case e.timed:
		text = e.repeat.String() + " " + formatTimeRange(int(e.from/secondsInMinute), int((e.to-1)%secondsInDay+1)/secondsInMinute)
	default:
		text = e.repeat.String()
	}

	if e.zone != nil {
		text += " in " + e.zone.String()
	}
	return text
}

// expand returns the expansion of the schedule's rules between two instants.
func (p *Plan) expand(from, to time.Time) *expansion {
	return new(p.rules.expand(p.wallSeconds(from.Unix()), p.wallSeconds(to.Unix()-1)+1))
}

// Exceptions returns one description for each exception that is in effect between from and to.
func (p *Plan) Exceptions(from, to time.Time) []string {
	var descriptions []string
	for _, e := range p.expand(from, to).exceptionsInEffect() {
		_, rule := describeException(e)
		descriptions = append(descriptions, rule)
	}
	return descriptions
}

// ExceptionNames returns the distinct names of the exceptions that are in effect between from and to. An exception
// without a name is listed by its position, such as "exceptions[1]".
func (p *Plan) ExceptionNames(from, to time.Time) []string {
	var names []string
	for _, e := range p.expand(from, to).exceptionsInEffect() {
		if name := cmp.Or(printable.Line(e.name), e.label()); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// sharedScheduleSuffix returns " (SharedSchedule NAME)", which messages append to settings that are
// inherited from a SharedSchedule. It returns "" if the name is empty.
func sharedScheduleSuffix(shared string) string {
	if shared == "" {
		return ""
	}
	return " (SharedSchedule " + shared + ")"
}

// describeActive returns message text that names the fields that make the schedule active: either the open item
// of windows, or daysOfWeek and hoursOfDay.
func (r *rules) describeActive(open int) string {
	if open != noWindow {
		return fmt.Sprintf("in %s, %s", r.windowLabel(open), r.windows[open])
	}
	return "in " + r.daysAndHours()
}

// describeInactive returns message text that explains why the schedule is inactive, such as "outside all 3
// windows".
func (r *rules) describeInactive() string {
	switch {
	case len(r.windows) == 1:
		return fmt.Sprintf("outside %s, %s", r.windowLabel(0), r.windows[0])
	case len(r.windows) > 1:
		return fmt.Sprintf("outside all %d windows", len(r.windows))
	case r.onDemand:
		return "the schedule runs on demand, with kubectl 5spot start"
	case r.days == daySet{}:
		return "outside all exceptions, and the schedule has no weekly windows"
	}
	return "outside " + r.daysAndHours()
}

// windowLabel identifies a window in messages. It includes the index only if the schedule has several windows.
func (r *rules) windowLabel(index int) string {
	if len(r.windows) == 1 {
		return "the window"
	}
	return fmt.Sprintf("windows[%d]", index)
}

func (r *rules) daysAndHours() string {
	return fmt.Sprintf("daysOfWeek %s with hoursOfDay %s", r.days, r.hours)
}

func (w window) String() string {
	if w.repeat != nil {
		return w.repeat.String() + " " + formatTimeRange(w.start, w.end)
	}
	return w.days.String() + " " + formatTimeRange(w.start, w.end)
}

// formatTimeRange formats two times of day, which are given in minutes since midnight.
func formatTimeRange(start, end int) string {
	text := formatTimeOfDay(start) + " to " + formatTimeOfDay(end)
	if end <= start {
		text += " of the next day"
	}
	return text
}
