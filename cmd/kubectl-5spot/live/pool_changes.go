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
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/preview"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// PoolChanges returns the current and the resulting size of each pool that a ScheduledPool matches, under all the
// schedules of that pool. The unapplied ScheduledPools and the known SharedSchedules replace the objects of the same
// name in the cluster.
func (r Reader) PoolChanges(ctx context.Context, sp *v1alpha1.ScheduledPool, unapplied []*v1alpha1.ScheduledPool, known schedule.Shared, now time.Time) ([]preview.PoolChange, error) {
	matching, err := pool.List(ctx, r.management, sp)
	if err != nil {
		return nil, wrapReadError("the pools of ScheduledPool "+sp.Name, err)
	}
	evaluator := pool.Evaluator{Reader: afterApply{r.Snapshot(false).management, unapplied, known}, Now: now}
	changes := make([]preview.PoolChange, len(matching))
	for i, p := range matching {
		d, err := evaluator.Decide(ctx, p)
		if err != nil {
			return nil, wrapReadError("the schedules of "+p.String(), err)
		}
		changes[i] = preview.NewPoolChange(p, d)
	}
	return changes, nil
}

// afterApply reads the cluster as if some manifests had been applied.
type afterApply struct {
	client.Reader
	pools  []*v1alpha1.ScheduledPool
	shared schedule.Shared
}

// Get implements [client.Reader].
func (c afterApply) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	if into, ok := o.(*v1alpha1.SharedSchedule); ok && c.shared[key] != nil {
		c.shared[key].DeepCopyInto(into)
		return nil
	}
	return c.Reader.Get(ctx, key, o, options...)
}

// List implements [client.Reader].
func (c afterApply) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	pools, ok := list.(*v1alpha1.ScheduledPoolList)
	if err := c.Reader.List(ctx, list, options...); err != nil || !ok {
		return err
	}
	for _, sp := range c.pools {
		i := slices.IndexFunc(pools.Items, func(stored v1alpha1.ScheduledPool) bool {
			return stored.Namespace == sp.Namespace && stored.Name == sp.Name
		})
		if i < 0 {
			pools.Items = append(pools.Items, *sp)
		} else {
			pools.Items[i].Spec = sp.Spec
		}
	}
	return nil
}
