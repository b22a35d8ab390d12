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

package nodegate

import (
	"context"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/queue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Failed Node writes are retried with exponential backoff between these delays. The first retry is early, because
// a write after a reboot often conflicts with the kubelet's.
const (
	minRetryDelay = 5 * time.Millisecond
	maxRetryDelay = 30 * time.Second
)

// clientFunc calls do with an uncached client for a workload cluster.
type clientFunc func(ctx context.Context, do func(client.Client) error) error

// gatedCluster runs the gates of one workload cluster. Its state outlives a connection, so that a reboot during
// a reconnect is detected.
type gatedCluster struct {
	cluster    client.ObjectKey
	clock      clock.PassiveClock
	withClient clientFunc
	// gateEvents emits Events in the management cluster.
	gateEvents record.EventRecorder
	// queue holds the names of the Nodes to evaluate.
	queue    workqueue.TypedRateLimitingInterface[reconcile.Request]
	lifetime context.Context
	stop     context.CancelFunc

	// writing is held for reading from a decision until its write has finished. Lock it before mu.
	writing sync.RWMutex

	// mu guards the remaining fields and everything that they point to. It is never held during a request.
	mu sync.Mutex
	// conn is nil while the cluster is not watched. connectErr is the reason if an attempt to connect failed.
	conn       *connection
	connectErr error
	// gates are in the order of listGates, and have distinct keys.
	gates []*runningGate
	nodes map[string]*corev1.Node
	// written holds the names of the Nodes whose entry is the response to a write that the watch has not delivered.
	written sets.Set[string]
	// cleanups holds the result of removing the taint, for each gate that is leaving the cluster.
	cleanups map[types.UID]error
}

// newGatedCluster returns a gatedCluster without gates or a connection. Its queue shuts down when ctx ends or stop is
// called.
func newGatedCluster(ctx context.Context, cluster client.ObjectKey, clk clock.PassiveClock, gateEvents record.EventRecorder, withClient clientFunc) *gatedCluster {
	c := &gatedCluster{
		cluster:    cluster,
		clock:      clk,
		withClient: withClient,
		gateEvents: gateEvents,
		queue:      queue.Small(clk, workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](minRetryDelay, maxRetryDelay)),
		nodes:      map[string]*corev1.Node{},
		written:    sets.New[string](),
		cleanups:   map[types.UID]error{},
	}

	log := ctrl.LoggerFrom(ctx, "controller", ControllerName, "Cluster", klog.KRef(cluster.Namespace, cluster.Name))
	c.lifetime, c.stop = context.WithCancel(ctrl.LoggerInto(ctx, log))
	context.AfterFunc(c.lifetime, c.queue.ShutDown)
	return c
}

// setGates replaces the gates that run in the cluster. When it returns, no write of an earlier gate is in flight.
// A gate that takes over a taint key inherits the state of its predecessor.
func (c *gatedCluster) setGates(cluster *clusterv1.Cluster, selections []selection) {
	c.writing.Lock()
	defer c.writing.Unlock()
	c.mu.Lock()
	defer c.mu.Unlock()

	var gates []*runningGate
	for _, s := range selections {
		g := c.gateWithKey(s.key())
		if g == nil {
			g = &runningGate{writes: map[types.UID]nodeWrites{}}
		}
		g.configure(s, cluster, c.nodes, c.clock.Now())
		gates = append(gates, g)
	}

	c.gates = gates
	c.refresh()
}

// gateWithKey returns the gate that manages a taint key, or nil. The caller must hold the lock.
func (c *gatedCluster) gateWithKey(key gate.Key) *runningGate {
	return lists.First(c.gates, func(g *runningGate) bool { return g.policy.Key == key })
}

