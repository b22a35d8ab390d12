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

package bookings

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// IsRunning reports whether a Booking has begun and has not ended.
func IsRunning(b *v1alpha1.Booking, now time.Time) bool {
	return !b.Spec.From.After(now) && b.Spec.Until.After(now)
}

// Repeat returns a stored Booking as it is after `kubectl 5spot book` has requested its name again. It never takes
// time or a schedule away from a running Booking. An upcoming Booking loses time only if the request has another start,
// and an ended one is replaced.
func Repeat(stored *v1alpha1.Booking, requested v1alpha1.BookingSpec, now time.Time) (*v1alpha1.Booking, error) {
	if err := checkRepeat(stored, requested, now); err != nil {
		return nil, err
	}

	b := stored.DeepCopy()
	b.Spec = requested
	b.Spec.Reason = cmp.Or(requested.Reason, stored.Spec.Reason)

	hasEnded := !stored.Spec.Until.After(now)
	if !hasEnded && !namesSchedule(requested) {
		b.Spec.ScheduledPool = stored.Spec.ScheduledPool
		b.Spec.ScheduledMachine = stored.Spec.ScheduledMachine
	}

	hasOtherStart := !requested.From.IsZero() && !requested.From.Equal(&stored.Spec.From)
	moves := hasOtherStart && !IsRunning(stored, now)
	if !hasEnded && !moves {
		b.Spec.From = stored.Spec.From
		if stored.Spec.Until.After(requested.Until.Time) {
			b.Spec.Until = stored.Spec.Until
		}
	}

	// A Booking that is renewed every day would exceed its maximum length after a month. The earliest possible start
	// avoids a gap if the user's clock is ahead.
	start := b.Spec.From.Time
	if b.Spec.From.IsZero() {
		start = b.CreationTimestamp.Time
	}

	earliestStart := b.Spec.Until.Add(-MaxDuration)
	if earliestStart.After(start) {
		b.Spec.From = metav1.NewTime(earliestStart)
	}
	return b, nil
}

func checkRepeat(stored *v1alpha1.Booking, requested v1alpha1.BookingSpec, now time.Time) error {
	hasSameSchedule := requested.ScheduledPool == stored.Spec.ScheduledPool && requested.ScheduledMachine == stored.Spec.ScheduledMachine
	changesSchedule := namesSchedule(requested) && !hasSameSchedule
	switch {
	case stored.Spec.By != requested.By: // An administrator would otherwise replace it by accident.
		return fmt.Errorf("--name: Booking %s belongs to %s: choose another name", stored.Name, stored.Spec.By)
	case stored.Spec.ClusterName != requested.ClusterName:
		return fmt.Errorf("--name: Booking %s is for Cluster %s: choose another name", stored.Name, stored.Spec.ClusterName)
	case !stored.DeletionTimestamp.IsZero():
		return fmt.Errorf("--name: Booking %s is being deleted: choose another name", stored.Name)
	case changesSchedule && IsRunning(stored, now):
		return fmt.Errorf("--schedule: Booking %s is running for other schedules, whose Machines would be removed: "+
			"omit --schedule to extend it, or choose another --name", stored.Name)
	default:
		return nil
	}
}

func namesSchedule(spec v1alpha1.BookingSpec) bool {
	return spec.ScheduledPool != "" || spec.ScheduledMachine != ""
}
