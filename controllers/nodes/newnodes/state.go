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

package newnodes

import (
	"maps"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/cluster-api/util"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

const (
	// pollInterval is how long the reads of DaemonSets and Pods are used. A CNI can be installed after a Node has joined.
	pollInterval = 10 * time.Second
	// openPollInterval replaces it while a new Node is open, for the Pods that [Reconciler.watchBindings] does not cover.
	openPollInterval = time.Second
)

// clusterState is what the controller remembers about a Cluster while it has starting Nodes. Only the reconcile of that
// Cluster uses it.
type clusterState struct {
	reads *reads
	// waiting holds the resourceVersion of each held Node that was not Ready and needed no step. It is reset with reads.
	waiting map[types.UID]string
	nodes   map[types.UID]nodeState
	// isWatching is true while bindings are watched, and hasBinding after one that the reads may lack. The watch sets both.
	isWatching, hasBinding atomic.Bool
}

type nodeState struct {
	milestones
	attempts attempts
	// hadMachine is true once the Node has belonged to one of the Cluster's Machines.
	hadMachine bool
	// outdatedVersion is a resourceVersion that a write has replaced or found outdated. The watch will deliver a newer one.
	outdatedVersion string
}

// milestones holds when this manager first saw each step of a Node's start, so that an outage uses up no deadline. A time is
// zero until then.
type milestones struct {
	// held is when the Node had the automatic hold.
	held time.Time
	// ready is when the Node was Ready, and initialized when it also lacked the cloud's taint.
	ready, initialized time.Time
	// agentsDue is when it also lacked the taints that can keep the Pods of agents from being created.
	agentsDue time.Time
}

// keepOnly forgets the other Nodes.
func (c *clusterState) keepOnly(nodes []corev1.Node) {
	kept := sets.New[types.UID]()
	for i := range nodes {
		kept.Insert(nodes[i].UID)
	}
	maps.DeleteFunc(c.nodes, func(uid types.UID, _ nodeState) bool { return !kept.Has(uid) })
}

// observeMilestones updates and returns the milestones of a Node.
func (c *clusterState) observeMilestones(node *corev1.Node, now time.Time) milestones {
	state := c.nodes[node.UID]
	note := func(milestone *time.Time, isReached bool) {
		if isReached && milestone.IsZero() {
			*milestone = now
		}
	}

	isReady := util.IsNodeReady(node)
	note(&state.held, taints.IsHeldAutomatically(node))
	note(&state.ready, isReady)
	note(&state.initialized, isReady && !taints.HasCloudTaint(node))
	note(&state.agentsDue, isReady && !gate.IsInitializing(node))
	c.nodes[node.UID] = state
	return state.milestones
}

func (c *clusterState) attemptsOf(node *corev1.Node) attempts {
	state := c.nodes[node.UID]
	if state.attempts == nil {
		state.attempts = attempts{}
		c.nodes[node.UID] = state
	}
	return state.attempts
}

func (c *clusterState) markLinked(node *corev1.Node) {
	state := c.nodes[node.UID]
	state.hadMachine = true
	c.nodes[node.UID] = state
}

func (c *clusterState) markOutdated(node *corev1.Node) {
	state := c.nodes[node.UID]
	state.outdatedVersion = node.ResourceVersion
	c.nodes[node.UID] = state
}

func (c *clusterState) isOutdated(node *corev1.Node) bool {
	return c.nodes[node.UID].outdatedVersion == node.ResourceVersion
}

// markWaiting notes that a held Node is not Ready, and needs no step.
func (c *clusterState) markWaiting(node *corev1.Node) {
	c.waiting[node.UID] = node.ResourceVersion
}

// isWaiting reports whether a Node can be left to its own next event or to the next poll. Otherwise, the event of each
// starting Node would cost a check of all others. The Node accepts no ordinary Pod yet, so a late release delays none.
func (c *clusterState) isWaiting(node *corev1.Node) bool {
	version, found := c.waiting[node.UID]
	return found && version == node.ResourceVersion
}

// maxReadAge returns how long the Nodes may share their reads.
func maxReadAge(nodes []corev1.Node, now time.Time) time.Duration {
	for i := range nodes {
		if gate.IsOpen(&nodes[i]) && isNew(&nodes[i], now) {
			return openPollInterval
		}
	}
	return pollInterval
}
