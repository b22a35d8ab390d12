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

// nodeNameField is a field selector of the API server's for Pods; the cache has an
// index of that name, so that both are asked in the same words.
const nodeNameField = "spec.nodeName"

// Reasons of the guard's Events on a Node.
const (
	// AgentNotReadyEvent: the startup taint was added, and why.
	AgentNotReadyEvent = "AgentNotReady"
	// HeldOpenEvent: the Node stays open to Pods though its agent is missing, and why.
	HeldOpenEvent = "HeldOpen"
	// AgentNotMeantEvent: the startup taint was removed, as the Node is to have no agent any more.
	AgentNotMeantEvent = "AgentNotMeant"
)

// Reconciler adds the startup taint to Nodes that lack an agent, and withdraws it where none is
// meant to be any more.
type Reconciler struct {
	// Clock tells the time and when a grace is over; the real clock in production.
	Clock clock.WithTicker
	// MaxClosed is how many of the Nodes that are meant to have an agent may be closed when the
	// next one is closed because its agent is missing; nil: DefaultMaxClosed. New Nodes and
	// boots do not ask for it.
	MaxClosed *Share

	// client reads from the cache, live from the API server.
	client   client.Client
	live     client.Reader
	recorder record.EventRecorder
	// elected is closed when this replica begins to lead. It ends when it ceases to.
	elected <-chan struct{}
	// beginning is held while every Node is looked at for the first time. The queue is not worked
	// on before all that was there at the start has been shown to the memory.
	initMu sync.Mutex
	store  stateStore
	// counting is held from when closed Nodes are counted until the one more is among them.
	limitMu sync.Mutex
}

// Reconcile decides about one Node.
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

// begin looks at every Node before the first is closed: how many may be depends on all.
func (r *Reconciler) initialize(ctx context.Context) error {
	r.initMu.Lock()
	defer r.initMu.Unlock()
	if r.store.initialized.Load() {
		return nil
	}
	for _, request := range r.allNodeRequests(ctx) {
		if _, _, err := r.evaluate(ctx, request.Name); err != nil {
			return err
		}
	}
	r.store.initialized.Store(true)
	return nil
}

// look decides about a Node by what the cache knows, and remembers that. It returns nil where
// the Node is gone, or is yet to be shown to the memory.
func (r *Reconciler) evaluate(ctx context.Context, name string) (*decisionInput, decision, error) {
	in := &decisionInput{now: r.Clock.Now()}
	r.loadCounts(in)
	if err := r.readNodeAndPods(ctx, r.client, name, in); err != nil {
		return nil, decision{}, client.IgnoreNotFound(err)
	}
	var observed bool
	if in.state, observed = r.store.get(in.node); !observed {
		return nil, decision{}, nil // The event that shows it is on its way.
	}
	if err := r.readDaemonSet(ctx, in); err != nil {
		return nil, decision{}, err
	}
	d := decide(*in)
	r.store.compareAndSwap(name, in.state, d.state)
	if d.requeueAfter > 0 {
		ctrl.LoggerFrom(ctx).V(1).Info("No agent serves the Node", "since", d.state.missingSince, "decided again in", d.requeueAfter.String())
	}
	in.state = d.state
	return in, d, nil
}

// count finds out what the other Nodes mean for one.
func (r *Reconciler) loadCounts(in *decisionInput) {
	in.counts, in.clusterOutage = r.store.summarize(in.now)
	in.maxClosed = *cmp.Or(r.MaxClosed, &DefaultMaxClosed)
}

// read reads a Node and the Pods on it, in this order: whoever took the startup taint off
// the Node knew of a Ready Pod, which then is among those read.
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

// write decides again from what the API server says now, and adds or withdraws the taint where
// that still asks for it. The cache does not suffice: it learns of Nodes and of Pods one after
// the other, so that a Node whose agent has just come back, and has taken the taint off,
// could look like one that lacks both.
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
			return nil // Another Node of that name, which has events of its own.
		}
		r.loadCounts(&in)
		switch d = decide(in); {
		case d.remove:
			updated, err = taints.Write(ctx, r.client, in.node, agent.GuardName, gate.Withdraw)
		case d.addReason != "":
			updated, err = taints.Write(ctx, r.client, in.node, agent.GuardName, gate.Close(in.now))
		}
		return err
	})
	switch {
	case err != nil:
	case d.remove:
		r.recorder.Event(in.node, corev1.EventTypeNormal, AgentNotMeantEvent, d.message)
		ctrl.LoggerFrom(ctx).Info("Removed the startup taint", "why", d.message)
	case d.addReason != "":
		r.store.recordTaint(updated, in.now)
		taintsAdded.WithLabelValues(string(d.addReason)).Inc()
		r.recorder.Event(in.node, corev1.EventTypeWarning, AgentNotReadyEvent, d.message)
		ctrl.LoggerFrom(ctx).Info("Added the startup taint", "reason", d.addReason, "why", d.message)
	}
	return d, err
}

// Ready is a readiness check, which passes once the guard has seen the cluster: a replica
// that has not must not take the place of one that has.
func (r *Reconciler) Ready(*http.Request) error {
	if !r.store.initialized.Load() {
		return errors.New("the guard has not seen the cluster yet")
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
