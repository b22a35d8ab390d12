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
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestImportSampleCalendars(t *testing.T) {
	for _, row := range []struct {
		file    string
		options Options
		want    string
		notes   []string
	}{
		{"observances", Options{Without: []string{"Observance", "New Year's Day"}}, "270531-270531 Memorial Day", []string{"skips Tax Day", "skips New Year’s Day"}},
		{"observances", Options{Only: []string{"public holiday"}}, "270101-270101 New Year’s Day; 270531-270531 Memorial Day", []string{"--only skips Tax Day"}},
		{"make-up-workday", Options{Only: []string{""}}, "271001-271007 国庆节（休）; 271008-271008 寒露", []string{`add --active category:alternate-workday=09:00-18:00`}},
		{"make-up-workday", Options{Only: []string{"label:work-holiday"}}, "271001-271007 国庆节（休）",
			[]string{"--only skips 国庆节（班）, 寒露", `add --active category:alternate-workday=09:00-18:00`}},
		{"make-up-workday", Options{Only: []string{"work-holiday"}, Active: []string{"category:alternate-workday=09:00-18:00"}},
			"271001-271007 国庆节（休）; 271009T0900-271009T1800 active 国庆节（班）", []string{"--only skips 寒露"}},
		{"early-close", Options{Only: []string{"category:US"}}, "271125-271125 Thanksgiving; 271126-271126 Market closes at 13:00", []string{"--only skips"}},
		{"early-close", Options{Only: []string{"category:US"}, EarlyClose: []string{"Early Close=13:00"}}, "271125-271125 Thanksgiving; 271126T1300-271127T0000 Market closes at 13:00", []string{"--only skips"}},
		{"moved-occurrence", Options{}, "270702-270702 Summer Friday; 270708-270708 Summer Friday (moved); 270716-270716 Summer Friday", nil},
		{"timed-shutdown", Options{Years: 2, Timezone: "Europe/London"}, "270101-270101 New Year; 271223T1100-280103T0700 Year-end shutdown", nil},
		{"custom-zone", Options{Years: 5, Only: []string{"name:eve"}}, "271224-271224 Christmas Eve; 281224-281224 Christmas Eve; 291224-291224 Christmas Eve", []string{"--only skips New Year"}},
		{"two-rules", Options{}, "270101-270101 New Year; 270531-270531 Bank holiday; 270830-270830 Bank holiday", nil},
	} {
		t.Run(row.file, func(t *testing.T) {
			g := NewWithT(t)
			row.options.Years = max(1, row.options.Years)
			found, err := Import(sample(t, row.file), now, row.options)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(strings.Join(texts(found), "; ")).To(Equal(row.want))
			g.Expect(found.Notes).To(HaveLen(len(row.notes)))
			for i, note := range row.notes {
				g.Expect(found.Notes[i]).To(ContainSubstring(note))
			}
		})
	}
}

