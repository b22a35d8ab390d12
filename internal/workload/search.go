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
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// List returns the cached Nodes of a cluster, which must not be modified, and makes sure that the controller watches them.
// Unlike [Nodes.Do], it sends no request and explains no failure.
func (n *Nodes) List(cluster client.ObjectKey) (nodes []corev1.Node, known bool) {
	if n.watchNodes(cluster) != nil {
		return nil, false
	}
	nodes, err := n.Clusters.ListNodes(cluster)
	return nodes, err == nil
}

// Lookup is like [Nodes.List] for the Nodes whose name, provider ID or Machine is one of the keys.
func (n *Nodes) Lookup(cluster client.ObjectKey, keys []string) (nodes []corev1.Node, known bool) {
	if n.watchNodes(cluster) != nil {
		return nil, false
	}
	nodes, err := n.Clusters.LookupNodes(cluster, keys)
	return nodes, err == nil
}

// Cached is like [Nodes.List] for one Node. The result has no name if the Node does not exist.
func (n *Nodes) Cached(cluster client.ObjectKey, name string) (node *corev1.Node, known bool) {
	if n.watchNodes(cluster) != nil {
		return &corev1.Node{}, false
	}

	node, err := n.Clusters.GetNode(cluster, name)
	if node == nil {
		return &corev1.Node{}, err == nil
	}
	return new(*node), true
}
