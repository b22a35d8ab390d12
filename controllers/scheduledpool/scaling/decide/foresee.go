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
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// Work describes the Pods on a Node, as the stage Counting does.
type Work struct {
	Pods    int32
	Effects eviction.Tally
}

// LongestChoice returns how long a pool that keeps some Machines can wait for counts before it starts its drains.
func LongestChoice(p pool.Pool) time.Duration {
	o := &Observed{Pool: p}
	if p.IsMachinePool() || o.hasDeletionOrder() {
		return 0
	}
	return shutdown.TimeToCount
}

// Foresee returns the Machines of a pool in the order in which its next closing would remove them. nodes and work are
// indexed by the name of the Node. countsEarly is true if a notice or an idle wait makes the choice.
func Foresee(p pool.Pool, machines []clusterv1.Machine, nodes map[string]*corev1.Node, work map[string]Work, countsEarly bool) []*clusterv1.Machine {
	o := &Observed{Pool: p, Machines: machines}
	o.CachedNode = func(name string) (*corev1.Node, bool) { return nodes[name], nodes[name] != nil }
	counts := countsEarly || !o.hasDeletionOrder()

	members := o.Members()
	slices.SortFunc(members, compareByName)
	for i := range members {
		m := &members[i]
		name := m.Machine.Status.NodeRef.Name
		m.Protected = shutdown.IsProtected(nodes[name])

		var found Work
		if counts {
			found = work[name]
		}
		m.Pods, m.Effect, m.Effects = &found.Pods, found.Effects.Worst(), found.Effects
	}

	o.sortByRank(members, forRemoval)
	return lists.Map(members, func(m Member) *clusterv1.Machine { return m.Machine })
}
