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

package scaling

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// A rollout to a broken template keeps the working Machines, but a scale-down to zero deletes them anyway. It also deletes
// the new ones, so the RolloutInterrupted condition is the only evidence. The status reports it as a failed window.

// rollout is the state of a rollout in which no new Machine has become available. It is zero if there is none.
type rollout struct {
	// condition is the RolloutInterrupted condition.
	condition *metav1.Condition
	// newMachines are the Machines of the pool's current template that are not terminating.
	newMachines []clusterv1.Machine
	// gate is the message of a gate that has held a new Node for longer than a start takes, or "".
	gate string
	// recheckAt is the real time at which gate can change without an event, or zero.
	recheckAt time.Time
}

// checkRollout keeps the stored condition if it cannot read the MachineSets. realNow is compared with the timestamps of
// Machines. Cluster API does not report the rollouts of a MachinePool.
func (r *Reconciler) checkRollout(ctx context.Context, o *decide.Observed, realNow time.Time) (rollout, error) {
	if !o.IsScheduled() || o.Pool.IsMachinePool() {
		return rollout{}, nil
	}

	stored := cmp.Or(conditions.Get(o.Pool, pool.RolloutInterruptedCondition), releasedRolloutWarning(o.Pool))
	if o.Current.Replicas == 0 {
		return rollout{condition: interrupt(stored, o.Now)}, nil
	}

	current, hasOutdated, err := r.findNewMachines(ctx, o)
	if err != nil {
		return rollout{condition: stored}, err
	}

	isRollingOut := stored != nil || hasOutdated || o.Pool.IsRollingOut(o.Machines)
	if !isRollingOut || slices.ContainsFunc(current, isAvailable) {
		return rollout{}, nil
	}

	found := rollout{condition: cmp.Or(stored, runningRollout("No new Machine has become available")), newMachines: current}
	found.gate, found.recheckAt = findOverdueGate(o, current, realNow)
	return found, nil
}

// findNewMachines returns the Machines of the pool's current template that are not terminating, and whether it has
// Machines of another. Their UpToDate condition is not enough, because it lags behind a change of the template.
func (r *Reconciler) findNewMachines(ctx context.Context, o *decide.Observed) (current []clusterv1.Machine, hasOutdated bool, err error) {
	hasOwner := func(m clusterv1.Machine) bool { return len(m.OwnerReferences) > 0 }
	if !slices.ContainsFunc(o.Machines, hasOwner) {
		return nil, false, nil
	}

	sets, err := o.Pool.MachineSets(ctx, r.reader())
	template := describeTemplate(o.Pool.MachineSpec())
	for i := range sets {
		hasTemplate := describeTemplate(&sets[i].Spec.Template.Spec) == template
		for j := range o.Machines {
			m := &o.Machines[j]
			switch {
			case !metav1.IsControlledBy(m, &sets[i]):
			case !hasTemplate || pool.IsOutdated(m):
				hasOutdated = true
			case m.DeletionTimestamp.IsZero():
				current = append(current, *m)
			}
		}
	}
	return current, hasOutdated, err
}

// isAvailable excludes a gated Node, which Cluster API counts as available unless the pool has a readiness gate.
func isAvailable(m clusterv1.Machine) bool {
	isGated := conditions.Has(&m, v1alpha1.NodeGatedCondition) && !hasPassedGates(m)
	return conditions.IsTrue(&m, clusterv1.MachineAvailableCondition) && !isGated
}

func hasPassedGates(m clusterv1.Machine) bool {
	return conditions.IsFalse(&m, v1alpha1.NodeGatedCondition)
}

func runningRollout(message string) *metav1.Condition {
	return &metav1.Condition{Type: pool.RolloutInterruptedCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.RollingOutReason, Message: message}
}

// interrupt returns the condition for a pool without replicas. stored may be nil.
func interrupt(stored *metav1.Condition, now time.Time) *metav1.Condition {
	if stored == nil || stored.Status == metav1.ConditionTrue {
		return stored
	}

	reason := stored.Reason
	if reason == v1alpha1.RollingOutReason {
		reason = pool.RolloutInterruptedEvent
	}
	return &metav1.Condition{
		Type: pool.RolloutInterruptedCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(now), Reason: reason,
		Message: "The pool was scaled to 0 during a rollout, so the next window has only the new template: " +
			"if that is broken, fix or revert it. " + stored.Message,
	}
}

// recordRollout stores the state of a rollout and its cause just before the pool is scaled to zero. A later reconcile may
// find no Machines.
func (r *Reconciler) recordRollout(ctx context.Context, o *decide.Observed) error {
	realNow := time.Now()
	found, err := r.checkRollout(ctx, o, realNow)
	if err != nil {
		return err
	}

	c := found.condition
	if c != nil && c.Status != metav1.ConditionTrue {
		c = found.describeFailure(o.Pool, o.Pool.ExplainStart(ctx, r.explainer, found.newMachines), realNow)
	}
	if c == nil && !conditions.Has(o.Pool, pool.RolloutInterruptedCondition) {
		return nil
	}
	return r.recordCondition(ctx, o, pool.RolloutInterruptedCondition, c)
}

