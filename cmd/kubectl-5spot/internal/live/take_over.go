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

package live

import (
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// policyCheck finds out whether the admission policy for takeOver is in effect. It sends at most one dry run for
// each namespace.
type policyCheck struct {
	reader Reader
	// stored evaluates the schedules in the cluster, without the pending ones.
	stored *schedules.Evaluator
}

// obstacle returns nil unless a tool pins a pool because takeOver lacks its policy. It warns if a tool will reset
// the size for that reason. cluster may be nil.
func (c *policyCheck) obstacle(ctx context.Context, p pool.Pool, cluster *clusterv1.Cluster, d sizing.Decision) *sizing.Obstacle {
	if !d.TakesOver() || ownership.HasExternalAutoscaler(p) {
		return nil
	}

	conflict := ownership.PredictConflictWithoutPolicy(p, cluster, d)
	needsPolicy := conflict != ownership.Conflict{}
	if !needsPolicy || !c.isMissing(ctx, p) {
		return nil
	}
	if conflict.Warning != "" {
		c.reader.warn(conflict.Warning)
	}
	return conflict.Obstacle
}

// isMissing relies on the manager's own check if it has made one, because most users may not patch pools.
func (c *policyCheck) isMissing(ctx context.Context, p pool.Pool) bool {
	if p.State().TakenOver {
		return false
	}

	applies, err := c.reader.snapshot.policies.Get(p.GetNamespace(), func() (bool, error) { return ownership.PolicyApplies(ctx, c.reader.direct, p) })
	switch {
	case err == nil:
		return !applies
	case c.managerHasChecked(ctx, p):
		return true
	}

	c.reader.warn("the result assumes that the admission policy for takeOver is in effect, because of an error while " + err.Error())
	return false
}

// managerHasChecked reports whether the manager has reconciled a pool whose stored schedules set takeOver.
func (c *policyCheck) managerHasChecked(ctx context.Context, p pool.Pool) bool {
	d, err := c.stored.Decide(ctx, p)
	return err == nil && d.TakesOver() && conditions.Has(p, pool.ReplicasScheduledCondition)
}
