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
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

const (
	// fieldManager identifies the gates' writes and Events in workload clusters.
	fieldManager = "5spot-nodegate"
	// workersPerCluster is the number of Nodes of one cluster that can be written at the same time.
	workersPerCluster = 4
)

// taintChange is one gate's change to a Node: a new record, and the addition or removal of the taint unless
// recordOnly is true.
type taintChange struct {
	owner      *runningGate
	in         gate.Input
	decision   gate.Decision
	recordOnly bool
	// undo replaces the decision with the removal of what the gate wrote before its dry run began.
	undo bool
	// entries is spec.daemonSets of the gate.
	entries []v1alpha1.NodeGateDaemonSet
	// daemonSets has an entry for each of in.Agents.
	daemonSets []requiredDaemonSet
	// hasFailingWatch is true if in may be outdated because a watch was failing.
	hasFailingWatch bool
	// isUnconfirmed is true if the deadline releases the Node, because the decision could not be confirmed.
	isUnconfirmed bool
}

func (c taintChange) apply(node *corev1.Node) {
	key := c.in.Key
	switch {
	case c.undo:
		key.RemoveOwnTaint(node)
		key.RemoveRecord(node)
		return
	case c.decision.AddReason != "":
		key.AddTaint(c.in.Now)(node)
	case c.decision.Remove:
		key.RemoveTaint(node)
	}
	metav1.SetMetaDataAnnotation(&node.ObjectMeta, key.Annotation(), c.in.Record(c.decision))
}

// run reconciles Nodes until stop is called, and passes each of them to done. An idle cluster has no workers.
func (c *gatedCluster) run(done NodeListener) {
	var workers errgroup.Group
	workers.SetLimit(workersPerCluster)
	for {
		req, shutdown := c.queue.Get()
		if shutdown || c.lifetime.Err() != nil {
			return
		}
		workers.Go(func() error {
			c.process(req)
			done(c.cluster, req.Name)
			return nil
		})
	}
}

// process reconciles a Node from the queue, and requeues it if needed.
func (c *gatedCluster) process(req ctrl.Request) {
	defer c.queue.Done(req)
	requeueAfter, err := c.reconcileNode(c.lifetime, req.Name)
	if err == nil {
		c.queue.Forget(req)
	} else {
		c.queue.AddRateLimited(req)
	}
	if requeueAfter > 0 {
		c.queue.AddAfter(req, requeueAfter)
	}
}

// reconcileNode evaluates all gates for a Node and writes the resulting changes.
//
// It decides from cached objects, because reading them again would delay the taint after a reboot. The write
// fails if the cached Node is outdated. A taint that an outdated Pod caused is removed when the watch catches up.
// A release cannot be undone for the Pods that it admits, so it is confirmed first.
func (c *gatedCluster) reconcileNode(ctx context.Context, name string) (requeueAfter time.Duration, err error) {
	c.writing.RLock()
	defer c.writing.RUnlock()
	node, changes, requeueAfter := c.planNode(name)
	changes, unconfirmed := c.dropUnconfirmed(ctx, node, changes)
	if len(changes) == 0 {
		return requeueAfter, unconfirmed
	}

	for i := range changes {
		c.diagnoseDeadlock(ctx, &changes[i])
	}

	var updated *corev1.Node
	err = c.withClient(ctx, func(live client.Client) (err error) {
		updated, err = taints.Write(ctx, live, node, fieldManager, func(n *corev1.Node) {
			for _, change := range changes {
				change.apply(n)
			}
		})
		return err
	})
	c.mu.Lock()
	defer c.mu.Unlock()
	current := c.nodes[name]
	if current == nil || current.UID != node.UID {
		return 0, nil
	}

	for _, change := range changes {
		c.recordAttempt(ctx, node, change, err)
	}

	if err == nil && gate.IsOlder(current.ResourceVersion, updated.ResourceVersion) {
		c.observeNode(trimNode(updated))
		c.written.Insert(name)
	}
	return requeueAfter, errors.Join(err, unconfirmed)
}

// planNode evaluates all gates for a Node, and returns the cached Node with the changes to write.
func (c *gatedCluster) planNode(name string) (node *corev1.Node, changes []taintChange, requeueAfter time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if node = c.nodes[name]; node == nil {
		return nil, nil, 0
	}

	for _, g := range c.gates {
		if !g.synced {
			continue
		}
		change, delay := c.evaluate(g, node)
		if g.object.Spec.DryRun && !g.paused {
			change = c.simulate(g, node, change)
		}
		if backoff := g.checkConflict(node, change, c.clock.Now()); backoff > 0 {
			delay = backoff
		} else if change != nil {
			changes = append(changes, *change)
		}
		requeueAfter = gate.Sooner(requeueAfter, delay)
	}
	return node, changes, requeueAfter
}

