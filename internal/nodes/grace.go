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

package nodes

import (
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// ReportsTainted reports whether an object's conditions show that its Node has received the declared taints,
// except for conflicting ones, and does not have the holdUntilTainted startup taint.
func ReportsTainted(object conditions.Getter) bool {
	reason := conditions.GetReason(object, v1alpha1.NodeTaintedCondition)
	hasReceivedTaints := reason == v1alpha1.TaintsAppliedReason || reason == v1alpha1.TaintOwnershipConflictReason
	return hasReceivedTaints && !conditions.IsTrue(object, v1alpha1.NodeHeldCondition)
}

// isFrozenByGracePeriod reports whether the Node's taints must stay unchanged because the Machine is in its grace period.
// A Node that was never tainted is not frozen: it would otherwise accept any Pod for the whole grace period.
func (d *Declaration) isFrozenByGracePeriod(node *corev1.Node) bool {
	if !d.InGracePeriod || taints.IsHeld(node) {
		return false
	}
	return taints.WasApplied(node) || d.isReportedTainted(node)
}

func (d *Declaration) isReportedTainted(node *corev1.Node) bool {
	return d.isReportedNode(node) && ReportsTainted(d.Object)
}

// reportUnwritten sets the status for a Node whose taints this reconcile leaves unchanged.
func (d *Declaration) reportUnwritten(node *corev1.Node, plan taints.Plan) {
	frozen := d.isFrozenByGracePeriod(node) // A Node that is held, or was never tainted, is not frozen.
	switch {
	case !util.IsNodeReady(node):
		d.reportNode(node, plan)
	case frozen && d.isReportedTainted(node):
		// Taints are not reconciled during the grace period, so the last reported status stays.
	case frozen && !plan.Empty():
		d.observeNode(node, plan) // The needed taint changes are skipped, so NodeTainted must not become True.
	default: // No change is needed, the Node is being deleted, or a repeatedly removed taint waits for its backoff.
		d.reportNode(node, plan)
	}
}
