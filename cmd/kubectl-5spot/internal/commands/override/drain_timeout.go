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
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// This file has the rules of stop --drain-timeout.

// drainMargin is how long an override outlasts the timeout of its drain. It covers [shutdown.DefaultVolumeTimeout].
const drainMargin = time.Hour

func (o *overrideOptions) setDrainTimeout(text string) error {
	d, err := time.ParseDuration(text)
	if err != nil || d < time.Second || d > inputs.MaxTimeout || d%time.Second != 0 {
		return errors.New("use a duration from 1s to 24h in whole seconds, such as 1m")
	}
	o.drainTimeout = d
	return nil
}

// formatTimeout omits trailing units that are zero. It returns "" for zero.
func formatTimeout(d time.Duration) string {
	if d == 0 {
		return ""
	}
	return strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(d.String())
}

var errNoDrain = errors.New("no drain is running or due, so --drain-timeout alone changes nothing. To stop the schedule with this timeout, add --until or --for")

// decideDrainWithoutEnd limits a drain that is running, or that follows a running grace period. It stops nothing else, so
// that advice from last night is harmless in the morning.
func (o *overrideOptions) decideDrainWithoutEnd(target overrideTarget, now time.Time) (overrideChange, error) {
	state := target.PlanWith(target.Override).At(now)
	isBooked := !schedule.Overridden(state.Reason) && target.bookedUntil(now).After(now)
	isWanted := state.Wants == schedule.On || isBooked
	isLeaving := target.isShuttingDown(now) || target.isShrinking() || isSwitchedOff(state) && overrides.HasMachinesToRemove(target.Object)
	switch {
	case isWanted && target.isShrinking():
		return overrideChange{}, target.errActivePool()
	case (isWanted || !isLeaving) && !target.isDeletingMachine():
		return overrideChange{}, errNoDrain
	}

	if target.hasOwnOverride(now) && target.Override.Spec.State == v1alpha1.OverrideStopped {
		change := o.replaceOverride(target, now, target.Override.Spec.Until.Time, longOverride)
		change.override.Spec.EndsWithDrain = target.Override.Spec.EndsWithDrain
		change.override.Spec.Reason = cmp.Or(o.reason, target.Override.Spec.Reason)
		return change, nil
	}

	plan := target.PlanWith(target.Override)
	opens, closes := plan.Edges(now)
	end := now.Add(target.timeAroundDrain(now) + o.drainTimeout)
	switch {
	case isWanted: // The Machine is being replaced.
		end = instants.Earliest(end, closes)
	case state.Wants == schedule.Off && state.Missing == "" && !isSwitchedOff(state):
		end = instants.Earliest(end, opens, target.nextBooking(now))
	}

	change := o.replaceOverride(target, now, end, longOverride)
	change.override.Spec.EndsWithDrain = true
	change.summary = "limited the drain. The schedule is " + change.summary
	change.details = []string{"This does not cancel the next window.", describeEndWithDrain(plan, end)}
	return change, nil
}

// describeEndWithDrain describes an override that has endsWithDrain.
func describeEndWithDrain(plan *schedule.Plan, latest time.Time) string {
	return "New Bookings have no effect until the drain has ended. The override expires " + plan.When(latest) + " at the latest."
}

// timeAroundDrain returns the time that a removal can need before and after its drain.
func (t overrideTarget) timeAroundDrain(now time.Time) time.Duration {
	needed := drainMargin
	if t.PlanWith(nil).At(now).Wants != schedule.Gone {
		needed += t.Shutdown.GracePeriod
	}
	if sm, isMachine := t.Object.(*v1alpha1.ScheduledMachine); isMachine && sm.Spec.NodeVolumeDetachTimeout != "" {
		needed += shutdown.TimeoutsOf(sm.Spec).Volumes
	}

	for _, member := range t.members {
		needed = max(needed, member.timeAroundDrain(now))
	}
	return needed
}

// nextBooking returns the first start of a Booking that is not before the given time, or zero.
func (t overrideTarget) nextBooking(from time.Time) (next time.Time) {
	for _, b := range t.booked {
		if !b.Spec.From.Time.Before(from) {
			next = instants.Earliest(next, b.Spec.From.Time)
		}
	}
	return next
}

// isDeletingMachine reports whether a ScheduledMachine removes its Machine even if a window is open, such as to replace it.
func (t overrideTarget) isDeletingMachine() bool {
	sm, isMachine := t.Object.(*v1alpha1.ScheduledMachine)
	return isMachine && conditions.GetReason(sm, v1alpha1.MachineReadyCondition) == v1alpha1.MachineDeletingReason
}

// isShrinking reports whether a pool of a ScheduledPool is already removing Machines.
func (t overrideTarget) isShrinking() bool {
	sp, isPool := t.Object.(*v1alpha1.ScheduledPool)
	return isPool && (overrides.IsShrinking(sp) || slices.ContainsFunc(t.pools, forecast.PoolChange.IsDraining))
}

// errActivePool rejects a stop that would remove more Machines than those whose drain the user wants to end.
func (t overrideTarget) errActivePool() error {
	remedy := "set spec.nodeDrainTimeout"
	for _, c := range t.pools {
		if name := c.InactiveSchedule(); c.IsDraining() && name != "" && name != t.Ref.Name {
			remedy = "run this command for scheduledpool/" + name
		}
	}
	return fmt.Errorf("the ScheduledPool is active or booked, so a stop would remove more Machines than those that are already being removed. "+
		"To end only their drain, %s. To stop the ScheduledPool too, add --until or --for", remedy)
}

// describeGivenUpPods names the Pods that the drain timeout of a new override puts at risk. Call it before the write,
// because a drain that has already lasted that long ends at once.
func (r *overrideRun) describeGivenUpPods(ctx context.Context, target overrideTarget, override *v1alpha1.ScheduleOverride) []string {
	if override == nil || override == target.Override || override.Spec.NodeDrainTimeout == "" {
		return nil
	}

	pending := live.Pending{Overrides: maps.Clone(r.pending.Overrides)}
	pending.Overrides[inputs.OverrideKey(target.Object)] = override
	timeout := override.Spec.NodeDrainTimeout
	lines := []string{"Each drain ends " + timeout + " after its start. " + shutdown.DescribeTimeout(timeout)}
	for _, t := range append([]overrideTarget{target}, target.members...) {
		if t.Object != target.Object && (t.Paused || t.hasOwnOverride(r.now)) {
			continue
		}

		drains, err := r.management.Drains(ctx, t.Object, pending, r.now)
		if err != nil {
			lines = append(lines, fmt.Sprintf("The Pods of %s cannot be named: %v", t.Ref.Describe(""), err))
		}
		for _, d := range drains {
			lines = append(lines, describeDrain(d))
		}
	}
	return lines
}

func describeDrain(d live.Drain) string {
	machine := "Machine " + d.Machine.Name
	if d.IsCandidate {
		machine += ", if the pool removes it"
	}

	switch {
	case d.IsOfOthers:
		return "This timeout does not apply to Machine " + d.Machine.Name + ", because a user, the autoscaler or a rollout has deleted it."
	case d.Err != nil:
		return fmt.Sprintf("The Pods on Machine %s cannot be named: %v", d.Machine.Name, d.Err)
	case len(d.Pods) == 0:
		return "Pods at risk on " + machine + ": none"
	}
	return "Pods at risk on " + machine + ": " + strings.Join(d.Pods, ", ")
}
