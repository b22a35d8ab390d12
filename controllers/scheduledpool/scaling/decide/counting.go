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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// countPatience is how long a drain waits for the counts of a Cluster that neither answers nor fails.
const countPatience = 15 * time.Second

// ranksByPods reports whether the place of a Machine depends on what runs on its Node.
func (m Member) ranksByPods() bool { return m.rank(forTaints) >= counted }

func (m Member) isUncounted() bool { return m.rank(forTaints) == uncounted }

func (m Member) awaitsCount() bool { return m.isUncounted() && m.Problem == "" }

// countRequest returns the stage that asks for the Pods on the Node.
func (m Member) countRequest(now time.Time) shutdown.PoolRecord {
	return shutdown.PoolRecord{Stage: shutdown.Counting, Since: m.Since, Asked: now.UTC().Truncate(time.Second)}
}

// podsDecide reports whether the Pods on their Nodes decide which of the sorted Machines stay.
func podsDecide(members []Member, surplus int) bool {
	keepsSome := surplus > 0 && surplus < len(members)
	return keepsSome && members[surplus-1].ranksByPods()
}

// needsCounting reports whether the choice for a taint waits for counts. A Machine that cannot be counted is taken for
// the busiest, so it delays the choice only if no other one has been counted.
func needsCounting(members []Member, surplus int) bool {
	knowsAny := slices.ContainsFunc(members, func(m Member) bool { return !m.isUncounted() })
	return podsDecide(members, surplus) && (!knowsAny || slices.ContainsFunc(members, Member.awaitsCount))
}

// countDeadline returns the time until which the choice for a drain waits for counts, or zero if it does not wait. An
// explicit deletion.order needs no count.
func (o *Observed) countDeadline(members []Member, surplus int) time.Time {
	if o.hasDeletionOrder() || !podsDecide(members, surplus) || !slices.ContainsFunc(members, Member.awaitsCount) {
		return time.Time{}
	}

	var asked time.Time
	for _, m := range members {
		asked = instants.Earliest(asked, m.Asked)
	}

	asked = cmp.Or(asked, o.Now)
	if o.Now.Sub(asked).Abs() >= countPatience { // Setting the clock back must not extend the wait.
		return time.Time{}
	}
	return asked.Add(countPatience)
}

func (o *Observed) hasDeletionOrder() bool {
	return o.deletionOrder() != clusterv1.RandomMachineSetDeletionOrder
}
