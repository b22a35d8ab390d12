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

package sizing

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// bookedAt evaluates a ScheduledPool with one Booking.
func bookedAt(sp *v1alpha1.ScheduledPool, b *v1alpha1.Booking, now time.Time) []Source {
	objects := inputs.PoolObjects{ScheduledPool: sp}
	plan, errs := objects.Plan()
	return []Source{SourceOf(objects, plan, errs, now).WithBookings([]*v1alpha1.Booking{b}, now)}
}

func TestDecideKeepsTheEarlyStartOfABookingIfAMoveLosesTheLeadTime(t *testing.T) {
	g := NewWithT(t)
	from := time.Date(2027, time.January, 9, 9, 0, 0, 0, time.UTC)
	b := &v1alpha1.Booking{
		ObjectMeta: metav1.ObjectMeta{Name: "saturday"},
		Spec:       v1alpha1.BookingSpec{From: metav1.NewTime(from), Until: metav1.NewTime(from.Add(time.Hour)), ClusterName: "dev-1"},
	}
	sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "nightly"}, Spec: v1alpha1.ScheduledPoolSpec{
		ClusterName: "dev-1", Selector: &metav1.LabelSelector{}, Schedule: v1alpha1.Schedule{OnDemand: true}, StartEarly: v1alpha1.StartEarlyAuto,
		Inside: &v1alpha1.PoolSize{Replicas: new(int32(3))}, Outside: v1alpha1.PoolSize{Replicas: new(int32(0))},
	}}
	sp.Status.LastStarts = []v1alpha1.MachineStart{{Created: metav1.Unix(60, 0), Ready: metav1.Unix(41*60, 0)}}
	var state State
	replicasAt := func(minutesBefore int) int32 {
		now := from.Add(-time.Duration(minutesBefore) * time.Minute)
		state = decideAndDrain(Input{State: state, Sources: bookedAt(sp, b, now), Now: now, SettlingTime: time.Minute}).State
		return state.Replicas
	}
	g.Expect([]int32{replicasAt(50), replicasAt(40)}).To(Equal([]int32{0, 3}))

	sp.UID = "moved"
	sp.Status.LastStarts = nil
	g.Expect([]int32{replicasAt(30), replicasAt(11), replicasAt(10)}).To(HaveEach(int32(3)))
}

// Release v0.1.4 stores the end of the booked time as the next transition.
func TestDecideContinuesTheStateThatAnEarlierReleaseStoredDuringABooking(t *testing.T) {
	monday := func(hour int) time.Time { return time.Date(2027, time.January, 4, hour, 0, 0, 0, time.UTC) }
	b := &v1alpha1.Booking{ObjectMeta: metav1.ObjectMeta{Name: "night"}, Spec: v1alpha1.BookingSpec{ClusterName: "dev-1", Until: metav1.NewTime(monday(38))}}
	sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "office"}, Spec: v1alpha1.ScheduledPoolSpec{
		ClusterName: "dev-1", Selector: &metav1.LabelSelector{}, Schedule: v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"8-17"}},
		Inside: &v1alpha1.PoolSize{Replicas: new(int32(3))}, Outside: v1alpha1.PoolSize{Replicas: new(int32(0))},
	}}
	for scaledTo, want := range map[int32][]int32{1: {1, 3, 0}, 5: {5, 5, 0}} {
		g := NewWithT(t)
		var state State
		replicasAt := func(hour int) int32 {
			now := monday(hour)
			state = decideAndDrain(Input{State: state, Sources: bookedAt(sp, b, now), Now: now}).State
			return state.Replicas
		}
		g.Expect(replicasAt(17)).To(Equal(int32(3)))
		state.Replicas = scaledTo
		state.seen.Next = nextTransition{At: metav1.NewTime(monday(42))}
		g.Expect([]int32{replicasAt(20), replicasAt(32), replicasAt(42)}).To(Equal(want))
	}
}

func TestDecideWakesButNeverShrinksAPoolWhileAListOfExceptionsIsMissing(t *testing.T) {
	monday := func(hour int) time.Time { return time.Date(2027, time.January, 4, hour, 0, 0, 0, time.UTC) }
	size := func(replicas int32) *v1alpha1.PoolSize { return &v1alpha1.PoolSize{Replicas: &replicas} }
	for name, row := range map[string]struct {
		inside, outside *v1alpha1.PoolSize
		// The list is deleted at the hour deleted. Zero for bookedFrom means no Booking.
		deleted, bookedFrom int
		// want holds the replicas at 07:00, 12:00, 20:00, 22:00, and on Tuesday at 09:00 and 20:00.
		want []int32
	}{
		"both sizes":         {inside: size(3), outside: size(0), deleted: 21, want: []int32{0, 3, 0, 0, 3, 3}},
		"hibernation":        {outside: size(0), deleted: 21, want: []int32{0, 2, 0, 0, 2, 2}},
		"a Booking":          {inside: size(3), outside: size(0), deleted: 21, bookedFrom: 22, want: []int32{0, 3, 0, 3, 3, 3}},
		"deleted by day":     {inside: size(3), outside: size(0), deleted: 13, want: []int32{0, 3, 3, 3, 3, 3}},
		"smaller in windows": {inside: size(0), outside: size(3), deleted: 13, want: []int32{3, 0, 3, 3, 3, 3}},
	} {
		t.Run(name, func(t *testing.T) {
			sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "office"}, Spec: v1alpha1.ScheduledPoolSpec{
				ClusterName: "dev-1", MachineDeployment: "workers", Inside: row.inside, Outside: *row.outside,
				Schedule: v1alpha1.Schedule{
					DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"8-17"}, ExceptionsFrom: []v1alpha1.ScheduleReference{{Name: "holidays"}},
				},
			}}
			var booked []*v1alpha1.Booking
			if row.bookedFrom > 0 {
				spec := v1alpha1.BookingSpec{From: metav1.NewTime(monday(row.bookedFrom)), Until: metav1.NewTime(monday(row.bookedFrom + 1))}
				booked = append(booked, &v1alpha1.Booking{Spec: spec})
			}

			state := State{Replicas: 2}
			replicas := map[int]int32{}
			for hour := range 48 {
				objects := inputs.PoolObjects{ScheduledPool: sp, Shared: schedule.Shared{}}
				if hour < row.deleted {
					objects.Shared[types.NamespacedName{Name: "holidays"}] = &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{UID: "list"}}
				}
				plan, errs := objects.Plan()
				now := monday(hour)
				sources := []Source{SourceOf(objects, plan, errs, now).WithBookings(booked, now)}
				state = decideAndDrain(Input{State: state, Sources: sources, Now: now, SettlingTime: time.Minute}).State
				replicas[hour] = state.Replicas
			}

			got := []int32{replicas[7], replicas[12], replicas[20], replicas[22], replicas[33], replicas[44]}
			NewWithT(t).Expect(got).To(Equal(row.want))
		})
	}
}
