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

package v1alpha1

// Reasons of Ready on a Booking.
const (
	// BookingNodesReadyReason: the Booking has begun, and the Nodes that it adds accept Pods. So does at least one Node
	// of each other booked pool that wants Nodes. Ready is True.
	BookingNodesReadyReason = "NodesReady"
	// BookingUpcomingReason: spec.from is in the future. The message names what will run, or what would prevent it.
	BookingUpcomingReason = "Upcoming"
	// BookingStartingReason: the Booking has begun, and its Nodes are not usable yet. This wait has no deadline.
	BookingStartingReason = "Starting"
	// BookingEndedReason: spec.until has passed. The manager deletes the Booking a day later.
	BookingEndedReason = "Ended"
	// BookingNothingMatchesReason: the Cluster has no schedule to which the Booking can add hours. Ready is True if
	// the Booking names no schedule. Otherwise, the message names the field to correct.
	BookingNothingMatchesReason = "NothingMatches"
	// BookingLimitExceededReason: the Cluster has 1,000 other Bookings that start earlier and have not ended. This
	// Booking has no effect until enough of them end or are deleted.
	BookingLimitExceededReason = "TooManyBookings"
)
