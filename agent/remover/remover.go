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

// Package remover takes the startup taint off the Node that the agent runs on, once that can network
// Pods, and says there what is in the way. It writes nothing else. Where an agent is meant to be the
// guard only adds the taint, and both go by whether the API server knows the agent's Pod to be Ready:
// so they cannot undo each other's work in turn.
package remover

import (
	"context"
	"fmt"
	"math"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/retry"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

const (
	controllerName = "remover"

	// recheck is the interval at which the gate is tried while the Node has the taint.
	// It costs a call within the node, and Pods wait for it.
	recheckInterval = 500 * time.Millisecond
	// requestTimeout bounds one removal, so that an API server that does not answer is
	// asked again.
	requestTimeout = 5 * time.Second
	// Removals that failed are tried again after retryFirst, then after twice that, and
	// so on up to retryLast: the agents of a whole cluster may be doing the same.
	minRetryDelay = 100 * time.Millisecond
	maxRetryDelay = 10 * time.Second
)

// Reasons of an agent's Events on its Node.
const (
	// AgentReadyEvent: the startup taint was removed, and Pods may come.
	AgentReadyEvent = "AgentReady"
	// AgentUnchainedEvent: Pods do not go through Aether, and why; the agent is not Ready until that is mended.
	AgentUnchainedEvent = "AgentUnchained"
	// PodsBypassedEvent: Pods had started on the Node before Aether was there, and run without it.
	PodsBypassedEvent = agent.PodsBypassedEvent
	// PodsAnnotation says in that Event how many.
	PodsAnnotation = agent.PodsAnnotation
)

// Reconciler removes the startup taint from one Node.
type Reconciler struct {
	// Client reads through the manager's cache; see ManagerOptions.
	Client client.Client
	// APIReader reads the Node where it has changed since it was cached.
	APIReader client.Reader
	// Node is the name of the Node, Pod that of the agent's own Pod on it.
	Node, Pod string
	// Gate is what has to be so on the Node; see Condition.
	Gate []Condition
	// Recorder takes the Events.
	Recorder record.EventRecorder
	// Clock is asked for the time; the real clock in production.
	Clock clock.PassiveClock

	// uid is that of the Node that the next two are about: it may be deleted and made again.
	uid types.UID
	// seenFree is whether the Node has been seen without the taint.
	seenUntainted bool
	// gated is what is known of the taint that the Node has; nil while it has none.
	gated *gatedState
}

// gated is a Node's time behind the taint.
type gatedState struct {
	// since is when it began; zero where nobody knows.
	since time.Time
	// waitsFor is the condition that was last seen unmet.
	unmetCondition string
}

// SetupWithManager registers the controller with a manager that was made with
// ManagerOptions. Its start waits for the API server for as long as that takes.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	nodeRequest := reconcile.Request{NamespacedName: client.ObjectKey{Name: r.Node}}
	err := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(controller.Options{
			CacheSyncTimeout: math.MaxInt64,
			// The name is unique in a process but for tests.
			SkipNameValidation: new(true),
			RateLimiter:        workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](minRetryDelay, maxRetryDelay),
		}).
		For(&corev1.Node{}, builder.WithPredicates(startupTaintPredicate())).
		Watches(&corev1.Pod{}, handler.EnqueueRequestsFromMapFunc(func(context.Context, client.Object) []reconcile.Request {
			return []reconcile.Request{nodeRequest}
		}), builder.WithPredicates(readyAgentPredicate())).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the controller %s: %w", controllerName, err)
	}
	return nil
}

// Reconcile removes the taint if the Node has it and the gate is open.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	node := &corev1.Node{}
	if err := r.Client.Get(ctx, req.NamespacedName, node); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if r.uid != node.UID {
		r.uid, r.seenUntainted, r.gated = node.UID, false, nil
	}
	if !gate.Tainted(node) {
		r.seenUntainted, r.gated = true, nil
		return ctrl.Result{}, nil
	}
	if r.gated == nil {
		r.gated = &gatedState{since: gate.Since(node, r.seenUntainted, r.Clock.Now())}
	}
	if !r.conditionsMet(ctx) {
		return ctrl.Result{RequeueAfter: recheckInterval}, nil
	}
	return ctrl.Result{}, r.removeTaint(ctx)
}

// remove takes the taint off the Node as it is cached, and as it is now where that is refused. A Node
// that others write to all the time is read and written a few times; then the queue waits longer and longer.
func (r *Reconciler) removeTaint(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	var node *corev1.Node
	var reader client.Reader = r.Client
	err := retry.RetryOnConflict(retry.DefaultRetry, func() error {
		node = &corev1.Node{}
		if err := reader.Get(ctx, client.ObjectKey{Name: r.Node}, node); err != nil {
			return fmt.Errorf("reading Node %s: %w", r.Node, err)
		}
		reader = r.APIReader
		_, err := taints.Write(ctx, r.Client, node, agent.Name, gate.Open)
		return err
	})
	if err == nil && gate.Tainted(node) { // It was when it was read.
		r.reportRemoval(ctx, node)
	}
	return client.IgnoreNotFound(err)
}

// removed tells of a removal.
func (r *Reconciler) reportRemoval(ctx context.Context, node *corev1.Node) {
	message, log := "Pods may come to the Node", ctrl.LoggerFrom(ctx)
	if since := r.gated.since; !since.IsZero() {
		waited := max(0, r.Clock.Since(since)).Round(time.Second)
		message += fmt.Sprintf("; it was closed to them for %s", waited)
		log = log.WithValues("gated", waited.String())
		gatedSeconds.Observe(waited.Seconds())
	}
	log.Info("Removed the startup taint")
	taintsRemoved.Inc()
	r.Recorder.Event(node, corev1.EventTypeNormal, AgentReadyEvent, message)
	r.seenUntainted, r.gated = true, nil
}
