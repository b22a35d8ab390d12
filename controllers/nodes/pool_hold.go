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
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// expectsHold reports whether to warn if the Machine's Node lacks the pending taint. The variable
// affects only workers, and a Node that was in use before the variable was set never had the taint.
func expectsHold(cluster *clusterv1.Cluster, ref variables.Pool, machine *clusterv1.Machine) bool {
	if ref.Kind == variables.ControlPlane || !variables.HoldsUntilTainted(cluster, ref) {
		return false
	}
	return hasNewNode(machine) || conditions.IsFalse(machine, v1alpha1.NodeHeldCondition)
}

// hasNewNode reports whether the Machine's Node has not joined yet or has only just joined.
func hasNewNode(machine *clusterv1.Machine) bool {
	switch conditions.GetReason(machine, v1alpha1.NodeTaintedCondition) {
	case "", v1alpha1.TaintsNotObservedReason:
		return !machine.Status.NodeRef.IsDefined() || time.Since(machine.CreationTimestamp.Time) < report.HoldWarningAfter
	case v1alpha1.NoNodeYetReason:
		return true
	default:
		return false
	}
}
