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
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestOnDayOffSkipsTheNightThatStartsOnAHoliday(t *testing.T) {
	g, now := NewWithT(t), at(t, "2027-11-24T23:00:00Z")
	spec := parseSchedule(t, `{windows: [{days: [mon-fri], start: "22:00", end: "06:00"}], exceptions: [{name: Thanksgiving, from: "2027-11-25", active: false}]}`)
	expectTimeline(t, compiled(t, spec), "2027-11-24T23:00:00Z", "2027-11-25T00:00:00Z", "2027-11-26T00:00:00Z")
	g.Expect(compiled(t, spec).Oddities(now)).To(ConsistOf(HavePrefix("The day off on 2027-11-25 cuts the window at midnight. Set the window's onDayOff to Skip")))

	spec.Windows[0].OnDayOff = v1alpha1.DayOffTrim
	g.Expect(compiled(t, spec).Oddities(now)).To(BeEmpty())

	spec.Windows[0].OnDayOff = v1alpha1.DayOffSkip
	plan := compiled(t, spec)
	expectTimeline(t, plan, "2027-11-24T23:00:00Z", "2027-11-25T06:00:00Z", "2027-11-26T22:00:00Z")
	expectReasonAndMessage(t, plan, "2027-11-26T03:00:00Z", v1alpha1.ForcedOffReason, `Inactive until Fri 2027-11-26 22:00 UTC: exceptions[0] "Thanksgiving" forces 2027-11-25 off.`)
	g.Expect(plan.Oddities(now)).To(BeEmpty())
}

func TestExceptionWarningsReportANightInHoursOfDay(t *testing.T) {
	g := NewWithT(t)
	warnings := func(days, hours string) []string {
		spec := daysAndHours(days, hours)
		spec.Exceptions = []v1alpha1.Exception{{From: "2027-11-25", Active: new(false)}} // A Thursday.
		return compiled(t, spec).ExceptionWarnings(at(t, "2027-11-01T00:00:00Z"))
	}
	g.Expect(warnings("mon-fri", "22-5")).To(ConsistOf(HavePrefix("The day off on 2027-11-25 cuts hoursOfDay 22-5 at midnight.")))
	g.Expect(warnings("mon-wed", "22-5")).To(BeEmpty())
	g.Expect(warnings("mon-fri", "18-23")).To(BeEmpty())
	g.Expect(warnings("mon-fri", "0-23")).To(BeEmpty())
}

func TestNewPlanSuggestsRepeat(t *testing.T) {
	for spec, want := range map[string]string{
		`{daysOfWeek: ["sun#3"], hoursOfDay: ["9"]}`:     "repeat: {days: [sun], nthOfMonth: [3]}",
		`{exceptions: [{from: "12-25", active: false}]}`: "repeat: {months: [dec], daysOfMonth: [25]}",
	} {
		_, errs := NewPlan(Inputs{Own: parseSchedule(t, spec)}, field.NewPath("schedule"))
		NewWithT(t).Expect(errs).To(ConsistOf(MatchError(ContainSubstring(want))))
	}
}

// planWithList returns the plan of a London schedule that imports a list of exceptions.
func planWithList(t *testing.T, list string, keepTimezone *bool) *Plan {
	t.Helper()
	own := windowIn("Europe/London", "mon-fri", "14:30", "21:00")
	own.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "list", KeepTimezone: keepTimezone}}
	return planned(t, Inputs{Own: own, Namespace: "team", Shared: shared("team", map[string]v1alpha1.Schedule{"list": parseSchedule(t, list)})})
}

func TestImportedTimesKeepTheZoneOfTheirList(t *testing.T) {
	const earlyClose = `exceptions: [{from: "2027-11-26", start: "13:00", active: false}]`
	const inNewYork = "{timezone: America/New_York, " + earlyClose + "}"
	for _, keepTimezone := range []*bool{nil, new(true)} {
		plan := planWithList(t, inNewYork, keepTimezone)
		expectTimeline(t, plan, "2027-11-26T00:00:00Z", "2027-11-26T14:30:00Z", "2027-11-26T18:00:00Z")
		NewWithT(t).Expect(plan.At(at(t, "2027-11-26T18:00:00Z")).Message).To(ContainSubstring("13:00 to 24:00 in America/New_York"))
	}

	expectNext(t, planWithList(t, inNewYork, new(false)), "2027-11-26T00:00:00Z", "2027-11-29T14:30:00Z")
}

func TestImportedDaysAndTimesWithoutAZoneAreLocalByDefault(t *testing.T) {
	dayInTokyo := planWithList(t, `{timezone: Asia/Tokyo, exceptions: [{from: "2027-11-26", active: false}]}`, nil)
	expectTimeline(t, dayInTokyo, "2027-11-25T00:00:00Z", "2027-11-25T14:30:00Z", "2027-11-25T21:00:00Z", "2027-11-29T14:30:00Z")

	inSummer := planWithList(t, `{timezone: UTC, exceptions: [{from: "2027-07-01", start: "16:00", active: false}]}`, nil)
	expectTimeline(t, inSummer, "2027-07-01T00:00:00Z", "2027-07-01T13:30:00Z", "2027-07-01T15:00:00Z")
}

func TestOdditiesWarnsBeforeAListRunsOut(t *testing.T) {
	const past = `exceptions: [{from: "2025-12-25", to: "2025-12-26", active: false}]`
	for list, want := range map[string]OmegaMatcher{
		past:                                 ConsistOf(And(HavePrefix("The exceptions ran out on 2025-12-26: add later dates"), HaveSuffix("(SharedSchedule list)."))),
		past + `, coversUntil: "2026-12-31"`: ConsistOf(HavePrefix("The exceptions run out on 2026-12-31")),
		past + `, coversUntil: "9999-12-31"`: BeEmpty(),
		past + `, daysOfWeek: [mon], hoursOfDay: ["9"]`:          BeEmpty(),
		`exceptions: [{repeat: {months: [aug]}, active: false}]`: BeEmpty(),
	} {
		NewWithT(t).Expect(planWithList(t, "{"+list+"}", nil).Oddities(at(t, "2026-12-10T00:00:00Z"))).To(want, list)
	}
}

func TestSharedListOfDaysOffHasNamesAndNoWarning(t *testing.T) {
	g, day := NewWithT(t), at(t, "2027-12-24T00:00:00Z")
	plan, errs := NewPlan(Inputs{Own: parseSchedule(t, `{exceptions: [{from: "2027-12-20", to: "2028-12-31", active: false},
		{name: "Christmas\e\nEve", repeat: {months: [dec], daysOfMonth: [24]}, start: "14:00", active: false}]}`)}, field.NewPath("spec"))
	g.Expect(errs).To(BeEmpty())
	g.Expect(plan.Oddities(day)).To(BeEmpty())
	g.Expect(plan.ExceptionNames(day, day.Add(24*time.Hour))).To(Equal(list("exceptions[0]", "Christmas Eve")))
	expectReasonAndMessage(t, plan, "2027-12-24T15:00:00Z", v1alpha1.ForcedOffReason,
		`Inactive indefinitely (UTC): exceptions[1] "Christmas Eve" forces the 24th day of dec 14:00 to 24:00 off.`)
}
