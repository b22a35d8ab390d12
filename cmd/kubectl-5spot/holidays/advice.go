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

package holidays

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/sets"
)

// maxFiltersTried limits the length of a suggestion, and the work to check each filter against all events.
const maxFiltersTried = 50

// upcomingEvent is an event that occurs in the imported years.
type upcomingEvent struct {
	name   string
	labels labels
	// imported is true if the filters select the event, and dayOff if it also turns the schedule off without
	// --early-close.
	imported, dayOff bool
}

// workdayMark is a mark of events that are not whole days off, with the flag that handles them.
type workdayMark struct{ mark, flag, hours string }

// markWarnings warns about days off that the calendar itself does not mark as holidays. The flags that a warning
// suggests change exactly the events that it names.
func markWarnings(events []upcomingEvent, hasOnly bool) (warnings []string) {
	for _, m := range []workdayMark{
		{"observance", withoutFlag, ""}, {"early close", earlyCloseFlag, "=HH:MM"}, {"half day", earlyCloseFlag, "=HH:MM"},
	} {
		warnings = append(warnings, m.warnings(events)...)
	}

	if len(warnings) > 0 || hasOnly {
		return warnings
	}

	for _, mark := range []string{appleHoliday, federalHoliday, publicHoliday} {
		if names := safelySkippedByOnly(events, mark); len(names) > 0 {
			return []string{fmt.Sprintf("Warning: events that are not marked %q also become days off; to skip them, add %s: %s",
				mark, suggestFlag(onlyFlag, mark), listNames(names))}
		}
	}
	return nil
}

// warnings names the days off that have the mark, grouped by whether a filter can select them.
func (m workdayMark) warnings(events []upcomingEvent) (warnings []string) {
	var marked, others []upcomingEvent
	for _, e := range events {
		switch {
		case e.dayOff && e.labels.filterForMark(m.mark) != "" && !e.labels.isMarkedDayOff():
			marked = append(marked, e)
		case e.imported || m.flag == earlyCloseFlag: // --early-close also imports events that --only skips.
			others = append(others, e)
		}
	}

	patterns := m.chooseFilters(marked, others)
	var flags, covered, uncovered []string
	for _, pattern := range patterns {
		flags = append(flags, suggestFlag(m.flag, pattern+m.hours))
	}

	for _, e := range marked {
		if slices.ContainsFunc(patterns, e.labels.match) {
			covered = append(covered, e.name)
		} else {
			uncovered = append(uncovered, e.name)
		}
	}

	problem := fmt.Sprintf("Warning: events marked %q become whole days off; to change that, ", m.mark)
	if len(covered) > 0 {
		warnings = append(warnings, problem+"add "+strings.Join(flags, " ")+": "+listNames(covered))
	}
	if len(uncovered) > 0 {
		warnings = append(warnings, problem+"edit their lines in the manifest: "+listNames(uncovered))
	}
	return warnings
}

// chooseFilters returns patterns that match marked events and none of the others. It prefers an event's mark to its
// name.
func (m workdayMark) chooseFilters(marked, others []upcomingEvent) (patterns []string) {
	tried := sets.New[string]()
	for _, e := range marked {
		for _, pattern := range []string{e.labels.filterForMark(m.mark), "name:" + e.labels.name} {
			if tried.Has(pattern) || tried.Len() == maxFiltersTried || slices.ContainsFunc(patterns, e.labels.match) {
				continue
			}
			tried.Insert(pattern)
			// --without searches names first, even for a pattern with a prefix.
			matches := func(other upcomingEvent) bool {
				return other.labels.match(pattern) || other.labels.match("name:"+pattern)
			}
			if m.canSuggest(pattern) && !slices.ContainsFunc(others, matches) {
				patterns = append(patterns, pattern)
			}
		}
	}
	return patterns
}

// canSuggest reports whether a pattern is short, and is unchanged after a shell and the flag have parsed it.
func (m workdayMark) canSuggest(pattern string) bool {
	return utf8.RuneCountInString(pattern) <= maxNameLength && suggestFlag(m.flag, pattern) != "" &&
		normalize(pattern) == pattern && (m.hours == "" || !strings.Contains(pattern, "="))
}

// safelySkippedByOnly returns the names of the days off that --only with the given mark skips. It returns nothing if
// the calendar does not use the mark, or if one of those events may be a real day off.
func safelySkippedByOnly(events []upcomingEvent, mark string) (names []string) {
	holidayMarks := sets.New[string]()
	for _, e := range events {
		if e.dayOff && e.labels.hasMark(mark) {
			holidayMarks.Insert(e.labels.marks()...)
		}
	}

	if holidayMarks.Len() == 0 {
		return nil
	}

	for _, e := range events {
		if !e.dayOff || e.labels.match(mark) {
			continue
		}
		otherMarks := strings.Join(slices.DeleteFunc(e.labels.marks(), holidayMarks.Has), ",")
		mayLackMark := otherMarks == "" && mark != appleHoliday                            // Only Apple is known to mark every day off.
		isOtherHoliday := strings.Contains(otherMarks, "holiday") && mark == publicHoliday // Such as "statutory holiday".
		if e.labels.isMarkedDayOff() || mayLackMark || isOtherHoliday {
			return nil
		}
		names = append(names, e.name)
	}
	return names
}
