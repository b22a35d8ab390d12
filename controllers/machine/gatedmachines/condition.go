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

package gatedmachines

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// conditionFor returns the condition that a Machine should have, or nil for none.
//
// True can get the Machine replaced, so it lasts only while the Node is seen waiting. Anything but False makes the
// Machine unavailable, so False lasts until the Node is seen with a taint.
func conditionFor(machine *clusterv1.Machine, verdict gate.Verdict) *metav1.Condition {
	switch standing := verdict.Standing; {
	case standing == gate.NoGate && !hasReadinessGate(machine):
		return nil
	case standing == gate.NoGate || standing == gate.Passed:
		return newCondition(metav1.ConditionFalse, v1alpha1.NodeNotGatedReason, "")
	case standing == gate.Gated:
		return newCondition(metav1.ConditionTrue, v1alpha1.NodeHasStartupTaintReason, verdict.Message)
	case standing == gate.Connecting || (standing == gate.Pending && hasPassed(machine)):
		return conditionOf(machine)
	default:
		return newCondition(metav1.ConditionUnknown, v1alpha1.GatesPendingReason, verdict.Message)
	}
}

// conditionWhilePaused changes only a condition that is True. A MachineHealthCheck would count the pause toward its
// timeout, and replace the Machine as soon as the pause ends.
func conditionWhilePaused(machine *clusterv1.Machine) *metav1.Condition {
	if !conditions.IsTrue(machine, v1alpha1.NodeGatedCondition) {
		return conditionOf(machine)
	}
	return newCondition(metav1.ConditionUnknown, v1alpha1.GatesPendingReason, "The Node was gated when the Machine or its Cluster was paused")
}

func newCondition(value metav1.ConditionStatus, reason, message string) *metav1.Condition {
	return &metav1.Condition{Type: v1alpha1.NodeGatedCondition, Status: value, Reason: reason, Message: message}
}

func conditionOf(machine *clusterv1.Machine) *metav1.Condition {
	return conditions.Get(machine, v1alpha1.NodeGatedCondition)
}

func hasPassed(machine *clusterv1.Machine) bool {
	return conditions.IsFalse(machine, v1alpha1.NodeGatedCondition)
}

func hasReadinessGate(machine *clusterv1.Machine) bool {
	return slices.ContainsFunc(machine.Spec.ReadinessGates, func(g clusterv1.MachineReadinessGate) bool {
		return g.ConditionType == v1alpha1.NodeGatedCondition
	})
}

func isSame(a, b *metav1.Condition) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Status == b.Status && a.Reason == b.Reason && a.Message == b.Message
}
