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
	"maps"
	"slices"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/distinct"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/shell"
)

// makeUpWorkday is the category with which Apple's calendars mark a weekend day that is a working day.
const makeUpWorkday = "category:alternate-workday"

const (
	// maxLabelWords and maxLabelLength are the sizes above which the beginning of a description counts as prose.
	maxLabelWords  = 5
	maxLabelLength = 60
	// examplesPerLabel is the number of names that an error shows for each label.
	examplesPerLabel = 3
)

// upcomingEvent is an event that occurs in the imported years.
type upcomingEvent struct {
	name  string
	texts eventTexts
	// imported is true if the filters select the event, and holiday if no filter gives it another meaning.
	imported, holiday bool
}

// labelOf returns the kind of an event in the calendar's own words: its categories, and the short text with which its
// description begins, as in "Federal Holiday - Labor Day is ...". name and categories must be normalized.
func labelOf(name string, categories []string, description string) string {
	heading, _, _ := strings.Cut(description, "\n")
	heading = normalize(heading)
	for _, separator := range []string{" - ", ": "} {
		heading, _, _ = strings.Cut(heading, separator)
	}

	parts := slices.Sorted(slices.Values(categories))
	isSentence := strings.HasSuffix(heading, ".") || strings.HasSuffix(heading, "。")
	isProse := isSentence || strings.Count(heading, " ") >= maxLabelWords || shorten(heading, maxLabelLength) != heading
	isAboutThisEvent := heading == name || strings.Contains(heading, "://")
	if heading != "" && !isProse && !isAboutThisEvent {
		parts = append(parts, heading)
	}
	return strings.Join(distinct.Values(parts), ", ")
}

// checkOneLabel returns an error if the holidays have different labels, because some of them are then probably working
// days. The error adds a filter for each label to command.
func checkOneLabel(events []upcomingEvent, command string) error {
	names := map[string][]string{}
	for _, e := range events {
		if e.holiday {
			names[e.texts.label] = append(names[e.texts.label], e.name)
		}
	}

	if len(names) < 2 {
		return nil
	}

	var choices []string
	for _, label := range slices.Sorted(maps.Keys(names)) {
		all := distinct.Values(names[label])
		title := fmt.Sprintf("%q", label)
		if label == "" {
			title = "No label"
		}
		choices = append(choices, fmt.Sprintf("%s (%d): %s\n    %s %s %s",
			title, len(all), describeExamples(all), command, onlyFlag, shell.Quote("label:"+label)))
	}
	return fmt.Errorf("the events have different labels, so some may be working days. Run the command of the label that marks days off. "+
		"For several labels, repeat %s, and for all events, use %[1]s \"\". To leave out one event, add %s NAME:%s", onlyFlag, withoutFlag, indentedList(choices))
}

func describeExamples(names []string) string {
	if len(names) > examplesPerLabel {
		return strings.Join(names[:examplesPerLabel], "; ") + "; ..."
	}
	return strings.Join(names, "; ")
}