func TestImportFollowsRFC5545(t *testing.T) {
	const (
		weekly = "UID:a DTSTART:20270503 RRULE:FREQ=WEEKLY;COUNT=3  UID:a "
		berlin = "DTSTART;TZID=Europe/Berlin:"
		// The zone is defined after the events that use it.
		custom = "BEGIN:VTIMEZONE TZID:Ours " +
			"BEGIN:STANDARD DTSTART:16011028T030000 RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10 TZOFFSETFROM:+0400 TZOFFSETTO:+0300 END:STANDARD " +
			"BEGIN:DAYLIGHT DTSTART:16010325T020000 RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3 TZOFFSETFROM:+0300 TZOFFSETTO:+0400 END:DAYLIGHT END:VTIMEZONE "
	)
	// In lines, one space separates iCalendar lines, and two spaces separate events.
	for _, row := range []struct{ name, lines, want string }{
		{"DTSTART counts as the first occurrence", "DTSTART:20270501 RRULE:FREQ=WEEKLY;BYDAY=MO;COUNT=2", "270501-270501 270503-270503"},
		{"BYDAY with and without a number", "DTSTART:20270503 RRULE:FREQ=MONTHLY;BYDAY=MO,1FR;COUNT=3", "270503-270503 270507-270507 270510-270510"},
		{"BYSETPOS in the first week", "DTSTART:20270505 RRULE:FREQ=WEEKLY;BYDAY=MO,WE,FR;BYSETPOS=2;COUNT=2", "270505-270505 270512-270512"},
		{"WKST", "DTSTART:20270504 RRULE:FREQ=WEEKLY;INTERVAL=2;BYDAY=TU,SU;WKST=SU;COUNT=3", "270504-270504 270516-270516 270518-270518"},
		{"BYHOUR", "DTSTART:20270503T090000 DURATION:+PT1H RRULE:FREQ=DAILY;BYHOUR=9,15;COUNT=2", "270503T0900-270503T1000 270503T1500-270503T1600"},
		{"BYHOUR is ignored for a date", "DTSTART:20270503 RRULE:RSCALE=GREGORIAN;FREQ=DAILY;BYHOUR=9,15;COUNT=2;X-A=1", "270503-270504"},
		{"UNTIL and EXDATE as dates", "DTSTART:20270503T090000 DURATION:PT1H RRULE:FREQ=DAILY;UNTIL=20270504 EXDATE:20270503", "270504T0900-270504T1000"},
		{"RDATE periods", "DTSTART:20270501 RDATE;VALUE=PERIOD:20270601T000000/P2D,20270701T120000/20270701T130000", "270501-270501 270601-270602 270701T1200-270701T1300"},

		{"the highest SEQUENCE wins", weekly + "SEQUENCE:2 DTSTART:20270601  UID:a SEQUENCE:1 DTSTART:20270701", "270601-270601"},
		{"unrelated events with one UID", "UID:a DTSTART:20270601  UID:a DTSTART:20270701", "270601-270601 270701-270701"},
		{"an occurrence that was moved twice", weekly + "SEQUENCE:2 RECURRENCE-ID:20270510 DTSTART:20270512  UID:a SEQUENCE:1 RECURRENCE-ID:20270510 DTSTART:20270514",
			"270503-270503 270512-270512 270517-270517"},
		{"THISANDFUTURE moves later occurrences", weekly + "RECURRENCE-ID;RANGE=THISANDFUTURE:20270510 DTSTART:20270511 DURATION:P2D", "270503-270503 270511-270512 270518-270519"},
		{"THISANDFUTURE cancels later occurrences", weekly + "RECURRENCE-ID;RANGE=THISANDFUTURE:20270510 STATUS:CANCELLED", "270503-270503"},
		{"a cancelled series includes moved occurrences", "STATUS:CANCELLED " + weekly + "RECURRENCE-ID:20270510 DTSTART:20270511", ""},
		{"METHOD:CANCEL", "UID:a DTSTART:20270601 END:VEVENT END:VCALENDAR BEGIN:VCALENDAR METHOD:CANCEL BEGIN:VEVENT UID:a SEQUENCE:1 DTSTART:20270601", ""},

		{"DTEND in another zone", berlin + "20270503T120000 DTEND;tzid=America/New_York:20270503T120000", "270503T1200-270503T1800"},
		{"EXDATE in another zone", berlin + "20270503T000000 RRULE:FREQ=DAILY;COUNT=2 EXDATE;TZID=Europe/London:20270503T230000", "270503-270503"},
		{"RECURRENCE-ID in UTC", "UID:a DTSTART;TZID=Asia/Tokyo:20270503T000000 RRULE:FREQ=YEARLY  UID:a RECURRENCE-ID:20270502T150000Z DTSTART:20270601", "270601-270601"},
		{"a day across DST", berlin + "20270327T120000 DURATION:P1D", "270327T1200-270328T1200"},
		{"24 hours across DST", berlin + "20270327T120000 DURATION:PT24H", "270327T1200-270328T1300"},
		{"a skipped time", berlin + "20270328T023000 DURATION:PT1H", "270328T0330-270328T0430"},
		{"a repeated time", berlin + "20271031T023000 DURATION:PT2H", "271031T0230-271031T0330"},
		{"a VTIMEZONE with DST", "DTSTART;TZID=Ours:20270301T120000 DTEND;TZID=Ours:20270401T120000", "270301T1000-270401T1000"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			data := strings.Replace(string(calendar(strings.Split(row.lines, " ")...)), "END:VCALENDAR", strings.ReplaceAll(custom, " ", "\n")+"END:VCALENDAR", 1)
			found, err := Import([]byte(data), now, Options{Years: 1, ShortEvents: true, Timezone: "Europe/Berlin"})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(found.Notes).To(BeEmpty())
			g.Expect(strings.Join(texts(found), " ")).To(Equal(row.want))
		})
	}
}

