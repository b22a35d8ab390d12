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

package topology

import (
	"fmt"
	"time"

	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints/registration"
)

const (
	// newPoolAge is how long a pool counts as new. A move or a restore creates the pool again, and so starts this time again.
	newPoolAge = time.Hour
	// declarationWait is how long the Node of a new pool waits for a ScheduledPool, which a GitOps tool may apply only
	// once the pool is healthy. It is shorter than the time after which a hold causes a Warning.
	declarationWait = 4 * time.Minute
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

// awaitDeclaration keeps the Node of a pool without declared taints held, while taints may still be on their way.
func (r *Reconciler) awaitDeclaration(in *decide.Input, sources declared.Sources, ofPool declared.Taints) {
	switch {
	case len(ofPool.Unstored) > 0:
		in.HoldBecause = declared.ExplainUnstored(sources, ofPool)
	case len(ofPool.Ignored) > 0:
		in.HoldBecause = "the variable nodeTaints has taints, but the feature gate TopologyTaints is off. Turn it on, or remove the variable"
	case ofPool.Incomplete != "":
		in.HoldBecause = ofPool.Incomplete + ". Restore the pool, or delete the Machine"
	default:
		r.awaitScheduledPool(in, sources.Pool)
	}
}

// awaitScheduledPool keeps the Node of a new pool held for a limited time.
func (r *Reconciler) awaitScheduledPool(in *decide.Input, p pool.Pool) {
	_, hadDeclaration := r.hadDeclaration.Get(in.Machine.UID)
	if hadDeclaration {
		return
	}

	now := r.clock().Now()
	heldSince := now
	if conditions.IsTrue(in.Machine, v1alpha1.NodeHeldCondition) {
		heldSince = conditions.GetLastTransitionTime(in.Machine, v1alpha1.NodeHeldCondition).Time
	}

	end := instants.Earliest(heldSince.Add(declarationWait), p.GetCreationTimestamp().Add(newPoolAge))
	if !now.Before(end) {
		return
	}

	in.HoldBecause = fmt.Sprintf("%s is new and declares no taints, so its Nodes wait %.0f minutes for a ScheduledPool with nodeTaints", p, declarationWait.Minutes())
	in.RecheckAfter = end.Sub(now)
}

func (r *Reconciler) clock() clock.PassiveClock {
	if r.Clock == nil {
		return clock.RealClock{}
	}
	return r.Clock
}
