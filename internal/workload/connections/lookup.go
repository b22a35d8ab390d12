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
	"slices"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// hostIndex finds Nodes by their provider ID, and by the Machine in their annotation if that has another name.
const hostIndex = "host"

func hostKeys(o any) ([]string, error) {
	node := o.(*corev1.Node)
	keys := []string{node.Spec.ProviderID, node.Annotations[clusterv1.MachineAnnotation]}
	return slices.DeleteFunc(keys, func(key string) bool { return key == "" || key == node.Name }), nil
}

// currentNodes returns the Nodes of a Cluster. It fails instead of waiting for them, or returning outdated ones.
func (c *Cache) currentNodes(key client.ObjectKey) (*Nodes, error) {
	nodes, err := c.Nodes(key)
	if err != nil {
		return nil, err
	}
	return nodes, nodes.problem()
}

// GetNode returns a cached Node, which must not be modified, or nil if it does not exist.
func (c *Cache) GetNode(key client.ObjectKey, name string) (*corev1.Node, error) {
	nodes, err := c.currentNodes(key)
	if err != nil {
		return nil, err
	}
	return nodes.get(name), nil
}

// ListNodes returns all cached Nodes. They must not be modified.
func (c *Cache) ListNodes(key client.ObjectKey) ([]corev1.Node, error) {
	nodes, err := c.currentNodes(key)
	if err != nil {
		return nil, err
	}
	return lists.Map(nodes.Store.List(), func(item any) corev1.Node { return *item.(*corev1.Node) }), nil
}

// LookupNodes returns the cached Nodes whose name, provider ID or Machine is one of the keys. They must not be modified.
func (c *Cache) LookupNodes(key client.ObjectKey, keys []string) ([]corev1.Node, error) {
	nodes, err := c.currentNodes(key)
	if err != nil {
		return nil, err
	}
	return nodes.lookup(keys), nil
}

func (n *Nodes) lookup(keys []string) (found []corev1.Node) {
	for _, key := range keys {
		items, _ := n.Store.ByIndex(hostIndex, key) // This fails only for an unknown index.
		if named := n.get(key); named != nil {
			items = append(items, named)
		}
		for _, item := range items {
			node := item.(*corev1.Node)
			if !slices.ContainsFunc(found, func(other corev1.Node) bool { return other.Name == node.Name }) {
				found = append(found, *node)
			}
		}
	}
	return found
}

// Peek returns the last known state of a Node, which must not be modified, or nil. It does not count as a use of the
// Cluster, so it neither opens a connection nor keeps one open.
func (c *Cache) Peek(key client.ObjectKey, name string) *corev1.Node {
	c.mu.Lock()
	defer c.mu.Unlock()
	known := c.clusters[key]
	if known == nil || known.connection == nil {
		return nil
	}
	return known.connection.nodes.get(name)
}