// describeFailure returns the condition for a rollout that is being interrupted. It returns nil for a healthy one, whose
// Machines have no error and are not overdue.
func (found rollout) describeFailure(p pool.Pool, start stuck.Explanation, realNow time.Time) *metav1.Condition {
	began := instants.Earliest(found.condition.LastTransitionTime.Time, realNow)
	for i := range found.newMachines {
		began = instants.Earliest(began, found.newMachines[i].CreationTimestamp.Time)
	}

	isOverdue := found.gate != "" || realNow.Sub(began) >= outcome.ProgressDeadline
	if !start.IsError && !isOverdue {
		return nil
	}

	c := runningRollout("No Machine of " + describeTemplate(p.MachineSpec()) + " has become available")
	cause := cmp.Or(found.gate, start.Cause)
	if cause != "" {
		c.Message += ": " + cause
	}
	if found.gate != "" {
		c.Reason = pool.RolloutGatedReason
	}
	return c
}

// gateRisk returns the message for RolloutGated, or "".
func (found rollout) gateRisk(p pool.Pool) string {
	if found.gate == "" {
		return ""
	}
	return "In the rollout to " + describeTemplate(p.MachineSpec()) + ", a new Node is still gated and none has passed (" + found.gate + "). " +
		"A scale-down can delete the working Machines, and all new Machines use this template: " +
		"revert or fix the template, or fix the agent that the gate waits for"
}

// findOverdueGate returns the message of a gate that has held one of the Machines for too long while none has passed.
// Otherwise it returns the time at which that can happen, or zero.
func findOverdueGate(o *decide.Observed, machines []clusterv1.Machine, realNow time.Time) (message string, recheckAt time.Time) {
	if slices.ContainsFunc(machines, hasPassedGates) {
		return "", time.Time{}
	}

	for i := range machines {
		m := &machines[i]
		gated := conditions.Get(m, v1alpha1.NodeGatedCondition)
		if gated == nil {
			continue
		}
		deadline := gateDeadline(o, m)
		if !realNow.Before(deadline) {
			return cmp.Or(gated.Message, gated.Reason), time.Time{}
		}
		recheckAt = instants.Earliest(recheckAt, deadline)
	}
	return "", recheckAt
}

// gateDeadline returns the time from which a Machine that has not passed has been gated for longer than a start takes.
func gateDeadline(o *decide.Observed, m *clusterv1.Machine) time.Time {
	since := lastTransition(m, v1alpha1.NodeGatedCondition)
	if !conditions.IsTrue(m, v1alpha1.NodeGatedCondition) { // The gate's timeout turns the condition Unknown, which must not restart the wait.
		since = instants.Earliest(since, lastTransition(m, clusterv1.MachineNodeReadyCondition))
	}

	deadline := since.Add(health.GatedLimit)
	for _, s := range o.Target.Sources {
		if s.Plan() == nil {
			continue
		}
		usualEnd := m.CreationTimestamp.Add(s.Plan().LeadTime())
		deadline = instants.Latest(deadline, usualEnd)
	}
	return deadline
}

func lastTransition(m *clusterv1.Machine, conditionType string) time.Time {
	return ptr.Deref(conditions.GetLastTransitionTime(m, conditionType), metav1.Time{}).Time
}

// releasedRolloutWarning converts a warning about the current template that v0.1.5 kept in the message of ScheduleAtRisk,
// among other risks. It returns nil if there is none. This reads stored data: no later release writes that wording.
func releasedRolloutWarning(p pool.Pool) *metav1.Condition {
	risk := conditions.Get(p, pool.ScheduleAtRiskCondition)
	if risk == nil {
		return nil
	}

	problem := "In the rollout to " + describeTemplate(p.MachineSpec()) + ", a new Node stayed gated and none has passed ("
	const end = "fix the agent that the gate waits for"
	_, rest, found := strings.Cut(risk.Message, problem)
	if !found {
		return nil
	}

	details, _, _ := strings.Cut(rest, end)
	return &metav1.Condition{
		Type: pool.RolloutInterruptedCondition, Status: metav1.ConditionTrue, LastTransitionTime: risk.LastTransitionTime,
		Reason: pool.RolloutGatedReason, Message: problem + details + end,
	}
}

// describeTemplate lists the fields of a Machine template whose change starts a rollout.
func describeTemplate(spec *clusterv1.MachineSpec) string {
	parts := []string{spec.InfrastructureRef.Kind + " " + spec.InfrastructureRef.Name}
	if spec.Bootstrap.ConfigRef.IsDefined() {
		parts = append(parts, spec.Bootstrap.ConfigRef.Kind+" "+spec.Bootstrap.ConfigRef.Name)
	} else if spec.Bootstrap.DataSecretName != nil {
		parts = append(parts, "bootstrap Secret "+*spec.Bootstrap.DataSecretName)
	}
	if spec.Version != "" {
		parts = append(parts, "version "+spec.Version)
	}
	if spec.FailureDomain != "" {
		parts = append(parts, "failure domain "+spec.FailureDomain)
	}
	return strings.Join(parts, ", ")
}
