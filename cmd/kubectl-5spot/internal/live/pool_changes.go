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
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Pending holds objects that replace those of the same name in the cluster.
type Pending struct {
	ScheduledPools []*v1alpha1.ScheduledPool
	Shared         schedule.Shared
	// Overrides has a nil value for a removed ScheduleOverride.
	Overrides map[client.ObjectKey]*v1alpha1.ScheduleOverride
}

// PoolChanges returns the current and the resulting size of each pool that a ScheduledPool matches, under all the
// schedules of that pool. It warns about selected control planes, which are not scheduled.
func (r Reader) PoolChanges(ctx context.Context, sp *v1alpha1.ScheduledPool, pending Pending, now time.Time) ([]forecast.PoolChange, error) {
	c := pool.Indexed(afterApply{r.management, pending})
	matching, controlPlanes, err := schedules.Selected(ctx, c, sp)
	if err != nil {
		return nil, wrapReadError("the pools of ScheduledPool "+sp.Name, err)
	}
	if len(controlPlanes) > 0 {
		r.warn(pool.DescribeControlPlanes(controlPlanes...))
	}

	evaluator := schedules.Evaluator{Reader: c, Now: now}
	policy := policyCheck{reader: r, stored: &schedules.Evaluator{Reader: pool.Indexed(r.management), Now: now}}
	changes := make([]forecast.PoolChange, len(matching))
	for i, p := range matching {
		d, err := evaluator.Decide(ctx, p)
		cluster, clusterErr := inputs.ReadCluster(ctx, c, p.GetNamespace(), p.ClusterName())
		if err = cmp.Or(err, clusterErr); err != nil {
			return nil, wrapReadError("the schedules of "+p.String(), err)
		}
		if d.Obstacle == nil {
			d.Obstacle = policy.obstacle(ctx, p, cluster, d)
		}
		changes[i] = forecast.NewPoolChange(p, cluster, d)
	}
	return changes, nil
}

// PoolNames describes the pools of a namespace that the user may list, starting with those of the given Cluster.
func (r Reader) PoolNames(ctx context.Context, namespace, cluster string) []string {
	r.warnings = nil
	pools, _ := r.listPools(ctx, namespace) // The names are only a hint.
	var first, others []string
	for _, p := range pools {
		name := fmt.Sprintf("%s %s of Cluster %s", p.Kind(), cmp.Or(p.TopologyName(), p.GetName()), p.ClusterName())
		if p.IsControlPlane() {
			name += " (a control plane, which is not scheduled)"
		}
		if p.ClusterName() == cluster {
			first = append(first, name)
		} else {
			others = append(others, name)
		}
	}
	return append(first, others...)
}

// After returns a Reader that reads the cluster as if the pending objects had been applied.
func (r Reader) After(pending Pending) Reader {
	r.management = afterApply{r.management, pending}
	return r
}

// afterApply reads the cluster as if the pending objects had been applied.
type afterApply struct {
	client.Client
	Pending
}

// Get implements [client.Reader].
func (c afterApply) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	switch into := o.(type) {
	case *v1alpha1.SharedSchedule:
		if shared := c.Shared[key]; shared != nil {
			shared.DeepCopyInto(into)
			return nil
		}
	case *v1alpha1.ScheduleOverride:
		if override, found := c.Overrides[key]; override != nil {
			override.DeepCopyInto(into)
			return nil
		} else if found {
			return apierrors.NewNotFound(v1alpha1.GroupVersion.WithResource("scheduleoverrides").GroupResource(), key.Name)
		}
	}
	return c.Client.Get(ctx, key, o, options...)
}

// List implements [client.Reader] for requests that use the index of [pool.Indexed].
func (c afterApply) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	pools, ok := list.(*v1alpha1.ScheduledPoolList)
	if err := c.Client.List(ctx, list, options...); err != nil || !ok {
		return err
	}

	scope, _ := listing.PoolIndexKey((&client.ListOptions{}).ApplyOptions(options))
	for _, sp := range c.ScheduledPools {
		key := client.ObjectKeyFromObject(sp)
		pools.Items = slices.DeleteFunc(pools.Items, func(stored v1alpha1.ScheduledPool) bool {
			return stored.Namespace == key.Namespace && stored.Name == key.Name
		})
		if slices.Contains(schedules.IndexKeys(sp), scope) {
			applied := *sp
			if err := c.Get(ctx, key, &applied); client.IgnoreNotFound(err) != nil {
				return err
			}
			applied.Spec = sp.Spec
			pools.Items = append(pools.Items, applied)
		}
	}
	return nil
}
