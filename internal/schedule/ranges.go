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
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// parseRanges parses a list such as "a-c,e", marks the listed elements in set, and reports whether the list is
// valid. A range whose end is before its start wraps around, as in "fri-mon".
func parseRanges(list string, parse func(string) (int, bool), set []bool) bool {
	for part := range strings.SplitSeq(list, ",") {
		first, last, isRange := strings.Cut(part, "-")
		from, ok := parse(first)
		if !ok {
			return false
		}
		to := from
		if isRange {
			if to, ok = parse(last); !ok {
				return false
			}
		}
		for i := from; ; i = (i + 1) % len(set) {
			set[i] = true
			if i == to {
				break
			}
		}
	}
	return true
}

// formatRanges formats a set in the syntax that parseRanges accepts, using as few ranges as possible.
func formatRanges(set []bool, name func(int) string) string {
	n := len(set)
	var parts []string
	for i := range n {
		if !set[i] || set[(i+n-1)%n] {
			continue
		}
		last := i
		for set[(last+1)%n] {
			last = (last + 1) % n
		}
		if last == i {
			parts = append(parts, name(i))
		} else {
			parts = append(parts, name(i)+"-"+name(last))
		}
	}

	if len(parts) == 0 && set[0] {
		return name(0) + "-" + name(n-1)
	}
	return strings.Join(parts, ",")
}

// dashesToHyphens replaces the typographic dashes that word processors insert with ASCII hyphens.
var dashesToHyphens = strings.NewReplacer("‐", "-", "‑", "-", "‒", "-", "–", "-", "—", "-", "−", "-")

// suggestCorrection returns the part of an error message that suggests a valid value. If the input contains a
// typographic dash, the message points that out, because input and suggestion would otherwise look the same.
func suggestCorrection(input, suggestion string) string {
	if dashesToHyphens.Replace(input) != input {
		return "type a hyphen in place of each dash: " + suggestion
	}
	return "use " + suggestion
}

// rewriteParts removes white space from a list, replaces dashes with hyphens, and applies rewrite to each element.
func rewriteParts(list string, rewrite func(string) string) string {
	parts := strings.Split(dashesToHyphens.Replace(strings.Join(strings.Fields(list), "")), ",")
	for i, part := range parts {
		elements := strings.Split(part, "-")
		for j, element := range elements {
			elements[j] = rewrite(element)
		}
		parts[i] = strings.Join(elements, "-")
	}
	return strings.Join(parts, ",")
}

const daysInWeek = 7

var dayNames = [daysInWeek]string{"mon", "tue", "wed", "thu", "fri", "sat", "sun"}

// daySet is a set of weekdays, indexed from Monday (0) to Sunday (6).
type daySet [daysInWeek]bool

func (s daySet) String() string {
	return formatRanges(s[:], func(i int) string { return dayNames[i] })
}

func parseDay(s string) (int, bool) {
	day := slices.Index(dayNames[:], s)
	return day, day >= 0
}

// parseDays parses a list such as "mon-wed,fri" and adds the days to set.
func parseDays(list string, set *daySet) error {
	if parseRanges(list, parseDay, set[:]) {
		return nil
	}
	if strings.Contains(list, "#") {
		return errors.New("days have no cron syntax: use repeat in a window, such as repeat: {days: [sun], nthOfMonth: [3]} for the third Sunday of each month")
	}
	if suggestion := rewriteParts(list, guessDay); suggestion != list && parseRanges(suggestion, parseDay, new(daySet)[:]) {
		return fmt.Errorf("valid days are mon, tue, wed, thu, fri, sat and sun: %s", suggestCorrection(list, suggestion))
	}
	return fmt.Errorf("valid days are mon, tue, wed, thu, fri, sat and sun: use a day such as mon, a range such as mon-fri or a list such as mon-wed,fri")
}

var fullDayNames = [daysInWeek]string{"monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"}

// guessDay converts a longer or capitalized English day name, such as "Monday" or "tues", to its three-letter
// form. It returns any other input unchanged.
func guessDay(s string) string {
	lower := strings.ToLower(s)
	for i, name := range dayNames {
		if strings.HasPrefix(lower, name) && strings.HasPrefix(fullDayNames[i], lower) {
			return name
		}
	}
	return s
}

const hoursInDay = 24

// hourSet is a set of hours of the day, indexed from 0 to 23.
type hourSet [hoursInDay]bool

func (s hourSet) String() string {
	return formatRanges(s[:], strconv.Itoa)
}

func parseHour(s string) (int, bool) {
	hour, err := strconv.ParseUint(s, 10, 0)
	return int(hour), err == nil && len(s) <= 2 && hour < hoursInDay
}

// parseHours parses a list such as "0-6,22" and adds the hours to set.
func parseHours(list string, set *hourSet) error {
	if parseRanges(list, parseHour, set[:]) {
		return nil
	}
	if strings.Contains(list, ":") {
		return errors.New("hours must be whole numbers from 0 to 23: use 9-17 for 09:00 to 18:00, or use windows to specify minutes")
	}
	if suggestion := rewriteParts(list, guessHour); suggestion != list && parseRanges(suggestion, parseHour, new(hourSet)[:]) {
		return errors.New("hours must be whole numbers from 0 to 23: " + suggestCorrection(list, suggestion))
	}
	return errors.New("hours must be whole numbers from 0 to 23: use an hour such as 9, a range such as 9-17 (both ends included) or a list such as 0-6,22")
}

// guessHour removes leading zeros from an hour. It does not correct 24, which is ambiguous: the user may mean 23
// at the end of a range, or 0 at the start.
func guessHour(s string) string {
	return cmp.Or(strings.TrimLeft(s, "0"), s)
}
