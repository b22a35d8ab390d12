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

import "sort"

// timeline describes when a schedule is active, in wall-clock time. It consists of a weekly pattern and the
// exceptions that take precedence over it.
type timeline struct {
	week week
	// exceptions are sorted by time and do not overlap.
	exceptions []exceptionSpan
	// calendar, if not nil, replaces week and exceptions.
	calendar *calendar
}

// exceptionAt returns the index of the first schedule exception that ends after the given local time, and
// whether that exception is already in effect at that time.
func (l *timeline) exceptionAt(wall int64) (i int, covers bool) {
	i = sort.Search(len(l.exceptions), func(i int) bool { return l.exceptions[i].to > wall })
	return i, i < len(l.exceptions) && l.exceptions[i].from <= wall
}

// ruleIntervalAt returns the period of the schedule exception that is in effect at the given local time.
// If there is none, it returns the active or inactive period of the weekly pattern at that time, shortened
// so that it overlaps no exception.
func (l *timeline) ruleIntervalAt(wall int64) interval {
	i, covers := l.exceptionAt(wall)
	if covers {
		return interval{active: l.exceptions[i].active, start: l.exceptions[i].from, end: l.exceptions[i].to}
	}

	current := l.week.intervalAt(wall)
	if i > 0 {
		current.start = max(current.start, l.exceptions[i-1].to)
	}
	if i < len(l.exceptions) {
		current.end = min(current.end, l.exceptions[i].from)
	}
	return current
}

func (l *timeline) active(wall int64) bool {
	if l.calendar != nil {
		return l.calendar.intervalInMonth(wall).active
	}
	return l.ruleIntervalAt(wall).active
}

// intervalAt returns the longest period around the given local time in which the schedule stays active or
// stays inactive. The period can span several exceptions and windows. If it reaches further than the given number of
// seconds back or ahead, it may be reported as unbounded in that direction.
func (l *timeline) intervalAt(wall, back, ahead int64) interval {
	switch {
	case l.calendar != nil:
		return l.calendar.intervalAt(wall, back, ahead)
	case len(l.exceptions) == 0:
		return l.week.intervalAt(wall)
	}
	return mergeIntervals(l.ruleIntervalAt, wall, max(wall-back, -forever), min(wall+ahead, forever))
}

// mergeIntervals returns the interval at a local time, merged with all adjacent intervals of the same state. If the
// result reaches earliest or latest, it is unbounded in that direction.
func mergeIntervals(intervalAt func(wall int64) interval, wall, earliest, latest int64) interval {
	current := intervalAt(wall)
	for current.start > earliest {
		before := intervalAt(current.start - 1)
		if before.active != current.active {
			break
		}
		current.start = before.start
	}

	for current.end < latest {
		next := intervalAt(current.end)
		if next.active != current.active {
			break
		}
		current.end = next.end
	}

	if current.start <= earliest {
		current.start = -forever
	}
	if current.end >= latest {
		current.end = forever
	}
	return current
}