// refresh matches the gates to the cluster's DaemonSets, adjusts the watches and enqueues all Nodes. Until
// Nodes and DaemonSets have been listed, it only marks the gates as not synced. The caller must hold the lock.
//
// It runs when the gates or a DaemonSet change, when a watch has synced, and after a disconnect.
func (c *gatedCluster) refresh() {
	for _, g := range c.gates {
		g.synced = false
	}

	if c.conn == nil {
		return
	}
	if !c.conn.nodes.Synced || !c.conn.daemonSets.Synced {
		return
	}

	for name, node := range c.nodes {
		_, exists, _ := c.conn.nodes.Store.GetByKey(name)
		if !exists {
			c.forgetNode(node) // It was deleted between two connections.
		}
	}

	daemonSets := c.conn.listDaemonSets()
	for _, g := range c.gates {
		g.matchDaemonSets(daemonSets)
	}

	// Turn off each gate whose taint would block a Pod that is needed to remove it.
	markNotTolerated(withAether(c.gates, daemonSets), c.conn.managerPod)
	c.updateWatches()
	for _, g := range c.gates {
		g.synced = c.conn.hasSynced(g)
		if g.synced && !g.store.Initialized.Load() {
			// maxGated and the deadline depend on the state of all Nodes, so evaluate them before the first write.
			for _, node := range c.nodes {
				in := c.input(g, node)
				g.store.CompareAndSwap(node.Name, in.State, gate.Decide(in).State)
			}
			g.store.Initialized.Store(true)
		}
	}
	c.enqueueAll()
}

// observeNode stores a version of a Node, and enqueues the Node if that can change a decision. The caller must
// hold the lock.
func (c *gatedCluster) observeNode(node *corev1.Node) {
	previous := c.nodes[node.Name]
	if c.written.Has(node.Name) && gate.IsOlder(node.ResourceVersion, previous.ResourceVersion) {
		return // The watch has not caught up with this controller's own write.
	}
	if previous != nil && previous.UID != node.UID {
		c.forgetNode(previous)
	}

	c.written.Delete(node.Name)
	c.nodes[node.Name] = node

	for _, g := range c.gates {
		if previous == nil || g.policy.NodeChanged(previous, node) {
			g.observe(node, c.clock.Now())
			c.enqueue(node.Name)
		}
	}
}

// forgetNode removes the state of a deleted Node. The caller must hold the lock.
func (c *gatedCluster) forgetNode(node *corev1.Node) {
	delete(c.nodes, node.Name)
	c.written.Delete(node.Name)
	for _, g := range c.gates {
		g.store.Forget(node)
		delete(g.writes, node.UID)
		c.enqueueIfPeersChanged(g)
	}
}

func (c *gatedCluster) enqueue(node string) {
	c.queue.Add(reconcile.Request{NamespacedName: client.ObjectKey{Name: node}})
}

func (c *gatedCluster) enqueueAll() {
	for name := range c.nodes {
		c.enqueue(name)
	}
}

// enqueueIfPeersChanged enqueues a gate's unready Nodes if their deadlines may have to start or stop. The caller must
// hold the lock.
func (c *gatedCluster) enqueueIfPeersChanged(g *runningGate) {
	if !g.store.PeersChanged() {
		return
	}
	for name, node := range c.nodes {
		state, _ := g.store.Get(node)
		if state.Eligible && !state.AgentReady {
			c.enqueue(name)
		}
	}
}

// input collects the facts for the decision of a synced gate about a Node. The caller must hold the lock.
func (c *gatedCluster) input(g *runningGate, node *corev1.Node) gate.Input {
	in := gate.Input{
		Policy:           g.policy,
		Node:             g.withDryRunApplied(node),
		Now:              c.clock.Now(),
		Requirements:     g.requirements,
		DaemonSetMissing: len(g.notFound) > 0,
		NotTolerated:     g.notTolerated != "",
		GivesWay:         gate.IsOpen(node),
		Held:             taints.IsHeld(node),
	}

	in.State, _ = g.store.Get(node)
	in.PeerReady = g.store.HasReadyPeer(in.State)
	in.PeersUnknown = !g.store.Initialized.Load()
	in.ClusterDaemonSets = g.clusterDaemonSets
	in.Counts = g.store.Counts()
	for _, ds := range g.daemonSets {
		in.Agents = append(in.Agents, c.conn.agentOn(node, ds))
	}
	return in
}
