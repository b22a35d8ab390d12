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

package connections

import (
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/labels"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
)

// Only the controllers know whether they need a Cluster, for example to remove a taint. They get an event for a Cluster
// that has been unused for recheckAfter. If their reconciles do not use it either, it is disconnected.
const (
	recheckAfter    = 5 * time.Minute
	disconnectAfter = recheckAfter + time.Minute
	sweepInterval   = 30 * time.Second
)

// SetupWithManager runs the Cache with the manager.
func (c *Cache) SetupWithManager(mgr ctrl.Manager, options controller.Options) error {
	if err := mgr.Add(c); err != nil {
		return err
	}
	return ctrl.NewControllerManagedBy(mgr).Named("clustercache").WithOptions(options).For(&clusterv1.Cluster{}).Complete(c)
}

// Start disconnects unused Clusters until ctx is done, and then all others.
func (c *Cache) Start(ctx context.Context) error {
	defer c.stop()
	wait.Until(c.sweep, sweepInterval, ctx.Done())
	return nil
}

func (c *Cache) sweep() {
	c.mu.Lock()
	all := slices.Collect(maps.Values(c.clusters))
	c.mu.Unlock()
	for _, known := range all {
		c.mu.Lock()
		unused := time.Since(known.lastUsed)
		if unused >= disconnectAfter {
			c.remove(known)
		}
		c.mu.Unlock()
		if unused >= recheckAfter {
			c.notify(known.key) // A controller that was too busy to use the Cluster in time connects again.
		}
	}
}

// Reconcile disconnects a Cluster that was deleted, was replaced or has left the watch filter. After any other change,
// such as Cluster API's report that it is reachable again, it repeats a failed attempt to connect.
func (c *Cache) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	object := &clusterv1.Cluster{}
	if err := c.options.Clusters.Get(ctx, req.NamespacedName, object, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, err
	}

	c.mu.Lock()
	known := c.clusters[req.NamespacedName]
	wasConnectable := known != nil && known.uid != ""
	isObsolete := wasConnectable && (known.uid != object.UID || !c.isConnectable(object))
	if isObsolete {
		c.remove(known)
	}

	c.mu.Unlock()
	switch {
	case isObsolete:
		c.notify(known.key)
	case known != nil:
		known.wake()
	}
	return ctrl.Result{}, nil
}

func (c *Cache) isConnectable(object *clusterv1.Cluster) bool {
	isWatched := c.options.WatchFilterValue == "" || labels.HasWatchLabel(object, c.options.WatchFilterValue)
	return isWatched && ptr.Deref(object.Status.Initialization.InfrastructureProvisioned, false)
}

// remove disconnects a Cluster and forgets it. The caller must hold the lock.
func (c *Cache) remove(known *cluster) {
	if c.clusters[known.key] != known {
		return
	}
	known.stop()
	delete(c.clusters, known.key)
	deleteMetrics(known.key)
}
