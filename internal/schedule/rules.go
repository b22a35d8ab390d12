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

// rules holds the parsed fields of a schedule. They are used to compute when the schedule is active, and
// to name the responsible field in condition messages.
type rules struct {
	days  daySet
	hours hourSet
	// windows keeps the order of the spec, so that messages can refer to a window by its index.
	windows []window
	// sharedName names the SharedSchedule that declares the days, hours and windows. It is empty if they are
	// inline.
	sharedName string
	// exceptions lists all exceptions, including those from SharedSchedules. Later entries take precedence.
	exceptions []exceptionSpan
}

// window is a time range that repeats on the given weekdays. start and end are in minutes since midnight.
// If end is not later than start, the window ends on the next day.
type window struct {
	days       daySet
	start, end int
}

func (w window) length() int {
	if w.end <= w.start {
		return minutesInDay - w.start + w.end
	}
	return w.end - w.start
}

// covers reports whether the window contains the given minute, counted from Monday 00:00.
func (w window) covers(minute int) bool {
	for day, dayActive := range w.days {
		if dayActive && (minute-day*minutesInDay-w.start+2*minutesInWeek)%minutesInWeek < w.length() {
			return true
		}
	}
	return false
}

func (r *rules) buildTimeline() timeline {
	var minutes [minutesInWeek]bool
	for day, dayActive := range r.days {
		for hour, hourActive := range r.hours {
			if dayActive && hourActive {
				markActive(&minutes, day*minutesInDay+hour*60, 60)
			}
		}
	}
	for _, w := range r.windows {
		for day, dayActive := range w.days {
			if dayActive {
				markActive(&minutes, day*minutesInDay+w.start, w.length())
			}
		}
	}
	l := timeline{week: newWeek(&minutes)}
	for _, e := range r.exceptions {
		l.exceptions = overlay(l.exceptions, e)
	}
	return l
}

func markActive(minutes *[minutesInWeek]bool, start, length int) {
	for i := start; i < start+length; i++ {
		minutes[i%minutesInWeek] = true
	}
}
