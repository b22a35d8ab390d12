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

// Package gate says when a Node is closed to Pods because its Aether agent cannot network them yet. It is pure:
// the startup taint, which Nodes are meant to have an agent, and whether one serves there. The guard adds the
// taint; the agent takes it off, whoever set it, and never adds it. Where no agent is meant to be the guard
// withdraws what it has added itself.
package gate

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TaintKey identifies the taint, whoever set it. TaintEffect and TaintValue are what the guard adds
// it with, and kubelets register with no value.
const (
	TaintKey    = "aether.io/agent-not-ready"
	TaintEffect = corev1.TaintEffectNoSchedule
	TaintValue  = "true"
)

// Is says whether a taint is the startup taint: the key, with an effect that keeps Pods off. People
// and autoscalers give it NoExecute as well.
func Is(t corev1.Taint) bool { return t.Key == TaintKey && blocksScheduling(&t) }

// Tainted says whether a Node has the startup taint, and so is closed to Pods.
func Tainted(node *corev1.Node) bool { return slices.ContainsFunc(node.Spec.Taints, Is) }

// Added says whether a Node has the taint as Close adds it: nobody else says when.
func Added(node *corev1.Node) bool { return slices.ContainsFunc(node.Spec.Taints, addedByGuard) }

func addedByGuard(t corev1.Taint) bool { return Is(t) && t.Effect == TaintEffect && t.TimeAdded != nil }

// Close puts the taint on a Node that lacks it.
func Close(now time.Time) func(*corev1.Node) {
	return func(node *corev1.Node) {
		if !Tainted(node) {
			node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: TaintKey, Value: TaintValue, Effect: TaintEffect, TimeAdded: &metav1.Time{Time: now}})
		}
	}
}

// Open takes the taint off a Node, whoever set it.
func Open(node *corev1.Node) { node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, Is) }

// Withdraw takes off what Close has added, and leaves what others have.
func Withdraw(node *corev1.Node) {
	node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, addedByGuard)
}

// Since tells when a Node got the taint that it has: as the taint says; now, if the Node
// was last seen free of it; or when the kubelet registered the Node, which sets no value.
// It is zero where nothing tells: somebody else added the taint, unseen.
func Since(node *corev1.Node, wasUntainted bool, now time.Time) time.Time {
	taint := node.Spec.Taints[slices.IndexFunc(node.Spec.Taints, Is)]
	switch {
	case taint.TimeAdded != nil:
		return taint.TimeAdded.Time
	case wasUntainted:
		return now
	case taint.Value == "":
		return node.CreationTimestamp.Time
	default:
		return time.Time{}
	}
}
