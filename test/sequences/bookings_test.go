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

package sequences

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestPoolRunsUntilTheLastBookingEnds(t *testing.T) {
	s := settled(3, Size{}, hibernation)
	s.waitUntil("19:00:00")
	s.book(0, 0, 3*time.Hour)
	s.book(1, 0, time.Minute)
	s.waitUntil("20:00:00")
	s.book(1, 0, 8*time.Hour)
	s.restore()
	s.cancel(1)
	s.book(1, 2*time.Hour, time.Hour)
	s.waitUntil("08:00:00")
	expectSizes(t, s, "18:00:00 0", "19:00:00 3", "23:00:00 0", "08:00:00 3")
}

func TestBookingWakesAPoolWithoutTheSizeOfAScheduleThatWasJustDeleted(t *testing.T) {
	s := settled(1, Size{}, spec{hours: inTheEvening, outside: exactly(1), drain: drainTimeout})
	s.waitUntil("18:07:00")
	s.apply(write{1, sized(byDay, exactly(3)).withGrace(4 * time.Hour)})
	s.waitUntil("21:59:58")
	s.apply(write{1, gone})
	s.book(0, 0, time.Hour)
	s.waitUntil("22:30:00")
	expectSizes(t, s)
}

func TestEndOfABookingHasTheDrainTimeoutOfTheBookedScheduleAfterARestore(t *testing.T) {
	s := settled(1, Size{}, sized(inTheEvening, exactly(4)), spec{hours: byDay, inside: exactly(1), outside: exactly(1)})
	s.scale(3)
	s.toggleBudget()
	s.book(0, 13*time.Hour, time.Hour)
	s.restoreOldBackup(func() { s.waitUntil("23:00:00") }, 6*time.Hour)
	expectSizes(t, s, "13:00:00 3", "02:00:00 4", "03:10:00 1")
}

func TestBookingThatEndsWhileAScheduleIsDeletedGetsNoGracePeriodFromIt(t *testing.T) {
	patient := sized(byDay, exactly(3)).withGrace(4 * time.Hour)
	s := settled(3, Size{}, patient, sized(byDay, exactly(3)))
	s.waitUntil("18:10:00")
	s.book(0, 0, time.Hour)
	s.apply(write{0, gone})
	s.waitUntil("19:20:00")
	s.apply(write{0, patient})
	s.waitUntil("22:00:00")
	expectSizes(t, s, "19:10:00 0")

	regular, _ := s.withoutBookings()
	regular.withoutStatus = false
	expectSizes(t, regular, "22:00:00 0")
}

func TestOpeningDuringABookingRestoresTheSizeBeforeTheScheduleHasSettled(t *testing.T) {
	s := settled(1, Size{})
	s.apply(write{0, sized(inTheEvening, exactly(4))})
	s.restoreOldBackup(func() { s.waitUntil("17:59:58") }, 0)
	s.book(0, 0, time.Hour)
	s.scale(0)
	expectSizes(t, s, "17:59:58 4", "17:59:58 0", "18:00:00 4")
}

func TestEndOfAPeakDuringABookingKeepsTheReplicasThatTheNightAllows(t *testing.T) {
	s := settled(1, Size{}, hibernationTo(between(0, 2)))
	s.waitUntil("19:00:00")
	s.apply(write{1, peak(hours{19, 20}, 2)})
	s.book(0, 0, 7*time.Hour)
	s.waitUntil("23:00:00")
	trace := verify(t, t, s)
	NewWithT(t).Expect(trace.last().Replicas).To(Equal(int32(2)), trace.String())
}

func TestBookingKeepsManualScalingIfALargerOutsideSizeArrivesWithIt(t *testing.T) {
	s := settled(3, Size{}, spec{hours: byDay, inside: between(2, 5), outside: exactly(0), drain: drainTimeout})
	s.waitUntil("21:00:00")
	s.scale(5)
	s.do("stop the manager").ManagerDown = true
	s.book(0, 0, 3*time.Hour)
	s.apply(write{0, spec{hours: byDay, inside: between(0, 3), outside: between(0, 2)}})
	s.do("start the manager").ManagerDown = false
	s.waitUntil("07:00:00")
	trace := verify(t, t, s)
	NewWithT(t).Expect(trace.last().Replicas).To(Equal(int32(5)), trace.String())
}

func TestStartKeepsManualScalingOnlyUntilItEnds(t *testing.T) {
	s := settled(1, Size{}, spec{hours: inTheEvening, inside: exactly(3), outside: exactly(1)})
	s.scale(4)
	s.waitUntil("15:00:00")
	s.override(0, true, 2*time.Hour)
	s.waitUntil("16:30:00")
	expectSizes(t, s, "13:00:00 4", "17:00:00 1")
}

func TestBookingInsideAWindowKeepsManualScaling(t *testing.T) {
	s := settled(3, Size{}, sized(byDay, exactly(3)), sized(inTheEvening, exactly(1)))
	s.scale(5)
	s.book(0, time.Hour, time.Hour)
	s.waitUntil("16:00:00")
	expectSizes(t, s, "13:00:00 5")
}

func TestBookingKeepsMachinesThatAUserHadAdded(t *testing.T) {
	for _, schedule := range []spec{sized(byDay, exactly(3)), hibernation, hibernation.withNotice()} {
		s := settled(3, Size{}, schedule)
		s.waitUntil("19:00:00")
		s.scale(5)
		s.book(0, time.Hour, time.Hour)
		s.waitUntil("22:00:00")
		s.book(1, 0, time.Hour)
		s.cancel(1)
		expectSizes(t, s, "18:00:00 0", "19:00:00 5")
	}
}

