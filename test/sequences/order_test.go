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
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

func TestSequencesOfWritesHaveTheSameResultInAnyOrder(t *testing.T) {
	property.CheckSequences(t, sequenceCount, func(rt *rapid.T) {
		g := generator{newSequence(rapid.Int32Range(1, 3).Draw(rt, "replicas"), anyBounds.Draw(rt, "bounds")), true}
		g.changeSchedules(rt)
		g.wait(rapid.SampledFrom([]time.Duration{time.Hour, 7 * time.Hour, 12 * time.Hour}).Draw(rt, "wait"))
		if sometimes.Draw(rt, "scale") {
			g.scale(5)
		}
		batch := g.batch(rt)
		first, firstTrace := resultOf(t, rt, *g.Sequence, batch)
		if len(batch) == 1 {
			return
		}
		// A hibernation schedule can grow the pool before the schedule that supersedes it arrives.
		if !g.setup().wish().explicit && firstTrace[len(firstTrace)-1].wish().explicit && slices.ContainsFunc(batch, func(w write) bool { return w.spec.exists() && !w.spec.inside.Set }) {
			return
		}
		slices.Reverse(batch)
		second, secondTrace := resultOf(t, rt, *g.Sequence, batch)
		onlyOneHasBounds := firstTrace.last().Bounds.Set != secondTrace.last().Bounds.Set
		if onlyOneHasBounds && !g.Bounds.Set && g.setup().losesScheduleWithBounds(batch) {
			first = withoutBounds(first, firstTrace)
			second = withoutBounds(second, secondTrace)
		}
		if first != second {
			rt.Fatalf("order does not matter: the result is %s after:\n%s\nbut %s after:\n%s", first, firstTrace, second, secondTrace)
		}
	})
}

// resultOf applies a batch, and describes the size of the pool and which of its Machines survive.
func resultOf(t *testing.T, report rapid.TB, s Sequence, batch []write) (string, Trace) {
	const marker = "apply one file"
	s.Actions, s.lazyStatus = slices.Clone(s.Actions), true
	s.do(marker)
	s.apply(batch...)
	s.do("preview the pool").event = predict
	s.wait(s.restTime())
	trace := verify(t, report, &s)
	before, after := trace[slices.IndexFunc(trace, func(m Moment) bool { return m.Text == marker })], trace[len(trace)-1]
	survivors := slices.DeleteFunc(before.running(), func(uid types.UID) bool { return !slices.Contains(after.running(), uid) })
	return fmt.Sprintf("size %s with the Machines %s", after.size(), survivors), trace
}

// losesScheduleWithBounds reports whether a batch edits or deletes a schedule that has autoscaler bounds. The pool can
// keep those bounds if another write of the batch sets its size first.
func (s Setup) losesScheduleWithBounds(batch []write) bool {
	return slices.ContainsFunc(batch, func(w write) bool {
		replaced := s.enabled()[w.slot]
		return replaced.inside.Bounds || replaced.outside.Bounds
	})
}

func withoutBounds(result string, trace Trace) string {
	return strings.Replace(result, fmt.Sprintf(" in %s ", trace.last().Bounds), " ", 1)
}

func TestManualScalingOutlastsAPeakThatReplacesAScheduleInAnyOrder(t *testing.T) {
	create := write{2, peak(byDay, 4)}
	remove := write{0, gone}
	for _, batch := range [][]write{{create, remove}, {remove, create}} {
		s := settled(1, Size{}, spec{hours: byDay, inside: between(0, 3), outside: between(0, 2)}, peak(hours{20, 21}, 1))
		s.scale(5)
		s.apply(batch...)
		s.waitUntil("19:00:00")
		trace := verify(t, t, s)
		duringPeak := trace.until(Start.Add(2 * time.Hour))
		NewWithT(t).Expect([]string{duringPeak.last().size(), trace.last().size()}).To(HaveEach("5"), trace.String())
	}
}

func TestPoolHasTheSameReplicasInAnyOrderIfAScheduleWithBoundsIsReplaced(t *testing.T) {
	s := settled(3, Size{}, spec{hours: byDay, inside: exactly(3), outside: between(0, 2)}.withGrace(4*time.Hour))
	s.waitUntil("19:00:00")
	remove := write{0, gone}
	create := write{1, sized(hours{18, 23}, exactly(3))}
	first, firstTrace := resultOf(t, t, *s, []write{remove, create})
	second, secondTrace := resultOf(t, t, *s, []write{create, remove})
	NewWithT(t).Expect(withoutBounds(second, secondTrace)).To(Equal(withoutBounds(first, firstTrace)))
}

func TestManualScalingStaysInAnyOrderIfALargerScheduleReplacesARaisingOne(t *testing.T) {
	s := settled(1, Size{}, sized(byDay, between(0, 3)), spec{hours: byDay, inside: between(0, 3)})
	s.scale(5)
	create, remove := write{2, sized(byDay, exactly(3))}, write{1, gone}
	for _, batch := range [][]write{{create, remove}, {remove, create}} {
		result, _ := resultOf(t, t, *s, batch)
		NewWithT(t).Expect(result).To(HavePrefix("size 5 in 3-3 "))
	}
}

func TestManualScalingStaysInAnyOrderIfASmallerPeakIsTheOnlyScheduleLeft(t *testing.T) {
	evening := spec{hours: inTheEvening, inside: between(2, 5), outside: exactly(1)}.withGrace(4 * time.Hour)
	s := settled(2, between(1, 3), evening, spec{hours: hours{19, 21}, outside: between(0, 2)})
	s.scale(5)
	edit, remove := write{0, peak(byDay, 4)}, write{1, gone}
	for _, batch := range [][]write{{edit, remove}, {remove, edit}} {
		result, trace := resultOf(t, t, *s, batch)
		NewWithT(t).Expect(result).To(HavePrefix("size 5 "), trace.String())
	}
}

func TestFirstScheduledPoolSetsTheBoundsThatTheVariableLeftAlone(t *testing.T) {
	g := NewWithT(t)
	variable := func(h hours, inside int32) write {
		return write{variableSlot, spec{hours: h, inside: exactly(inside), outside: exactly(0)}}
	}
	s := settled(1, between(0, 4))
	result, _ := resultOf(t, t, *s, []write{variable(hours{6, 20}, 4), {0, sized(inTheEvening, exactly(4))}, {2, spec{hours: byDay, inside: exactly(4)}}})
	g.Expect(result).To(HavePrefix("size 4 in 4-4 "))

	s = settled(1, between(1, 3), sized(inTheEvening, Size{}))
	s.waitUntil("19:00:00")
	result, _ = resultOf(t, t, *s, []write{variable(inTheEvening, 3), {0, gone}, {1, sized(byDay, exactly(3))}})
	g.Expect(result).To(HavePrefix("size 3 in 3-3 "))
}
