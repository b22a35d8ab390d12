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

package report

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// machineReadyCondition computes MachineReady. measured is the new outcome.
func (b *builder) machineReadyCondition(measured *v1alpha1.Outcome) metav1.Condition {
	const t = v1alpha1.MachineReadyCondition
	last := b.Result.Step
	switch {
	case b.problem != nil:
		return newCondition(t, metav1.ConditionFalse, b.problem.Reason, b.problem.Message)
	case last.KeepsCondition:
		return *conditions.Get(b.ScheduledMachine, t)
	case last.IsWaiting():
		return newCondition(t, metav1.ConditionFalse, last.Reason, b.withProviderError(last.Message)+b.deletionRemedy(measured))
	case b.Machine == nil:
		return newCondition(t, metav1.ConditionFalse, v1alpha1.NoMachineReason, b.Message)
	case state.IsDeleting(b.Machine):
		return newCondition(t, metav1.ConditionFalse, v1alpha1.MachineDeletingReason, "")
	}

	ready := machineReadiness(b.Snapshot)
	waiting := fmt.Sprintf("Waiting for Machine %s to become Ready", b.Machine.Name)
	switch {
	case ready == nil:
		return newCondition(t, metav1.ConditionUnknown, v1alpha1.MachineNotReadyReason, waiting)
	case ready.Status == metav1.ConditionTrue:
		return newCondition(t, ready.Status, ready.Reason, ready.Message)
	case !b.stepWithheldUntil.IsZero():
		b.scheduleRefresh(b.stepWithheldUntil)
		return newCondition(t, ready.Status, ready.Reason, waiting)
	}
	return newCondition(t, ready.Status, ready.Reason, b.withDiagnostics(ready.Message, measured))
}

// machineReadiness returns the Ready condition of the Machine, or nil. In a Cluster without a control plane, Cluster
// API does not check Nodes, so no Machine becomes Ready. The Node decides instead, as the nodetaints controller reports it.
func machineReadiness(s state.Snapshot) *metav1.Condition {
	ready := conditions.Get(s.Machine, clusterv1.MachineReadyCondition)
	node := conditions.Get(s.ScheduledMachine, v1alpha1.NodeTaintedCondition)
	reportsNodeItself := node != nil && capi.HasNoControlPlane(s.Cluster)
	if !reportsNodeItself || !capi.IsReadyExceptForNode(s.Machine) {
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
func isMachineReady(s state.Snapshot) bool {
	ready := machineReadiness(s)
	return ready != nil && ready.Status == metav1.ConditionTrue
}

// setLeftBehindIfHostRestored repeats the new MachineReady condition in NodeLeftBehind while it is about a restored host. At other
// times, the nodetaints controller owns NodeLeftBehind.
func (b *builder) setLeftBehindIfHostRestored(machineReady metav1.Condition) {
	wasReported := conditions.GetReason(b.ScheduledMachine, v1alpha1.MachineReadyCondition) == v1alpha1.NodeWithoutMachineReason
	switch {
	case machineReady.Reason == v1alpha1.NodeWithoutMachineReason:
		status.Set(b.updated, newCondition(v1alpha1.NodeLeftBehindCondition, metav1.ConditionTrue, machineReady.Reason, b.Result.Step.Message))
	case wasReported && b.ReadErr == nil:
		conditions.Delete(b.updated, v1alpha1.NodeLeftBehindCondition)
	}
}
