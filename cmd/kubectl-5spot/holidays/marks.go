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
)

// makeUpWorkday is the category with which Apple's calendars mark a weekend day that is a working day.
const makeUpWorkday = "category:alternate-workday"

// dayOffEvent is an event that is imported as a day off.
type dayOffEvent struct {
	name   string
	labels labels
}

// findMark returns the filter that selects an event by a category that contains mark, or by a description that
// begins with it. It returns "" if the event has no such mark.
func (l labels) findMark(mark string) string {
	if i := slices.IndexFunc(l.categories, func(category string) bool { return strings.Contains(category, mark) }); i >= 0 {
		return "category:" + l.categories[i]
	}
	if strings.HasPrefix(l.description, mark) {
		return "description:" + mark
	}
	return ""
}

// markWarnings warns about days off that the calendar itself does not mark as holidays, and names the flag to use.
func markWarnings(events []dayOffEvent, hasOnly bool) (warnings []string) {
	for _, hint := range []struct{ mark, flag, hours string }{
		{"observance", withoutFlag, ""}, {"early close", earlyCloseFlag, "=HH:MM"}, {"half day", earlyCloseFlag, "=HH:MM"},
	} {
		var pattern string
		var names []string
		for _, e := range events {
			if found := e.labels.findMark(hint.mark); found != "" {
				pattern, names = shorten(found, maxNameLength), append(names, e.name)
			}
		}
		if len(names) > 0 {
			warnings = append(warnings, fmt.Sprintf("Warning: events marked %q become whole days off; to change that, add %s %q: %s",
				hint.mark, hint.flag, pattern+hint.hours, listNames(names)))
		}
	}
	if len(warnings) > 0 || hasOnly {
		return warnings
	}
	for _, mark := range []string{"work-holiday", "federal holiday", "public holiday"} {
		var unmarked []string
		usesMark := false
		for _, e := range events {
			usesMark = usesMark || e.labels.findMark(mark) != "" || e.labels.match("description:"+mark)
			if !e.labels.match(mark) {
				unmarked = append(unmarked, e.name)
			}
		}
		if usesMark && len(unmarked) > 0 {
			return []string{fmt.Sprintf("Warning: events that are not marked %q also become days off; to skip them, add %s %q: %s", mark, onlyFlag, mark, listNames(unmarked))}
		}
	}
	return nil
}
