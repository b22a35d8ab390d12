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

package main

import (
	"fmt"
	"io"
	"slices"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/bookings/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// printBookingEffects prints the machine-hours that a Booking adds to each target, and warns about what outranks it.
// before and after hold the same targets, without and with the Booking.
func printBookingEffects(out, warnings io.Writer, b *v1alpha1.Booking, before, after targets.Result, now time.Time) {
	if after.Mismatch != nil {
		fmt.Fprintf(warnings, "Warning: %s\n", after.Mismatch.Message)
		return
	}
	isSameTarget := func(a, b *targets.Target) bool { return a.String() == b.String() }
	if !slices.EqualFunc(before.Targets, after.Targets, isSameTarget) { // Another command has changed the Booking's schedule.
		return
	}
	// The range includes the longest early start and grace period.
	start := bookings.StartAfter(b, now)
	from := start.Add(-min(inputs.MaxTimeout, start.Sub(now)))
	to := b.Spec.Until.Add(2 * inputs.MaxTimeout)

	for i, t := range after.Targets {
		obstacle := t.ObstacleAt(start)
		if obstacle != nil {
			fmt.Fprintf(warnings, "Warning: the Booking does not start %s: %s\n", t, withoutControlCharacters(obstacle.Message))
			continue
		}
		extraAt := func(load pool.Load) float64 {
			return max(machineHours(t, from, to, load)-machineHours(before.Targets[i], from, to, load), 0)
		}
		extra := formatHourRange(extraAt(pool.AtMinimum), extraAt(pool.AtMaximum))
		fmt.Fprintf(out, "  %s: %s extra machine-hours\n", t, extra)
	}
}

// machineHours returns the running time of a target's Machines between two times.
func machineHours(t *targets.Target, from, to time.Time, load pool.Load) float64 {
	if t.Machine == nil {
		return t.Decision.MachineHours(from, to, load)
	}
	var total time.Duration
	for _, span := range t.Plans()[0].Spans(from, to) {
		total += span.To.Sub(span.From)
	}
	return total.Hours()
}

// formatHourRange keeps one decimal, because many Bookings last less than an hour.
func formatHourRange(a, b float64) string {
	low, high := fmt.Sprintf("%.1f", min(a, b)), fmt.Sprintf("%.1f", max(a, b))
	if low == high {
		return low
	}
	return low + " to " + high
}
