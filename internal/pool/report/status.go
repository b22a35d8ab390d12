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
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// ComputeStatus stores the status for the given time in the observed ScheduledPool. The result requeues at the
// next time at which the status can change without an event.
func ComputeStatus(seen Observation, now time.Time) ctrl.Result {
	state, sp := &seen.state, seen.ScheduledPool
	before := sp.Status
	controlled := seen.pools
	if state.Reason == v1alpha1.DisabledReason {
		state.Message = "The schedule is disabled, so this ScheduledPool does not control the size of any pool"
		controlled = nil
	}

	seen.stopping.withhold(seen.pools, now)
	measure(controlled, now)
	desired, ready, measured := totals(seen.pools)
	listed, omitted := listPools(seen, now)
	sp.Status = v1alpha1.ScheduledPoolStatus{
		Conditions: before.Conditions, LastStarts: before.LastStarts, ObservedGeneration: sp.Generation,
		Pools: new(int32(len(seen.pools))), PoolStatuses: listed, OmittedPools: int32(len(omitted)), OmittedPoolGroups: groupPools(omitted),
		DesiredReplicas: &desired, ReadyNodes: &ready, Outcome: measured, LastMatchedCluster: seen.lastCluster, Override: seen.activeOverride(now),
	}

	sp.Status.KnownHosts = hostsThatFit(before.KnownHosts, sp.Status.OmittedPoolGroups)
	setScheduleStatus(sp, seen.plan, *state, now)
	if len(controlled) > 0 {
		setNextSize(&sp.Status, listed, omitted)
	}

	tainted := taintedCondition(seen)
	setTaintConditions(sp, tainted)
	status.Set(sp, withControlPlanes(withTaints(readyCondition(seen), tainted), seen))
	setRiskCondition(sp, controlled)
	setLeftBehindCondition(sp, controlled)
	setPoolsReportedCondition(sp, len(seen.pools))
	status.SetOrDelete(sp, v1alpha1.ExceptionsCurrentCondition, seen.coverage)
	if sp.Spec.StartEarly == v1alpha1.StartEarlyAuto {
		recordStart(before, sp, now)
		adoptSlowestStarts(sp, seen.pools)
	}

	result := ctrl.Result{RequeueAfter: requeue.After(now, seen.nextChange(now))}
	if seen.clustersDeleted && len(seen.errs) == 0 {
		conditions.Delete(sp, v1alpha1.StalledCondition)
		return result
	}
	return status.SetStalled(sp, result)
}

// nextChange returns the next transition, deadline, start of a window after an early start, or end of an override.
func (o Observation) nextChange(now time.Time) time.Time {
	times := append(o.waits.deadlines(), o.state.Until, o.state.Opens, o.coverageChanges)
	for _, override := range []*v1alpha1.ScheduleOverride{o.Override, o.SharedOverride} {
		if override != nil {
			times = append(times, override.Spec.Until.Time)
		}
	}

	for i := range o.pools {
		times = append(times, o.pools[i].decision.Until(), outcome.NextDeadline(o.pools[i].measured))
		if o.pools[i].unsearched {
			times = append(times, now.Add(searchRetry))
		}
		if o.pools[i].awaitsTaints {
			times = append(times, now.Add(taintsRetry))
		}
	}
	return instants.Next(now, times...)
}

// activeOverride returns status.override.
func (o Observation) activeOverride(now time.Time) *v1alpha1.ActiveOverride {
	if !schedule.Overridden(o.state.Reason) {
		return nil
	}
	return schedule.ActiveOverride(now, o.Override, o.SharedOverride)
}

// setScheduleStatus sets the ScheduleActive condition and the fields that describe the schedule.
func setScheduleStatus(sp *v1alpha1.ScheduledPool, plan *schedule.Plan, state schedule.State, now time.Time) {
	active := metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionFalse, Reason: state.Reason, Message: state.Message}
	if state.Wants == schedule.On {
		active.Status = metav1.ConditionTrue
	}
	status.Set(sp, active)
	if st := &sp.Status; state.Wants != schedule.Keep {
		activation, cleanup := plan.Edges(now)
		st.NextActivation = metav1.NewTime(activation)
		st.NextCleanup = metav1.NewTime(cleanup)
		st.NextChange = metav1.NewTime(state.Until)
		st.InSchedule = new(state.Wants == schedule.On)
	}
}

