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
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func (s spec) withGrace(period time.Duration) spec {
	s.grace = period
	return s
}

// peak returns a schedule without an outside size, which only raises the pool.
func peak(h hours, replicas int32) spec { return spec{hours: h, inside: exactly(replicas)} }

// expectHosts waits until 23:30, checks the guarantees, and returns the last moment. want lists each change of the
// number of hosts as "TIME HOSTS".
func expectHosts(t *testing.T, s *Sequence, want ...string) Moment {
	t.Helper()
	s.waitUntil("23:30:00")
	trace := verify(t, t, s)
	var changes []string
	for i, m := range trace[1:] {
		if m.Hosts != trace[i].Hosts {
			changes = append(changes, fmt.Sprint(m.Now.Format("15:04 "), m.Hosts))
		}
	}
	NewWithT(t).Expect(changes).To(Equal(want), trace.String())
	return trace[len(trace)-1]
}

func TestLaterTransitionsDoNotMoveAGracePeriod(t *testing.T) {
	s := settled(10, Size{}, hibernation.withGrace(4*time.Hour), peak(hours{21, 23}, 2), peak(hours{2, 5}, 2))
	s.waitUntil("08:00:00")
	expectSizes(t, s, "22:00:00 2", "08:00:00 10")
}

func TestEachReplicaGetsItsOwnGracePeriod(t *testing.T) {
	s := settled(10, Size{}, sized(byDay, exactly(10)).withGrace(4*time.Hour), sized(hours{20, 21}, exactly(2)))
	s.waitUntil("02:00:00")
	expectSizes(t, s, "22:00:00 2", "01:00:00 0")
}

func TestGracePeriodStartsAgainIfTheManagerMissedAWindow(t *testing.T) {
	s := settled(3, Size{}, hibernation.withGrace(gracePeriod))
	s.waitUntil("18:10:00")
	s.toggleManager()
	s.wait(24 * time.Hour)
	s.toggleManager()
	expectSizes(t, s, "18:40:00 0")
}

func TestShorterGracePeriodAppliesWhenItHasSettled(t *testing.T) {
	s := settled(3, Size{}, hibernation.withGrace(4*time.Hour))
	s.waitUntil("19:00:00")
	s.apply(write{0, hibernation.withGrace(gracePeriod)})
	expectSizes(t, s, "19:01:00 0")
}

func TestIdleShutdownContinuesIfAnEditKeepsTheSize(t *testing.T) {
	s := settled(3, Size{}, spec{hours: byDay, inside: exactly(3), outside: exactly(1)}.withGracePeriod())
	s.override(0, false, time.Hour)
	s.do("finish all Pods").Busy = false
	s.apply(write{0, gone}, write{1, spec{hours: inTheEvening, outside: exactly(1)}.withGracePeriod()})
	expectSizes(t, s, "13:00:10 1")
}

func TestDrainKeepsItsDeadline(t *testing.T) {
	office := spec{hours: byDay, inside: exactly(6), outside: between(0, 3), drain: 30 * time.Minute}
	longer := office
	longer.drain = time.Hour
	for name, row := range map[string]struct {
		act  func(*Sequence)
		want []string
	}{
		"unless the autoscaler removes another Node": {func(s *Sequence) { s.onNode(removeNode, 0) }, []string{"18:00 4", "18:10 3"}},
		"if its schedule is replaced":                {func(s *Sequence) { s.apply(write{0, gone}, write{1, longer}) }, []string{"18:00 4", "18:30 3"}},
		"unless the last schedule is deleted":        {func(s *Sequence) { s.apply(write{0, gone}) }, []string{"18:00 4"}},
		"if another schedule is added":               {func(s *Sequence) { s.apply(write{1, longer}) }, []string{"18:00 4", "18:30 3"}},
		"unless its timeout is edited":               {func(s *Sequence) { s.apply(write{0, longer}) }, []string{"18:00 4", "19:00 3"}},
		"if a later scale-down has a shorter timeout": {func(s *Sequence) {
			s.apply(write{0, gone}, write{1, spec{hours: byDay, inside: exactly(6), outside: exactly(2), drain: drainTimeout}})
			s.waitUntil("18:12:00")
			s.apply(write{1, spec{hours: byDay, inside: exactly(6), outside: exactly(1), drain: drainTimeout}})
		}, []string{"18:00 4", "18:11 3", "18:13 2", "18:30 1"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(6, between(0, 3), office) // With these bounds, the pool does not grow when it loses its schedule.
			s.onNode(protectNode, 0)
			s.waitUntil("18:10:00")
			row.act(s)
			expectHosts(t, s, row.want...)
		})
	}
}

