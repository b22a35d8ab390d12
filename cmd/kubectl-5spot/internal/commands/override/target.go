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
	"cmp"
	"context"
	"slices"
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// overrideTarget is a target with everything that its override affects.
type overrideTarget struct {
	scheduled.Target
	// bySelector is true if the user selected the object with -l, --all or its Cluster instead of naming it.
	bySelector bool
	// isBeingStopped is true for the stop command, which alone may suggest stopping more, and applies to a target that is switched off.
	isBeingStopped bool
	// getsDrainTimeout is true if the new override limits the drain.
	getsDrainTimeout bool
	// endsWithDrain is true if the manager deletes the new override after the drain.
	endsWithDrain bool
	// followsChangedShared is true if the command has already changed the SharedSchedule in spec.schedule.ref.
	followsChangedShared bool
	// pools holds the pools of a ScheduledPool after [overrideTarget.readPools], unless poolsErr is set.
	pools    []forecast.PoolChange
	poolsErr error
	// booked holds the Bookings that an override would affect, after [overrideTarget.readBookings]. If bookedErr is
	// set, it may be incomplete.
	booked    []*v1alpha1.Booking
	bookedErr error

	// The remaining fields are set for a SharedSchedule. members reference it in ref, and importers only in
	// exceptionsFrom. If membersErr is set, these lists may be incomplete.
	members    []overrideTarget
	importers  []selection.Ref
	membersErr error
	// hasChangedMembers is true if [overrideTarget.dropChangedMembers] has removed any.
	hasChangedMembers bool
}

// hasOwnOverride reports whether the object's own override is in effect.
func (t overrideTarget) hasOwnOverride(now time.Time) bool {
	return schedule.ActiveOverride(now, t.Override) != nil
}

// isShuttingDown reports whether the schedule is off, but Machines of the last window still exist.
func (t overrideTarget) isShuttingDown(now time.Time) bool {
	if t.Paused || t.PlanWith(t.Override).At(now).Wants != schedule.Off {
		return false
	}
	if overrides.HasMachinesToRemove(t.Object) {
		return true
	}
	return slices.ContainsFunc(t.members, func(m overrideTarget) bool { return !m.hasOwnOverride(now) && m.isShuttingDown(now) })
}

// hasExcess reports whether a pool has Machines above its scheduled size that are not being removed yet.
func (t overrideTarget) hasExcess(now time.Time) bool {
	if sp, ok := t.Object.(*v1alpha1.ScheduledPool); ok {
		reason := conditions.GetReason(sp, v1alpha1.ReadyCondition)
		return reason == v1alpha1.PoolAboveSizeReason || reason == v1alpha1.PoolSettlingReason
	}
	return slices.ContainsFunc(t.members, func(m overrideTarget) bool { return !m.hasOwnOverride(now) && m.hasExcess(now) })
}

// findTarget reads a target and, for a SharedSchedule, the objects that use it.
func findTarget(ctx context.Context, management live.Reader, ref selection.Ref) (overrideTarget, error) {
	found, err := scheduled.ReadTarget(ctx, management, ref)
	target := overrideTarget{Target: found}
	if err == nil && ref.Kind == kinds.SharedSchedule {
		target.readMembers(ctx, management)
	}
	return target, err
}

// maxConcurrentReads limits how many members of a SharedSchedule are read in parallel. That matters if
// the user may get ScheduleOverrides or Clusters, but not list them.
const maxConcurrentReads = 10

// readMembers finds the objects that use a SharedSchedule, as far as the user may read them.
func (t *overrideTarget) readMembers(ctx context.Context, management live.Reader) {
	var members []selection.Ref
	members, t.importers, t.membersErr = scheduled.FindUsers(ctx, management, t.Ref.Key())
	targets, errs := make([]overrideTarget, len(members)), make([]error, len(members))
	parallel.Each(slices.All(members), maxConcurrentReads, func(i int, ref selection.Ref) {
		targets[i], errs[i] = findTarget(ctx, management, ref)
	})

	t.membersErr = cmp.Or(cmp.Or(errs...), t.membersErr)
	for i := range targets {
		if errs[i] == nil {
			t.members = append(t.members, targets[i])
		}
	}
}
