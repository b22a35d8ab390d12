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
	"cmp"
	"slices"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// ManagerDrains returns the stored value of [Input.ManagerDrains].
func (s State) ManagerDrains() bool { return s.seen.ManagerDrains }

// IsDraining reports whether the grace period of some replicas has ended, and they wait for the manager's drain.
func (d Decision) IsDraining() bool { return d.in.ManagerDrains && d.ReplicasAfterDrain() < d.Replicas }

// UndrainedReplicas returns the number of replicas that wait for the manager's drain.
func (d Decision) UndrainedReplicas() int32 {
	if !d.IsDraining() {
		return 0
	}
	return d.Replicas - d.ReplicasAfterDrain()
}

// ReplicasAfterDrain returns the replicas that are wanted or in their grace period.
func (d Decision) ReplicasAfterDrain() int32 {
	return d.afterEndedPeriods(d.runningPeriods(), d.Replicas, d.in.Now)
}

// PendingDrainLimit is like [State.DrainLimit] for a drain that precedes the running scale-down.
func (d Decision) PendingDrainLimit(recorded *shutdown.DrainLimit) shutdown.DrainLimit {
	remaining := d.Remaining()
	if d.IsDraining() {
		remaining = d.ReplicasAfterDrain()
	}
	return d.WithRequestedTimeout(d.keptOrLatest(recorded, d.drainLimitFor(remaining), remaining == 0))
}

// WithRequestedTimeout returns the limit with the nodeDrainTimeout of an override, if one of the schedules has such an
// override. It takes precedence over the timeouts of all schedules.
func (d Decision) WithRequestedTimeout(limit shutdown.DrainLimit) shutdown.DrainLimit {
	var requested time.Duration
	for _, s := range d.in.Sources {
		requested = max(requested, s.RequestedDrainTimeout)
	}

	limit.Timeout.Duration = cmp.Or(requested, limit.Timeout.Duration)
	return limit
}

// drainLimitFor returns the limit for a scale-down to the given replicas: the longest timeout of any schedule. There is no
// limit if a schedule that had asked for the removed replicas sets none. A scale-down to zero is the exception, because
// the API requires a timeout for it.
func (s State) drainLimitFor(remaining int32) shutdown.DrainLimit {
	// Gone has the schedules that were just deleted or disabled. A hibernation schedule is superseded by one with both sizes.
	all := lists.Filter(slices.Concat(s.seen.Schedules, s.seen.Gone), func(one seenSchedule) bool { return !one.Superseded })
	hasTimeout := func(one seenSchedule) bool { return one.DrainTimeout != nil }
	hadAsked := func(one seenSchedule) bool { return one.Asked > remaining }

	switch {
	case remaining == 0 && slices.ContainsFunc(all, hasTimeout):
		return longestDrain(lists.Filter(all, hasTimeout))
	case slices.ContainsFunc(all, hadAsked):
		return longestDrain(lists.Filter(all, func(one seenSchedule) bool { return hasTimeout(one) || hadAsked(one) }))
	default: // For example, a user had added the replicas. There is no limit if any schedule sets none.
		return longestDrain(all)
	}
}

// longestDrain returns a limit that names the schedules, with the longest of their timeouts.
func longestDrain(schedules []seenSchedule) (limit shutdown.DrainLimit) {
	for i, one := range schedules {
		if i == 0 { // The initial zero would mean no limit, and outlast every timeout.
			limit.Timeout.Duration = one.drainTimeout()
		}
		limit.Timeout.Duration = longerTimeout(limit.Timeout.Duration, one.drainTimeout())
		limit.Schedules = append(limit.Schedules, one.Name)
	}
	return limit
}

// DrainLimitOf returns the limit for one of the Machines from [State.ScaledAway].
func (s State) DrainLimitOf(m *clusterv1.Machine) shutdown.DrainLimit {
	return s.DrainLimit(shutdown.PoolRecordOf(m).DrainLimit)
}

// DrainLimit returns the limit for a removed Machine, given the one that is recorded on it, which may be nil. A Machine
// keeps the limit of the scale-down that removed it. If that has none, a later scale-down to zero sets one.
func (s State) DrainLimit(recorded *shutdown.DrainLimit) shutdown.DrainLimit {
	return s.keptOrLatest(recorded, s.latestDrainLimit(), s.IsScaledToZero())
}

func (s State) keptOrLatest(recorded *shutdown.DrainLimit, latest shutdown.DrainLimit, removesAll bool) shutdown.DrainLimit {
	if recorded == nil {
		return latest
	}

	limit := s.withEditedTimeout(*recorded)
	if limit.Timeout.Duration == 0 && removesAll {
		return latest
	}
	return limit
}

// latestDrainLimit returns the limit of the pool's latest scale-down.
func (s State) latestDrainLimit() shutdown.DrainLimit {
	if s.seen.Drain == nil { // An earlier release lowered the replicas.
		return s.drainLimitFor(ptr.Deref(s.ScaleDown, ScaleDown{}).Remaining)
	}
	return s.withEditedTimeout(*s.seen.Drain)
}

// withEditedTimeout updates a recorded limit to the timeouts that its schedules have now, so that an edit reaches a
// running drain. [seen.withSchedules] stores a longer timeout at once, and a shorter one when the edit has settled.
func (s State) withEditedTimeout(limit shutdown.DrainLimit) shutdown.DrainLimit {
	current := longestDrain(lists.Filter(s.seen.Schedules, func(one seenSchedule) bool {
		return !one.Superseded && slices.Contains(limit.Schedules, one.Name)
	}))

	switch {
	case len(current.Schedules) == 0: // All are gone, so the recorded timeout stays.
	case len(current.Schedules) < len(limit.Schedules): // The recorded timeout may be that of a schedule that is gone.
		limit.Timeout.Duration = longerTimeout(limit.Timeout.Duration, current.Timeout.Duration)
	default:
		limit.Timeout = current.Timeout
	}
	return limit
}

// longerTimeout returns the longer of two timeouts, for which zero means no limit.
func longerTimeout(a, b time.Duration) time.Duration {
	if a == 0 || b == 0 {
		return 0
	}
	return max(a, b)
}

// IsScaledToZero reports whether the pool is empty after a scheduled scale-down to zero.
func (s State) IsScaledToZero() bool {
	removesAll := s.ScaleDown != nil && s.ScaleDown.Remaining == 0
	return removesAll && s.Replicas == 0
}

// IsShrunk reports whether a scheduled scale-down is running, or the pool has not grown since the last one.
func (s State) IsShrunk() bool {
	return s.GracePeriod != nil || s.ScaleDown != nil && s.Replicas <= s.ScaleDown.Remaining
}
