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

package sizing

import (
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// releasedPool stands for pool.Pool, whose package imports this one.
type releasedPool interface {
	ObstacleTo(Decision, *clusterv1.Cluster) *Obstacle
}

// ObstacleOf explains why the manager does not apply the decision to a pool, or returns nil. cluster may be nil.
//
// Deprecated: Use the pool's ObstacleTo.
func (d Decision) ObstacleOf(p releasedPool, cluster *clusterv1.Cluster) *Obstacle {
	return p.ObstacleTo(d, cluster)
}

// IsEmptyWhileAwake reports whether a hibernating pool has no size during its window.
//
// Deprecated: Use IsAwake and Limit.
func (d Decision) IsEmptyWhileAwake() bool { return d.IsAwake && d.Target.Hibernates && d.Limit() == 0 }

// AlwaysOn returns the size that the pool would have if all its schedules were active.
//
// Deprecated: Use Baseline, which leaves out peaks.
func (d Decision) AlwaysOn() Size {
	sources := slices.Clone(d.Target.Sources)
	for i := range sources {
		sources[i].State.Wants = schedule.On
	}
	return wanted(d.Own, sources).Wanted
}

// ShrinkInGracePeriod lowers the replicas during the grace period, and ends the period if no surplus is left.
//
// Deprecated: Use WithoutIdleReplicas.
func (d *Decision) ShrinkInGracePeriod(replicas int32) { *d = d.WithoutIdleReplicas(replicas) }
