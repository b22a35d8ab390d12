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

package closing

import (
	"cmp"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// isWaiting reports whether a surplus Machine still runs its grace period. With shutdownWhenIdle, an idle Node ends it early.
func (f Facts) isWaiting() bool {
	leavesEarly := f.WaitsForIdle && f.IsIdle
	return !f.GracePeriodIsOver && !leavesEarly
}

// gracePeriod returns the stage of a Machine that is waiting.
func (f Facts) gracePeriod() shutdown.Stage {
	if f.WaitsForIdle {
		return shutdown.WaitingForIdle
	}
	return shutdown.GracePeriod
}

// MaxTransitions limits how far a search for the next drain follows a schedule that changes very often.
const MaxTransitions = 64

// NextDrain returns the time at which a Machine that exists now is drained at the latest, or zero if no drain is
// planned. A window that opens during the grace period keeps the Machine. since is the start of a running grace
// period, or zero.
func NextDrain(p shutdown.Policy, plan *schedule.Plan, since, now time.Time) time.Time {
	for i := 0; i < MaxTransitions && !now.IsZero(); i++ {
		state := plan.At(now)
		drain := cmp.Or(since, now).Add(p.GracePeriod)
		outlastsGracePeriod := state.Until.IsZero() || state.Until.After(drain)
		if state.Wants == schedule.Off && outlastsGracePeriod {
			return drain
		}

		since = time.Time{}
		now = state.Until
	}
	return time.Time{}
}