func TestDrainUsesATimeoutThatWasRaisedWhileTheManagerWasDown(t *testing.T) {
	office := spec{hours: byDay, inside: exactly(3), outside: exactly(0), drain: drainTimeout}
	s := settled(3, Size{}, office)
	s.toggleBudget()
	s.waitUntil("18:05:00")
	s.toggleManager()
	office.drain = longDrainTimeout
	s.apply(write{0, office})
	s.waitUntil("18:20:00")
	s.toggleManager()
	expectHosts(t, s, "19:30 0")
}

func TestShorterDrainTimeoutAppliesWhenItHasSettled(t *testing.T) {
	office := func(timeout time.Duration) spec {
		return spec{hours: byDay, inside: exactly(6), outside: exactly(3), drain: timeout}
	}
	for name, row := range map[string]struct {
		before time.Duration
		edits  []write
	}{
		"a longer timeout is edited": {longDrainTimeout, []write{{0, office(drainTimeout)}}},
		"the first timeout is added": {0, []write{{0, office(drainTimeout)}}},
		"the schedule is recreated":  {longDrainTimeout, []write{{0, gone}, {0, office(drainTimeout)}}},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(6, Size{}, office(row.before))
			s.onNode(protectNode, 0)
			s.waitUntil("18:30:00")
			s.apply(row.edits...)
			expectHosts(t, s, "18:00 4", "18:31 3")
		})
	}
}

func TestScaleDownToZeroEndsTheDrainOfARollout(t *testing.T) {
	for start, want := range map[string][]string{
		"17:00:00": {"17:00 3", "18:00 0"},
		"17:55:00": {"17:55 3", "18:00 1", "18:05 0"},
	} {
		s := settled(2, Size{}, hibernation)
		s.onNode(protectNode, 0)
		s.waitUntil(start)
		s.do("start a rollout").event = rollOut
		expectHosts(t, s, want...)
	}
}

func TestScaleDownToZeroEndsADrainThatHadNoLimit(t *testing.T) {
	s := settled(6, Size{}, spec{hours: byDay, inside: exactly(6)}, sized(hours{6, 20}, exactly(3)))
	s.onNode(protectNode, 0)
	expectHosts(t, s, "18:00 4", "20:00 0")
}

func TestScheduleThatTookNoPartInAScaleDownNeitherAddsNorRemovesItsDrainTimeout(t *testing.T) {
	office := spec{hours: byDay, inside: exactly(6), outside: exactly(3)}
	s := settled(6, Size{}, office, sized(hours{2, 5}, exactly(8)))
	s.onNode(protectNode, 0)
	NewWithT(t).Expect(expectHosts(t, s, "18:00 4").Ready[0]).To(Equal("False/" + v1alpha1.HostNotDeletedReason))

	office.drain = drainTimeout
	s = settled(6, Size{}, office, peak(hours{2, 5}, 8))
	s.onNode(protectNode, 0)
	expectHosts(t, s, "18:00 4", "18:10 3")
}

func TestScaleDownRemovesTheFailedNode(t *testing.T) {
	office := spec{hours: byDay, inside: exactly(3), outside: exactly(1)}
	for _, schedule := range []spec{office, office.withNotice(), office.withGracePeriod()} {
		for node := range 6 { // Fail each of three Nodes, with and without a reachable kubelet.
			s := settled(3, Size{}, schedule)
			s.wait(4*time.Hour + 50*time.Minute + schedule.grace)
			s.onNode(failNode, node)
			last := expectHosts(t, s, fmt.Sprintf("18:%02.0f 1", schedule.grace.Minutes()))
			NewWithT(t).Expect(last.Summary).To(And(HaveField("ReadyNodes", int32(1)), HaveField("NotifiedNodes", int32(0))))
		}
	}
}

