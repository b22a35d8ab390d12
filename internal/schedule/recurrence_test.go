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
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func parseSchedule(t testing.TB, manifest string) (spec v1alpha1.Schedule) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte(manifest), &spec); err != nil {
		t.Fatal(err)
	}
	return spec
}

func TestRepeatSelectsDates(t *testing.T) {
	const holidays = `[{from: "2027-05-31", active: false}, {repeat: {months: [jun], daysOfMonth: [1]}, active: false},
		{from: "2027-06-30", start: "13:00", active: false}]`
	for _, row := range []struct {
		repeat, description string
		dates               []string
	}{
		{"{daysOfMonth: [12, -2]}", "the 12th, 2nd to last day of each month", list("2027-05-12", "2027-05-30", "2027-06-12", "2027-06-29")},
		{"{daysOfMonth: [31]}", "the 31st day of each month", list("2027-07-31", "2027-08-31", "2027-10-31")},
		{"{daysOfMonth: [-1], months: [feb]}", "the last day of feb", list("2028-02-29", "2029-02-28")},
		{"{daysOfMonth: [29], months: [feb]}", "the 29th day of feb", list("2028-02-29", "2032-02-29")},
		{"{daysOfMonth: [13], days: [fri]}", "the 13th day (fri) of each month", list("2027-08-13", "2028-10-13")},
		{"{days: [sun], nthOfMonth: [3]}", "the 3rd sun of each month", list("2027-05-16", "2027-06-20")},
		{"{days: [fri], nthOfMonth: [-1]}", "the last fri of each month", list("2027-05-28", "2027-06-25")},
		{"{businessDaysOfMonth: [1, -1]}", "the 1st, last business day of each month", list("2027-05-03", "2027-05-28", "2027-06-02", "2027-06-30")},
		{"{businessDaysOfMonth: [-1], days: [sun-thu]}", "the last business day (sun-thu) of each month", list("2027-05-30", "2027-06-30", "2027-07-29")},
		{"{days: [fri], everyWeeks: 2, startingOn: '2027-12-20'}", "fri every 2 weeks from 2027-12-20", list("2027-12-24", "2028-01-07")},
		{"{days: [sat], months: [dec, jan]}", "sat in dec-jan", list("2027-12-04", "2027-12-11")},
	} {
		t.Run(row.repeat, func(t *testing.T) {
			g := NewWithT(t)
			plan := compiled(t, parseSchedule(t, `{windows: [{start: "09:00", end: "10:00", repeat: `+row.repeat+`}], exceptions: `+holidays+`}`))
			opens := at(t, "2027-05-01T00:00:00Z")
			for _, date := range row.dates {
				opens, _ = plan.Edges(opens)
				g.Expect(opens.Format(time.DateTime)).To(Equal(date + " 09:00:00"))
			}
			g.Expect(plan.At(opens).Message).To(HaveSuffix(": in the window, " + row.description + " 09:00 to 10:00."))
		})
	}
}

func TestNewPlanRejectsRulesThatNeverMatch(t *testing.T) {
	for _, fields := range []string{
		"repeat: {months: [feb], daysOfMonth: [30]}",
		"repeat: {businessDaysOfMonth: [24]}",
		"repeat: {days: [mon], months: [jul], everyWeeks: 52, startingOn: '2027-01-04'}",
		"repeat: {months: [dec]}, from: '2027-01-01', to: '2027-11-30'",
	} {
		expectInvalid(t, parseSchedule(t, "{exceptions: [{active: true, "+fields+"}]}"), "spec.schedule.exceptions[0].repeat", "no date matches this rule")
	}
}

func TestSearchEndsIfRecurringRulesCancelOut(t *testing.T) {
	g := NewWithT(t)
	plan := compiled(t, parseSchedule(t, `{timezone: Europe/Berlin, windows: [{repeat: {daysOfMonth: [1]}, start: "09:00", end: "10:00"}],
		exceptions: [{repeat: {daysOfMonth: [1]}, active: false}]}`))
	expectNoEdges(t, plan, "2027-05-10T00:00:00Z")
	g.Expect(len(plan.timeline.calendar.months)).To(BeNumerically("<=", 2*searchYears*monthsInYear+2))
	g.Expect(plan.Oddities(at(t, "2027-05-10T00:00:00Z"))).To(ConsistOf(ContainSubstring("never active")))
}

func TestSearchFindsLeapDayAfterEightYears(t *testing.T) {
	plan := compiled(t, parseSchedule(t, `{windows: [{repeat: {months: [feb], daysOfMonth: [29]}, start: "09:00", end: "10:00"}]}`))
	expectTimeline(t, plan, "2096-02-29T09:00:00Z", "2096-02-29T10:00:00Z", "2104-02-29T09:00:00Z")
	NewWithT(t).Expect(plan.Oddities(at(t, "2097-01-01T00:00:00Z"))).To(ContainElement(HavePrefix("No date in the next 12 months matches the window")))
}

func TestOnDemandScheduleIsInactiveWithoutWarning(t *testing.T) {
	plan := compiled(t, v1alpha1.Schedule{OnDemand: true})
	expectReasonAndMessage(t, plan, "2027-05-10T00:00:00Z", v1alpha1.OutOfWindowReason, "Inactive indefinitely (UTC): the schedule runs on demand, with kubectl 5spot start.")
	NewWithT(t).Expect(plan.Oddities(at(t, "2027-05-10T00:00:00Z"))).To(BeEmpty())
	expectInvalid(t, v1alpha1.Schedule{}, "spec.schedule", "set onDemand to true")
}
