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

package gate

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// placement holds the facts that determine which Pods a Node can accept.
type placement struct {
	// unavailable is true if the Node is unreachable, cordoned or shutting down.
	unavailable   bool
	lastingTaints Names
}

// placementOf returns what [Store.HasReadyPeer] needs to tell whether one Node can take the Pods of another.
func placementOf(node *corev1.Node) placement {
	names := lists.Map(lastingTaints(node), func(t corev1.Taint) string { return t.ToString() })

	shuttingDown := slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == v1alpha1.ClosingTaint || t.Key == v1alpha1.PoolClosingTaint })
	refusesPods := shuttingDown || node.Spec.Unschedulable
	return placement{
		unavailable:   refusesPods || IsUnreachable(node),
		lastingTaints: NewNames(names...),
	}
}

// peerCounts counts the ready Nodes that accept Pods, by their lasting taints.
type peerCounts map[Names]int

// add includes a Node in the counts if delta is 1, and removes it if delta is -1.
func (c peerCounts) add(s NodeState, delta int) {
	acceptsPods := !s.nodeNotReady && !s.unavailable
	if !s.AgentReady || !acceptsPods {
		return
	}

	c[s.lastingTaints] += delta
	if c[s.lastingTaints] == 0 {
		delete(c, s.lastingTaints)
	}
}

// HasReadyPeer reports whether the agents are ready on a Node that accepts Pods and has no lasting taint that the
// given Node lacks. Whatever the given Node's agent depends on can run on such a peer, so the taint causes no deadlock.
func (store *Store) HasReadyPeer(s NodeState) bool {
	store.mu.Lock()
	defer store.mu.Unlock()

	for taints := range store.peers {
		if taints.isSubsetOf(s.lastingTaints) {
			return true
		}
	}
	return false
}

// PeersChanged reports whether a result of [Store.HasReadyPeer] may have changed since the previous call.
func (store *Store) PeersChanged() bool {
	store.mu.Lock()
	defer store.mu.Unlock()

	ignoreCounts := func(int, int) bool { return true }
	if maps.EqualFunc(store.peers, store.reportedPeers, ignoreCounts) {
		return false
	}
	store.reportedPeers = maps.Clone(store.peers)
	return true
}
