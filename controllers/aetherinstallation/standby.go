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

package aetherinstallation

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodes/standby"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// guardStandby is the part of [standby.Standby] that this controller uses.
type guardStandby interface {
	Refresh()
	ReplacesGuard() (replaces, isKnown bool)
}

// ensureStandby lets the manager guard the Nodes for as long as the watch cache runs.
func (r *Reconciler) ensureStandby(key client.ObjectKey, cache *watchCache) error {
	if cache.standby != nil {
		return nil
	}

	started, err := standby.Start(cache.Lifetime, cache.connection, standby.Options{
		Cluster:  key,
		Clusters: r.Clusters,
		Clock:    clock.RealClock{},
		Applied:  cache.applied,
		MayWrite: func() bool { return r.mayGuard(cache.Lifetime, key) },
		OnChange: cache.enqueue,
	})
	if err == nil {
		cache.standby = started
	}
	return err
}

// applied returns the cached workloads of Aether.
func (c *watchCache) applied() (applied standby.Applied, isKnown bool) {
	isKnown = c.HasSynced()
	for _, o := range c.List(daemonSetKind) {
		if memberID(o) == agentsID {
			applied.Agents = asTyped[appsv1.DaemonSet](o)
		}
	}
	for _, o := range c.List(deploymentKind) {
		if memberID(o) == guardID {
			applied.Guard = asTyped[appsv1.Deployment](o)
		}
	}
	return applied, isKnown
}

// mayGuard reports whether the manager may change Aether's taint in a Cluster. It reads the cache for each write, so that
// a pause or a deletion counts before the next reconcile.
func (r *Reconciler) mayGuard(ctx context.Context, key client.ObjectKey) bool {
	cluster, installation := &clusterv1.Cluster{}, &v1alpha1.AetherInstallation{}
	for _, o := range []client.Object{cluster, installation} {
		err := r.Client.Get(ctx, key, o, client.UnsafeDisableDeepCopy)
		if err != nil || !o.GetDeletionTimestamp().IsZero() {
			return false
		}
	}

	isPaused := pause.Forbids(pause.Upkeep, cluster, cluster, installation)
	isOwnedByOthers := conditions.GetReason(installation, v1alpha1.AppliedCondition) == v1alpha1.OwnedByOthersReason
	return index.Ours(installation, r.WatchFilterValue) && !isPaused && !isOwnedByOthers
}

// refreshStandby passes on that the Cluster, the AetherInstallation or Aether's objects may have changed.
func (c *clusterState) refreshStandby() {
	if c.cache != nil && c.cache.standby != nil {
		c.cache.standby.Refresh()
	}
}

// managerReplacesGuard reports whether the guard only lacks a Node, and the manager does its work. After a restart or a
// reconnect, the last report holds until the standby has read the cluster.
func (s *scope) managerReplacesGuard() bool {
	if s.state.cache == nil || s.state.cache.standby == nil {
		return false
	}

	replaces, isKnown := s.state.cache.standby.ReplacesGuard()
	if !isKnown {
		return conditions.GetReason(s.installation, v1alpha1.GuardReadyCondition) == v1alpha1.ManagerGuardsReason
	}
	return replaces
}
