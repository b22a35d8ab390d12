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
	"slices"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// A Booking is a lower limit on the regular schedule. That schedule has its transitions as if there were no Bookings.
// During a Booking, they act like `kubectl 5spot start`: they restore the minimum, and remove no Machine.
//
// For example, a pool has 3 replicas from 08:00 to 18:00, and is booked from 17:00 until 14:00 on the next day. If a user
// scales it to 1 in the afternoon, it has 3 replicas again at 18:00. If the user does so at night, it has them at 08:00.

// WithBookings returns the schedule with those of its Cluster's Bookings that apply to it, as additional windows.
func (s Source) WithBookings(all []*v1alpha1.Booking, now time.Time) Source {
	if !s.isValidAndEnabled() && !s.LacksOnlyExceptions() {
		return s
	}

	windows := lists.Filter(all, func(b *v1alpha1.Booking) bool { return s.IsBookedBy(b.Spec) })
	if len(windows) == 0 {
		return s
	}

	s.regular = s.plan
	s.plan = s.plan.WithBookings(windows)
	return s.at(now)
}

// hasBookings reports whether [Source.WithBookings] has added a window to the schedule.
func (s Source) hasBookings() bool { return s.regular != nil }

// IsBookedBy reports whether a Booking of the pool's Cluster is a window of the schedule.
func (s Source) IsBookedBy(booking v1alpha1.BookingSpec) bool {
	switch {
	case booking.ScheduledMachine != "" || s.ShrinksInWindow():
		return false
	case booking.ScheduledPool != "":
		return booking.ScheduledPool == s.Name
	default: // A Booking of the whole Cluster starts no peak.
		return !s.OnlyRaises
	}
}

// ShrinksInWindow reports whether the inside size is below the outside size. Such a schedule cannot be booked,
// because one more window would remove Nodes.
func (s Source) ShrinksInWindow() bool { return s.Inside != nil && !s.Inside.Covers(s.Outside) }

// Plan returns the compiled schedule with its Bookings. It can be nil if the schedule has a problem.
func (s Source) Plan() *schedule.Plan { return s.plan }

// lastTransition returns the previous transition that overrides manual scaling, or zero. The start and the end of a
// Booking do not count, so a Booking that does not change the scheduled size leaves the pool alone.
func (s Source) lastTransition() time.Time {
	if !s.hasBookings() {
		return s.State.Since
	}
	return s.regularSince
}

// nextTransition returns the next time at which the schedule must be evaluated again, or zero. Unlike State.Until, it
// includes a regular transition during a Booking.
func (s Source) nextTransition() time.Time { return instants.Earliest(s.State.Until, s.regularUntil) }

// isBridged reports whether a Booking has kept the schedule active across its previous regular transition.
func (s Source) isBridged() bool { return s.State.Since.Before(s.lastTransition()) }

// hasJustPassedBookedTransition reports whether such a transition was less than a minute ago. Those of unsettled schedules are not stored.
func (t Target) hasJustPassedBookedTransition(now time.Time) bool {
	return slices.ContainsFunc(t.Sources, func(s Source) bool {
		return s.isBridged() && now.Sub(s.lastTransition()) < time.Minute
	})
}

// hasRunningOrRecentBooking reports whether an active schedule of the pool has a Booking that is running or has just ended.
func (t Target) hasRunningOrRecentBooking(now time.Time) bool {
	return slices.ContainsFunc(t.Sources, func(s Source) bool {
		isActiveWithBookings := s.IsActive() && s.hasBookings()
		return isActiveWithBookings && s.plan.IsBookedBefore(now)
	})
}

// Bookings returns the running and upcoming Bookings of the pool, sorted by their start.
func (d Decision) Bookings() []*v1alpha1.Booking {
	var all []*v1alpha1.Booking
	for _, s := range d.Target.Sources {
		all = append(all, s.Bookings()...)
	}
	return bookings.Remaining(all, d.Time())
}

