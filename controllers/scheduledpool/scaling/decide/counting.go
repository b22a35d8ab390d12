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

package decide

import (
	"cmp"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// ranksByPods reports whether the place of a Machine depends on what runs on its Node.
func (m Member) ranksByPods() bool { return m.rank(forTaints) >= counted }

func (m Member) isUncounted() bool { return m.rank(forTaints) == uncounted }

// awaitsCount includes a count that has failed, because it is repeated. The Node of a paused Machine is never counted.
func (m Member) awaitsCount() bool { return m.isUncounted() && !annotations.HasPaused(m.Machine) }

// countRequest returns the stage that asks for the Pods on the Node.
func (m Member) countRequest(now time.Time) shutdown.PoolRecord {
	return shutdown.PoolRecord{Stage: shutdown.Counting, Since: m.Since, Asked: now.UTC().Truncate(time.Second)}
}

// podsDecide reports whether the Pods on their Nodes decide which of the sorted Machines stay.
func podsDecide(members []Member, surplus int) bool {
	keepsSome := surplus > 0 && surplus < len(members)
	return keepsSome && members[surplus-1].ranksByPods()
}

// countWait is the wait of a choice for the counts of Pods. The zero value means that the choice can be made.
type countWait struct {
	isRunning bool
	// deadline is the time at which the wait may end without a further count, or zero.
	deadline time.Time
}

// waitBeforeTaints returns the wait of the choice for a notice or a closing taint. It has no deadline while the Cluster is
// unreachable, or no count has succeeded. Otherwise, the first count after an outage would decide alone.
func (o *Observed) waitBeforeTaints(members []Member, surplus int) countWait {
	knowsAny := slices.ContainsFunc(members, func(m Member) bool { return !m.isUncounted() })
	isUnanswered := func(m Member) bool { return m.awaitsCount() && (m.Problem == "" || m.IsUnreachable) }
	if podsDecide(members, surplus) && (!knowsAny || slices.ContainsFunc(members, isUnanswered)) {
		return countWait{isRunning: true}
	}
	return o.limitedWait(members, surplus)
}

// waitBeforeDrain returns the wait of the choice for a drain. An explicit deletion.order needs no count.
func (o *Observed) waitBeforeDrain(members []Member, surplus int) countWait {
	if o.hasDeletionOrder() {
		return countWait{}
	}
	return o.limitedWait(members, surplus)
}

// limitedWait waits for the missing counts until [shutdown.TimeToCount] has passed since the first request.
func (o *Observed) limitedWait(members []Member, surplus int) countWait {
	if !podsDecide(members, surplus) || !slices.ContainsFunc(members, Member.awaitsCount) {
		return countWait{}
	}

	var asked time.Time
	for _, m := range members {
		asked = instants.Earliest(asked, m.Asked)
	}

	asked = cmp.Or(asked, o.Now.Truncate(time.Second))
	if o.Now.Sub(asked).Abs() >= shutdown.TimeToCount { // Setting the clock back must not extend the wait.
		return countWait{}
	}
	return countWait{isRunning: true, deadline: asked.Add(shutdown.TimeToCount)}
}

func (o *Observed) hasDeletionOrder() bool {
	return o.deletionOrder() != clusterv1.RandomMachineSetDeletionOrder
}
