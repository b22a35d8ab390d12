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
	"testing"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func exception(from, to string, active bool) v1alpha1.Exception {
	return v1alpha1.Exception{From: from, To: to, Active: &active}
}

// during gives an exception a start and an end.
func during(e v1alpha1.Exception, start, end string) v1alpha1.Exception {
	e.Start, e.End = start, end
	return e
}

func TestNewPlanValidatesFieldCombinations(t *testing.T) {
	no := false
	windows := windowOn("mon", "09:00", "17:00").Windows
	exceptions := []v1alpha1.Exception{exception("2026-12-24", "2026-12-26", true)}
	office := &v1alpha1.ScheduleReference{Name: "office-hours", Namespace: "platform"}
	for _, row := range []struct {
		name       string
		spec       v1alpha1.Schedule
		at, advice string
	}{
		{"days and hours", v1alpha1.Schedule{DaysOfWeek: list("mon"), HoursOfDay: list("9")}, "", ""},
		{"windows", v1alpha1.Schedule{Windows: windows}, "", ""},
		{"exceptions alone", v1alpha1.Schedule{Exceptions: exceptions}, "", ""},
		{"days, hours and exceptions", v1alpha1.Schedule{DaysOfWeek: list("mon"), HoursOfDay: list("9"), Exceptions: exceptions}, "", ""},
		{"windows and exceptions", v1alpha1.Schedule{Windows: windows, Exceptions: exceptions}, "", ""},
		{"nothing, disabled", v1alpha1.Schedule{Enabled: &no}, "", ""},
		{"nothing", v1alpha1.Schedule{}, "spec.schedule", "set daysOfWeek and hoursOfDay, or windows, or exceptions"},
		{"days without hours", v1alpha1.Schedule{DaysOfWeek: list("mon")}, "spec.schedule.hoursOfDay", "0-23"},
		{"hours without days", v1alpha1.Schedule{HoursOfDay: list("9")}, "spec.schedule.daysOfWeek", "mon-sun"},
		{"days without hours but with exceptions", v1alpha1.Schedule{DaysOfWeek: list("mon"), Exceptions: exceptions}, "spec.schedule.hoursOfDay", "0-23"},
		{"days without hours, disabled", v1alpha1.Schedule{DaysOfWeek: list("mon"), Enabled: &no}, "spec.schedule.hoursOfDay", "0-23"},
		{"a wrong day, disabled", v1alpha1.Schedule{DaysOfWeek: list("monday"), HoursOfDay: list("9"), Enabled: &no}, "spec.schedule.daysOfWeek[0]", "use mon"},
		{"windows with days", v1alpha1.Schedule{Windows: windows, DaysOfWeek: list("mon")}, "spec.schedule.windows", "keep either"},
		{"windows with hours", v1alpha1.Schedule{Windows: windows, HoursOfDay: list("9")}, "spec.schedule.windows", "keep either"},
		{"windows with both", v1alpha1.Schedule{Windows: windows, DaysOfWeek: list("mon"), HoursOfDay: list("9")}, "spec.schedule.windows", "keep either"},
		{"windows with days, disabled", v1alpha1.Schedule{Windows: windows, DaysOfWeek: list("mon"), Enabled: &no}, "spec.schedule.windows", "keep either"},
		{"ref and exceptions", v1alpha1.Schedule{Ref: office, Exceptions: exceptions, Timezone: "UTC"}, "", ""},
		{"only exceptionsFrom", v1alpha1.Schedule{ExceptionsFrom: []v1alpha1.ScheduleReference{*office}}, "", ""},
		{"ref with days", v1alpha1.Schedule{Ref: office, DaysOfWeek: list("mon")}, "spec.schedule.ref", "daysOfWeek, hoursOfDay or windows: remove either ref or those fields"},
		{"ref with windows", v1alpha1.Schedule{Ref: office, Windows: windows}, "spec.schedule.ref", "daysOfWeek, hoursOfDay or windows: remove either ref or those fields"},
		{"ref with a time zone", v1alpha1.Schedule{Ref: office, Timezone: "Europe/Berlin"}, "spec.schedule.timezone", "remove the timezone field"},
		{"ref with an invalid name", v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "Office"}}, "spec.schedule.ref.name", "such as office-hours"},
		{"exceptionsFrom with an invalid namespace", v1alpha1.Schedule{ExceptionsFrom: []v1alpha1.ScheduleReference{*office, {Name: "a", Namespace: "a.b"}}},
			"spec.schedule.exceptionsFrom[1].namespace", "such as default"},
	} {
		t.Run(row.name, func(t *testing.T) {
			if row.at == "" {
				expectValid(t, row.spec)
			} else {
				expectInvalid(t, row.spec, row.at, row.advice)
			}
		})
	}
}

