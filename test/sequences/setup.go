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

// Package sequences searches for sequences of user actions that break a guarantee of scheduled pools. See
// docs/guarantees.md. It generates the actions, runs the pool controllers against an in-memory model of the API
// server and Cluster API, and checks the result. test/integration/sequences replays sequences on real servers.
//
// The package uses these terms:
//   - A pool's own size is the size that a user or a tool gave it. The pool has that size while no schedule sets one.
//   - A hibernation schedule has no inside size. Its outside size is a ceiling, which only lowers a larger pool.
//   - A peak is a schedule without an outside size. It only raises the pool.
//   - A slot is the index of one of the pool's schedules.
//   - A pool is at rest if nothing has happened for so long that all its deadlines have passed.
package sequences

import (
	"fmt"
	"slices"
	"time"
)

// SettlingTime applies to all sequences. The other constants are common values for the timeouts of a schedule.
const (
	SettlingTime     = time.Minute
	gracePeriod      = 30 * time.Minute
	notice           = 2 * time.Hour
	drainTimeout     = 10 * time.Minute
	longDrainTimeout = 90 * time.Minute
)

// Start is the time at which every sequence begins.
var Start = time.Date(2000, 1, 3, 12, 0, 0, 0, time.UTC)

// Size is a number of replicas or a pair of autoscaler bounds. The zero value is an omitted size.
type Size struct {
	Min, Max    int32
	Set, Bounds bool
}

func exactly(n int32) Size { return Size{Min: n, Max: n, Set: true} }

func between(lower, upper int32) Size { return Size{Min: lower, Max: upper, Set: true, Bounds: true} }

func (s Size) orLarger(other Size) Size {
	return Size{Min: max(s.Min, other.Min), Max: max(s.Max, other.Max), Set: s.Set || other.Set, Bounds: s.Bounds || other.Bounds}
}

func (s Size) String() string {
	switch {
	case !s.Set:
		return "none"
	case s.Bounds:
		return fmt.Sprintf("%d-%d", s.Min, s.Max)
	}
	return fmt.Sprint(s.Min)
}

// hours is a daily window. The zero value stands for a SharedSchedule that does not exist.
type hours struct{ from, to int }

func (h hours) String() string { return fmt.Sprintf("%02d:00 to %02d:00", h.from, h.to) }

// spec describes one schedule of the pool. The zero value means that the schedule does not exist.
type spec struct {
	hours           hours
	inside, outside Size
	// shared replaces hours with a reference to the SharedSchedule.
	shared, whenIdle, disabled bool
	// Each timeout is zero if it is omitted.
	grace, notice, drain time.Duration
}

func (s spec) exists() bool { return s != spec{} }

func (s spec) String() string {
	text := s.hours.String()
	if s.shared {
		text = "the hours of the SharedSchedule"
	}
	text += fmt.Sprintf(", inside %s, outside %s", s.inside, s.outside)
	for i, timeout := range []time.Duration{s.notice, s.grace, s.drain} {
		if timeout > 0 {
			text += fmt.Sprintf(", %s %s", []string{"notice", "grace period", "drain timeout"}[i], timeout)
		}
	}
	if s.whenIdle {
		text += ", shutdownWhenIdle"
	}
	if s.disabled {
		text += ", disabled"
	}
	return text
}

// A pool has up to three ScheduledPools. The last slot holds the ClusterClass variable.
const variableSlot, slots = 3, 4

var slotNames = [slots]string{"ScheduledPool a", "ScheduledPool b", "ScheduledPool c", "the schedule variable"}

type override struct {
	started bool
	until   time.Time
}

// Setup holds everything that users and their environment control.
type Setup struct {
	Now time.Time
	// Busy is true if every Node runs a Pod.
	Busy, ManagerDown bool

	schedules                             [slots]spec
	overrides                             [slots]override
	bookings                              [bookers]booking
	paused                                [slots]bool
	sharedHours                           hours
	clusterPaused, drainsBlocked, noBoots bool
	// byCommand is true for a slot that `kubectl 5spot pause` has paused. That pause stops scaling, but does not freeze
	// taints.
	byCommand [slots]bool
	// disconnected is true if Cluster API cannot look up the Nodes of restored Machines.
	disconnected bool
	// controlPlane is true if the pool's Machine template has the label of a control plane.
	controlPlane bool
	unreadable   unreadable
	// takeOver is true if the ScheduledPools set spec.takeOver.
	takeOver bool
	// policyMissing is true if the admission policy for takeOver has no effect.
	policyMissing bool
}

