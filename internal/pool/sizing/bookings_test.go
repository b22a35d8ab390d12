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

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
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
		state = Decide(Input{State: state, Sources: bookedAt(sp, b, now), Now: now, SettlingTime: time.Minute}).State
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
			state = Decide(Input{State: state, Sources: bookedAt(sp, b, now), Now: now}).State
			return state.Replicas
		}
		g.Expect(replicasAt(17)).To(Equal(int32(3)))
		state.Replicas = scaledTo
		state.seen.Next = nextTransition{At: metav1.NewTime(monday(42))}
		g.Expect([]int32{replicasAt(20), replicasAt(32), replicasAt(42)}).To(Equal(want))
	}
}