func TestShortOutageOfANodeDoesNotMoveTheNotice(t *testing.T) {
	s := settled(3, Size{}, spec{hours: byDay, inside: exactly(3), outside: exactly(1)}.withNotice())
	s.waitUntil("17:00:00")
	s.onNode(failNode, 2)
	trace := verify(t, t, s)
	failed := trace[len(trace)-1].machines[2]
	NewWithT(t).Expect(failed).To(Equal(machine{uid: failed.uid, failed: true}))
}

func TestAutoscalerAddsOneNodeToAnEmptyPoolAndRemovesNoneDuringANotice(t *testing.T) {
	s := settled(0, between(0, 4), sized(byDay, between(0, 4)).withNotice())
	s.waitUntil("16:30:00")
	for range 3 {
		s.do("the autoscaler adds a Node").event = addNode
		s.onNode(removeNode, 0)
	}
	expectHosts(t, s, "16:30 1", "18:00 0")
}

func TestGracePeriodDoesNotEndWhileTheScheduleThatCancelsItIsRenamed(t *testing.T) {
	late := sized(hours{19, 22}, exactly(3))
	s := settled(3, Size{}, sized(byDay, exactly(3)).withGrace(time.Hour), late)
	s.waitUntil("18:59:58")
	s.apply(write{1, gone}, write{2, late})
	expectSizes(t, s)
}

func TestScaleDownAfterARestoreDrainsTheNodesThatClusterAPIHasNotFound(t *testing.T) {
	for isBlocked, want := range map[bool]string{false: "20:01:00 0", true: "20:11:00 0"} {
		s := settled(2, Size{}, hibernation)
		s.do("set the disruption budget").drainsBlocked = isBlocked
		s.restoreOldBackup(func() { s.waitUntil("20:00:00") }, time.Hour)
		warned := slices.Contains(expectSizes(t, s, want), v1alpha1.DrainTimedOutEvent)
		NewWithT(t).Expect(warned).To(Equal(isBlocked))
	}
}

func TestMarkDuringABlockedDrainTakesEffectAtOnce(t *testing.T) {
	s := settled(3, Size{}, spec{hours: byDay, outside: exactly(2)})
	s.onNode(protectNode, 0)
	s.waitUntil("19:00:00")
	s.onNode(markNode, 2)
	expectSizes(t, s, "19:00:00 2")
}

func TestBlockedDrainDoesNotCostTheNextWindow(t *testing.T) {
	for name, inside := range map[string]Size{"both sizes": exactly(3), "hibernation": {}} {
		t.Run(name, func(t *testing.T) {
			s := settled(3, Size{}, spec{hours: byDay, inside: inside, outside: exactly(1)})
			s.do("block drains").drainsBlocked = true
			s.waitUntil("09:00:00")
			NewWithT(t).Expect(verify(t, t, s).last().Summary).To(And(HaveField("ReadyNodes", int32(3)), HaveField("ClosedNodes", int32(0))))
		})
	}
}

func TestPoolWhoseReplicasAreResetDuringADrainShrinksAgainAtTheNextClosing(t *testing.T) {
	s := settled(3, Size{}, spec{hours: byDay, outside: exactly(0)})
	s.onNode(protectNode, 0)
	s.waitUntil("19:00:00")
	s.scale(3)
	s.waitUntil("18:30:00")
	expectSizes(t, s, "18:00:00 1", "19:00:00 3", "18:00:00 1")
}

func TestBlockedDrainDoesNotWithholdTheNoticeOfALaterScaleDown(t *testing.T) {
	s := settled(3, Size{}, spec{hours: byDay, inside: exactly(3)}, spec{hours: hours{6, 22}, inside: exactly(2), outside: exactly(1), notice: time.Hour})
	s.onNode(protectNode, 0)
	s.waitUntil("21:30:00")
	NewWithT(t).Expect(verify(t, t, s).last().NotifiedNodes).To(BeEquivalentTo(2))
}

func TestPauseStopsTheEvictionsAndTheDrainTimeoutStartsAgain(t *testing.T) {
	for name, toggle := range map[string]func(*Sequence){
		"the Cluster":     (*Sequence).toggleClusterPause,
		"a ScheduledPool": func(s *Sequence) { s.togglePause(0) },
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(2, Size{}, hibernation)
			s.do("block drains").drainsBlocked = true
			s.waitUntil("18:05:00")
			toggle(s)
			s.wait(time.Hour)
			toggle(s)
			expectSizes(t, s, "19:15:00 0")
		})
	}
}
