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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestPlanWhileDisabledMissingOrReclaimed(t *testing.T) {
	noon := time.Date(2026, 1, 5, 12, 0, 0, 0, time.UTC)
	night := noon.Add(10 * time.Hour)
	office := v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}}
	ref, withHolidays := v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "office"}}, office
	withHolidays.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "holidays"}}
	disabled := func(s v1alpha1.Schedule) v1alpha1.Schedule {
		s.Enabled = new(false)
		return s
	}
	stops := func(s v1alpha1.Schedule) v1alpha1.Schedule {
		s.WhenDisabled = v1alpha1.WhenDisabledStop
		return s
	}
	shared := func(s v1alpha1.Schedule) Shared { return Shared{{Name: "office"}: {Spec: s}} }
	overridden := func(state v1alpha1.OverrideState, until time.Time) *v1alpha1.ScheduleOverride {
		return &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: state, Until: metav1.NewTime(until)}}
	}
	start, stop := overridden(v1alpha1.OverrideStarted, night), overridden(v1alpha1.OverrideStopped, night)
	reclaim, kill := overridden(v1alpha1.OverrideReclaimed, time.Time{}), &State{Wants: Gone, Reason: v1alpha1.KillSwitchReason}
	const stopped, notFound = v1alpha1.StoppedWhileDisabledReason, v1alpha1.ScheduleNotFoundReason

	for _, row := range []struct {
		name   string
		in     Inputs
		at     time.Time
		wants  Wants
		reason string
	}{
		{"Stop has no effect while enabled", Inputs{Own: stops(office)}, noon, On, v1alpha1.InWindowReason},
		{"Stop ignores a start override", Inputs{Own: stops(disabled(office)), Override: start}, noon, Off, stopped},
		{"Stop governs only its own schedule", Inputs{Own: stops(ref), Shared: shared(disabled(office))}, noon, Keep, v1alpha1.DisabledReason},
		{"shared Stop wins over own Keep", Inputs{Own: disabled(ref), Shared: shared(stops(disabled(office)))}, noon, Off, stopped},
		{"own Stop wins over shared Keep", Inputs{Own: stops(disabled(ref)), Shared: shared(disabled(office))}, noon, Off, stopped},
		{"Stop works without the SharedSchedule", Inputs{Own: stops(disabled(ref))}, noon, Off, stopped},
		{"Stop yields to an invalid timeout", Inputs{Own: stops(disabled(office)), Halt: Invalid()}, noon, Keep, v1alpha1.InvalidSpecReason},

		{"missing ref, started", Inputs{Own: ref, Override: start}, noon, On, v1alpha1.OverriddenOnReason},
		{"missing ref, override expired", Inputs{Own: ref, Override: start, MissingExceptions: CloseWindows}, night, Keep, notFound},
		{"missing list, stopped", Inputs{Own: withHolidays, Override: stop}, noon, Off, v1alpha1.OverriddenOffReason},
		{"missing list, windows open", Inputs{Own: withHolidays, MissingExceptions: TrackWindows}, noon, On, notFound},
		{"missing ref starts nothing", Inputs{Own: ref, MissingExceptions: TrackWindows}, noon, Keep, notFound},
		{"missing list, windows close", Inputs{Own: ref, Shared: shared(withHolidays), MissingExceptions: CloseWindows}, night, Off, notFound},
		{"missing list, windows tracked", Inputs{Own: withHolidays, MissingExceptions: TrackWindows}, night, Keep, notFound},
		{"missing list, windows ignored", Inputs{Own: withHolidays}, night, Keep, notFound},

		{"reclaim does not expire", Inputs{Own: office, Override: reclaim}, noon.AddDate(10, 0, 0), Gone, v1alpha1.ReclaimedReason},
		{"reclaim with an end", Inputs{Own: office, Override: overridden(v1alpha1.OverrideReclaimed, noon)}, noon, On, v1alpha1.InWindowReason},
		{"reclaim while disabled", Inputs{Own: disabled(office), Override: reclaim}, noon, Gone, v1alpha1.ReclaimedReason},
		{"reclaim while invalid", Inputs{Own: office, Halt: Invalid(), Override: reclaim}, noon, Gone, v1alpha1.ReclaimedReason},
		{"reclaim yields to killSwitch", Inputs{Own: office, Halt: kill, Override: reclaim}, noon, Gone, v1alpha1.KillSwitchReason},
		{"reclaim is not inherited", Inputs{Own: ref, Shared: shared(office), SharedOverride: reclaim}, noon, On, v1alpha1.InWindowReason},
	} {
		t.Run(row.name, func(t *testing.T) {
			plan, errs := NewPlan(row.in, field.NewPath("spec"))
			if got := plan.At(row.at); len(errs) > 0 || got.Wants != row.wants || got.Reason != row.reason {
				t.Errorf("got %+v and errors %v, expected %d and %s", got, errs, row.wants, row.reason)
			}
		})
	}
}
