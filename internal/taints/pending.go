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

package taints

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// CloudTaint keeps Pods off a Node until a cloud controller manager has initialized it.
const CloudTaint = "node.cloudprovider.kubernetes.io/uninitialized"

// HasCloudTaint reports whether a Node still waits for its cloud controller manager.
func HasCloudTaint(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == CloudTaint })
}

// MachineLabelsAnnotation equals clusterv1.LabelsFromMachineAnnotation. Its value is empty if no label was copied.
const MachineLabelsAnnotation = "cluster.x-k8s.io/labels-from-machine"

// IsHeld reports whether the Node still has [v1alpha1.PendingTaint], the startup taint that keeps Pods off
// it until its declared taints are applied.
func IsHeld(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == v1alpha1.PendingTaint })
}

// NewNodeFieldManager is the field manager of the automatic hold, and of the annotations that only a new Node has.
const NewNodeFieldManager = "5spot-newnodes"

// automaticHold is the pending taint that the manager adds to a Node that has registered without one. Its value tells it
// from the pending taint that a user has asked for, which stays for as long as it takes to apply the declared taints.
var automaticHold = corev1.Taint{Key: v1alpha1.PendingTaint, Value: "automatic", Effect: corev1.TaintEffectNoSchedule}

// AutomaticHold returns the pending taint that the manager adds by itself.
func AutomaticHold() corev1.Taint { return automaticHold }

// IsAutomaticHold reports whether a taint is the pending taint that the manager adds by itself.
func IsAutomaticHold(t corev1.Taint) bool {
	return t.Key == automaticHold.Key && t.Value == automaticHold.Value
}

// IsHeldAutomatically reports whether the manager has added the Node's pending taint by itself.
func IsHeldAutomatically(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, IsAutomaticHold)
}

// IsHeldOnRequest reports whether the Node has a pending taint from its bootstrap configuration or from Cluster API.
func IsHeldOnRequest(node *corev1.Node) bool { return IsHeld(node) && !IsHeldAutomatically(node) }

// WasApplied reports whether [Apply] has ever written the Node. Every apply sets the applied-taints
// annotation, even one that only removes the pending taint, so the result survives a
// manager restart.
func WasApplied(node *corev1.Node) bool {
	_, found := node.Annotations[v1alpha1.AppliedTaintsAnnotation]
	return found
}

// AwaitsClusterAPI reports whether the Node is held, and Cluster API has not copied the labels and taints of its
// Machine yet. Cluster API writes both in one request, with an annotation. Unlike the taints, that annotation also
// arrives if the feature gate MachineTaintPropagation is off.
func AwaitsClusterAPI(node *corev1.Node) bool {
	_, isSynced := node.Annotations[MachineLabelsAnnotation]
	return IsHeld(node) && !isSynced
}
