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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints/registration"
)

// asksForHold reports whether a worker pool has given its Machine the pending taint in spec.taints. That counts as an
// empty declaration of taints, so the controller releases the Node even if nothing else is declared.
func asksForHold(machine *clusterv1.Machine, sources declared.Sources) bool {
	hasPool := sources.Pool.Object != nil || sources.IsPoolUnknown
	return hasPool && !pool.MarksControlPlane(machine.Labels) && registration.IsInMachineTaints(machine.Spec.Taints)
}

// holdRequestChanged accepts the update of a Machine whose spec.taints gain or lose the pending taint.
var holdRequestChanged = predicate.Funcs{
	CreateFunc: func(event.CreateEvent) bool { return false },
	UpdateFunc: func(e event.UpdateEvent) bool {
		before := e.ObjectOld.(*clusterv1.Machine)
		after := e.ObjectNew.(*clusterv1.Machine)
		return registration.IsInMachineTaints(before.Spec.Taints) != registration.IsInMachineTaints(after.Spec.Taints)
	},
}

// awaitedTaints explains why the Node of a pool without declared taints stays held, or returns "".
func awaitedTaints(sources declared.Sources, ofPool declared.Taints) string {
	switch {
	case len(ofPool.Unstored) > 0:
		return declared.ExplainUnstored(sources, ofPool)
	case len(ofPool.Ignored) > 0:
		return "the variable nodeTaints has taints, but the feature gate TopologyTaints is off. Turn it on, or remove the variable"
	case ofPool.Incomplete != "":
		return ofPool.Incomplete + ". Restore the pool, or delete the Machine"
	default:
		return ""
	}
}
