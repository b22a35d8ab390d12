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

// Package targets finds the pools or the ScheduledMachine that a Booking applies to, and what outranks it there. The
// Booking controller and the kubectl plugin both use it.
package targets

import (
	"context"
	"fmt"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Target is a booked pool or ScheduledMachine.
type Target struct {
	// Pool and Decision are set for a pool, and Machine for a ScheduledMachine.
	Pool     pool.Pool
	Decision sizing.Decision
	Machine  *v1alpha1.ScheduledMachine
	// Suspension explains why the target does not follow its booked schedules at any time. It is usually nil.
	Suspension *sizing.Obstacle

	// plans holds the booked schedules, and invalidPlans those that would be booked if they were valid.
	plans, invalidPlans []*schedule.Plan
}

// String names the target for messages.
func (t *Target) String() string {
	if t.Machine != nil {
		return "ScheduledMachine " + t.Machine.Name
	}
	return t.Pool.String()
}

// Plans returns the booked schedules that can be evaluated.
func (t *Target) Plans() []*schedule.Plan { return t.plans }

// SelectedPlans returns the schedules that the Booking names, including those that are invalid.
func (t *Target) SelectedPlans() []*schedule.Plan { return slices.Concat(t.plans, t.invalidPlans) }

// ObstacleAt returns what outranks a Booking at a time within its period, or nil.
func (t *Target) ObstacleAt(at time.Time) *sizing.Obstacle {
	isActive := slices.ContainsFunc(t.plans, func(p *schedule.Plan) bool { return p.Active(at) })
	if t.Suspension != nil || isActive {
		return t.Suspension
	}
	return obstacleOf(t.plans[0].At(at))
}

func obstacleOf(state schedule.State) *sizing.Obstacle {
	return &sizing.Obstacle{Reason: state.Reason, Message: state.Message}
}

// Selection is the part of a Booking's spec that chooses its targets within the Cluster.
type Selection struct{ ScheduledPool, ScheduledMachine string }

// SelectionOf returns the selection of a Booking.
func SelectionOf(b *v1alpha1.Booking) Selection {
	return Selection{ScheduledPool: b.Spec.ScheduledPool, ScheduledMachine: b.Spec.ScheduledMachine}
}

// Result holds the targets of a Booking. If there are none, Mismatch names the field to correct.
type Result struct {
	Cluster  *clusterv1.Cluster
	Targets  []*Target
	Mismatch *sizing.Obstacle
	// ShrinksInWindow is true if the Mismatch is a named schedule that removes Nodes, but that no Booking can hold up.
	ShrinksInWindow bool
}

// Names lists the targets for messages.
func (r Result) Names() string {
	return status.JoinTruncated(lists.Map(r.Targets, (*Target).String))
}

// IsUnscheduled reports whether a Booking names no schedule, and its Cluster has none that it could extend. That is no
// mistake, because a CI job books every Cluster in the same way.
func (r Result) IsUnscheduled(b *v1alpha1.Booking) bool {
	matchesNothing := r.Mismatch != nil && r.Mismatch.Reason == v1alpha1.BookingNothingMatchesReason
	return matchesNothing && SelectionOf(b) == Selection{}
}

func mismatch(reason, format string, args ...any) Result {
	return Result{Mismatch: &sizing.Obstacle{Reason: reason, Message: fmt.Sprintf(format, args...)}}
}

// Find returns the targets of a Booking. Their schedules have the Bookings that the evaluator reads.
func Find(ctx context.Context, evaluator *schedules.Evaluator, b *v1alpha1.Booking) (Result, error) {
	cluster, err := inputs.ReadCluster(ctx, evaluator.Reader, b.Namespace, b.Spec.ClusterName)
	switch {
	case err != nil:
		return Result{}, err
	case cluster == nil:
		return mismatch(v1alpha1.ClusterNotFoundReason, "spec.clusterName: there is no Cluster %s in namespace %s: check the name and the namespace",
			b.Spec.ClusterName, b.Namespace), nil
	case !cluster.DeletionTimestamp.IsZero():
		return mismatch(v1alpha1.ClusterDeletingReason, "Cluster %s is being deleted", cluster.Name), nil
	case b.Spec.ScheduledMachine != "":
		return findMachine(ctx, evaluator, cluster, b.Spec.ScheduledMachine)
	default:
		return findPools(ctx, evaluator, cluster, b.Spec)
	}
}

func findMachine(ctx context.Context, evaluator *schedules.Evaluator, cluster *clusterv1.Cluster, name string) (Result, error) {
	sm := &v1alpha1.ScheduledMachine{}
	err := evaluator.Reader.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: name}, sm)
	if client.IgnoreNotFound(err) != nil {
		return Result{}, fmt.Errorf("reading ScheduledMachine %s: %w", name, err)
	}
	if sm.Spec.ClusterName != cluster.Name {
		return mismatch(v1alpha1.BookingNothingMatchesReason,
			"spec.scheduledMachine: Cluster %s has no ScheduledMachine %s: list them with `kubectl get scheduledmachines`", cluster.Name, name), nil
	}

	objects, err := inputs.Read(ctx, evaluator.Reader, sm)
	if err != nil {
		return Result{}, err
	}

	plan, _ := objects.Plan() // The state reports an invalid spec.
	state := plan.At(evaluator.Now)

	target := &Target{Machine: sm, plans: []*schedule.Plan{plan}}
	switch {
	case annotations.IsPaused(cluster, sm):
		target.Suspension = &sizing.Obstacle{Reason: sizing.SchedulePausedReason, Message: pause.Cause(cluster, "ScheduledMachine", sm)}
	case !schedule.IsScheduleReason(state.Reason) && !plan.LacksOnlyExceptions():
		target.Suspension = obstacleOf(state)
	}
	return Result{Cluster: cluster, Targets: []*Target{target}}, nil
}

