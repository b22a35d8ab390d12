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

package pause

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// unpauseEffect is what the schedules do to a ScheduledMachine or a pool when a pause ends.
type unpauseEffect struct {
	namespace, message string
	// machines is the number of Machines that are started. It is negative if Machines are removed.
	machines int32
	// staysPaused is true for a pool that has a further pause.
	staysPaused bool
}

// predictUnpause returns an effect for each ScheduledMachine and pool that changes when the given objects are unpaused, or
// that still cannot follow its schedules. c must support the index of [pool.Indexed].
func predictUnpause(ctx context.Context, c client.Reader, ending []*pausable, now time.Time) ([]unpauseEffect, error) {
	evaluator := &schedules.Evaluator{Reader: pool.Indexed(c), Now: now}
	var effects []unpauseEffect
	// ownPools precede matchedPools, so that the unpaused copy counts if a pool is in both.
	var ownPools, matchedPools []pool.Pool
	for _, p := range ending {
		switch o := withoutPause(p.object).(type) {
		case *v1alpha1.ScheduledMachine:
			objects, err := inputs.Read(ctx, evaluator.Reader, o)
			if err != nil {
				return nil, err
			}
			running, terminating := readMachine(ctx, c, o)
			effects = append(effects, predictMachine(objects, running, now), predictOverdueDrain(objects, terminating, now))
		case *v1alpha1.ScheduledPool:
			matched, err := addSchedule(ctx, evaluator, o)
			if err != nil {
				return nil, err
			}
			matchedPools = append(matchedPools, matched...)
		default:
			ownPools = append(ownPools, pool.Of(o))
		}
	}

	seen := sets.New[selection.Ref]()
	for _, p := range slices.Concat(ownPools, matchedPools) {
		if seen.Has(selection.PoolRef(p)) {
			continue
		}
		seen.Insert(selection.PoolRef(p))
		effect, err := predictPool(ctx, evaluator, p)
		if err != nil {
			return nil, err
		}
		effects = append(effects, effect)
		if !effect.staysPaused {
			effects = append(effects, predictOverdueDrains(ctx, evaluator.Reader, p, now)...)
		}
	}
	return slices.DeleteFunc(effects, func(e unpauseEffect) bool { return e.message == "" }), nil
}

// addSchedule makes the evaluator use a ScheduledPool in place of the stored one, and returns its pools.
func addSchedule(ctx context.Context, evaluator *schedules.Evaluator, sp *v1alpha1.ScheduledPool) ([]pool.Pool, error) {
	objects, err := inputs.ReadPool(ctx, evaluator.Reader, sp)
	if err != nil {
		return nil, err
	}
	plan, errs := objects.Plan()
	evaluator.Add(objects, plan, errs)
	return schedules.List(ctx, evaluator.Reader, sp)
}

// readMachine returns the Machine of a ScheduledMachine, if it has one. The status may not show that, because it is not
// updated during a pause. If the Machine cannot be read, an empty one stands for that of the status.
func readMachine(ctx context.Context, c client.Reader, sm *v1alpha1.ScheduledMachine) (running, terminating *clusterv1.Machine) {
	machine := &clusterv1.Machine{}
	err := c.Get(ctx, client.ObjectKeyFromObject(sm), machine)
	exists := err == nil && (sm.Status.MachineRef != nil || metav1.IsControlledBy(machine, sm))
	isUnreadable := client.IgnoreNotFound(err) != nil
	switch {
	case exists && !machine.DeletionTimestamp.IsZero():
		return nil, machine
	case exists || (isUnreadable && sm.Status.MachineRef != nil):
		return machine, nil
	default:
		return nil, nil
	}
}

// uncancelledGracePeriod applies if the manager was down during the pause.
const uncancelledGracePeriod = " (the manager has not cancelled the grace period from before the pause, so it may be over)"

// describeGracePeriod returns how long a Machine that should stop still runs.
func describeGracePeriod(sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine, wants schedule.Wants) string {
	period := shutdown.ForMachine(sm.Spec).GracePeriod
	switch {
	case wants != schedule.Off || period == 0:
		return ", without a grace period"
	case shutdown.HasBegun(sm, machine):
		return uncancelledGracePeriod
	default:
		return fmt.Sprintf(", with a grace period of %s", period)
	}
}

