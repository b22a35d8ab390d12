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

package fleet

import (
	"cmp"
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Values of the kind label, other than those of pools.
const (
	machineKind = "ScheduledMachine"
	poolKind    = "ScheduledPool"
	sharedKind  = "SharedSchedule"
	gateKind    = "NodeGate"
	clusterKind = "Cluster"
)

// subject holds the labels that identify an object. clusterName is empty if it belongs to no single Cluster.
type subject struct{ kind, namespace, name, clusterName string }

func subjectOf(kind string, o client.Object, clusterName string) subject {
	return subject{kind, o.GetNamespace(), o.GetName(), clusterName}
}

func (s subject) labels(more ...string) []string {
	return append([]string{s.kind, s.namespace, s.name, s.clusterName}, more...)
}

func (s subject) clusterKey() client.ObjectKey {
	return client.ObjectKey{Namespace: s.namespace, Name: s.clusterName}
}

// usage compares the hosts of a ScheduledMachine or a pool with its demand.
type usage struct {
	subject
	*demand
	object                  status.Object
	scheduledPools          []*v1alpha1.ScheduledPool
	existing, ready, wasted int32
	// lateEdge is the direction of a change on which the manager has not acted, or "".
	lateEdge string
	// pausedBy is the object whose pause keeps this one from following its schedule, or nil.
	pausedBy *subject
	// failing is true if the object needs user action or has no Cluster.
	failing bool
	// deletionOverdue is true if a host that a pool has removed still exists after its deadline.
	deletionOverdue bool

	// The remaining fields apply only to pools. Those up to deletionTimeout come from [pool.Progress].
	surplus         int32
	deletingSince   time.Time
	deletionTimeout time.Duration
	deviations
	// readyReplicas is the count for caap5spot_pool_replicas.
	readyReplicas int32
}

func (u *usage) isPool() bool { return u.kind != machineKind }

func (u *usage) missed() int32 { return max(u.due-u.ready, 0) }

// saved counts the hosts that are off because a working schedule turned them off.
func (u *usage) saved() int32 {
	if u.suspended || u.sharedMissing || u.failing || u.pausedBy != nil {
		return 0
	}
	return max(u.baseline-max(u.wanted, u.requested, u.existing), 0)
}

// measure returns the usage of all ScheduledMachines and scheduled pools. It omits an object that cannot be evaluated.
func (c *Collector) measure(ctx context.Context, s *snapshot, known demands) ([]*usage, demands) {
	if s.incomplete {
		return nil, demands{}
	}
	var all []*usage
	var failure error
	current := demands{s.revision, make(map[types.UID]*demand, len(known.byObject))}
	demandOf := func(o client.Object, evaluate func() (*demand, error)) *demand {
		d := known.lookUp(s, o)
		if d == nil {
			var err error
			d, err = evaluate()
			failure = cmp.Or(failure, availability.Ignore(err))
		}
		current.byObject[o.GetUID()] = d
		return d
	}
	evaluator := &pool.Evaluator{Reader: availability.Reader(c.Reader), Now: s.now}
	for i := range s.scheduledMachines {
		sm := &s.scheduledMachines[i]
		if d := demandOf(sm, func() (*demand, error) { return machineDemand(ctx, evaluator.Reader, s, sm) }); d != nil {
			all = append(all, s.machineUsage(sm, d))
		}
	}
	for _, p := range s.pools {
		d := demandOf(p, func() (*demand, error) { return poolDemand(ctx, evaluator, s, p) })
		if d == nil || !d.scheduled {
			continue
		}
		progress, err := p.ReadProgress(ctx, evaluator.Reader)
		if err != nil {
			failure = err
			continue
		}
		if key := (client.ObjectKey{Namespace: p.GetNamespace(), Name: p.ClusterName()}); c.Nodes != nil && s.clusters[key].connection == connectionUp {
			progress.ExcludeUnschedulable(func(node string) (string, bool) { return c.Nodes.WhyUnschedulable(ctx, key, node, d.taints) })
		}
		u := s.poolUsage(p, d, progress)
		u.readyReplicas = readyReplicas(ctx, evaluator.Reader, p, progress)
		all = append(all, u)
	}
	if failure != nil {
		ctrl.Log.WithName("fleet").Error(failure, "Failed to evaluate some objects; their machine time is not counted")
	}
	return all, current
}

// newUsage applies the rules that ScheduledMachines and pools share. No Node of an unreachable Cluster counts as Ready.
func (s *snapshot) newUsage(who subject, o status.Object, d *demand, existing, ready int32) *usage {
	owner := s.clusters[who.clusterKey()]
	if owner.isUnreachable() {
		ready = 0
	}
	return &usage{
		subject: who, demand: d, object: o, existing: existing, ready: ready, pausedBy: s.pausedBy(who, o),
		failing: owner.object == nil || owner.isDeleting() || conditions.IsTrue(o, v1alpha1.StalledCondition),
	}
}

func (s *snapshot) machineUsage(sm *v1alpha1.ScheduledMachine, d *demand) *usage {
	machine, reported := s.machineByOwner[sm.UID], ptr.Deref(sm.Status.Outcome, v1alpha1.Outcome{})
	var existing, ready int32
	var excused bool
	neverHadHost := conditions.GetReason(sm, v1alpha1.MachineReadyCondition) == v1alpha1.DeletionDeferredReason
	switch {
	case machine == nil && reported.UnwantedHosts != nil: // The infrastructure object has outlasted its Machine.
		existing, excused = 1, !reported.UnwantedHosts.Overdue
	case machine == nil, neverHadHost:
	case !machine.DeletionTimestamp.IsZero():
		policy := shutdown.ForMachine(sm.Spec)
		existing, excused = 1, !s.isDeletionOverdue(machine.DeletionTimestamp.Time, *policy.DrainTimeout+policy.VolumeTimeout(machine))
	default:
		graceBegan := s.now.Add(-d.grace)
		existing, excused = 1, d.limit == 0 && (d.stopSince.After(graceBegan) || shutdown.StartOf(sm, machine).Time.After(graceBegan))
		if conditions.IsTrue(machine, clusterv1.MachineReadyCondition) && reported.MissingNodes == nil { // The outcome covers cordons and startup taints.
			ready = 1
		}
	}
	u := s.newUsage(subjectOf(machineKind, sm, sm.Spec.ClusterName), sm, d, existing, ready)
	u.failing = u.failing || neverHadHost
	if !excused {
		u.wasted = max(existing-d.limit, 0)
	}
	switch {
	case sm.Status.ObservedGeneration != sm.Generation, sm.Status.Phase == v1alpha1.PhaseError: // These have their own alerts.
	case existing < d.wanted && reported.WantedNodes == 0:
		u.lateEdge = lateness.Activation
	case u.wasted > 0 && reported.UnwantedHosts == nil:
		u.lateEdge = lateness.Cleanup
	}
	return u
}

func (s *snapshot) poolUsage(p pool.Pool, d *demand, progress pool.Progress) *usage {
	u := s.newUsage(subjectOf(p.Kind(), p, p.ClusterName()), p, d, progress.Hosts, progress.ReadyNodes)
	if isScalingRefused(p) {
		u.failing = true
	} else {
		u.lateEdge = d.pendingEdge
	}
	u.surplus, u.deletingSince, u.deletionTimeout = progress.Surplus, progress.DeletingSince, progress.DeletionTimeout
	u.deletionOverdue = s.isDeletionOverdue(u.deletingSince, u.deletionTimeout)
	for _, name := range d.schedules {
		sp := s.scheduledPoolByName[client.ObjectKey{Namespace: u.namespace, Name: name}]
		if sp == nil { // It was created after the snapshot.
			continue
		}
		u.scheduledPools = append(u.scheduledPools, sp)
		u.pausedBy = cmp.Or(u.pausedBy, s.pausedBy(subjectOf(poolKind, sp, sp.Spec.ClusterName), sp))
		// One failing pool does not cancel the savings of the other pools of a selector.
		u.failing = u.failing || conditions.IsTrue(sp, v1alpha1.StalledCondition) && ptr.Deref(sp.Status.Pools, 0) <= 1
		u.deletionOverdue = u.deletionOverdue || progress.DeletingSince.IsZero() && isOverdue(sp.Status.Outcome, v1alpha1.HostNotDeletedReason)
	}
	// Hosts above the replicas belong to a rollout or are being removed.
	unexcused := p.Replicas()
	if u.deletionOverdue || u.pausedBy != nil {
		unexcused += progress.Surplus
	}
	u.wasted = max(min(u.existing, unexcused)-d.limit, 0)
	return u
}

func (s *snapshot) isDeletionOverdue(since time.Time, timeout time.Duration) bool {
	return !since.IsZero() && s.now.Sub(since) >= timeout+outcome.ProgressDeadline
}

// isScalingRefused reports whether the manager has found that it cannot scale the pool.
func isScalingRefused(p status.Object) bool {
	return status.NeedsUserAction(conditions.GetReason(p, pool.ReplicasScheduledCondition))
}

func isOverdue(o *v1alpha1.Outcome, reason string) bool {
	return slices.ContainsFunc(outcome.Findings(o), func(f outcome.Finding) bool { return f.Overdue && f.Reason == reason })
}
