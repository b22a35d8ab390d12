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
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// nodeNameField is the field selector for the Pods on a Node. The cache has an index with the same
// name, so one List call works against both the cache and the API server.
const nodeNameField = "spec.nodeName"

// Reasons of the guard's Events on a Node.
const (
	// AgentNotReadyEvent: the guard added the startup taint because the Node is new, has rebooted or has no Ready agent.
	AgentNotReadyEvent = "AgentNotReady"
	// HeldOpenEvent: the Node has no Ready agent, but the guard leaves it without the startup taint. The message gives the reason.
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
	store   gate.Store
	history readyHistory
	// limitMu makes checking the maxClosed limit and tainting one more Node a single atomic step.
	limitMu sync.Mutex
}

// Reconcile evaluates one Node and adds or removes the startup taint if needed.
// The agent normally removes the taint. The guard removes only a taint that it added, and only if the DaemonSet no
// longer targets the Node, or the manager has opened the Node.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	if err := r.initialize(ctx); err != nil {
		return ctrl.Result{}, err
	}

	in, d, err := r.evaluate(ctx, req.Name)
	if err != nil || in == nil {
		return ctrl.Result{}, err
	}

	if d.AddReason != "" || d.Remove {
		// A standby replica writes only if the leader is late in tainting a new or rebooted Node. For any other
		// write, standbyWait never reaches zero.
		remaining := standbyWait(d, in.Now)
		if remaining > 0 && !r.isLeader() {
			return ctrl.Result{RequeueAfter: remaining}, nil
		}
		d, err = r.updateTaint(ctx, in, d.AddReason)
		if err != nil {
			return ctrl.Result{}, client.IgnoreNotFound(err)
		}
	}

	// The leader reports once that a Node stays untainted although its agent is missing. If the state cannot be
	// stored, the next reconcile reports it.
	isUnreported := d.State.HeldOpenBy != "" && !d.State.EventEmitted
	emitEvent := isUnreported && r.isLeader()
	if emitEvent {
		d.State.EventEmitted = true
	}

	stored := r.store.CompareAndSwap(in.Node.Name, in.State, d.State)
	if stored && emitEvent {
		r.recorder.Event(in.Node, corev1.EventTypeWarning, HeldOpenEvent, explain(*in, d))
	}
	return ctrl.Result{RequeueAfter: d.RequeueAfter}, nil
}

// initialize evaluates every Node once before any Node is tainted, because the maxClosed limit
// depends on the state of all Nodes.
func (r *Reconciler) initialize(ctx context.Context) error {
	r.initMu.Lock()
	defer r.initMu.Unlock()

	if r.store.Initialized.Load() {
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

	r.store.Initialized.Store(true)
	return nil
}

// evaluate computes the decision for a Node from cached objects and stores the resulting state. The
// returned input is nil if the Node was deleted or is not in the store yet.
func (r *Reconciler) evaluate(ctx context.Context, name string) (*gate.Input, gate.Decision, error) {
	in := &gate.Input{Now: r.Clock.Now()}
	r.setPolicyAndCounts(in)
	if err := r.readNodeAndPods(ctx, r.client, name, in); err != nil {
		return nil, gate.Decision{}, client.IgnoreNotFound(err)
	}

	state, observed := r.store.Get(in.Node)
	if !observed {
		return nil, gate.Decision{}, nil // The Node's pending watch event triggers another reconcile.
	}

	in.State = state
	in.InReadyHistory = r.history.has(in.Node.UID)
	d := gate.Decide(*in)
	// A Node that is older than the DaemonSet is tainted only once it has had a Ready agent, so that fact must survive
	// a restart.
	if d.State.EverReady && in.Predates(in.Agents) {
		r.history.add(string(in.Node.UID))
	}

	r.store.CompareAndSwap(name, in.State, d.State) // If a watch event has changed the state, another reconcile follows.
	if d.RequeueAfter > 0 {
		ctrl.LoggerFrom(ctx).V(1).Info("Node has no Ready Aether agent", "since", d.State.MissingSince, "requeueAfter", d.RequeueAfter.String())
	}

	in.State = d.State
	return in, d, nil
}

// setPolicyAndCounts fills in the cluster-wide inputs of a decision: the policy with the maxClosed limit, and the Node
// counts.
func (r *Reconciler) setPolicyAndCounts(in *gate.Input) {
	in.Policy = cmp.Or(r.MaxClosed, &DefaultMaxClosed).policy()
	in.Counts = r.store.Counts()
}

// readNodeAndPods reads a Node and then its Pods. An agent becomes Ready first and then removes the
// startup taint. Reading in the opposite order could therefore show an unready agent on an untainted Node,
// and the guard would wrongly taint the Node again. The DaemonSet always comes from the cache.
func (r *Reconciler) readNodeAndPods(ctx context.Context, reader client.Reader, name string, in *gate.Input) error {
	node := &corev1.Node{}
	if err := reader.Get(ctx, client.ObjectKey{Name: name}, node); err != nil {
		return fmt.Errorf("reading Node %s: %w", name, err)
	}

	pods := &corev1.PodList{}
	if err := reader.List(ctx, pods, client.InNamespace(agent.Namespace), client.MatchingFields{nodeNameField: name}); err != nil {
		return fmt.Errorf("reading the agent's Pods on Node %s: %w", name, err)
	}

	in.Node = node
	in.GivesWay = gate.IsOpen(node)
	in.Agents = nil

	ds := &appsv1.DaemonSet{}
	err := r.client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.Name}, ds)
	switch {
	case err == nil:
		in.Agents = []gate.Agent{gate.NewAgent(ds, pods.Items)}
	case !apierrors.IsNotFound(err):
		return fmt.Errorf("reading the agent's DaemonSet: %w", err)
	}
	return nil
}

