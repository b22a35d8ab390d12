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
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// The schedules of the examples. Every sequence starts at noon.
var (
	byDay, inTheEvening = allHours[0], allHours[1]

	hibernation = spec{hours: byDay, outside: exactly(0), drain: drainTimeout}
	gone        = spec{}
)

func sized(h hours, inside Size) spec {
	return spec{hours: h, inside: inside, outside: exactly(0), drain: drainTimeout}
}

func (s spec) withGracePeriod() spec {
	s.grace = gracePeriod
	s.whenIdle = true
	return s
}

// settled returns a sequence in which the pool has had the given schedules for an hour.
func settled(replicas int32, bounds Size, schedules ...spec) *Sequence {
	s := newSequence(replicas, bounds)
	for slot, one := range schedules {
		s.apply(write{slot, one})
	}
	s.waitUntil("13:00:00")
	return s
}

func (s *Sequence) waitUntil(timeOfDay string) {
	t, err := time.Parse(time.DateTime, s.setup().Now.Format("2006-01-02 ")+timeOfDay)
	utilruntime.Must(err)
	s.wait((t.Sub(s.setup().Now) + 24*time.Hour) % (24 * time.Hour))
}

// expectSizes waits for another hour and checks the guarantees. want lists each change of the pool's size as "TIME
// SIZE". It returns the reasons of all Warning Events.
func expectSizes(t *testing.T, s *Sequence, want ...string) (warnings []string) {
	t.Helper()
	s.wait(time.Hour)
	trace := verify(t, t, s)
	var changes []string
	for i, m := range trace[1:] {
		if warnings = append(warnings, m.Warnings...); m.size() != trace[i].size() {
			changes = append(changes, m.Now.Format("15:04:05 ")+m.size())
		}
	}
	NewWithT(t).Expect(changes).To(Equal(want), trace.String())
	return warnings
}

func TestPoolKeepsItsMachinesIfTheInactiveScheduleArrivesFirst(t *testing.T) {
	expectSizes(t, settled(3, Size{}, sized(inTheEvening, exactly(6)), sized(byDay, exactly(3))))
}

func TestPoolKeepsItsMachinesWhileItsSchedulesChange(t *testing.T) {
	large, small := sized(byDay, exactly(3)), sized(byDay, exactly(1))
	disabled := func(s spec) spec { s.disabled = true; return s }
	for name, change := range map[string]func(*Sequence){
		"both are deleted":          func(s *Sequence) { s.apply(write{0, gone}, write{1, gone}) },
		"both are disabled":         func(s *Sequence) { s.apply(write{0, disabled(large)}, write{1, disabled(small)}) },
		"both are restored":         (*Sequence).restore,
		"the larger one is renamed": func(s *Sequence) { s.apply(write{0, gone}, write{2, large}) },
		"the smaller one is stopped before a mistake is reverted": func(s *Sequence) {
			s.apply(write{0, small})
			s.override(1, false, time.Hour)
			s.apply(write{0, large})
		},
		"the smaller one is stopped during the rename": func(s *Sequence) {
			s.apply(write{0, gone})
			s.override(1, false, time.Hour)
			s.apply(write{2, large})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(3, Size{}, large, small)
			change(s)
			expectSizes(t, s)
		})
	}
}

func TestPoolKeepsItsMachinesIfTheNextShiftIsRenamedAtTheTransition(t *testing.T) {
	late := sized(inTheEvening, exactly(3))
	s := settled(3, Size{}, sized(byDay, exactly(3)), late)
	s.waitUntil("17:59:58")
	s.apply(write{1, gone}, write{2, late})
	expectSizes(t, s)
}

func TestDeletedScheduleShrinksThePoolAfterTheSettlingTimeAndItsGracePeriod(t *testing.T) {
	s := settled(4, Size{}, sized(byDay, exactly(4)).withGracePeriod(), sized(byDay, exactly(1)))
	s.apply(write{0, gone})
	s.toggleManager()
	s.toggleManager()
	s.waitUntil("18:00:00")
	expectSizes(t, s, "13:31:00 1", "18:00:00 0")
}

