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
	"slices"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// Remaining returns each Booking that ends after a time once, sorted by start.
func Remaining(all []*v1alpha1.Booking, now time.Time) []*v1alpha1.Booking {
	remaining := slices.DeleteFunc(slices.Clone(all), func(b *v1alpha1.Booking) bool { return !b.Spec.Until.After(now) })
	slices.SortFunc(remaining, compareStart)
	return slices.CompactFunc(remaining, func(a, b *v1alpha1.Booking) bool { return a.Namespace == b.Namespace && a.Name == b.Name })
}

// maxDescribed keeps the Bookings of CI jobs from filling the terminal.
const maxDescribed = 20

// Describe returns one line for each Booking, with its user, Cluster and period. It shortens a long list.
func Describe(all []*v1alpha1.Booking, zone *time.Location) []string {
	var lines []string
	for i, b := range all {
		if i == maxDescribed {
			return append(lines, fmt.Sprintf("%d more Bookings: list them with `kubectl get bookings`", len(all)-i))
		}
		period := "until " + timezone.Format(b.Spec.Until.In(zone))
		if !b.Spec.From.IsZero() {
			period = "from " + timezone.Format(b.Spec.From.In(zone)) + " " + period
		}
		lines = append(lines, fmt.Sprintf("%s: Cluster %s %s", schedule.DescribeBooking(b), b.Spec.ClusterName, period))
	}
	return lines
}
