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

package forecast

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDayShowsActiveHoursAcrossDST(t *testing.T) {
	every := func(start, end string) v1alpha1.Schedule {
		return v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: start, End: end}}}
	}
	for _, row := range []struct {
		what, zone, date  string
		schedule          v1alpha1.Schedule
		hours, local, utc string
		length            time.Duration
		clock             string
	}{
		{"an ordinary day", "Europe/Berlin", "2026-10-22", every("09:00", "17:30"),
			".........########+......", "09:00-17:30", "07:00-15:30", 24 * time.Hour, ""},
		{"through midnight", "UTC", "2026-10-22", every("22:00", "06:00"),
			"######................##", "00:00-06:00, 22:00-24:00", "00:00-06:00, 22:00-24:00", 24 * time.Hour, ""},
		{"far from UTC", "Pacific/Kiritimati", "2026-10-22", every("09:00", "18:00"),
			".........#########......", "09:00-18:00", "Wed 19:00-04:00", 24 * time.Hour, ""},
		{"always", "America/New_York", "2026-10-22", every("00:00", "00:00"),
			"########################", "00:00-24:00", "04:00-Fri 04:00", 24 * time.Hour, ""},
		{"an hour that DST skips", "Europe/Berlin", "2026-03-29", every("01:00", "04:00"),
			".# #....................", "01:00-04:00", "00:00-02:00", 23 * time.Hour, "02:00 CET becomes 03:00 CEST"},
		{"active until an hour that DST skips", "Europe/Berlin", "2027-03-28", every("01:45", "02:15"),
			".+ .....................", "01:45-02:00", "00:45-01:00", 23 * time.Hour, "02:00 CET becomes 03:00 CEST"},
		{"an hour that DST repeats", "Europe/Berlin", "2026-10-25", every("02:00", "03:00"),
			"..#.....................", "02:00 CEST-03:00", "00:00-02:00", 25 * time.Hour, "03:00 CEST becomes 02:00 CET"},
		{"part of an hour that DST repeats", "Europe/Berlin", "2026-10-25", every("02:30", "04:00"),
			"..+#....................", "02:30 CEST-03:00 CEST, 02:30 CET-04:00", "00:30-01:00, 01:30-03:00", 25 * time.Hour, "03:00 CEST becomes 02:00 CET"},
		{"30 minutes that DST skips", "Australia/Lord_Howe", "2026-10-04", every("01:30", "03:00"),
			".+#.....................", "01:30-03:00", "Sat 15:00-Sat 16:00", 23*time.Hour + 30*time.Minute, "02:00 +1030 becomes 02:30 +11"},
		{"a midnight that DST skips", "Asia/Beirut", "2026-03-29", every("00:00", "00:00"),
			" #######################", "01:00-24:00", "Sat 22:00-21:00", 23 * time.Hour, "00:00 EET becomes 01:00 EEST"},
		{"the day before a skipped midnight", "Asia/Beirut", "2026-03-28", every("00:00", "00:00"),
			"########################", "00:00-24:00", "Fri 22:00-22:00", 24 * time.Hour, ""},
		{"a midnight that DST repeats", "America/Havana", "2025-11-02", every("00:00", "01:00"),
			"#.......................", "00:00 CDT-01:00", "04:00-06:00", 25 * time.Hour, "01:00 CDT becomes 00:00 CST"},
	} {
		t.Run(row.what, func(t *testing.T) {
			g := NewWithT(t)
			row.schedule.Timezone = row.zone
			s, errs := schedule.NewPlan(schedule.Inputs{Own: row.schedule}, nil)
			g.Expect(errs).To(BeEmpty())
			at, err := time.ParseInLocation("2006-01-02T15:04", row.date+"T12:34", s.Zone())
			g.Expect(err).NotTo(HaveOccurred())
			day := buildDays(s, at, 1)[0]
			g.Expect(day.Start.Format(time.DateOnly)).To(Equal(row.date))
			g.Expect(day.End.Sub(day.Start)).To(Equal(row.length))
			drawn := ""
			for _, hour := range day.Hours {
				drawn += map[Hour]string{Off: ".", Part: "+", On: "#", Skipped: " "}[hour]
			}
			g.Expect(drawn).To(Equal(row.hours))
			g.Expect(day.Local()).To(Equal(row.local))
			g.Expect(day.UTC()).To(Equal(row.utc))
			if row.clock == "" {
				g.Expect(day.ClockChange).To(BeNil())
			} else {
				g.Expect(day.ClockChange.Text).To(Equal("clock change (DST): " + row.clock))
			}
		})
	}
}

func TestDayDisambiguatesRepeatedTimes(t *testing.T) {
	g, sm := NewWithT(t), officeHours()
	sm.Spec.StartEarly = "10m"
	sm.Spec.Schedule = v1alpha1.Schedule{Timezone: "Europe/Berlin", Windows: []v1alpha1.Window{{Days: []string{"sun"}, Start: "01:45", End: "02:15"}}}
	p := previewed(g, sm, "2026-10-25", 1)
	const times = "01:35-02:15 CEST, 02:50 CEST-02:15 CET"
	g.Expect(text(p, false)).To(ContainSubstring("  " + times + "\n"))
	g.Expect(asHTML(g, p)).To(And(ContainSubstring("<td>"+times+"</td>"), ContainSubstring("<td>Sat 23:35-00:15, 00:50-01:15</td>")))
	g.Expect(json.Marshal(p)).To(ContainSubstring(`{"from":"2026-10-25T02:50:00+02:00","to":"2026-10-25T02:15:00+01:00"}`))
}

func TestCalendarHasEveryDayOnce(t *testing.T) {
	g := NewWithT(t)
	s, errs := schedule.NewPlan(schedule.Inputs{Own: v1alpha1.Schedule{Timezone: "America/Sao_Paulo", DaysOfWeek: []string{"mon"}, HoursOfDay: []string{"0-23"}}}, nil)
	g.Expect(errs).To(BeEmpty())
	// In 2018, both DST changes of this zone happened at midnight.
	year := buildDays(s, time.Date(2018, 1, 1, 12, 0, 0, 0, s.Zone()), 7*MaxWeeks)
	for i, day := range year {
		g.Expect(day.Name()).To(Equal(time.Date(2018, 1, 1+i, 0, 0, 0, 0, time.UTC).Format("Mon 2006-01-02")))
		g.Expect(slices.ContainsFunc(day.Hours[:], func(h Hour) bool { return h != Off && h != Skipped })).To(Equal(strings.HasPrefix(day.Name(), "Mon")), day.Name())
	}
}
