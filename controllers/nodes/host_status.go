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
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// ownedStatus lists the ScheduledMachine status fields that this controller writes. The scheduledmachine
// controller writes the others.
var ownedStatus = status.OwnedFields[*v1alpha1.ScheduledMachine]{
	Conditions: append([]string{v1alpha1.NodeCordonedCondition, v1alpha1.NodeGatedCondition, v1alpha1.NodeLeftBehindCondition, v1alpha1.IdleCheckFailedCondition}, report.Conditions...),
	Copy: func(from, to *v1alpha1.ScheduledMachine) {
		to.Status.NodeRef = from.Status.NodeRef
		to.Status.AppliedNodeTaints = from.Status.AppliedNodeTaints
		to.Status.NodeWork = from.Status.NodeWork
		to.Status.LastNodeName = from.Status.LastNodeName
	},
	Preserve: func(read, stored, merged *v1alpha1.ScheduledMachine) {
		merged.Status.LastNodeName = status.Merged(read.Status.LastNodeName, stored.Status.LastNodeName, merged.Status.LastNodeName)
	},
	Events: emitWarnings,
}

func (r *Reconciler) writeStatus(ctx context.Context, before, after *v1alpha1.ScheduledMachine) error {
	return status.Write(ctx, r.statusWriter(), ownedStatus, before, after)
}

// mirrorConditions copies the taint conditions to the Machine if the Cluster has the variable nodeTaints, so that they can
// be a readiness gate of all its Machines.
func (r *Reconciler) mirrorConditions(ctx context.Context, objects inputs.Objects) error {
	machine := objects.Machine
	if machine == nil || r.IgnoreVariable || !objects.Cluster.Spec.Topology.IsDefined() || isFrozen(objects.Cluster, machine) {
		return nil
	}

	before := machine.DeepCopy()
	_, hasVariable, _ := variables.NodeTaintsOf(objects.Cluster, variables.Pool{})
	for _, t := range report.Conditions {
		c := conditions.Get(objects.ScheduledMachine, t)
		switch {
		case hasVariable && c != nil:
			conditions.Set(machine, *c)
		case !hasVariable || t == v1alpha1.NodeHeldCondition:
			conditions.Delete(machine, t)
		}
	}
	return status.Write(ctx, r.statusWriter(), status.OwnedFields[*clusterv1.Machine]{Conditions: report.Conditions}, before, machine)
}
