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

package booking

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// wasMissed reports whether the status of a Booking that has ended is from before its start. A Booking that was
// restored after its end, or edited into the past, does not count.
func wasMissed(b *v1alpha1.Booking) bool {
	reason := conditions.GetReason(b, v1alpha1.ReadyCondition)
	wasUpcoming := reason == v1alpha1.BookingUpcomingReason && b.Status.ObservedGeneration == b.Generation
	length := b.Spec.Until.Sub(bookings.StartAfter(b, b.CreationTimestamp.Time))
	return (reason == "" || wasUpcoming) && length >= time.Minute
}

// reportMiss sets the condition LastWindowFailed, which lasts until the Booking is renewed or deleted.
func reportMiss(before, after *v1alpha1.Booking, now time.Time) {
	switch {
	case after.Spec.Until.After(now):
		conditions.Delete(after, schedule.MissedBookingCondition)
	case wasMissed(before):
		conditions.Set(after, metav1.Condition{
			Type: schedule.MissedBookingCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(now).Rfc3339Copy(),
			Reason:  v1alpha1.LastWindowFailedReason,
			Message: "The manager did not run during the Booking, so it started no Machine: check the manager's Pod and its log",
		})
	}
}
