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

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// shared returns SharedSchedules in a namespace.
func shared(namespace string, specs map[string]v1alpha1.Schedule) Shared {
	all := Shared{}
	for name, spec := range specs {
		one := &v1alpha1.SharedSchedule{Spec: spec}
		one.Namespace, one.Name = namespace, name
		all[ReferenceKey(v1alpha1.ScheduleReference{Name: name}, namespace)] = one
	}
	return all
}

func refs(namespace string, names ...string) (all []v1alpha1.ScheduleReference) {
	for _, name := range names {
		all = append(all, v1alpha1.ScheduleReference{Name: name, Namespace: namespace})
	}
	return all
}

// A different source decides each day of this week. 2026-12-21 is a Monday.
func TestPlanPrecedenceWithSharedSchedules(t *testing.T) {
	off := func(from, to string) []v1alpha1.Exception {
		return []v1alpha1.Exception{exception(from, to, false)}
	}
	office := daysAndHours("mon-fri", "9-17")
	office.ExceptionsFrom, office.Exceptions = refs("", "holidays"), off("2026-12-22", "2026-12-24")
	disabled, wrong, chained, lacking := office, office, office, office
	disabled.Enabled, wrong.Timezone, chained.Ref = new(false), "Berlin", &v1alpha1.ScheduleReference{Name: "office"}
	lacking.ExceptionsFrom = refs("", "gone")
	chained.DaysOfWeek, chained.HoursOfDay, chained.Timezone = nil, nil, ""
	all := shared("platform", map[string]v1alpha1.Schedule{
		"office": office, "disabled": disabled, "wrong": wrong, "chained": chained, "lacking": lacking,
		"holidays": {Timezone: "Asia/Tokyo", Exceptions: off("2026-12-21", "2026-12-25")},
		"early":    {Exceptions: off("2026-12-23", "2026-12-24")},
		"late":     {Exceptions: []v1alpha1.Exception{during(exception("2026-12-24", "2026-12-24", true), "10:00", "12:00")}},
	})
	ref := func(name string) v1alpha1.Schedule {
		return v1alpha1.Schedule{Ref: &refs("platform", name)[0], ExceptionsFrom: refs("platform", "early", "late")}
	}
	own := ref("office")
	own.Exceptions = []v1alpha1.Exception{exception("2026-12-25", "2026-12-25", true)}
	missing := ref("office")
	missing.ExceptionsFrom = refs("", "nowhere")
	for _, row := range []struct {
		name, namespace string
		spec            v1alpha1.Schedule
		instant         string
		reason, message string
	}{
		{"in a shared window, in the shared time zone", "team", own, "2026-12-18T15:00:00Z", v1alpha1.InWindowReason,
			"Active until Fri 2026-12-18 18:00 EST (America/New_York): in daysOfWeek mon-fri with hoursOfDay 9-17 (SharedSchedule platform/office)."},
		{"outside the shared windows", "platform", own, "2026-12-19T15:00:00Z", v1alpha1.OutOfWindowReason,
			"Inactive until Thu 2026-12-24 10:00 EST (America/New_York): outside daysOfWeek mon-fri with hoursOfDay 9-17 (SharedSchedule office)."},
		{"the SharedSchedule's exceptionsFrom use its time zone", "team", own, "2026-12-21T05:00:00Z", v1alpha1.ForcedOffReason,
			"Inactive until Thu 2026-12-24 10:00 EST (America/New_York): exceptions[0] forces 2026-12-21 to 2026-12-25 off (SharedSchedule platform/holidays)."},
		{"the SharedSchedule's exceptions win over its exceptionsFrom", "team", own, "2026-12-22T15:00:00Z", v1alpha1.ForcedOffReason,
			"Inactive until Thu 2026-12-24 10:00 EST (America/New_York): exceptions[0] forces 2026-12-22 to 2026-12-24 off (SharedSchedule platform/office)."},
		{"own exceptionsFrom win over the SharedSchedule", "team", own, "2026-12-23T15:00:00Z", v1alpha1.ForcedOffReason,
			"Inactive until Thu 2026-12-24 10:00 EST (America/New_York): exceptions[0] forces 2026-12-23 to 2026-12-24 off (SharedSchedule platform/early)."},
		{"the later entry of exceptionsFrom wins", "team", own, "2026-12-24T16:00:00Z", v1alpha1.ForcedOnReason,
			"Active until Thu 2026-12-24 12:00 EST (America/New_York): exceptions[0] forces 2026-12-24 10:00 to 12:00 on (SharedSchedule platform/late)."},
		{"own exceptions win over all others", "team", own, "2026-12-25T16:00:00Z", v1alpha1.ForcedOnReason,
			"Active until Sat 2026-12-26 00:00 EST (America/New_York): exceptions[0] forces 2026-12-25 on."},
		{"the SharedSchedule is disabled", "team", ref("disabled"), "2026-12-21T15:00:00Z", v1alpha1.DisabledReason,
			"SharedSchedule platform/disabled: spec.enabled is false: its users neither start nor stop Machines, except that a pool wakes. To shut down the Machines of all its users instead, set whenDisabled: Stop in the SharedSchedule"},
		{"the SharedSchedule is missing", "platform", ref("nowhere"), "2026-12-21T15:00:00Z", v1alpha1.ScheduleNotFoundReason,
			"There is no SharedSchedule nowhere in namespace platform: create it, or correct spec.schedule.ref. Existing Machines keep running and no new ones are created"},
		{"the SharedSchedule is in an unwatched namespace", "team", ref("nowhere"), "2026-12-21T15:00:00Z", v1alpha1.ScheduleNotFoundReason,
			"There is no SharedSchedule nowhere in namespace platform, or the manager does not watch that namespace (--namespace): create it, or correct spec.schedule.ref. Existing Machines keep running and no new ones are created"},
		{"an entry of exceptionsFrom is missing", "team", missing, "2026-12-21T15:00:00Z", v1alpha1.ScheduleNotFoundReason,
			"There is no SharedSchedule nowhere in namespace team: create it, or correct spec.schedule.exceptionsFrom[0]. Existing Machines keep running and no new ones are created"},
		{"an entry of the SharedSchedule's exceptionsFrom is missing", "team", ref("lacking"), "2026-12-21T15:00:00Z", v1alpha1.ScheduleNotFoundReason,
			"There is no SharedSchedule gone in namespace platform, or the manager does not watch that namespace (--namespace): create it, or correct " +
				"SharedSchedule platform/lacking: spec.exceptionsFrom[0]. Existing Machines keep running and no new ones are created"},
	} {
		t.Run(row.name, func(t *testing.T) {
			expectReasonAndMessage(t, planned(t, Inputs{Own: row.spec, Namespace: row.namespace, Shared: all}), row.instant, row.reason, row.message)
		})
	}
	until := func(state v1alpha1.OverrideState, end, by string) *v1alpha1.ScheduleOverride {
		return &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: state, Until: metav1.NewTime(at(t, end)), By: by}}
	}
	plan, _ := NewPlan(Inputs{Own: own, Namespace: "team", Shared: all,
		Override: until("Started", "2026-12-18T02:00:00Z", "anna"), SharedOverride: until("Stopped", "2026-12-18T16:00:00Z", "ben")}, root)
	for instant, message := range map[string]string{
		"2026-12-18T01:00:00Z": "Active until Thu 2026-12-17 21:00 EST (America/New_York): started by anna.",
		"2026-12-18T02:00:00Z": "Inactive until Fri 2026-12-18 11:00 EST (America/New_York): stopped by ben (SharedSchedule platform/office).",
	} {
		if is := plan.At(at(t, instant)); is.Message != message {
			t.Errorf("got      %s\nexpected %s", is.Message, message)
		}
	}
	for name, expected := range map[string]string{
		"wrong":   "SharedSchedule platform/wrong: spec.timezone",
		"chained": "SharedSchedule platform/chained: spec.ref",
	} {
		plan, errs := NewPlan(Inputs{Own: ref(name), Namespace: "team", Shared: all}, root)
		if len(errs) != 1 || errs[0].Field != expected || plan.At(at(t, "2026-12-21T15:00:00Z")).Reason != v1alpha1.InvalidSpecReason {
			t.Errorf("%s: got %v, expected an error at %s", name, errs, expected)
		}
	}
}

