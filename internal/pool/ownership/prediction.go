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

package ownership

import (
	"cmp"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// handoverOrder follows a remedy that is safe only after the controller co-owns the size.
const handoverOrder = ". Do this only after you have applied the schedule and the pool has the " + pool.ReplicasScheduledCondition +
	" condition, or Machines can be deleted"

// Conflict describes another owner of a pool's size, and how to hand the size over.
type Conflict struct {
	// Obstacle is set if the controller will leave the size to that owner.
	Obstacle *sizing.Obstacle
	// Warning is set if the controller will scale the pool, but the next client-side apply will reset it.
	Warning string
}

// PredictConflict returns what the controller will report about other owners once the pool has the schedules
// of the decision. It assumes that takeOver has its admission policy. cluster may be nil.
func PredictConflict(p pool.Pool, cluster *clusterv1.Cluster, d sizing.Decision) Conflict {
	claims := ClaimsOf(p, cluster, d)
	claims.TakenOver = d.TakesOver()
	return claims.conflict()
}

// PredictConflictWithoutPolicy is like [PredictConflict] for a pool on which the admission policy has no effect.
func PredictConflictWithoutPolicy(p pool.Pool, cluster *clusterv1.Cluster, d sizing.Decision) Conflict {
	claims := ClaimsOf(p, cluster, d)
	claims.TakeOverPolicyMissing = d.TakesOver()
	return claims.conflict()
}

// ClaimsOf returns the claims on the size of a pool that is not taken over. The Cluster may be nil.
func ClaimsOf(p pool.Pool, cluster *clusterv1.Cluster, d sizing.Decision) Claims {
	cluster = cmp.Or(cluster, &clusterv1.Cluster{})
	return Claims{Cluster: cluster, Pool: p, Target: d.Target, Topology: TopologyOf(cluster, p), Owners: Of(p)}
}

func (c Claims) conflict() Conflict {
	if !c.Target.HasScheduledPool() {
		return Conflict{}
	}

	var order string
	if !c.Pool.WasScheduled() {
		order = handoverOrder
	}

	for _, pin := range []*Pin{c.ReplicasPin(), c.BoundsPin()} {
		if pin != nil && !pin.Temporary {
			return Conflict{Obstacle: &sizing.Obstacle{Reason: sizing.ReplicasPinnedReason, Message: c.Explain(pin, order)}}
		}
	}

	risk := c.ClientSideApplyRisk()
	if risk == "" {
		return Conflict{}
	}
	return Conflict{Warning: risk + order + ". " + c.takeOverAlternative()}
}
