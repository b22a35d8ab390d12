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
	"sort"
	"time"
)

// exceptionSpan is the period [from, to) in which a schedule exception, such as a holiday, forces the
// schedule to be active or inactive. The bounds are wall-clock times in seconds: Unix time plus the UTC offset
// of the schedule's time zone.
type exceptionSpan struct {
	from, to int64
	active   bool
	// index is the position of the exception in the merged list rules.exceptions.
	index int
}

// exceptionRule is a parsed item of a schedule's exceptions.
type exceptionRule struct {
	// exceptionSpan is the declared period. With repeat, it is relative to the start of each recurring date.
	exceptionSpan
	repeat *recurrence
	// timed is true if the exception has a start or an end.
	timed bool
	// zone is the time zone of the period if it differs from the schedule's. Otherwise it is nil.
	zone *time.Location
	name string
	// specIndex is the position of the exception in the spec that declares it.
	specIndex int
	// sharedName names the SharedSchedule that declares the exception. It is empty for an inline exception.
	sharedName string
}

// isDayOff reports whether the exception turns off dates, as opposed to a period with explicit times.
func (e *exceptionRule) isDayOff() bool { return !e.active && !e.timed }

// wholeDates returns the days of a month that the exception covers entirely, in its own time zone.
func (e *exceptionRule) wholeDates(m month, holidays dateSet) dateSet {
	switch {
	case e.repeat == nil:
		return m.daysWithin(e.from, e.to)
	case e.from == 0 && e.to == secondsInDay:
		return e.repeat.dates(m, holidays)
	}
	return 0
}

// String formats the span as a date or a date range. It includes times unless the span covers whole days.
func (e exceptionSpan) String() string {
	first, last := startOfDay(e.from), startOfDay(e.to-1)
	start, end := formatTimeOfDay(int(e.from-first)/secondsInMinute), formatTimeOfDay(int(e.to-last)/secondsInMinute)
	switch wholeDays := e.from == first && e.to == last+secondsInDay; {
	case wholeDays && first == last:
		return formatDate(first)
	case wholeDays:
		return formatDate(first) + " to " + formatDate(last)
	case first == last:
		return fmt.Sprintf("%s %s to %s", formatDate(first), start, end)
	default:
		return fmt.Sprintf("%s %s to %s %s", formatDate(first), start, formatDate(last), end)
	}
}

// startOfDay returns the last midnight at or before a local time. It is also correct for times before 1970, which
// are negative.
func startOfDay(wall int64) int64 { return wall - floorMod(wall, secondsInDay) }

// overlay inserts span into spans, and trims or drops the existing spans that it overlaps. Both the input and the
// result are sorted and free of overlaps. It modifies the input.
func overlay(spans []exceptionSpan, span exceptionSpan) []exceptionSpan {
	first := sort.Search(len(spans), func(i int) bool { return spans[i].to > span.from })
	end := sort.Search(len(spans), func(i int) bool { return spans[i].from >= span.to })
	if first == end {
		return slices.Insert(spans, first, span)
	}
	before, after := spans[first], spans[end-1]
	before.to = span.from
	after.from = span.to
	parts := slices.DeleteFunc([]exceptionSpan{before, span, after}, func(s exceptionSpan) bool { return s.from >= s.to })
	return slices.Replace(spans, first, end, parts...)
}
