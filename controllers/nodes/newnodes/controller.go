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
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// ControllerName is the name of the controller in logs and metrics.
const ControllerName = "newnodes"

// Gates is the part of the NodeGate controller that new Nodes depend on.
type Gates interface {
	// Runs reports whether a NodeGate runs in the Cluster.
	Runs(context.Context, *clusterv1.Cluster) (bool, error)
	// PendingGates names the NodeGates that may still have to taint a new Node.
	PendingGates(context.Context, *clusterv1.Cluster, *corev1.Node) ([]string, error)
	// MissingAgents returns the DaemonSets that the NodeGates wait for on a Node, and that have no Pod there.
	MissingAgents(cluster client.ObjectKey, node string) []client.ObjectKey
}

// Reconciler holds, opens and releases the starting Nodes of each Cluster.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Reader
	Nodes  *workload.Nodes
	Gates  Gates
	// Clock is compared with the creation times of Nodes, so the manager passes the real clock.
	Clock clock.PassiveClock
	// WatchFilterValue limits the controller to Clusters whose cluster.x-k8s.io/watch-filter label has this value.
	WatchFilterValue string

	// enqueue requests a reconcile.
	enqueue func(ctrl.Request)
	// states holds a *clusterState for each Cluster that has starting Nodes.
	states sync.Map
	// settled holds the key of each Cluster whose last reconcile has read the Nodes, and found none that may still get the hold.
	settled sync.Map
}

// Reconcile takes the next step for each starting Node of a Cluster.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	r.settled.Delete(req.NamespacedName) // This comes before the reads, so that no later change of a Machine is missed.
	cluster := &clusterv1.Cluster{}
	err := r.Client.Get(ctx, req.NamespacedName, cluster, client.UnsafeDisableDeepCopy)
	if err != nil || !index.Ours(cluster, r.WatchFilterValue) || !cluster.DeletionTimestamp.IsZero() {
		r.states.Delete(req.NamespacedName)
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	s, err := r.readScope(ctx, cluster)
	if err != nil {
		return ctrl.Result{}, err
	}

	// A Node that was held for a Machine must be released after that Machine is gone.
	_, hasStartingNodes := r.states.Load(req.NamespacedName)
	getsTaints, err := r.getsTaints(ctx, s)
	if err != nil || (!getsTaints && !hasStartingNodes) {
		return ctrl.Result{}, err
	}

	all, isKnown := r.Nodes.List(req.NamespacedName)
	if !isKnown { // The connection or the watch sends an event once the Nodes can be read.
		return r.retryIf(hasStartingNodes), nil
	}

	now := r.Clock.Now()
	starting := slices.DeleteFunc(all, func(node corev1.Node) bool { return !mayNeedStep(&node, now) })
	if !object.AnyItem(starting, mayGetHold) {
		r.settled.Store(req.NamespacedName, true)
	}
	if len(starting) == 0 {
		r.states.Delete(req.NamespacedName)
		return ctrl.Result{}, nil
	}

	return r.reconcileNodes(ctx, req, s, starting)
}

func (r *Reconciler) retryIf(isNeeded bool) ctrl.Result {
	if !isNeeded {
		return ctrl.Result{}
	}
	return ctrl.Result{RequeueAfter: workload.RetryInterval}
}

func (r *Reconciler) reconcileNodes(ctx context.Context, req ctrl.Request, s scope, nodes []corev1.Node) (ctrl.Result, error) {
	stored, _ := r.states.LoadOrStore(req.NamespacedName, &clusterState{nodes: map[types.UID]nodeState{}})
	state := stored.(*clusterState)
	state.keepOnly(nodes)

	now := r.Clock.Now()
	maxAge := maxReadAge(nodes, now)
	hasBinding := state.hasBinding.Swap(false)
	if state.reads == nil || hasBinding || now.Sub(state.reads.startedAt) >= maxAge {
		state.reads = &reads{clusters: r.Nodes.Clusters, cluster: req.NamespacedName, startedAt: now}
		state.waiting = map[types.UID]string{}
	}
	nextPoll := state.reads.startedAt.Add(maxAge).Sub(now) // This also ends the holds that have lasted too long.

	var errs []error
	hasFailed := false
	for i := range nodes {
		if state.isWaiting(&nodes[i]) {
			continue
		}
		result := r.Nodes.Do(ctx, req, s.cluster, func(ctx context.Context) error { return r.reconcileNode(ctx, s, state, nodes[i].Name) })
		errs = append(errs, result.Err)
		hasFailed = hasFailed || result.Failed()
		if result.Outcome == workload.Unreachable {
			break
		}
	}

	if hasFailed {
		state.reads = nil // The retry must not get the same error.
	}
	return ctrl.Result{RequeueAfter: nextPoll}, errors.Join(errs...)
}

// reconcileNode reads a Node from the cache again, because the writes of the Nodes before it may have taken seconds.
func (r *Reconciler) reconcileNode(ctx context.Context, s scope, state *clusterState, name string) error {
	node, isKnown := r.Nodes.Cached(s.key(), name)
	if !isKnown || node.Name == "" || state.isOutdated(node) {
		return nil
	}

	found, err := r.observe(ctx, s, state, node)
	if err != nil {
		return fmt.Errorf("%w: %w", workload.ErrManagementCluster, err)
	}

	isHeld := taints.IsHeldAutomatically(node)
	mayGiveWay := isHeld || gate.IsOpen(node) || gate.Aether.TaintedByGate(node)
	if s.isPaused() && !mayGiveWay { // A pause forbids a first taint, but must neither block a start nor keep a Node open.
		return nil
	}

	next := release
	isEnding := isHeld && found.hasEnded()
	if !isEnding { // The end of a hold must not depend on further reads.
		found, err = r.addNeeds(ctx, s, state, found)
		next = decide(found)
	}
	if err != nil {
		next = decideWithoutReads(found, apierrors.IsForbidden(err))
	}
	if apierrors.IsForbidden(err) {
		ctrl.LoggerFrom(ctx).V(1).Info("A starting Node is not held, because the kubeconfig may not read DaemonSets or Pods", "Node", klog.KObj(node))
		err = nil
	}

	if next == open {
		r.watchBindings(ctx, s.key(), state)
	}
	if next != stay {
		return r.takeStep(ctx, s, state, found, next)
	}

	if isHeld && !util.IsNodeReady(node) {
		state.markWaiting(node)
	}
	return err
}

// takeStep writes a Node, and notes that its cached version is outdated.
func (r *Reconciler) takeStep(ctx context.Context, s scope, state *clusterState, found situation, next step) error {
	var isWritten bool
	err := r.Nodes.Clusters.Do(ctx, s.key(), func(live client.Client) (err error) {
		isWritten, err = write(ctx, live, s.hasAether, found, next)
		return err
	})
	if isWritten || errors.Is(err, taints.ErrStale) || errors.Is(err, taints.ErrNodeGone) {
		state.markOutdated(found.node)
		return nil
	}
	return err
}
