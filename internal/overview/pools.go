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
	"regexp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

// scheduledPool is a ScheduledPool with the verdict on its status.
type scheduledPool struct {
	inputs.PoolObjects
	Finding
	// shown is true if the item of a pool reports the finding.
	shown bool
	// suspects holds an estimate for each pool that may have fewer Ready Nodes than Cluster API reports.
	suspects map[string]*Nodes
}

// addPools adds each pool that has a schedule. A ScheduledPool gets its own item only if no pool stands for it.
func (b *builder) addPools(ctx context.Context) {
	evaluator, schedules := &pool.Evaluator{Reader: b.reader, Now: b.Now}, map[client.ObjectKey]*scheduledPool{}
	for i := range b.scheduledPools.Items {
		sp := &b.scheduledPools.Items[i]
		schedules[client.ObjectKeyFromObject(sp)] = b.readScheduledPool(ctx, evaluator, sp)
	}
	for i := range b.deployments.Items {
		b.addPool(ctx, evaluator, pool.Of(&b.deployments.Items[i]), schedules)
	}
	for i := range b.machinePools.Items {
		b.addPool(ctx, evaluator, pool.Of(&b.machinePools.Items[i]), schedules)
	}
	for _, s := range schedules {
		if sp := s.ScheduledPool; !s.shown {
			item := newItem("ScheduledPool", sp, sp.Spec.ClusterName)
			item.Finding = s.Finding
			item.addOverride(b.Now, s.Override, s.SharedOverride)
			if ptr.Deref(sp.Status.Pools, 0) > 0 {
				item.raise(Finding{Unknown, unreadableReason, "Its pools are not among those that you may list. The manager reports: " + s.Message})
			}
			b.add(item, sp.Labels)
		}
	}
}

func (b *builder) readScheduledPool(ctx context.Context, evaluator *pool.Evaluator, sp *v1alpha1.ScheduledPool) *scheduledPool {
	objects, err := inputs.ReadPool(ctx, b.reader, sp)
	s, st := &scheduledPool{PoolObjects: objects}, &sp.Status
	seen := reported{conditions: st.Conditions, generation: sp.Generation, observedGeneration: st.ObservedGeneration, nextChange: st.NextChange.Time, outcome: st.Outcome}
	if err != nil {
		s.raise(unreadable(err))
	} else {
		plan, errs := objects.Plan()
		seen.missedChange = contradicts(evaluator.Add(objects, plan, errs).State, st.InSchedule)
	}
	s.raise(seen.judge(b.Now))
	if err := s.locateMissingNodes(ctx, evaluator); err != nil {
		s.raise(unreadable(err))
	}
	return s
}

func (b *builder) addPool(ctx context.Context, evaluator *pool.Evaluator, p pool.Pool, all map[client.ObjectKey]*scheduledPool) {
	matching, _ := pool.Schedules(ctx, b.reader, p) // Decide returns the same error.
	if len(matching) == 0 && !p.WasScheduled() && !conditions.Has(p, pool.ReplicasScheduledCondition) {
		return
	}
	item := newItem(p.Kind(), p, p.ClusterName())
	schedules := make([]*scheduledPool, len(matching))
	for i, sp := range matching {
		if schedules[i] = all[client.ObjectKeyFromObject(sp)]; schedules[i] == nil { // The user may list ScheduledPools in this namespace, but not in all.
			schedules[i] = b.readScheduledPool(ctx, evaluator, sp)
		}
	}
	item.Nodes = &Nodes{Wanted: p.Size().Min, Max: p.Size().Max, Ready: countReadyNodes(p, schedules)}
	own := b.forecastPool(ctx, evaluator, p, &item)
	var labelSets []labels.Set
	for _, s := range schedules {
		sp := s.ScheduledPool
		s.describe(p, &item)
		item.addOverride(b.Now, s.Override, s.SharedOverride)
		item.Schedules, labelSets = append(item.Schedules, "sp/"+sp.Name), append(labelSets, labels.Merge(sp.Labels, p.GetLabels()))
	}
	if c := conditions.Get(p, pool.ReplicasScheduledCondition); c != nil && c.Status == metav1.ConditionFalse && c.Reason != pool.SchedulePausedReason {
		item.raise(Finding{Problem, c.Reason, c.Message})
	}
	item.raise(own)
	item.raiseForFaults(p.GetConditions())
	if len(matching) == 0 {
		labelSets = []labels.Set{p.GetLabels()}
	}
	b.add(item, labelSets...)
}

// poolReference matches the name of a pool in a condition message.
var poolReference = regexp.MustCompile(`Machine(Deployment|Pool) [a-z0-9.-]*[a-z0-9]`)

