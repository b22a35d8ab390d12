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

// Package report computes the status of ScheduledPools, and of each of their pools. It writes nothing. The controllers of
// ScheduledPools and Bookings both use it.
package report

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Observation holds everything from which the status of a ScheduledPool is computed.
type Observation struct {
	inputs.PoolObjects
	// plan and errs are the result of compiling these objects, and state is the plan's current state.
	plan  *schedule.Plan
	errs  field.ErrorList
	state schedule.State
	// coverage is the ExceptionsCurrent condition, or nil. coverageChanges is the time at which it changes.
	coverage        *metav1.Condition
	coverageChanges time.Time
	// lastCluster is the value for status.lastMatchedCluster. clustersDeleted is true if no pool matches because
	// that Cluster was deleted.
	lastCluster     string
	clustersDeleted bool
	// Cluster is nil if spec.clusterName is empty or that Cluster does not exist.
	Cluster *clusterv1.Cluster
	// pools excludes pools that are being deleted, alone or with their Cluster.
	pools []observedPool
	// controlPlanes names the selected pools that are not scheduled. It is usually empty.
	controlPlanes string
	// NoMachinePools explains why MachinePools are unavailable. It is empty if they can be read.
	NoMachinePools string
	// waits, causes and stopping belong to the Observer, and outlive this Observation.
	waits    *waits
	causes   map[string]cause
	stopping *stoppingNodes
}

// Count returns the number of observed pools, and of their hosts.
func (o Observation) Count() (pools, hosts int) {
	for i := range o.pools {
		hosts += int(o.pools[i].Hosts)
	}
	return len(o.pools), hosts
}

// observedPool is a pool with all of its schedules, which can include other ScheduledPools.
type observedPool struct {
	pool.Pool
	pool.Progress
	poolOrClusterPaused bool
	unreachable         bool
	*decided
	// connectionFailure explains why the manager's own connection fails, whatever Cluster API reports. It is usually empty.
	connectionFailure string
	// keepsSize is true if the manager does not scale the pool at all. pauseMessage names the cause if that is a pause.
	keepsSize    bool
	pauseMessage string
	// taintFailure reports a Machine whose Node does not get the taints of the ClusterClass variable. It is usually empty.
	taintFailure health.Finding
	// earlyPods reports the Pods that have overtaken the taints of a Machine's Node. It is usually empty.
	earlyPods health.Finding
	// ignoredVariable warns that the schedule variable is set while its feature gate is off. It is usually empty.
	ignoredVariable health.Finding
	// unwatched explains that the manager's watch filter excludes the pool or its Cluster. It is usually empty. With
	// clusterIsUnwatched, only Cluster API's count of Ready Machines is known.
	unwatched          string
	clusterIsUnwatched bool
	// unnamed is true if messages should omit the name of the pool.
	unnamed bool
	// previous is the last report about the pool. If there was none, it has the deadlines of all such pools.
	previous v1alpha1.PoolStatus
	measured *v1alpha1.Outcome
	// cause explains the missing Nodes of previous. It is empty after a restart.
	cause cause
	// wait times the current progress of the pool.
	wait wait
	// suspects holds all Nodes that appear to come from the pool.
	suspects []leftbehind.Suspect
	// leftBehind holds the Nodes that have outlived their Machines. unsearched is true if they are unknown.
	leftBehind []leftbehind.Node
	unsearched bool
	// keepsNodes is true if the pool has such Nodes, and Cluster API deletes no Node of its Cluster.
	keepsNodes bool
	cluster    *clusterv1.Cluster
	// taints are those that are declared for the pool. tainted has a message for each reason of NodeTainted that applies.
	taints  []v1alpha1.NodeTaint
	tainted map[string]string
	// taintedNodes names the Nodes whose Machines report no problem with taints. awaitsTaints is true if one is outdated.
	taintedNodes []string
	awaitsTaints bool
}

// Observer observes one ScheduledPool. It decides a pool again only if an input of that decision has changed. It is not
// safe for concurrent use.
type Observer struct {
	// VariableEnabled is true if the ClusterClass variable named schedule also affects the size of pools.
	VariableEnabled bool
	// WatchFilterValue is the manager's watch filter. Pools and Clusters without that label are reported.
	WatchFilterValue string
	KnownOutage      KnownOutageFunc
	// LookupNodes is optional.
	LookupNodes LookupNodesFunc

	memory   memory
	waits    waits
	stopping stoppingNodes
	// causes has an entry for each pool that lacks Nodes.
	causes map[string]cause
}

