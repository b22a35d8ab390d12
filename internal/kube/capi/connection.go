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
	"fmt"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
)

// ShouldAnswer reports whether a Cluster, which may be nil, has an API server, because it is neither being created nor
// being deleted. A Cluster without a control plane adds Machines to an API server that already exists.
func ShouldAnswer(cluster *clusterv1.Cluster) bool {
	if cluster == nil || !cluster.DeletionTimestamp.IsZero() {
		return false
	}
	if HasNoControlPlane(cluster) {
		return ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false)
	}
	return isInitialized(cluster)
}

// AwaitsControlPlane reports whether a Cluster, which may be nil, has a control plane object that is not initialized, or
// will get one from its topology. Until then, its API server need not answer, and workers get no bootstrap data.
func AwaitsControlPlane(cluster *clusterv1.Cluster) bool {
	return cluster != nil && HasControlPlaneObject(cluster) && !isInitialized(cluster)
}

// DescribeControlPlaneWait returns the cause and the remedy for a Cluster that awaits its control plane. Like
// the other causes of a failed connection, it continues a sentence.
func DescribeControlPlaneWait(cluster *clusterv1.Cluster) string {
	return fmt.Sprintf("the control plane is not initialized yet. To see its progress, run `clusterctl describe cluster %s -n %s`", cluster.Name, cluster.Namespace)
}

func isInitialized(cluster *clusterv1.Cluster) bool {
	// For control plane Machines without a control plane object, Cluster API sets only the condition.
	return ptr.Deref(cluster.Status.Initialization.ControlPlaneInitialized, false) ||
		conditions.IsTrue(cluster, clusterv1.ClusterControlPlaneInitializedCondition)
}

// IsUnreachable reports whether Cluster API has no connection to a Cluster that should answer. cluster may be nil.
func IsUnreachable(cluster *clusterv1.Cluster) bool {
	return ShouldAnswer(cluster) && conditions.IsFalse(cluster, clusterv1.ClusterRemoteConnectionProbeCondition)
}

// DescribeOutage returns the message for an unreachable Cluster.
func DescribeOutage(name string) string {
	return "Cluster " + name + " is unreachable, so the state of its Nodes is unknown. Check its API server and its kubeconfig Secret"
}
