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
