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

package guard

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// nodeState holds what this replica has observed about a Node and cannot read back from the Node object.
type nodeState struct {
	uid     types.UID
	bootID  string
	startup startup
	// gatedSince is when the Node got the startup taint. It is zero if the Node does not have the taint.
	gatedSince time.Time
	// nodeNotReady is true if the Node has the not-ready or unreachable taint.
	nodeNotReady bool
	// writtenVersion is the Node's resourceVersion after this replica added the taint. It is cleared
	// when the watch delivers that version or a later one.
	writtenVersion string

	// The remaining fields are set by the most recent call to decide.

	// evaluated is true if the Node has been evaluated at least once.
	evaluated bool
	// eligible is true if the agent DaemonSet targets the Node. agentReady is true if the Node has a
	// Ready agent now, and everReady if it has had one at any time.
	eligible, agentReady, everReady bool
	// ineligibleSince is when the agent DaemonSet stopped targeting the Node. It is zero while the Node is eligible.
	ineligibleSince time.Time
	// missingSince is when the Node lost its last Ready agent. It is zero if an agent is Ready, the agent
	// DaemonSet does not target the Node, or the Node itself is not Ready.
	missingSince time.Time
	// heldOpenBy is the reason why the Node stays untainted although its agent has been missing for the whole
	// grace period, or empty. eventEmitted is true once this replica has reported that in an Event.
	heldOpenBy   phase
	eventEmitted bool
}

const (
	// The guard assumes a cluster-wide fault and stops tainting if at least outageMinNodes Nodes should run an
	// agent, but no agent has been Ready for outageDelay. The delay allows for a cluster that scales up from
	// zero, where several Nodes join before the first agent is Ready.
	outageDelay    = 10 * time.Minute
	outageMinNodes = 3
)

// nodeCounts counts the Ready Nodes that should run an agent. Unready and unreachable Nodes are
// excluded, so that the loss of a zone does not distort the maxClosed limit for the other Nodes.
type nodeCounts struct {
	nodes int
	// gatedNodes counts the Nodes with the startup taint, regardless of who added it. readyNodes counts
	// the Nodes with a Ready agent.
	gatedNodes, readyNodes int
}

// hasNotReadyTaint reports whether Kubernetes has tainted the Node as not ready or unreachable.
func hasNotReadyTaint(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool {
		return t.Key == corev1.TaintNodeNotReady || t.Key == corev1.TaintNodeUnreachable
	})
}

// add includes a Node in the counts if delta is 1, and removes it if delta is -1.
func (c *nodeCounts) add(s nodeState, delta int) {
	if !s.eligible || s.nodeNotReady {
		return
	}
	c.nodes += delta
	if !s.gatedSince.IsZero() {
		c.gatedNodes += delta
	}
	if s.agentReady {
		c.readyNodes += delta
	}
}

// stateStore holds the in-memory state of every Node. It is safe for concurrent use.
type stateStore struct {
	// initialized is set once every existing Node has been evaluated. A Node first observed after that is new.
	initialized atomic.Bool

	mu    sync.Mutex
	nodes map[string]nodeState
	// counts holds the totals for the nodes map. noAgentSince is the time since which no Node has had a Ready
	// agent. It is zero if fewer than outageMinNodes Nodes should run an agent.
	counts       nodeCounts
	noAgentSince time.Time
}

// observe updates a Node's state from a watch event. It must be called, in order, for every version
// of the Node in which the boot ID or the taints changed.
func (store *stateStore) observe(node *corev1.Node, now time.Time) {
	store.mu.Lock()
	defer store.mu.Unlock()
	s := store.nodes[node.Name]
	known := s.uid == node.UID
	boot := node.Status.NodeInfo.BootID
	switch {
	case !known:
		s = nodeState{uid: node.UID, bootID: boot, startup: startup{at: node.CreationTimestamp.Time, reason: reasonNewNode}}
		if store.initialized.Load() {
			s.startup.at = now
		}
	case boot != s.bootID:
		// A Node can be created before its kubelet reports a boot ID. The first boot ID is not a reboot.
		if s.bootID != "" {
			s.startup = startup{at: now, reason: reasonReboot}
		}
		s.bootID = boot
	}
	outdated := isOlder(node.ResourceVersion, s.writtenVersion)
	if !outdated {
		s.writtenVersion = ""
	}
	s.nodeNotReady = hasNotReadyTaint(node)
	switch {
	case gate.Tainted(node):
		s.startup.tainted = true
		if s.gatedSince.IsZero() {
			s.gatedSince = cmp.Or(gate.TaintedSince(node, known, now), now)
		}
	case !outdated:
		s.gatedSince = time.Time{}
	}
	store.set(node.Name, s)
}