func TestGrowthOverridesAndTransitionsDoNotWaitForTheSettlingTime(t *testing.T) {
	s := settled(1, Size{})
	s.apply(write{0, sized(byDay, exactly(3))})
	s.override(0, false, time.Hour)
	s.waitUntil("17:59:50")
	s.apply(write{0, sized(byDay, exactly(4))})
	expectSizes(t, s, "13:00:00 3", "13:00:03 0", "14:00:03 3", "17:59:50 4", "18:00:00 0")
}

func TestHibernatedPoolStaysAtZeroWhileItsScheduleIsRenamed(t *testing.T) {
	s := settled(2, Size{}, hibernation)
	s.waitUntil("23:00:00")
	s.apply(write{0, gone}, write{1, hibernation})
	s.waitUntil("08:00:00")
	expectSizes(t, s, "18:00:00 0", "08:00:00 2")
}

func TestOwnSizeReturnsWhenASupersedingScheduleIsDeleted(t *testing.T) {
	s := settled(3, Size{}, hibernation, sized(inTheEvening, exactly(6)))
	s.apply(write{1, gone})
	NewWithT(t).Expect(expectSizes(t, s, "12:01:03 0", "13:01:00 3")).To(ContainElement(pool.HibernationSupersededReason))
}

func TestScheduleWithoutOutsideOnlyRaisesThePool(t *testing.T) {
	s := settled(3, Size{}, hibernation, spec{hours: hours{15, 16}, inside: exactly(6)}, spec{hours: hours{20, 21}, inside: exactly(2)})
	s.waitUntil("08:00:00")
	NewWithT(t).Expect(expectSizes(t, s, "15:00:00 6", "16:00:00 3", "18:00:00 0", "20:00:00 2", "21:00:00 0", "08:00:00 3")).To(BeEmpty())
}

func TestWakingKeepsTheReplicasAndTheMaximumThatAUserRaisedAtNight(t *testing.T) {
	s := settled(1, between(1, 2), hibernation)
	s.waitUntil("23:00:00")
	s.do("raise the maximum").maximum = exactly(9)
	s.scale(3)
	s.waitUntil("08:00:00")
	expectSizes(t, s, "18:00:00 0 in 0-0", "23:00:00 0 in 0-9", "23:00:00 3 in 0-9", "08:00:00 3 in 1-9")
}

func TestDeletingTheLastScheduleRestoresTheBoundsAndKeepsTheReplicas(t *testing.T) {
	s := settled(1, between(1, 2), sized(byDay, between(3, 6)))
	s.apply(write{0, gone})
	NewWithT(t).Expect(expectSizes(t, s, "12:00:00 3 in 3-6", "13:01:00 3 in 1-2")).To(ConsistOf(pool.AboveMaximumEvent))
}

func TestPoolThatLosesItsSchedulesReturnsToItsSizeFromBeforeTheyLoweredIt(t *testing.T) {
	office := sized(byDay, exactly(3))
	for name, row := range map[string]struct {
		replicas  int32
		bounds    Size
		schedules []spec
		// lateEdit is applied to the first schedule at 21:30, unless it is empty. All schedules are deleted at 22:30.
		lateEdit spec
		want     string
	}{
		"one schedule":                      {schedules: []spec{office}, want: "3"},
		"a peak that has not begun":         {schedules: []spec{office, peak(hours{9, 10}, 6)}, want: "3"},
		"a peak within the window":          {schedules: []spec{office, peak(hours{14, 15}, 6)}, want: "3"},
		"a peak that outlasts the window":   {schedules: []spec{peak(hours{8, 20}, 6), office}, want: "3"},
		"a peak at night":                   {schedules: []spec{office, peak(hours{20, 21}, 6)}, want: "3"},
		"a smaller window that opens first": {schedules: []spec{office, sized(hours{6, 7}, exactly(1))}, want: "3"},
		"a smaller window at night":         {schedules: []spec{office, sized(hours{20, 21}, exactly(1))}, want: "3"},
		"a smaller window that lasts":       {schedules: []spec{office, sized(hours{8, 23}, exactly(1))}, want: "3"},
		"a window that lowers the pool":     {schedules: []spec{{hours: hours{20, 23}, inside: exactly(0), outside: exactly(3)}}, want: "3"},
		"a superseded hibernation":          {schedules: []spec{office, hibernation}, want: "3"},
		"a schedule that never opened":      {replicas: 2, schedules: []spec{sized(hours{6, 7}, exactly(6))}, want: "2"},
		"a larger size that never applied":  {schedules: []spec{office}, lateEdit: sized(byDay, exactly(6)), want: "3"},
		"more replicas before the schedule": {replicas: 5, schedules: []spec{office}, want: "3"},
		"a lower maximum of the pool":       {replicas: 1, bounds: between(1, 2), schedules: []spec{office}, want: "2 in 1-2"},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(row.replicas, row.bounds, row.schedules...)
			s.waitUntil("21:30:00")
			if row.lateEdit.exists() {
				s.apply(write{0, row.lateEdit})
			}

			s.waitUntil("22:30:00")
			for slot := range row.schedules {
				s.apply(write{slot, gone})
			}
			s.wait(time.Hour)

			trace := verify(t, t, s)
			NewWithT(t).Expect(trace.last().size()).To(Equal(row.want), trace.String())
		})
	}
}

