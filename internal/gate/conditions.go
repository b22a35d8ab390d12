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

package gate

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// conditionOf returns a condition of the Node, or the zero value if the Node lacks it.
func conditionOf[T ~string](node *corev1.Node, conditionType T) corev1.NodeCondition {
	return lists.First(node.Status.Conditions, func(c corev1.NodeCondition) bool { return string(c.Type) == string(conditionType) })
}

// IsUnreachable reports whether the Node's kubelet has stopped reporting, for example because the host is off.
func IsUnreachable(node *corev1.Node) bool {
	return conditionOf(node, corev1.NodeReady).Status == corev1.ConditionUnknown ||
		slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeUnreachable })
}

// HasCondition reports whether the Node has a condition with the required status, regardless of its age.
func HasCondition(node *corev1.Node, required v1alpha1.NodeGateCondition) bool {
	return string(conditionOf(node, required.Type).Status) == string(required.Status)
}

// unmetConditions returns the required conditions that do not count, and whether one of them has the wrong status.
// A condition with the right status does not count until it has had a heartbeat since the last reboot.
func (in Input) unmetConditions() (unmet []v1alpha1.NodeGateCondition, mismatch bool) {
	for _, required := range in.Conditions {
		if !HasCondition(in.Node, required) {
			unmet = append(unmet, required)
			mismatch = true
			continue
		}

		heartbeat := conditionOf(in.Node, required.Type).LastHeartbeatTime.Time
		isFromEarlierBoot := heartbeat.Before(in.State.Startup.firstHeartbeat)
		if isFromEarlierBoot {
			unmet = append(unmet, required)
		}
	}
	return unmet, mismatch
}

// ExplainCondition describes why a required condition does not count.
func ExplainCondition(node *corev1.Node, required v1alpha1.NodeGateCondition) string {
	status := conditionOf(node, required.Type).Status
	switch {
	case status == "":
		return "The Node has no condition " + required.Type
	case HasCondition(node, required):
		return fmt.Sprintf("The Node condition %s has had no heartbeat since the Node rebooted", required.Type)
	default:
		return fmt.Sprintf("The Node condition %s is %s, but must be %s", required.Type, status, required.Status)
	}
}

// UntargetedMessage explains [Decision.Untargeted].
const UntargetedMessage = "The Node matches spec.nodeSelector, but none of the DaemonSets runs on it yet"
