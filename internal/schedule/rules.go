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

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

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
	exceptions []exceptionRule
	// zone is the time zone in which the schedule is evaluated.
	zone *time.Location
	// onDemand is true if the schedule is meant to be inactive unless it is started.
	onDemand bool
	// sources lists the schedules that the rules were merged from. The object's own schedule is last.
	sources []source
}

// canBeActive reports whether the rules have regular hours or an active exception, or are meant to have neither.
func (r *rules) canBeActive() bool {
	hasHours := r.days != daySet{} || len(r.windows) > 0
	return hasHours || r.onDemand || slices.ContainsFunc(r.exceptions, func(e exceptionRule) bool { return e.active })
}

// window is a time range that repeats on weekdays or on recurring dates. start and end are in minutes since
// midnight. If end is not later than start, the window ends on the next day.
type window struct {
	days       daySet
	start, end int
	// repeat, if not nil, replaces days.
	repeat *recurrence
	// onDayOff is empty if the user has not chosen a policy.
	onDayOff v1alpha1.DayOffPolicy
}

func (w window) skipsDaysOff() bool { return w.onDayOff == v1alpha1.DayOffSkip }

func (w window) length() int {
	if w.end <= w.start {
		return minutesInDay - w.start + w.end
	}
	return w.end - w.start
}

// isWeekly reports whether the window is the same every week, regardless of exceptions.
func (w window) isWeekly() bool { return w.repeat == nil && !w.skipsDaysOff() }

// needsCalendar reports whether the schedule is more than a weekly pattern with fixed exceptions.
func (r *rules) needsCalendar() bool {
	return slices.ContainsFunc(r.windows, func(w window) bool { return !w.isWeekly() }) ||
		slices.ContainsFunc(r.exceptions, func(e exceptionRule) bool { return e.repeat != nil || e.zone != nil })
}

func (r *rules) buildTimeline() timeline {
	var active []minuteRange
	for day, dayActive := range r.days {
		for hour, hourActive := range r.hours {
			if dayActive && hourActive {
				active = appendMinutes(active, day*minutesInDay+hour*60, 60)
			}
		}
	}

	for _, w := range r.windows {
		for day, dayActive := range w.days {
			if dayActive && w.isWeekly() {
				active = appendMinutes(active, day*minutesInDay+w.start, w.length())
			}
		}
	}

	if r.needsCalendar() {
		return timeline{calendar: &calendar{rules: new(*r), week: newWeek(active), months: map[int64]monthPattern{}}}
	}

	l := timeline{week: newWeek(active)}
	for _, e := range r.exceptions {
		l.exceptions = overlay(l.exceptions, e.exceptionSpan)
	}
	return l
}