// updateTaint re-evaluates a Node with objects read from the API server, and adds or removes the startup
// taint if that is still needed. Cached objects are not enough: if the Pod cache lags behind the Node
// cache, a Node whose agent has just recovered would be tainted again.
func (r *Reconciler) updateTaint(ctx context.Context, in *gate.Input, cause gate.Reason) (gate.Decision, error) {
	// maxClosed limits only the taints for a missing agent. The lock keeps concurrent workers from exceeding it.
	if cause == gate.ReasonAgentMissing {
		r.limitMu.Lock()
		defer r.limitMu.Unlock()
	}

	var updated *corev1.Node
	d := gate.Decision{State: in.State}
	err := retry.OnConflict(retry.DefaultBackoff, func() (err error) {
		if err := r.readNodeAndPods(ctx, r.live, in.Node.Name, in); err != nil {
			return err
		}
		if in.Node.UID != in.State.UID {
			d = gate.Decision{State: in.State}
			return nil // The Node was recreated. Its own watch events trigger a reconcile.
		}

		r.setPolicyAndCounts(in)
		d = gate.Decide(*in)
		switch {
		case d.Remove:
			updated, err = taints.Write(ctx, r.client, in.Node, agent.GuardName, gate.Aether.RemoveOwnTaint)
		case d.AddReason != "":
			updated, err = taints.Write(ctx, r.client, in.Node, agent.GuardName, gate.Aether.AddTaint(in.Now))
		}
		return err
	})
	if err != nil {
		return d, err
	}

	switch {
	case d.Remove && d.Phase == gate.PhaseGivingWay:
		r.recorder.Event(in.Node, corev1.EventTypeWarning, HeldOpenEvent, explain(*in, d))
		ctrl.LoggerFrom(ctx).Info("Removed the startup taint", "details", explain(*in, d))
	case d.Remove:
		r.recorder.Event(in.Node, corev1.EventTypeNormal, AgentNotMeantEvent, explain(*in, d))
		ctrl.LoggerFrom(ctx).Info("Removed the startup taint", "details", explain(*in, d))
	case d.AddReason != "":
		r.store.RecordTaint(gate.Aether, updated, in.Now)
		taintsAdded.WithLabelValues(string(d.AddReason)).Inc()
		r.recorder.Event(in.Node, corev1.EventTypeWarning, AgentNotReadyEvent, explain(*in, d))
		ctrl.LoggerFrom(ctx).Info("Added the startup taint", "reason", d.AddReason, "details", explain(*in, d))
	}
	return d, nil
}

// Ready is a readiness check that passes once the guard has evaluated all Nodes. It keeps a rolling
// update from replacing a working replica with one that has no state yet.
func (r *Reconciler) Ready(*http.Request) error {
	if !r.store.Initialized.Load() {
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

// standbyDelay is how long a non-leader replica waits for the leader to taint a new or rebooted Node
// before adding the taint itself. The leader may have gone down with the rebooted Node, and waiting for
// its lease to expire would take too long.
const standbyDelay = 900 * time.Millisecond // The goal is to taint within 1s; this leaves 100ms for the API call.

// standbyWait returns how long a non-leader replica should wait for the leader to change the Node's taint.
// The wait ends only for new and rebooted Nodes. Removing a taint is left to the leader. So is tainting a
// Node for a missing agent, because replicas that count tainted Nodes separately could exceed maxClosed.
func standbyWait(d gate.Decision, now time.Time) time.Duration {
	if d.AddReason == gate.ReasonAgentMissing || d.Remove {
		return gate.RecheckInterval
	}
	return d.State.Startup.At.Add(standbyDelay).Sub(now)
}
