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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// bookingMonday is the start of a week in UTC.
var bookingMonday = time.Date(2027, time.January, 4, 0, 0, 0, 0, time.UTC)

func hourOfWeek(hour int) time.Time { return bookingMonday.Add(time.Duration(hour) * time.Hour) }

func bookingOfHours(name string, from, until int) *v1alpha1.Booking {
	return &v1alpha1.Booking{
		ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec:       v1alpha1.BookingSpec{From: metav1.NewTime(hourOfWeek(from)), Until: metav1.NewTime(hourOfWeek(until)), By: "anna"},
	}
}

func TestPlanWithBookingsIsActiveInTheUnionOfAllWindows(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		early := rapid.IntRange(0, 3).Draw(t, "early")
		stoppedUntil := rapid.IntRange(0, 30).Draw(t, "stopped until")
		in := Inputs{
			Own:      v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9-16"}},
			Early:    time.Duration(early) * time.Hour,
			Override: &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(hourOfWeek(stoppedUntil))}},
		}
		var open [200]bool
		for hour := range open {
			open[hour] = hour%24 >= 9 && hour%24 <= 16
		}
		for range rapid.IntRange(1, 6).Draw(t, "Bookings") {
			from := rapid.IntRange(0, 72).Draw(t, "from")
			until := from + rapid.IntRange(1, 30).Draw(t, "length")
			b := bookingOfHours("any", from, until)
			if from == 0 {
				b.Spec.From = metav1.Time{}
			}
			in.Bookings = append(in.Bookings, b)
			for hour := from; hour < until; hour++ {
				open[hour] = true
			}
		}
		isActive := func(hour int) bool { return hour >= stoppedUntil && slices.Contains(open[hour:hour+early+1], true) }

		plan, _ := NewPlan(in, nil)
		var since time.Time
		for hour := range 120 {
			if isActive(hour) != isActive(hour-1) {
				since = hourOfWeek(hour)
			}
			next := hour
			for isActive(next) == isActive(hour) {
				next++
			}
			state := plan.At(hourOfWeek(hour))
			if (state.Wants == On) != isActive(hour) || !state.Since.Equal(since) || !state.Until.Equal(hourOfWeek(next)) {
				t.Fatalf("hour %d: got %+v, want active %t from %s until hour %d", hour, state, isActive(hour), since, next)
			}
		}
	})
}

func TestPlanNamesTheLongestBookingOutsideRegularWindows(t *testing.T) {
	g := NewWithT(t)
	in := Inputs{
		Own: v1alpha1.Schedule{
			DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-16"},
			Exceptions: []v1alpha1.Exception{{From: "2027-01-05", To: "2027-01-05", Active: new(false)}},
		},
		Early:    time.Hour,
		Bookings: []*v1alpha1.Booking{bookingOfHours("ci", 15, 19), bookingOfHours("late", 18, 22), bookingOfHours("holiday", 34, 36)},
	}
	plan, errs := NewPlan(in, nil)
	g.Expect(errs).To(BeEmpty())
	for hour, want := range map[int]string{
		16: "InWindow Active until Mon 2027-01-04 22:00 UTC: in daysOfWeek",
		17: "Booked Active until Mon 2027-01-04 22:00 UTC: Booking ci by anna.",
		18: "Booked Active until Mon 2027-01-04 22:00 UTC: Booking late by anna.",
		33: "StartingEarly Active until Tue 2027-01-05 12:00 UTC",
		34: "Booked Active until Tue 2027-01-05 12:00 UTC: Booking holiday by anna.",
		36: "ForcedOffByException",
	} {
		state := plan.At(hourOfWeek(hour))
		g.Expect(state.Reason + " " + state.Message).To(HavePrefix(want))
	}
	g.Expect(plan.At(hourOfWeek(33)).Opens).To(Equal(hourOfWeek(34)))

	in.Own.Enabled = new(false)
	disabled, _ := NewPlan(in, nil)
	g.Expect(disabled.WithBookings(in.Bookings).Active(hourOfWeek(18))).To(BeFalse())
}

func TestPlanStartsButDoesNotStopOnScheduleWhileBookingsAreUnreadable(t *testing.T) {
	plan, _ := NewPlan(Inputs{
		Own:                v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-16"}},
		Override:           &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(hourOfWeek(5))}},
		UnreadableBookings: "Bookings cannot be read",
	}, nil)
	for hour, want := range map[int]Wants{4: Off, 8: Keep, 9: On, 17: Keep} {
		NewWithT(t).Expect(plan.At(hourOfWeek(hour)).Wants).To(Equal(want), "hour %d", hour)
	}
}
