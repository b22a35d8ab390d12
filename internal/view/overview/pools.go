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

package overview

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

// addPools adds each pool, and then each ScheduledPool.
func (b *builder) addPools(ctx context.Context) {
	evaluator := &schedules.Evaluator{Reader: b.reader, Now: b.Now}
	matched := map[client.ObjectKey]inputs.PoolObjects{}
	for _, p := range slices.Concat(pool.OfItems(b.deployments.Items), pool.OfItems(b.machinePools.Items)) {
		b.addPool(ctx, evaluator, p, matched)
	}

	// The problem of a ScheduledPool can belong to any of its pools, so selecting a pool also selects its schedules.
	ofSelectedPools := b.schedulesOfItems()
	for i := range b.scheduledPools.Items {
		sp := &b.scheduledPools.Items[i]
		_, hasPoolItems := matched[client.ObjectKeyFromObject(sp)]
		item := b.newScheduledPoolItem(ctx, sp, hasPoolItems)
		if ofSelectedPools.Has(item.Namespace+"/"+item.Ref()) || b.selects(item, sp.Labels) {
			b.report.Items = append(b.report.Items, item)
		}
	}

	b.addUnlistedScheduledPools(matched)
}

// schedulesOfItems returns the schedules of the items so far, as NAMESPACE/TYPE/NAME.
func (b *builder) schedulesOfItems() sets.Set[string] {
	refs := sets.New[string]()
	for _, item := range b.report.Items {
		for _, ref := range item.Schedules {
			refs.Insert(item.Namespace + "/" + ref)
		}
	}
	return refs
}

func (b *builder) newScheduledPoolItem(ctx context.Context, sp *v1alpha1.ScheduledPool, hasPoolItems bool) Item {
	item := newItem("ScheduledPool", sp, sp.Spec.ClusterName)
	item.hasPoolItems = hasPoolItems

	objects, err := inputs.ReadPool(ctx, b.reader, sp)
	item.addOverride(b.Now, objects.Override, objects.SharedOverride)
	if err != nil {
		item.Finding = unreadable(err)
		return item
	}

	plan, _ := objects.Plan() // The status reports an invalid spec.
	item.zone = plan.Zone()

	hasHiddenPools := !hasPoolItems && ptr.Deref(sp.Status.Pools, 0) > 0
	if hasHiddenPools {
		item.Finding = health.Unknown.Because(unreadableReason,
			"Its pools are not among those that you may list. The manager reports: "+conditions.GetMessage(sp, v1alpha1.ReadyCondition))
	}
	return item
}

// addUnlistedScheduledPools lets the diagnosis see the ScheduledPools that were found only through their pools. A user may be
// allowed to list them in one namespace, but not in all.
func (b *builder) addUnlistedScheduledPools(matched map[client.ObjectKey]inputs.PoolObjects) {
	listed := index.ByKey(b.scheduledPools.Items)
	for key, objects := range matched {
		if listed[key] == nil {
			b.scheduledPools.Items = append(b.scheduledPools.Items, *objects.ScheduledPool)
		}
	}
}

// addPool adds a pool as an item or as an unscheduled pool, and stores its ScheduledPools in matched.
func (b *builder) addPool(ctx context.Context, evaluator *schedules.Evaluator, p pool.Pool, matched map[client.ObjectKey]inputs.PoolObjects) {
	matching, matchErr := schedules.Schedules(ctx, b.reader, p) // Decide returns the same error.
	if len(matching) == 0 && !p.WasScheduled() && !conditions.Has(p, pool.ReplicasScheduledCondition) {
		if matchErr == nil {
			b.addUnscheduledPool(p)
		}
		return
	}

	item := newItem(p.Kind(), p, p.ClusterName())
	item.Nodes = &Nodes{Wanted: p.Size().Min, Max: p.Size().Max, Ready: p.ReadyReplicas()}
	hosts := &diagnosis.Hosts{Subject: diagnosis.SubjectOf(p.Object, p.ClusterName()), Object: p}
	b.hosts = append(b.hosts, hosts)
	d, err := evaluator.Decide(ctx, p)
	cluster, clusterErr := inputs.ReadCluster(ctx, b.reader, p.GetNamespace(), p.ClusterName())
	if err = cmp.Or(err, clusterErr); err != nil {
		item.Finding = unreadable(err)
	} else {
		item.zone = zoneOfPool(d)
		item.Note = pool.DescribeEmptyWake(p, d)
		item.addBookings(b.Now, d.Bookings())
		b.forecastPool(&item, d, p.ObstacleTo(d, cluster))
	}

	staying := cluster != nil && cluster.DeletionTimestamp.IsZero() && p.GetDeletionTimestamp().IsZero()
	if err == nil && staying && len(d.Target.Sources) > 0 {
		b.compare(ctx, hosts, p, cluster, d)
		if hosts.LateEdge != "" {
			hosts.LateSince = b.lastChangeOfPool(ctx, p, cluster, d, matching)
		}
		b.allowForHiddenBooking(&item, hosts, conditions.GetReason(p, pool.ReplicasScheduledCondition))
	}

	var labelSets []labels.Set
	for _, sp := range matching {
		key := client.ObjectKeyFromObject(sp)
		if matched[key].ScheduledPool == nil {
			matched[key], _ = inputs.ReadPool(ctx, b.reader, sp) // Decide returns the same error.
		}
		if !slices.ContainsFunc(d.Schedules(), func(s sizing.Source) bool { return s.Name == sp.Name && s.IsDisabled() }) {
			hosts.Schedules = append(hosts.Schedules, sp)
		}
		item.addOverride(b.Now, matched[key].Override, matched[key].SharedOverride)
		item.addPause(sp)
		item.Schedules = append(item.Schedules, "sp/"+sp.Name)
		labelSets = append(labelSets, labels.Merge(sp.Labels, p.GetLabels()))
	}

	if len(matching) == 0 {
		labelSets = []labels.Set{p.GetLabels()}
	}
	b.add(item, labelSets...)
}

