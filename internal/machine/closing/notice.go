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
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// notice returns the stage of a Machine that is still wanted. A notice is a taint, which keeps Pods that cannot finish in time
// off the Node. Its owner finds the time of the drain, and [Notices.At] the taints that are due.
func (f Facts) notice() shutdown.Stage {
	if len(f.Notices) == 0 {
		return shutdown.Running
	}
	return shutdown.Notified
}

// Notice is one entry of shutdownNotice: how long before its drain a Node gets a taint.
type Notice time.Duration

// String formats the duration without its zero parts, such as 2h or 1h30m.
func (n Notice) String() string {
	return strings.NewReplacer("h0m0s", "h", "h0m", "h", "m0s", "m").Replace(time.Duration(n).String())
}

// Key returns the key of the taint. Its effect is NoSchedule.
func (n Notice) Key() string { return v1alpha1.NoticeTaintPrefix + n.String() }

// Start returns the time from which a Node has the taint.
func (n Notice) Start(drain time.Time) time.Time { return drain.Add(-time.Duration(n)) }

// Notices holds distinct notices, longest first.
type Notices []Notice

// ParseNotices converts the field shutdownNotice. It ignores entries that the API server would reject.
func ParseNotices(entries []string) (all Notices) {
	for _, entry := range entries {
		d, _ := time.ParseDuration(entry)
		isInRange := d > 0 && d <= 24*time.Hour
		if isInRange && d%time.Second == 0 {
			all = all.Union(Notices{Notice(d)})
		}
	}
	return all
}

// Union returns the notices of both lists.
func (all Notices) Union(other Notices) Notices {
	union := slices.Concat(all, other)
	slices.SortFunc(union, func(a, b Notice) int { return cmp.Compare(b, a) })
	return slices.Compact(union)
}

// At returns the keys of the taints that a Node should have now, and the time at which it gets the next one. A
// zero time stands for no drain, and for no further taint.
func (all Notices) At(drain, now time.Time) (keys []string, next time.Time) {
	if drain.IsZero() {
		return nil, time.Time{}
	}
	for _, n := range all {
		if now.Before(n.Start(drain)) {
			return keys, n.Start(drain)
		}
		keys = append(keys, n.Key())
	}
	return keys, time.Time{}
}

// WholeWindowWarning returns a warning if a Node would have a taint from the start of the current window, or of one
// in the next week. Otherwise it returns "".
func (all Notices) WholeWindowWarning(p shutdown.Policy, plan *schedule.Plan, now time.Time) string {
	if len(all) == 0 {
		return ""
	}

	plan = plan.WithBookings(nil) // A short Booking is no mistake in the schedule.
	opens, found := plan.Next(now)
	if plan.Active(now) {
		opens, found = plan.Previous(now)
	}

	for range MaxTransitions {
		opensWithinWeek := found && opens.Before(now.AddDate(0, 0, 7))
		if !opensWithinWeek {
			break
		}

		drain := NextDrain(p, plan, time.Time{}, opens)
		if drain.IsZero() {
			break
		}

		windowStart := cmp.Or(plan.At(opens).Opens, opens) // Opens differs during an early start.
		if !all[0].Start(drain).After(windowStart) {
			return fmt.Sprintf("shutdownNotice %s covers a whole window, in which only Pods that tolerate %s can start: shorten the notice, or lengthen the window", all[0], all[0].Key())
		}
		opens, found = plan.Next(drain)
	}
	return ""
}
