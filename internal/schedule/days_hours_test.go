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

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

var root = field.NewPath("spec", "schedule")

func list(items ...string) []string { return items }

// daysAndHours returns a schedule in the New York time zone, which most cases use.
func daysAndHours(days, hours string) v1alpha1.Schedule {
	return v1alpha1.Schedule{DaysOfWeek: list(days), HoursOfDay: list(hours), Timezone: "America/New_York"}
}

func windowOn(days, start, end string) v1alpha1.Schedule {
	return v1alpha1.Schedule{
		Windows:  []v1alpha1.Window{{Days: list(days), Start: start, End: end}},
		Timezone: "America/New_York",
	}
}

func compiled(t testing.TB, spec v1alpha1.Schedule) *Plan {
	t.Helper()
	return planned(t, Inputs{Own: spec})
}

func planned(t testing.TB, in Inputs) *Plan {
	t.Helper()
	plan, errs := NewPlan(in, root)
	if len(errs) > 0 {
		t.Fatalf("NewPlan(%+v): %v", in, errs.ToAggregate())
	}
	return plan
}

func at(t testing.TB, instant string) time.Time {
	t.Helper()
	parsed, err := time.Parse(time.RFC3339, instant)
	if err != nil {
		t.Fatal(err)
	}
	return parsed
}

func localTime(t testing.TB, zone, wall string) time.Time {
	t.Helper()
	loc, err := timezone.Load(zone)
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := time.ParseInLocation("2006-01-02 15:04", wall, loc)
	if err != nil {
		t.Fatal(err)
	}
	return parsed
}

func TestPlanAcceptsValidDays(t *testing.T) {
	for input, expected := range map[string]string{
		"mon-fri":         "mon tue wed thu fri",
		"fri-mon":         "mon fri sat sun",
		"mon-wed,fri-sun": "mon tue wed fri sat sun",
		"sun":             "sun",
		"mon-mon":         "mon",
		"tue-mon":         "mon tue wed thu fri sat sun",
		"wed,wed,tue-wed": "tue wed",
		"sat-sun,mon,thu": "mon thu sat sun",
		"mon-sun":         "mon tue wed thu fri sat sun",
	} {
		t.Run(input, func(t *testing.T) {
			var set daySet
			if err := parseDays(input, &set); err != nil {
				t.Fatal(err)
			}
			var days []string
			for i, on := range set {
				if on {
					days = append(days, dayNames[i])
				}
			}
			if got := strings.Join(days, " "); got != expected {
				t.Errorf("got %s, expected %s", got, expected)
			}
		})
	}
}

func TestPlanRejectsInvalidDays(t *testing.T) {
	for input, advice := range map[string]string{
		"monday":           "use mon",
		"Mon":              "use mon",
		"MON-FRI":          "use mon-fri",
		"mon–fri":          "type a hyphen in place of each dash: mon-fri",
		"mon-tuesday":      "use mon-tue",
		"mon, wed":         "use mon,wed",
		" mon":             "use mon",
		"mon\n":            "use mon",
		"Friday - Sunday":  "use fri-sun",
		"mon-":             "such as mon-fri",
		"-mon":             "such as mon-fri",
		"":                 "such as mon-fri",
		",":                "such as mon-fri",
		"mon,":             "such as mon-fri",
		",mon":             "such as mon-fri",
		"mon--fri":         "such as mon-fri",
		"mon-wed-fri":      "such as mon-fri",
		"mon,,wed":         "such as mon-fri",
		"mon;wed":          "such as mon-fri",
		"Thurs,SAT":        "use thu,sat",
		"month":            "such as mon-fri",
		"1":                "such as mon-fri",
		"mo":               "such as mon-fri",
		"*":                "such as mon-fri",
		"lundi":            "such as mon-fri",
		"ｍｏｎ":              "such as mon-fri", // full-width letters
		"mon-fri,saturday": "use mon-fri,sat",
	} {
		t.Run(input, func(t *testing.T) {
			spec := daysAndHours("mon", "9")
			spec.DaysOfWeek = list("tue", input)
			expectInvalid(t, spec, "spec.schedule.daysOfWeek[1]", advice)
		})
	}
}

func TestPlanAcceptsValidHours(t *testing.T) {
	span := func(from, to int) (hours []int) {
		for h := from; h <= to; h++ {
			hours = append(hours, h)
		}
		return hours
	}
	for input, expected := range map[string][]int{
		"9-17":      span(9, 17),
		"22-6":      append(span(0, 6), 22, 23),
		"0-9,18-23": append(span(0, 9), span(18, 23)...),
		"0":         {0},
		"23":        {23},
		"00":        {0},
		"09-01":     append([]int{0, 1}, span(9, 23)...),
		"7-7":       {7},
		"0-23":      span(0, 23),
		"1-0":       span(0, 23),
		"23-0":      {0, 23},
		"5,5,4-6":   {4, 5, 6},
	} {
		t.Run(input, func(t *testing.T) {
			var set hourSet
			if err := parseHours(input, &set); err != nil {
				t.Fatal(err)
			}
			var hours []int
			for i, on := range set {
				if on {
					hours = append(hours, i)
				}
			}
			if !slices.Equal(hours, expected) {
				t.Errorf("got %v, expected %v", hours, expected)
			}
		})
	}
}