func TestStopRemovesMachinesThatWereAddedAtNightButARestoreDoesNot(t *testing.T) {
	s := settled(3, Size{}, sized(byDay, exactly(3)))
	s.waitUntil("20:00:00")
	s.scale(2)
	s.wait(time.Hour)
	s.override(0, false, 2*time.Hour)
	s.scale(1)
	s.restore()
	s.waitUntil("08:00:00")
	expectSizes(t, s, "18:00:00 0", "20:00:00 2", "21:00:00 0", "21:00:00 1", "08:00:00 3")
}

func TestMaximumIsHeldUntilTheFirstNodesAreReadyOrTheDeadlinePasses(t *testing.T) {
	for boot, end := range map[time.Duration]string{5 * time.Minute: "18:05:00", time.Hour: "18:20:00"} {
		s := settled(0, Size{}, sized(inTheEvening, between(2, 5)))
		s.do("keep hosts from booting").noBoots = true
		s.wait(5*time.Hour + boot)
		s.do("let hosts boot").noBoots = false
		expectSizes(t, s, "18:00:00 2 in 2-2", end+" 2 in 2-5")
	}
}

func TestPauseKeepsNodesClosedDuringTheGracePeriod(t *testing.T) {
	s := settled(3, Size{}, hibernation.withGracePeriod())
	s.waitUntil("18:05:00")
	s.togglePause(0)
	s.wait(time.Hour)
	trace := verify(t, t, s)
	NewWithT(t).Expect(trace[len(trace)-1].ClosedNodes).To(BeEquivalentTo(3))
}

func TestGracePeriodStartsAgainAfterAMissingSharedScheduleReopenedTheNodes(t *testing.T) {
	s := settled(3, Size{}, spec{shared: true, outside: exactly(0)}.withGracePeriod())
	s.waitUntil("18:05:00")
	s.do("delete the SharedSchedule").sharedHours = hours{}
	s.wait(time.Hour)
	s.do("apply the SharedSchedule").sharedHours = byDay
	expectSizes(t, s, "19:35:00 0")
}

func TestExpiryOfAStartDoesNotApplyAnUnsettledEdit(t *testing.T) {
	s := settled(3, Size{}, sized(byDay, exactly(3)))
	s.override(0, true, time.Hour)
	s.waitUntil("13:59:58")
	s.apply(write{0, sized(inTheEvening, exactly(3))}, write{1, sized(byDay, exactly(3))})
	expectSizes(t, s)
}

func TestOverrideDoesNotApplyTheUnsettledEditOfAnotherStoppedSchedule(t *testing.T) {
	for name, change := range map[string]func(*Sequence){
		"stop":   func(s *Sequence) { s.override(1, false, time.Hour) },
		"resume": func(s *Sequence) { s.do("resume ScheduledPool c").overrides[2] = override{} },
	} {
		t.Run(name, func(t *testing.T) {
			stopped := spec{hours: byDay, inside: exactly(4), outside: exactly(3)}
			s := settled(4, Size{}, stopped, sized(byDay, exactly(1)), sized(inTheEvening, exactly(1)))
			s.override(0, false, 4*time.Hour)
			s.override(2, true, 4*time.Hour)
			s.waitUntil("14:00:00")
			s.apply(write{0, sized(byDay, exactly(4))})
			change(s)
			s.apply(write{0, stopped})
			expectSizes(t, s, "13:00:00 3")
		})
	}
}

