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
	"errors"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// This file has the rules for stopping a pool that is off, but larger than scheduled.

// excessStop is how long such a stop lasts if its drain does not end.
const excessStop = time.Hour

// decideExcess implements stop --excess. It stops no window and no Booking, so that advice from last night is harmless in the
// morning, and after another user has followed it.
func (o *overrideOptions) decideExcess(target overrideTarget, now time.Time) (overrideChange, error) {
	state := target.PlanWith(target.Override).At(now)
	isBooked := !schedule.Overridden(state.Reason) && target.bookedUntil(now).After(now)
	switch {
	case target.Ref.Kind != kinds.ScheduledPool:
		return overrideChange{}, errors.New("--excess applies only to a ScheduledPool: select one with sp/NAME")
	case state.Wants != schedule.Off || isBooked:
		return overrideChange{}, errors.New("the ScheduledPool is active or booked, so a stop would also remove the scheduled Machines: " +
			"wait for its next transition, which removes the others")
	case isSwitchedOff(state):
		return overrideChange{}, errors.New("--excess has no effect while " + offSwitches[state.Reason] + ": use --for instead")
	}
	return o.removeExcess(target, now), nil
}

// removeExcess returns a stop that lasts only as long as the drain that it causes. An existing stop keeps its end and its timeout.
func (o *overrideOptions) removeExcess(target overrideTarget, now time.Time) overrideChange {
	const effect = "This removes the Machines above the scheduled size, and does not cancel the next window."
	if target.hasOwnOverride(now) {
		existing := target.Override.Spec
		change := o.replaceOverride(target, now, existing.Until.Time, longOverride)
		change.override.Spec.EndsWithDrain = existing.EndsWithDrain
		change.override.Spec.NodeDrainTimeout = existing.NodeDrainTimeout
		change.override.Spec.Reason = cmp.Or(o.reason, existing.Reason)
		change.details = []string{effect}
		if existing.EndsWithDrain {
			change.details = append(change.details, describeEndWithDrain(target.PlanWith(nil), existing.Until.Time))
		}
		return change
	}

	plan := target.PlanWith(nil)
	end := instants.Earliest(now.Add(excessStop), plan.At(now).Until, target.nextBooking(now))
	change := o.replaceOverride(target, now, end, longOverride)
	change.override.Spec.EndsWithDrain = true
	change.details = []string{effect, describeEndWithDrain(plan, end)}
	return change
}
