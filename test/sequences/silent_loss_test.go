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

const isOK, hasFailedWindow = "OK/AtDesiredSize", "Warning/LastWindowFailed"

var atNight = hours{1, 7}

// expectVerdictAt waits until a time of day, checks the guarantees, and compares the verdict of the first ScheduledPool.
func expectVerdictAt(t *testing.T, s *Sequence, timeOfDay, want string) {
	t.Helper()
	s.waitUntil(timeOfDay)
	trace := verify(t, t, s)
	verdict := trace[len(trace)-1].verdicts[0]
	NewWithT(t).Expect(string(verdict.Severity)+"/"+verdict.Reason).To(Equal(want), trace.String())
}

func TestLossOfAllNodesIsAWarningUntilTheNextStart(t *testing.T) {
	s := settled(2, Size{}, sized(atNight, exactly(2)))
	s.waitUntil("01:05:00")
	s.onNode(failNode, 0)
	s.onNode(failNode, 1)
	expectVerdictAt(t, s, "09:00:00", hasFailedWindow)
	expectVerdictAt(t, s, "02:00:00", isOK)
}

func TestLossOfAPeakOutlastsASmallerWindowAndTheRecoveryOfAnOldNode(t *testing.T) {
	s := settled(1, Size{}, spec{hours: byDay, inside: exactly(1), outside: exactly(1)}, spec{hours: hours{1, 6}, inside: exactly(5)})
	s.do("hosts fail").noBoots = true
	expectVerdictAt(t, s, "10:00:00", hasFailedWindow)
	s.onNode(failNode, 0)
	s.wait(time.Minute)
	s.do("all Nodes recover").event = repairNodes
	expectVerdictAt(t, s, "11:00:00", hasFailedWindow)
}

func TestEditAfterAFailedWindowIsARepairOnlyIfThePoolHasTheNodesOfEveryWindow(t *testing.T) {
	for name, outside := range map[string]Size{"both sizes": exactly(1), "a peak": {}} {
		t.Run(name, func(t *testing.T) {
			s := settled(1, Size{}, spec{hours: atNight, inside: exactly(3), outside: outside})
			s.do("hosts fail").noBoots = true
			expectVerdictAt(t, s, "09:00:00", hasFailedWindow)
			s.do("lower the size to 2").schedules[0].inside = exactly(2)
			expectVerdictAt(t, s, "10:00:00", hasFailedWindow)
			s.do("lower the size to 1").schedules[0].inside = exactly(1)
			expectVerdictAt(t, s, "11:00:00", isOK)
		})
	}
}

func TestEditThatClosesAFailingWindowIsNoRepair(t *testing.T) {
	for name, edit := range map[string]func(*Sequence){
		"the peak moves": func(s *Sequence) { s.do("move the peak").schedules[1].hours = hours{19, 21} },
		"the peak stops while another edit settles": func(s *Sequence) {
			s.do("change the grace period").schedules[0].grace = gracePeriod
			s.override(1, false, 15*time.Hour)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(1, Size{}, spec{hours: atNight, inside: exactly(1), outside: exactly(1)}, peak(hours{1, 8}, 3))
			s.do("hosts fail").noBoots = true
			expectVerdictAt(t, s, "02:00:00", "Problem/NodeMissing")
			edit(s)
			expectVerdictAt(t, s, "04:00:00", hasFailedWindow)
		})
	}
}

func TestEditKeepsTheFailedWindowOfASleepingPoolThatLacksItsOwnSize(t *testing.T) {
	s := settled(3, Size{}, spec{hours: atNight, outside: exactly(1)})
	s.do("hosts fail").noBoots = true
	expectVerdictAt(t, s, "09:00:00", hasFailedWindow)
	s.do("change the hours").schedules[0].hours = hours{2, 7}
	expectVerdictAt(t, s, "10:00:00", hasFailedWindow)
}

