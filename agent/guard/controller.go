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
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// nodeNameField is the field selector for the Pods on a Node. The cache has an index with the same
// name, so one List call works against both the cache and the API server.
const nodeNameField = "spec.nodeName"

// Reasons of the guard's Events on a Node.
const (
	// AgentNotReadyEvent: the guard added the startup taint because the Node is new, has rebooted or has no Ready agent.
	AgentNotReadyEvent = "AgentNotReady"
	// HeldOpenEvent: the Node has no Ready agent, but the guard did not add the startup taint. The message gives the reason.
	HeldOpenEvent = "HeldOpen"
	// AgentNotMeantEvent: the guard removed the startup taint because the agent DaemonSet no longer targets the Node.
	AgentNotMeantEvent = "AgentNotMeant"
)

// Reconciler adds the startup taint to Nodes that have no Ready agent. It removes its own taint from
// Nodes that the agent DaemonSet no longer targets.
type Reconciler struct {
	// Clock measures grace periods and requeue delays. Production code uses the real clock.
	Clock clock.WithTicker
	// MaxClosed is the number of tainted Nodes at which the guard stops tainting Nodes whose agent is
	// missing. New and rebooted Nodes are tainted regardless. If nil, DefaultMaxClosed is used.
	MaxClosed *Share

	// client reads from the cache. live reads directly from the API server.
	client   client.Client
	live     client.Reader
	recorder record.EventRecorder
	// elected is closed when this replica becomes the leader. The process exits if it loses leadership.
	elected <-chan struct{}
	// initMu makes the other workers wait while one worker runs the initial evaluation of all Nodes. That
	// evaluation misses no Node, because workers start only after the event handlers have seen every existing
	// Node.
	initMu  sync.Mutex
	store   stateStore
	history readyHistory
	// limitMu makes checking the maxClosed limit and tainting one more Node a single atomic step.
	limitMu sync.Mutex
}

// Reconcile evaluates one Node and adds or removes the startup taint if needed.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	if err := r.initialize(ctx); err != nil {
		return ctrl.Result{}, err
	}
	in, d, err := r.evaluate(ctx, req.Name)
	if err != nil || in == nil {
		return ctrl.Result{}, err
	}
	if d.addReason != "" || d.remove {
		if remaining := d.standbyWait(in.now); remaining > 0 && !r.isLeader() {
			return ctrl.Result{RequeueAfter: remaining}, nil
		}
		if d, err = r.updateTaint(ctx, *in, d.addReason); err != nil {
			return ctrl.Result{}, client.IgnoreNotFound(err)
		}
	}
	emitEvent := d.state.heldOpenBy != "" && !d.state.eventEmitted && r.isLeader()
	d.state.eventEmitted = d.state.eventEmitted || emitEvent
	if r.store.compareAndSwap(in.node.Name, in.state, d.state) && emitEvent {
		r.recorder.Event(in.node, corev1.EventTypeWarning, HeldOpenEvent, d.message)
	}
	return ctrl.Result{RequeueAfter: d.requeueAfter}, nil
}

// initialize evaluates every Node once before any Node is tainted, because the maxClosed limit
// depends on the state of all Nodes.
func (r *Reconciler) initialize(ctx context.Context) error {
	r.initMu.Lock()
	defer r.initMu.Unlock()
	if r.store.initialized.Load() {
		return nil
	}
	if _, err := r.loadHistory(ctx); err != nil {
		// Continue without the stored list of Nodes that have had a Ready agent. The list only affects Nodes that
		// are older than the agent DaemonSet.
		ctrl.LoggerFrom(ctx).Error(err, "Failed to load which Nodes have had a Ready agent; will retry")
	}
	for _, request := range r.allNodeRequests(ctx) {
		if _, _, err := r.evaluate(ctx, request.Name); err != nil {
			return err
		}
	}
	r.store.initialized.Store(true)
	return nil
}

// evaluate computes the decision for a Node from cached objects and stores the resulting state. The
// returned input is nil if the Node was deleted or is not in the store yet.
func (r *Reconciler) evaluate(ctx context.Context, name string) (*decisionInput, decision, error) {
	in := &decisionInput{now: r.Clock.Now()}
	r.loadCounts(in)
	if err := r.readNodeAndPods(ctx, r.client, name, in); err != nil {
		return nil, decision{}, client.IgnoreNotFound(err)
	}
	var observed bool
	if in.state, observed = r.store.get(in.node); !observed {
		return nil, decision{}, nil // The Node's pending watch event triggers another reconcile.
	}
	if err := r.readDaemonSet(ctx, in); err != nil {
		return nil, decision{}, err
	}
	in.inReadyHistory = r.history.has(in.node.UID)
	d := decide(*in)
	if d.state.everReady && in.predatesDaemonSet() {
		r.history.add(string(in.node.UID))
	}
	r.store.compareAndSwap(name, in.state, d.state)
	if d.requeueAfter > 0 {
		ctrl.LoggerFrom(ctx).V(1).Info("Node has no Ready Aether agent", "since", d.state.missingSince, "requeueAfter", d.requeueAfter.String())
	}
	in.state = d.state
	return in, d, nil
}

