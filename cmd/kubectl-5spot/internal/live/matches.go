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

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
)

// PoolsOf returns the pools that a ScheduledPool matches.
func (r Reader) PoolsOf(ctx context.Context, sp *v1alpha1.ScheduledPool) ([]pool.Pool, error) {
	pools, err := schedules.List(ctx, pool.Indexed(r.management), sp)
	return pools, wrapReadError("the pools of ScheduledPool "+sp.Name, err)
}

// SchedulesOf returns the ScheduledPools that match a pool.
func (r Reader) SchedulesOf(ctx context.Context, p pool.Pool) ([]*v1alpha1.ScheduledPool, error) {
	schedules, err := schedules.Schedules(ctx, pool.Indexed(r.management), p)
	return schedules, wrapReadError("the schedules of "+p.String(), err)
}