func TestManifestAndSummaryOfAClosureWithTimes(t *testing.T) {
	g := NewWithT(t)
	found, err := importYears(sample(t, "timed-shutdown"), now, 3, nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(found.Manifest("a", "")).To(And(ContainSubstring(`timezone: "Europe/Berlin"`),
		ContainSubstring(`{from: "2027-12-23", to: "2028-01-03", start: "12:00", end: "08:00", active: false, name: "Year-end shutdown"}`)))
	g.Expect(found.Summary()).To(HaveExactElements(
		"Weekdays off: 0 in the rest of 2026, 7 in 2027, 0 in 2028. The last date is 2028-01-03.",
		HavePrefix("Warning: the calendar ends in 2028, but --years asks for dates through 2029"),
		HavePrefix("Times are in Europe/Berlin.")))
}

func TestImportNeverTurnsOffAMakeUpWorkday(t *testing.T) {
	g := NewWithT(t)
	found, err := importYears(calendar("DTSTART:20271008", "DURATION:P3D", "", "DTSTART:20271009", "X-APPLE-SPECIAL-DAY:ALTERNATE-WORKDAY"), now, 1, nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(texts(found)).To(HaveExactElements("271008-271008", "271010-271010"))
}

func TestWithoutPrefersNamesToDescriptions(t *testing.T) {
	g := NewWithT(t)
	found, err := importYears(calendar("SUMMARY:Christmas Eve", "DTSTART:20271224", "", "DESCRIPTION:Follows Christmas Eve", "DTSTART:20271225"), now, 1, []string{"Christmas Eve"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(texts(found)).To(HaveExactElements("271225-271225"))
}

func TestImportRejectsInvalidOptions(t *testing.T) {
	for message, options := range map[string]Options{
		"--years must be from 0 to 100":   {Years: 100000},
		"--timezone: unknown time zone":   {Timezone: "Berlin"},
		`--early-close "Eve": use TEXT=`:  {EarlyClose: []string{"Eve"}},
		`--active "Run=9-5": use TEXT or`: {Active: []string{"Run=9-5"}},
		"omit --only to see the events":   {Only: []string{"category:none"}},
	} {
		_, err := Import(sample(t, "public"), now, options)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(message)))
	}
}

func TestImportBoundsLargeCalendars(t *testing.T) {
	g := NewWithT(t)
	events := func(n int, lines string) []byte {
		all := make([]string, n)
		for i := range all {
			all[i] = fmt.Sprintf("SUMMARY:event %d\n%s", i, lines)
		}
		return calendar(strings.Join(all, "\n\n"))
	}
	found, err := importYears(events(3000, "DTSTART:20270501"), now, 1, nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(found.spans).To(HaveLen(1))
	g.Expect(found.spans[0].name).To(And(HavePrefix("event 0, event 1, "), HaveLen(maxNameLength)))

	found, err = importYears(events(3000, "DTSTART:20270501T090000"), now, 1, nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(found.Notes[maxSkippedNotes:]).To(ConsistOf("2900 more events are skipped"))

	_, err = importYears(events(3000, "DTSTART:never"), now, 1, nil)
	g.Expect(err).To(MatchError(HaveSuffix("\n  and 2980 more")))

	// Searching each of these rules up to the year 9999 would exceed maxWork.
	found, err = importYears(events(100, "DTSTART:20200101\nRRULE:FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30"), now, 1, nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(found.spans).To(BeEmpty())

	_, err = importYears(events(1000, "DTSTART:20270101\nRRULE:FREQ=DAILY"), now, maxYears, nil)
	g.Expect(err).To(MatchError(errTooManyOccurrences))
	_, err = importYears(calendar(strings.Repeat("\r", maxLines)), now, 1, nil)
	g.Expect(err).To(MatchError(HavePrefix("the file has more than 500000 lines")))
}

func TestImportWarnsIfARevisionHasAnotherName(t *testing.T) {
	g := NewWithT(t)
	found, err := importYears(calendar("UID:a", "SUMMARY:Easter", "DTSTART:20270329", "", "UID:a", "SEQUENCE:1", "SUMMARY:May Day", "DTSTART:20270501"), now, 1, nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(found.Notes).To(ConsistOf(HaveSuffix("give each its own UID: Easter")))
}

func TestImportKeepsTheCalendarTimezone(t *testing.T) {
	const newYork, allDay = "America/New_York", "DTSTART:20271126"
	definition := func(tzid string) string { return "BEGIN:VTIMEZONE\nTZID:" + tzid + "\nEND:VTIMEZONE\n" }
	for _, row := range []struct{ name, header, lines, flag, want string }{
		{"X-WR-TIMEZONE", "X-WR-TIMEZONE:" + newYork + "\n", allDay, "", newYork},
		{"one VTIMEZONE", definition(newYork), allDay, "", newYork},
		{"TZID of the event", "", "DTSTART;TZID=" + newYork + ":20271126T000000\nDURATION:P1D", "", newYork},
		{"another event is in another zone", definition(newYork), allDay + "\n\nDTSTART;TZID=Asia/Tokyo:20270501T120000\nDURATION:P2D", "", newYork},
		{"--timezone takes precedence", definition(newYork), allDay, "Europe/London", "Europe/London"},
		{"no zone", "", allDay, "", ""},
		{"UTC as a default", "X-WR-TIMEZONE:UTC\n", allDay, "", ""},
		{"several VTIMEZONEs", definition("Asia/Tokyo") + definition(newYork), allDay, "", ""},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			data := strings.Replace(string(calendar("SUMMARY:Early Close", row.lines)), "\n", "\n"+row.header, 1)
			found, err := Import([]byte(data), now, Options{Years: 1, EarlyClose: []string{"Early Close=13:00"}, Timezone: row.flag})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(texts(found)).To(ContainElement("271126T1300-271127T0000 Early Close"))
			if row.want == "" {
				g.Expect(found.Summary()).To(ContainElement(HaveSuffix("name it with --timezone.")))
				return
			}
			g.Expect(found.Manifest("a", "")).To(ContainSubstring("timezone: %q", row.want))
		})
	}
}

func TestImportNeedsATimezoneForTimesInUTC(t *testing.T) {
	g := NewWithT(t)
	thursdayInTokyo := calendar("DTSTART:20270210T150000Z", "DTEND:20270211T150000Z")
	_, err := Import(thursdayInTokyo, now, Options{Years: 1})
	g.Expect(err).To(MatchError(ContainSubstring("add --timezone")))

	found, err := Import(thursdayInTokyo, now, Options{Years: 1, Timezone: "Asia/Tokyo"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(texts(found)).To(HaveExactElements("270211-270211"))

	found, err = Import(thursdayInTokyo, now, Options{Years: 1, Timezone: "UTC"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(found.Manifest("a", "")).To(ContainSubstring(`timezone: "Etc/UTC"`))
}

func TestImportFindsTheHolidaysAmongManyMeetings(t *testing.T) {
	meetings := strings.Repeat("SUMMARY:Meeting\nDTSTART:20270104T090000\nDURATION:PT1H\nRRULE:FREQ=WEEKLY\n\n", 1100)
	data := calendar(meetings + "SUMMARY:Holiday\nDTSTART:20270501")
	for _, only := range [][]string{nil, {"Holiday"}} {
		NewWithT(t).Expect(Import(data, now, Options{Years: 4, Only: only})).To(WithTransform(texts, ConsistOf("270501-270501 Holiday")))
	}
}