func TestFailedWindowOutlastsAnUncordonButNotANewNodeAtNight(t *testing.T) {
	s := settled(1, Size{}, spec{hours: atNight, inside: exactly(3), outside: between(0, 2)})
	s.onNode(failNode, 0)
	expectVerdictAt(t, s, "09:00:00", hasFailedWindow)
	s.onNode(cordonNode, 0)
	s.wait(time.Minute)
	s.do("all Nodes recover").event = repairNodes
	expectVerdictAt(t, s, "10:00:00", hasFailedWindow)

	s.scale(1)
	s.wait(time.Hour)
	s.scale(2)
	expectVerdictAt(t, s, "12:00:00", isOK)
}

func TestLossOutsideTheWindowIsAWarningUntilTheNextStart(t *testing.T) {
	for name, inside := range map[string]int32{"no Node stays": 0, "one Node stays": 1} {
		t.Run(name, func(t *testing.T) {
			s := settled(3, Size{}, spec{hours: byDay, inside: exactly(inside), outside: exactly(3), drain: drainTimeout})
			s.do("hosts fail").noBoots = true
			expectVerdictAt(t, s, "10:00:00", hasFailedWindow)
			s.do("hosts boot").noBoots = false
			expectVerdictAt(t, s, "19:00:00", isOK)
		})
	}
}

func TestLossOfAPodToTheDrainTimeoutIsAWarningUntilTheNextStart(t *testing.T) {
	for name, outside := range map[string]int32{"no Node stays": 0, "one Node stays": 1} {
		t.Run(name, func(t *testing.T) {
			s := settled(3, Size{}, spec{hours: byDay, inside: exactly(3), outside: exactly(outside), drain: drainTimeout})
			s.do("block drains").drainsBlocked = true
			expectVerdictAt(t, s, "07:00:00", "Warning/DrainTimedOut")
			expectVerdictAt(t, s, "18:05:00", "Progressing/DrainBlocked")
			s.do("allow drains").drainsBlocked = false
			expectVerdictAt(t, s, "19:00:00", isOK)
		})
	}
}

func TestLossOfAVolumeOutranksTheLossOfAPodOnAnotherHost(t *testing.T) {
	s := settled(2, Size{}, spec{hours: byDay, inside: exactly(2), outside: exactly(0), drain: drainTimeout})
	s.onNode(protectNode, 0)
	s.onNode(attachVolume, 1)
	expectVerdictAt(t, s, "19:00:00", "Warning/VolumeDetachTimedOut")
	expectVerdictAt(t, s, "09:00:00", isOK)
}

func TestLossOfAVolumeEndsWithNodesThatArriveWhileAnEditSettles(t *testing.T) {
	s := settled(2, Size{}, sized(byDay, exactly(2)))
	s.onNode(attachVolume, 0)
	expectVerdictAt(t, s, "19:00:00", "Warning/VolumeDetachTimedOut")
	s.do("open the window").schedules[0].hours = hours{18, 22}
	expectVerdictAt(t, s, "20:00:00", isOK)
}

func TestCordonOrScalingByAUserFailsNoWindow(t *testing.T) {
	for want, act := range map[string]func(*Sequence){
		"Progressing/NodeCordoned": func(s *Sequence) { s.onNode(cordonNode, 0) },
		"Warning/ScaledByOthers":   func(s *Sequence) { s.scale(1) },
	} {
		s := settled(2, Size{}, sized(byDay, exactly(2)))
		act(s)
		expectVerdictAt(t, s, "17:00:00", want)
		expectVerdictAt(t, s, "19:00:00", isOK)
	}
}

func TestMissingNodeOfAScaledDownPoolStaysAProblemIfTheNightNeedsIt(t *testing.T) {
	s := settled(3, Size{}, spec{hours: byDay, inside: exactly(3), outside: between(0, 2)})
	s.scale(1)
	s.onNode(gateNode, 0)
	expectVerdictAt(t, s, "19:00:00", "Problem/NodeMissing")
}

