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
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

// now is the time at which the example in the documentation was generated.
var now = time.Date(2026, 12, 21, 13, 0, 0, 0, time.UTC)

func importYears(data []byte, now time.Time, years int, without []string) (*Holidays, error) {
	return Import(data, now, Options{Years: years, Without: without})
}

func sample(t testing.TB, name string) []byte {
	t.Helper()
	data, err := os.ReadFile("testdata/" + name + ".ics")
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestManifestMatchesDocs(t *testing.T) {
	g := NewWithT(t)
	page, err := doctest.Read("docs/api/schedules.md")
	g.Expect(err).NotTo(HaveOccurred())
	documented := slices.IndexFunc(page.Commands, func(command doctest.Command) bool {
		return command.Line == "kubectl 5spot holidays public.ics --name public-holidays --years 1 --without Halloween > public-holidays.yaml"
	})
	g.Expect(documented).To(BeNumerically(">=", 0))
	found, err := importYears(sample(t, "public"), now, 1, []string{"Halloween"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(strings.Join(append(found.Notes, found.Summary()...), "\n") + "\n").To(Equal(page.Commands[documented].Output))
	example, err := doctest.Read("examples/public-holidays.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	_, withoutComment, _ := strings.Cut(example.Manifests["public-holidays.yaml"], "\n")
	g.Expect(found.Manifest("public-holidays", "")).To(Equal(withoutComment))
}

// calendar returns an iCalendar file with the given event lines. An empty line starts the next event.
func calendar(lines ...string) []byte {
	events := strings.ReplaceAll(strings.Join(lines, "\n"), "\n\n", "\nEND:VEVENT\nBEGIN:VEVENT\n")
	return []byte("BEGIN:VCALENDAR\nBEGIN:VEVENT\n" + events + "\nEND:VEVENT\nEND:VCALENDAR\n")
}

// texts formats each span of holidays as "FIRST-LAST NAME".
func texts(h *Holidays) (all []string) {
	for _, s := range h.spans {
		text := s.from.Format("060102-") + s.lastDay().Format("060102 ")
		if !s.isWholeDays() {
			text = s.from.Format("060102T1504-") + s.end.Format("060102T1504 ")
		}
		if s.active {
			text += "active "
		}
		all = append(all, strings.TrimSuffix(text+s.name, " "+unnamedEvent))
	}
	return all
}

func TestImportConvertsEventsToDays(t *testing.T) {
	for _, row := range []struct {
		name  string
		lines []string
		// days lists the expected spans in 2026 and 2027, as YYMMDD-YYMMDD.
		days []string
	}{
		{"a date without an end lasts one day", []string{"DTSTART;VALUE=DATE:20270501"}, []string{"270501-270501"}},
		{"DTEND is exclusive", []string{"DTSTART;VALUE=DATE:20270501", "DTEND;VALUE=DATE:20270503"}, []string{"270501-270502"}},
		{"DTEND equal to DTSTART lasts one day", []string{"DTSTART;VALUE=DATE:20270501", "DTEND;VALUE=DATE:20270501"}, []string{"270501-270501"}},
		{"weeks", []string{"DTSTART;VALUE=DATE:20270501", "DURATION:P1W1D"}, []string{"270501-270508"}},
		{"a duration of 24 hours", []string{"DTSTART:20270501T000000", "DURATION:PT23H60M"}, []string{"270501-270501"}},
		{"midnight to midnight, as Outlook writes it", []string{`DTSTART;TZID="W. Europe Standard Time":20270501T000000`, `DTEND;TZID="W. Europe Standard Time":20270502T000000`}, []string{"270501-270501"}},
		{"an end at 23:59:59", []string{"DTSTART:20270501T000000", "DTEND:20270502T235959"}, []string{"270501-270502"}},
		{"an ongoing event starts today", []string{"DTSTART;VALUE=DATE:20261201", "DTEND;VALUE=DATE:20261222"}, []string{"261221-261221"}},
		{"an event that ended yesterday is dropped", []string{"DTSTART;VALUE=DATE:20261201", "DTEND;VALUE=DATE:20261221"}, nil},
		{"an event is truncated after the last year", []string{"DTSTART;VALUE=DATE:20271224", "DTEND;VALUE=DATE:20280108"}, []string{"271224-271231"}},
		{"a past event without an end is dropped", []string{"DTSTART:20261220T140000"}, nil},
		{"an event after the last year is dropped", []string{"DTSTART;VALUE=DATE:20280101"}, nil},
		{"an endless event is truncated at both ends", []string{"DTSTART;VALUE=DATE:00010101", "DTEND;VALUE=DATE:99991231"}, []string{"261221-271231"}},

		{"a day of a month", []string{"DTSTART;VALUE=DATE:20001225", "RRULE:FREQ=YEARLY;BYMONTH=12;BYMONTHDAY=25"}, []string{"261225-261225", "271225-271225"}},
		{"a lowercase rule with only BYMONTH and a trailing semicolon", []string{"dtstart;value=date:20001225", "rrule:freq=yearly;bymonth=12;"}, []string{"261225-261225", "271225-271225"}},
		{"a third Monday", []string{"DTSTART;VALUE=DATE:20000117", "RRULE:FREQ=YEARLY;BYMONTH=1;BYDAY=3MO"}, []string{"270118-270118"}},
		{"a last Monday", []string{"DTSTART;VALUE=DATE:20000529", "RRULE:FREQ=YEARLY;BYMONTH=5;BYDAY=-1MO"}, []string{"270531-270531"}},
		{"the placeholder year 1604", []string{"DTSTART;VALUE=DATE:16041225", "RRULE:FREQ=YEARLY"}, []string{"261225-261225", "271225-271225"}},
		{"a leap day", []string{"DTSTART;VALUE=DATE:20000229", "RRULE:FREQ=YEARLY"}, nil},
		{"COUNT", []string{"DTSTART;VALUE=DATE:20251225", "RRULE:FREQ=YEARLY;COUNT=2"}, []string{"261225-261225"}},
		{"UNTIL as a date", []string{"DTSTART;VALUE=DATE:20251225", "RRULE:FREQ=YEARLY;UNTIL=20261225"}, []string{"261225-261225"}},
		{"UNTIL at midnight in another time zone", []string{"DTSTART;TZID=Europe/Berlin:20251225T000000", "RRULE:FREQ=YEARLY;UNTIL=20261224T230000Z"}, []string{"261225-261225"}},
		{"UNTIL with an Outlook time zone name", []string{"DTSTART;TZID=Tokyo Standard Time:20270501T000000", "RRULE:FREQ=DAILY;UNTIL=20270502T150000Z"}, []string{"270501-270503"}},
		{"EXDATE", []string{"DTSTART;VALUE=DATE:20270501", "RRULE:FREQ=DAILY;COUNT=5", "EXDATE;VALUE=DATE:20270502", "EXDATE;VALUE=DATE:20270504,20270505"}, []string{"270501-270501", "270503-270503"}},
		{"EXRULE", []string{"DTSTART;VALUE=DATE:20270501", "RRULE:FREQ=DAILY;COUNT=3", "EXRULE:FREQ=DAILY;INTERVAL=2"}, []string{"270502-270502"}},
		{"RDATE", []string{"DTSTART;VALUE=DATE:20270501", "RDATE;VALUE=DATE:20270601,20270701"}, []string{"270501-270501", "270601-270601", "270701-270701"}},
		{"a moved occurrence", []string{"UID:a", "DTSTART;VALUE=DATE:20270501", "RRULE:FREQ=DAILY;INTERVAL=7;COUNT=2",
			"", "UID:a", "RECURRENCE-ID;VALUE=DATE:20270508", "DTSTART;VALUE=DATE:20270510"}, []string{"270501-270501", "270510-270510"}},
		{"a cancelled occurrence", []string{"UID:a", "DTSTART;VALUE=DATE:20270501", "RRULE:FREQ=DAILY;INTERVAL=7;COUNT=2",
			"", "UID:a", "RECURRENCE-ID;VALUE=DATE:20270508", "DTSTART;VALUE=DATE:20270508", "STATUS:CANCELLED"}, []string{"270501-270501"}},
		{"a cancelled series", []string{"DTSTART;VALUE=DATE:20270501", "RRULE:FREQ=DAILY", "STATUS:Cancelled"}, nil},

		{"only days with the same name are merged", []string{"SUMMARY:a", "DTSTART;VALUE=DATE:20270503", "", "SUMMARY:b\\, c", "DTSTART;VALUE=DATE:20270501", "DURATION:P2D",
			"", "SUMMARY:a", "DTSTART;VALUE=DATE:20270502"}, []string{"270501-270502 b, c", "270502-270503 a"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			found, err := importYears(calendar(row.lines...), now, 1, nil)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(found.Notes).To(BeEmpty())
			g.Expect(texts(found)).To(Equal(row.days))
		})
	}
}

// Outlook may write an all-day event as times in UTC.
func TestImportUsesCalendarTimezone(t *testing.T) {
	const outlook = "BEGIN:VTIMEZONE\nTZID:W. Europe Standard Time\nEND:VTIMEZONE"
	for _, zone := range []string{"X-WR-TIMEZONE:Europe/Berlin", outlook, "X-WR-TIMEZONE:Ours\n" + outlook, "X-WR-TIMEZONE:Europe/Berlin\nBEGIN:VTIMEZONE\nTZID:Asia/Tokyo\nEND:VTIMEZONE"} {
		t.Run(zone, func(t *testing.T) {
			g := NewWithT(t)
			days := calendar("SUMMARY:a", "DTSTART:20270516T220000Z", "DTEND:20270517T220000Z",
				"", "SUMMARY:of UTC", "DTSTART:20270601T000000Z", "DTEND:20270602T000000Z",
				"", "SUMMARY:moved", "UID:m", "DTSTART:20270319T230000Z", "RRULE:FREQ=WEEKLY;UNTIL=20270402T220000Z",
				"", "SUMMARY:to noon", "UID:m", "RECURRENCE-ID:20270402T220000Z", "DTSTART:20270403T100000Z")
			data := strings.Replace(string(days), "\n", "\n"+zone+"\n", 1) + string(calendar("SUMMARY:of no clock", "DTSTART:20270516T220000Z"))
			found, err := importYears([]byte(data), now, 1, nil)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(texts(found)).To(Equal([]string{"270320-270320 moved", "270327-270327 moved", "270517-270517 a", "270601-270601 of UTC"}))
			g.Expect(found.Notes).To(ConsistOf(ContainSubstring("(to noon) is skipped: the event at 12:00 has no duration"), ContainSubstring("(of no clock) is skipped: the event at 22:00 has no duration")))
		})
	}
}

func TestImportSkipsShortEventsWithANote(t *testing.T) {
	for line, told := range map[string]string{
		"DTSTART:20270501T140000":                "line 2 (Fair) is skipped: the event at 14:00 has no duration",
		"DTSTART:20270501T000000\nDURATION:PT4H": "line 2 (Fair) is skipped: the event lasts from 00:00 to 04:00",
	} {
		g := NewWithT(t)
		found, err := importYears(calendar("SUMMARY:Fair", line, "", "SUMMARY:Christmas", "DTSTART:20261225"), now, 1, nil)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(found.Notes).To(ConsistOf(HavePrefix(told)))
		g.Expect(texts(found)).To(Equal([]string{"261225-261225 Christmas"}))
	}
}

func TestImportFailsForAnUnreadableEventUnlessItIsLeftOut(t *testing.T) {
	const date = "DTSTART;VALUE=DATE:20270501"
	for line, told := range map[string]string{
		"DESCRIPTION:folded\n and\nbroken\n" + date:                  `line 6 is not valid iCalendar syntax: "broken"`,
		"DTSTART;VALUE=DATE:2027-05-01":                              `invalid DTSTART: "2027-05-01" is not a valid date: use a format such as 20261225`,
		"DTEND;VALUE=DATE:20270501":                                  "the event must have exactly one DTSTART",
		date + "\n" + date:                                           "the event must have exactly one DTSTART",
		date + "\nDTEND;VALUE=DATE:20270430":                         "the event ends before it begins",
		date + "\nDURATION:a day":                                    `invalid DURATION "a day": use a format such as P1D`,
		date + "\nRRULE:FREQ=YEARLY;RSCALE=CHINESE":                  "invalid RRULE FREQ=YEARLY;RSCALE=CHINESE: unknown RRULE property: RSCALE",
		date + "\nRRULE:FREQ=HOURLY":                                 "only daily, weekly, monthly and yearly recurrences are supported",
		date + "\nRRULE:FREQ=YEARLY;BYMONTHDAY=32":                   "bymonthday must be between 1 and 31",
		date + "\nRRULE:FREQ=MONTHLY;BYDAY=50MO":                     "the calendar event repeats on a day that does not exist, such as the 50th Monday of a month: correct its recurrence rule",
		date + "\nRDATE;VALUE=PERIOD:20270501T0000/P1D":              "invalid RDATE: ",
		"DTSTART;TZID=Ours:20270501T000000\nEXDATE:20270501T000000Z": `invalid EXDATE: unknown time zone "Ours": use a time zone such as Europe/Berlin`,
	} {
		t.Run(line, func(t *testing.T) {
			g := NewWithT(t)
			data := calendar("SUMMARY:Fair", line, "", "SUMMARY:Christmas", "DTSTART:20261225")
			_, err := importYears(data, now, 1, nil)
			g.Expect(err).To(MatchError(And(ContainSubstring("--without NAME:\n  line 2 (Fair): "), ContainSubstring(told))))

			found, err := importYears(data, now, 1, []string{"Fair"})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(texts(found)).To(Equal([]string{"261225-261225 Christmas"}))
		})
	}
}

func TestImportRejectsMalformedFiles(t *testing.T) {
	for text, says := range map[string]string{
		"":                        "not an iCalendar file (it must begin with BEGIN:VCALENDAR): export the calendar as UTF-8, or download",
		"<!DOCTYPE html>\n<html>": "not an iCalendar file",
		"BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:2026":   "the file is truncated inside a \"VEVENT\": export or download it again",
		"BEGIN:VCALENDAR\nBEGIN:VEVENT\nEND:VCALENDAR":  "line 3 has an unexpected \"END:VCALENDAR\": the file is incomplete, so export or download it again",
		"BEGIN:VCALENDAR\nEND:VCALENDAR\nEND:VCALENDAR": "line 3 has an unexpected \"END:VCALENDAR\"",
		"BEGIN:VCALENDAR\nSUMMARY:Bo\xbfe Cia\xb3o":     "line 2 is not valid UTF-8: save the file as UTF-8",
		"BEGIN:VCALENDAR\nbroken":                       `line 2 is not valid iCalendar syntax: "broken"`,
		"BEGIN:VCALENDAR\nEND:\x1b[2J":                  `line 2 has an unexpected "END:\x1b[2J"`,
	} {
		_, err := importYears([]byte(text), now, 1, nil)
		NewWithT(t).Expect(err).To(MatchError(HavePrefix(says)), text)
	}
}

func TestImportKeepsDayUntilItEndsInAllZones(t *testing.T) {
	g := NewWithT(t)
	found, err := importYears(calendar("SUMMARY:a", "DTSTART:20261220"), now.Add(-2*time.Hour), 0, nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(texts(found)).To(Equal([]string{"261220-261220 a"}))
}

func TestImportRequiresExclusionsToMatch(t *testing.T) {
	g := NewWithT(t)
	found, err := importYears(sample(t, "public"), now, 0, []string{"BOXING", "day"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(found.Notes).To(Equal([]string{
		`--without "BOXING" skips Boxing Day`,
		`--without "day" skips Boxing Day, Christmas Day, Early May bank holiday, New Year's Day, Spring bank holiday, Summer bank holiday, Works holiday`}))
	_, err = found.Manifest("holidays", "")
	g.Expect(err).To(MatchError(HavePrefix("the calendar has no upcoming holidays: ")))
	_, err = importYears(sample(t, "public"), now, 0, []string{"Haloween"})
	g.Expect(err).To(MatchError(HavePrefix(`no event name, description, category or label matches "Haloween": `)))
}

func TestManifestEnforcesExceptionLimit(t *testing.T) {
	g := NewWithT(t)
	crds := config.CRDs()
	shared := crds[slices.IndexFunc(crds, func(crd *apiextensionsv1.CustomResourceDefinition) bool {
		return crd.Spec.Names.Kind == "SharedSchedule"
	})]
	g.Expect(shared.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["exceptions"].MaxItems).To(HaveValue(BeEquivalentTo(maxExceptions)))
	g.Expect(shared.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["exceptions"].Items.Schema.Properties["name"].MaxLength).To(HaveValue(BeEquivalentTo(maxNameLength)))

	found, err := importYears(calendar("DTSTART:20270101", "RRULE:FREQ=DAILY;INTERVAL=3;COUNT=201"), now, 3, nil)
	g.Expect(err).NotTo(HaveOccurred())
	_, err = found.Manifest("holidays", "")
	g.Expect(err).To(MatchError("there are 201 holidays, but a SharedSchedule allows at most 200 exceptions: reduce --years, or skip some with --without"))
}
