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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// manualSize records that a user had scaled the pool above its scheduled size when a Booking began. The pool returns to
// these replicas afterwards. Otherwise, anyone could remove them by creating and cancelling a Booking.
type manualSize struct {
	Replicas int32 `json:"replicas"`
	// Scheduled and Since are the maximum and the previous transition of the schedules without their Bookings.
	Scheduled int32     `json:"scheduled,omitempty"`
	Since     time.Time `json:"since,omitzero"`
}

// trackManualSize returns the value for [seen.Manual].
func (c situation) trackManualSize(s State) manualSize {
	isTransition := c.transition || s.seen.Settling.Transition
	if isTransition || c.requested {
		return manualSize{}
	}

	scaledUpByOthers := s.Applied.Mode == Sized && s.Replicas > s.Applied.Size.Max && s.GracePeriod == nil
	bookingBegins := c.due && c.Target.IsBooked()
	if !bookingBegins || !scaledUpByOthers {
		return s.seen.Manual
	}

	regular := c.Target.withoutBookings()
	regularKeepsThem := regular.sizeFor(s).Max >= s.Applied.Size.Max || regular.keepsFullOutsideSize(s)
	if s.seen.Own || !regularKeepsThem {
		return s.seen.Manual
	}
	return manualSize{Replicas: s.Replicas, Scheduled: regular.Size.Max, Since: regular.Since}
}

// replicasUnder returns the recorded replicas, or zero if the schedules would have overridden them without Bookings.
func (m manualSize) replicasUnder(t Target) int32 {
	if m.Replicas == 0 || t.Since.After(m.Since) || t.withoutBookings().Size.Max < m.Scheduled {
		return 0
	}
	return m.Replicas
}

// withoutBookings returns the sizes that would apply now if there were no Bookings.
func (t Target) withoutBookings() Target {
	sources := slices.Clone(t.Sources)
	for i, s := range sources {
		if s.isBooked {
			sources[i].State.Wants = schedule.Off
		}
	}
	return combine(sources)
}