func TestOwnReplicasReturnWithinTheUnchangedBoundsOfARaisingSchedule(t *testing.T) {
	s := settled(3, between(0, 4), spec{hours: byDay, inside: between(2, 5)}, sized(hours{11, 12}, exactly(1)))
	s.waitUntil("09:00:00")
	s.apply(write{1, gone})
	expectSizes(t, s, "12:00:00 3 in 2-5", "18:00:00 0 in 0-0", "08:00:00 2 in 2-5", "09:01:00 3 in 2-5")
}

func TestScheduleWithBothSizesReplacesOwnReplicasAboveTheBoundsOfARaisedPool(t *testing.T) {
	s := settled(4, between(1, 3), spec{hours: byDay, inside: exactly(3)})
	s.apply(write{1, sized(byDay, exactly(3))})
	expectSizes(t, s, "12:00:00 4 in 3-3", "13:01:00 3 in 3-3")
}

func TestScheduleThatIsReplacedBeforeItSettlesStillGivesItsGracePeriod(t *testing.T) {
	s := newSequence(2, Size{})
	s.apply(write{0, sized(byDay, between(0, 3)).withGracePeriod()}, write{0, gone}, write{1, sized(byDay, exactly(1))})
	expectSizes(t, s, "12:31:06 1")
}

func TestEndOfARaisingWindowOverridesManualScaling(t *testing.T) {
	s := settled(3, Size{}, peak(byDay, 10))
	s.scale(11)
	s.waitUntil("18:00:00")
	expectSizes(t, s, "12:00:00 10", "13:00:00 11", "18:00:00 3")
}

func TestOpeningOfARaisingWindowKeepsManualScaling(t *testing.T) {
	for _, first := range []spec{peak(byDay, 4), sized(byDay, exactly(4))} {
		s := settled(3, Size{}, first, peak(hours{14, 16}, 5))
		s.scale(7)
		s.waitUntil("16:00:00")
		expectSizes(t, s, "12:00:00 4", "13:00:00 7", "16:00:00 4")
	}
}

func TestRaisedSizeKeepsTheMachinesThatAUserAdded(t *testing.T) {
	for name, row := range map[string]struct {
		at            string
		before, after spec
		want          string
	}{
		"outside of a sleeping pool": {"22:00:00", hibernation, hibernationTo(exactly(2)), "8"},
		"inside by day":              {"14:00:00", sized(byDay, exactly(3)), sized(byDay, exactly(4)), "8"},
		"the maximum":                {"14:00:00", sized(byDay, between(2, 5)), sized(byDay, between(1, 6)), "8 in 1-6"},
	} {
		t.Run(name, func(t *testing.T) {
			for _, takeOver := range []bool{false, true} {
				s := newSequence(6, Size{})
				s.Actions[0].takeOver = takeOver
				s.apply(write{0, row.before})
				s.waitUntil(row.at)
				s.scale(8)
				s.wait(time.Hour)
				s.apply(write{0, row.after})
				s.wait(time.Hour)
				trace := verify(t, t, s)
				NewWithT(t).Expect(trace.last().size()).To(Equal(row.want), trace.String())
			}
		})
	}
}

func TestSizeOfAToolReplacesManualScalingWhenTheRaisingWindowEnds(t *testing.T) {
	s := newSequence(1, Size{})
	s.Actions[0].takeOver = true
	s.apply(write{0, peak(byDay, 4)})
	s.waitUntil("13:00:00")
	s.scale(0)
	s.waitUntil("14:00:00")
	s.applySize(exactly(2))
	s.waitUntil("18:00:00")
	expectSizes(t, s, "12:00:00 4", "13:00:00 0", "18:00:00 2")
}

func TestReleaseOfARaisedPoolWarnsThatItsOwnSizeIsForgotten(t *testing.T) {
	s := settled(3, Size{}, peak(byDay, 10))
	s.apply(write{0, gone})
	NewWithT(t).Expect(expectSizes(t, s, "12:00:00 10")).To(ConsistOf(pool.NoSizeToRestoreReason))
}

