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
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// Bookings must never make a pool smaller. One run cannot show that, so each sequence with Bookings runs again without them.

// withoutBookings returns the same actions without their Bookings. It returns false if there are none.
func (s *Sequence) withoutBookings() (*Sequence, bool) {
	regular := *s
	regular.Actions = slices.Clone(s.Actions)
	regular.withoutStatus = true
	found := false
	for i, a := range s.Actions {
		found = found || a.bookings != [bookers]booking{}
		regular.Actions[i].Setup = a.withoutBookings()
	}
	return &regular, found
}

func (s Setup) withoutBookings() Setup {
	s.bookings = [bookers]booking{}
	return s
}

// waitForBookings advances the clock until all Bookings have ended.
func (s *Sequence) waitForBookings() {
	for _, b := range s.setup().bookings {
		if b.until.After(s.setup().Now) {
			s.wait(b.until.Sub(s.setup().Now))
		}
	}
}

// checkAgainst returns an error if the pool ever keeps fewer replicas than in the run without Bookings.
//
// The same manual scaling can have a different effect in the two runs. For example, during a Booking it changes the
// own size of a pool that is awake, or lasts only until the Booking ends. After such scaling, the check only requires
// the scheduled minimum, and only when a transition restores that minimum in the run without Bookings.
func (trace Trace) checkAgainst(regular Trace) error {
	var times []time.Time
	for _, m := range slices.Concat(trace, regular) {
		times = append(times, m.Now)
	}
	slices.SortFunc(times, time.Time.Compare)
	for _, now := range slices.Compact(times) {
		with := trace.until(now)
		without := regular.until(now)
		got := with.last().keptReplicas()
		want := without.last().keptReplicas()
		if got >= want {
			continue
		}
		hasLongerGracePeriod := with.hadLongerGracePeriod() && without.keptReplicasSince(hasSurplus)
		mayWaitLonger := hasLongerGracePeriod || without.keptReplicasSince(waitsForNodes) || without.waitsForMachineDeletedIn(with)
		mayHaveOtherSize := with.differsWhenScaled(without) || with.changesOwnSizeWhileBooked()
		if mayHaveOtherSize || mayWaitLonger {
			if !without.growsAtTransition(now) {
				continue
			}
			want = min(want, without.last().wish().size.Min)
		}
		if got < want {
			return fmt.Errorf("a Booking made the pool smaller: at %s, it has %d replicas instead of %d. With Bookings:\n%sWithout them:\n%s",
				now.Format("Mon 15:04:05"), got, want, with, without)
		}
	}
	return nil
}

// differsWhenScaled reports whether a user, a tool or the autoscaler acted while Bookings had an effect on the pool.
func (trace Trace) differsWhenScaled(regular Trace) bool {
	actions := trace.scalings()
	for i, without := range regular.scalings() {
		with := actions[i]
		differs := with.size() != without.size() || with.keptReplicas() != without.keptReplicas() || with.Scheduled != without.Scheduled
		onlyOneHasNode := with.hasRemovableNode() != without.hasRemovableNode()
		isAffected := with.isRaisedByBooking() || trace.settlesRestoredBookings(with.Now)
		if differs || onlyOneHasNode || isAffected {
			return true
		}
	}
	return false
}

// hasRemovableNode reports whether the autoscaler finds a Node to remove.
func (m Moment) hasRemovableNode() bool {
	return slices.ContainsFunc(m.machines, func(one machine) bool {
		hasNode := one.ready || one.failed || one.gated
		return hasNode && !one.terminating && !one.protected
	})
}

// settlesRestoredBookings reports whether Bookings were restored within the settling time before now. They can decide
// whether the end of that time undoes a user's scaling.
func (trace Trace) settlesRestoredBookings(now time.Time) bool {
	return slices.ContainsFunc(trace.until(now), func(m Moment) bool {
		restoresBookings := m.event == restore && m.bookings != [bookers]booking{}
		return restoresBookings && now.Sub(m.Now) < SettlingTime
	})
}

// scalings returns the moment before each attempt to scale the pool.
func (trace Trace) scalings() (before Trace) {
	for i, m := range trace {
		byUser := m.scale.Set || m.maximum.Set || m.manifest.Set
		byAutoscaler := m.event == addNode || m.event == removeNode
		if byUser || byAutoscaler {
			before = append(before, trace[i-1])
		}
	}
	return before
}

// changesOwnSizeWhileBooked reports whether the pool got its first schedule with both sizes during a Booking, or lost its
// last one. That drops or sets the pool's own size, and the result depends on whether the pool is awake.
func (trace Trace) changesOwnSizeWhileBooked() bool {
	for i, m := range trace[1:] {
		isBooked := slices.ContainsFunc(m.bookings[:], func(b booking) bool { return b.isRunning(m.Now) })
		if isBooked && m.wish().explicit != trace[i].wish().explicit {
			return true
		}
	}
	return false
}

// hadLongerGracePeriod reports whether an edit has shortened the grace period, even if it was reverted later. A
// scale-down that a Booking delayed then gets the shorter period, while the run without Bookings may still be in the
// longer one.
func (trace Trace) hadLongerGracePeriod() bool {
	for i, m := range trace[1:] {
		if m.longest().grace < trace[i].longest().grace {
			return true
		}
	}
	return false
}

func hasSurplus(m Moment) bool { return m.Replicas > m.wish().size.Max }

// waitsForNodes reports whether a scale-down is waiting for Cluster API to look up Nodes. The drain timeout limits that
// wait, and can differ between the end of a Booking and the scale-down in the run without Bookings.
func waitsForNodes(m Moment) bool {
	hasUnknownNode := slices.ContainsFunc(m.machines, func(one machine) bool { return one.unknownNode })
	return m.disconnected && hasUnknownNode && hasSurplus(m) && m.Scheduled == sizing.GracePeriodReason
}

// waitsForMachineDeletedIn reports whether an idle wait keeps a Machine whose deletion the other run has begun in an earlier
// scale-down. The end of a Booking is such a scale-down.
func (trace Trace) waitsForMachineDeletedIn(other Trace) bool {
	for i, m := range slices.Backward(trace) {
		if i == 0 || trace[i-1].ClosedNodes == 0 {
			before := other.until(m.Now.Add(-time.Second))
			isDeleted := func(one machine) bool { return one.closed && !slices.Contains(before.last().running(), one.uid) }
			return len(before) > 0 && hasSurplus(trace.last()) && slices.ContainsFunc(trace.last().machines, isDeleted)
		}
	}
	return false
}

// keptReplicasSince reports whether the replicas have not changed since a moment that matches. This also holds if a
// window has opened since then and kept those replicas.
func (trace Trace) keptReplicasSince(matches func(Moment) bool) bool {
	for _, m := range slices.Backward(trace) {
		if m.Replicas != trace.last().Replicas {
			return false
		}
		if matches(m) {
			return true
		}
	}
	return false
}

// growsAtTransition reports whether the trace ends with a transition at the given time that raised the replicas.
func (trace Trace) growsAtTransition(now time.Time) bool {
	last := trace.last()
	if last.Text != "" || !last.Now.Equal(now) {
		return false
	}
	before := trace[len(trace)-2]
	return last.wish().active != before.wish().active && last.Replicas > before.Replicas
}

func (trace Trace) last() Moment { return trace[len(trace)-1] }

// until returns the moments up to and including a time.
func (trace Trace) until(now time.Time) Trace {
	later := slices.IndexFunc(trace, func(m Moment) bool { return m.Now.After(now) })
	if later < 0 {
		return trace
	}
	return trace[:later]
}
