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

package health

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// JudgeObject returns the most important finding in the conditions of one of the provider's objects.
func JudgeObject(o conditions.Getter, now time.Time) Finding {
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		return judgeScheduledMachine(o, now)
	case *v1alpha1.ScheduledPool:
		return judgeScheduledPool(o, now)
	case *v1alpha1.SharedSchedule:
		return judgeSharedSchedule(o, now)
	case *v1alpha1.Booking:
		return judgeBooking(o, now)
	case *v1alpha1.AetherInstallation:
		return judgeInstallation(o, now)
	}
	return Judge(o.GetConditions(), nil, now)
}

// ProgressEnds returns the time at which the progress that Ready reports has lasted too long, or zero if it has no limit.
func ProgressEnds(o conditions.Getter) time.Time {
	ready := readyOf(o)
	rule := rules[ready.Reason]
	if ready.Status == metav1.ConditionTrue || rule.Health != Progressing || rule.Delay == 0 {
		return time.Time{}
	}
	return ready.LastTransitionTime.Add(rule.Delay)
}

// readyOf returns the Ready condition, or an empty one. The wait of a Booking for its start does not count toward its age.
func readyOf(o conditions.Getter) metav1.Condition {
	ready := ptr.Deref(conditions.Get(o, v1alpha1.ReadyCondition), metav1.Condition{})
	b, isBooking := o.(*v1alpha1.Booking)
	if isBooking && b.Spec.From.After(ready.LastTransitionTime.Time) {
		ready.LastTransitionTime = b.Spec.From
	}
	return ready
}

func judgeScheduledMachine(sm *v1alpha1.ScheduledMachine, now time.Time) Finding {
	f := Judge(sm.Status.Conditions, sm.Status.Outcome, now)
	f = f.WithFailedWindow(sm.Status.LastFailedWindow, readyOf(sm), sm.Status.Outcome)
	f.Raise(OfDeclaredTaints(sm.Spec.NodeTaints))
	tainted := ptr.Deref(conditions.Get(sm, v1alpha1.NodeTaintedCondition), metav1.Condition{})
	if tainted.Reason == v1alpha1.StartupKeyDeclaredReason { // The key can also come from a pool or the Cluster.
		f.Raise(Of(tainted.Reason, tainted.Message))
	}

	if ready := readyOf(sm); ready.Reason == v1alpha1.DrainBlockedReason && !conditions.IsTrue(sm, v1alpha1.PausedCondition) {
		f = f.WithBlockedDrain(ready.Message)
	}

	hasOutlivedCluster := f.Reason == v1alpha1.ClusterNotFoundReason && sm.Status.LastScheduledTime != nil
	isLeaving := sm.Status.Phase == v1alpha1.PhaseShuttingDown || !sm.DeletionTimestamp.IsZero()
	switch {
	case hasOutlivedCluster:
		f.Health = OK
	case isLeaving || conditions.IsTrue(sm, v1alpha1.PausedCondition): // NodeTainted is not updated then.
	case tainted.Reason == v1alpha1.ClusterUnreachableReason && !f.SurvivesOutage():
		return Of(tainted.Reason, tainted.Message)
	}
	return f
}

// OfDeclaredTaints returns a Warning if the manager leaves out one of the declared taints, and otherwise an empty finding.
func OfDeclaredTaints(declared []v1alpha1.NodeTaint) Finding {
	message := taints.DescribeStartupKey(declared)
	if message == "" {
		return Finding{}
	}
	return Of(v1alpha1.StartupKeyDeclaredReason, message)
}

func judgeScheduledPool(sp *v1alpha1.ScheduledPool, now time.Time) Finding {
	f := Judge(sp.Status.Conditions, sp.Status.Outcome, now)
	if conditions.IsTrue(sp, v1alpha1.PausedCondition) && readyOf(sp).Reason == v1alpha1.PoolAboveSizeReason {
		f = JudgeFaults(sp.Status.Conditions) // Ready is frozen, and the verdicts on the pools report a current excess.
	}
	if f.Reason == v1alpha1.PausedCondition {
		f.Message = OfPause(PauseCause(sp), pause.DelaysNothing).Message
	}
	f.Raise(OfDeclaredTaints(sp.Spec.NodeTaints))
	if HasOutlivedPools(sp) {
		f.Health = OK
	}
	return f
}

// HasOutlivedPools reports whether the manager has found that the Clusters of a ScheduledPool were deleted.
func HasOutlivedPools(sp *v1alpha1.ScheduledPool) bool {
	stalls := rules[conditions.GetReason(sp, v1alpha1.ReadyCondition)].Stalls
	return stalls && sp.Status.LastMatchedCluster != "" && !conditions.Has(sp, v1alpha1.StalledCondition)
}