func TestPoolGrowsButDoesNotShrinkWhileAnotherScheduleIsInvalid(t *testing.T) {
	for _, valid := range []spec{sized(byDay, exactly(10)), hibernation} {
		s := settled(10, Size{}, valid, spec{shared: true, inside: exactly(2)})
		s.waitUntil("20:00:00")
		s.do("delete the SharedSchedule").sharedHours = hours{}
		s.waitUntil("19:00:00")
		trace := verify(t, t, s)
		NewWithT(t).Expect(trace[len(trace)-1].Scheduled).To(Equal(sizing.InvalidScheduleReason))
		s.do("apply the SharedSchedule").sharedHours = byDay
		expectSizes(t, s, "18:00:00 0", "08:00:00 10", "19:01:00 0")
	}
}

func TestPoolDoesNotShrinkWhileItsBookingsOrOverridesAreUnreadable(t *testing.T) {
	for name, row := range map[string]struct{ keepRunning, togglePermission func(*Sequence) }{
		"a Booking":   {func(s *Sequence) { s.book(0, 0, 8*time.Hour) }, (*Sequence).toggleBookingPermission},
		"an override": {func(s *Sequence) { s.override(0, true, 8*time.Hour) }, (*Sequence).toggleOverridePermission},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(3, Size{}, hibernation)
			row.keepRunning(s)
			row.togglePermission(s)
			s.waitUntil("20:00:00")
			row.togglePermission(s)
			s.waitUntil("21:00:00")
			expectSizes(t, s, "21:00:00 0")
		})
	}
}

func TestUnreadableOverrideOfADisabledScheduleDelaysNoScaleDown(t *testing.T) {
	disabled := sized(byDay, exactly(3))
	disabled.disabled = true
	s := settled(3, Size{}, disabled)
	s.apply(write{variableSlot, spec{hours: byDay, inside: exactly(3), outside: exactly(1)}})
	s.toggleOverridePermission()
	s.waitUntil("19:00:00")
	expectSizes(t, s, "18:00:00 1")
}

func TestCopyOfAHibernatedPoolKeepsItsSize(t *testing.T) {
	s := settled(8, between(5, 30), hibernation)
	s.waitUntil("20:00:00")
	s.do("copy the pool").event = copyPool
	expectSizes(t, s, "18:00:00 0 in 0-0")
}

func TestReplacedPoolGetsItsScheduledSizeBackAtOnce(t *testing.T) {
	s := settled(3, Size{}, sized(byDay, exactly(3)))
	s.do("replace the pool").event = replacePool
	NewWithT(t).Expect(expectSizes(t, s)).To(BeEmpty())
}

func TestReplacedPoolReportsItsLostSizeUntilAUserScalesIt(t *testing.T) {
	for _, at := range []string{"14:00:00", "20:00:00"} {
		s := settled(3, Size{}, hibernation)
		s.waitUntil(at)
		s.do("replace the pool").event = replacePool
		s.waitUntil("09:00:00")
		s.scale(3)
		trace := verify(t, t, s)
		NewWithT(t).Expect([]string{trace[len(trace)-2].risk, trace[len(trace)-1].risk}).To(Equal([]string{pool.NoSizeToRestoreReason, ""}))
	}
}

func TestPoolWhoseOwnSizeIsZeroIsAtItsSize(t *testing.T) {
	s := settled(0, Size{}, hibernation)
	s.waitUntil("19:00:00")
	s.book(0, 0, time.Hour)
	s.waitUntil("09:00:00")
	g := NewWithT(t)
	g.Expect(expectSizes(t, s)).To(BeEmpty())
	g.Expect(verify(t, t, s)[1:]).To(HaveEach(HaveField("Ready", ContainElement("True/AtDesiredSize"))))
}

func TestPoolWakesIfItsScheduleLosesItsInsideSizeAtNight(t *testing.T) {
	s := settled(3, Size{}, sized(byDay, exactly(3)))
	s.waitUntil("20:00:00")
	s.apply(write{0, hibernation})
	s.waitUntil("09:00:00")
	NewWithT(t).Expect(expectSizes(t, s, "18:00:00 0", "08:00:00 3")).To(BeEmpty())
}
