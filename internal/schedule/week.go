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
	"sort"
)

const (
	secondsInMinute = 60
	secondsInHour   = 60 * secondsInMinute
	secondsInWeek   = daysInWeek * secondsInDay
	minutesInWeek   = daysInWeek * minutesInDay

	// Weeks start on Monday in this package, and the epoch (1970-01-01) was a Thursday.
	epochSecondOfWeek = 3 * secondsInDay
)

// forever stands for an infinitely distant time. It is later than any supported time, but small enough that adding
// a UTC offset does not overflow int64.
const forever = int64(1) << 60

// week is the weekly repeating pattern of a schedule. Its methods use wall-clock seconds, which count from
// 1970-01-01 00:00 on the calendar of the schedule's time zone, with 24 hours in every day.
type week struct {
	// transitions holds the sorted times at which the schedule becomes active or inactive, in seconds since Monday
	// 00:00. Its length is even. If it is empty, the state is the same all week.
	transitions []int64
	// activeAtEnd is true if the schedule is active on Sunday at 23:59. Because the week repeats, the same
	// state applies from Monday 00:00 until the week's first transition.
	activeAtEnd bool
}

// minuteRange is a range [start, end) of minutes since Monday 00:00.
type minuteRange struct{ start, end int }

// appendMinutes adds a range. Its part after the end of the week continues on Monday.
func appendMinutes(ranges []minuteRange, start, length int) []minuteRange {
	end := start + length
	if end > minutesInWeek {
		ranges = append(ranges, minuteRange{0, end - minutesInWeek})
	}
	return append(ranges, minuteRange{start, min(end, minutesInWeek)})
}

// newWeek returns the week that is active in the ranges, which may overlap. It sorts them in place.
func newWeek(active []minuteRange) week {
	slices.SortFunc(active, func(a, b minuteRange) int { return a.start - b.start })
	var bounds []int64
	for _, r := range active {
		start := int64(r.start) * secondsInMinute
		end := int64(r.end) * secondsInMinute
		if last := len(bounds) - 1; last >= 0 && start <= bounds[last] {
			bounds[last] = max(bounds[last], end)
		} else {
			bounds = append(bounds, start, end)
		}
	}
	switch last := len(bounds) - 1; {
	case last < 0 || bounds[last] < secondsInWeek:
		return week{transitions: bounds}
	case bounds[0] == 0: // The last range continues in the first one.
		return week{transitions: bounds[1:last], activeAtEnd: true}
	default: // The last range ends on Monday at 00:00.
		return week{transitions: slices.Insert(bounds[:last], 0, 0), activeAtEnd: true}
	}
}

// secondOfWeek returns the seconds since Monday 00:00. It is also correct for times before 1970, which are
// negative.
func secondOfWeek(wall int64) int64 {
	return floorMod(wall+epochSecondOfWeek, secondsInWeek)
}

// floorMod returns the seconds since the start of a period. Unlike the % operator, it never returns a negative number.
func floorMod(seconds, period int64) int64 { return (seconds%period + period) % period }

// interval is a range [start, end) of wall-clock seconds in which the schedule stays active or stays inactive. An
// unbounded interval starts at -forever or ends at forever.
type interval struct {
	active     bool
	start, end int64
}

// intervalAt returns the period around the given local time in which the weekly pattern stays active or
// stays inactive.
func (w *week) intervalAt(wall int64) interval {
	n := len(w.transitions)
	if n == 0 {
		return interval{active: w.activeAtEnd, start: -forever, end: forever}
	}

	second := secondOfWeek(wall)
	monday := wall - second
	passed := sort.Search(n, func(i int) bool { return w.transitions[i] > second })
	// Find the nearest times before and after the given time at which the schedule changes state. Start with
	// those in the previous and the next week, then use closer ones from the current week if there are any.
	start, end := monday-secondsInWeek+w.transitions[n-1], monday+secondsInWeek+w.transitions[0]
	if passed > 0 {
		start = monday + w.transitions[passed-1]
	}
	if passed < n {
		end = monday + w.transitions[passed]
	}
	return interval{active: w.activeAtEnd != (passed%2 == 1), start: start, end: end}
}
