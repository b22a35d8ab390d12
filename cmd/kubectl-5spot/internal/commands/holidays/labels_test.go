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
	"os/exec"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// calendarOfDays returns a calendar with one all-day event for each argument. An argument is the event's name, optionally
// followed by more iCalendar lines, as in "name|line|line".
func calendarOfDays(events ...string) []byte {
	var lines []string
	for i, e := range events {
		lines = append(lines, "", fmt.Sprintf("DTSTART:202705%02d", 1+2*i), "SUMMARY:"+strings.ReplaceAll(e, "|", "\n"))
	}
	return calendar(lines[1:]...)
}

// pasteIntoShell returns the arguments that a program receives from sh.
func pasteIntoShell(t *testing.T, arguments string) []string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "sh", "-c", `printf '%s\n' `+arguments).Output()
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return strings.Split(strings.TrimSuffix(string(out), "\n"), "\n")
}

func TestImportFailsForMixedLabelsAndSuggestsAnExactFilterForEach(t *testing.T) {
	suggestion := regexp.MustCompile(`(?m)\(\d+\): (.*)\n +holidays (--only .*)$`)
	for name, events := range map[string][]string{
		"descriptions":           {"Fair|DESCRIPTION:Observance\\nCan be hidden", "Christmas|DESCRIPTION:Public holiday"},
		"another language":       {"Fair|DESCRIPTION:Gedenktag", "Christmas|DESCRIPTION:Gesetzlicher Feiertag"},
		"an event without one":   {"Fair|DESCRIPTION:Kept only in the north", "Christmas"},
		"one contains the other": {"Fair|CATEGORIES:Not a public holiday", "Christmas|CATEGORIES:Public holiday"},
		"a common category":      {"Fair|CATEGORIES:Holidays|DESCRIPTION:Local Bank Holiday - A fair.", "Christmas|CATEGORIES:Holidays|DESCRIPTION:Bank Holiday - A feast."},
		"shell syntax":           {"Fair|CATEGORIES:$(echo x) `echo y` it's! \\\\", "Christmas"},
	} {
		t.Run(name, func(t *testing.T) {
			g, data := NewWithT(t), calendarOfDays(events...)
			_, err := Import(data, now, Options{Years: 1, Command: "holidays"})
			g.Expect(err).To(HaveOccurred())

			choices := suggestion.FindAllStringSubmatch(err.Error(), -1)
			g.Expect(choices).To(HaveLen(2), err.Error())
			for _, choice := range choices {
				found, err := Import(data, now, Options{Years: 1, Only: pasteIntoShell(t, choice[2])[1:]})
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(texts(found)).To(ConsistOf(HaveSuffix(choice[1])))
			}

			g.Expect(Import(data, now, Options{Years: 1, Only: []string{""}})).To(WithTransform(texts, HaveLen(2)))
		})
	}
}

func TestImportNeedsNoFilterForOneKindOfEvent(t *testing.T) {
	for name, events := range map[string][]string{
		"no labels":      {"Easter", "Christmas"},
		"the same label": {"Easter|CATEGORIES:Closed,UK", "Christmas|CATEGORIES:uk,closed"},
		"prose":          {"Easter|DESCRIPTION:A feast in spring.", "Christmas|DESCRIPTION:All offices and shops stay closed"},
		"repeated names": {"Easter|DESCRIPTION:Easter", "Christmas|DESCRIPTION:Christmas: a feast"},
		"links":          {"Easter|DESCRIPTION:https://example.com/1", "Christmas|DESCRIPTION:https://example.com/2"},
	} {
		NewWithT(t).Expect(importYears(calendarOfDays(events...), now, 1, nil)).To(WithTransform(texts, HaveLen(2)), name)
	}
}

func TestImportNeedsAChoiceUnlessTheFiltersLeaveOneLabel(t *testing.T) {
	g := NewWithT(t)
	data := calendarOfDays("Fair|DESCRIPTION:Observance", "Parade|DESCRIPTION:Observance", "Christmas|DESCRIPTION:Public holiday")
	for _, options := range []Options{{Years: 1, Without: []string{"Fair"}}, {Years: 1, Active: []string{""}}} {
		_, err := Import(data, now, options)
		g.Expect(err).To(MatchError(HavePrefix("the events have different labels")))
	}

	g.Expect(importYears(data, now, 1, []string{"Observance"})).To(WithTransform(texts, ConsistOf("270505-270505 Christmas")))
	g.Expect(Import(data, now, Options{Years: 1, Active: []string{""}, Only: []string{"label:public holiday"}})).
		To(WithTransform(texts, ConsistOf("270505-270505 active Christmas")))
}
