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
	"cmp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// NodeState holds what this replica has observed about a Node and cannot read back from the Node object.
type NodeState struct {
	UID     types.UID
	bootID  string
	Startup Startup
	// GatedSince is when the Node got the startup taint. It is zero if the Node does not have the taint.
	GatedSince time.Time
	// nodeNotReady is true if the Node has the not-ready or unreachable taint.
	nodeNotReady bool
	// unreachable is true while the Node is unreachable, and reachableSince is when that last ended.
	unreachable    bool
	reachableSince time.Time
	// WrittenVersion is the Node's resourceVersion after this replica added the taint. It is cleared
	// when the watch delivers that version or a later one.
	WrittenVersion string
	// Tainting is true while a request to add the taint is in flight. The Node already counts toward MaxGated.
	Tainting bool
	// removing is true if the gate itself has decided to remove the taint.
	removing bool
	// removals counts how often others removed the taint since the Node booted or last had Ready agents. removedAt
	// is the time of the last removal.
	removals  int
	removedAt time.Time
	placement

	// The remaining fields are set by the most recent call to Decide. A reboot also clears AgentReady.

	// evaluated is true if the Node has been evaluated at least once.
	evaluated bool
	// Eligible is true if the gate applies to the Node; see [Policy.Applies]. AgentReady is true if the Node has all
	// required agents and conditions now, and EverReady if it has had them at any time.
	Eligible, AgentReady, EverReady bool
	// readyWith holds a NodeGate's requirements at the time when the Node was last ready.
	readyWith Names
	// targetedBy is 0 if a NodeGate does not apply to the Node. Otherwise it is 1 plus the number of its DaemonSets there.
	targetedBy int
	// IneligibleSince is when the gate stopped applying to the Node. It is zero while the Node is eligible.
	IneligibleSince time.Time
	// MissingSince is when the Node began to lack a required agent or condition. It is zero if it lacks none, the
	// gate does not apply to the Node, or the Node itself is not Ready.
	MissingSince time.Time
	// HeldOpenBy is the reason why the Node stays untainted although its agent has been missing for the whole
	// grace period, or empty. EventEmitted is true once this replica has reported that in an Event.
	HeldOpenBy   Phase
	EventEmitted bool
}

// Counts counts the Ready Nodes that should run an agent. Unready and unreachable Nodes are
// excluded, so that the loss of a zone does not distort the MaxGated limit for the other Nodes.
type Counts struct {
	Nodes int
	// GatedNodes counts the Nodes with the startup taint, regardless of who added it.
	GatedNodes int
}

// HasNotReadyTaint reports whether Kubernetes has tainted the Node as not ready or unreachable.
func HasNotReadyTaint(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool {
		return t.Key == corev1.TaintNodeNotReady || t.Key == corev1.TaintNodeUnreachable
	})
}

// add includes a Node in the counts if delta is 1, and removes it if delta is -1. Nodes that are not Ready are left out,
// so that the loss of a zone does not distort MaxGated.
func (c *Counts) add(s NodeState, delta int) {
	if !s.Eligible || s.nodeNotReady {
		return
	}
	c.Nodes += delta
	if s.Tainting || !s.GatedSince.IsZero() {
		c.GatedNodes += delta
	}
}

// Store holds the in-memory state of every Node. It is safe for concurrent use.
type Store struct {
	// Initialized is set once every existing Node has been evaluated. A Node first observed after that is new.
	Initialized atomic.Bool

	mu    sync.Mutex
	nodes map[string]NodeState
	// counts holds the totals for the nodes map.
	counts Counts
	peers  peerCounts
	// reportedPeers is a copy of peers from the last time that PeersChanged returned true.
	reportedPeers peerCounts
}

// Observe updates a Node's state from a watch event. It must be called, in order, for every version
// of the Node in which the boot ID or the taints changed.
func (store *Store) Observe(key Key, node *corev1.Node, now time.Time) {
	store.mu.Lock()
	defer store.mu.Unlock()

	s := store.nodes[node.Name]
	known := s.UID == node.UID
	boot := node.Status.NodeInfo.BootID
	if !known {
		s = NodeState{
			UID:     node.UID,
			bootID:  boot,
			Startup: Startup{At: node.CreationTimestamp.Time, Reason: ReasonNewNode},
		}
		// A Node that appears after the initial evaluation has just joined.
		if store.Initialized.Load() {
			s.Startup.At = now
		}
		s.restore(node.Annotations[key.Annotation()])
	}

	// A NodeGate does not taint a Node whose start it missed, unless something is known to be down.
	startedEarlier := s.Startup.restored || now.Sub(s.Startup.At) > startupWindow
	unobserved := !known && startedEarlier

	// A Node can be created before its kubelet reports a boot ID. The first boot ID is not a reboot.
	rebooted := boot != s.bootID && s.bootID != ""
	if rebooted {
		s.Startup = Startup{At: now, Reason: ReasonReboot}
		s.removals = 0
		s.Startup.firstHeartbeat = conditionOf(node, corev1.NodeReady).LastHeartbeatTime.Time
		// Until its next evaluation, the Node would otherwise count as a ready peer, and restart the deadlines of other Nodes.
		s.AgentReady = false
	}

	s.bootID = boot
	s.Startup.unobserved = s.Startup.unobserved || unobserved

	// A version from before this replica's own write lacks the taint, although nobody has removed it.
	outdated := IsOlder(node.ResourceVersion, s.WrittenVersion)
	if !outdated {
		s.WrittenVersion = ""
	}

	// s.unreachable still describes the previous version, so the first reachable version sets the final value.
	if s.unreachable {
		s.reachableSince = now
	}

	s.unreachable = IsUnreachable(node)
	s.nodeNotReady = HasNotReadyTaint(node)
	s.placement = placementOf(node)

	switch {
	case key.Tainted(node):
		s.Startup.tainted = true
		if s.GatedSince.IsZero() {
			s.GatedSince = cmp.Or(key.TaintedSince(node, known, now), now)
		}
	case !outdated && !s.GatedSince.IsZero():
		// The taint is gone. Each removal by someone else delays a NodeGate's next taint; see graceEnd.
		removedByOthers := !s.removing && !rebooted
		if removedByOthers {
			s.removals++
			s.removedAt = now
		}
		s.GatedSince = time.Time{}
		s.removing = false
	}
	store.set(node.Name, s)
}