func TestPlanRejectsInvalidHours(t *testing.T) {
	for input, advice := range map[string]string{
		"24":                   "0 to 23",
		"9-25":                 "0 to 23",
		"-1":                   "such as 9-17",
		"9-":                   "such as 9-17",
		"9:30":                 "use windows",
		"9:00-17:00":           "use windows",
		"":                     "such as 9-17",
		",":                    "such as 9-17",
		"9,":                   "such as 9-17",
		"9-12-17":              "such as 9-17",
		"9 - 17":               "use 9-17",
		"9—17,20−22":           "type a hyphen in place of each dash: 9-17,20-22",
		" 9":                   "use 9",
		"9\n":                  "use 9",
		"009":                  "use 9",
		"+9":                   "such as 9-17",
		"9.5":                  "such as 9-17",
		"1e1":                  "such as 9-17",
		"0x9":                  "such as 9-17",
		"9am":                  "such as 9-17",
		"99999999999999999999": "such as 9-17",
		"٩":                    "such as 9-17", // ARABIC-INDIC DIGIT NINE
		"*":                    "such as 9-17",
	} {
		t.Run(input, func(t *testing.T) {
			spec := daysAndHours("mon", "9")
			spec.HoursOfDay = list("8", input)
			expectInvalid(t, spec, "spec.schedule.hoursOfDay[1]", advice)
		})
	}
}

func TestPlanFollowsOfficeHoursInNewYork(t *testing.T) {
	s := compiled(t, daysAndHours("mon-fri", "9-17"))
	for _, row := range []struct {
		instant string
		active  bool
	}{
		{"2026-01-05T13:59:59.999999999Z", false},
		{"2026-01-05T14:00:00Z", true},
		{"2026-01-05T22:59:59Z", true},
		{"2026-01-05T22:59:59.999999999Z", true},
		{"2026-01-05T23:00:00Z", false},
		{"2026-01-10T15:00:00Z", false}, // Sat
	} {
		if got := s.Active(at(t, row.instant)); got != row.active {
			t.Errorf("%s: got %t, expected %t", row.instant, got, row.active)
		}
	}
	for _, instant := range list("2026-01-05T14:00:00Z", "2026-01-05T22:59:59.5Z", "2026-01-05T23:00:00Z", "2026-01-06T13:59:59.9Z") {
		activation, _ := s.Edges(at(t, instant))
		if expected := at(t, "2026-01-06T14:00:00Z"); !activation.Equal(expected) {
			t.Errorf("next activation after %s: got %s, expected %s", instant, activation, expected)
		}
	}
	if _, cleanup := s.Edges(at(t, "2026-01-05T23:00:00Z")); !cleanup.Equal(at(t, "2026-01-06T23:00:00Z")) {
		t.Errorf("next cleanup: got %s", cleanup)
	}
}

func TestPlanIsNeverActiveInHourThatDSTSkips(t *testing.T) {
	s := compiled(t, daysAndHours("sun", "2"))
	for instant := localTime(t, "America/New_York", "2026-03-08 00:00"); instant.Day() == 8; instant = instant.Add(time.Second) {
		if s.Active(instant) {
			t.Fatalf("active at %s", instant)
		}
	}
	// The transitions go from the previous Sunday directly to the next one.
	expectEdges(t, s, "2026-03-01T07:00:00Z", "2026-03-15T06:00:00Z", "2026-03-01T08:00:00Z")
	expectPrevious(t, s, "2026-03-15T05:59:59Z", "2026-03-01T08:00:00Z")
}

func TestPlanDistinguishesNightHoursFromOvernightWindow(t *testing.T) {
	hours, window := compiled(t, daysAndHours("mon-fri", "22-6")), compiled(t, windowOn("mon-fri", "22:00", "07:00"))
	for _, row := range []struct {
		wall          string
		hours, window bool
	}{
		{"2026-01-05 03:00", true, false}, // Monday has this hour, but an overnight window would have begun on Sunday.
		{"2026-01-05 12:00", false, false},
		{"2026-01-05 22:00", true, true},
		{"2026-01-06 06:59", true, true},
		{"2026-01-06 07:00", false, false},
		{"2026-01-09 23:59", true, true},  // Fri
		{"2026-01-10 00:00", false, true}, // Sat: the night that began on Friday
		{"2026-01-10 03:00", false, true},
		{"2026-01-10 07:00", false, false},
		{"2026-01-10 22:00", false, false},
	} {
		instant := localTime(t, "America/New_York", row.wall)
		if got := hours.Active(instant); got != row.hours {
			t.Errorf("hours 22-6 at %s: got %t, expected %t", row.wall, got, row.hours)
		}
		if got := window.Active(instant); got != row.window {
			t.Errorf("window 22:00 to 07:00 at %s: got %t, expected %t", row.wall, got, row.window)
		}
	}
}

func TestPlanReportsDisabledEvenIfInvalid(t *testing.T) {
	no := false
	for name, spec := range map[string]v1alpha1.Schedule{
		"right":                            daysAndHours("mon-sun", "0-23"),
		"empty":                            {},
		"invalid days":                     daysAndHours("monday", "0-23"),
		"invalid time zone":                {Timezone: "Invalid/Timezone"},
		"invalid window":                   windowOn("mon", "24:00", "x"),
		"windows combined with daysOfWeek": {DaysOfWeek: list("mon"), Windows: windowOn("mon", "01:00", "02:00").Windows},
		"forced on":                        {Exceptions: []v1alpha1.Exception{{From: "2000-01-01", To: "2999-12-31", Active: new(true)}}},
	} {
		t.Run(name, func(t *testing.T) {
			spec.Enabled = &no
			s, _ := NewPlan(Inputs{Own: spec}, root)
			state := s.At(at(t, "2026-01-05T14:00:00Z"))
			if state.Wants != Keep || state.Reason != v1alpha1.DisabledReason || state.Message == "" {
				t.Errorf("got %+v", state)
			}
			expectNoEdges(t, s, "2026-01-05T14:00:00Z")
		})
	}
}