func TestNewPlanReportsEveryError(t *testing.T) {
	spec := v1alpha1.Schedule{
		DaysOfWeek: list("Mon", "tue", "lundi"),
		HoursOfDay: list("24"),
		Windows:    []v1alpha1.Window{{Days: list("x"), Start: "9", End: "24:00"}, {}},
		Exceptions: []v1alpha1.Exception{{From: "2026-02-30", To: "tomorrow"}},
		Timezone:   "Local",
	}
	var got []string
	_, errs := NewPlan(Inputs{Own: spec}, root)
	for _, err := range errs {
		got = append(got, err.Field)
	}
	expected := list(
		"spec.schedule.windows",
		"spec.schedule.timezone",
		"spec.schedule.daysOfWeek[0]",
		"spec.schedule.daysOfWeek[2]",
		"spec.schedule.hoursOfDay[0]",
		"spec.schedule.windows[0].days[0]",
		"spec.schedule.windows[0].start",
		"spec.schedule.windows[0].end",
		"spec.schedule.windows[1].days",
		"spec.schedule.windows[1].start",
		"spec.schedule.windows[1].end",
		"spec.schedule.exceptions[0].from",
		"spec.schedule.exceptions[0].to",
		"spec.schedule.exceptions[0].active",
	)
	if len(got) != len(expected) {
		t.Fatalf("got %q", got)
	}
	for i := range expected {
		if got[i] != expected[i] {
			t.Errorf("error %d is at %s, expected %s", i, got[i], expected[i])
		}
	}
}

func TestNewPlanValidatesTimesOfDay(t *testing.T) {
	for input, minute := range map[string]int{"00:00": 0, "09:05": 545, "17:30": 1050, "23:59": 1439} {
		if got, err := parseTimeOfDay(input); err != nil || got != minute {
			t.Errorf("%s: got %d, %v, expected %d", input, got, err, minute)
		}
		if got := formatTimeOfDay(minute); got != input {
			t.Errorf("%d is written %s, expected %s", minute, got, input)
		}
	}
	for input, advice := range map[string]string{
		"24:00":    "use 00:00",
		"9:00":     "use 09:00",
		"9":        "use 09:00",
		"17":       "use 17:00",
		"":         "such as 09:00",
		"24:01":    "such as 09:00",
		"25:00":    "such as 09:00",
		"09:60":    "such as 09:00",
		"09:0":     "such as 09:00",
		"09:00:00": "such as 09:00",
		"09.00":    "such as 09:00",
		" 9:00":    "such as 09:00",
		"09:00 ":   "such as 09:00",
		"9:00 AM":  "such as 09:00",
		"-9:00":    "such as 09:00",
		"+1:00":    "such as 09:00",
		"09:+1":    "such as 09:00",
		"0９:00":    "such as 09:00",
	} {
		expectInvalid(t, windowOn("mon", input, "18:00"), "spec.schedule.windows[0].start", advice)
		expectInvalid(t, windowOn("mon", "18:00", input), "spec.schedule.windows[0].end", advice)
		if input != "" {
			at := exception("2026-12-24", "2026-12-25", true)
			expectInvalid(t, v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{during(at, input, "")}}, "spec.schedule.exceptions[0].start", advice)
			expectInvalid(t, v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{during(at, "", input)}}, "spec.schedule.exceptions[0].end", "omit 'end' to include the rest of the day")
		}
	}
	for _, end := range list("00:00", "13:59", "14:00") {
		expectInvalid(t, v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{during(exception("2026-12-24", "2026-12-24", true), "14:00", end)}},
			"spec.schedule.exceptions[0].end", "the exception ends before it begins: omit 'end' to include the rest of the day, or set 'to' to a later date")
	}
}

func TestCompileTimesSuggestsOnlyValidRemediesForEnd(t *testing.T) {
	for end, want := range map[string]string{
		"24:00": "the latest valid time is 23:59: omit 'end' to include the rest of the day",
		"9:00":  "the time must have the format HH:MM: use 09:00, or omit 'end' to include the rest of the day",
	} {
		var errs field.ErrorList
		compileTimes(&errs, field.NewPath("exception"), v1alpha1.Exception{End: end})
		if len(errs) != 1 || errs[0].Detail != want {
			t.Errorf("end %s: got %v, expected %q", end, errs, want)
		}
	}
}

