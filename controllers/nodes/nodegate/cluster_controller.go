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

package nodegate

import (
	"context"
	"errors"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// reconcileCluster runs the gates that select a Cluster, and cleans up after those that no longer do.
func (r *Reconciler) reconcileCluster(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: req.Namespace, Name: req.Name}}
	defer func() {
		select {
		case r.clusterEvents <- event.GenericEvent{Object: cluster}:
		case <-ctx.Done():
		}
	}()
	if err := r.Client.Get(ctx, req.NamespacedName, cluster); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, err
	}

	gates, err := r.listGatesIn(ctx, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, availability.Ignore(err)
	}

	owners := keyOwners(gates, cluster)
	gates = slices.DeleteFunc(gates, func(g selection) bool { return !g.listed.has(cluster.Name) })
	if len(gates) == 0 || cluster.UID == "" || !cluster.DeletionTimestamp.IsZero() || !index.Ours(cluster, r.WatchFilterValue) {
		r.stopCluster(req.NamespacedName)
		return ctrl.Result{}, nil
	}

	c := r.ensureCluster(req.NamespacedName)
	c.pruneCleanups(gates)
	var running, leaving []selection
	for _, g := range gates {
		owner, owned := owners[g.key()]
		switch cleanedUp, _ := c.cleanupResult(g.UID); {
		case cleanedUp: // Even if the gate selects the Cluster again, reconcileGate may be removing the entry right now.
		case owned && owner.UID == g.UID:
			running = append(running, g)
		case g.selects(cluster) || isPaused(cluster, g):
		case !owned || owner.Spec.DryRun:
			leaving = append(leaving, g)
		case owner.listed.has(cluster.Name):
			c.recordCleanup(g.UID, nil) // The other gate takes over the taints.
		}
	}

	id, connectErr := r.Clusters.Connection(ctx, req.NamespacedName)
	reachable := connectErr == nil
	if !reachable || len(running) == 0 {
		c.disconnect()
	}

	c.setGates(cluster, running)
	if !reachable {
		return ctrl.Result{RequeueAfter: workload.RetryInterval}, nil
	}
	if len(running) > 0 {
		err = c.ensureConnection(ctx, r.Clusters, id)
	}

	for _, g := range leaving {
		err = errors.Join(err, c.cleanUp(ctx, g))
	}
	return ctrl.Result{}, err
}

// isPaused reports whether the Cluster or the gate is paused.
func isPaused(cluster *clusterv1.Cluster, g selection) bool {
	return annotations.IsPaused(cluster, cluster) || annotations.HasPaused(g)
}

// gatedCluster returns the state of a Cluster, or nil if no gate lists the Cluster.
func (r *Reconciler) gatedCluster(cluster client.ObjectKey) *gatedCluster {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.gatedClusters[cluster]
}

func (r *Reconciler) ensureCluster(cluster client.ObjectKey) *gatedCluster {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.gatedClusters[cluster] == nil {
		c := newGatedCluster(r.lifetime, cluster, r.Clock, r.Recorder, func(ctx context.Context, do func(client.Client) error) error {
			return r.Clusters.Do(ctx, cluster, do)
		})
		go c.run(r.notify)
		r.gatedClusters[cluster] = c
	}
	return r.gatedClusters[cluster]
}

func (r *Reconciler) stopCluster(cluster client.ObjectKey) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if c := r.gatedClusters[cluster]; c != nil {
		c.stop()
		delete(r.gatedClusters, cluster)
	}
}
