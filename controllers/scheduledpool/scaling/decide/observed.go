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

package decide

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// Observed holds all inputs of a decision. The Machines are shared with the cache.
type Observed struct {
	Cluster  *clusterv1.Cluster
	Pool     pool.Pool
	Machines []clusterv1.Machine
	Sources  []sizing.Source
	Now      time.Time
	// CachedNode returns a Node of the workload cluster if it is known.
	CachedNode func(name string) (node *corev1.Node, known bool)
	// DrainOwners is only needed during a scale-down.
	DrainOwners scaledown.Owners

	// The remaining fields are derived from the ones above. scheduled is the decision without regard to other
	// owners of the size and to idle Machines, and target is its Target.
	Current   sizing.State
	Scheduled sizing.Decision
	Target    sizing.Target
	Topology  *ownership.TopologyEntry
	Owners    ownership.Owners

	// ManagerDrains is true if the manager drains the surplus Nodes before the scale-down. A MachinePool then only waits,
	// until Cluster API has found its Nodes.
	ManagerDrains bool
	// SkipsInterruptedDrains is true if Cluster API does not continue the [Observed.InterruptedDrains].
	SkipsInterruptedDrains bool
	// TakeOverPolicyMissing is true if the pool should be taken over, but the admission policy has no effect on it.
	TakeOverPolicyMissing bool
	// Rejection is the error with which the API server would reject the pool's own size. Only the conditions depend on it.
	Rejection string
}

// Observe derives the remaining inputs, and decides the size without regard to other owners.
func Observe(cluster *clusterv1.Cluster, p pool.Pool, machines []clusterv1.Machine, in sizing.Input) *Observed {
	o := &Observed{Cluster: cluster, Pool: p, Machines: machines, Sources: in.Sources, Now: in.Now, Current: in.State, Topology: ownership.TopologyOf(cluster, p)}
	if len(in.Sources) > 0 || p.WasScheduled() { // Most pools have no schedule, and parsing managedFields is slow.
		o.Owners = ownership.Of(p)
	}
	o.ManagerDrains = in.ManagerDrains
	in.Paused = pause.Of(p) != nil
	in.Reset = o.wasResetToDefault()
	o.Scheduled = sizing.Decide(in)
	o.Target = o.Scheduled.Target
	return o
}

// Claims returns what is known about the other owners of the size.
func (o *Observed) Claims() ownership.Claims {
	return ownership.Claims{
		Cluster: o.Cluster, Pool: o.Pool, Target: o.Target, Topology: o.Topology, Owners: o.Owners,
		TakenOver: o.isTakenOver(), TakeOverPolicyMissing: o.TakeOverPolicyMissing,
	}
}

// IsScheduled stays true while a schedule is invalid or being renamed, so that the conditions about a failure outlast that.
// A user deletes them by disabling the schedules.
func (o *Observed) IsScheduled() bool {
	return !o.Scheduled.IsSwitchedOff() && (len(o.Target.Sources) > 0 || o.Pool.WasScheduled())
}

// hasUnownedReplicas reports whether spec.replicas has no field manager on a pool whose default size is 1.
// Scaling to 0 through the scale subresource has this effect, and later scaling then records no owner either.
// The controller claims the field, so that it can tell such scaling from a reset to the default.
//
// A pool without any managedFields does not count: the API server drops them from objects near the size limit.
func (o *Observed) hasUnownedReplicas() bool {
	return len(o.Owners) > 0 && len(o.Owners.OfReplicas()) == 0 && !o.Current.Bounds.Exist()
}

// wasResetToDefault reports whether the last owner of replicas stopped applying the field, so that Cluster
// API's webhook defaulted it to 1.
func (o *Observed) wasResetToDefault() bool {
	if o.Current.TakenOver { // The admission policy prevents this.
		return false
	}
	return o.Current.Replicas == 1 && o.hasUnownedReplicas() && o.Owners.OthersAppliedLast()
}

// DescribeTarget returns the first sentence of the ReplicasScheduled condition.
func (o *Observed) DescribeTarget() string {
	text := "Scheduled replicas: " + o.Scheduled.Wanted.String()
	switch {
	case o.Scheduled.IsAwake && o.Target.Hibernates:
		text = "Not hibernating"
	case o.Scheduled.IsAwake:
		text = "The pool keeps its own size"
	}

	if o.Target.HasScheduledPool() {
		text += " (" + o.Target.Deciding.String() + ")"
	}
	return text
}

// wantsTakeOver reports whether the pool should be taken over. It stays so until its schedules are valid and have
// settled, so that renaming a ScheduledPool does not wake it.
func (o *Observed) wantsTakeOver() bool {
	if ownership.HasExternalAutoscaler(o.Pool) {
		return false
	}
	undecided := o.Scheduled.IsSettling() || o.Scheduled.Obstacle != nil || len(o.Target.Sources) == 0
	return o.Scheduled.TakesOver() || (o.Current.TakenOver && undecided)
}

func (o *Observed) isTakenOver() bool { return o.wantsTakeOver() && !o.TakeOverPolicyMissing }

// DependsOnPolicy reports whether the decision differs with and without the policy.
func (o *Observed) DependsOnPolicy() bool {
	hasSchedule := len(o.Target.Sources) > 0 || o.Scheduled.Obstacle != nil
	return o.wantsTakeOver() && hasSchedule && !o.Scheduled.IsPaused()
}

// ownsFields reports whether the manager is among the pool's field managers. The next write through the policy ends that.
func (o *Observed) ownsFields() bool {
	return o.Owners.Has(ownership.FieldManager) || o.Owners.Has(ownership.TakeOverManager)
}