func TestNewPlanValidatesDates(t *testing.T) {
	for _, input := range list("2026-12-24", "2028-02-29", "2000-02-29", "0000-01-01", "9999-12-31") {
		expectValid(t, v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{exception(input, input, true)}})
	}
	for input, advice := range map[string]string{
		"2026-02-30":           "no such day",
		"2026-02-29":           "no such day",
		"2100-02-29":           "no such day",
		"2026-04-31":           "no such day",
		"2026-2-3":             "use 2026-02-03",
		"2026/12/24":           "use 2026-12-24",
		"2026‑12‑24":           "type a hyphen in place of each dash: 2026-12-24",
		"2026-12-24T00:00:00Z": "use 2026-12-24",
		"":                     "such as 2026-12-24",
		"2026-13-01":           "such as 2026-12-24",
		"2026-00-01":           "such as 2026-12-24",
		"2026-01-00":           "such as 2026-12-24",
		"2026-01-32":           "such as 2026-12-24",
		"24.12.2026":           "such as 2026-12-24",
		"12-24":                "such as 2026-12-24",
		"20261224":             "such as 2026-12-24",
		"10000-01-01":          "such as 2026-12-24",
		"-001-01-01":           "such as 2026-12-24",
		"2026-12-24 ":          "such as 2026-12-24",
	} {
		expectInvalid(t, v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{exception(input, "9999-12-31", true)}},
			"spec.schedule.exceptions[0].from", advice)
		if input == "" {
			continue // 'to' is optional.
		}
		expectInvalid(t, v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{exception("0000-01-01", input, true)}},
			"spec.schedule.exceptions[0].to", advice)
	}
	expectInvalid(t, v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{exception("2026-12-26", "2026-12-24", true)}},
		"spec.schedule.exceptions[0].to", "use 2026-12-26 or later")
}

func TestNewPlanValidatesTimezones(t *testing.T) {
	for _, name := range list("", "UTC", "Europe/Berlin", "America/Argentina/Buenos_Aires", "America/Port-au-Prince",
		"Etc/GMT+5", "Etc/GMT-14", "EST5EDT", "GB", "Etc/UTC") {
		spec := daysAndHours("mon", "9")
		spec.Timezone = name
		expectValid(t, spec)
	}
	for name, advice := range map[string]string{
		"Local":                    "depends on the host",
		"localtime":                "depends on the host",
		"posixrules":               "depends on the host",
		"posix/Europe/Berlin":      "depends on the host",
		"right/Europe/Berlin":      "depends on the host",
		"Invalid/Timezone":         "such as Europe/Berlin",
		"europe/berlin":            "such as Europe/Berlin",
		"utc":                      "such as Europe/Berlin",
		"Berlin":                   "such as Europe/Berlin",
		"Europe":                   "such as Europe/Berlin",
		"Europe/":                  "such as Europe/Berlin",
		"/Europe/Berlin":           "such as Europe/Berlin",
		"Europe//Berlin":           "such as Europe/Berlin",
		"../zoneinfo/UTC":          "such as Europe/Berlin",
		"Europe/../Europe/Berlin":  "such as Europe/Berlin",
		"Europe/Berlin\n":          "such as Europe/Berlin",
		" UTC":                     "such as Europe/Berlin",
		"America/São_Paulo":        "such as Europe/Berlin",
		"+02:00":                   "such as Europe/Berlin",
		"UTC+2":                    "such as Europe/Berlin",
		"CET-1CEST,M3.5.0,M10.5.0": "such as Europe/Berlin",
		"zone.tab":                 "such as Europe/Berlin",
		"tzdata.zi":                "such as Europe/Berlin",
	} {
		spec := daysAndHours("mon", "9")
		spec.Timezone = name
		expectInvalid(t, spec, "spec.schedule.timezone", advice)
	}
}

func TestNewPlanTruncatesLongValuesInErrors(t *testing.T) {
	long := make([]byte, 100_000)
	for i := range long {
		long[i] = 'x'
	}
	_, errs := NewPlan(Inputs{Own: daysAndHours(string(long), "9")}, root)
	if len(errs) != 1 || len(errs[0].Error()) > 500 {
		t.Errorf("the error has %d bytes", len(errs.ToAggregate().Error()))
	}
}
