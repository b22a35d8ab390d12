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
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

// cacheSyncTimeout limits how long an operation waits for Cluster API's ClusterCache to sync the Nodes.
const cacheSyncTimeout = 250 * time.Millisecond

// Find returns the Node of a Machine from the cache, or nil if there is none. The Node must not be modified. Call
// Find within [Nodes.Do], which classifies its errors.
func (n *Nodes) Find(ctx context.Context, machine *clusterv1.Machine) (*corev1.Node, error) {
	cluster := client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}
	cached, err := n.Clusters.GetClient(ctx, cluster)
	if err != nil {
		return nil, fmt.Errorf("connecting to Cluster %s: %w", cluster.Name, err)
	}

	cacheCtx, cancel := context.WithTimeout(ctx, cacheSyncTimeout)
	defer cancel()
	switch node, err := findNode(cacheCtx, cached, machine); {
	case err == nil:
		return node, nil
	case apierrors.IsNotFound(err):
		return nil, nil
	case apierrors.IsForbidden(err):
		return nil, nodesForbidden(cluster, err)
	case errors.Is(err, connections.ErrStale):
		return nil, errNotSynced
	case cacheCtx.Err() != nil:
		return nil, n.whyNotSynced(ctx, cluster)
	default:
		return nil, fmt.Errorf("reading the Node of Machine %s: %w", machine.Name, err)
	}
}

// whyNotSynced lists Nodes without the cache to find out why the cache has not synced. It never returns nil.
func (n *Nodes) whyNotSynced(ctx context.Context, cluster client.ObjectKey) error {
	switch err := n.Clusters.Do(ctx, cluster, func(live client.Client) error { return live.List(ctx, &corev1.NodeList{}, client.Limit(1)) }); {
	case apierrors.IsForbidden(err):
		return nodesForbidden(cluster, err)
	case err != nil:
		return fmt.Errorf("listing the Nodes of Cluster %s: %w", cluster.Name, err)
	default:
		return errNotSynced
	}
}

func nodesForbidden(cluster client.ObjectKey, err error) error {
	return fmt.Errorf("the credentials in Secret %s are %w: %w", SecretName(cluster), errNodesForbidden, err)
}

// findNode returns the Machine's Node, or nil if there is none yet. If status.nodeRef is not set, it searches by
// providerID. Cluster API reconciles a Machine at most once per second, so waiting for nodeRef would leave time
// for Pods to be scheduled on the untainted Node.
func findNode(ctx context.Context, c client.Reader, m *clusterv1.Machine) (*corev1.Node, error) {
	if m.Status.NodeRef.IsDefined() {
		node := &corev1.Node{}
		return node, c.Get(ctx, client.ObjectKey{Name: m.Status.NodeRef.Name}, node)
	}
	if m.Spec.ProviderID == "" {
		return nil, nil
	}

	// List all Nodes instead of using a providerID index. An index would make the ClusterCache cache the Nodes of
	// every cluster, and fail to connect to clusters in which it is not allowed to list Nodes.
	all := &corev1.NodeList{} // The items share memory with the cache and must not be modified.
	if err := c.List(ctx, all, client.UnsafeDisableDeepCopy); err != nil {
		return nil, err
	}

	matches := slices.DeleteFunc(all.Items, func(n corev1.Node) bool { return n.Spec.ProviderID != m.Spec.ProviderID })
	if len(matches) != 1 || !IsNodeOf(m, &matches[0]) { // Like Cluster API, ignore a providerID that several Nodes share.
		return nil, nil
	}
	return &matches[0], nil
}

// IsNodeOf reports whether a Node belongs to the Machine, by status.nodeRef or else by providerID. A reused
// host keeps its providerID. A match by providerID is therefore ignored if the Node is older than the Machine or
// is annotated with another Machine's name.
func IsNodeOf(m *clusterv1.Machine, node *corev1.Node) bool {
	annotatedMachine := node.Annotations[clusterv1.MachineAnnotation]
	if m.Status.NodeRef.IsDefined() {
		return node.Name == m.Status.NodeRef.Name
	}
	return node.Spec.ProviderID == m.Spec.ProviderID && !node.CreationTimestamp.Before(&m.CreationTimestamp) && (annotatedMachine == "" || annotatedMachine == m.Name)
}
