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
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

func TestInstantParsesTimesInScheduleTimezone(t *testing.T) {
	for _, row := range []struct{ zone, now, text, instant string }{
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "22:00", "2026-12-21T21:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "9:00", "2026-12-22T08:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "17:50", "2026-12-22T16:50:00Z"}, // The current time means tomorrow.
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "24:00", "2026-12-21T23:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "2026-12-24T24:00", "2026-12-24T23:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "2026-12-28T22:00:30", "2026-12-28T21:00:30Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "tomorrow", "2026-12-21T23:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "today 9:00", "2026-12-21T08:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "Monday", "2026-12-27T23:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "mon 22:00", "2026-12-21T21:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "sat 08:00", "2026-12-26T07:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "2026-12-24", "2026-12-23T23:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "2026-07-01 18:00", "2026-07-01T16:00:00Z"},
		{"Europe/Berlin", "2026-12-21T16:50:00Z", "2026-12-24T18:00:00-05:00", "2026-12-24T23:00:00Z"},
		{"Europe/Berlin", "2026-03-28T20:00:00Z", "02:30", "2026-03-29T01:00:00Z"}, // DST skips this time.
		{"Europe/Berlin", "2026-03-01T00:00:00Z", "2026-03-29T02:30", "2026-03-29T01:00:00Z"},
		{"America/New_York", "2026-03-01T00:00:00Z", "2026-03-08T02:30", "2026-03-08T07:00:00Z"},
		{"Europe/Berlin", "2026-10-24T20:00:00Z", "02:30", "2026-10-25T00:30:00Z"}, // DST repeats this time.
		{"Europe/Berlin", "2026-10-25T00:45:00Z", "02:30", "2026-10-25T01:30:00Z"},
		{"Europe/Berlin", "2026-10-01T00:00:00Z", "2026-10-25T02:30", "2026-10-25T00:30:00Z"},
		{"America/St_Johns", "2010-11-07T02:30:30Z", "23:30", "2010-11-07T03:00:00Z"}, // The clock goes back across midnight.
	} {
		t.Run(row.zone+" "+row.now+" "+row.text, func(t *testing.T) {
			plan := compiled(t, v1alpha1.Schedule{Timezone: row.zone, DaysOfWeek: list("mon"), HoursOfDay: list("9")})
			got, err := plan.Instant(row.text, at(t, row.now))
			if err != nil || !got.Equal(at(t, row.instant)) || got.Location() != plan.Zone() {
				t.Errorf("got %s, %v, expected %s", got, err, row.instant)
			}
		})
	}
	for _, text := range []string{"", "someday", "24:01", "22:00:60", "monday22:00", "2026-02-30", "22:00 CET"} {
		if got, err := compiled(t, daysAndHours("mon", "9")).Instant(text, time.Now()); err == nil {
			t.Errorf("%q was read as %s", text, got)
		}
	}
}

// A time of day resolves to the first minute at which the clock shows or skips it.
func TestPropertyInstantIsNextOccurrenceOfTimeOfDay(t *testing.T) {
	property.Check(t, func(rt *rapid.T) {
		zone := rapid.SampledFrom(oddZones).Draw(rt, "zone")
		plan := compiled(t, v1alpha1.Schedule{Timezone: zone, DaysOfWeek: list("mon"), HoursOfDay: list("9")})
		// Since 1975, all offset changes happen at whole minutes, and by whole minutes.
		known := append(slices.DeleteFunc(slices.Clone(shifts()[zone]), func(unix int64) bool { return unix < unixDate(1975) }), unixDate(2026))
		now := time.Unix(rapid.SampledFrom(known).Draw(rt, "shift")+rapid.Int64Range(-2*86400, 2*86400).Draw(rt, "seconds from it"), 0)
		text := genClock().Draw(rt, "time of day")
		clock, err := time.Parse("15:04", text)
		if err != nil {
			rt.Fatal(err)
		}
		shows := func(t time.Time) time.Time {
			local := t.In(plan.Zone())
			return time.Date(local.Year(), local.Month(), local.Day(), local.Hour(), local.Minute(), 0, 0, time.UTC)
		}
		comes := func(t time.Time) bool {
			before, after := shows(t.Add(-time.Minute)), shows(t)
			then := time.Date(after.Year(), after.Month(), after.Day(), clock.Hour(), clock.Minute(), 0, 0, time.UTC)
			if then.After(after) {
				then = then.AddDate(0, 0, -1)
			}
			return then.After(before)
		}
		expected := now.Truncate(time.Minute).Add(time.Minute)
		for !comes(expected) {
			expected = expected.Add(time.Minute)
		}
		if got, err := plan.Instant(text, now); err != nil || !got.Equal(expected) {
			rt.Fatalf("%s after %s: got %s, %v, expected %s", text, now.In(plan.Zone()), got, err, expected.In(plan.Zone()))
		}
	})
}

func FuzzInstant(f *testing.F) {
	for _, text := range []string{"22:00", "24:00", "monday 08:00:30", "tomorrow", "2026-12-24T18:00", "9999-12-31T24:00", "0000-01-01"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		plan, now := compiled(t, daysAndHours("mon", "9")), at(t, "2026-12-21T16:50:00Z")
		got, err := plan.Instant(text, now)
		if err == nil && !strings.Contains(text, "-") && got.Sub(now).Abs() > 7*24*time.Hour {
			t.Errorf("%q has no date, but was read as %s", text, got)
		}
	})
}
