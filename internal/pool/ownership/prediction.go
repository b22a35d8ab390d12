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
)

// handoverOrder follows a remedy that is safe only after the controller co-owns the size.
const handoverOrder = ". Do this only after you have applied the schedule and the pool has the " + pool.ReplicasScheduledCondition +
	" condition, or Machines can be deleted"

const takeOverRemedy = "To keep the size where it is written, set takeOver: true in the ScheduledPool instead"

// Conflict describes another owner of a pool's size, and how to hand the size over.
type Conflict struct {
	// Obstacle is set if the controller will leave the size to that owner.
	Obstacle *pool.Obstacle
	// Warning is set if the controller will scale the pool, but the next client-side apply will reset it.
	Warning string
}

// PredictConflict returns what the controller will report about other owners once the pool has the schedules
// of the decision. It assumes that takeOver has its admission policy. cluster may be nil.
func PredictConflict(p pool.Pool, cluster *clusterv1.Cluster, d pool.Decision) Conflict {
	if !d.Target.HasScheduledPool() {
		return Conflict{}
	}
	cluster = cmp.Or(cluster, &clusterv1.Cluster{})
	claims := Claims{Cluster: cluster, Pool: p, Target: d.Target, Topology: TopologyOf(cluster, p), Owners: Of(p)}
	_, claims.TakenOver = d.TakesOver()
	var order string
	if !p.WasScheduled() {
		order = handoverOrder
	}
	for _, pin := range []*Pin{claims.ReplicasPin(), claims.BoundsPin()} {
		if pin != nil && !pin.Temporary {
			return Conflict{Obstacle: &pool.Obstacle{Reason: pool.ReplicasPinnedReason, Message: claims.Explain(pin, order)}}
		}
	}
	risk := claims.ClientSideApplyRisk()
	if risk == "" {
		return Conflict{}
	}
	return Conflict{Warning: risk + order + ". " + takeOverRemedy}
}
