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
	"slices"
	"strings"
)

// makeUpWorkday is the category with which Apple's calendars mark a weekend day that is a working day.
const makeUpWorkday = "category:alternate-workday"

// The marks with which calendars identify days off.
const (
	appleHoliday   = "work-holiday"
	federalHoliday = "federal holiday"
	publicHoliday  = "public holiday"
)

var dayOffMarks = []string{appleHoliday, federalHoliday, publicHoliday, "national holiday", "bank holiday"}

// maxMarkWords is the number of words above which the beginning of a description counts as prose.
const maxMarkWords = 5

// descriptionMarks returns the short labels with which a description begins, as in "Federal Holiday - Labor Day is
// ...". It returns nothing if the description begins with a sentence.
func descriptionMarks(description string) []string {
	heading, _, _ := strings.Cut(description, "\n")
	heading = normalize(heading)
	for _, separator := range []string{" - ", ": "} {
		heading, _, _ = strings.Cut(heading, separator)
	}
	if heading == "" || strings.HasSuffix(heading, ".") || strings.Count(heading, " ") >= maxMarkWords {
		return nil
	}
	return strings.Split(heading, ", ")
}

// marks returns the categories of an event and the labels at the beginning of its description.
func (l labels) marks() []string { return slices.Concat(l.categories, l.descriptionMarks) }

// hasMark reports whether the event has exactly the given mark, in singular or plural.
func (l labels) hasMark(mark string) bool {
	return slices.ContainsFunc(l.marks(), func(m string) bool { return strings.TrimSuffix(m, "s") == mark })
}

// isMarkedDayOff reports whether the calendar states that the event is a day off.
func (l labels) isMarkedDayOff() bool { return slices.ContainsFunc(dayOffMarks, l.hasMark) }

// filterForMark returns the filter that selects an event by a category that contains mark, or by its description. A
// description may add a time to the mark, as in "Early close at 13:00". It returns "" if the event has no such mark.
func (l labels) filterForMark(mark string) string {
	if i := slices.IndexFunc(l.categories, func(category string) bool { return strings.Contains(category, mark) }); i >= 0 {
		return "category:" + l.categories[i]
	}
	if l.hasMark(mark) || strings.HasPrefix(l.description, mark+" at ") || strings.HasPrefix(l.description, mark+".") {
		return "description:" + mark
	}
	return ""
}