func TestRepairOfAScheduleFailsNoWindowIfOnlyAddedNodesWereMissing(t *testing.T) {
	s := settled(3, Size{}, sized(byDay, exactly(3)))
	s.scale(5)
	s.onNode(failNode, 0)
	s.toggleOverridePermission()
	s.wait(time.Hour)
	s.toggleOverridePermission()
	expectVerdictAt(t, s, "19:00:00", isOK)
}

func TestUnreadableScheduleNeitherEndsAFailingWindowNorHidesIt(t *testing.T) {
	s := settled(1, Size{}, spec{hours: atNight, inside: exactly(3)})
	s.do("hosts fail").noBoots = true
	expectVerdictAt(t, s, "02:00:00", "Problem/NodeMissing")
	s.toggleOverridePermission()
	s.do("change the size").schedules[0].inside = exactly(4) // The edit causes a reconcile.
	s.waitUntil("09:00:00")
	s.toggleOverridePermission()
	expectVerdictAt(t, s, "11:00:00", hasFailedWindow)
}

func TestUnreadableScheduleHidesNoFailingWindowIfThePoolShrinksBeforeItsNextStatus(t *testing.T) {
	s := settled(1, Size{}, spec{hours: atNight, inside: exactly(3), outside: exactly(1)})
	s.lazyStatus = true
	s.do("hosts fail").noBoots = true
	expectVerdictAt(t, s, "02:00:00", "Problem/NodeMissing")
	s.toggleOverridePermission()
	s.waitUntil("09:00:00")
	s.toggleOverridePermission()
	expectVerdictAt(t, s, "11:00:00", hasFailedWindow)
}

func TestLossOfAPodIsReportedAtOnceWhileThePoolIsStillScaling(t *testing.T) {
	s := settled(2, Size{}, spec{hours: byDay, inside: exactly(2), outside: exactly(1), drain: drainTimeout})
	s.do("block drains").drainsBlocked = true
	s.waitUntil("18:05:00")
	s.onNode(failNode, 1)
	expectVerdictAt(t, s, "18:10:00", "Problem/NodeMissing")
}

func TestLossOfAWindowReplacesATimedOutDrainAndOutlastsAPause(t *testing.T) {
	s := settled(3, Size{}, hibernation)
	s.do("block drains").drainsBlocked = true
	s.waitUntil("23:00:00")
	s.toggleManager()
	s.waitUntil("19:00:00")
	s.toggleManager()
	expectVerdictAt(t, s, "20:00:00", hasFailedWindow)
	s.pauseByCommand(0)
	expectVerdictAt(t, s, "21:00:00", hasFailedWindow)
}

func TestLossOfAWindowThatTheManagerMissedIsAWarningUntilTheNextStart(t *testing.T) {
	for name, schedules := range map[string][]spec{
		"both sizes":                {sized(atNight, exactly(2))},
		"hibernation":               {{hours: atNight, outside: exactly(0), drain: drainTimeout}},
		"a peak after a scale-down": {sized(byDay, exactly(2)), sized(atNight, exactly(4))},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(2, Size{}, schedules...)
			s.toggleManager()
			s.waitUntil("07:10:00")
			s.toggleManager()
			expectVerdictAt(t, s, "07:30:00", hasFailedWindow)
			expectVerdictAt(t, s, "02:00:00", isOK)
		})
	}
}