// describe adds what the status of the ScheduledPool says about one pool to its item.
func (s *scheduledPool) describe(p pool.Pool, item *Item) {
	st := &s.ScheduledPool.Status
	single := ptr.Deref(st.Pools, 0) <= 1
	if named := poolReference.FindAllString(s.Message, -1); single || len(named) == 0 || slices.Contains(named, p.String()) {
		item.raise(s.Finding)
		s.shown = true
	}
	// The message has only the first kind of problem, and names only some pools.
	for _, f := range outcome.Findings(st.Outcome) {
		message := "ScheduledPool " + s.ScheduledPool.Name + ": " + f.Message
		switch {
		case f.Reason == v1alpha1.HostNotDeletedReason:
			if f.Overdue && hasSurplus(p) {
				item.raise(Finding{Problem, f.Reason, message})
			}
		case outcome.IsStarting(st.Outcome):
		case len(s.suspects) > 1 && s.suspects[p.String()] != nil && p.ReadyReplicas() >= item.Nodes.Wanted:
			item.raise(Finding{Unknown, f.Reason, message + ". The status does not say in which pool, so check `kubectl 5spot nodes`"})
		case item.Nodes.Ready < item.Nodes.Wanted:
			item.raise(Finding{Problem, f.Reason, message})
		}
	}
}

// hasSurplus reports whether a pool has more hosts than replicas. A MachinePool has no ScalingDown condition.
func hasSurplus(p pool.Pool) bool {
	if mp, ok := p.Object.(*clusterv1.MachinePool); ok {
		return ptr.Deref(mp.Status.Replicas, 0) > p.Replicas()
	}
	return conditions.IsTrue(p, clusterv1.ScalingDownCondition)
}

// isScaleDownOverdue reports whether a MachineDeployment has had surplus Machines for too long, other than in a rollout.
func (b *builder) isScaleDownOverdue(p pool.Pool) bool {
	c := conditions.Get(p, clusterv1.ScalingDownCondition)
	return c != nil && c.Status == metav1.ConditionTrue && b.Now.Sub(c.LastTransitionTime.Time) > outcome.ProgressDeadline &&
		(p.Replicas() == 0 || !conditions.IsTrue(p, clusterv1.RollingOutCondition))
}

// forecastPool adds the wanted size and the coming week to the item, and compares the pool with that size.
func (b *builder) forecastPool(ctx context.Context, evaluator *pool.Evaluator, p pool.Pool, item *Item) Finding {
	d, err := evaluator.Decide(ctx, p)
	cluster, clusterErr := inputs.ReadCluster(ctx, b.reader, p.GetNamespace(), p.ClusterName())
	if err = cmp.Or(err, clusterErr); err != nil {
		return unreadable(err)
	}
	if !d.Waiting {
		item.Nodes.Wanted, item.Nodes.Max = d.Wanted.Min, d.Wanted.Max
	}
	if obstacle := d.ObstacleOf(p, cluster); obstacle != nil {
		item.addStep(step{b.Now, p.Size().Min, p.Size().Max}, false)
		f := Finding{Warning, obstacle.Reason, "The pool keeps its size: " + obstacle.Message}
		if b.judgeSize(p, d, *item.Nodes).Health >= Unknown {
			f.Health = Problem
		}
		return f
	}
	item.alwaysOn = d.AlwaysOn().Min
	// If nothing changes within the week, a limited search finds a later change.
	then, waited := d, false
	for i, more := 0, true; more && (then.Time().Sub(b.Now) < week || item.NextChange == nil && i < shutdown.MaxTransitions); i++ {
		size := then.Wanted
		if then.Waiting {
			size = then.Size()
		} else if then.Excess() > 0 {
			size = pool.Exactly(then.Replicas)
		}
		item.addStep(step{then.Time(), size.Min, size.Max}, waited && !then.IsSettling())
		waited = then.Waiting
		then, more = then.Next()
	}
	return b.judgeSize(p, d, *item.Nodes)
}

// judgeSize compares a pool with its decision. It is the only check for a pool that has no ScheduledPool.
func (b *builder) judgeSize(p pool.Pool, d pool.Decision, nodes Nodes) Finding {
	ready := fmt.Sprintf("%d of %d Nodes are Ready", nodes.Ready, nodes.Wanted)
	switch unreported := !d.Target.HasScheduledPool(); {
	case d.Excess() > 0:
		f := Finding{Warning, v1alpha1.PoolAboveSizeReason, fmt.Sprintf("A user or another controller set the replicas to %d, above the scheduled size of %s", d.Replicas, d.Wanted)}
		if !d.Target.Active {
			f.Health = Problem
		}
		if name := d.Target.Deciding.Name; !d.Target.Active && name != "" {
			f.Message += fmt.Sprintf(". To remove the Machines, run `kubectl 5spot stop sp/%s -n %s`", name, p.GetNamespace())
		}
		return f
	case d.Announcement() != "":
		return Finding{Progressing, v1alpha1.PoolSettlingReason, d.Announcement()}
	case unreported && d.Due:
		return Finding{Unknown, staleReason, "The scheduled size has not been applied. Check that the manager is running and that it watches this object"}
	case unreported && nodes.Ready < nodes.Wanted && b.Now.Sub(d.Target.Since) > outcome.ProgressDeadline:
		return Finding{Problem, v1alpha1.NodeMissingReason, ready}
	case unreported && b.isScaleDownOverdue(p):
		return Finding{Problem, v1alpha1.HostNotDeletedReason, conditions.GetMessage(p, clusterv1.ScalingDownCondition)}
	case nodes.Ready < nodes.Wanted:
		return Finding{Progressing, v1alpha1.PoolScalingUpReason, ready}
	case nodes.Ready > d.Limit():
		return Finding{Progressing, v1alpha1.PoolScalingDownReason, ready}
	}
	return Finding{OK, v1alpha1.PoolAtSizeReason, ready}
}
