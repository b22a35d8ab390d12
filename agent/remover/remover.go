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

// Package remover removes the startup taint from the agent's Node once the agent can handle CNI
// requests for new Pods, and emits Events on the Node about problems. It writes nothing else.
//
// On Nodes that should run an agent, aether-guard only adds the taint and the agent only removes it.
// Both decide by the Ready condition of the agent's Pod, so they do not undo each other's changes.
package remover

import (
	"context"
	"fmt"
	"math"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

const (
	controllerName = "remover"

	// recheckInterval is how often the agent checks whether it can remove the startup taint. It is short
	// because Pods are waiting, and the checks are local to the node.
	recheckInterval = 500 * time.Millisecond
	// requestTimeout limits one attempt to remove the taint, so that a hung request is retried.
	requestTimeout = 5 * time.Second
	// Failed attempts to remove the taint are retried with exponential backoff from minRetryDelay to
	// maxRetryDelay, because every agent in the cluster may be retrying at the same time.
	minRetryDelay = 100 * time.Millisecond
	maxRetryDelay = 10 * time.Second
)

// Reconciler removes the startup taint from one Node.
type Reconciler struct {
	// Client reads through the manager's cache; see ManagerOptions.
	Client client.Client
	// APIReader reads the Node from the API server after a patch fails with a resourceVersion conflict.
	APIReader client.Reader
	// Node and Pod are the names of the agent's Node and of the agent's own Pod.
	Node, Pod string
	// Gate lists the conditions for removing the taint, in addition to the agent's Pod being Ready.
	Gate []Condition
	// Recorder emits Events on the Node.
	Recorder record.EventRecorder
	// Clock provides the current time.
	Clock clock.PassiveClock

	// uid identifies the Node that the following fields describe. They are reset if the Node is
	// deleted and recreated.
	uid types.UID
	// seenUntainted is true once the Node has been observed without the startup taint.
	seenUntainted bool
	// gated describes the Node's current startup taint. It is nil while the Node has none.
	gated *gatedState
	// backoff delays removals while another controller keeps adding the taint.
	backoff conflictBackoff
}

// gatedState describes one period during which a Node has the startup taint.
type gatedState struct {
	// since is when the taint was added, or zero if that is unknown.
	since time.Time
	// unmetCondition is the name of the condition that was last logged as unmet.
	unmetCondition string
}

// SetupWithManager registers the controller with a manager created from ManagerOptions. At startup,
// the controller waits indefinitely for the API server.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	nodeRequest := reconcile.Request{NamespacedName: client.ObjectKey{Name: r.Node}}
	err := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(controller.Options{
			CacheSyncTimeout: math.MaxInt64,
			// Tests run several agents, with the same controller name, in one process.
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

// Reconcile removes the startup taint from the Node if all conditions are met.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	node := &corev1.Node{}
	if err := r.Client.Get(ctx, req.NamespacedName, node); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	// A Node that was recreated under the same name starts without history.
	if r.uid != node.UID {
		r.uid = node.UID
		r.seenUntainted = false
		r.gated = nil
		r.backoff = conflictBackoff{}
	}

	if !gate.Tainted(node) {
		r.seenUntainted = true
		r.gated = nil
		return ctrl.Result{}, nil
	}
	if r.gated == nil {
		// This taint is seen for the first time. Its start time is used only to report how long the Node waited.
		r.gated = &gatedState{since: gate.Aether.TaintedSince(node, r.seenUntainted, r.Clock.Now())}
		r.backoff.observeTaint(node, r.Clock.Now()) // Resets the backoff unless the taint suggests a conflict.
	}

	if !r.conditionsMet(ctx) {
		return ctrl.Result{RequeueAfter: recheckInterval}, nil
	}

	// There is a delay only while another controller keeps adding the taint back.
	delay := r.backoff.remaining(r.Clock.Now())
	if delay > 0 {
		r.reportConflict(ctx, node)
		return ctrl.Result{RequeueAfter: delay}, nil
	}
	return ctrl.Result{}, r.removeTaint(ctx)
}

// removeTaint removes the startup taint, using the cached Node for the first attempt. On a conflict it
// reads the Node from the API server and retries a few times. After that, it returns the error so that
// the work queue backs off.
func (r *Reconciler) removeTaint(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()

	var node *corev1.Node
	var reader client.Reader = r.Client
	err := retry.OnConflict(retry.DefaultRetry, func() error {
		node = &corev1.Node{}
		if err := reader.Get(ctx, client.ObjectKey{Name: r.Node}, node); err != nil {
			return fmt.Errorf("reading Node %s: %w", r.Node, err)
		}
		reader = r.APIReader
		_, err := taints.Write(ctx, r.Client, node, agent.Name, gate.Aether.RemoveTaint)
		return err
	})
	if err == nil && gate.Tainted(node) { // node still holds the state from before the patch.
		r.reportRemoval(ctx, node)
	}
	return client.IgnoreNotFound(err)
}

// reportRemoval records the removal of the taint in the log, the metrics and an Event. It also ends the gated period,
// and counts the removal toward the backoff.
func (r *Reconciler) reportRemoval(ctx context.Context, node *corev1.Node) {
	message := "Removed the startup taint from the Node"
	log := ctrl.LoggerFrom(ctx)
	since := r.gated.since
	if !since.IsZero() { // The time can be unknown if the taint was added before the agent started.
		waited := max(0, r.Clock.Since(since)).Round(time.Second)
		message += fmt.Sprintf(" after %s", waited)
		log = log.WithValues("gated", waited.String())
		gatedSeconds.Observe(waited.Seconds())
	}

	log.Info("Removed the startup taint")
	taintsRemoved.Inc()
	// If another controller keeps adding the taint, the Node will soon be tainted again, so an AgentReady
	// Event would be misleading.
	if !r.backoff.active() {
		r.Recorder.Event(node, corev1.EventTypeNormal, agent.AgentReadyEvent, message)
	}

	r.backoff.observeRemoval(r.Clock.Now())
	r.seenUntainted = true
	r.gated = nil
}
