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

package overview

import (
	"fmt"
	"slices"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

// Booking is a running or upcoming Booking of an item.
type Booking struct {
	Name string `json:"name"`
	v1alpha1.BookingSpec
}

func (i *Item) addBookings(now time.Time, all []*v1alpha1.Booking) {
	for _, b := range bookings.Remaining(all, now) {
		i.Bookings = append(i.Bookings, Booking{Name: b.Name, BookingSpec: b.Spec})
	}
}

// addBooking adds an item for a Booking that applies to no other item, or whose status may be out of date.
func (b *builder) addBooking(booking *v1alpha1.Booking) {
	item := newItem("Booking", booking, booking.Spec.ClusterName)
	item.addBookings(b.Now, []*v1alpha1.Booking{booking})
	item.onlyIfStale = !diagnosis.HasNoTarget(booking)
	hasEnded := len(item.Bookings) == 0
	if !item.onlyIfStale || !hasEnded {
		b.add(item, booking.Labels)
	}
}

// staleBooking returns the finding about a Booking of the item whose status is out of date, or an empty one.
func staleBooking(item Item, result diagnosis.Result) health.Finding {
	for _, booking := range item.Bookings {
		v := result.Verdict(diagnosis.Subject{Kind: "Booking", Namespace: item.Namespace, Name: booking.Name, ClusterName: item.Cluster})
		if v.Reason == diagnosis.StaleReason {
			return v.Health.Because(v.Reason, "Booking "+booking.Name+": "+v.Message)
		}
	}
	return health.Finding{}
}

// allowForHiddenBooking trusts the manager if it reports a reason that only a hidden Booking can explain.
func (b *builder) allowForHiddenBooking(item *Item, h *diagnosis.Hosts, reason string) {
	unexpectedStart := reason == v1alpha1.StartingEarlyReason && h.LateEdge == lateness.Cleanup
	if !b.bookingsHidden || (reason != v1alpha1.BookedReason && !unexpectedStart) {
		return
	}
	h.LateEdge = ""
	h.Behind = false
	item.Raise(health.Warning.Because(v1alpha1.BookedReason, "The wanted Nodes and the next change omit a Booking. Ask for the RBAC permission to list Bookings"))
}

// lastActivation returns the last transition of a pool, or the start of the Booking that has woken it since.
func lastActivation(d sizing.Decision) time.Time {
	booked := d.Bookings()
	if !d.Target.IsBooked() || len(booked) == 0 {
		return d.Target.Since
	}
	return instants.Latest(d.Target.Since, booked[0].Spec.From.Time, booked[0].CreationTimestamp.Time)
}

// maxListedBookings keeps the Bookings of CI jobs from filling a row.
const maxListedBookings = 3

// describeBookings says who has booked an item, and for which period. Without details, it only counts several Bookings.
func (r *Report) describeBookings(i Item, withDetails bool) []string {
	if !withDetails && len(i.Bookings) > 1 {
		last := slices.MaxFunc(i.Bookings, func(a, b Booking) int { return a.Until.Compare(b.Until.Time) })
		return []string{fmt.Sprintf("%d Bookings, last ends %s", len(i.Bookings), r.when(i, last.Until.Time))}
	}

	var all []string
	for n, b := range i.Bookings {
		if n == maxListedBookings {
			return append(all, fmt.Sprintf("and %d more", len(i.Bookings)-n))
		}
		text := "booked by " + b.By
		if b.From.After(r.At) {
			text += " from " + r.when(i, b.From.Time)
		}
		text += " until " + r.when(i, b.Until.Time)
		if withDetails && b.Reason != "" {
			text += " (" + b.Reason + ")"
		}
		all = append(all, text)
	}
	return all
}
