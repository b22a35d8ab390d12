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

package book

import (
	"fmt"
	"slices"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// describeBookingEffects returns the machine-hours that a Booking adds to each target, and warnings about what outranks
// it. before and after hold the same targets, without and with the Booking.
func describeBookingEffects(b *v1alpha1.Booking, before, after targets.Result, now time.Time) (effects, warnings []string) {
	if after.Mismatch != nil {
		return nil, []string{after.Mismatch.Message}
	}

	isSameTarget := func(a, b *targets.Target) bool { return a.String() == b.String() }
	if !slices.EqualFunc(before.Targets, after.Targets, isSameTarget) { // Another command has changed the Booking's schedule.
		return nil, nil
	}

	// The range includes the longest early start and grace period.
	start := bookings.StartAfter(b, now)
	from := start.Add(-min(inputs.MaxTimeout, start.Sub(now)))
	zone := scheduled.ZoneOfTargets(after)

	for i, t := range after.Targets {
		obstacle := t.ObstacleAt(start)
		if obstacle != nil {
			warnings = append(warnings, fmt.Sprintf("the Booking does not start %s: %s", t, timezone.ConvertTimestamps(obstacle.Message, zone)))
			continue
		}
		if empty := pool.DescribeEmptyWake(t.Pool, t.Decision); empty != "" {
			warnings = append(warnings, empty)
		}

		to, note := b.Spec.Until.Add(2*inputs.MaxTimeout), ""
		if lacksExceptions(t) {
			to = b.Spec.Until.Add(t.Decision.Policy().GracePeriod)
			note = ". The pool does not shrink afterwards while its list of exceptions is missing"
		}
		extraAt := func(load sizing.Load) float64 {
			return max(machineHours(t, from, to, load)-machineHours(before.Targets[i], from, to, load), 0)
		}
		extra := formatHourRange(extraAt(sizing.AtMinimum), extraAt(sizing.AtMaximum))
		effects = append(effects, fmt.Sprintf("%s: %s extra machine-hours%s", t, extra, note))
	}
	return effects, warnings
}

// lacksExceptions reports whether a target is a pool whose booked schedule imports a list of exceptions that is missing.
func lacksExceptions(t *targets.Target) bool {
	return t.Machine == nil && slices.ContainsFunc(t.Plans(), (*schedule.Plan).LacksOnlyExceptions)
}

// describeCoveringNotices returns a warning for each target whose shutdown notice has begun at the start of a Booking.
func describeCoveringNotices(found targets.Result, start time.Time) []string {
	var warnings []string
	for _, t := range found.Targets {
		notices, policy := shutdownOf(t)
		if len(notices) == 0 || t.ObstacleAt(start) != nil {
			continue
		}
		longest := notices[0]
		drain := lastDrain(t, policy, start)
		if drain.IsZero() || longest.Start(drain).After(start) || !givesNoticeAt(t, drain) {
			continue
		}
		warnings = append(warnings, fmt.Sprintf("Pods without a toleration for %s cannot start on the booked Nodes of %s, "+
			"because its shutdown notice covers the whole Booking. Book for more than %s, and add the time in which Pods must start",
			longest.Key(), t, closing.Notice(time.Duration(longest)-policy.GracePeriod)))
	}
	return warnings
}

func shutdownOf(t *targets.Target) (closing.Notices, shutdown.Policy) {
	if t.Machine != nil {
		return closing.ParseNotices(t.Machine.Spec.ShutdownNotice), shutdown.ForMachine(t.Machine.Spec)
	}
	return t.Decision.Target.Notices(), t.Decision.Policy()
}

// lastDrain returns the time at which the last booked schedule drains the Nodes that run at start, or zero.
func lastDrain(t *targets.Target, policy shutdown.Policy, start time.Time) time.Time {
	var last time.Time
	for _, plan := range t.Plans() {
		drain := closing.NextDrain(policy, plan, time.Time{}, start)
		if drain.IsZero() {
			return drain
		}
		last = instants.Latest(last, drain)
	}
	return last
}

// givesNoticeAt reports whether Nodes get a notice for a drain. Another schedule can keep a pool from shrinking, and a
// MachinePool gives notice only if it shrinks to 0.
func givesNoticeAt(t *targets.Target, drain time.Time) bool {
	if t.Machine != nil {
		return true
	}
	before := t.Decision.MachineHours(drain.Add(-time.Second), drain, sizing.AtMaximum)
	after := t.Decision.MachineHours(drain, drain.Add(time.Second), sizing.AtMaximum)
	if t.Pool.Kind() == kinds.MachinePool.Kind && after > 0 {
		return false
	}
	return after < before
}

// machineHours returns the running time of a target's Machines between two times.
func machineHours(t *targets.Target, from, to time.Time, load sizing.Load) float64 {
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
