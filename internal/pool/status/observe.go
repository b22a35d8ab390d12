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
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

const (
	// unreachableGracePeriod is how long the Nodes of an unreachable Cluster still count as Ready. It is the default of
	// Cluster API's --remote-conditions-grace-period, after which Machines stop being Ready.
	unreachableGracePeriod = 5 * time.Minute
	// unreachablePollInterval is how often that is checked, because the conditions of Clusters are not watched.
	unreachablePollInterval = 30 * time.Second
)

// observation holds everything from which the status of a ScheduledPool is computed.
type observation struct {
	inputs.PoolObjects
	// plan and errs are the result of compiling these objects, and state is the plan's current state.
	plan  *schedule.Plan
	errs  field.ErrorList
	state schedule.State
	// lastCluster is the value for status.lastMatchedCluster. clustersDeleted is true if no pool matches because
	// that Cluster was deleted.
	lastCluster     string
	clustersDeleted bool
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
	paused bool
	// unreachable is true if Cluster API has not reached the pool's Cluster for unreachableGracePeriod.
	unreachable bool
	decision    pool.Decision
	// taints are those that are declared for the pool. tainted has a message for each reason of NodeTainted that applies.
	taints  []v1alpha1.NodeTaint
	tainted map[string]string
}

func observe(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool, variableEnabled bool, now time.Time) (seen observation, err error) {
	if seen.PoolObjects, err = inputs.ReadPool(ctx, c, sp); err != nil {
		return seen, err
	}
	evaluator := pool.Evaluator{Reader: c, Now: now}
	seen.plan, seen.errs = seen.Plan()
	seen.state = evaluator.Add(seen.PoolObjects, seen.plan, seen.errs).State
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
		observed := observedPool{Pool: p, paused: annotations.IsPaused(cluster, p), unreachable: isUnreachable(cluster, now)}
		if ref, found := variables.PoolOf(p.Object); found {
			observed.taints, _, _ = variables.NodeTaintsOf(cluster, ref) // The pool's Machines report an invalid variable.
		}
		if observed.Progress, err = p.ReadProgress(ctx, c); err != nil {
			return seen, err
		}
		if len(sp.Spec.NodeTaints) > 0 {
			if err := observed.observeTaints(ctx, c, now); err != nil {
				return seen, err
			}
		}
		sources, err := evaluator.Sources(ctx, p)
		if err != nil {
			return seen, err
		}
		if variableEnabled {
			sources = pool.WithVariable(sources, cluster, p, now)
		}
		observed.decision = pool.Decide(p.Input(sources, now))
		seen.pools = append(seen.pools, observed)
	}
	err = seen.readLastCluster(ctx, c)
	return seen, err
}

func isUnreachable(cluster *clusterv1.Cluster, now time.Time) bool {
	const probe = clusterv1.ClusterRemoteConnectionProbeCondition
	return conditions.IsFalse(cluster, probe) && now.Sub(conditions.GetLastTransitionTime(cluster, probe).Time) >= unreachableGracePeriod
}

// readLastCluster tells a ScheduledPool that has outlived its Clusters from one that matches nothing by mistake.
func (o *observation) readLastCluster(ctx context.Context, c client.Reader) error {
	switch sp, last := o.ScheduledPool, o.ScheduledPool.Status.LastMatchedCluster; {
	case len(o.pools) > 0:
		o.lastCluster = o.pools[0].ClusterName()
	case last != "" && (last == sp.Spec.ClusterName || sp.Status.ObservedGeneration == sp.Generation):
		cluster, err := inputs.ReadCluster(ctx, c, sp.Namespace, last)
		o.lastCluster, o.clustersDeleted = last, cluster == nil || !cluster.DeletionTimestamp.IsZero()
		return err
	}
	return nil
}

// WhyUnschedulableFunc explains why a Node accepts no Pods. known is false if the Node cannot be read.
type WhyUnschedulableFunc func(ctx context.Context, cluster client.ObjectKey, node string, declared []v1alpha1.NodeTaint) (reason string, known bool)

// excludeUnschedulable stops counting the Nodes that accept no Pods. Nodes that were missing stay
// missing until they can be read.
func (o observation) excludeUnschedulable(ctx context.Context, why WhyUnschedulableFunc) {
	var unexplained int32
	if previous := o.ScheduledPool.Status.Outcome; hasMissingNodes(previous) {
		unexplained = previous.MissingNodes.Count
	}
	for i := range o.pools {
		p := &o.pools[i]
		cluster := client.ObjectKey{Namespace: p.GetNamespace(), Name: p.ClusterName()}
		p.ExcludeUnschedulable(func(node string) (string, bool) { return why(ctx, cluster, node, p.taints) })
		if p.hasUnconfirmedNodes() && p.unreachable {
			p.ReadyNodes = 0
			p.Shortfall = fmt.Sprintf("0 of %d Nodes are Ready: Cluster %s is unreachable", p.Replicas(), p.ClusterName())
		}
		if p.Unschedulable != "" {
			p.Unschedulable = fmt.Sprintf("%d of %d Nodes are Ready and schedulable: %s", p.ReadyNodes, p.Replicas(), p.Unschedulable)
		}
		unexplained -= max(p.decision.WantedNodes()-p.ReadyNodes, 0)
	}
	for i := range o.pools {
		p := &o.pools[i]
		if counted := min(p.ReadyNodes, p.decision.WantedNodes()); p.UnreadNodes && unexplained > 0 && counted > 0 {
			p.ReadyNodes, unexplained = max(counted-unexplained, 0), unexplained-counted
			p.Unschedulable = fmt.Sprintf("the Nodes of Cluster %s cannot be read, so it is not known whether they accept Pods now", p.ClusterName())
		}
	}
}

// hasUnconfirmedNodes reports whether the pool should have Nodes whose readiness neither a Machine nor a read confirms.
func (p observedPool) hasUnconfirmedNodes() bool {
	return p.WithoutMachines && p.UnreadNodes && p.Replicas() > 0
}

// nextConnectionCheck returns when to check again whether the pool's Cluster is unreachable, or the zero time.
func (p observedPool) nextConnectionCheck(now time.Time) time.Time {
	if !p.hasUnconfirmedNodes() || p.unreachable {
		return time.Time{}
	}
	return now.Add(unreachablePollInterval)
}

// obstacle returns the message of the obstacle that keeps the pool from being scaled, if it has the given reason.
func (p observedPool) obstacle(reason string) string {
	if o := p.decision.Obstacle; o != nil && o.Reason == reason {
		return o.Message
	}
	return ""
}

// isPaused reports whether the pool, its Cluster or one of its ScheduledPools is paused.
func (p observedPool) isPaused() bool { return p.paused || p.obstacle(pool.SchedulePausedReason) != "" }
