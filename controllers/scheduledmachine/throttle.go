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

package scheduledmachine

import (
	"context"
	"maps"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/timezone"
)

const (
	// abreast is how many Machines may go while nobody knows whether their cluster comes back. Each of
	// them holds one of Cluster API's workers, for as long as it takes a request to time out, again and again.
	maxUnreachableDeletions = 5
	// givenUp is after how long without an answer Cluster API has let go of the connection, after five
	// probes. From then on a Machine that goes holds none of its workers.
	disconnectAfter = 90 * time.Second
	// apart is how long one that goes then is ahead of the next. Each is some forty writes, most of them
	// Cluster API's, and the API server has others to serve.
	deletionInterval = 500 * time.Millisecond
	// current is for how long an answer is taken for that of all Machines of a cluster.
	probeTTL = 5 * time.Second
	// throttleIdleTTL is how long the throttle keeps the state of a cluster after its last use. A waiting
	// Machine is requeued every probeTTL, which keeps the state of its cluster in use.
	throttleIdleTTL = 10 * time.Minute
)

// inLine is the wait where many Machines of a cluster that does not answer are to go.
func waitForDeletionSlot(o observed, slot time.Time) step {
	next := waitFor(v1alpha1.MachineDeletingReason, "Machine %s is deleted once Cluster %s answers, or at %s at the latest. Others of its Machines go first, "+
		"so that those of other clusters need not wait for this one; spec.killSwitch has this one go at once", o.machine.Name, o.machine.Spec.ClusterName,
		timezone.Format(slot.UTC()))
	next.requeueAt = o.now.Add(min(time.Until(slot), probeTTL))
	return next
}

// turn says when a Machine may be deleted without holding up those of other clusters; zero: now. A
// killSwitch waits for nobody, and one without a Node has nothing to ask its cluster.
func (r *Reconciler) deletionSlot(ctx context.Context, o observed) time.Time {
	if r.Answers == nil || o.sm.Spec.KillSwitch || !o.machine.Status.NodeRef.IsDefined() {
		return time.Time{}
	}
	cluster := client.ObjectKey{Namespace: o.machine.Namespace, Name: o.machine.Spec.ClusterName}
	return r.throttle.forCluster(cluster).reserve(o.machine.UID, func() (bool, time.Time) { return r.Answers(ctx, cluster) })
}

// deletionThrottle spreads out the deletion of Machines whose workload cluster is unreachable. Deleting a
// hundred of them at once would occupy all of Cluster API's workers and delay the Machines of other
// clusters by a minute. The zero value is ready to use.
type deletionThrottle struct {
	mu       sync.Mutex
	clusters map[client.ObjectKey]*clusterSlots
}

// forCluster returns the deletion slots of a workload cluster. It also drops idle entries, so that entries
// for deleted Clusters do not accumulate.
func (t *deletionThrottle) forCluster(cluster client.ObjectKey) *clusterSlots {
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
	// lastUsed is guarded by the mutex of the deletionThrottle.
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

// reserve returns the time at which a Machine may be deleted. A Machine keeps its slot across calls. The
// probe function reports whether the cluster is reachable now and when it was last reached.
func (c *clusterSlots) reserve(machine types.UID, probe func() (reachable bool, lastReached time.Time)) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	if now.Sub(c.probedAt) > probeTTL {
		var lastReached time.Time
		c.reachable, lastReached = probe()
		c.probedAt = now
		// The slots are also reset if the cluster recovered and became unreachable again between two probes.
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
		slot = c.nextSlot
		if slot.Before(now) {
			slot = now
		}
		c.nextSlot = slot.Add(deletionInterval)
	}
	c.slots[machine] = slot
	return slot
}
