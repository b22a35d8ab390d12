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
	"context"
	"fmt"
	"maps"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
)

const (
	// concurrency is the number of workers. It is sized for many Nodes losing their agents at once:
	// a write takes milliseconds, while an evaluation without a write takes microseconds.
	concurrency = 10
	// reconcileTimeout keeps an unresponsive API server from blocking a worker indefinitely.
	reconcileTimeout = 15 * time.Second
	// Failed writes are retried with exponential backoff between these two delays. They are short because,
	// until the taint is written, Pods can be scheduled to a Node on which they cannot start.
	minRetryDelay = 50 * time.Millisecond
	maxRetryDelay = 5 * time.Second
)

// SetupWithManager registers the guard with a manager. The manager's cache must use CacheOptions.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager) error {
	r.client = mgr.GetClient()
	r.live = mgr.GetAPIReader()
	r.elected = mgr.Elected()
	// Use the core/v1 recorder. The events.k8s.io recorder merges similar Events into a series and keeps
	// only the first message.
	r.recorder = mgr.GetEventRecorderFor(agent.GuardName)

	nodeNameOf := func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} }
	if err := mgr.GetFieldIndexer().IndexField(ctx, &corev1.Pod{}, nodeNameField, nodeNameOf); err != nil {
		return fmt.Errorf("indexing Pods by Node: %w", err)
	}

	return ctrl.NewControllerManagedBy(mgr).
		Named("guard").
		WithOptions(controller.Options{
			// Tests run several guards with the same controller name in one process.
			SkipNameValidation:      new(true),
			MaxConcurrentReconciles: concurrency,
			ReconciliationTimeout:   reconcileTimeout,
			// Run on non-leader replicas too, so that a new leader already knows how long each agent has been missing.
			NeedLeaderElection: new(false),
			RateLimiter:        workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](minRetryDelay, maxRetryDelay),
			NewQueue:           r.newQueueWithClock,
		}).
		WatchesRawSource(r.nodeSource(mgr.GetCache())).
		WatchesRawSource(r.podSource(mgr.GetCache())).
		WatchesRawSource(r.daemonSetSource(mgr.GetCache())).
		WatchesRawSource(source.Func(r.enqueueAllWhenElected)).
		WatchesRawSource(source.Func(func(ctx context.Context, q queue) error {
			go r.runHistorySync(ctx, q)
			return nil
		})).
		Complete(r)
}

// newQueueWithClock returns a client-go work queue. Unlike controller-runtime's default queue, it accepts an
// injected clock.
func (r *Reconciler) newQueueWithClock(name string, limiter workqueue.TypedRateLimiter[reconcile.Request]) workqueue.TypedRateLimitingInterface[reconcile.Request] {
	return workqueue.NewTypedRateLimitingQueueWithConfig(limiter, workqueue.TypedRateLimitingQueueConfig[reconcile.Request]{
		Name: name, Clock: r.Clock,
	})
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

func requestFor(node string) reconcile.Request {
	return reconcile.Request{NamespacedName: types.NamespacedName{Name: node}}
}

// nodeSource watches Nodes. For each relevant change it updates the state store and enqueues the Node.
func (r *Reconciler) nodeSource(c cache.Cache) source.Source {
	observe := func(node *corev1.Node, q queue) {
		r.replica.Store.Observe(gate.Aether, node, r.Clock.Now())
		q.Add(requestFor(node.Name))
	}
	handlers := handler.TypedFuncs[*corev1.Node, reconcile.Request]{
		CreateFunc: func(_ context.Context, e event.TypedCreateEvent[*corev1.Node], q queue) { observe(e.Object, q) },
		UpdateFunc: func(_ context.Context, e event.TypedUpdateEvent[*corev1.Node], q queue) { observe(e.ObjectNew, q) },
		DeleteFunc: func(_ context.Context, e event.TypedDeleteEvent[*corev1.Node], _ queue) {
			r.replica.Store.Forget(e.Object)
		},
	}

	isRelevant := func(e event.TypedUpdateEvent[*corev1.Node]) bool {
		// After the guard taints a Node, accept every update until the watch has caught up with that write. An
		// interrupted watch can miss both the addition and the removal of the taint, and the guard would otherwise
		// keep counting the Node as tainted.
		known, _ := r.replica.Store.Get(e.ObjectNew)
		return nodeChanged(e.ObjectOld, e.ObjectNew) || known.WrittenVersion != ""
	}
	return source.Kind(c, &corev1.Node{}, handlers, predicate.TypedFuncs[*corev1.Node]{UpdateFunc: isRelevant})
}

// nodeChanged reports whether an update of a cached Node can change a decision. The cache keeps only the annotations
// that show whether a taint is temporary, and whether the Node is open.
func nodeChanged(before, after *corev1.Node) bool {
	return gate.NodeChanged(before, after) || !maps.Equal(before.Annotations, after.Annotations)
}

// podSource watches agent Pods and enqueues the Node of each Pod that changes.
func (r *Reconciler) podSource(c cache.Cache) source.Source {
	return source.Kind(c, &corev1.Pod{}, handler.TypedEnqueueRequestsFromMapFunc(
		func(_ context.Context, pod *corev1.Pod) []reconcile.Request {
			if pod.Spec.NodeName == "" {
				return nil // The Pod is not scheduled yet.
			}
			return []reconcile.Request{requestFor(pod.Spec.NodeName)}
		}))
}

// daemonSetSource enqueues all Nodes when the agent DaemonSet is created or deleted, or its spec changes.
func (r *Reconciler) daemonSetSource(c cache.Cache) source.Source {
	enqueueAll := handler.TypedEnqueueRequestsFromMapFunc(func(ctx context.Context, _ *appsv1.DaemonSet) []reconcile.Request {
		return r.allNodeRequests(ctx)
	})

	specChanged := func(e event.TypedUpdateEvent[*appsv1.DaemonSet]) bool {
		// Setting deletionTimestamp also increments the generation.
		return e.ObjectOld.UID != e.ObjectNew.UID || e.ObjectOld.Generation != e.ObjectNew.Generation
	}
	return source.Kind(c, &appsv1.DaemonSet{}, enqueueAll, predicate.TypedFuncs[*appsv1.DaemonSet]{UpdateFunc: specChanged})
}

// enqueueAllWhenElected enqueues all Nodes when this replica becomes the leader, so that it performs
// the writes that it skipped as the standby.
func (r *Reconciler) enqueueAllWhenElected(ctx context.Context, q queue) error {
	go func() {
		select {
		case <-r.elected:
			r.enqueueAllNodes(ctx, q)
		case <-ctx.Done():
		}
	}()
	return nil
}

func (r *Reconciler) enqueueAllNodes(ctx context.Context, q queue) {
	for _, request := range r.allNodeRequests(ctx) {
		q.Add(request)
	}
}

func (r *Reconciler) allNodeRequests(ctx context.Context) []reconcile.Request {
	nodes := &corev1.NodeList{}
	if err := r.client.List(ctx, nodes); err != nil {
		// Listing from the cache fails only while the guard is shutting down.
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list Nodes")
		return nil
	}
	return object.RequestsForItems(nodes.Items, nil)
}