func judgeSharedSchedule(s *v1alpha1.SharedSchedule, now time.Time) Finding {
	f := Judge(s.Status.Conditions, nil, now)
	if f.RunsOut() && ptr.Deref(s.Status.Users, 0) == 0 {
		return Of(v1alpha1.ExceptionsUnusedReason, f.Message)
	}
	return f
}

// RunsOut reports whether the finding is about a list of exceptions that runs out soon, or has run out.
func (f Finding) RunsOut() bool {
	return f.Reason == v1alpha1.ExceptionsRunningOutReason || f.Reason == v1alpha1.ExceptionsExpiredReason
}

func judgeBooking(b *v1alpha1.Booking, now time.Time) Finding {
	if missed := schedule.MissedBooking(b); missed != nil {
		return Of(missed.Reason, missed.Message)
	}

	ready := readyOf(b)
	switch ready.Reason {
	case "", v1alpha1.BookingUpcomingReason, v1alpha1.BookingEndedReason: // Ready is False, but no Node is wanted.
		return Of(ready.Reason, ready.Message)
	}

	f := JudgeReady(ready, nil, now)
	f.Health = min(f.Health, worstOfBooking)
	return f
}

const (
	// noAgentLimit is how long Aether may have no Ready agent on any Node, or may take to clean the Nodes after it has
	// stopped their agents, before that is a Warning.
	noAgentLimit = 2 * time.Minute
	// withdrawHint precedes the cause, which can be longer than a verdict.
	withdrawHint = "New Nodes can stay gated until an agent is Ready. To withdraw Aether, remove the Cluster's label that the AetherAddon selects, " +
		"or delete the AetherAddon. Cause: "
	// podsBypassedReason is repeated here, because importing package aether would link kustomize into every reader.
	podsBypassedReason = "PodsBypassed"
)

func judgeInstallation(i *v1alpha1.AetherInstallation, now time.Time) Finding {
	ready := readyOf(i)
	if WaitsToStart(i, ready.Reason) {
		now = ready.LastTransitionTime.Time // The wait has no limit.
	}

	f := Judge(i.Status.Conditions, nil, now)

	hasNoAgent := ready.Status == metav1.ConditionFalse && ready.Reason == v1alpha1.StartingReason && ptr.Deref(i.Status.Agents.Ready, 1) == 0
	isLate := !now.Before(NoAgentDeadline(i))
	// Recreating bypassed Pods cannot help without an agent, so the cause replaces that advice.
	if hasNoAgent && !f.IsPause() && (isLate || f.NeedsAttention()) {
		return max(f.Health, Warning).Because(ready.Reason, withdrawHint+ready.Message)
	}

	// The Nodes of a late uninstall start no Pods, so their message also replaces the advice for bypassed Pods.
	isCleaningNodes := ready.Status == metav1.ConditionFalse && ready.Reason == v1alpha1.RemovingReason
	if isCleaningNodes && !f.IsPause() && isLate {
		return max(f.Health, Warning).Because(ready.Reason, ready.Message)
	}

	// The advice for bypassed Pods is to wait for the agents, so add what they are waiting for.
	if f.Reason == podsBypassedReason && conditions.IsFalse(i, v1alpha1.AgentsReadyCondition) {
		f.Message += ". The agents are not Ready: " + conditions.GetMessage(i, v1alpha1.AgentsReadyCondition)
	}
	return f
}

// NoAgentDeadline returns the time from which a start without any Ready agent, or the cleanup of the Nodes, is a Warning.
func NoAgentDeadline(i *v1alpha1.AetherInstallation) time.Time {
	deleted := ptr.Deref(i.DeletionTimestamp, metav1.Time{}) // Ready can be False long before an uninstall.
	return instants.Latest(readyOf(i).LastTransitionTime.Time, deleted.Time).Add(noAgentLimit)
}

// WaitsToStart reports whether an installation that is not Ready for this reason only waits for its turn in a rollout,
// or for the first Node of a Cluster that is asleep.
func WaitsToStart(i *v1alpha1.AetherInstallation, reason string) bool {
	hasNoNode := ptr.Deref(i.Status.Agents.Desired, 1) == 0
	return reason == v1alpha1.WaitingForRolloutReason || (reason == v1alpha1.StartingReason && hasNoNode)
}

// UsableNodes returns 1 if the status of a ScheduledMachine reports a wanted Node that accepts Pods, and otherwise 0.
func UsableNodes(sm *v1alpha1.ScheduledMachine) int32 {
	if conditions.IsTrue(sm, v1alpha1.NodeCordonedCondition) {
		return 0
	}
	return outcome.ReadyNodes(sm.Status.Outcome)
}
