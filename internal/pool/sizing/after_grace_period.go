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

import "github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"

// A grace period owns the size of its pool. The drain that follows can last all night, so it does not.
//
// For example, a pool of 4 shrinks to 1, and one drain is blocked, so it has 2 replicas. If a user scales it to 3, the
// drain is cancelled, and the pool keeps 3 replicas until the next transition.

// continueScaleDown is [situation.resize] for a scale-down that has begun, and keeps what others have changed since the
// end of its grace period.
func (c situation) continueScaleDown(s State) State {
	if s.endedPeriods() == 0 {
		return c.resize(s)
	}

	next := s
	isScaledUp := s.Replicas > s.GracePeriod.Replicas
	switch {
	case isScaledUp && s.onlyAwaitsDrains():
		next = c.withWantedBoundsAndMinReplicas(s)
	case isScaledUp: // The replicas stay until a later grace period ends.
		next.seen.Surplus = s.runningPeriods()[s.endedPeriods():]
		next = c.resize(next)
	default:
		next = c.resize(s)
	}

	isMaximumRaised := s.Size().Bounds && s.Size().Max > s.GracePeriod.Replicas
	if isMaximumRaised && next.Size().Bounds && next.Size().Max < s.Size().Max {
		next.Bounds.Max = s.Bounds.Max
	}
	return next
}

// endedPeriods returns how many grace periods had ended at the manager's last write. They are the earliest ones.
func (s State) endedPeriods() int {
	return len(lists.Filter(s.runningPeriods(), func(period surplus) bool { return period.Ended }))
}

func (s State) onlyAwaitsDrains() bool {
	return s.endedPeriods() > 0 && s.endedPeriods() == len(s.runningPeriods())
}