// evaluate makes one gate's decision about a Node and stores the resulting state. The change is nil if the Node
// should stay as it is. The caller must hold the lock.
func (c *gatedCluster) evaluate(g *runningGate, node *corev1.Node) (change *taintChange, requeueAfter time.Duration) {
	defer prometheus.NewTimer(decisionSeconds).ObserveDuration()
	in := c.input(g, node)
	d := gate.Decide(in)
	switch record := in.Record(d); {
	case g.paused:
	case d.AddReason != "" || d.Remove:
		d.State.Tainting = !d.Remove && !g.object.Spec.DryRun
		change = &taintChange{owner: g, in: in, decision: d, entries: g.object.Spec.DaemonSets, daemonSets: g.daemonSets, hasFailingWatch: c.watchError(g) != nil}
	case record != "" && record != node.Annotations[in.Key.Annotation()] && !g.object.Spec.DryRun:
		change = &taintChange{owner: g, in: in, decision: d, recordOnly: true}
	}

	if d.State.HeldOpenBy != "" && !d.State.EventEmitted && !g.paused {
		d.State.EventEmitted = true
		c.emit(g, node, corev1.EventTypeWarning, v1alpha1.NodeUnprotectedEvent, unprotectedMessage(in, d))
	}

	g.store.CompareAndSwap(node.Name, in.State, d.State)
	c.enqueueIfPeersChanged(g)
	return change, d.RequeueAfter
}

// simulate applies a dry run's change in memory. It returns the change to write instead, which is the removal of
// a taint and a record from before the dry run, or nil. The caller must hold the lock.
func (c *gatedCluster) simulate(g *runningGate, node *corev1.Node, change *taintChange) *taintChange {
	key, writes := g.policy.Key, g.writes[node.UID]
	if change != nil {
		writes.simulatedAt = time.Time{}
		if change.decision.AddReason != "" {
			writes.simulatedAt = c.clock.Now()
		}
		g.writes[node.UID] = writes
		g.observe(node, c.clock.Now())
		c.emitChange(node, *change)
		c.enqueue(node.Name)
	}
	if !key.TaintedByNodeGate(node) && node.Annotations[key.Annotation()] == "" {
		return nil
	}
	return &taintChange{owner: g, in: gate.Input{Policy: g.policy}, undo: true, recordOnly: !key.TaintedByNodeGate(node)}
}

// checkConflict returns how long a removal must wait because another controller keeps adding the taint, and
// updates the Node's problem accordingly. change may be nil.
func (g *runningGate) checkConflict(node *corev1.Node, change *taintChange, now time.Time) (backoff time.Duration) {
	writes, found := g.writes[node.UID]
	switch {
	case !found:
		return 0
	case change == nil:
		writes.problem = ""
	case change.recordOnly:
	case now.Sub(writes.removedAt) > gate.ConflictMemory:
		writes.removals = 0
	case change.decision.AddReason == "":
		backoff = max(0, writes.removedAt.Add(gate.ConflictDelay(gate.MinConflictDelay, writes.removals)).Sub(now))
		if writes.removals >= gate.ConflictThreshold {
			writes.problem = v1alpha1.GateTaintConflictReason
			writes.message = conflictMessage(node)
		}
	}

	g.writes[node.UID] = writes
	return backoff
}

// recordAttempt records and reports the result of writing a change, or the failure to confirm it. It does not report
// an error that an outdated cache or a shutdown caused. The caller must hold the lock.
func (c *gatedCluster) recordAttempt(ctx context.Context, node *corev1.Node, change taintChange, err error) {
	g, log := change.owner, ctrl.LoggerFrom(ctx, "NodeGate", klog.KObj(change.owner.object), "Node", klog.KObj(node))
	g.store.Update(node, func(s *gate.NodeState) { s.Tainting = false })

	writes := g.writes[node.UID]
	switch {
	case errors.Is(err, taints.ErrStale) || errors.Is(err, taints.ErrNodeGone) || errors.Is(err, errOutdated) || ctx.Err() != nil:
	case err != nil:
		log.Error(err, "Failed to update the taint; will retry")
		writes.problem = v1alpha1.PatchFailedReason
		writes.message = fmt.Sprintf("The taint could not be updated: %v", err)
	case change.recordOnly:
		writes.problem = ""
	case change.decision.AddReason != "":
		writes = nodeWrites{}
		taintsAdded.WithLabelValues(client.ObjectKeyFromObject(g.object).String(), string(change.decision.AddReason)).Inc()
	default:
		writes.removals++
		writes.removedAt = c.clock.Now()
	}

	g.writes[node.UID] = writes
	if err == nil && !change.recordOnly {
		log.Info("Updated the taint", "details", change.message())
		c.emitChange(node, change)
	}
}

func (c *gatedCluster) emitChange(node *corev1.Node, change taintChange) {
	eventType, reason := corev1.EventTypeNormal, v1alpha1.NodeGatedEvent
	switch change.decision.AddReason {
	case "":
		reason = v1alpha1.NodeUngatedEvent
		if change.isUnconfirmed || slices.ContainsFunc(change.skippedAgents(), func(u gate.Untolerated) bool { return u.Declared }) {
			eventType = corev1.EventTypeWarning
		}
	case gate.ReasonAgentMissing:
		eventType = corev1.EventTypeWarning
	}
	c.emit(change.owner, node, eventType, reason, change.message())
}

// emit emits an Event for a Node. A dry run emits it for the NodeGate, so that it writes nothing to the workload
// cluster. The caller must hold the lock.
func (c *gatedCluster) emit(g *runningGate, node *corev1.Node, eventType, reason, message string) {
	switch {
	case g.object.Spec.DryRun:
		c.gateEvents.Eventf(g.object, eventType, reason, "Dry run for Node %s of Cluster %s: %s", node.Name, c.cluster.Name, message)
	case c.conn != nil:
		c.conn.nodeEvents.Eventf(node, eventType, reason, "NodeGate %s: %s", g.object.Name, message)
	}
}
