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

package capi

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// IsNodeUnknown reports whether a Machine has a host, and Cluster API has neither found its Node nor reported it
// missing. That is the state after a restore or a move, until Cluster API connects to the workload cluster. Cluster
// API would delete the host of such a Machine without a drain.
func IsNodeUnknown(machine *clusterv1.Machine) bool {
	return !machine.Status.NodeRef.IsDefined() && !HasNoNode(machine)
}

// LikelyNodeNames returns the name of the Machine and the host names that its provider reports.
func LikelyNodeNames(machine *clusterv1.Machine) []string {
	names := []string{machine.Name}
	for _, address := range machine.Status.Addresses {
		if address.Type == clusterv1.MachineHostName || address.Type == clusterv1.MachineInternalDNS {
			names = append(names, address.Address)
		}
	}
	return slices.Compact(names)
}

// BecameReadyAfter reports whether a Node has become Ready since the Machine was created. The Node itself can be older:
// Cluster API does not delete a Node without a providerID, so a reused host finds its Node of the last window.
func BecameReadyAfter(node *corev1.Node, machine *clusterv1.Machine) bool {
	return noderefutil.IsNodeReady(node) && machine.CreationTimestamp.Before(&noderefutil.GetReadyCondition(&node.Status).LastTransitionTime)
}

// Link is how surely a Node belongs to a Machine. The values are in ascending order.
type Link int

const (
	// Unrelated means that the Node is not the Machine's.
	Unrelated Link = iota
	// SameName means that only the name matches, and nothing shows that the Node has run for this Machine.
	SameName
	// Likely means that the Machine's host probably runs the Node. That suffices to hold, cordon and drain it.
	Likely
	// Certain means that Cluster API has linked both, or is about to. Only such a Node gets taints.
	Certain
)

// LinkOf judges whether a Node belongs to a Machine.
//
// A Machine lacks its nodeRef after a move or a restore, and Cluster API sets it late in a Cluster without a control plane.
// It never sets it for a Node without a provider ID. A Node can be older than its Machine, because a move recreates the
// Machine, and a reused host finds its Node of the last window.
func LinkOf(machine *clusterv1.Machine, node *corev1.Node) Link {
	annotated := node.Annotations[clusterv1.MachineAnnotation]
	hasHost := machine.Spec.ProviderID != ""
	comparesIDs := hasHost && node.Spec.ProviderID != ""
	isOlder := node.CreationTimestamp.Before(&machine.CreationTimestamp)

	switch {
	case machine.Status.NodeRef.IsDefined() && machine.Status.NodeRef.Name == node.Name:
		return Certain
	case machine.Status.NodeRef.IsDefined(), annotated != "" && annotated != machine.Name:
		return Unrelated
	case comparesIDs && node.Spec.ProviderID != machine.Spec.ProviderID:
		return Unrelated
	case comparesIDs && !isOlder:
		return Certain
	case !comparesIDs && !slices.Contains(LikelyNodeNames(machine), node.Name):
		return Unrelated
	case hasHost || !isOlder || BecameReadyAfter(node, machine):
		return Likely
	default:
		return SameName
	}
}

// ClusterKey returns the key of a Machine's Cluster.
func ClusterKey(machine *clusterv1.Machine) client.ObjectKey {
	return client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}
}
