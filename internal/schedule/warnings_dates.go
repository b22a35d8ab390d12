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
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// source holds what warnings need to know about one of the schedules that a Plan was merged from.
type source struct {
	// sharedName is empty for the object's own schedule.
	sharedName string
	// daysOffList is true for a SharedSchedule that has only inactive exceptions.
	daysOffList bool
	// coverage is nil if the exceptions cannot run out.
	coverage *Coverage
}

func newSource(spec v1alpha1.Schedule, sharedName string, isShared bool) source {
	s := source{sharedName: sharedName}
	s.daysOffList = isShared && hasOnlyExceptions(spec) &&
		!slices.ContainsFunc(spec.Exceptions, func(e v1alpha1.Exception) bool { return e.Active != nil && *e.Active })
	if isShared || spec.CoversUntil != "" {
		s.coverage = CoverageOf(spec)
	}
	return s
}

// inactiveByDesign reports whether it is normal for the schedule never to be active.
func (r *rules) inactiveByDesign() bool {
	return r.onDemand || (len(r.sources) > 0 && r.sources[len(r.sources)-1].daysOffList)
}

// ExceptionWarnings returns warnings about exceptions in the year after t: a list that runs out, and days off that cut
// a window at midnight.
func (p *Plan) ExceptionWarnings(t time.Time) []string {
	var warnings []string
	for _, s := range p.rules.sources {
		warning := s.coverageWarning(t)
		if warning != "" && !slices.Contains(warnings, warning) { // A list can be imported both directly and through ref.
			warnings = append(warnings, warning)
		}
	}
	return append(warnings, p.cutNightWarnings(p.expand(t, t.AddDate(1, 0, 0)))...)
}

func (s source) coverageWarning(t time.Time) string {
	if s.coverage == nil {
		return ""
	}
	reason, message, _ := s.coverage.At(t)
	if reason == v1alpha1.ExceptionsCurrentReason {
		return ""
	}
	return message + sharedScheduleSuffix(s.sharedName) + "."
}

// cutNightWarnings returns a warning for each window, or for hoursOfDay, if a day off cuts it at midnight.
func (p *Plan) cutNightWarnings(x *expansion) (warnings []string) {
	suffix := sharedScheduleSuffix(p.rules.sharedName)
	for i, w := range p.rules.windows {
		if date := p.firstCut(x, w); date != "" {
			warnings = append(warnings, fmt.Sprintf("The day off on %s cuts %s%s at midnight. "+
				"Set the window's onDayOff to Skip to skip only the nights that start on a day off, or to Trim if this is intended.", date, p.rules.windowLabel(i), suffix))
		}
	}

	hours := p.rules.hours
	if !hours[hoursInDay-1] || !hours[0] || !slices.Contains(hours[:], false) {
		return warnings
	}

	// Days and hours match independently, so a night continues past midnight only if both days match.
	night := window{start: minutesInDay - 1, end: 1}
	for day, active := range p.rules.days {
		night.days[day] = active && p.rules.days[(day+1)%daysInWeek]
	}

	if date := p.firstCut(x, night); date != "" {
		warnings = append(warnings, fmt.Sprintf("The day off on %s cuts hoursOfDay %s%s at midnight. "+
			"To skip only the nights that start on a day off, replace daysOfWeek and hoursOfDay with a window that sets onDayOff to Skip.", date, hours, suffix))
	}
	return warnings
}

// firstCut returns the first day off that removes only the part of a window before or after midnight. It returns ""
// if there is none, or if the window sets onDayOff.
func (p *Plan) firstCut(x *expansion, w window) (date string) {
	if w.onDayOff != "" {
		return ""
	}

	x.eachWindowOccurrence(w, func(from, to int64, _ bool) {
		midnight := startOfDay(to - 1)
		if date != "" || midnight <= from || p.timeline.active(midnight-1) == p.timeline.active(midnight) {
			return
		}
		for _, wall := range []int64{midnight - 1, midnight} {
			if cause, _ := p.rules.causeAt(wall); cause != nil && cause.isDayOff() {
				date = formatDate(wall)
			}
		}
	})
	return date
}

// recurrenceWarnings returns a warning for each recurring window that has no date in the year after t.
func (p *Plan) recurrenceWarnings(t time.Time) []string {
	var warnings []string
	x := p.expand(t, t.AddDate(1, 0, 0))
	for i, w := range p.rules.windows {
		found := false
		x.eachWindowOccurrence(w, func(_, _ int64, _ bool) { found = true })
		if !found {
			warnings = append(warnings, fmt.Sprintf("No date in the next 12 months matches %s, %s%s.", p.rules.windowLabel(i), w, sharedScheduleSuffix(p.rules.sharedName)))
		}
	}
	return warnings
}
