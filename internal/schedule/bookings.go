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

package schedule

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// bookedPeriod is the time [from, to), in Unix seconds, that overlapping or adjacent Bookings cover.
type bookedPeriod struct {
	from, to int64
	bookings []*v1alpha1.Booking
}

// bookedPeriods are sorted by time, and neither overlap nor touch.
type bookedPeriods []bookedPeriod

// mergeBookings returns the periods that the Bookings cover. A Booking without a start begins at since or, if that
// is zero, has always applied. Its creation time would not do, because a move changes it.
func mergeBookings(all []*v1alpha1.Booking, since time.Time) bookedPeriods {
	startOf := func(b *v1alpha1.Booking) int64 {
		switch {
		case !b.Spec.From.IsZero():
			return b.Spec.From.Unix()
		case !since.IsZero():
			return since.Unix()
		default:
			return -forever
		}
	}

	sorted := slices.Clone(all)
	slices.SortStableFunc(sorted, func(a, b *v1alpha1.Booking) int { return cmp.Compare(startOf(a), startOf(b)) })

	var periods bookedPeriods
	for _, b := range sorted {
		from, to := startOf(b), b.Spec.Until.Unix()
		if to <= from {
			continue
		}
		if len(periods) == 0 || periods[len(periods)-1].to < from {
			periods = append(periods, bookedPeriod{from: from, to: to})
		}
		last := &periods[len(periods)-1]
		last.to = max(last.to, to)
		last.bookings = append(last.bookings, b)
	}
	return periods
}

// search returns the index of the first period that ends after the given Unix time, and whether it has begun.
func (periods bookedPeriods) search(unix int64) (i int, covers bool) {
	i = sort.Search(len(periods), func(i int) bool { return periods[i].to > unix })
	return i, i < len(periods) && periods[i].from <= unix
}

// WithBookings returns a plan with another value of [Inputs.Bookings]. The schedule is not compiled again, so the
// Clusters that share it can cheaply have a plan each.
func (p *Plan) WithBookings(all []*v1alpha1.Booking) *Plan {
	unchanged := len(all) == 0 && len(p.booked) == 0
	if unchanged || !p.hasWindows {
		return p
	}
	changed := *p
	changed.booked = mergeBookings(all, time.Time{})
	return &changed
}

// Bookings returns the Bookings that are windows of the plan, sorted by their start.
func (p *Plan) Bookings() []*v1alpha1.Booking {
	var all []*v1alpha1.Booking
	for _, period := range p.booked {
		all = append(all, period.bookings...)
	}
	return all
}

// IsBookedBefore reports whether a Booking of the plan begins at or before t.
func (p *Plan) IsBookedBefore(t time.Time) bool {
	return len(p.booked) > 0 && p.booked[0].from <= t.Unix()
}

// inWindow reports whether the timeline or a Booking is active at the given Unix time.
func (p *Plan) inWindow(unix int64) bool {
	_, isBooked := p.booked.search(unix)
	return isBooked || p.activeOnTimeline(unix)
}

// nextWindowTransition returns the first second after the given Unix time at which the result of inWindow
// changes, or forever if there is none.
func (p *Plan) nextWindowTransition(unix int64) int64 {
	next, _ := p.booked.search(unix)
	if next == len(p.booked) {
		return p.nextTimelineTransition(unix)
	}
	if !p.inWindow(unix) {
		return min(p.nextTimelineTransition(unix), p.booked[next].from)
	}

	for unix <= lastUnix {
		i, isBooked := p.booked.search(unix)
		switch {
		case isBooked:
			unix = p.booked[i].to
		case p.activeOnTimeline(unix):
			unix = p.nextTimelineTransition(unix)
		default:
			return unix
		}
	}
	return forever
}

// previousWindowTransition returns the last second at or before the given Unix time at which the result of inWindow
// changed, or -forever if there is none.
func (p *Plan) previousWindowTransition(unix int64) int64 {
	if len(p.booked) == 0 || unix < p.booked[0].from {
		return p.previousTimelineTransition(unix)
	}
	if !p.inWindow(unix) {
		next, _ := p.booked.search(unix)
		return max(p.previousTimelineTransition(unix), p.booked[next-1].to)
	}

	for unix >= firstUnix {
		i, isBooked := p.booked.search(unix)
		switch {
		case isBooked:
			unix = p.booked[i].from - 1
		case p.activeOnTimeline(unix):
			unix = p.previousTimelineTransition(unix) - 1
		default:
			return unix + 1
		}
	}
	return -forever
}

// stateWhileBookingsAreUnreadable keeps a Machine outside its windows, because a Booking may be the reason why it runs.
func (p *Plan) stateWhileBookingsAreUnreadable(state State) State {
	state.Wants = Keep
	state.Reason = v1alpha1.ScheduleNotFoundReason
	state.Message = p.unreadableBookings + ". Until then, the schedule deletes no Machine"
	state.Missing = state.Message
	return state
}

// bookingAt returns a Booking that covers the given Unix time. It chooses the one that ends last, so that short
// Bookings do not keep changing the message.
func (p *Plan) bookingAt(unix int64) *v1alpha1.Booking {
	i, _ := p.booked.search(unix)
	candidates := p.booked[i].bookings
	longest := candidates[0]
	for _, b := range candidates {
		if b.Spec.From.Unix() <= unix && b.Spec.Until.After(longest.Spec.Until.Time) {
			longest = b
		}
	}
	return longest
}

// bookingAhead returns the Booking that opens the next window, or nil if the regular schedule opens it.
func (p *Plan) bookingAhead(unix int64) *v1alpha1.Booking {
	opens := p.nextWindowTransition(unix)
	_, isBooked := p.booked.search(opens)
	if !isBooked || p.activeOnTimeline(opens) {
		return nil
	}
	return p.bookingAt(opens)
}

// DescribeBooking returns message text such as `Booking load-test by anna, "release 2.0"`.
func DescribeBooking(b *v1alpha1.Booking) string {
	text := "Booking " + b.Name
	if b.Spec.By != "" {
		text += " by " + b.Spec.By
	}
	if b.Spec.Reason != "" {
		text += fmt.Sprintf(", %q", b.Spec.Reason)
	}
	return text
}

// MissedBookingCondition is the type of the condition that [MissedBooking] returns.
const MissedBookingCondition = "LastWindowFailed"

// MissedBooking returns the condition of a Booking that began and ended while the manager was down, or nil.
func MissedBooking(b *v1alpha1.Booking) *metav1.Condition {
	return meta.FindStatusCondition(b.Status.Conditions, MissedBookingCondition)
}
