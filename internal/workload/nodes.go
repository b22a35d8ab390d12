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

package workload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

// limiterRetry is the requeue delay for a reconcile that hit the per-cluster concurrency limit. Normally,
// each reconcile that finishes requeues one waiting reconcile. This delay is a fallback in case that chain
// breaks, for example because the requeued object was deleted.
const limiterRetry = 5 * time.Second

// Nodes lets one controller watch and change the Nodes of workload clusters. An unreachable cluster cannot occupy
// all of the controller's workers.
type Nodes struct {
	// Clusters connects to workload clusters.
	Clusters Clusters
	// Requests returns a function that maps the Nodes of a Cluster to the controller's reconcile requests.
	Requests func(cluster client.ObjectKey) handler.MapFunc
	// NodeChanged selects the Node events that trigger a reconcile. It defaults to those that affect taints.
	NodeChanged predicate.Predicate

	controller controller.Controller
	limiter    *clusterLimiter
}

// Build adds watches for kubeconfig Secrets, control planes and workload cluster connections to b, and calls [requeue.Build].
// ofCluster maps a Cluster to reconcile requests. workers is the maximum number of concurrent reconciles.
func (n *Nodes) Build(b *builder.Builder, r reconcile.Reconciler, ofCluster handler.MapFunc, workers int) (err error) {
	b = b.
		Watches(&corev1.Secret{}, handler.EnqueueRequestsFromMapFunc(OfKubeconfig(ofCluster)), builder.WithPredicates(KubeconfigChanged())).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(ofCluster), builder.WithPredicates(ControlPlaneInitialized())).
		WatchesRawSource(n.Clusters.Source(ofCluster)).
		WatchesRawSource(n.Source(workers))
	n.controller, err = requeue.Build(b, r)
	return err
}

// Attach is like [Nodes.Build] for a controller that polls, and therefore needs no events about connections. Requests must be set.
func (n *Nodes) Attach(c controller.Controller, workers int) error {
	n.controller = c
	return c.Watch(n.Source(workers))
}

// Source creates the per-cluster concurrency limiter and returns the source that requeues waiting reconciles.
// workers is the controller's maximum number of concurrent reconciles.
func (n *Nodes) Source(workers int) source.Source {
	n.limiter = newClusterLimiter(workers)
	return n.limiter.source()
}

// Do runs an operation [WithRequestTimeout], if the cluster is reachable and the concurrency limit allows it. req is
// the request that the controller is reconciling.
func (n *Nodes) Do(ctx context.Context, req reconcile.Request, cluster *clusterv1.Cluster, operation func(context.Context) error) Result {
	return n.DoUnhurried(ctx, req, cluster, func(ctx context.Context) error { return operation(WithRequestTimeout(ctx)) })
}

// Enqueue triggers a reconcile of the controller.
func (n *Nodes) Enqueue(req reconcile.Request) { n.limiter.enqueue(req) }

// DoLive is like [Nodes.Do], and passes a client without a cache to the operation.
func (n *Nodes) DoLive(ctx context.Context, req reconcile.Request, cluster *clusterv1.Cluster, operation func(context.Context, client.Client) error) Result {
	return n.Do(ctx, req, cluster, func(ctx context.Context) error {
		return n.Clusters.Do(ctx, client.ObjectKeyFromObject(cluster), func(live client.Client) error { return operation(ctx, live) })
	})
}

// DoAtOnce is like [Nodes.Do], but ignores the concurrency limit. It is for a rare read that cannot be repeated later.
func (n *Nodes) DoAtOnce(ctx context.Context, _ reconcile.Request, cluster *clusterv1.Cluster, operation func(context.Context) error) Result {
	result, isReachable := n.checkConnection(ctx, cluster)
	if !isReachable {
		return result
	}
	return n.resultOf(ctx, cluster, operation(WithRequestTimeout(ctx)))
}

// checkConnection reports whether requests may be sent to a cluster. If not, the result has the cause.
func (n *Nodes) checkConnection(ctx context.Context, cluster *clusterv1.Cluster) (result Result, isReachable bool) {
	key := client.ObjectKeyFromObject(cluster)
	// A watch ends when its cluster disconnects, so every operation makes sure that the Node watch exists.
	err := n.watchNodes(key)
	isDisconnected := errors.Is(err, clustercache.ErrClusterNotConnected)
	switch {
	case isDisconnected && n.Clusters.AwaitsNodes(key): // The connection is being opened, and has not failed.
		return Result{Outcome: Waiting, RetryAfter: RetryInterval}, false
	case isDisconnected && n.Clusters.Untried(cluster): // No attempt to connect has been made yet.
		return Result{Outcome: NotConnected, Message: n.explain(ctx, cluster, nil), RetryAfter: RetryInterval}, false
	case isDisconnected:
		return Result{Outcome: Unreachable, Message: n.explain(ctx, cluster, nil)}, false // The next connection triggers a reconcile.
	case n.hasJustTimedOut(key):
		return Result{Outcome: Unreachable, Message: n.explain(ctx, cluster, context.DeadlineExceeded), RetryAfter: RetryInterval}, false
	case err != nil:
		return Result{Outcome: Waiting, Err: fmt.Errorf("watching the Nodes of Cluster %s: %w", key.Name, err)}, false
	}
	return Result{}, true
}

// hasJustTimedOut reports whether a request has just timed out, and the Node watch has not been renewed since. No requests are sent
// to such a cluster, because each would block a worker until it times out.
func (n *Nodes) hasJustTimedOut(cluster client.ObjectKey) bool {
	return n.limiter.timedOutSince(cluster, n.Clusters.Health(cluster).LastResponse, time.Now())
}

// watchNodes starts a watch on the Nodes of a workload cluster, unless one is already running.
func (n *Nodes) watchNodes(cluster client.ObjectKey) error {
	return n.Clusters.WatchNodes(cluster, connections.Watcher{
		Name:       n.Clusters.Controller,
		Controller: n.controller,
		Handler:    handler.EnqueueRequestsFromMapFunc(n.Requests(cluster)),
		Predicate:  cmp.Or(n.NodeChanged, TaintsChanged()),
	})
}

// Readiness returns the status of a Node's Ready condition, or "" if there is none.
func Readiness(node *corev1.Node) corev1.ConditionStatus {
	return ptr.Deref(noderefutil.GetReadyCondition(&node.Status), corev1.NodeCondition{}).Status
}

// TaintsChanged accepts Node updates that change the Node's identity, readiness, cordon, deletion state, taints or taint
// ownership annotations, or that end its wait for Cluster API. It filters out kubelet heartbeats.
func TaintsChanged() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		before := e.ObjectOld.(*corev1.Node)
		after := e.ObjectNew.(*corev1.Node)
		return before.UID != after.UID ||
			before.Spec.ProviderID != after.Spec.ProviderID ||
			before.Spec.Unschedulable != after.Spec.Unschedulable ||
			Readiness(before) != Readiness(after) ||
			before.DeletionTimestamp.IsZero() != after.DeletionTimestamp.IsZero() ||
			before.Annotations[v1alpha1.AppliedTaintsAnnotation] != after.Annotations[v1alpha1.AppliedTaintsAnnotation] ||
			before.Annotations[taints.MachineTaintsAnnotation] != after.Annotations[taints.MachineTaintsAnnotation] ||
			taints.AwaitsClusterAPI(before) != taints.AwaitsClusterAPI(after) ||
			!equality.Semantic.DeepEqual(before.Spec.Taints, after.Spec.Taints)
	}}
}
