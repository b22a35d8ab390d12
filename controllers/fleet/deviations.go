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

package fleet

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
)

// deviations holds the first sample in which a pool lacked Nodes, and the first in which it had unwanted hosts. A
// time is zero while the pool has no such deviation. The status of a ScheduledPool has one time for all its pools.
type deviations struct{ missingSince, unwantedSince time.Time }

// trackDeviations dates the deviations of the pools, and returns them for the next sample.
func trackDeviations(all []*usage, previous map[types.UID]deviations, now time.Time) map[types.UID]deviations {
	current := map[types.UID]deviations{}
	for _, u := range all {
		uid := u.object.GetUID()
		if u.isPool() && u.ready < u.wanted {
			u.missingSince = cmp.Or(previous[uid].missingSince, now)
		}
		if u.surplus > 0 {
			u.unwantedSince = cmp.Or(previous[uid].unwantedSince, now)
		}
		if u.deviations != (deviations{}) {
			current[uid] = u.deviations
		}
	}
	return current
}

// overdueForNodes returns the pools that account for the overdue Nodes of their ScheduledPool.
func overdueForNodes(pools []*usage, now time.Time) []*usage {
	return oldestOrOverdue(pools, func(u *usage) (time.Time, bool) {
		return u.missingSince, u.missed() > 0 && now.Sub(u.missingSince) >= outcome.ProgressDeadline
	})
}

// overdueForHosts returns the pools that account for the overdue hosts of their ScheduledPool.
func (s *snapshot) overdueForHosts(pools []*usage) []*usage {
	return oldestOrOverdue(pools, func(u *usage) (time.Time, bool) {
		since := cmp.Or(u.deletingSince, u.unwantedSince)
		return since, s.isDeletionOverdue(since, u.deletionTimeout)
	})
}

// oldestOrOverdue returns the pools with the oldest deviation, and those that are past their own deadline.
func oldestOrOverdue(pools []*usage, deviationOf func(*usage) (since time.Time, overdue bool)) []*usage {
	var oldest time.Time
	for _, u := range pools {
		since, _ := deviationOf(u)
		oldest = requeue.Earliest(oldest, since)
	}
	return slices.DeleteFunc(slices.Clone(pools), func(u *usage) bool {
		since, overdue := deviationOf(u)
		return since.IsZero() || since.After(oldest) && !overdue
	})
}