// IsOlder reports whether one resourceVersion precedes another. It returns false if either is empty or invalid.
func IsOlder(version, than string) bool {
	order, err := resourceversion.CompareResourceVersion(version, than)
	return err == nil && order < 0
}

// RecordTaint records that this replica added the startup taint. The Node counts toward the MaxGated
// limit immediately, because other Nodes may be tainted before the watch event arrives.
func (store *Store) RecordTaint(key Key, node *corev1.Node, now time.Time) {
	store.Update(node, func(s *NodeState) {
		s.Startup.tainted = true
		s.WrittenVersion = node.ResourceVersion
		if s.GatedSince.IsZero() {
			s.GatedSince = cmp.Or(key.TaintedSince(node, true, now), now) // Use the same timestamp as the watch handler, which may run first.
		}
	})
}

// set replaces a Node's state and updates the counts. The caller must hold the lock.
func (store *Store) set(node string, s NodeState) {
	if store.nodes == nil {
		store.nodes = map[string]NodeState{}
		store.peers = peerCounts{}
	}
	store.counts.add(store.nodes[node], -1)
	store.counts.add(s, 1)
	store.peers.add(store.nodes[node], -1)
	store.peers.add(s, 1)
	store.nodes[node] = s
}

// Forget removes the state of a deleted Node, unless a new Node with the same name has replaced it.
func (store *Store) Forget(node *corev1.Node) {
	store.mu.Lock()
	defer store.mu.Unlock()

	s := store.nodes[node.Name]
	if s.UID == node.UID {
		store.set(node.Name, NodeState{})
		delete(store.nodes, node.Name)
	}
}

// Update changes the state of an observed Node.
func (store *Store) Update(node *corev1.Node, change func(*NodeState)) {
	store.mu.Lock()
	defer store.mu.Unlock()

	s, found := store.nodes[node.Name]
	if found && s.UID == node.UID {
		change(&s)
		store.set(node.Name, s)
	}
}

// ForgetTaint discards the history of the Node's taint. Use it when a dry run begins or ends, because the taint
// then appears or disappears without anyone having changed it.
func (s *NodeState) ForgetTaint() {
	s.GatedSince = time.Time{}
	s.removals = 0
	s.removing = false
}

// Counts returns the Node counts.
func (store *Store) Counts() Counts {
	store.mu.Lock()
	defer store.mu.Unlock()
	return store.counts
}

// Get returns a Node's state. It returns false if no Node with this name and UID has been observed.
func (store *Store) Get(node *corev1.Node) (NodeState, bool) {
	store.mu.Lock()
	defer store.mu.Unlock()

	s, found := store.nodes[node.Name]
	return s, found && s.UID == node.UID
}

// WaitingSince returns the time from which the startup taint has kept Pods off a running Node, or zero. A host that is
// off waits for no agent, so the time starts again when it returns.
func (s NodeState) WaitingSince() time.Time {
	if s.unreachable || s.GatedSince.IsZero() {
		return time.Time{}
	}
	return instants.Latest(s.GatedSince, s.reachableSince)
}

// GatedFor returns the time that has passed since [NodeState.WaitingSince], or zero.
func (s NodeState) GatedFor(now time.Time) time.Duration {
	since := s.WaitingSince()
	if since.IsZero() {
		return 0
	}
	return max(now.Sub(since), 0) // Clock skew can put the taint's timestamp in the future.
}

// GatedStats returns the number of Nodes with the startup taint and their longest [NodeState.GatedFor]. The
// map counts, by reason, the Nodes that stay untainted although their agent is missing. Its empty key counts the
// other untainted Nodes.
func (store *Store) GatedStats(now time.Time) (nodes int, longest time.Duration, held map[Phase]int) {
	store.mu.Lock()
	defer store.mu.Unlock()

	held = map[Phase]int{}
	for _, s := range store.nodes {
		if s.GatedSince.IsZero() {
			held[s.HeldOpenBy]++
			continue
		}
		nodes++
		longest = max(longest, s.GatedFor(now))
	}
	return nodes, longest, held
}

// CompareAndSwap replaces a Node's state if it still equals before. If a watch event changed the state
// in the meantime, the update is dropped, and that event causes the Node to be evaluated again.
func (store *Store) CompareAndSwap(node string, before, after NodeState) (swapped bool) {
	store.mu.Lock()
	defer store.mu.Unlock()

	if store.nodes[node] != before {
		return false
	}
	store.set(node, after)
	return true
}

// NodeChanged reports whether an update can affect the decision to taint the Node. It filters out kubelet
// heartbeats.
func NodeChanged(before, after *corev1.Node) bool {
	return before.UID != after.UID ||
		before.Status.NodeInfo.BootID != after.Status.NodeInfo.BootID ||
		!equality.Semantic.DeepEqual(before.Labels, after.Labels) ||
		!equality.Semantic.DeepEqual(before.Spec.Taints, after.Spec.Taints)
}
