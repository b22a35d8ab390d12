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

package override

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

// overrideEffects describes what happens to Machines after start, stop or resume.
type overrideEffects struct {
	details, warnings []string
	goals             []goal
}

// effectsOf predicts what the controllers do after a change.
func (t overrideTarget) effectsOf(change overrideChange, now time.Time) overrideEffects {
	t.getsDrainTimeout = change.override != nil && change.override.Spec.NodeDrainTimeout != ""
	t.endsWithDrain = change.override != nil && change.override.Spec.EndsWithDrain
	if t.Ref.Kind != kinds.SharedSchedule {
		return t.effectsOfPlan(t.PlanWith(change.override), now)
	}

	var all overrideEffects
	for _, member := range t.members {
		name, plan := member.Ref.Describe(t.Ref.Namespace), member.Compile(member.Override, change.override)
		switch state := plan.At(now); {
		case member.Paused:
			all.details = append(all.details, name+" is not affected, because it is paused.")
		case member.hasOwnOverride(now):
			all.details = append(all.details, name+" is not affected while it has its own override. "+state.Message)
		case !t.commandAppliesIn(state):
			all.details = append(all.details, name+" is not affected: "+state.Message)
		default:
			member.isBeingStopped = t.isBeingStopped
			member.getsDrainTimeout = t.getsDrainTimeout
			member.endsWithDrain = t.endsWithDrain
			effects := member.effectsOfPlan(plan, now)
			all.details = append(all.details, strings.Join(slices.Insert(effects.details, 0, name+" is "+describeState(plan, now)+"."), " "))
			all.goals = append(all.goals, effects.goals...)
			for _, warning := range effects.warnings {
				all.warnings = append(all.warnings, name+": "+warning)
			}
		}
	}

	for _, importer := range t.importers {
		all.details = append(all.details, importer.Describe(t.Ref.Namespace)+" is not affected, because it only imports the exceptions.")
	}

	if t.membersErr != nil {
		all.details = append(all.details, fmt.Sprintf("Other objects may be affected: %v.", t.membersErr))
	} else if len(all.goals) == 0 && !t.hasChangedMembers && change.override != nil {
		all.warnings = append(all.warnings, "found no ScheduledMachine or ScheduledPool that follows this override. "+
			"Start or stop them by name, or use the SharedSchedule in their spec.schedule.ref")
	}
	return all
}

// commandAppliesIn reports whether the command has a result to describe and to wait for, given the state after its change.
func (t overrideTarget) commandAppliesIn(state schedule.State) bool {
	return schedule.IsScheduleReason(state.Reason) || (t.isBeingStopped && isSwitchedOff(state))
}

// effectsOfPlan predicts what happens to a ScheduledMachine or ScheduledPool that follows plan.
func (t overrideTarget) effectsOfPlan(plan *schedule.Plan, now time.Time) (e overrideEffects) {
	state := plan.At(now)
	if t.Paused {
		warning := "nothing starts or stops while the " + t.Ref.Kind.Kind + " or its Cluster is paused"
		if pause.Of(t.Object) != nil {
			warning += ". To end the pause, run `kubectl 5spot unpause`"
		}
		return overrideEffects{warnings: []string{warning}}
	}
	if !t.commandAppliesIn(state) {
		return e
	}

	on := state.Wants == schedule.On
	e.goals = []goal{t.goalFor(state)}
	e.warnings = t.poolWarnings(plan, now)
	if on && plan.StopsOnlyByOverride() {
		e.warnings = append(e.warnings, t.keepsRunningWarning())
	}

	problem := t.knownProblem(on)
	if problem != "" {
		e.warnings = append(e.warnings, problem)
	}

	switch o := t.Object.(type) {
	case *v1alpha1.ScheduledMachine:
		if problem == "" { // Only a start can have one.
			e.details = t.machineEffect(o, on, plan, now)
		}
	case *v1alpha1.ScheduledPool: // A problem may affect only some of the pools, or end at any time.
		e.details = t.describePools(o, on)
	}
	return e
}