// Observe reads a ScheduledPool's schedule and pools from the management cluster.
func (o *Observer) Observe(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool, now time.Time) (seen Observation, err error) {
	seen.PoolObjects, err = inputs.ReadPool(ctx, c, sp)
	if err != nil {
		return seen, err
	}
	if o.causes == nil {
		o.causes = map[string]cause{}
	}

	seen.waits = &o.waits
	seen.causes = o.causes
	seen.stopping = &o.stopping

	evaluator := schedules.Evaluator{Reader: c, Now: now}
	seen.plan, seen.errs = seen.Plan()
	seen.state = evaluator.Add(seen.PoolObjects, seen.plan, seen.errs).State
	if seen.state.Wants != schedule.Keep { // Only a schedule that is in effect warns that its exceptions run out.
		seen.coverage, seen.coverageChanges = seen.Shared.CoverageCondition(now)
	}

	if sp.Spec.ClusterName != "" {
		seen.Cluster, err = inputs.ReadCluster(ctx, c, sp.Namespace, sp.Spec.ClusterName)
		if err != nil {
			return seen, err
		}
	}

	matching, controlPlanes, err := schedules.Selected(ctx, c, sp)
	if err != nil {
		return seen, err
	}

	seen.controlPlanes = pool.DescribeControlPlanes(controlPlanes...) // These pools run the control plane or etcd, and are not scheduled.

	o.memory.nextStatus() // Only the decisions of the last status can be reused.
	reader := Reader{
		Evaluator:       &evaluator,
		VariableEnabled: o.VariableEnabled,
		KnownOutage:     o.KnownOutage,
		memory:          &o.memory,
	}

	reports := ReportsOf(sp)
	clusters := map[string]*clusterv1.Cluster{sp.Spec.ClusterName: seen.Cluster}
	seen.pools = make([]observedPool, 0, len(matching))
	for _, p := range matching {
		cluster, known := clusters[p.ClusterName()]
		if !known {
			cluster, err = inputs.ReadCluster(ctx, c, sp.Namespace, p.ClusterName())
			if err != nil {
				return seen, err
			}
			clusters[p.ClusterName()] = cluster
		}

		clusterIsDeleted := cluster == nil || !cluster.DeletionTimestamp.IsZero()
		if clusterIsDeleted || !p.GetDeletionTimestamp().IsZero() {
			continue
		}

		reader.LookupNodes = nil
		if index.Ours(cluster, o.WatchFilterValue) { // The manager never connects to any other Cluster.
			reader.LookupNodes = o.LookupNodes
		}

		observed, err := reader.observe(ctx, p, cluster)
		if err != nil {
			return seen, err
		}
		if len(sp.Spec.NodeTaints) > 0 {
			if err := observed.observeTaints(ctx, c, now); err != nil {
				return seen, err
			}
		}

		observed.cluster = cluster
		observed.observeWatchFilter(cluster, o.WatchFilterValue)
		observed.previous, _ = reports.Of(p)
		observed.cause = o.causes[p.String()]
		seen.pools = append(seen.pools, observed)
	}

	err = seen.readLastCluster(ctx, c)
	return seen, err
}

// Reader measures pools for callers that store no status of a ScheduledPool.
type Reader struct {
	memory    *memory
	Evaluator *schedules.Evaluator
	// VariableEnabled is true if the ClusterClass variable named schedule also affects the size of pools.
	VariableEnabled  bool
	WhyUnschedulable WhyUnschedulableFunc
	ReadNode         ReadNodeFunc
	KnownOutage      KnownOutageFunc
	// LookupNodes is optional.
	LookupNodes LookupNodesFunc
	// Explainer is optional. If it is set, Read also returns the time after which its message can change, or zero.
	Explainer *stuck.Explainer
}

// Read returns the status of a pool, apart from its taints. previous holds the running deadlines, and may be nil.
// The message does not name the pool.
func (r Reader) Read(ctx context.Context, p pool.Pool, cluster *clusterv1.Cluster, previous *v1alpha1.Outcome) (v1alpha1.PoolStatus, time.Duration, error) {
	observed, err := r.observe(ctx, p, cluster)
	if err != nil {
		return v1alpha1.PoolStatus{}, 0, err
	}

	observed.previous.Outcome = previous
	observed, report := r.measureAlone(ctx, observed)
	return report, observed.RecheckAfter, nil
}

// measureAlone measures a pool outside the status of a ScheduledPool.
func (r Reader) measureAlone(ctx context.Context, observed observedPool) (observedPool, v1alpha1.PoolStatus) {
	observed.unnamed = true
	seen := Observation{pools: []observedPool{observed}}
	seen.ExcludeUnschedulable(r.WhyUnschedulable, r.ReadNode)
	seen.ExplainMachines(ctx, r.Explainer)
	measure(seen.pools, r.Evaluator.Now)
	return seen.pools[0], seen.pools[0].report(readyCondition(seen))
}

// observe decides the size of a pool from all its schedules, and reads the progress of its Machines.
func (r Reader) observe(ctx context.Context, p pool.Pool, cluster *clusterv1.Cluster) (observedPool, error) {
	observed := observedPool{
		Pool:                p,
		poolOrClusterPaused: annotations.IsPaused(cluster, p),
		unreachable:         capi.IsUnreachable(cluster),
	}
	observed.connectionFailure = r.KnownOutage.describe(ctx, cluster)

	// Note the taints that the Cluster's topology declares for the pool, and any Machine that fails to get them.
	if err := observed.observeTaintVariable(ctx, r.Evaluator.Reader, cluster); err != nil {
		return observed, err
	}

	sources, err := r.Evaluator.Sources(ctx, p)
	if err != nil {
		return observed, err
	}
	if r.VariableEnabled {
		sources = r.Evaluator.WithVariable(sources, cluster, p)
	} else {
		observed.ignoredVariable = warnAboutIgnoredVariable(r.Evaluator, cluster, p)
	}

	observed.decided = r.memory.reuseOrDecide(p, sources, r.Evaluator.Now)
	obstacle := p.ObstacleTo(observed.decision, cluster)
	observed.keepsSize = obstacle.KeepsSize() // This is false without an obstacle, and for an invalid schedule.
	if observed.isPaused() {
		observed.pauseMessage = obstacle.Message
	}

	observed.Progress, err = ReadProgress(ctx, r.Evaluator.Reader, p, cluster, r.LookupNodes)
	return observed, err
}

