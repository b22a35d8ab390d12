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
	"slices"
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

func TestSuggestedFiltersChangeExactlyTheNamedEvents(t *testing.T) {
	advice := regexp.MustCompile(`, add (.*["']): (.*)$`)
	for _, row := range []struct {
		name    string
		events  []string
		changed string
	}{
		{"two categories with the same mark", []string{"Fair|CATEGORIES:Local observance", "Parade|CATEGORIES:Observance", "Christmas"}, "Fair, Parade"},
		{"a holiday mentions the mark", []string{"Fair|DESCRIPTION:Observance", "Christmas|DESCRIPTION:Its observance closes all offices."}, "Fair"},
		{"a holiday is also an observance", []string{"Fair|CATEGORIES:Observance", "Christmas|CATEGORIES:Observance,Public holiday"}, "Fair"},
		{"shell syntax in the category", []string{"Fair|CATEGORIES:Observance $(echo x) `echo y` it's!", "Christmas"}, "Fair"},
		{"a backslash in the category", []string{`Fair|CATEGORIES:Observance \\`, "Christmas"}, "Fair"},
		{"a long category", []string{"Fair|CATEGORIES:Observance " + strings.Repeat("x", 200), "Christmas"}, "Fair"},
		{"an equals sign in an early close", []string{"Eve|CATEGORIES:Early close=yes", "Christmas"}, "Eve"},
		{"an early close with a time", []string{"Eve|DESCRIPTION:Early close at 13:00", "Christmas|DESCRIPTION:Follows an early close."}, "Eve"},
		{"every description begins with a mark", []string{
			"Christmas|CATEGORIES:Holidays|DESCRIPTION:Federal Holiday - Offices close.",
			"Fair|CATEGORIES:Holidays|DESCRIPTION:State Legal Holiday - One state has a fair.",
		}, "Fair"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g, data, options := NewWithT(t), calendarOfDays(row.events...), Options{Years: 1}
			before, err := Import(data, now, options)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(before.Notes).To(ConsistOf(MatchRegexp(advice.String())))
			parts := advice.FindStringSubmatch(before.Notes[0])
			g.Expect(parts[2]).To(Equal(row.changed))

			flags := map[string]*[]string{onlyFlag: &options.Only, withoutFlag: &options.Without, earlyCloseFlag: &options.EarlyClose}
			for pair := range slices.Chunk(pasteIntoShell(t, strings.ReplaceAll(parts[1], "HH:MM", "13:00")), 2) {
				*flags[pair[0]] = append(*flags[pair[0]], pair[1])
			}
			after, err := Import(data, now, options)
			g.Expect(err).NotTo(HaveOccurred())
			var changed []string
			for _, s := range before.spans {
				if !slices.Contains(after.spans, s) {
					changed = append(changed, s.name)
				}
			}
			g.Expect(listNames(changed)).To(Equal(row.changed))
		})
	}
}

func TestImportSuggestsNoFilterThatMaySkipADayOff(t *testing.T) {
	for name, events := range map[string][]string{
		"a mark in prose":                   {"Christmas", "Fair|DESCRIPTION:This is not a public holiday."},
		"a mark in the prose after a label": {"Christmas|DESCRIPTION:Christian - A feast.", "Fair|DESCRIPTION:Local - Not a public holiday."},
		"prose that begins with a mark":     {"Christmas|DESCRIPTION:Observance of Christmas"},
		"a negated category":                {"Christmas|CATEGORIES:Closed", "Fair|CATEGORIES:Not a public holiday"},
		"an event without any mark":         {"Christmas|CATEGORIES:Events", "May Day|CATEGORIES:Events|DESCRIPTION:Public holiday"},
		"another mark for days off":         {"Christmas|DESCRIPTION:National holiday", "May Day|DESCRIPTION:Federal holiday"},
		"another kind of public holiday":    {"Christmas|DESCRIPTION:Gazetted holiday", "May Day|DESCRIPTION:Public holiday"},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(Read(calendarOfDays(events...), now, 1, nil)).To(HaveField("Notes", BeEmpty()))
		})
	}
}

func TestImportSuggestsAnEditIfNoFilterIsExact(t *testing.T) {
	data := calendarOfDays("Easter|DESCRIPTION:Observance", "Easter Monday|DESCRIPTION:Follows an observance.")
	NewWithT(t).Expect(Read(data, now, 1, nil)).To(HaveField("Notes", ConsistOf(HaveSuffix("edit their lines in the manifest: Easter"))))
}

func TestSuggestFlagSurvivesTheShell(t *testing.T) {
	g := NewWithT(t)
	for _, value := range []string{"two words", "$HOME", "$(echo x)", "`echo x`", "it's", `'$a' "b"`, "* ; & | # ~", "休"} {
		g.Expect(pasteIntoShell(t, suggestFlag(onlyFlag, value))).To(HaveExactElements(onlyFlag, value))
	}
	g.Expect(suggestFlag(onlyFlag, "a!b")).To(Equal("--only 'a!b'"), "an interactive shell expands ! in double quotes")
	for _, value := range []string{"a\nb", "\x1b[2J", `a\`, "\xff"} {
		g.Expect(suggestFlag(onlyFlag, value)).To(BeEmpty())
	}
}
