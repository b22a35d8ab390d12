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
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
)

// PendingEdge returns the direction of the change that the pool waits for, or "" if there is none. It also reports
// a change that a paused ScheduledPool delays.
func (d Decision) PendingEdge() string {
	if d.Obstacle != nil {
		in := d.in
		in.Sources = slices.Clone(in.Sources)
		for i := range in.Sources {
			in.Sources[i].Paused = false
		}
		d = decideSize(in)
	}

	switch before, after := d.in.State.withoutHold(), d.withoutHold(); {
	case after.Replicas < before.Replicas || (after.GracePeriod != nil && before.GracePeriod == nil):
		return lateness.Cleanup
	case after.Replicas > before.Replicas || !before.Size().Covers(after.Size()):
		return lateness.Activation
	case !after.Size().Covers(before.Size()):
		return lateness.Cleanup
	}
	return ""
}

// DueSince returns the transition, or the end of the grace period, that the decision acts on. It returns zero if
// there is another cause, such as an edit, a new override, an idle Node or the end of a drain.
func (d Decision) DueSince() time.Time {
	before := d.in.State
	due := before.seen.Next.At.Time
	periods := before.runningPeriods()
	if len(periods) > 0 && !d.Due {
		due = before.endOf(periods[0])
	}
	followsDrain := len(periods) > 0 && !d.Due && d.in.ManagerDrains
	if due.After(d.in.Now) || followsDrain || before.seen.Settling.inProgress() {
		return time.Time{}
	}
	return due
}