func TestScheduleWithOnlyDaysOffIsInvalidForItsUsers(t *testing.T) {
	const dayOff = `exceptions: [{from: "2027-12-24", active: false}]`
	lists := shared("team", map[string]v1alpha1.Schedule{
		"holidays": parseSchedule(t, "{"+dayOff+"}"),
		"extra":    parseSchedule(t, `{exceptions: [{from: "2027-12-24", active: true}]}`),
	})

	for spec, want := range map[string]Wants{
		dayOff:                                       Keep,
		`ref: {name: holidays}`:                      Keep,
		`exceptionsFrom: [{name: holidays}]`:         Keep,
		`onDemand: true, ` + dayOff:                  Off,
		`ref: {name: extra}`:                         Off,
		`exceptionsFrom: [{name: extra}], ` + dayOff: Off,
	} {
		for _, subject := range []Subject{ForMachine, ForPool, ForVariable} {
			in := Inputs{Own: parseSchedule(t, "{"+spec+"}"), Subject: subject, Namespace: "team", Shared: lists}
			plan, errs := NewPlan(in, field.NewPath("spec", "schedule"))

			g := NewWithT(t)
			g.Expect(plan.At(at(t, "2027-01-04T12:00:00Z")).Wants).To(Equal(want), spec)
			if want == Keep {
				g.Expect(errs.ToAggregate()).To(MatchError(ContainSubstring("has only days off")))
			}
		}
	}
}
