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

package report

import (
	"cmp"
	"context"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// searchRetry is how often Nodes that could not be listed are tried again.
const searchRetry = time.Minute

// NodeIndexFunc returns the index of a Cluster's Nodes, or nil if they cannot be read.
type NodeIndexFunc func(cluster client.ObjectKey) leftbehind.PoolIndex

// FindNodesWithoutMachine skips paused pools, because a move or a restore may not have created their Machines yet.
func (o Observation) FindNodesWithoutMachine(ctx context.Context, c client.Reader, indexOf NodeIndexFunc, deletesNodes func(context.Context, *clusterv1.Cluster) bool) (err error) {
	for i := range o.pools {
		p := &o.pools[i]
		if p.poolOrClusterPaused || p.clusterIsUnwatched {
			continue
		}
		index := indexOf(p.ClusterKey())
		p.unsearched = index == nil
		p.suspects = index.OfMachineDeployment(p.GetName())
		if p.IsMachinePool() {
			p.suspects = index.OfMachinePool(p.GetName())
		}
		p.leftBehind, err = leftbehind.Find(ctx, c, p.ClusterKey(), p.suspects)
		if err != nil {
			return err
		}
		p.keepsNodes = len(p.leftBehind) > 0 && !deletesNodes(ctx, p.cluster)
	}
	return nil
}

// HostPools returns the pools for a [leftbehind.HostMemory]. They have suspects after [Observation.FindNodesWithoutMachine].
func (o Observation) HostPools() []leftbehind.Pool {
	pools := make([]leftbehind.Pool, len(o.pools))
	for i := range o.pools {
		p := &o.pools[i]
		pools[i] = leftbehind.Pool{Cluster: p.ClusterKey(), Kind: p.Kind(), Name: p.GetName(), Suspects: p.suspects}
	}
	return pools
}

// hostsThatFit returns no hosts if the groups may need all the room that etcd allows.
func hostsThatFit(hosts []v1alpha1.KnownHost, groups []v1alpha1.PoolGroup) []v1alpha1.KnownHost {
	if len(groups) > maxGroupsWithOutcome {
		return nil
	}
	return hosts
}

// LeftBehind returns the result of [Observation.FindNodesWithoutMachine] for each Cluster that has any. It is empty if the
// schedule is disabled.
func (o Observation) LeftBehind() map[client.ObjectKey][]leftbehind.Node {
	if o.state.Reason == v1alpha1.DisabledReason {
		return nil
	}

	byCluster := map[client.ObjectKey][]leftbehind.Node{}
	for i := range o.pools {
		p := &o.pools[i]
		if len(p.leftBehind) > 0 {
			byCluster[p.ClusterKey()] = append(byCluster[p.ClusterKey()], p.leftBehind...)
		}
	}
	return byCluster
}

// SetLeftBehind replaces the Nodes that [Observation.LeftBehind] returned for a Cluster with those that remain of them.
func (o Observation) SetLeftBehind(cluster client.ObjectKey, remaining []leftbehind.Node) {
	for i := range o.pools {
		p := &o.pools[i]
		if len(p.leftBehind) == 0 || p.ClusterKey() != cluster {
			continue
		}
		names := sets.New[string]()
		for _, node := range p.leftBehind {
			names.Insert(node.Name)
		}
		p.leftBehind = slices.DeleteFunc(slices.Clone(remaining), func(n leftbehind.Node) bool { return !names.Has(n.Name) })
	}
}

// stoppingNodes times the running Nodes without a Machine, in the pools whose Nodes Cluster API does not delete. Every
// scale-down leaves such Nodes there. A restart of the manager starts the timers again.
type stoppingNodes struct {
	since map[poolNode]time.Time
}

type poolNode struct{ pool, node string }

// withhold removes the Nodes that may be stopping from the pools, unless a pool already reports a running Node. The
// search is repeated while it finds a Node, so the end of a timer needs no requeue.
func (s *stoppingNodes) withhold(pools []observedPool, now time.Time) {
	previous := s.since
	s.since = map[poolNode]time.Time{}
	for i := range pools {
		p := &pools[i]
		if len(p.leftBehind) == 0 || !p.keepsNodes || p.previous.NodesWithoutMachine > 0 {
			continue
		}
		p.leftBehind = slices.DeleteFunc(p.leftBehind, func(n leftbehind.Node) bool {
			if n.IsStopped() || !n.IsLeftBehind() {
				return false
			}
			key := poolNode{p.String(), n.Name}
			s.since[key] = cmp.Or(previous[key], now)
			return now.Sub(s.since[key]) < leftbehind.StopTime
		})
	}
}

// countWithoutMachine keeps the last count while the Nodes cannot be read.
func (p observedPool) countWithoutMachine() int32 {
	if p.unsearched {
		return p.previous.NodesWithoutMachine
	}
	return int32(len(leftbehind.Running(p.leftBehind)))
}

func setLeftBehindCondition(sp *v1alpha1.ScheduledPool, all []observedPool) {
	message := describePools(all, func(p observedPool) string {
		running := leftbehind.Running(p.leftBehind)
		if len(running) == 0 {
			return ""
		}
		return leftbehind.Describe(p.ClusterName(), running)
	})
	stopped := describePools(all, func(p observedPool) string { return leftbehind.DescribeStopped(p.ClusterName(), p.leftBehind) })
	switch {
	case message != "":
		status.Set(sp, metav1.Condition{Type: v1alpha1.NodeLeftBehindCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.NodeWithoutMachineReason, Message: message})
	case slices.ContainsFunc(all, func(p observedPool) bool { return p.countWithoutMachine() > 0 }): // The last report stays.
	case stopped != "":
		status.Set(sp, metav1.Condition{Type: v1alpha1.NodeLeftBehindCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.NodeWithoutProviderIDReason, Message: stopped})
	default:
		conditions.Delete(sp, v1alpha1.NodeLeftBehindCondition)
	}
}
