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
	"strings"

	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
)

// policyCheck finds out whether the admission policy for takeOver is in effect in one namespace. It sends at most one
// request, which is a dry run.
type policyCheck struct {
	reader  Reader
	done    bool
	applies bool
	err     error
}

// obstacle returns nil unless a pool lacks the policy that its schedules need.
func (c *policyCheck) obstacle(ctx context.Context, p pool.Pool, d pool.Decision) *pool.Obstacle {
	schedule, takesOver := d.TakesOver()
	if !takesOver || ownership.HasExternalAutoscaler(p) || !c.isMissing(ctx, p) {
		return nil
	}
	return &pool.Obstacle{Reason: pool.ReplicasPinnedReason, Message: ownership.DescribeMissingPolicy(schedule, nil)}
}

// isMissing relies on the manager's own check if it has made one, because most users may not patch pools.
func (c *policyCheck) isMissing(ctx context.Context, p pool.Pool) bool {
	if p.State().TakenOver {
		return false
	}
	if !c.done {
		c.applies, c.err = ownership.PolicyApplies(ctx, c.reader.management, p)
		c.done = true
	}
	switch {
	case c.err == nil:
		return !c.applies
	case strings.Contains(conditions.GetMessage(p, pool.ReplicasScheduledCondition), ownership.PolicyName):
		return true
	}
	c.reader.warn("the result assumes that the admission policy for takeOver is in effect, because of an error while " + c.err.Error())
	return false
}
