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

import "slices"

// Daytime returns the replicas and bounds with which a pool runs when its schedules are removed for good: the largest
// size of its schedules with both sizes, or else its own size. It never lowers the replicas.
//
// The result does not depend on the time, so pauses, overrides, Bookings and invalid calendars do not change it.
func (in Input) Daytime() State {
	stored := in.State.withoutHold()
	day := in.daytimeGoal().daytimeSize(stored)
	day.Replicas = max(day.Replicas, stored.Replicas)
	return day
}

// daytimeGoal includes the ScheduledPools with an invalid calendar, because the CRD validates their sizes.
func (in Input) daytimeGoal() Goal {
	sources := slices.Clone(in.Sources)
	for i := range sources {
		if sources[i].Name != "" {
			sources[i].Problem = ""
		}
	}
	return wanted(in.State.withoutHold(), sources)
}

// daytimeSize returns the daytime bounds, and the replicas to which a smaller pool grows.
func (g Goal) daytimeSize(s State) State {
	day := State{Replicas: g.Own.Replicas, Bounds: g.Own.Bounds}
	if g.Target.precedence != bothSizes {
		return day
	}

	baseline := g.Baseline()
	day.Replicas = baseline.Hosts
	if s.TakenOver { // Only a tool would bring the own size back.
		day.Replicas = max(day.Replicas, g.Own.Replicas)
	}

	toolSetsBounds := s.TakenOver && g.Own.Bounds.Exist()
	scheduleSetsBounds := baseline.Size.Bounds || g.writesBounds(s)
	if scheduleSetsBounds && !toolSetsBounds {
		day.Bounds = boundsFor(baseline.Size)
	}
	return day
}
