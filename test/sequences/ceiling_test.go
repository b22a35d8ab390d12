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

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// hibernationTo returns a schedule without an inside size. Its outside size is a ceiling: it lowers a larger pool at
// night, and never raises a smaller one.
func hibernationTo(ceiling Size) spec { return spec{hours: byDay, outside: ceiling} }

func TestHibernationOnlyLowersThePool(t *testing.T) {
	for name, row := range map[string]struct {
		replicas        int32
		bounds, outside Size
		want            []string
	}{
		"an empty pool":                    {0, Size{}, exactly(1), nil},
		"an empty pool with bounds":        {0, between(0, 4), exactly(1), []string{"18:00:00 0 in 0-1", "08:00:00 0 in 0-4"}},
		"a pool at the ceiling":            {1, Size{}, exactly(1), nil},
		"a pool above the ceiling":         {3, Size{}, exactly(1), []string{"18:00:00 1", "08:00:00 3"}},
		"bounds above the ceiling":         {3, between(2, 4), exactly(1), []string{"18:00:00 1 in 1-1", "08:00:00 3 in 2-4"}},
		"bounds below the outside bounds":  {1, between(1, 3), between(2, 5), nil},
		"bounds around the outside bounds": {1, between(0, 5), between(2, 3), []string{"18:00:00 1 in 0-3", "08:00:00 1 in 0-5"}},
		"a pool below the outside bounds":  {1, Size{}, between(2, 5), []string{"18:00:00 1 in 1-5", "08:00:00 1"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := settled(row.replicas, row.bounds, hibernationTo(row.outside))
			s.waitUntil("23:00:00")
			night := verify(t, t, s)
			NewWithT(t).Expect(night[len(night)-1].Ready[0]).To(Equal("True/" + v1alpha1.PoolAtSizeReason))
			s.waitUntil("08:00:00")
			expectSizes(t, s, row.want...)
		})
	}
}

func TestRaisedPoolReturnsToItsOwnSizeBelowTheCeiling(t *testing.T) {
	for replicas, raised := range map[int32]string{2: "20:00:00 2", 3: "20:00:00 3", 4: "20:00:00 4"} {
		s := settled(1, Size{}, hibernationTo(exactly(3)), peak(hours{20, 21}, replicas))
		s.waitUntil("08:00:00")
		expectSizes(t, s, raised, "21:00:00 1")
	}
}

func TestEmptyPoolKeepsTheMachinesThatAUserAddsAtNight(t *testing.T) {
	s := settled(0, Size{}, hibernationTo(exactly(1)))
	s.waitUntil("20:00:00")
	s.scale(3)
	s.wait(time.Hour)
	s.book(0, 0, time.Hour)
	s.waitUntil("08:00:00")
	expectSizes(t, s, "20:00:00 3")
}

// takenOverAtNight returns a sequence that applies a schedule with takeOver, and then waits until 20:00.
func takenOverAtNight(replicas int32, bounds Size, schedule spec) *Sequence {
	s := newSequence(replicas, bounds)
	s.Actions[0].takeOver = true
	s.apply(write{0, schedule})
	s.waitUntil("20:00:00")
	return s
}

func TestSizeOfAToolKeepsTheMachinesThatAUserAddsAtNight(t *testing.T) {
	for name, row := range map[string]struct {
		bounds, outside, applied Size
		want                     string
	}{
		"wider bounds":     {between(1, 3), exactly(1), between(0, 10), "5 in 0-1"},
		"a higher maximum": {between(1, 3), exactly(4), between(1, 10), "5 in 1-4"},
		"lower bounds":     {between(1, 3), exactly(4), between(0, 2), "5 in 0-2"},
		"more replicas":    {Size{}, exactly(3), exactly(4), "5"},
		"fewer replicas":   {Size{}, exactly(3), exactly(1), "5"},
	} {
		t.Run(name, func(t *testing.T) {
			schedule := hibernationTo(row.outside)
			for _, committed := range []spec{schedule, schedule.withGrace(gracePeriod)} { // The same commit may edit the schedule.
				s := takenOverAtNight(2, row.bounds, schedule)
				s.scale(5)
				s.waitUntil("21:00:00")
				s.apply(write{0, committed})
				s.applySize(row.applied)
				s.waitUntil("07:00:00")
				trace := verify(t, t, s)
				NewWithT(t).Expect(trace.last().size()).To(Equal(row.want), trace.String())
			}
		})
	}
}

func TestTakenOverPoolLosesTheMachinesThatAUserAddedAfterAStopOrALowerOutsideSize(t *testing.T) {
	for want, change := range map[string]func(*Sequence){
		"20:00:00 2": func(s *Sequence) { s.override(0, false, 2*time.Hour) },
		"20:01:00 1": func(s *Sequence) { s.apply(write{0, hibernationTo(exactly(1))}) },
	} {
		s := takenOverAtNight(3, Size{}, hibernationTo(exactly(2)))
		s.scale(5)
		change(s)
		expectSizes(t, s, "18:00:00 2", "20:00:00 5", want)
	}
}

func TestLowerMinimumOfAToolAppliesDuringAPeakAtNight(t *testing.T) {
	s := takenOverAtNight(1, between(1, 3), hibernationTo(exactly(1)))
	s.apply(write{1, spec{hours: hours{20, 23}, inside: between(0, 3)}})
	s.waitUntil("21:00:00")
	s.applySize(between(0, 2))
	expectSizes(t, s, "18:00:00 1 in 1-1", "20:00:00 1 in 1-3", "21:00:00 1 in 0-3")
}

func TestTakenOverPoolGetsAnOwnSizeBelowItsCeilingAtNight(t *testing.T) {
	s := newSequence(5, Size{})
	s.Actions[0].takeOver = true
	s.apply(write{0, hibernationTo(exactly(2))})
	s.waitUntil("22:00:00")
	s.applySize(exactly(1))
	s.wait(12 * time.Hour)
	trace := verify(t, t, s)
	NewWithT(t).Expect(trace.last().Replicas).To(Equal(int32(1)), trace.String())
}

func TestOwnSizeBelowTheCeilingAppliesAfterTheGracePeriod(t *testing.T) {
	s := takenOverAtNight(2, Size{}, hibernationTo(exactly(2)).withGrace(time.Hour))
	s.applySize(exactly(1))
	s.waitUntil("09:00:00")
	expectSizes(t, s, "21:00:00 1")
}

func TestGracePeriodKeepsTheReplicasThatAUserAddedUpToTheCeiling(t *testing.T) {
	schedule := hibernationTo(exactly(2)).withGrace(time.Hour)
	s := takenOverAtNight(1, Size{}, schedule)
	s.scale(3)
	s.override(0, false, 4*time.Hour)
	s.waitUntil("23:00:00")
	trace := verify(t, t, s)
	NewWithT(t).Expect(trace.last().Replicas).To(Equal(int32(2)), trace.String())
}
