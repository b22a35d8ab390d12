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
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

func (s spec) withNotice() spec {
	s.notice = notice
	return s
}

// expectNotices waits until 23:00 and checks the guarantees. want lists each change of the pool's size or of its number
// of notified Nodes as "TIME NOTIFIED of SIZE".
func expectNotices(t *testing.T, s *Sequence, want ...string) {
	t.Helper()
	s.waitUntil("23:00:00")
	trace := verify(t, t, s)
	var changes []string
	for i, m := range trace[1:] {
		if m.size() != trace[i].size() || m.NotifiedNodes != trace[i].NotifiedNodes {
			changes = append(changes, fmt.Sprintf("%s %d of %s", m.Now.Format("15:04"), m.NotifiedNodes, m.size()))
		}
	}
	NewWithT(t).Expect(changes).To(Equal(want), trace.String())
}

func TestNoticeFollowsEachStepOfOverlappingSchedules(t *testing.T) {
	s := settled(5, Size{}, sized(byDay, exactly(5)).withNotice(), spec{hours: hours{8, 19}, inside: exactly(3), outside: exactly(1)})
	expectNotices(t, s, "16:00 2 of 5", "17:00 4 of 5", "18:00 2 of 3", "19:00 0 of 1")
}

func TestNoticeReachesAllNodesOfAPeakIfTheOwnSizeIsBelowTheOutsideSize(t *testing.T) {
	s := settled(1, Size{}, spec{hours: byDay, outside: exactly(2)}, spec{hours: byDay, inside: exactly(3)}.withNotice())
	expectNotices(t, s, "12:00 0 of 3", "16:00 2 of 3", "18:00 0 of 1")
}

func TestPeakThatOpensDuringItsNoticeKeepsItsBounds(t *testing.T) {
	s := settled(1, Size{}, spec{hours: hours{19, 21}, inside: between(2, 5)}.withNotice())
	expectNotices(t, s, "19:00 1 of 2 in 2-5", "21:00 0 of 1")
}

func TestNoticeCountsFromTheEndOfTheGracePeriodAndSkipsAChangeOfShift(t *testing.T) {
	s := settled(2, Size{}, sized(byDay, exactly(2)).withNotice().withGracePeriod(), sized(inTheEvening, exactly(2)))
	expectNotices(t, s, "20:30 2 of 2", "22:30 0 of 0")
}

func TestNoticeSurvivesARenameAndEndsWithAnExtension(t *testing.T) {
	s := settled(2, between(1, 4), hibernation.withNotice())
	s.waitUntil("16:30:00")
	s.apply(write{0, gone}, write{1, hibernation.withNotice()})
	s.waitUntil("17:00:00")
	s.override(1, true, 4*time.Hour)
	s.waitUntil("08:00:00")
	expectNotices(t, s, "16:00 2 of 2 in 2-2", "17:00 0 of 2 in 1-4", "19:00 2 of 2 in 2-2", "21:00 0 of 0 in 0-0",
		"08:00 0 of 2 in 1-4", "16:00 2 of 2 in 2-2", "18:00 0 of 0 in 0-0")
}

func TestNoticeOutlastsAMissingSharedScheduleUntilItsTime(t *testing.T) {
	s := settled(2, between(1, 4), spec{shared: true, outside: exactly(0)}.withNotice())
	s.waitUntil("17:00:00")
	s.do("delete the SharedSchedule").sharedHours = hours{}
	expectNotices(t, s, "16:00 2 of 2 in 2-2", "18:00 0 of 2 in 1-4")
}

func TestNoticeHoldsTheBoundsAtTheReplicasUntilAUserRaisesTheMaximum(t *testing.T) {
	s := settled(3, between(0, 5), sized(byDay, between(0, 5)).withNotice())
	s.waitUntil("16:30:00")
	s.scale(0)
	s.waitUntil("17:00:00")
	s.do("raise the maximum").maximum = exactly(9)
	s.scale(9)
	s.scale(2)
	expectNotices(t, s, "16:00 3 of 3 in 3-3", "16:30 0 of 0 in 0-1", "17:00 0 of 0 in 0-9", "17:00 9 of 9 in 0-9", "17:00 2 of 2 in 0-9", "18:00 0 of 0 in 0-0")
}

func TestPoolReturnsToItsOwnBoundsAfterAUserLiftedTheHoldOfANotice(t *testing.T) {
	s := settled(1, between(1, 4), spec{hours: byDay, inside: between(2, 10), grace: gracePeriod}.withNotice())
	s.scale(8)
	s.waitUntil("17:00:00")
	s.do("raise the maximum").maximum = exactly(10)
	s.waitUntil("18:00:00")
	expectSizes(t, s, "12:00:00 2 in 2-10", "13:00:00 8 in 2-10", "16:30:00 8 in 8-8", "17:00:00 8 in 2-10", "18:00:00 8 in 8-8", "18:30:00 4 in 1-4")
}

func TestNoticeCausesAWarningOnlyIfItCoversAWholeWindow(t *testing.T) {
	g := NewWithT(t)
	g.Expect(expectSizes(t, settled(0, Size{}, sized(hours{20, 22}, exactly(1)).withNotice()))).To(ContainElement(pool.NoticeTooLongReason))
	g.Expect(expectSizes(t, settled(0, Size{}, sized(hours{19, 22}, exactly(1)).withNotice()))).To(BeEmpty())
}

func TestNoticeStaysOnOneOfTwoClosedNodes(t *testing.T) {
	s := settled(2, Size{}, hibernation.withNotice().withGracePeriod().withGrace(4*time.Hour), peak(hours{21, 23}, 1))
	expectNotices(t, s, "20:00 1 of 2", "22:00 0 of 1")
}

func TestPoolThatWakesDuringItsNoticeKeepsItsScheduledMaximum(t *testing.T) {
	for _, row := range []struct {
		inside Size
		want   []string
	}{
		{between(0, 5), []string{"19:00:00 0 in 0-5", "19:30:00 4 in 0-5"}},
		{between(2, 5), []string{"19:00:00 2 in 2-5", "19:30:00 4 in 2-5"}},
	} {
		s := newSequence(0, Size{})
		s.waitUntil("18:30:00")
		s.apply(write{0, sized(byDay, row.inside).withNotice()})
		s.waitUntil("19:00:00")
		s.book(0, 0, notice)
		s.waitUntil("19:30:00")
		s.scale(4)
		s.waitUntil("21:00:00")
		expectSizes(t, s, append(row.want, "21:00:00 0 in 0-0")...)
	}
}
