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

package status

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/queue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
)

// batchDelay is how long changes to pools and Machines are collected before the status is updated. A selector
// can match thousands of Machines, and each reconcile reads all of them.
const batchDelay = 500 * time.Millisecond

// A large ScheduledPool rests between two reconciles. Both a reconcile and a transition take longer with more pools or
// hosts, so a fixed interval would make the cost quadratic.
const (
	restPerPool = 10 * time.Millisecond
	restPerHost = 5 * time.Millisecond
	// maxRestForHosts is short, because a reconcile also keeps Pods off the Nodes that have no Machine.
	maxRestForHosts = time.Second
	// minRest is the shortest rest that is worth a requeue.
	minRest = 200 * time.Millisecond
)

// restAfter returns how long a ScheduledPool rests after a reconcile that has read these numbers of pools and hosts.
func restAfter(pools, hosts int) time.Duration {
	rest := max(time.Duration(pools)*restPerPool, min(time.Duration(hosts)*restPerHost, maxRestForHosts))
	if rest < minRest {
		return 0
	}
	return rest
}

// remainingRest returns how long a reconcile should be postponed. An edit does not wait.
func (r *Reconciler) remainingRest(sp *v1alpha1.ScheduledPool, now time.Time) time.Duration {
	end, found := r.restEnds.Load(client.ObjectKeyFromObject(sp))
	if !found || sp.Status.ObservedGeneration != sp.Generation {
		return 0
	}
	return max(end.(time.Time).Sub(now), 0)
}

var connectionChanged predicate.Predicate = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	return capi.IsUnreachable(e.ObjectOld.(*clusterv1.Cluster)) != capi.IsUnreachable(e.ObjectNew.(*clusterv1.Cluster))
}}

var machineOfNodeChanged predicate.Predicate = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	return leftbehind.Changed(e.ObjectOld.(*corev1.Node), e.ObjectNew.(*corev1.Node))
}}

// enqueueBatched enqueues the ScheduledPools that a changed object affects, after batchDelay.
func enqueueBatched(find func(context.Context, client.Object) ([]*v1alpha1.ScheduledPool, error)) handler.EventHandler {
	return queue.EnqueueAfter(batchDelay, func(ctx context.Context, o client.Object) []reconcile.Request {
		affected, err := find(ctx, o)
		if availability.Ignore(err) != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to find the ScheduledPools of a changed object", "object", client.ObjectKeyFromObject(o))
		}
		return object.Requests(affected)
	})
}

// requestsForCluster maps a Cluster to the ScheduledPools that name it or can select its pools.
func (r *Reconciler) requestsForCluster(ctx context.Context, cluster client.Object) []reconcile.Request {
	return r.requestsForNodesOf(client.ObjectKeyFromObject(cluster))(ctx, nil)
}

// requestsForNodesOf returns a function that maps any Node of a Cluster to all ScheduledPools of that Cluster.
func (r *Reconciler) requestsForNodesOf(cluster client.ObjectKey) handler.MapFunc {
	return func(ctx context.Context, _ client.Object) (requests []reconcile.Request) {
		r.nodeIndexes.Forget(cluster)
		keys, err := schedules.SchedulesForCluster(ctx, pool.Indexed(r.Client), cluster)
		if availability.Ignore(err) != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to list the ScheduledPools of a Cluster", "Cluster", klog.KRef(cluster.Namespace, cluster.Name))
		}
		for _, key := range keys {
			requests = append(requests, reconcile.Request{NamespacedName: key})
		}
		return requests
	}
}

func (r *Reconciler) schedulesOfPool(ctx context.Context, o client.Object) ([]*v1alpha1.ScheduledPool, error) {
	return schedules.Selecting(ctx, pool.Indexed(r.Client), pool.Of(o))
}

// schedulesOfMember returns the ScheduledPools that match the pool of a Machine or MachineSet.
func (r *Reconciler) schedulesOfMember(ctx context.Context, member client.Object) ([]*v1alpha1.ScheduledPool, error) {
	p, found, err := pool.OfMember(ctx, r.Client, member, client.UnsafeDisableDeepCopy)
	if !found {
		return nil, err
	}
	return r.schedulesOfPool(ctx, p.Object)
}
