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

import "fmt"

// exceptionSpan is the period [from, to) in which a schedule exception, such as a holiday, forces the
// schedule to be active or inactive. The bounds are wall-clock times in seconds: Unix time plus the UTC offset
// of the schedule's time zone.
type exceptionSpan struct {
	from, to int64
	active   bool
	// index is the position of the exception in the merged list rules.exceptions. specIndex is its position in the
	// spec that declares it.
	index, specIndex int
	// sharedName names the SharedSchedule that declares the exception. It is empty for an inline exception.
	sharedName string
}

// String formats the span as a date or a date range. It includes times unless the span covers whole days.
func (e exceptionSpan) String() string {
	first, last := e.from-secondOfDay(e.from), e.to-1-secondOfDay(e.to-1)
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

// secondOfDay returns the seconds since midnight. It is also correct for times before 1970, which are negative.
func secondOfDay(wall int64) int64 { return (wall%secondsInDay + secondsInDay) % secondsInDay }

// overlay inserts span into spans, and trims or drops the existing spans that it overlaps. Both the input and the
// result are sorted and free of overlaps.
func overlay(spans []exceptionSpan, span exceptionSpan) []exceptionSpan {
	if n := len(spans); n == 0 || spans[n-1].to <= span.from {
		return append(spans, span)
	}
	result := make([]exceptionSpan, 0, len(spans)+2)
	for _, s := range spans {
		if s.from < span.from {
			s.to = min(s.to, span.from)
			result = append(result, s)
		}
	}
	result = append(result, span)
	for _, s := range spans {
		if s.to > span.to {
			s.from = max(s.from, span.to)
			result = append(result, s)
		}
	}
	return result
}