// isOlder reports whether one resourceVersion precedes another. It returns false if either is empty or invalid.
func isOlder(version, than string) bool {
	order, err := resourceversion.CompareResourceVersion(version, than)
	return err == nil && order < 0
}

// recordTaint records that this replica added the startup taint. The Node counts toward the maxClosed
// limit immediately, because other Nodes may be tainted before the watch event arrives.
func (store *stateStore) recordTaint(node *corev1.Node, now time.Time) {
	store.mu.Lock()
	defer store.mu.Unlock()
	s := store.nodes[node.Name]
	if s.uid != node.UID {
		return
	}
	s.startup.tainted, s.writtenVersion = true, node.ResourceVersion
	if s.gatedSince.IsZero() {
		s.gatedSince = cmp.Or(gate.TaintedSince(node, true, now), now) // Use the same timestamp as the watch handler, which may run first.
	}
	store.set(node.Name, s)
}

// set replaces a Node's state and updates the counts. The caller must hold the lock.
func (store *stateStore) set(node string, s nodeState) {
	if store.nodes == nil {
		store.nodes = map[string]nodeState{}
	}
	store.counts.add(store.nodes[node], -1)
	store.counts.add(s, 1)
	store.nodes[node] = s
}

// forget removes the state of a deleted Node, unless a new Node with the same name has replaced it.
func (store *stateStore) forget(node *corev1.Node) {
	store.mu.Lock()
	defer store.mu.Unlock()
	if s := store.nodes[node.Name]; s.uid == node.UID {
		store.counts.add(s, -1)
		delete(store.nodes, node.Name)
	}
}

// summarize returns the Node counts, and whether the whole cluster has been without a Ready agent for
// outageDelay or longer.
func (store *stateStore) summarize(now time.Time) (_ nodeCounts, clusterOutage bool) {
	store.mu.Lock()
	defer store.mu.Unlock()
	if store.counts.nodes < outageMinNodes || store.counts.readyNodes > 0 {
		store.noAgentSince = time.Time{}
	} else if store.noAgentSince.IsZero() {
		store.noAgentSince = now
	}
	return store.counts, !store.noAgentSince.IsZero() && now.Sub(store.noAgentSince) >= outageDelay
}

// get returns a Node's state. It returns false if no Node with this name and UID has been observed.
func (store *stateStore) get(node *corev1.Node) (nodeState, bool) {
	store.mu.Lock()
	defer store.mu.Unlock()
	s, found := store.nodes[node.Name]
	return s, found && s.uid == node.UID
}

// gatedStats returns the number of Nodes with the startup taint and the time of the oldest such taint. The
// map counts, by reason, the Nodes that stay untainted although their agent is missing.
func (store *stateStore) gatedStats() (nodes int, first time.Time, held map[phase]int) {
	store.mu.Lock()
	defer store.mu.Unlock()
	held = map[phase]int{}
	for _, s := range store.nodes {
		if s.gatedSince.IsZero() {
			held[s.heldOpenBy]++
			continue
		}
		if nodes++; nodes == 1 || s.gatedSince.Before(first) {
			first = s.gatedSince
		}
	}
	return nodes, first, held
}

// compareAndSwap replaces a Node's state if it still equals before. If a watch event changed the state
// in the meantime, the update is dropped, and that event causes the Node to be evaluated again.
func (store *stateStore) compareAndSwap(node string, before, after nodeState) (swapped bool) {
	store.mu.Lock()
	defer store.mu.Unlock()
	if store.nodes[node] != before {
		return false
	}
	store.set(node, after)
	return true
}
