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

// Package gate defines Aether's startup taint, which keeps Pods off a Node until its agent is Ready. It
// also determines which Nodes should run an agent and whether an agent is Ready. It makes no API calls.
//
// The guard adds the taint. The agent removes it, regardless of who added it. On a Node that should not
// run an agent, the guard removes the taint if it was the one that added it.
package gate

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TaintKey is the key of the startup taint. The guard adds the taint with TaintEffect and TaintValue.
// Kubelets register it without a value.
const (
	TaintKey    = "aether.io/agent-not-ready"
	TaintEffect = corev1.TaintEffectNoSchedule
	TaintValue  = "true"
)

// IsStartupTaint reports whether t is the startup taint. It accepts NoExecute as well as NoSchedule, because users
// and autoscalers set the taint with either effect.
func IsStartupTaint(t corev1.Taint) bool { return t.Key == TaintKey && blocksScheduling(&t) }

// Tainted reports whether the Node has the startup taint.
func Tainted(node *corev1.Node) bool { return slices.ContainsFunc(node.Spec.Taints, IsStartupTaint) }

// TaintedByGuard reports whether the Node has a startup taint that the guard added. Only the guard sets
// timeAdded on a NoSchedule taint.
func TaintedByGuard(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, addedByGuard)
}

func addedByGuard(t corev1.Taint) bool {
	return IsStartupTaint(t) && t.Effect == TaintEffect && t.TimeAdded != nil
}

// AddTaint returns a function that adds the startup taint to a Node, unless the Node already has it.
func AddTaint(now time.Time) func(*corev1.Node) {
	return func(node *corev1.Node) {
		if !Tainted(node) {
			node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: TaintKey, Value: TaintValue, Effect: TaintEffect, TimeAdded: &metav1.Time{Time: now}})
		}
	}
}

// RemoveTaint removes the startup taint from the Node, regardless of who added it.
func RemoveTaint(node *corev1.Node) {
	node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, IsStartupTaint)
}

// RemoveGuardTaint removes the startup taint from the Node only if the guard added it.
func RemoveGuardTaint(node *corev1.Node) {
	node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, addedByGuard)
}

// TaintedSince returns when the Node got the startup taint, which the Node must have. It returns the taint's
// timeAdded if set, or now if the caller last saw the Node untainted. Otherwise, a taint without a value
// is assumed to date from the Node's registration. In all other cases it returns the zero time.
func TaintedSince(node *corev1.Node, wasUntainted bool, now time.Time) time.Time {
	taint := node.Spec.Taints[slices.IndexFunc(node.Spec.Taints, IsStartupTaint)]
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
