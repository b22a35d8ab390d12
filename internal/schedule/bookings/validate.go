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
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// MaxDuration is the length of the longest Booking.
const MaxDuration = 31 * 24 * time.Hour

var (
	untilPath   = field.NewPath("spec", "until")
	machinePath = field.NewPath("spec", "scheduledMachine")
)

// Validate repeats the admission checks, in case the CRD or the policy is outdated or missing.
func Validate(b *v1alpha1.Booking) field.ErrorList {
	var errs field.ErrorList
	problem := checkEnd(b)
	if problem != "" {
		errs = append(errs, field.Invalid(untilPath, b.Spec.Until.UTC().Format(time.RFC3339), problem))
	}
	if b.Spec.ScheduledPool != "" && b.Spec.ScheduledMachine != "" {
		errs = append(errs, field.Forbidden(machinePath, "cannot be combined with scheduledPool: create one Booking for each"))
	}
	return errs
}

// checkEnd returns the problem of spec.until, or "".
func checkEnd(b *v1alpha1.Booking) string {
	from, until := b.Spec.From.Time, b.Spec.Until.Time
	created := b.CreationTimestamp.Time
	switch {
	case until.IsZero():
		return "must be a time such as 2027-01-09T14:00:00Z"
	case !until.After(from):
		return "must be later than from"
	case !from.IsZero() && until.Sub(from) > MaxDuration:
		return "must be at most 31 days after from: shorten the Booking, or change the schedule"
	case from.IsZero() && !created.IsZero() && until.Sub(created) > MaxDuration:
		return "must be at most 31 days after the creation of the Booking: shorten the Booking, or set spec.from"
	default:
		return ""
	}
}

// DescribeLimit returns the message for a Booking beyond the [Limit].
func DescribeLimit(cluster string) string {
	return fmt.Sprintf("Cluster %s has reached its limit of %d Bookings, so this one has no effect until earlier ones end or are deleted", cluster, Limit)
}