// Bookings returns the Bookings that are windows of the schedule.
func (s Source) Bookings() []*v1alpha1.Booking {
	if !s.hasBookings() {
		return nil
	}
	return s.plan.Bookings()
}

// IsBooked reports whether a schedule of the pool is active only because of a Booking.
func (t Target) IsBooked() bool {
	return slices.ContainsFunc(t.Sources, func(s Source) bool { return s.isBooked })
}

// IsRaisedBy reports whether the named peak is active, or has ended while the pool still has its size, for example
// during the grace period. The kubectl plugin uses it to find the ScheduledPools that keep a pool running.
func (d Decision) IsRaisedBy(name string) bool {
	raisedTo := d.in.State.seen.RaisedTo
	return slices.ContainsFunc(d.Target.Sources, func(s Source) bool {
		if s.Name != name || !s.OnlyRaises {
			return false
		}

		peakSize := s.withActive(true).size().Max
		isEnding := raisedTo > d.Target.Raise.Max && raisedTo == peakSize
		return s.IsActive() || isEnding
	})
}

// RaisedSize returns the size to which a running Booking raises the pool. That size ignores stops and pauses, so the
// caller must check whether one of them blocks the Booking. It also ignores other Bookings.
//
// It returns false if the regular schedules alone ask for that size, both now and at the earlier time. A Booking that is
// waiting for Nodes passes its start as that time, so it keeps waiting even if a regular window has opened since.
func (d Decision) RaisedSize(booking v1alpha1.BookingSpec, earlier time.Time) (Size, bool) {
	regular := slices.Clone(d.Target.Sources)
	booked := slices.Clone(d.Target.Sources)
	for i, s := range d.Target.Sources {
		regularPlan := s.plan
		if s.hasBookings() {
			regularPlan = s.regular
		}

		isOpen := regularPlan.IsOpen(earlier) && regularPlan.IsOpen(d.in.Now) // An early start does not count, because its Nodes are still booting.
		regular[i] = s.withActive(isOpen)
		booked[i] = s.withActive(isOpen || s.IsBookedBy(booking))
	}

	withoutBooking := wanted(d.Own, regular)
	withBooking := wanted(d.Own, booked)
	if !withoutBooking.Wanted.Covers(withBooking.Wanted) {
		return withBooking.Wanted, true
	}

	// A Booking that wakes a hibernating pool also counts if the saved size is lost or unreadable, and cannot be compared.
	wakes := withBooking.Target.Own && !withoutBooking.Target.Own
	ownSizeIsUnknown := d.seen.LostSize != nil || d.InvalidSavedSize() != ""
	return withBooking.Wanted, wakes && ownSizeIsUnknown
}

// withActive returns the schedule as if it were active or inactive.
func (s Source) withActive(active bool) Source {
	s.State.Wants = schedule.Off
	if active {
		s.State.Wants = schedule.On
	}
	return s
}

// lostLeadTimeOfBooking reports whether the pool was started early for a Booking by a learned lead time that the schedule
// has since lost, for example in a rename. [settlingEnd] then keeps the pool from shrinking until it starts again.
// The evidence is the stored next transition: it is later than the start for that Booking, or adds no replicas.
func (s Source) lostLeadTimeOfBooking(stored State, now time.Time) bool {
	if !s.hasBookings() || !s.LearnsLeadTime { // LearnsLeadTime is true only while no measured start is known.
		return false
	}
	if s.IsActive() || schedule.Overridden(s.State.Reason) {
		return false
	}

	nextStart := s.State.Until
	if nextStart.Sub(now) > inputs.MaxAutoEarlyStart { // No lead time is that long.
		return false
	}

	storedNext := stored.seen.Next
	if storedNext.At.After(nextStart) { // The manager had already passed this start.
		return true
	}

	addsNothing := storedNext.Own == stored.seen.Own && stored.appliedSize().Covers(storedNext.size())
	return storedNext.At.After(now) && addsNothing
}