// enabled returns the enabled schedules, with the hours of the SharedSchedule filled in. A control plane has none.
func (s Setup) enabled() (all [slots]spec) {
	if s.controlPlane {
		return all
	}
	for i, one := range s.schedules {
		if one.shared {
			one.hours = s.sharedHours
		}
		if !one.disabled {
			all[i] = one
		}
	}
	return all
}

// longest returns the longest timeouts of the enabled schedules.
func (s Setup) longest() (longest spec) {
	for _, one := range s.enabled() {
		longest.grace = max(longest.grace, one.grace)
		longest.notice = max(longest.notice, one.notice)
		longest.drain = max(longest.drain, one.drain)
	}
	return longest
}

func (s Setup) isOverridden(slot int) bool { return s.Now.Before(s.overrides[slot].until) }

func (s Setup) isPaused() bool { return s.clusterPaused || slices.Contains(s.paused[:], true) }

// freezesNodes reports whether a pause also freezes the shutdown taints, as every pause except `kubectl 5spot pause`
// does.
func (s Setup) freezesNodes() bool {
	for slot, paused := range s.paused {
		if paused && !s.byCommand[slot] {
			return true
		}
	}
	return s.clusterPaused
}

// nextTransition returns the next time at which a window or Booking opens or closes, or an override expires. If there is
// none, it returns the same time tomorrow.
func (s Setup) nextTransition() time.Time {
	const day = 24 * time.Hour
	next, midnight := s.Now.Add(day), s.Now.Truncate(day)
	for i, one := range s.enabled() {
		opens, closes := midnight.Add(time.Duration(one.hours.from)*time.Hour), midnight.Add(time.Duration(one.hours.to)*time.Hour)
		for _, t := range []time.Time{opens, closes, opens.Add(day), s.overrides[i].until} {
			if one.exists() && t.After(s.Now) && t.Before(next) {
				next = t
			}
		}
	}
	return s.nextBookingEdge(next)
}

// wish is the size that the documentation promises for a setup. It is computed without the code under test.
type wish struct {
	// scheduled is false if no schedule is enabled. frozen is true if the manager must not or cannot scale.
	scheduled, frozen bool
	// own is true if the pool should have its own size. A peak can still raise it to size.
	own  bool
	size Size
	// ceiling is the outside size while the pool hibernates. It counts toward size.Max, but never raises the pool.
	// raisedTo is the largest maximum of the active peaks.
	ceiling  Size
	raisedTo int32
	// withoutPeaks is the size that the schedules with both sizes specify. runs is true if one of them specifies its
	// inside size, or an outside size that is as large.
	withoutPeaks Size
	runs         bool
	// hibernates is true if a schedule omits inside. raised is true if a peak is active.
	hibernates, raised bool
	// explicit is true if a schedule has both sizes.
	explicit bool
	active   [slots]bool
}

// allowsAsMuchAs reports whether w lowers no maximum of the earlier wish. It is false if either wish is frozen or
// leaves the pool its own size, or if only one of them is explicit.
func (w wish) allowsAsMuchAs(earlier wish) bool {
	bothSetTheSize := !w.own && !earlier.own && !w.frozen && !earlier.frozen
	return bothSetTheSize && w.explicit == earlier.explicit && w.size.Max >= earlier.size.Max && w.raisedTo >= earlier.raisedTo
}

func (s Setup) wish() wish {
	w := wish{frozen: s.isPaused() || s.ManagerDown || s.lacksInputs()}
	var explicit, asleep Size
	awake := false
	for i, one := range s.enabled() {
		if !one.exists() {
			continue
		}
		on := one.hours.from <= s.Now.Hour() && s.Now.Hour() < one.hours.to || s.isBooked(i, one)
		if s.isOverridden(i) {
			on = s.overrides[i].started
		} else if one.hours == (hours{}) {
			w.frozen = true
		}
		w.scheduled, w.active[i], w.hibernates = true, on, w.hibernates || !one.inside.Set
		w.runs = w.runs || one.inside.Set && one.outside.Set && (on || one.outside.Max >= one.inside.Max)
		switch {
		case !one.inside.Set:
			asleep, awake = asleep.orLarger(one.outside), awake || on
		case !on:
			explicit = explicit.orLarger(one.outside)
		case one.outside.Set:
			explicit = explicit.orLarger(one.inside)
		default:
			w.size, w.raised = w.size.orLarger(one.inside), true
		}
	}
	w.raisedTo = w.size.Max
	w.withoutPeaks = explicit
	switch {
	case explicit.Set:
		w.size, w.explicit = w.size.orLarger(explicit), true
	case asleep.Set && !awake:
		w.ceiling = asleep
		w.size = w.size.orLarger(Size{Max: asleep.Max, Set: true})
	default:
		w.own = true
	}
	return w
}
