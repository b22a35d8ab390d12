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
)

// Oddities returns warnings about probably unintended behavior of the schedule in the year after t. It warns if
// the schedule is never active, or if a DST change skips or repeats part of a window.
// It also reports recurring windows without a date, and includes [Plan.ExceptionWarnings].
func (p *Plan) Oddities(t time.Time) []string {
	warnings := append(p.recurrenceWarnings(t), p.ExceptionWarnings(t)...)
	end := t.AddDate(1, 0, 0)
	spans := p.Spans(t, end)
	if len(spans) == 0 && !p.rules.inactiveByDesign() {
		return append(warnings, "The schedule is never active in the next 12 months. If that is not intended, set daysOfWeek and hoursOfDay, or windows.")
	}

	for shift, ok := p.NextShift(t); ok && shift.Before(end); shift, ok = p.NextShift(shift) {
		skipped, affected := p.spansAffectedByShift(shift)
		for _, span := range affected {
			date, from, to := span.From.Format("Mon 2006-01-02"), span.From.Format("15:04"), span.To.Format("15:04")
			if skipped {
				warnings = append(warnings, fmt.Sprintf("On %s, a clock change (DST) skips %s to %s, so that part of the schedule does not run.", date, from, to))
			} else {
				warnings = append(warnings, fmt.Sprintf("On %s, a clock change (DST) repeats %s to %s, so that part of the schedule runs twice.", date, from, to))
			}
		}
	}
	return warnings
}

// spansAffectedByShift returns the active periods of the schedule that a UTC offset change (usually DST)
// skips or repeats, and whether they are skipped. It omits a longer window that contains the whole skipped
// or repeated time, because that window still runs once and only its length changes.
func (p *Plan) spansAffectedByShift(shift time.Time) (skipped bool, on []Span) {
	_, before := shift.Add(-time.Second).In(p.zone).Zone()
	_, after := shift.In(p.zone).Zone()
	// A DST change skips or repeats some local times. To find out whether the schedule covers them, evaluate
	// it with a fixed UTC offset: the lower of the offsets before and after the change. Those local times then
	// occur exactly once, starting at the moment of the change.
	fixedOffset := *p
	fixedOffset.zone = time.FixedZone("", min(before, after))
	shift = shift.In(fixedOffset.zone)
	end := shift.Add(time.Duration(max(before, after)-min(before, after)) * time.Second)
	on = fixedOffset.Spans(shift, end)
	if len(on) == 1 && on[0].To.Sub(on[0].From) == end.Sub(shift) && (fixedOffset.Active(shift.Add(-time.Second)) || fixedOffset.Active(end)) {
		on = nil
	}
	return before < after, on
}