// readLastCluster tells a ScheduledPool that has outlived its Clusters from one that matches nothing by mistake.
// It notes the Cluster of a matching pool. Once no pool matches, it checks whether that Cluster was deleted.
func (o *Observation) readLastCluster(ctx context.Context, c client.Reader) error {
	if len(o.pools) > 0 {
		o.lastCluster = o.pools[0].ClusterName()
		return nil
	}

	// After an edit, the stored Cluster counts only if the spec names it.
	sp := o.ScheduledPool
	last := sp.Status.LastMatchedCluster
	stillApplies := last == sp.Spec.ClusterName || sp.Status.ObservedGeneration == sp.Generation
	if last == "" || !stillApplies {
		return nil
	}

	cluster, err := inputs.ReadCluster(ctx, c, sp.Namespace, last)
	o.lastCluster = last
	o.clustersDeleted = cluster == nil || !cluster.DeletionTimestamp.IsZero()
	return err
}

// WhyUnschedulableFunc explains why a Node accepts no Pods. known is false if the Node cannot be read.
type WhyUnschedulableFunc func(cluster client.ObjectKey, node string) (reason string, known bool)

// ExcludeUnschedulable stops counting the Nodes that accept no Pods. Nodes that were missing stay
// missing until they can be read.
// Call it before [ComputeStatus], because [Observer.Observe] does not check for cordons and taints.
func (o Observation) ExcludeUnschedulable(why WhyUnschedulableFunc, read ReadNodeFunc) {
	// This counts the Nodes of each previous outcome that are still missing. Pools without a report share one outcome.
	explained := map[*v1alpha1.Outcome]int32{}
	for i := range o.pools {
		p := &o.pools[i]
		if !p.clusterIsUnwatched { // The manager never connects to a Cluster that its watch filter excludes.
			p.ExcludeUnschedulable(func(node string) (string, bool) { return why(p.ClusterKey(), node) })
		}
		p.FindCordons(func(node string) (*corev1.Node, bool) { return read(p.ClusterKey(), node) })

		if p.unreachable { // Cluster API has lost its connection, so no Node is known to be Ready.
			p.ReadyNodes = 0
		}
		if p.Unschedulable != "" {
			p.Unschedulable = fmt.Sprintf("%d of %d Nodes are Ready and schedulable: %s", p.ReadyNodes, p.Replicas(), p.Unschedulable)
		}

		explained[p.previous.Outcome] += max(p.decision.WantedNodes()-p.ReadyNodes, 0)
	}

	o.keepUnreadNodesMissing(explained)
}

// keepUnreadNodesMissing lowers the Ready Nodes of the pools whose Nodes cannot be read, until as many are missing as in
// the previous outcome. explained counts those of each outcome that are already known to be missing.
// A lost connection would otherwise look like a recovery.
func (o Observation) keepUnreadNodesMissing(explained map[*v1alpha1.Outcome]int32) {
	for i := range o.pools {
		p := &o.pools[i]
		previous := p.previous.Outcome
		if !p.UnreadNodes || !hasMissingNodes(previous) {
			continue
		}

		counted := min(p.ReadyNodes, p.decision.WantedNodes())
		doubtful := min(counted, previous.MissingNodes.Count-explained[previous])
		if doubtful > 0 {
			p.ReadyNodes = counted - doubtful
			explained[previous] += doubtful
			p.Unschedulable = fmt.Sprintf("the Nodes of Cluster %s cannot be read, so it is not known whether they accept Pods now", p.ClusterName())
		}
	}
}

// UnreadClusters returns the Clusters whose Nodes [Observation.ExcludeUnschedulable] could not read.
func (o Observation) UnreadClusters() (unread []client.ObjectKey) {
	for i := range o.pools {
		p := &o.pools[i]
		if p.UnreadNodes {
			unread = append(unread, p.ClusterKey())
		}
	}
	return unread
}

// obstacleMessage returns the message of the obstacle that keeps the pool from being scaled, if it has the given reason.
func (p observedPool) obstacleMessage(reason string) string {
	obstacle := p.decision.Obstacle
	if obstacle != nil && obstacle.Reason == reason {
		return obstacle.Message
	}
	return ""
}

// isPaused reports whether the pool, its Cluster or one of its ScheduledPools is paused.
func (p observedPool) isPaused() bool {
	return p.poolOrClusterPaused || p.obstacleMessage(sizing.SchedulePausedReason) != ""
}