// loadCounts fills in the cluster-wide inputs of a decision: the Node counts and the maxClosed limit.
func (r *Reconciler) loadCounts(in *decisionInput) {
	in.counts, in.clusterOutage = r.store.summarize(in.now)
	in.maxClosed = *cmp.Or(r.MaxClosed, &DefaultMaxClosed)
}

// readNodeAndPods reads a Node and then its Pods. An agent becomes Ready first and then removes the
// startup taint. Reading in the opposite order could therefore show an unready agent on an untainted Node,
// and the guard would wrongly taint the Node again.
func (r *Reconciler) readNodeAndPods(ctx context.Context, reader client.Reader, name string, in *decisionInput) error {
	node := &corev1.Node{}
	if err := reader.Get(ctx, client.ObjectKey{Name: name}, node); err != nil {
		return fmt.Errorf("reading Node %s: %w", name, err)
	}
	pods := &corev1.PodList{}
	if err := reader.List(ctx, pods, client.InNamespace(agent.Namespace), client.MatchingFields{nodeNameField: name}); err != nil {
		return fmt.Errorf("reading the agent's Pods on Node %s: %w", name, err)
	}
	in.node, in.pods = node, pods.Items
	return nil
}

func (r *Reconciler) readDaemonSet(ctx context.Context, in *decisionInput) error {
	ds := &appsv1.DaemonSet{}
	switch err := r.client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.Name}, ds); {
	case err == nil:
		in.daemonSet = ds
	case !apierrors.IsNotFound(err):
		return fmt.Errorf("reading the agent's DaemonSet: %w", err)
	}
	return nil
}

// updateTaint re-evaluates a Node with objects read from the API server, and adds or removes the startup
// taint if that is still needed. Cached objects are not enough: if the Pod cache lags behind the Node
// cache, a Node whose agent has just recovered would be tainted again.
func (r *Reconciler) updateTaint(ctx context.Context, in decisionInput, cause reason) (decision, error) {
	if cause == reasonAgentMissing {
		r.limitMu.Lock()
		defer r.limitMu.Unlock()
	}
	var updated *corev1.Node
	d := decision{state: in.state}
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() (err error) {
		if err := r.readNodeAndPods(ctx, r.live, in.node.Name, &in); err != nil {
			return err
		}
		if in.node.UID != in.state.uid {
			d = decision{state: in.state}
			return nil // The Node was recreated. Its own watch events trigger a reconcile.
		}
		r.loadCounts(&in)
		switch d = decide(in); {
		case d.remove:
			updated, err = taints.Write(ctx, r.client, in.node, agent.GuardName, gate.RemoveGuardTaint)
		case d.addReason != "":
			updated, err = taints.Write(ctx, r.client, in.node, agent.GuardName, gate.AddTaint(in.now))
		}
		return err
	})
	switch {
	case err != nil:
	case d.remove:
		r.recorder.Event(in.node, corev1.EventTypeNormal, AgentNotMeantEvent, d.message)
		ctrl.LoggerFrom(ctx).Info("Removed the startup taint", "details", d.message)
	case d.addReason != "":
		r.store.recordTaint(updated, in.now)
		taintsAdded.WithLabelValues(string(d.addReason)).Inc()
		r.recorder.Event(in.node, corev1.EventTypeWarning, AgentNotReadyEvent, d.message)
		ctrl.LoggerFrom(ctx).Info("Added the startup taint", "reason", d.addReason, "details", d.message)
	}
	return d, err
}

// Ready is a readiness check that passes once the guard has evaluated all Nodes. It keeps a rolling
// update from replacing a working replica with one that has no state yet.
func (r *Reconciler) Ready(*http.Request) error {
	if !r.store.initialized.Load() {
		return errors.New("the guard has not finished its initial evaluation of the Nodes")
	}
	return nil
}

func (r *Reconciler) isLeader() bool {
	select {
	case <-r.elected:
		return true
	default:
		return false
	}
}
