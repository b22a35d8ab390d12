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
	"fmt"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/timezone"
)

// reasonAndMessage returns the condition reason and message for the state at the given Unix time. They
// identify the override, early start, exception or window that causes the state.
func (p *Plan) reasonAndMessage(unix int64, state State) (reason, message string) {
	var rule string
	wall := p.wallSeconds(unix)
	if o := p.overrideAt(unix); o != nil {
		reason, rule = o.rule(state, p.zone)
	} else if state.Wants == On && !p.activeOnTimeline(unix) {
		reason, rule = v1alpha1.StartingEarlyReason, p.describeEarlyStart(unix, state)
	} else if i, ok := p.timeline.exceptionAt(wall); ok {
		reason, rule = describeException(p.timeline.exceptions[i], p.rules.exceptions)
	} else if state.Wants == On {
		reason, rule = v1alpha1.InWindowReason, p.rules.describeActive(wall)+sharedScheduleSuffix(p.rules.sharedName)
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

func describeException(span exceptionSpan, exceptions []exceptionSpan) (reason, rule string) {
	reason, label := v1alpha1.ForcedOffReason, "off"
	if span.active {
		reason, label = v1alpha1.ForcedOnReason, "on"
	}
	// span may have been shortened where another exception overlaps it. Report the original dates, so that the
	// message matches the spec.
	declared := exceptions[span.index]
	return reason, fmt.Sprintf("exceptions[%d] forces %s %s", declared.specIndex, declared, label) + sharedScheduleSuffix(declared.sharedName)
}

// Exceptions returns one description for each exception that is in effect between from and to.
func (p *Plan) Exceptions(from, to time.Time) []string {
	var descriptions []string
	seen := map[int]bool{}
	for _, span := range p.timeline.exceptions {
		if span.to > p.wallSeconds(from.Unix()) && span.from < p.wallSeconds(to.Unix()) && !seen[span.index] {
			seen[span.index] = true
			_, rule := describeException(span, p.rules.exceptions)
			descriptions = append(descriptions, rule)
		}
	}
	return descriptions
}

// sharedScheduleSuffix returns " (SharedSchedule NAME)", which messages append to settings that are
// inherited from a SharedSchedule. It returns "" if the name is empty.
func sharedScheduleSuffix(shared string) string {
	if shared == "" {
		return ""
	}
	return " (SharedSchedule " + shared + ")"
}

// describeActive returns message text that names the fields that make the schedule active at the given
// local time: either an item of windows, or daysOfWeek and hoursOfDay.
func (r *rules) describeActive(wall int64) string {
	minute := int(secondOfWeek(wall) / secondsInMinute)
	for i, w := range r.windows {
		if w.covers(minute) {
			return fmt.Sprintf("in windows[%d], %s", i, w)
		}
	}
	return "in " + r.daysAndHours()
}

// describeInactive returns message text that explains why the schedule is inactive, such as "outside all 3
// windows".
func (r *rules) describeInactive() string {
	switch {
	case len(r.windows) == 1:
		return fmt.Sprintf("outside windows[0], %s", r.windows[0])
	case len(r.windows) > 1:
		return fmt.Sprintf("outside all %d windows", len(r.windows))
	case r.days == daySet{}:
		return "outside all exceptions, and the schedule has no weekly windows"
	}
	return "outside " + r.daysAndHours()
}

func (r *rules) daysAndHours() string {
	return fmt.Sprintf("daysOfWeek %s with hoursOfDay %s", r.days, r.hours)
}

func (w window) String() string {
	text := fmt.Sprintf("%s %s to %s", w.days, formatTimeOfDay(w.start), formatTimeOfDay(w.end))
	if w.end <= w.start {
		text += " of the next day"
	}
	return text
}