// compare fills in the hosts from Cluster API's status of the pool, so that a large fleet needs no list of Machines.
func (b *builder) compare(ctx context.Context, h *diagnosis.Hosts, p pool.Pool, cluster *clusterv1.Cluster, d sizing.Decision) {
	h.LateEdge = d.PendingEdge()
	h.LastTransition = lastActivation(d)
	h.Excess = ownership.DescribeExcess(p, d)
	h.LacksNodes = p.ReadyReplicas() < d.DueNodes()
	h.ReadyReplicas = countedReplicas(p, cluster)

	isScalingDown := conditions.IsTrue(p, clusterv1.ScalingDownCondition)
	if h.LacksNodes || isScalingDown { // A rollout explains both.
		h.RollingOut = b.isRollingOut(ctx, p)
	}

	mp, isMachinePool := p.Object.(*clusterv1.MachinePool)
	switch {
	case isMachinePool: // It has no ScalingDown condition.
		h.HasSurplus = ptr.Deref(mp.Status.Replicas, 0) > p.Replicas()
	case p.Replicas() > 0 && h.RollingOut:
	case isScalingDown:
		drain := shutdown.OwnDrainTimeout(p.MachineSpec())
		h.HasSurplus = true
		h.DeletionOverdue = b.Now.Sub(conditions.GetLastTransitionTime(p, clusterv1.ScalingDownCondition).Time) > drain+outcome.ProgressDeadline
	}
	h.Behind = d.IsBehind(p.ReadyReplicas(), h.HasSurplus)
}

// isRollingOut checks a RollingOut condition against the pool's Machines, because that condition is also True if a
// kubelet only reports another version. If the user may not list Machines, the condition decides.
func (b *builder) isRollingOut(ctx context.Context, p pool.Pool) bool {
	if !conditions.IsTrue(p, clusterv1.RollingOutCondition) {
		return false
	}

	machines, err := p.Machines(ctx, b.reader)
	return err != nil || p.IsRollingOut(machines)
}

// countedReplicas returns status.readyReplicas, which is nil until Cluster API has counted them. In a Cluster without a
// control plane, it never does.
func countedReplicas(p pool.Pool, cluster *clusterv1.Cluster) *int32 {
	if capi.HasNoControlPlane(cluster) {
		return nil
	}

	mp, isMachinePool := p.Object.(*clusterv1.MachinePool)
	if isMachinePool {
		return mp.Status.ReadyReplicas
	}
	return p.Object.(*clusterv1.MachineDeployment).Status.ReadyReplicas
}

// forecastPool adds the wanted size and the coming week to the item.
func (b *builder) forecastPool(item *Item, d sizing.Decision, obstacle *sizing.Obstacle) {
	current := step{from: b.Now, min: item.Nodes.Wanted, max: item.Nodes.Max}
	item.Nodes.Baseline = d.Baseline().Hosts
	if !d.Waiting {
		item.Nodes.Wanted = d.Wanted.Min
		item.Nodes.Max = d.Wanted.Max
	}

	onlyGrows := obstacle != nil && obstacle.Reason == sizing.InvalidScheduleReason
	if obstacle != nil && !onlyGrows {
		item.addStep(current, false)
		item.Finding = health.Warning.Because(obstacle.Reason, "The pool keeps its size: "+obstacle.Message)
		if item.IsPause() {
			item.Finding = health.OfPause(obstacle.Message, pause.DelaysNothing)
		}
		return
	}

	item.limit = new(d.Limit())
	if d.Announcement() != "" {
		item.Finding = health.Progressing.Because(v1alpha1.PoolSettlingReason, d.Announcement())
	}
	if onlyGrows {
		item.Finding = health.Warning.Because(obstacle.Reason, "The pool does not shrink: "+obstacle.Message)
	}

	// If nothing changes within the week, a limited search finds a later change.
	then, waited := d, false
	for i, more := 0, true; more && (then.Time().Sub(b.Now) < week || (item.NextChange == nil && i < closing.MaxTransitions)); i++ {
		size := then.ExpectedSize()
		next := step{from: then.Time(), min: size.Min, max: size.Max}
		if !then.Target.Own && !then.IsAwake {
			next.saved = max(item.Nodes.Baseline-size.Min, 0)
		}
		item.addStep(next, waited && !then.IsSettling())
		waited = then.Waiting
		then, more = then.Next()
	}
}

// describeSize describes a pool about which the manager has nothing else to report.
func describeSize(nodes Nodes, limit int32) health.Finding {
	ready := fmt.Sprintf("%d of %d Nodes are Ready", nodes.Ready, nodes.Wanted)
	switch {
	case nodes.Ready < nodes.Wanted:
		return health.Progressing.Because(v1alpha1.PoolScalingUpReason, ready)
	case nodes.Ready > limit:
		return health.Progressing.Because(v1alpha1.PoolScalingDownReason, ready)
	}
	return health.OK.Because(v1alpha1.PoolAtSizeReason, ready)
}