func TestPoolReturnsToItsManualSizeAfterABooking(t *testing.T) {
	for name, row := range map[string]struct {
		act  func(*Sequence)
		want []string
	}{
		"and keeps its own size":      {func(s *Sequence) { s.cancel(0); s.waitUntil("08:00:00") }, []string{"20:30:00 1", "08:00:00 3"}},
		"if the Nodes are idle":       {func(s *Sequence) { s.do("finish all Pods").Busy = false; s.cancel(0) }, []string{"20:00:10 1"}},
		"if its schedule is restored": {func(s *Sequence) { s.restore(); s.wait(time.Hour); s.cancel(0) }, []string{"21:30:00 1"}},
		"unless it is stopped":        {func(s *Sequence) { s.override(0, false, 2*time.Hour) }, []string{"20:30:00 0"}},
		"unless a window has passed":  {func(s *Sequence) { s.waitUntil("19:00:00") }, []string{"19:30:00 0"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(3, Size{}, hibernation.withGracePeriod())
			s.waitUntil("19:00:00")
			s.scale(1)
			s.waitUntil("20:00:00")
			s.book(0, 0, 23*time.Hour)
			row.act(s)
			expectSizes(t, s, append([]string{"18:30:00 0", "19:00:00 1", "20:00:00 3"}, row.want...)...)
		})
	}
}

func TestCancelledBookingGetsTheGracePeriod(t *testing.T) {
	s := settled(3, Size{}, hibernation.withGracePeriod())
	s.book(0, 0, 10*time.Hour)
	s.waitUntil("20:00:00")
	s.cancel(0)
	expectSizes(t, s, "20:30:00 0")
}

func TestRegularTransitionsDuringABookingRestoreTheMinimum(t *testing.T) {
	office := sized(byDay, exactly(3))
	for name, row := range map[string]struct {
		schedule spec
		scaleAt  string
		replicas int32
		want     []string
	}{
		"the closing restores the minimum":    {office, "17:30:00", 1, []string{"17:30:00 1", "18:00:00 3", "18:00:00 0"}},
		"the closing wakes an empty pool":     {office, "17:30:00", 0, []string{"17:30:00 0", "18:00:00 3", "18:00:00 0"}},
		"the opening restores the minimum":    {office, "20:00:00", 1, []string{"20:00:00 1", "08:00:00 3", "18:00:00 0"}},
		"added Machines stay until the end":   {office, "17:30:00", 5, []string{"17:30:00 5", "18:00:00 0"}},
		"a hibernating pool keeps its growth": {hibernation, "17:30:00", 5, []string{"17:30:00 5", "18:00:00 0"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(3, Size{}, row.schedule)
			s.waitUntil("17:00:00")
			s.book(0, 0, 21*time.Hour)
			s.waitUntil(row.scaleAt)
			s.scale(row.replicas)
			s.waitForBookings()
			s.waitUntil("18:00:00")
			expectSizes(t, s, row.want...)
		})
	}
}

func TestStartOfBookedTimeRestoresTheMinimum(t *testing.T) {
	for name, row := range map[string]struct {
		act  func(*Sequence)
		want string
	}{
		"after a start is resumed": {func(s *Sequence) { s.do("resume").overrides[0] = override{} }, "19:00:00 3"},
		"after a start expires":    {func(s *Sequence) { s.waitUntil("20:00:00") }, "20:00:00 3"},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(3, Size{}, sized(byDay, exactly(3)))
			s.override(0, true, 7*time.Hour)
			s.scale(0)
			s.book(0, 0, 21*time.Hour)
			s.waitUntil("19:00:00")
			row.act(s)
			expectSizes(t, s, "13:00:00 0", row.want)
		})
	}
	t.Run("after an edit closes the window", func(t *testing.T) {
		s := settled(3, Size{}, sized(byDay, exactly(3)))
		s.scale(0)
		s.book(0, 0, 21*time.Hour)
		s.apply(write{0, sized(inTheEvening, exactly(3))})
		expectSizes(t, s, "13:00:00 0", "13:01:00 3")
	})
}

func TestOpeningRestoresTheMinimumIfABookingEndsAtTheSameTime(t *testing.T) {
	s := settled(3, Size{}, sized(byDay, exactly(3)))
	s.book(0, 0, 19*time.Hour)
	s.waitUntil("20:00:00")
	s.scale(1)
	s.waitForBookings()
	expectSizes(t, s, "20:00:00 1", "08:00:00 3")
}

func TestBookedPeakRestoresTheOwnSizeWhenItsWindowCloses(t *testing.T) {
	s := settled(4, between(0, 4), peak(byDay, 3))
	s.book(0, 0, 7*time.Hour).bookings[0].byName = true
	s.scale(0)
	s.waitUntil("18:00:00")
	expectSizes(t, s, "12:00:00 4 in 3-4", "13:00:00 0 in 3-4", "18:00:00 4 in 3-4")
}

func TestEndOfABookedPeakKeepsTheReplicasThatADeletedScheduleLeft(t *testing.T) {
	s := newSequence(0, Size{})
	s.apply(write{0, peak(hours{2, 5}, 1)})
	s.waitUntil("13:00:00")
	s.book(0, 0, 3*time.Hour).bookings[0].byName = true
	s.apply(write{1, sized(byDay, exactly(2))})
	s.waitUntil("14:00:00")
	s.apply(write{1, gone})
	s.waitUntil("17:00:00")
	expectSizes(t, s, "13:00:00 1", "13:00:00 2")
}
