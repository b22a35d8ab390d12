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

package status

import (
	"context"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// observation holds everything from which the status of a ScheduledPool is computed.
type observation struct {
	inputs.PoolObjects
	// cluster is nil if spec.clusterName is empty or that Cluster does not exist.
	cluster *clusterv1.Cluster
	// pools excludes pools that are being deleted, alone or with their Cluster.
	pools []observedPool
	// noMachinePools explains why MachinePools are unavailable. It is empty if they can be read.
	noMachinePools string
}

// observedPool is a pool with all of its schedules, which can include other ScheduledPools.
type observedPool struct {
	pool.Pool
	pool.Progress
	paused  bool
	sources []pool.Source
	target  pool.Target
}

func observe(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool, variableEnabled bool, now time.Time) (seen observation, err error) {
	if seen.PoolObjects, err = inputs.ReadPool(ctx, c, sp); err != nil {
		return seen, err
	}
	if sp.Spec.ClusterName != "" {
		if seen.cluster, err = inputs.ReadCluster(ctx, c, sp.Namespace, sp.Spec.ClusterName); err != nil {
			return seen, err
		}
	}
	matching, err := pool.List(ctx, c, sp)
	if err != nil {
		return seen, err
	}
	for _, p := range matching {
		cluster, err := inputs.ReadCluster(ctx, c, sp.Namespace, p.ClusterName())
		if err != nil {
			return seen, err
		}
		if cluster == nil || !cluster.DeletionTimestamp.IsZero() || !p.GetDeletionTimestamp().IsZero() {
			continue
		}
		observed := observedPool{Pool: p, paused: annotations.IsPaused(cluster, p)}
		if observed.Progress, err = p.ReadProgress(ctx, c); err != nil {
			return seen, err
		}
		if observed.sources, err = pool.ReadSources(ctx, c, p, now); err != nil {
			return seen, err
		}
		if variableEnabled {
			observed.sources = pool.WithVariable(observed.sources, cluster, p, now)
		}
		observed.target = pool.Combine(observed.sources)
		seen.pools = append(seen.pools, observed)
	}
	return seen, nil
}

// excludeUnschedulable stops counting the Nodes that are Ready but accept no Pods.
func (o observation) excludeUnschedulable(ctx context.Context, why func(ctx context.Context, cluster client.ObjectKey, node string) string) {
	for i := range o.pools {
		p := &o.pools[i]
		cluster := client.ObjectKey{Namespace: p.GetNamespace(), Name: p.ClusterName()}
		p.ExcludeUnschedulable(func(node string) string { return why(ctx, cluster, node) })
	}
}

// isPending reports whether the pool has not been given its current scheduled size.
func (p observedPool) isPending() bool {
	return len(p.target.Sources) > 0 && !p.target.IsApplied(p.Pool)
}

// isPaused reports whether the pool, its Cluster or one of its ScheduledPools is paused.
func (p observedPool) isPaused() bool {
	return p.paused || slices.ContainsFunc(p.sources, func(s pool.Source) bool { return s.Paused })
}

// scheduledSize returns the size that the schedules specify now, or the pool's own size if they specify none.
func (p observedPool) scheduledSize() pool.Size {
	if len(p.target.Sources) == 0 || p.target.Awake {
		return p.Size()
	}
	return p.target.Size
}

// wantedNodes returns the number of Nodes without which the pool is not Ready. This is the scheduled minimum, so
// that Ready does not change whenever the autoscaler adds a Node. If the minimum is zero, the first Node that the
// autoscaler requests also counts. Nodes that a user has scaled away do not.
func (p observedPool) wantedNodes() int32 {
	size := p.scheduledSize()
	wanted := min(p.Replicas(), size.Clamp(1))
	if p.isPending() && !p.isPaused() {
		return max(wanted, size.Min)
	}
	return wanted
}
