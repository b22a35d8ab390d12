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
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// DemandAt returns the Nodes that the pool's current schedules want at another time, and their next transition.
// A schedule wants nothing before its creation.
func (d Decision) DemandAt(t time.Time) (nodes int32, until time.Time) {
	var sources []Source
	for _, s := range d.Target.Sources {
		if !s.created.After(t) {
			sources = append(sources, s.at(t))
		}
	}
	goal := wanted(d.Own, sources)
	return max(goal.Wanted.Min, min(goal.fewestReplicas(), 1)), goal.Target.Until
}

// UnseenFailure describes a window that ended without its Nodes while the manager was down, or returns "". The next write
// of the pool destroys the evidence. since is the time since which the pool has followed its schedules. nodesAt
// returns the number of its Nodes that were not overdue at a time.
func UnseenFailure(d Decision, since time.Time, nodesAt func(time.Time) int32) string {
	stored := d.in.State
	next := stored.seen.Next
	announced := outcome.Announcement{Time: next.At.Time, Min: next.Min, Max: next.Max, Since: instants.Latest(since, stored.Applied.Since)}
	hasSettledSchedules := d.isScheduled() && !stored.seen.Settling.inProgress()
	if !announced.WasMissed(d.in.Now) || !hasSettledSchedules {
		return ""
	}
	if next.Own {
		announced.Max = anyReplicas
	}

	before := max(stored.appliedSize().Min, 1)
	after, _ := d.DemandAt(announced.Time)
	if after < before && nodesAt(announced.Time) < min(before, stored.Replicas) {
		return outcome.LostNodeMessage
	}

	opened := announced.MissedWindow(nodesAt(d.in.Now), d.DemandAt, d.in.Now)
	if opened.IsZero() {
		return ""
	}
	return outcome.MissedWindowMessage + ". The window opened at " + opened.UTC().Format(time.RFC3339)
}
