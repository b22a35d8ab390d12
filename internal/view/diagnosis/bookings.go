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

package diagnosis

import (
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// HasNoTarget reports whether a Booking applies to no pool or ScheduledMachine. The targets of any other Booking report
// its problems.
func HasNoTarget(b *v1alpha1.Booking) bool {
	switch conditions.GetReason(b, v1alpha1.ReadyCondition) {
	case v1alpha1.InvalidSpecReason, v1alpha1.ClusterNotFoundReason, v1alpha1.BookingNothingMatchesReason, v1alpha1.BookingLimitExceededReason:
		return true
	}
	return false
}

// checkBooking sets only a verdict, because no alert is specific to Bookings.
func (e *examiner) checkBooking(b *v1alpha1.Booking) {
	var nextChange time.Time
	if conditions.GetReason(b, v1alpha1.ReadyCondition) == v1alpha1.BookingUpcomingReason {
		nextChange = b.Spec.From.Time
	}
	e.judge(SubjectOf(b, b.Spec.ClusterName), b, b.Status.ObservedGeneration, nextChange, nil)
}
