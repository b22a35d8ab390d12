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
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

// Find returns the Node of a Machine from the cache, or nil if there is none. The Node must not be modified. Call
// Find within [Nodes.Do], which classifies its errors.
func (n *Nodes) Find(machine *clusterv1.Machine) (*corev1.Node, error) {
	cluster := client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}
	node, err := n.findNode(cluster, machine)
	switch {
	case err == nil:
		return node, nil
	case apierrors.IsForbidden(err):
		return nil, fmt.Errorf("the credentials in Secret %s are %w: %w", SecretName(cluster), errNodesForbidden, err)
	case errors.Is(err, connections.ErrStale):
		return nil, errNotSynced
	default:
		return nil, fmt.Errorf("connecting to Cluster %s: %w", cluster.Name, err)
	}
}

// findNode returns the Machine's Node, or nil if there is none yet. If status.nodeRef is not set, it searches by
// providerID. Cluster API reconciles a Machine at most once per second, so waiting for nodeRef would leave time
// for Pods to be scheduled on the untainted Node.
func (n *Nodes) findNode(cluster client.ObjectKey, m *clusterv1.Machine) (*corev1.Node, error) {
	if m.Status.NodeRef.IsDefined() {
		node, err := n.Clusters.GetNode(cluster, m.Status.NodeRef.Name)
		return node.DeepCopy(), err
	}
	if m.Spec.ProviderID == "" {
		return nil, nil
	}

	candidates, err := n.Clusters.LookupNodes(cluster, []string{m.Spec.ProviderID})
	if err != nil {
		return nil, err
	}

	matches := slices.DeleteFunc(candidates, func(node corev1.Node) bool { return node.Spec.ProviderID != m.Spec.ProviderID })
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
