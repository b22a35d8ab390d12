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

package throttle

import (
	"maps"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

const (
	// maxUnreachableDeletions is the number of Machines of an unreachable cluster that are deleted without
	// delay. Each of them repeatedly blocks a Cluster API worker until its request times out.
	maxUnreachableDeletions = 5
	// disconnectAfter is how long Cluster API takes to drop its connection to an unreachable cluster, which it
	// does after five failed health probes. After that, deleting a Machine no longer blocks a worker.
	disconnectAfter = 90 * time.Second
	// deletionInterval is the delay between throttled Machine deletions. It limits the load on the API server,
	// because each deletion causes about 40 writes, mostly by Cluster API.
	deletionInterval = 500 * time.Millisecond
	// ProbeTTL is how long the result of a reachability probe is reused for all Machines of a cluster.
	ProbeTTL = 5 * time.Second
	// throttleIdleTTL is how long the throttle keeps the state of a cluster after its last use. The state cannot
	// expire while a Machine waits to be deleted, because that Machine is requeued every ProbeTTL.
	throttleIdleTTL = 10 * time.Minute
)

// Deletions spreads out the deletion of Machines whose workload cluster is unreachable. Deleting a
// hundred of them at once would occupy all of Cluster API's workers and delay the Machines of other
// clusters by a minute. The zero value is ready to use.
type Deletions struct {
	mu       sync.Mutex
	clusters map[client.ObjectKey]*clusterSlots
}

// Reserve returns the time at which a Machine may be deleted. While the cluster is unreachable, repeated
// calls return the same time for the same Machine. The probe function reports whether the cluster is
// reachable now and when it was last reached.
func (t *Deletions) Reserve(cluster client.ObjectKey, machine types.UID, probe func() (reachable bool, lastReached time.Time)) time.Time {
	return t.forCluster(cluster).reserve(machine, probe)
}

// forCluster returns the deletion times assigned to the Machines of a workload cluster. It also forgets
// clusters that have not been looked up recently, so that deleted Clusters do not leak memory.
func (t *Deletions) forCluster(cluster client.ObjectKey) *clusterSlots {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(t.clusters, func(_ client.ObjectKey, c *clusterSlots) bool { return now.Sub(c.lastUsed) > throttleIdleTTL })
	if t.clusters == nil {
		t.clusters = map[client.ObjectKey]*clusterSlots{}
	}
	if t.clusters[cluster] == nil {
		t.clusters[cluster] = &clusterSlots{slots: map[types.UID]time.Time{}}
	}

	t.clusters[cluster].lastUsed = now
	return t.clusters[cluster]
}

// clusterSlots assigns deletion times to the Machines of one workload cluster.
type clusterSlots struct {
	// lastUsed is guarded by the mutex of the Deletions.
	lastUsed time.Time

	// mu guards the fields below. Each cluster has its own mutex because it is held during a probe.
	mu        sync.Mutex
	probedAt  time.Time
	reachable bool
	// slots contains the deletion time assigned to each Machine since the cluster became unreachable.
	slots map[types.UID]time.Time
	// nextSlot is the earliest deletion time that has not been assigned yet.
	nextSlot time.Time
}

func (c *clusterSlots) reserve(machine types.UID, probe func() (reachable bool, lastReached time.Time)) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	if now.Sub(c.probedAt) > ProbeTTL {
		var lastReached time.Time
		c.reachable, lastReached = probe()
		c.probedAt = now
		// Discard the assigned deletion times once the outage has ended, even if a new outage has begun since the
		// last probe.
		if c.reachable || lastReached.After(c.nextSlot) {
			clear(c.slots)
		}
		if len(c.slots) == 0 {
			c.nextSlot = lastReached.Add(disconnectAfter)
		}
	}

	slot, reserved := c.slots[machine]
	switch {
	case c.reachable:
		return now
	case reserved:
		return slot
	case len(c.slots) < maxUnreachableDeletions:
		slot = now
	default:
		slot = instants.Latest(c.nextSlot, now)
		c.nextSlot = slot.Add(deletionInterval)
	}

	c.slots[machine] = slot
	return slot
}
