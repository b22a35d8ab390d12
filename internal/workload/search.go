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
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

const (
	// searchTimeout limits how long a search waits for Cluster API's ClusterCache to sync the Nodes. The manager's own
	// cache never waits.
	searchTimeout = time.Second
	// searchBackoff is how long searches in a workload cluster are skipped after one has timed out.
	searchBackoff = time.Minute
)

// Search calls read with the cache of a workload cluster, and reports whether it succeeded. Unlike
// [Nodes.Do], it sends no request and explains no failure.
func (n *Nodes) Search(ctx context.Context, cluster client.ObjectKey, read func(context.Context, client.Reader) error) bool {
	cached, err := n.Clusters.GetClient(ctx, cluster)
	_, isBackingOff := n.searchTimeouts.Get(cluster)
	if err != nil || isBackingOff {
		return false
	}

	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	if err = read(ctx, cached); err != nil && ctx.Err() != nil {
		n.searchTimeouts.Set(cluster, struct{}{}, searchBackoff)
	}
	return err == nil
}

// List returns the cached Nodes of a cluster, which must not be modified, and makes sure that the controller watches them.
func (n *Nodes) List(ctx context.Context, cluster client.ObjectKey) (nodes []corev1.Node, known bool) {
	list := &corev1.NodeList{}
	known = n.watchNodes(ctx, cluster) == nil && n.Search(ctx, cluster, func(ctx context.Context, cached client.Reader) error {
		return cached.List(ctx, list, client.UnsafeDisableDeepCopy)
	})
	return list.Items, known
}

// Lookup is like [Nodes.List], but may leave out the Nodes whose name, provider ID and Machine are none of the keys. Only
// the manager's own cache has an index for this.
func (n *Nodes) Lookup(ctx context.Context, cluster client.ObjectKey, keys []string) (nodes []corev1.Node, known bool) {
	own, isOwn := n.Clusters.ClusterCache.(*connections.Cache)
	if !isOwn {
		return n.List(ctx, cluster)
	}
	cached, err := own.Nodes(cluster)
	if err != nil || n.watchNodes(ctx, cluster) != nil {
		return nil, false
	}
	nodes, err = cached.Lookup(keys)
	return nodes, err == nil
}

// Cached is like [Nodes.List] for one Node. The result has no name if the Node does not exist.
func (n *Nodes) Cached(ctx context.Context, cluster client.ObjectKey, name string) (node *corev1.Node, known bool) {
	node = &corev1.Node{}
	known = n.watchNodes(ctx, cluster) == nil && n.Search(ctx, cluster, func(ctx context.Context, cached client.Reader) error {
		return client.IgnoreNotFound(cached.Get(ctx, client.ObjectKey{Name: name}, node, client.UnsafeDisableDeepCopy))
	})
	return node, known
}
