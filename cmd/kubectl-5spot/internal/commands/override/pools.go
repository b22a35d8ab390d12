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
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// readPools predicts the size of each pool of a ScheduledPool, or of the ScheduledPools that use a SharedSchedule.
func (t *overrideTarget) readPools(ctx context.Context, management live.Reader, pending live.Pending, now time.Time) {
	if sp, ok := t.Object.(*v1alpha1.ScheduledPool); ok {
		t.pools, t.poolsErr = management.PoolChanges(ctx, sp, pending, now)
	}
	for i, c := range t.pools {
		t.pools[i].Message = timezone.ConvertTimestamps(c.Message, t.PlanWith(t.Override).Zone())
	}
	for i := range t.members {
		t.members[i].readPools(ctx, management, pending, now)
	}
}

// pausedPools describes each pool that a pause keeps from being scaled.
func (t overrideTarget) pausedPools() (paused []string) {
	for _, c := range t.pools {
		if c.Paused {
			paused = append(paused, c.String())
		}
	}
	return paused
}

// goalFor returns what --wait waits for if the schedule has the given state.
func (t overrideTarget) goalFor(state schedule.State) goal {
	g := goal{ref: t.Ref, on: state.Wants == schedule.On, overridden: schedule.Overridden(state.Reason) || isSwitchedOff(state)}
	g.isTerminating = state.Reason == v1alpha1.DeletingReason
	g.endsWithDrain = t.endsWithDrain
	if sp, ok := t.Object.(*v1alpha1.ScheduledPool); ok && t.poolsErr != nil {
		g.replicaLimit = sizing.SizeOf(sp.Spec.Outside).Max * ptr.Deref(sp.Status.Pools, 0)
	}

	getsMachines := func(c forecast.PoolChange) bool { return c.EmptyWake == "" }
	if g.on && g.overridden && len(t.pools) > 0 && !slices.ContainsFunc(t.pools, getsMachines) {
		g.unreachable = t.pools[0].EmptyWake
	}

	for _, c := range t.pools {
		if c.Paused {
			g.hasPausedPools = true
			g.pausedShortfall += c.MissingNodes()
			g.replicaLimit += *c.Current.Replicas
		} else {
			g.replicaLimit += max(*c.Resulting.Replicas, ptr.Deref(c.Resulting.Max, 0))
		}
	}
	return g
}

// describePools describes the resulting size of each pool that is not paused.
func (t overrideTarget) describePools(sp *v1alpha1.ScheduledPool, on bool) (details []string) {
	if len(t.pools) == 0 {
		details = poolEffect(sp, on)
	}
	if t.poolsErr != nil {
		details = append(details, fmt.Sprintf("Another schedule or a pause may result in another size: %v.", t.poolsErr))
	}

	for _, c := range t.pools {
		if !c.Paused {
			details = append(details, c.String()+".")
		}
	}
	return details
}

// poolWarnings describes the pools that do not follow the command.
func (t overrideTarget) poolWarnings(plan *schedule.Plan, now time.Time) []string {
	warnings := t.pausedPools()
	state := plan.At(now)
	for _, c := range t.pools {
		if c.EmptyWake != "" {
			warnings = append(warnings, c.EmptyWake)
		}
		others := c.KeptOnBy()
		if len(others) == 0 || state.Wants != schedule.Off {
			continue
		}
		causes := strings.Join(t.describeKeepers(c, plan.Zone(), now), " and ")
		warning := fmt.Sprintf("%s %s keeps %s because of %s", c.Kind, c.Name, forecast.FormatSize(&c.Resulting), causes)
		if t.isBeingStopped {
			end := "--for 1h"
			if !state.Until.IsZero() {
				end = "--until " + state.Until.In(plan.Zone()).Format(time.RFC3339)
			}
			warning += fmt.Sprintf(". To stop that too, run `kubectl 5spot stop sp/%s -n %s %s`", strings.Join(others, " sp/"), t.Ref.Namespace, end)
		}
		warnings = append(warnings, warning)
	}
	return warnings
}

// describeKeepers names the running Bookings and the other ScheduledPools that keep a pool up.
func (t overrideTarget) describeKeepers(c forecast.PoolChange, zone *time.Location, now time.Time) (causes []string) {
	for _, b := range t.booked {
		if b.Spec.ClusterName == c.Cluster && bookings.IsRunning(b, now) {
			causes = append(causes, schedule.DescribeBooking(b)+" until "+timezone.Format(b.Spec.Until.In(zone)))
		}
	}

	isBooked := len(causes) > 0
	for _, name := range c.KeptOnBy() {
		if name != t.Ref.Name || !isBooked {
			causes = append(causes, "sp/"+name)
		}
	}
	return causes
}