// setRiskCondition summarizes the most serious ScheduleAtRisk conditions of the pools.
func setRiskCondition(sp *v1alpha1.ScheduledPool, all []observedPool) {
	const atRisk = pool.ScheduleAtRiskCondition
	var worst health.Finding
	for i := range all {
		worst.Raise(all[i].Risk())
	}

	if worst.Reason == "" {
		conditions.Delete(sp, atRisk)
		return
	}

	message := describePools(all, func(p observedPool) string {
		if p.Risk().Health < worst.Health {
			return ""
		}
		return p.Risk().Message
	})
	status.Set(sp, metav1.Condition{Type: atRisk, Status: metav1.ConditionTrue, Reason: worst.Reason, Message: message})
}

// recordStart measures the time from the activation of the schedule until all wanted Nodes are Ready. The
// result enters status.lastStarts only when the schedule becomes inactive. Before that, a new lead time would
// move the start of the current window, and the pools would be scaled again.
func recordStart(before v1alpha1.ScheduledPoolStatus, sp *v1alpha1.ScheduledPool, now time.Time) {
	st, current := &sp.Status, before.CurrentStart.DeepCopy()
	waiting := hasMissingNodes(st.Outcome) || conditions.GetReason(sp, v1alpha1.ReadyCondition) == v1alpha1.PoolScalingPendingReason
	timestamp := metav1.NewTime(now.Truncate(time.Second))
	switch {
	case st.InSchedule == nil:
		current = nil
	case !*st.InSchedule:
		if current != nil && !current.Ready.IsZero() {
			st.LastStarts = inputs.AppendStart(st.LastStarts, v1alpha1.MachineStart{Created: current.Started, Ready: current.Ready})
		}
		current = nil
	case waiting && !ptr.Deref(before.InSchedule, true):
		current = &v1alpha1.PoolStart{Started: timestamp}
	case waiting || current == nil || !current.Ready.IsZero():
	case outcome.ReadyNodes(st.Outcome) > outcome.ReadyNodes(before.Outcome) && hasMissingNodes(before.Outcome):
		current.Ready = timestamp
	default: // The wait ended without a new Node.
		current = nil
	}
	st.CurrentStart = current
}

func hasMissingNodes(o *v1alpha1.Outcome) bool { return o != nil && o.MissingNodes != nil }

// EmitEvents emits an Event for an override, an announced change or an excess, and a Warning when a problem begins. Cluster API's
// messages change often, so a new message alone is not a new problem.
func EmitEvents(before, sp *v1alpha1.ScheduledPool, emit status.EmitFunc) {
	if active := conditions.Get(sp, v1alpha1.ScheduleActiveCondition); schedule.Overridden(active.Reason) {
		emit(corev1.EventTypeNormal, v1alpha1.OverriddenEvent, active.Message)
	}

	ready := conditions.Get(sp, v1alpha1.ReadyCondition)
	stalls := ready.Reason == conditions.GetReason(sp, v1alpha1.StalledCondition)
	isProblem := stalls || ready.Reason == v1alpha1.PoolScalingBlockedReason || ready.Reason == pool.NotWatchedReason
	if isProblem && ready.Reason != conditions.GetReason(before, v1alpha1.ReadyCondition) {
		emit(corev1.EventTypeWarning, ready.Reason, ready.Message)
	}
	if ready.Reason == v1alpha1.PoolSettlingReason || ready.Reason == v1alpha1.PoolAboveSizeReason {
		emit(corev1.EventTypeNormal, ready.Reason, ready.Message)
	}
	if tainted := conditions.Get(sp, v1alpha1.NodeTaintedCondition); tainted != nil && tainted.Reason == v1alpha1.PoolSettlingReason {
		emit(corev1.EventTypeNormal, tainted.Reason, tainted.Message)
	}

	for _, fault := range []string{pool.ScheduleAtRiskCondition, v1alpha1.NodeLeftBehindCondition, pool.PoolsReportedCondition} {
		c := conditions.Get(sp, fault)
		if c != nil && c.Reason != conditions.GetReason(before, fault) {
			emit(corev1.EventTypeWarning, c.Reason, c.Message)
		}
	}

	for _, overdue := range outcome.Warnings(before.Status.Outcome, sp.Status.Outcome) {
		if overdue.Reason != ready.Reason {
			emit(corev1.EventTypeWarning, overdue.Reason, overdue.Message)
		}
	}
	emitFailedWindows(before.Status, sp.Status, emit)
}