func TestLossDuringAnOutageOfTheManagerIsAWarning(t *testing.T) {
	for name, lose := range map[string]func(*Sequence){
		"a Node fails": func(s *Sequence) {
			s.waitUntil("02:00:00")
			s.toggleManager()
			s.onNode(failNode, 0)
		},
		"a start fails": func(s *Sequence) {
			s.do("hosts fail").noBoots = true
			s.waitUntil("01:05:00")
			s.toggleManager()
		},
		"a Booking passes": func(s *Sequence) {
			s.waitUntil("07:10:00")
			s.book(0, time.Hour, time.Hour)
			s.wait(5 * time.Minute)
			s.toggleManager()
		},
		"a user enlarges the missed window": func(s *Sequence) {
			s.toggleManager()
			s.apply(write{0, sized(atNight, exactly(3))})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(2, Size{}, sized(atNight, exactly(2)))
			lose(s)
			s.waitUntil("09:30:00")
			s.toggleManager()
			expectVerdictAt(t, s, "10:00:00", hasFailedWindow)
		})
	}
}

func TestScheduleThatIsCreatedDuringAnOutageHasMissedNoEarlierWindow(t *testing.T) {
	s := settled(2, between(2, 5), sized(byDay, between(2, 5)))
	s.waitUntil("21:00:00")
	s.book(0, 0, time.Hour)
	s.toggleManager()
	s.wait(25 * time.Hour)
	s.apply(write{1, peak(byDay, 3)})
	s.toggleManager()
	expectVerdictAt(t, s, "23:00:00", isOK)
}

func TestDisablingTheScheduleEndsTheWarningPermanently(t *testing.T) {
	for name, lose := range map[string]func(*Sequence){
		"a failed start":    func(s *Sequence) { s.do("hosts fail").noBoots = true },
		"a timed-out drain": func(s *Sequence) { s.do("block drains").drainsBlocked = true },
	} {
		t.Run(name, func(t *testing.T) {
			nightly := sized(atNight, exactly(2))
			disabled := nightly
			disabled.disabled = true
			s := settled(2, Size{}, nightly)
			lose(s)
			s.waitUntil("09:00:00")
			s.apply(write{0, disabled}, write{0, nightly})
			expectVerdictAt(t, s, "10:00:00", isOK)
		})
	}
}

func TestScheduleThatIsMissingWhileThePoolSleepsIsNoLoss(t *testing.T) {
	s := settled(2, Size{}, spec{shared: true, outside: exactly(0), drain: drainTimeout})
	s.waitUntil("20:00:00")
	s.do("delete the SharedSchedule").sharedHours = hours{}
	s.wait(time.Hour)
	s.do("apply the SharedSchedule").sharedHours = byDay
	expectVerdictAt(t, s, "22:00:00", isOK)
}

func TestWindowThatAUserSkippedIsNoLoss(t *testing.T) {
	nightly := sized(atNight, exactly(2))
	passNight := func(s *Sequence) { s.waitUntil("07:10:00") }
	around := func(toggle func(*Sequence)) func(*Sequence) {
		return func(s *Sequence) {
			toggle(s)
			passNight(s)
			toggle(s)
		}
	}
	duringOutage := func(change func(*Sequence)) func(*Sequence) {
		return func(s *Sequence) {
			s.toggleManager()
			change(s)
			passNight(s)
			s.toggleManager()
		}
	}
	for name, skip := range map[string]func(*Sequence){
		"a pause of the Cluster":  around((*Sequence).toggleClusterPause),
		"a pause of the schedule": around(func(s *Sequence) { s.togglePause(0) }),
		"kubectl 5spot pause": func(s *Sequence) {
			s.pauseByCommand(0)
			passNight(s)
			s.togglePause(0)
		},
		"a disabled schedule": around(func(s *Sequence) {
			toggled := s.setup().schedules[0]
			toggled.disabled = !toggled.disabled
			s.apply(write{0, toggled})
		}),
		"a stop":    duringOutage(func(s *Sequence) { s.override(0, false, 18*time.Hour) }),
		"an edit":   duringOutage(func(s *Sequence) { s.apply(write{0, sized(byDay, exactly(2))}) }),
		"a restore": func(s *Sequence) { s.restoreOldBackup(func() { passNight(s) }, time.Minute) },
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(2, Size{}, nightly)
			skip(s)
			expectVerdictAt(t, s, "07:30:00", isOK)
		})
	}
}
