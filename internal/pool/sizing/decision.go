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
	"fmt"
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// Input holds everything that the size of a pool depends on.
type Input struct {
	State   State
	Sources []Source
	Now     time.Time
	// ReadyNodes ends the hold on the autoscaler maximum after a start from zero.
	ReadyNodes int32

	PoolName string
	// ManagerDrains is false if Cluster API drains the Nodes after the scale-down. Otherwise, surplus replicas stay after their
	// grace period, until [Decision.WithoutIdleReplicas] reports that their Nodes are drained.
	ManagerDrains bool
	// StateLost is true if another user or controller has removed the stored state.
	StateLost bool

	// Only the controller that scales pools sets the remaining fields.

	// SettlingTime is the length of a wait that starts now. The end of a running wait is part of State.
	SettlingTime time.Duration
	// Paused is true if `kubectl 5spot pause` has paused the pool itself.
	Paused bool
	// Reset is true if the replicas fell back to their default, so that the scheduled size must be written again.
	Reset bool
	// idleReplicas is the number of surplus replicas that need no further wait, because they are idle or drained.
	idleReplicas int32
}

// Obstacle explains why a pool cannot follow its schedules.
type Obstacle struct {
	// Reason is a reason of the ReplicasScheduled condition.
	Reason, Message string
}

// KeepsSize reports whether the manager does not scale the pool at all. Beside an invalid schedule, the valid ones
// still raise it. The obstacle may be nil.
func (o *Obstacle) KeepsSize() bool { return o != nil && o.Reason != InvalidScheduleReason }

// Decision is what a pool should be now.
type Decision struct {
	// State is the state to store.
	State
	Goal

	// Obstacle is nil if the pool can follow its schedules. With an invalid schedule, it still grows for the others.
	Obstacle *Obstacle
	// Due is true if Wanted has not been applied yet, and does not wait for the schedules to settle.
	Due bool
	// Waiting is true if Wanted, or the end of the pool's last schedule, waits for the schedules to settle.
	Waiting bool
	// Unscheduled is true if the pool has no enabled schedule, and State has no stored state left.
	Unscheduled bool
	// Removals holds the coming scale-downs whose shutdown notice has begun, earliest first. It is empty while
	// [Decision.KeepsNotices] is true.
	Removals []ScaleDownNotice

	in Input
	// removalsAtMaximum is like Removals for a pool that the autoscaler has grown to its maximum.
	removalsAtMaximum []ScaleDownNotice
	nextNotice        time.Time
}

// IsPaused reports whether a pause keeps the size from changing.
func (d Decision) IsPaused() bool {
	return d.Obstacle != nil && d.Obstacle.Reason == SchedulePausedReason
}

// IsFrozen reports whether a pause also keeps a shutdown as it is. Any other pause cancels the shutdown.
func (d Decision) IsFrozen() bool {
	return d.IsPaused() && slices.ContainsFunc(d.in.Sources, func(s Source) bool { return s.frozen })
}

// WasPinned reports whether the manager's last write left the size to another controller.
func (d Decision) WasPinned() bool { return d.in.State.Applied.Mode == Pinned && !d.in.State.TakenOver }

// IsSettling reports whether the schedules were changed less than the settling time ago.
func (d Decision) IsSettling() bool { return d.in.Now.Before(d.seen.Settling.Until.Time) }

// Until returns the next time at which the decision changes on its own, or zero if there is none.
func (d Decision) Until() time.Time {
	times := []time.Time{d.GraceEnd(), d.seen.Settling.Until.Time, d.hold.Until.Time, d.nextNotice}
	for _, s := range d.in.Sources {
		times = append(times, s.nextTransition())
	}
	return instants.Next(d.in.Now, times...)
}

// Result returns the state after the settling time and the grace period, if nothing else happens meanwhile.
func (d Decision) Result() State {
	if d.Obstacle != nil || d.Unscheduled {
		return d.State
	}
	settled := d.withoutHold()
	if settled.seen.Settling.inProgress() {
		settled.seen.Settling.Until.Time = d.in.Now
	}
	then := decideSize(Input{State: settled, Sources: d.in.Sources, Now: d.in.Now})
	then.EndGracePeriod()
	return then.withOwnBoundsIfVariableOnly(then.State)
}

// Announcement describes the change that waits for the schedules to settle, or returns "" if there is none.
func (d Decision) Announcement() string {
	willSettle := d.Obstacle == nil && d.IsSettling()
	continuesGracePeriod := d.GracePeriod != nil && !d.Waiting
	if !willSettle || continuesGracePeriod {
		return ""
	}

	current := d.withoutHold()
	result := d.Result()
	if result.hasSizeOf(current) {
		return ""
	}

	when := "at " + d.seen.Settling.Until.UTC().Format(time.RFC3339)
	period := result.Policy().GracePeriod
	switch {
	case period == 0 || result.Replicas >= d.Replicas:
	case d.GraceEnd().IsZero():
		when = fmt.Sprintf("after a grace period of %s that starts %s", period, when)
	default:
		when += ", or when the grace period of each Machine ends"
	}
	return fmt.Sprintf("The size changes from %s to %s %s, because %s. To prevent this, revert the change before then",
		current.Describe(), result.Describe(), when, d.seen.Settling.Cause)
}

// Excess returns the number of replicas above the scheduled size that the manager is not going to remove before
// the next transition.
func (d Decision) Excess() int32 {
	isChanging := d.Waiting || d.GracePeriod != nil
	if d.Obstacle != nil || isChanging || d.IsAwake {
		return 0
	}
	return max(d.Replicas-d.Limit(), 0)
}
