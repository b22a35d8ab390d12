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

// seen is what a replica has seen of a Node and the API server does not tell.
type nodeState struct {
	uid     types.UID
	bootID  string
	startup startup
	// gated is since when the Node has the startup taint; zero: it has none.
	gatedSince time.Time
	// keptOff says whether Kubernetes itself keeps Pods off the Node.
	nodeNotReady bool
	// written is the Node's version with the taint that this replica has added, until it is
	// shown that or a later one.
	writtenVersion string

	// What follows is as of the last decision.

	// looked says whether there was one.
	evaluated bool
	// meant says whether an agent is to be on the Node, proven whether one serves there, and
	// served whether one ever has.
	eligible, agentReady, everReady bool
	// exempt is since when no agent is meant to be on the Node; zero: one is.
	ineligibleSince time.Time
	// missing is since when no agent has been Ready on the Node; zero: one is, none is meant to
	// be, or Kubernetes itself keeps Pods off.
	missingSince time.Time
	// held is the state in which the Node stays open though its agent has been missing for a
	// grace; empty: it does not. told says whether this replica has told people so.
	heldOpenBy   phase
	eventEmitted bool
}

const (
	// silence is for how long no agent may have served on any of a few Nodes before it counts as
	// their common fault. A cluster that begins its day has some Nodes before its first agent.
	outageDelay    = 10 * time.Minute
	outageMinNodes = 3
)

// fleet counts the Nodes that are meant to have an agent, and that Kubernetes itself keeps no Pods
// off: those of a zone that is lost are no measure for the others.
type nodeCounts struct {
	nodes int
	// closed are those with the startup taint, whoever added it; proven those on which an agent
	// serves.
	gatedNodes, readyNodes int
}

// keptOff says whether Kubernetes itself keeps Pods off a Node, as it does where that is not Ready.
func hasNotReadyTaint(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool {
		return t.Key == corev1.TaintNodeNotReady || t.Key == corev1.TaintNodeUnreachable
	})
}

// count adds a Node, or takes it out again where by is -1.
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

// memory holds what was seen of each Node.
type stateStore struct {
	// began is set once every Node has been looked at. One that is shown later is new.
	initialized atomic.Bool

	mu    sync.Mutex
	nodes map[string]nodeState
	// fleet sums it up; silent is since when no agent has served on any of a few Nodes.
	counts       nodeCounts
	noAgentSince time.Time
}

// see takes in a version of a Node. It must be shown each in which the boot or the taints
// changed, in their order.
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
		// A Node may be made before its kubelet says anything of itself.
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
			s.gatedSince = cmp.Or(gate.Since(node, known, now), now)
		}
	case !outdated:
		s.gatedSince = time.Time{}
	}
	store.set(node.Name, s)
}

// isOlder compares two versions of a Node. Where one is none, it is not.
func isOlder(version, than string) bool {
	order, err := resourceversion.CompareResourceVersion(version, than)
	return err == nil && order < 0
}

// closed takes in the startup taint that this replica has added. Nodes are counted before a
// watch brings it: several may be due at one instant.
func (store *stateStore) recordTaint(node *corev1.Node, now time.Time) {
	store.mu.Lock()
	defer store.mu.Unlock()
	s := store.nodes[node.Name]
	if s.uid != node.UID {
		return
	}
	s.startup.tainted, s.writtenVersion = true, node.ResourceVersion
	if s.gatedSince.IsZero() {
		s.gatedSince = cmp.Or(gate.Since(node, true, now), now) // As see has it, whichever comes first.
	}
	store.set(node.Name, s)
}

// set replaces what was seen of a Node.
func (store *stateStore) set(node string, s nodeState) {
	if store.nodes == nil {
		store.nodes = map[string]nodeState{}
	}
	store.counts.add(store.nodes[node], -1)
	store.counts.add(s, 1)
	store.nodes[node] = s
}

// forget drops a Node that is gone, unless another one has its name already.
func (store *stateStore) forget(node *corev1.Node) {
	store.mu.Lock()
	defer store.mu.Unlock()
	if s := store.nodes[node.Name]; s.uid == node.UID {
		store.counts.add(s, -1)
		delete(store.nodes, node.Name)
	}
}

// count sums up what was seen of all Nodes, and says whether no agent has served on any for long.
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

// of returns what was seen of a Node; false where this one was not shown yet.
func (store *stateStore) get(node *corev1.Node) (nodeState, bool) {
	store.mu.Lock()
	defer store.mu.Unlock()
	s, found := store.nodes[node.Name]
	return s, found && s.uid == node.UID
}

// gated tells how many Nodes have the startup taint, and since when the one has it that
// has had it longest; held how many stay open though their agent is missing, by reason.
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

// keep replaces what was seen of a Node. Where see has changed it meanwhile, it stays: a
// decision made from what is outdated is made again.
func (store *stateStore) compareAndSwap(node string, before, after nodeState) (kept bool) {
	store.mu.Lock()
	defer store.mu.Unlock()
	if store.nodes[node] != before {
		return false
	}
	store.set(node, after)
	return true
}