func findPools(ctx context.Context, evaluator *schedules.Evaluator, cluster *clusterv1.Cluster, spec v1alpha1.BookingSpec) (Result, error) {
	pools, err := schedules.OfCluster(ctx, evaluator.Reader, client.ObjectKeyFromObject(cluster))
	if err != nil {
		return Result{}, err
	}

	var enabled, disabled []*Target
	var schedules []sizing.Source
	for _, p := range pools {
		if !p.GetDeletionTimestamp().IsZero() {
			continue
		}
		decision, err := evaluator.Decide(ctx, p)
		if err != nil {
			return Result{}, err
		}
		schedules = append(schedules, decision.Schedules()...)
		target := poolTarget(p, cluster, decision, spec)
		switch {
		case target == nil:
		case target.Suspension != nil && target.Suspension.Reason == v1alpha1.DisabledReason:
			disabled = append(disabled, target)
		default:
			enabled = append(enabled, target)
		}
	}
	switch {
	case len(enabled) > 0: // A pool whose schedule is disabled is like a pool without one.
		return Result{Cluster: cluster, Targets: enabled}, nil
	case len(disabled) > 0:
		return Result{Cluster: cluster, Targets: disabled}, nil
	default:
		return explainNoPools(spec, schedules), nil
	}
}

// poolTarget returns nil if the Booking applies to no schedule of the pool.
func poolTarget(p pool.Pool, cluster *clusterv1.Cluster, decision sizing.Decision, spec v1alpha1.BookingSpec) *Target {
	target := &Target{Pool: p, Decision: decision, Suspension: p.ObstacleTo(decision, cluster)}
	for _, s := range decision.Target.Sources {
		if s.IsBookedBy(spec) {
			target.plans = append(target.plans, s.Plan())
		}
	}

	for _, s := range decision.Schedules() {
		switch {
		case !s.IsBookedBy(spec) || s.Problem == "" || s.Plan() == nil:
		case s.LacksOnlyExceptions(): // Its problem ends when the Booking begins.
			target.plans = append(target.plans, s.Plan())
			if target.Suspension != nil && target.Suspension.Message == s.Problem {
				target.Suspension = nil
			}
		default:
			target.invalidPlans = append(target.invalidPlans, s.Plan())
		}
	}

	if len(target.plans) > 0 {
		return target
	}

	for _, s := range decision.Schedules() {
		switch {
		case !s.IsBookedBy(spec):
		case s.Problem != "":
			target.Suspension = &sizing.Obstacle{Reason: sizing.InvalidScheduleReason, Message: s.Problem}
			return target
		case s.IsDisabled():
			target.Suspension = &sizing.Obstacle{Reason: v1alpha1.DisabledReason, Message: s.String() + " is disabled, so a Booking does not change the pool"}
			return target
		}
	}
	return nil
}

// explainNoPools explains why a Booking applies to none of the schedules of its Cluster's pools.
func explainNoPools(spec v1alpha1.BookingSpec, schedules []sizing.Source) Result {
	const reason = v1alpha1.BookingNothingMatchesReason
	named := slices.IndexFunc(schedules, func(s sizing.Source) bool { return s.Name == spec.ScheduledPool })
	switch {
	case spec.ScheduledPool == "":
		return mismatch(reason, "no schedule scales the pools of Cluster %s down, so the Booking changes nothing. "+
			"To book a peak or a ScheduledMachine, name it in spec.scheduledPool or spec.scheduledMachine, or with --schedule", spec.ClusterName)
	case named < 0:
		return mismatch(reason, "spec.scheduledPool: no pool of Cluster %s has a ScheduledPool %s: list them with `kubectl 5spot status -o wide`",
			spec.ClusterName, spec.ScheduledPool)
	case schedules[named].ShrinksInWindow():
		result := mismatch(reason, "spec.scheduledPool: %s is smaller inside its windows than outside, so a Booking would remove Nodes: book another schedule", schedules[named])
		result.ShrinksInWindow = true
		return result
	default:
		return mismatch(reason, "spec.scheduledPool: %s has no effect while another schedule has both inside and outside: book that schedule", schedules[named])
	}
}
