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
	"slices"
	"time"
)

// occurrenceMargin is the furthest that an occurrence can reach from the start of its date. It can end on the next
// day, and a different time zone can move it by more than a day.
const occurrenceMargin = 4 * secondsInDay

// expansion finds the occurrences of a schedule's windows and exceptions that overlap the wall-clock seconds
// [from, to).
type expansion struct {
	rules    *rules
	from, to int64
	months   []scheduledMonth
	// converters holds a converter for each time zone of an exception that has been expanded.
	converters map[*time.Location]*zoneConverter
}

// scheduledMonth is a month with the days that a schedule's exceptions turn off entirely.
type scheduledMonth struct {
	month
	// holidays are the days that do not count as business days. They exclude the effect of exceptions that count
	// business days themselves, which would be circular. daysOff includes that effect, and is only set if a window
	// skips days off.
	holidays, daysOff dateSet
	// nearby are the days whose occurrences can reach into the range of the expansion.
	nearby dateSet
}

func (r *rules) expand(from, to int64) expansion {
	x := expansion{rules: r, from: from, to: to, months: make([]scheduledMonth, 0, 3)}
	needsDaysOff := slices.ContainsFunc(r.windows, window.skipsDaysOff)
	for wall := from - occurrenceMargin; wall < to+occurrenceMargin; {
		m := scheduledMonth{month: monthAt(wall)}
		m.nearby = m.daysWithin(from-occurrenceMargin, to+occurrenceMargin)
		m.holidays = r.daysOff(m.month, m.allDays()) // Without business days, no rule that counts them matches.
		if needsDaysOff {
			m.daysOff = r.daysOff(m.month, m.holidays)
		}
		x.months = append(x.months, m)
		wall = m.end
	}
	return x
}

// daysOff returns the days for which the last exception that covers the whole day is inactive.
func (r *rules) daysOff(m month, holidays dateSet) (off dateSet) {
	for i := range r.exceptions {
		if e := &r.exceptions[i]; e.active {
			off &^= e.wholeDates(m, holidays)
		} else {
			off |= e.wholeDates(m, holidays)
		}
	}
	return off
}

func (x *expansion) overlaps(from, to int64) bool { return max(from, x.from) < min(to, x.to) }

// eachWindowOccurrence calls visit for each occurrence of a window. skipped is true if the occurrence starts on a
// day off and the window has onDayOff: Skip.
func (x *expansion) eachWindowOccurrence(w window, visit func(from, to int64, skipped bool)) {
	for _, m := range x.months {
		dates := m.weekdays(w.days)
		if w.repeat != nil {
			dates = w.repeat.dates(m.month, m.holidays)
		}
		for day := range m.midnights(dates) {
			from := day + int64(w.start)*secondsInMinute
			if to := from + int64(w.length())*secondsInMinute; x.overlaps(from, to) {
				visit(from, to, w.skipsDaysOff() && m.daysOff&m.daysWithin(day, day+secondsInDay) != 0)
			}
		}
	}
}

// eachExceptionOccurrence calls visit for each occurrence of an exception, in the schedule's time zone. The parts
// of an occurrence that lie outside the range may be cut off.
func (x *expansion) eachExceptionOccurrence(e *exceptionRule, visit func(from, to int64)) {
	converter := x.converterFrom(e.zone)
	visitIfInRange := func(from, to int64) {
		if converter != nil {
			from, to = converter.convert(from), converter.convert(to)
		}
		if x.overlaps(from, to) {
			visit(from, to)
		}
	}

	if e.repeat == nil {
		visitIfInRange(e.from, e.to)
		return
	}
	for _, m := range x.months {
		for day := range m.midnights(e.repeat.dates(m.month, m.holidays) & m.nearby) {
			visitIfInRange(day+e.from, day+e.to)
		}
	}
}

// converterFrom returns the converter from a time zone to the schedule's, or nil if zone is nil.
func (x *expansion) converterFrom(zone *time.Location) *zoneConverter {
	if zone != nil && x.converters[zone] == nil {
		if x.converters == nil {
			x.converters = map[*time.Location]*zoneConverter{}
		}
		x.converters[zone] = newZoneConverter(zone, x.rules.zone, x.from-occurrenceMargin, x.to+occurrenceMargin)
	}
	return x.converters[zone]
}

// exceptionOccurs reports whether an exception has an occurrence in the range.
func (x *expansion) exceptionOccurs(e *exceptionRule) (found bool) {
	x.eachExceptionOccurrence(e, func(_, _ int64) { found = true })
	return found
}

// exceptionsInEffect returns the exceptions that take precedence at some time in the range, in order of that time.
// It handles one day at a time, because the cost of each overlay grows with the number of spans.
func (x *expansion) exceptionsInEffect() []*exceptionRule {
	var exceptions []*exceptionRule
	seen := map[int]bool{}
	for from := x.from; from < x.to; from += secondsInDay {
		day := x.rules.expand(from, min(from+secondsInDay, x.to))
		for _, span := range day.exceptionSpans() {
			if !seen[span.index] {
				seen[span.index] = true
				exceptions = append(exceptions, &x.rules.exceptions[span.index])
			}
		}
	}
	return exceptions
}

// exceptionSpans returns the sorted periods within the range in which each exception takes precedence.
func (x *expansion) exceptionSpans() (spans []exceptionSpan) {
	for i := range x.rules.exceptions {
		x.eachExceptionOccurrence(&x.rules.exceptions[i], func(from, to int64) {
			spans = overlay(spans, exceptionSpan{from: max(from, x.from), to: min(to, x.to), index: i})
		})
	}
	return spans
}

// noWindow is the index that causeAt returns if no window is open.
const noWindow = -1

// causeAt returns the exception that decides the state at a local time. If there is none, it returns the index of
// an open window.
func (r *rules) causeAt(wall int64) (cause *exceptionRule, open int) {
	x, ignoreDaysOff, skippedStart := r.expand(wall, wall+1), false, forever
	open = noWindow
	for i, w := range r.windows {
		x.eachWindowOccurrence(w, func(from, _ int64, skipped bool) {
			switch {
			case skipped:
				skippedStart = from
			case open == noWindow || (w.skipsDaysOff() && !ignoreDaysOff):
				open, ignoreDaysOff = i, w.skipsDaysOff()
			}
		})
	}

	for i := len(r.exceptions) - 1; i >= 0; i-- {
		if e := &r.exceptions[i]; (!ignoreDaysOff || !e.isDayOff()) && x.exceptionOccurs(e) {
			return e, noWindow
		}
	}

	if open == noWindow && skippedStart != forever {
		return x.wholeDayException(startOfDay(skippedStart)), noWindow
	}
	return nil, open
}

// wholeDayException returns the last exception that covers the whole of a day, or nil if there is none.
func (x *expansion) wholeDayException(day int64) (last *exceptionRule) {
	for _, m := range x.months {
		for i := range x.rules.exceptions {
			if e := &x.rules.exceptions[i]; e.wholeDates(m.month, m.holidays)&m.daysWithin(day, day+secondsInDay) != 0 {
				last = e
			}
		}
	}
	return last
}
