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
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints/registration"
)

// wasNeverHeld reports whether a Node has registered without the pending taint. node must be the version before the write,
// because the write removes that taint.
func wasNeverHeld(in decide.Input, node *corev1.Node) bool {
	isHeld := taints.IsHeldOnRequest(node) || willBeHeldByClusterAPI(in.Machine, node)
	return !isHeld && !taints.WasApplied(node)
}

// willBeHeldByClusterAPI reports whether Cluster API has yet to replace its own startup taint with the pending taint.
func willBeHeldByClusterAPI(machine *clusterv1.Machine, node *corev1.Node) bool {
	return isUninitialized(node) && registration.IsInMachineTaints(machine.Spec.Taints)
}

// isUninitialized reports whether the Node has Cluster API's own startup taint.
func isUninitialized(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.MatchTaint(&clusterv1.NodeUninitializedTaint) })
}

// missedHold returns the condition NodeHeld for a Node that should have registered with the pending taint, but did not.
func missedHold(in decide.Input, node *corev1.Node) *metav1.Condition {
	return condition(v1alpha1.NodeHeldCondition, metav1.ConditionFalse, v1alpha1.PendingTaintMissingReason, fmt.Sprintf(
		"Node %s registered without the taint %s:NoSchedule, so holdUntilTainted cannot keep Pods off it. %s (see docs/how-to/register-held-nodes.md)",
		node.Name, v1alpha1.PendingTaint, remedyForMissedHold(in)))
}

// remedyForMissedHold explains how the next Node gets the pending taint.
func remedyForMissedHold(in decide.Input) string {
	remedy := "Add that taint to the bootstrap configuration"
	if in.BootstrapFromPool { // Nothing would remove the taint from the pool's own Nodes.
		remedy = "Remove spec.holdUntilTainted, or set spec.bootstrapRef to a template of your own that has that taint. Do not add it to the pool's template"
	}

	kind := in.Machine.Spec.Bootstrap.ConfigRef.GroupKind()
	if index.OfScheduledMachine(in.Machine) && registration.Supports(kind) {
		return fmt.Sprintf("The %s of the next Machine gets it automatically, unless %s. In that case: %s", kind.Kind, registration.Obstacle, remedy)
	}
	return fmt.Sprintf("%s. Only the %s of a ScheduledMachine gets it automatically", remedy, registration.SupportedKinds())
}
