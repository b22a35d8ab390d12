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

package override

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// readBookings reads the Bookings of the object, or of the objects that follow the override of a SharedSchedule.
func (t *overrideTarget) readBookings(ctx context.Context, management live.Reader, now time.Time) {
	if t.Ref.Kind != kinds.SharedSchedule {
		t.booked, t.bookedErr = management.BookingsOf(ctx, t.Object, now)
		return
	}

	for i := range t.members {
		member := &t.members[i]
		if member.hasOwnOverride(now) {
			continue
		}
		member.readBookings(ctx, management, now)
		t.booked = append(t.booked, member.booked...)
		t.bookedErr = cmp.Or(t.bookedErr, member.bookedErr)
	}
	t.booked = bookings.Remaining(t.booked, now)
}

// bookedUntil returns the time until which Bookings follow each other without a gap, or now if none is running.
func (t overrideTarget) bookedUntil(now time.Time) time.Time {
	end := now
	for _, b := range t.booked {
		if !b.Spec.From.After(end) && b.Spec.Until.After(end) {
			end = b.Spec.Until.Time
		}
	}
	return end
}

// describeEarlierStart returns a clause about the first Booking that applies after a stop has ended, and before the
// plan is on again. It returns "" if there is none. The plan of a ScheduledPool or SharedSchedule knows no Bookings.
func (t overrideTarget) describeEarlierStart(plan *schedule.Plan, now, stoppedUntil time.Time) string {
	offUntil := plan.At(now).Until
	for _, b := range t.booked {
		start := instants.Latest(b.Spec.From.Time, stoppedUntil)
		isEarlier := offUntil.IsZero() || start.Before(offUntil)
		if isEarlier && b.Spec.Until.After(start) {
			return fmt.Sprintf(", but %s starts the Machines of Cluster %s on %s", schedule.DescribeBooking(b), b.Spec.ClusterName, plan.When(start))
		}
	}
	return ""
}

// interruptedBookings returns a warning for each Booking that overlaps a stop.
func (t overrideTarget) interruptedBookings(stoppedUntil time.Time, zone *time.Location) []string {
	interrupted := slices.DeleteFunc(slices.Clone(t.booked), func(b *v1alpha1.Booking) bool { return !stoppedUntil.After(b.Spec.From.Time) })
	var warnings []string
	for _, line := range bookings.Describe(interrupted, zone) {
		warnings = append(warnings, "this interrupts "+line)
	}
	if t.bookedErr != nil {
		warnings = append(warnings, "this may interrupt Bookings, which cannot be read: "+t.bookedErr.Error())
	}
	return warnings
}
