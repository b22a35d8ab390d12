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
	"context"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
)

// A gate stops a rollout to a broken template, but the next scale-down deletes the working Machines anyway. It also
// deletes the gated ones, so the warning is the only record of the failure. It names the template, and stays in the
// ScheduleAtRisk condition until the pool has another template or a Node of this one passes.

// gatedRolloutRemedy ends the warning. The next reconcile finds the warning by this text and by [gatedRolloutProblem],
// so a release that rewords them drops the stored warnings.
const gatedRolloutRemedy = "). A scale-down can delete the working Machines, and all new Machines use this template: " +
	"revert or fix the template, or fix the agent that the gate waits for"

// gateReportTime is how long the manager may take to set the NodeGated condition of a Ready Machine.
const gateReportTime = time.Minute

// gatedRollout is the result of checking the Machines of the pool's current template.
type gatedRollout struct {
	// warning is the message for RolloutGated, or "".
	warning string
	// recheckAt is the real time at which the result can change without an event, or zero.
	recheckAt time.Time
}

// checkRollout keeps the stored warning if it cannot read the MachineSets. realNow is compared with the timestamps of Machines.
func (r *Reconciler) checkRollout(ctx context.Context, o *observed, realNow time.Time) (gatedRollout, error) {
	// The stored state outlasts an invalid or renamed schedule, and so must the warning.
	if len(o.target.Sources) == 0 && !o.pool.WasScheduled() {
		return gatedRollout{}, nil
	}
	stored := o.storedRolloutWarning()
	if stored == "" && !conditions.IsTrue(o.pool, clusterv1.RollingOutCondition) {
		return gatedRollout{}, nil
	}
	sets, err := o.pool.MachineSets(ctx, r.reader())
	if err != nil {
		return gatedRollout{warning: stored}, err
	}
	return o.judgeNewMachines(o.newMachines(sets), stored, realNow), nil
}

// newMachines returns the Machines of the pool's current template. Their UpToDate condition is not enough, because it
// still describes the previous template for a moment after a change.
func (o *observed) newMachines(sets []clusterv1.MachineSet) (found []*clusterv1.Machine) {
	template := describeTemplate(o.pool.MachineSpec())
	for i := range sets {
		if describeTemplate(&sets[i].Spec.Template.Spec) != template {
			continue
		}
		for j := range o.machines {
			m := &o.machines[j]
			isOutdated := conditions.GetReason(m, clusterv1.MachineUpToDateCondition) == clusterv1.MachineNotUpToDateReason // As after rollout.after.
			if metav1.IsControlledBy(m, &sets[i]) && !isOutdated {
				found = append(found, m)
			}
		}
	}
	return found
}

func (o *observed) judgeNewMachines(machines []*clusterv1.Machine, stored string, realNow time.Time) gatedRollout {
	if slices.ContainsFunc(machines, func(m *clusterv1.Machine) bool { return hasPassed(m, realNow) }) {
		return gatedRollout{}
	}
	if stored != "" {
		result := gatedRollout{warning: stored}
		if slices.ContainsFunc(machines, hasNoGate) {
			result.recheckAt = realNow.Add(gateReportTime)
		}
		return result
	}
	var result gatedRollout
	for _, m := range machines {
		if hasNoGate(m) {
			continue
		}
		deadline := o.gateDeadline(m)
		if !realNow.Before(deadline) {
			return gatedRollout{warning: gatedRolloutProblem(o.pool) + conditions.GetMessage(m, v1alpha1.NodeGatedCondition) + gatedRolloutRemedy}
		}
		result.recheckAt = requeue.Earliest(result.recheckAt, deadline)
	}
	return result
}

func hasNoGate(m *clusterv1.Machine) bool { return !conditions.Has(m, v1alpha1.NodeGatedCondition) }

// hasPassed reports whether the Node of a Machine has passed its gates, or works in a Cluster that has none left.
func hasPassed(m *clusterv1.Machine, realNow time.Time) bool {
	if !hasNoGate(m) {
		return conditions.IsFalse(m, v1alpha1.NodeGatedCondition)
	}
	return conditions.IsTrue(m, clusterv1.MachineReadyCondition) && realNow.Sub(lastTransition(m, clusterv1.MachineReadyCondition)) >= gateReportTime
}

// gateDeadline returns the time from which a Machine that has not passed has been gated for longer than a start takes.
func (o *observed) gateDeadline(m *clusterv1.Machine) time.Time {
	since := lastTransition(m, v1alpha1.NodeGatedCondition)
	if !conditions.IsTrue(m, v1alpha1.NodeGatedCondition) { // The gate's timeout turns the condition Unknown, which must not restart the wait.
		since = requeue.Earliest(since, lastTransition(m, clusterv1.MachineNodeReadyCondition))
	}
	deadline := since.Add(health.GatedLimit)
	for _, s := range o.target.Sources {
		if s.Plan() == nil {
			continue
		}
		usualEnd := m.CreationTimestamp.Add(s.Plan().LeadTime())
		if usualEnd.After(deadline) {
			deadline = usualEnd
		}
	}
	return deadline
}

func lastTransition(m *clusterv1.Machine, conditionType string) time.Time {
	return ptr.Deref(conditions.GetLastTransitionTime(m, conditionType), metav1.Time{}).Time
}

// storedRolloutWarning returns the warning about the current template from the pool's condition, or "". The condition may
// have another reason, because its message lists all risks.
func (o *observed) storedRolloutWarning() string {
	message := conditions.GetMessage(o.pool, pool.ScheduleAtRiskCondition)
	if message == "" {
		return ""
	}
	problem := gatedRolloutProblem(o.pool)
	_, rest, found := strings.Cut(message, problem)
	if !found {
		return ""
	}
	gate, _, _ := strings.Cut(rest, gatedRolloutRemedy)
	return problem + gate + gatedRolloutRemedy
}

// gatedRolloutProblem starts the warning. The message of the gate follows it.
func gatedRolloutProblem(p pool.Pool) string {
	return "In the rollout to " + describeTemplate(p.MachineSpec()) + ", a new Node stayed gated and none has passed ("
}

// describeTemplate lists the fields of a Machine template whose change starts a rollout.
func describeTemplate(spec *clusterv1.MachineSpec) string {
	parts := []string{spec.InfrastructureRef.Kind + " " + spec.InfrastructureRef.Name}
	if spec.Bootstrap.ConfigRef.IsDefined() {
		parts = append(parts, spec.Bootstrap.ConfigRef.Kind+" "+spec.Bootstrap.ConfigRef.Name)
	}
	if spec.Bootstrap.DataSecretName != nil {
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