// predictMachine returns an effect without a message if nothing changes.
func predictMachine(objects inputs.Objects, machine *clusterv1.Machine, now time.Time) unpauseEffect {
	sm := objects.ScheduledMachine
	plan, _ := objects.Plan() // The state reports an invalid spec.
	state := plan.At(now)
	effect := func(machines int32, text string) unpauseEffect {
		message := fmt.Sprintf("ScheduledMachine %s of Cluster %s %s", sm.Name, sm.Spec.ClusterName, text)
		return unpauseEffect{namespace: sm.Namespace, message: message, machines: machines}
	}
	switch {
	case isPaused(objects.Cluster):
		return effect(0, "stays as it is: Cluster "+sm.Spec.ClusterName+" is paused")
	case machine != nil && state.Wants.Leaving():
		return effect(-1, "loses its Machine"+describeGracePeriod(sm, machine, state.Wants)+": "+state.Message)
	case machine == nil && state.Wants == schedule.On:
		return effect(1, "gets a Machine: "+state.Message)
	default:
		return unpauseEffect{}
	}
}

func isPaused(cluster *clusterv1.Cluster) bool {
	return cluster != nil && ptr.Deref(cluster.Spec.Paused, false)
}

// predictPool returns an effect without a message if the pool has its scheduled size.
func predictPool(ctx context.Context, evaluator *schedules.Evaluator, p pool.Pool) (unpauseEffect, error) {
	d, err := evaluator.Decide(ctx, p)
	if err != nil {
		return unpauseEffect{}, err
	}

	cluster, err := inputs.ReadCluster(ctx, evaluator.Reader, p.GetNamespace(), p.ClusterName())
	if err != nil {
		return unpauseEffect{}, err
	}

	d.Obstacle = p.ObstacleTo(d, cluster)
	change := forecast.NewPoolChange(p, cluster, d)
	if d.Obstacle == nil && equality.Semantic.DeepEqual(change.Current, change.Resulting) {
		return unpauseEffect{}, nil
	}

	effect := unpauseEffect{namespace: p.GetNamespace(), message: change.String(), machines: *change.Resulting.Replicas - *change.Current.Replicas}
	effect.staysPaused = change.Paused
	if effect.machines < 0 && len(p.State().GraceStarts()) > 0 {
		effect.message += uncancelledGracePeriod
	}
	return effect, nil
}

// overdueLosses describes what a Machine loses when an overdue step of its deletion is ended.
var overdueLosses = map[handover.Wait]string{
	handover.PodsOverdue:    "its drain has timed out, so its remaining Pods stop with the host",
	handover.VolumesOverdue: "the wait for its volumes has timed out, so they may still be attached",
}

// predictOverdueDrain returns an effect without a message unless the terminating Machine of a ScheduledMachine has
// exceeded a timeout in the spec or an override. The manager copies these timeouts to the Machine when the pause ends.
func predictOverdueDrain(objects inputs.Objects, terminating *clusterv1.Machine, now time.Time) unpauseEffect {
	if terminating == nil || isPaused(objects.Cluster) {
		return unpauseEffect{}
	}

	sm := objects.ScheduledMachine
	spec := sm.Spec
	spec.NodeDrainTimeout = cmp.Or(schedule.OverrideInEffect(now, objects.Override, objects.SharedOverride).NodeDrainTimeout, spec.NodeDrainTimeout)
	terminating.Spec.Deletion = shutdown.TimeoutsOf(spec).SetOn(terminating.Spec.Deletion)
	wait, _ := handover.WaitOf(shutdown.ForMachine(spec), terminating, now)
	if overdueLosses[wait] == "" {
		return unpauseEffect{}
	}

	message := fmt.Sprintf("ScheduledMachine %s of Cluster %s loses its Machine: %s", sm.Name, sm.Spec.ClusterName, overdueLosses[wait])
	return unpauseEffect{namespace: sm.Namespace, message: message, machines: -1}
}

// predictOverdueDrains returns an effect for each Machine whose drain or wait for volumes has timed out during the pause.
// The manager ends those at once.
func predictOverdueDrains(ctx context.Context, c client.Reader, p pool.Pool, now time.Time) []unpauseEffect {
	state := p.State()
	machines, err := p.Machines(ctx, c)
	if err != nil && state.ScaleDown != nil { // The other effects do not need Machines.
		return []unpauseEffect{{namespace: p.GetNamespace(), message: fmt.Sprintf("%s may have an overdue drain, which would end at once: %v", p, err)}}
	}

	var effects []unpauseEffect
	for _, m := range state.ScaledAway(machines) {
		wait, _ := handover.WaitOf(state.DrainLimitOf(m).Policy(), m, now)
		if loss := overdueLosses[wait]; loss != "" {
			message := fmt.Sprintf("%s of Cluster %s loses Machine %s: %s", p, p.ClusterName(), m.Name, loss)
			effects = append(effects, unpauseEffect{namespace: p.GetNamespace(), message: message, machines: -1})
		}
	}
	return effects
}
