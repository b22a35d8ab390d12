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
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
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
)

const (
	// concurrency is for the day on which many Nodes lose their agents at once: a write
	// takes a few milliseconds, a decision without one some microseconds.
	concurrency = 10
	// reconcileTimeout frees a worker that waits for an answer which does not come.
	reconcileTimeout = 15 * time.Second
	// A write that failed is tried again after 50 ms at first and at the latest every 5 s:
	// meanwhile Pods may go to a Node that cannot network them.
	minRetryDelay = 50 * time.Millisecond
	maxRetryDelay = 5 * time.Second
)

// SetupWithManager adds the guard to a manager that was made with CacheOptions.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager) error {
	r.client, r.live, r.elected = mgr.GetClient(), mgr.GetAPIReader(), mgr.Elected()
	// The newer API makes a series of a Node's Events and loses all notes but the first.
	r.recorder = mgr.GetEventRecorderFor(agent.GuardName)
	if err := mgr.GetFieldIndexer().IndexField(ctx, &corev1.Pod{}, nodeNameField, func(o client.Object) []string {
		return []string{o.(*corev1.Pod).Spec.NodeName}
	}); err != nil {
		return fmt.Errorf("indexing Pods by Node: %w", err)
	}
	return ctrl.NewControllerManagedBy(mgr).
		Named("guard").
		WithOptions(controller.Options{
			// The name is unique in a process but for tests.
			SkipNameValidation:      new(true),
			MaxConcurrentReconciles: concurrency,
			ReconciliationTimeout:   reconcileTimeout,
			// A standby decides as well, so that it knows what the leader knows.
			NeedLeaderElection: new(false),
			RateLimiter:        workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](minRetryDelay, maxRetryDelay),
			NewQueue:           r.newQueue,
		}).
		WatchesRawSource(r.nodeSource(mgr.GetCache())).
		WatchesRawSource(r.podSource(mgr.GetCache())).
		WatchesRawSource(r.daemonSetSource(mgr.GetCache())).
		WatchesRawSource(source.Func(r.enqueueAllWhenElected)).
		Complete(r)
}

// newQueue makes client-go's queue, whose delays go by a clock that can be chosen, unlike
// those of controller-runtime's own.
func (r *Reconciler) newQueue(name string, limiter workqueue.TypedRateLimiter[reconcile.Request]) workqueue.TypedRateLimitingInterface[reconcile.Request] {
	return workqueue.NewTypedRateLimitingQueueWithConfig(limiter, workqueue.TypedRateLimitingQueueConfig[reconcile.Request]{
		Name: name, Clock: r.Clock,
	})
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

func requestFor(node string) reconcile.Request {
	return reconcile.Request{NamespacedName: types.NamespacedName{Name: node}}
}

// nodes shows the memory each version of a Node in which something that matters changed.
func (r *Reconciler) nodeSource(c cache.Cache) source.Source {
	observe := func(node *corev1.Node, q queue) {
		r.store.observe(node, r.Clock.Now())
		q.Add(requestFor(node.Name))
	}
	return source.Kind(c, &corev1.Node{}, handler.TypedFuncs[*corev1.Node, reconcile.Request]{
		CreateFunc: func(_ context.Context, e event.TypedCreateEvent[*corev1.Node], q queue) { observe(e.Object, q) },
		UpdateFunc: func(_ context.Context, e event.TypedUpdateEvent[*corev1.Node], q queue) { observe(e.ObjectNew, q) },
		DeleteFunc: func(_ context.Context, e event.TypedDeleteEvent[*corev1.Node], _ queue) { r.store.forget(e.Object) },
	}, predicate.TypedFuncs[*corev1.Node]{UpdateFunc: func(e event.TypedUpdateEvent[*corev1.Node]) bool {
		// A watch that breaks right after a write may never show the Node as that left it.
		known, _ := r.store.get(e.ObjectNew)
		return nodeChanged(e) || known.writtenVersion != ""
	}})
}

// nodeChanged lets a kubelet's heartbeats pass by.
func nodeChanged(e event.TypedUpdateEvent[*corev1.Node]) bool {
	before, after := e.ObjectOld, e.ObjectNew
	return before.UID != after.UID ||
		before.Status.NodeInfo.BootID != after.Status.NodeInfo.BootID ||
		!equality.Semantic.DeepEqual(before.Labels, after.Labels) ||
		!equality.Semantic.DeepEqual(before.Spec.Taints, after.Spec.Taints)
}

// pods maps each Pod of the agent to its Node.
func (r *Reconciler) podSource(c cache.Cache) source.Source {
	return source.Kind(c, &corev1.Pod{}, handler.TypedEnqueueRequestsFromMapFunc(
		func(_ context.Context, pod *corev1.Pod) []reconcile.Request {
			if pod.Spec.NodeName == "" {
				return nil // The scheduler has not bound it yet.
			}
			return []reconcile.Request{requestFor(pod.Spec.NodeName)}
		}))
}

// daemonSets maps the agent's DaemonSet to all Nodes, whenever what it asks for changes.
func (r *Reconciler) daemonSetSource(c cache.Cache) source.Source {
	return source.Kind(c, &appsv1.DaemonSet{}, handler.TypedEnqueueRequestsFromMapFunc(
		func(ctx context.Context, _ *appsv1.DaemonSet) []reconcile.Request { return r.allNodeRequests(ctx) },
	), predicate.TypedFuncs[*appsv1.DaemonSet]{UpdateFunc: func(e event.TypedUpdateEvent[*appsv1.DaemonSet]) bool {
		// Its deletion counts as a change as well.
		return e.ObjectOld.UID != e.ObjectNew.UID || e.ObjectOld.Generation != e.ObjectNew.Generation
	}})
}

// election brings all Nodes when this replica begins to lead: what it decided before then
// was not written.
func (r *Reconciler) enqueueAllWhenElected(ctx context.Context, q queue) error {
	go func() {
		select {
		case <-r.elected:
			for _, request := range r.allNodeRequests(ctx) {
				q.Add(request)
			}
		case <-ctx.Done():
		}
	}()
	return nil
}

func (r *Reconciler) allNodeRequests(ctx context.Context) []reconcile.Request {
	nodes := &corev1.NodeList{}
	if err := r.client.List(ctx, nodes); err != nil {
		// The cache has ended, and the guard with it.
		ctrl.LoggerFrom(ctx).Error(err, "Listing the Nodes")
		return nil
	}
	requests := make([]reconcile.Request, 0, len(nodes.Items))
	for i := range nodes.Items {
		requests = append(requests, requestFor(nodes.Items[i].Name))
	}
	return requests
}
