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
	"context"
	"math"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// maxDemandAge limits how long a demand is reused. It covers inputs that are not part of the snapshot's revision,
// such as a learned lead time.
const maxDemandAge = 5 * time.Minute

// demand is what the current schedules ask of a ScheduledMachine or a pool.
type demand struct {
	// scheduled is false for a pool without schedules.
	scheduled bool
	// due excludes the wanted Nodes of an early start. requested includes the replicas above the scheduled minimum.
	wanted, due, requested, baseline int32
	// limit is the number of hosts that the schedules allow.
	limit int32
	// suspended is true if no schedule is in effect, for example because it is disabled or invalid, or its host was reclaimed.
	suspended bool
	// sharedMissing is true if a referenced SharedSchedule does not exist, even while an override is in effect.
	sharedMissing bool
	// nextSize is nil if no change of size is in sight.
	nextSize *sizeChange

	// stopSince is when the schedule of a ScheduledMachine became inactive, and grace is its grace period.
	stopSince time.Time
	grace     time.Duration

	// The fields up to cleanup apply only to pools. schedules names their enabled ScheduledPools.
	schedules           []string
	excess, undrained   int32
	excessMessage       string
	pendingEdge         string
	activation, cleanup time.Time

	// The demand is valid for this version of the object and of its Cluster's Bookings, from one time until another.
	bookingRevision uint64
	version         string
	from, until     time.Time
}

// noLimit is the limit while any number of hosts may run.
const noLimit = math.MaxInt32

// demands holds the demands of one sample for the next, because evaluating schedules is most of a sample's cost.
type demands struct {
	revision uint64
	byObject map[types.UID]*demand
}

// lookUp returns the object's demand if it is still valid, or nil.
func (all demands) lookUp(s *snapshot, o client.Object) *demand {
	d := all.byObject[o.GetUID()]
	if d == nil || all.revision != s.revision || d.version != o.GetResourceVersion() || s.Now.Before(d.from) || !s.Now.Before(d.until) {
		return nil
	}
	return d
}

func newDemand(o client.Object, now time.Time, changes ...time.Time) *demand {
	return &demand{limit: noLimit, version: o.GetResourceVersion(), from: now, until: instants.Next(now, append(changes, now.Add(maxDemandAge))...)}
}

func machineDemand(ctx context.Context, c client.Reader, s *snapshot, sm *v1alpha1.ScheduledMachine) (*demand, error) {
	objects, err := inputs.Read(ctx, c, sm)
	if err != nil {
		return nil, err
	}

	objects.Machine = s.machineByOwner[sm.UID]
	plan, _ := objects.Plan() // The state reflects an invalid spec.
	state := plan.At(s.Now)
	d := newDemand(sm, s.Now, state.Until, state.Opens)
	d.scheduled = true
	d.baseline = 1
	d.suspended = state.Wants == schedule.Keep
	d.sharedMissing = state.Missing != ""
	d.nextSize = nextChangeOfMachine(state)
	switch state.Wants {
	case schedule.On, schedule.Keep:
		if state.Wants == schedule.On || (plan.Active(s.Now) && state.Reason != v1alpha1.ClusterNotFoundReason) {
			d.wanted = 1
		}
	case schedule.Off:
		d.limit = 0
		d.stopSince = state.Since
		d.grace = shutdown.ForMachine(sm.Spec).GracePeriod
	case schedule.Gone:
		d.limit = 0
		d.suspended = true
	}

	if state.Opens.IsZero() {
		d.due = d.wanted
	}
	return d, nil
}

func poolDemand(ctx context.Context, evaluator *schedules.Evaluator, s *snapshot, p pool.Pool) (*demand, error) {
	decision, err := evaluator.Decide(ctx, p)
	if err != nil {
		return nil, err
	}

	d, owner := newDemand(p, s.Now, decision.Until()), s.clusters[client.ObjectKey{Namespace: p.GetNamespace(), Name: p.ClusterName()}]
	d.scheduled = len(decision.Schedules()) > 0 || conditions.Has(p, pool.ReplicasScheduledCondition)
	d.baseline = decision.Baseline().Hosts
	d.requested = max(decision.Replicas, p.Replicas())
	d.suspended = true
	if owner.object == nil || owner.isDeleting() || !p.GetDeletionTimestamp().IsZero() {
		return d, nil
	}

	for _, source := range decision.Schedules() {
		d.sharedMissing = d.sharedMissing || source.State.Missing != ""
		d.until = instants.Next(s.Now, d.until, source.State.Opens)
		if source.Name != "" && !source.IsDisabled() {
			d.schedules = append(d.schedules, source.Name)
		}
	}

	if len(decision.Target.Sources) == 0 {
		return d, nil
	}

	d.suspended = decision.Obstacle != nil && decision.Obstacle.Reason != sizing.SchedulePausedReason
	d.wanted = decision.WantedNodes()
	d.due = decision.DueNodes()
	d.excess = decision.Excess()
	d.undrained = decision.UndrainedReplicas()
	d.pendingEdge = decision.PendingEdge()
	d.excessMessage = ownership.DescribeExcess(p, decision)
	d.activation, d.cleanup = decision.Edges()
	d.nextSize = nextChangeOfPool(decision, p, owner.object)
	if !d.suspended && !decision.AllowsSurplus() {
		d.limit = decision.Limit()
	}
	return d, nil
}
