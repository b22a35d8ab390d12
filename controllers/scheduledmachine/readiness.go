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

package scheduledmachine

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
)

// machineReadiness returns the Ready condition of the Machine, or nil. In a Cluster without a control plane, Cluster
// API does not check Nodes, so no Machine becomes Ready. The Node decides instead, as the nodetaints controller reports it.
func (o observed) machineReadiness() *metav1.Condition {
	ready := conditions.Get(o.machine, clusterv1.MachineReadyCondition)
	node := conditions.Get(o.sm, v1alpha1.NodeTaintedCondition)
	if node == nil || !capi.HasNoControlPlane(o.cluster) || !capi.IsReadyExceptForNode(o.machine) {
		return ready
	}
	byNode := metav1.Condition{Type: ready.Type, Status: metav1.ConditionTrue, Reason: clusterv1.MachineReadyReason, LastTransitionTime: node.LastTransitionTime}
	switch node.Reason {
	case v1alpha1.NoNodeYetReason, v1alpha1.NodeNotReadyReason, v1alpha1.ClusterUnreachableReason:
		byNode.Status = ready.Status
		byNode.Reason = ready.Reason
		byNode.Message = "* " + node.Message
	}
	return &byNode
}

// isMachineReady reports whether machineReadiness is True.
func (o observed) isMachineReady() bool {
	ready := o.machineReadiness()
	return ready != nil && ready.Status == metav1.ConditionTrue
}
