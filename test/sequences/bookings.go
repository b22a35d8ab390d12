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
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// bookers is the number of users who can each hold one Booking.
const bookers = 2

// booking describes the Booking of one user. The zero value means that it does not exist.
type booking struct {
	// from is zero if the Booking applies at once.
	from, until time.Time
	// byName limits the Booking to the ScheduledPool in slot.
	byName bool
	slot   int
}

func (b booking) isRunning(now time.Time) bool { return !b.from.After(now) && b.until.After(now) }

// appliesTo reports whether the Booking activates the schedule in a slot, according to docs/how-to/wake-and-stop.md.
func (b booking) appliesTo(slot int, s spec) bool {
	shrinks := s.inside.Set && (s.inside.Min < s.outside.Min || s.inside.Max < s.outside.Max)
	switch {
	case shrinks, s.hours == hours{}:
		return false
	case b.byName:
		return b.slot == slot
	default:
		return s.outside.Set
	}
}

func (s Setup) isBooked(slot int, one spec) bool {
	return slices.ContainsFunc(s.bookings[:], func(b booking) bool { return b.isRunning(s.Now) && b.appliesTo(slot, one) })
}

// isRaisedByBooking reports whether a schedule is active only because of a Booking.
func (s Setup) isRaisedByBooking() bool {
	return s.wish().active != s.withoutBookings().wish().active
}

// nextBookingEdge returns the next start or end of a Booking, or limit if that is earlier.
func (s Setup) nextBookingEdge(limit time.Time) time.Time {
	for _, b := range s.bookings {
		for _, t := range []time.Time{b.from, b.until} {
			if t.After(s.Now) && t.Before(limit) {
				limit = t
			}
		}
	}
	return limit
}

// book creates or replaces the Booking of a user, and returns the action.
func (s *Sequence) book(user int, delay, length time.Duration) *Action {
	a := s.do("user %d books %s, starting in %s", user, length, delay)
	a.bookings[user] = booking{until: a.Now.Add(delay + length)}
	if delay > 0 {
		a.bookings[user].from = a.Now.Add(delay)
	}
	return a
}

func (s *Sequence) cancel(user int) { s.do("user %d cancels", user).bookings[user] = booking{} }

func (g generator) changeBooking(t *rapid.T) {
	user := rapid.IntRange(0, bookers-1).Draw(t, "user")
	if g.setup().bookings[user] != (booking{}) && rapid.Bool().Draw(t, "cancel") {
		g.cancel(user)
		return
	}
	delay := rapid.SampledFrom([]time.Duration{0, 0, time.Hour, 8 * time.Hour}).Draw(t, "delay")
	length := rapid.SampledFrom([]time.Duration{time.Hour, 7 * time.Hour, 21 * time.Hour}).Draw(t, "length")
	a := g.book(user, delay, length)
	if sometimes.Draw(t, "by name") {
		slot, _ := g.scheduledPool(t)
		a.Text += ", only for " + slotNames[slot]
		a.bookings[user].byName = true
		a.bookings[user].slot = slot
	}
}

// writeBookings writes the Bookings that an action changes or restores.
func (u User) writeBookings(ctx context.Context, before Setup, a Action) error {
	var errs []error
	for user, b := range a.bookings {
		if b == before.bookings[user] && a.event != restore {
			continue
		}
		o := &v1alpha1.Booking{ObjectMeta: u.named(fmt.Sprint(u.Pool, "-", user))}
		if b == (booking{}) || a.event == restore {
			errs = append(errs, u.remove(ctx, o))
		}
		if b == (booking{}) {
			continue
		}
		errs = append(errs, u.put(ctx, o, func() {
			o.Spec = v1alpha1.BookingSpec{ClusterName: u.Cluster, From: metav1.NewTime(b.from), Until: metav1.NewTime(b.until), By: "anna"}
			if b.byName {
				o.Spec.ScheduledPool = u.scheduledPool(b.slot).Name
			}
		}))
	}
	return errors.Join(errs...)
}

// bookingsOnlyAdd checks that a change to the Bookings shrinks the pool only if it changes or cancels a running
// Booking, and so lowers the scheduled size. If a Booking cancels a scale-down, its end starts a new one, which can
// finish sooner if a shorter grace period or drain timeout applies then.
func bookingsOnlyAdd(h *history) string {
	if h.now.bookings == h.before.bookings || !h.shrank() {
		return ""
	}
	before := h.before.wish()
	lowersSize := h.wish.size != before.size || h.wish.own != before.own
	for user, b := range h.before.bookings {
		withdrawn := b.isRunning(h.now.Now) && b != h.now.bookings[user]
		if withdrawn && lowersSize {
			return ""
		}
	}
	return "the pool shrank although no Booking that it needed was withdrawn"
}

// bookingsRestoreTheMinimum checks that a regular transition during a Booking restores the scheduled minimum. That
// includes a window that closes, after which only the Booking keeps the pool running.
func bookingsRestoreTheMinimum(h *history) string {
	if h.wish.frozen || !h.isUndisturbedSince(h.now.Now) {
		return ""
	}
	before := h.before.withoutBookings().wish()
	regular := h.now.withoutBookings().wish()
	for slot, one := range h.now.enabled() {
		isSuperseded := h.wish.explicit && !one.inside.Set
		isBooked := h.wish.active[slot] && h.now.isBooked(slot, one) && !isSuperseded
		if isBooked && before.active[slot] != regular.active[slot] && h.now.Replicas < h.wish.size.Min {
			return "a regular transition during a Booking has not restored the scheduled minimum"
		}
	}
	return ""
}
