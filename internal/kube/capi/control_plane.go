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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
)

// HasNoControlPlaneMachines reports whether Cluster API has looked for the control plane Machines of a Cluster, and
// found none. It then drains Nodes only if the control plane reports status.externalManagedControlPlane.
func HasNoControlPlaneMachines(cluster *clusterv1.Cluster) bool {
	return conditions.GetReason(cluster, clusterv1.ClusterControlPlaneMachinesReadyCondition) == clusterv1.ClusterControlPlaneMachinesReadyNoReplicasReason
}

// HasNoControlPlane reports whether a Cluster, which may be nil, has neither a control plane object nor control plane
// Machines. Cluster API does not watch, check, drain or delete the Nodes of such a Cluster.
func HasNoControlPlane(cluster *clusterv1.Cluster) bool {
	if cluster == nil || HasControlPlaneObject(cluster) {
		return false
	}
	return HasNoControlPlaneMachines(cluster) && !conditions.IsTrue(cluster, clusterv1.ClusterControlPlaneInitializedCondition)
}

// HasControlPlaneObject reports whether a Cluster references a control plane, or will get one from its topology.
func HasControlPlaneObject(cluster *clusterv1.Cluster) bool {
	return cluster.Spec.ControlPlaneRef.IsDefined() || cluster.Spec.Topology.IsDefined()
}

// IsReadyExceptForNode reports whether a Machine would be Ready if Cluster API knew that its Node is healthy.
func IsReadyExceptForNode(machine *clusterv1.Machine) bool {
	isClosed := func(gate clusterv1.MachineReadinessGate) bool {
		if gate.Polarity == clusterv1.NegativePolarityCondition {
			return !conditions.IsFalse(machine, gate.ConditionType)
		}
		return !conditions.IsTrue(machine, gate.ConditionType)
	}

	ready := conditions.Get(machine, clusterv1.MachineReadyCondition)
	return ready != nil && ready.Status == metav1.ConditionUnknown &&
		conditions.IsTrue(machine, clusterv1.MachineBootstrapConfigReadyCondition) &&
		conditions.IsTrue(machine, clusterv1.MachineInfrastructureReadyCondition) &&
		!slices.ContainsFunc(machine.Spec.ReadinessGates, isClosed)
}