// knownProblem returns a problem in the status that keeps Machines from starting or a pool from scaling, or "".
func (t overrideTarget) knownProblem(on bool) string {
	o := t.Object.(conditions.Getter)
	if sm, isMachine := o.(*v1alpha1.ScheduledMachine); isMachine {
		if !on || scheduled.HasRunningMachine(sm) {
			return ""
		}
		if waitsForControlPlane(sm) {
			return "the Machine waits for the control plane: " + conditions.GetMessage(sm, v1alpha1.ObjectsValidCondition)
		}
		if conditions.IsFalse(sm, v1alpha1.ObjectsValidCondition) {
			return "the Machine may not start until this is fixed: " + conditions.GetMessage(sm, v1alpha1.ObjectsValidCondition)
		}
	}

	sp, isPool := o.(*v1alpha1.ScheduledPool)
	if isPool && !diagnosis.IsNotApplied(sp) {
		return ""
	}

	// An override applies even if a SharedSchedule is missing.
	reason := conditions.GetReason(o, v1alpha1.ReadyCondition)
	if conditions.IsFalse(o, v1alpha1.ReadyCondition) && status.NeedsUserAction(reason) && reason != v1alpha1.ScheduleNotFoundReason {
		return "the command may have no effect until this is fixed: " + conditions.GetMessage(o, v1alpha1.ReadyCondition)
	}
	return ""
}

// waitsForControlPlane reports whether versionSkewPolicy delays the next Machine. ObjectsValid stays True meanwhile.
func waitsForControlPlane(sm *v1alpha1.ScheduledMachine) bool {
	return sm.Spec.VersionSkewPolicy != v1alpha1.VersionSkewPolicyWarn &&
		conditions.GetReason(sm, v1alpha1.ObjectsValidCondition) == v1alpha1.ControlPlaneNotStableReason
}

// keepsRunningWarning returns the warning for a start that no schedule will end. The suggested stop outlasts the
// grace period, because its expiry would cancel the shutdown.
func (t overrideTarget) keepsRunningWarning() string {
	subject := "the Machine keeps running"
	if t.Ref.Kind == kinds.ScheduledPool {
		subject = "each pool keeps its size"
	}
	return fmt.Sprintf("%s after the override expires, as long as the SharedSchedule is missing. To stop it, run `kubectl 5spot stop %s/%s -n %s --for %dh`",
		subject, kinds.ShortNames[t.Ref.Kind], t.Ref.Name, t.Ref.Namespace, int(t.Shutdown.GracePeriod.Round(time.Hour).Hours())+1)
}

func (t overrideTarget) machineEffect(sm *v1alpha1.ScheduledMachine, on bool, plan *schedule.Plan, now time.Time) []string {
	reason := conditions.GetReason(sm, v1alpha1.MachineReadyCondition)
	exists, deleting := sm.Status.MachineRef != nil, reason == v1alpha1.MachineDeletingReason
	isDraining := ptr.Deref(sm.Status.Outcome, v1alpha1.Outcome{}).UnwantedHosts != nil
	switch {
	case on && deleting:
		return []string{"A new Machine is created as soon as the previous one has been deleted."}
	case on && exists:
		return []string{"The Machine keeps running."}
	case on:
		return []string{"A Machine is created now."}
	case deleting:
		return []string{"The Machine is being drained or deleted."}
	case !exists:
		return nil
	case sm.Spec.KillSwitch || !sm.DeletionTimestamp.IsZero():
		return []string{"The Node is drained without a grace period, and the Machine is then deleted."}
	case isDraining && t.getsDrainTimeout: // The controller's message has the old timeout, or the remedy for having none.
		return []string{"The Node is being drained."}
	case reason == v1alpha1.WaitingForShutdownGraceReason: // The controller's message has the deadline.
		return []string{situation.LocalTimes(plan.Zone().String(), conditions.GetMessage(sm, v1alpha1.MachineReadyCondition)) + "."}
	}

	deadline := plan.When(now.Add(shutdown.ForMachine(sm.Spec).GracePeriod))
	if sm.Spec.ShutdownWhenIdle {
		return []string{"The drain starts when the Node is idle, at the latest " + deadline + ". The Machine is deleted after the drain."}
	}
	return []string{"The drain starts when the grace period ends, " + deadline + ". The Machine is deleted after the drain."}
}

// poolEffect describes the size in the spec, for pools that could not be read.
func poolEffect(sp *v1alpha1.ScheduledPool, on bool) []string {
	if on {
		return []string{"The scheduled size of each pool is " + forecast.FormatSize(sp.Spec.Inside) + "."}
	}
	effect := "The scheduled size of each pool is " + forecast.FormatSize(&sp.Spec.Outside) + sizing.CeilingSuffix(sp.Spec.Inside, sp.Spec.Outside) + "."
	if shutdown.ForPool(sp.Spec).GracePeriod > 0 {
		effect += fmt.Sprintf(" Surplus Machines have a grace period of %s.", sp.Spec.GracefulShutdownTimeout)
	}
	return []string{effect}
}
