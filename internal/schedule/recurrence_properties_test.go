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
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// drawRecurrence returns a valid recurrence that often matches a date near the given time.
func drawRecurrence(t *rapid.T, around time.Time) *v1alpha1.Recurrence {
	date := around.AddDate(0, 0, rapid.IntRange(-2, 2).Draw(t, "days away"))
	positions := func(likely int, limit int32) []int32 {
		return []int32{int32(likely), rapid.Int32Range(1, limit).Draw(t, "position"), rapid.Int32Range(-limit, -1).Draw(t, "position from the end")}
	}
	r := &v1alpha1.Recurrence{Days: genDays().Draw(t, "days")}
	if rapid.Bool().Draw(t, "with months") {
		r.Months = list(strings.ToLower(date.Format("Jan")), rapid.SampledFrom(monthNames[:]).Draw(t, "month"))
	}
	switch rapid.IntRange(0, 4).Draw(t, "kind of rule") {
	case 0:
		r.BusinessDaysOfMonth = append(positions(date.Day()*5/7+1, 23), -1)
	case 1:
		r.DaysOfMonth = positions(date.Day(), 31)
	case 2:
		r.NthOfMonth = positions((date.Day()+6)/7, 5)
	case 3:
		r.EveryWeeks = rapid.Int32Range(1, 4).Draw(t, "weeks")
		r.StartingOn = date.AddDate(0, 0, -rapid.IntRange(0, 90).Draw(t, "days since the first week")).Format(time.DateOnly)
	}
	if len(r.DaysOfMonth)+len(r.BusinessDaysOfMonth) > 0 && rapid.Bool().Draw(t, "default days") {
		r.Days = nil
	}
	return r
}

// addRecurringRules adds repeat and onDayOff to some windows, and adds recurring exceptions.
func addRecurringRules(t *rapid.T, spec *v1alpha1.Schedule, around time.Time) {
	for i := range spec.Windows {
		w := &spec.Windows[i]
		w.OnDayOff = rapid.SampledFrom([]v1alpha1.DayOffPolicy{v1alpha1.DayOffSkip, v1alpha1.DayOffTrim}).Draw(t, "onDayOff")
		if rapid.Bool().Draw(t, "window repeats") {
			w.Days, w.Repeat = nil, drawRecurrence(t, around)
		}
	}
	for range rapid.IntRange(0, 3).Draw(t, "recurring exceptions") {
		e := v1alpha1.Exception{Repeat: drawRecurrence(t, around), Active: new(rapid.Bool().Draw(t, "active"))}
		if rapid.Bool().Draw(t, "timed") {
			optional := rapid.OneOf(genClock(), rapid.Just(""))
			e.Start, e.End = optional.Draw(t, "start"), optional.Draw(t, "end")
		}
		switch rapid.IntRange(0, 3).Draw(t, "limit") {
		case 2:
			e.From = around.Format(time.DateOnly)
		case 3:
			if e.Repeat.EveryWeeks == 0 && around.Year() > calendarCycleYears { // With an end date, the rule must have matched before it.
				e.To = around.Format(time.DateOnly)
			}
		}
		spec.Exceptions = append(spec.Exceptions, e)
	}
	spec.Exceptions = rapid.Permutation(spec.Exceptions).Draw(t, "precedence")
}

// The range includes the end of February and the DST changes of spring. 2000 and 2028 are leap years, and 2100 is not.
func TestPropertyRecurringRulesMatchOracleAcrossLeapDayAndDST(t *testing.T) {
	property.Check(t, func(rt *rapid.T) {
		around := time.Date(rapid.SampledFrom([]int{2028, 2027, 2000, 2100}).Draw(rt, "year"), time.February, 29, 0, 0, 0, 0, time.UTC)
		spec := genSpec(rapid.SampledFrom(oddZones).Draw(rt, "zone"), around).Draw(rt, "spec")
		addRecurringRules(rt, &spec, around)
		plan, o := compiled(t, spec), newOracle(t, Inputs{Own: spec})
		for from, end := around.AddDate(0, 0, -35), around.AddDate(0, 0, 40); from.Before(end); {
			next, ok := plan.Next(from)
			if !ok || next.After(end) {
				next = end
			}
			active := plan.Active(from)
			for instant := next.Add(-time.Second); instant.After(from); instant = instant.Add(-97 * time.Minute) {
				if o.active(instant) != active || o.active(from) != active {
					rt.Fatalf("active is %t from %s to %s, but the oracle disagrees at the start or at %s", active, from, next, instant)
				}
			}
			from = next
		}
	})
}

func TestPropertyKeepTimezoneMatchesOracleInSourceZone(t *testing.T) {
	property.Check(t, func(rt *rapid.T) {
		// In March, clocks in these zones only move forward, so no local time is ambiguous.
		zones := rapid.SampledFrom([]string{"America/New_York", "Europe/London", "Asia/Kathmandu", "Pacific/Kiritimati", "Pacific/Pago_Pago"})
		around := time.Date(2028, time.March, rapid.SampledFrom([]int{1, 12, 26}).Draw(rt, "day"), 0, 0, 0, 0, time.UTC)
		imported, own := hoursIn(zones.Draw(rt, "source"), "mon-sun", "0-23"), hoursIn(zones.Draw(rt, "target"), "mon-sun", "0-23")
		imported.Exceptions = genSpans(around).Draw(rt, "exceptions")
		addRecurringRules(rt, &imported, around)
		own.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "list", KeepTimezone: new(true)}}
		plan := planned(t, Inputs{Own: own, Namespace: "team", Shared: shared("team", map[string]v1alpha1.Schedule{"list": imported})})
		o := newOracle(t, Inputs{Own: imported})
		for instant := around.AddDate(0, 0, -3); instant.Before(around.AddDate(0, 0, 3)); instant = instant.Add(7 * time.Minute) {
			if plan.Active(instant) != o.active(instant) {
				rt.Fatalf("%s: active is %t, but the oracle disagrees", instant, plan.Active(instant))
			}
		}
	})
}
