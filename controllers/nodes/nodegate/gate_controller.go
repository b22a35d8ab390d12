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
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// restoreWindow is how long a new NodeGate keeps the entries of Clusters that do not exist. `clusterctl move`
// and restores can create a NodeGate before its Clusters.
const restoreWindow = time.Hour

// reconcileGate updates a NodeGate's finalizer and list of Clusters, and then its status.
func (r *Reconciler) reconcileGate(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	g := &v1alpha1.NodeGate{}
	err := r.Client.Get(ctx, req.NamespacedName, g)
	if err != nil || !index.Ours(g, r.WatchFilterValue) || wasMoved(g) {
		r.forgetReporter(req.NamespacedName)
		r.selections.Delete(req.NamespacedName)
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	clusters := &clusterv1.ClusterList{}
	if err := r.Client.List(ctx, clusters, client.InNamespace(g.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return ctrl.Result{}, err
	}

	slices.SortFunc(clusters.Items, func(a, b clusterv1.Cluster) int { return cmp.Compare(a.Name, b.Name) })
	s, desired := newSelection(g), g.DeepCopy()
	// A listed Cluster may have the taint, so it is reported even if it no longer matches the watch filter.
	clusters.Items = slices.DeleteFunc(clusters.Items, func(c clusterv1.Cluster) bool { return !index.Ours(&c, r.WatchFilterValue) && !s.listed.has(c.Name) })
	setClusterList(desired, r.nextClusterList(ctx, s, clusters.Items))
	if !annotations.HasPaused(g) && !equality.Semantic.DeepEqual(g.ObjectMeta, desired.ObjectMeta) {
		_, err := status.Metadata(ctx, r.Client, g, desired.DeepCopyInto)
		return ctrl.Result{}, err // The write triggers the next reconcile.
	}
	return r.updateStatus(ctx, s, clusters.Items)
}

// nextClusterList returns the Clusters that the gate's annotation should list.
func (r *Reconciler) nextClusterList(ctx context.Context, g selection, clusters []clusterv1.Cluster) clusterList {
	next := clusterList{}
	if g.DeletionTimestamp.IsZero() && time.Since(g.CreationTimestamp.Time) < restoreWindow {
		maps.Copy(next, g.listed)
	}

	for i := range clusters {
		cluster := &clusters[i]
		key := client.ObjectKeyFromObject(cluster)
		cleanedUp, _ := r.gatedCluster(key).cleanupResult(g.UID)
		switch {
		case cleanedUp || !cluster.DeletionTimestamp.IsZero():
			delete(next, cluster.Name)
		case g.listed.has(cluster.Name):
			next[cluster.Name] = g.listed[cluster.Name]
		case g.selects(cluster) && !annotations.IsPaused(cluster, cluster):
			// Wait for a connection, so that a Cluster that never comes up cannot block the gate's deletion.
			if _, err := r.Clusters.Connection(ctx, key); err == nil {
				next[cluster.Name] = time.Now().UTC() // Not r.Clock, because it is compared with API server timestamps.
			}
		}
	}
	return next
}

// setClusterList sets a NodeGate's annotation, and its finalizer for as long as the list is not empty.
func setClusterList(g *v1alpha1.NodeGate, listed clusterList) {
	if len(listed) == 0 {
		delete(g.Annotations, v1alpha1.NodeGateClustersAnnotation)
		controllerutil.RemoveFinalizer(g, v1alpha1.NodeGateFinalizer)
		return
	}
	metav1.SetMetaDataAnnotation(&g.ObjectMeta, v1alpha1.NodeGateClustersAnnotation, listed.String())
	if g.DeletionTimestamp.IsZero() {
		controllerutil.AddFinalizer(g, v1alpha1.NodeGateFinalizer)
	}
}
