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

package diagnosis

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func (e *examiner) checkScheduledMachine(sm *v1alpha1.ScheduledMachine) {
	who := SubjectOf(sm, sm.Spec.ClusterName)
	st := &sm.Status
	v := e.judge(who, sm, st.ObservedGeneration, ptr.Deref(st.NextChange, metav1.Time{}).Time, st.Outcome)
	found := taintProblems(who, sm)
	lacksNode := outcome.IsOverdue(st.Outcome, v1alpha1.NodeMissingReason)
	switch {
	case outcome.IsOverdue(st.Outcome, v1alpha1.HostNotDeletedReason):
		found = append(found, Problem{who, hostNotDeleted, ""})
	case st.Phase == v1alpha1.PhaseError:
		found = append(found, e.blameSharedSchedule(sm, Problem{who, machineMissing, conditions.GetReason(sm, v1alpha1.ReadyCondition)}))
	case lacksNode && !conditions.IsTrue(sm, v1alpha1.NodeHeldCondition):
		found = append(found, Problem{who, nodeMissing, ""})
	case v.Stalls() && conditions.IsFalse(sm, v1alpha1.ObjectsValidCondition):
		found = append(found, Problem{who, stalled, v.Reason})
	}
	reclaim := conditions.GetReason(sm, v1alpha1.ReclaimArmedCondition)
	if health.RuleOf(reclaim).Health == health.Problem && !lacksNode {
		found = append(found, Problem{who, reclaimNotArmed, reclaim})
	}
	activation, cleanup := AnnouncedEdges(sm)
	first := requeue.Earliest(activation, cleanup)
	switch {
	case first.IsZero(), first.After(e.Now):
	case first.Equal(activation):
		found = append(found, Problem{who, edgeMissed, lateness.Activation})
	default:
		found = append(found, Problem{who, edgeMissed, lateness.Cleanup})
	}
	e.report(who, sm, st.ObservedGeneration, found)
}

// AnnouncedEdges returns the next transitions in the status. They are zero if the schedule is not in effect, for
// example while it is paused.
func AnnouncedEdges(sm *v1alpha1.ScheduledMachine) (activation, cleanup time.Time) {
	if !schedule.IsScheduleReason(conditions.GetReason(sm, v1alpha1.ScheduleActiveCondition)) || conditions.IsTrue(sm, v1alpha1.PausedCondition) {
		return activation, cleanup
	}
	return ptr.Deref(sm.Status.NextActivation, metav1.Time{}).Time, ptr.Deref(sm.Status.NextCleanup, metav1.Time{}).Time
}

// taintProblems returns a conflict, or else a hold, because a conflict keeps the hold from ending.
func taintProblems(who Subject, o status.Object) []Problem {
	switch {
	case !o.GetDeletionTimestamp().IsZero():
	case meta.IsStatusConditionTrue(o.GetConditions(), v1alpha1.TaintOwnershipConflictCondition):
		return []Problem{{who, taintConflict, ""}}
	case meta.IsStatusConditionTrue(o.GetConditions(), v1alpha1.NodeHeldCondition):
		return []Problem{{who, nodeHeld, ""}}
	}
	return nil
}

func (e *examiner) checkSharedSchedule(s *v1alpha1.SharedSchedule) {
	who := SubjectOf(s, "")
	v := e.judge(who, s, s.Status.ObservedGeneration, s.Status.NextTransitionTime.Time, nil)
	exceptions := conditions.GetReason(s, v1alpha1.ExceptionsCurrentCondition)
	var found []Problem
	switch {
	case conditions.IsTrue(s, v1alpha1.StalledCondition):
		found = []Problem{e.blameSharedSchedule(s, e.stallOf(s, who))}
	case ptr.Deref(s.Status.Users, 0) > 0 && health.RuleOf(exceptions).Health == health.Warning:
		found = []Problem{{who, holidaysRunningOut, exceptions}}
		v.Raise(health.Problem.Because(exceptions, conditions.GetMessage(s, v1alpha1.ExceptionsCurrentCondition)))
	}
	e.report(who, s, s.Status.ObservedGeneration, found)
}

// stallOf returns the problem of a stalled SharedSchedule, and notes it as the cause for an affected object.
func (e *examiner) stallOf(s *v1alpha1.SharedSchedule, affected Subject) Problem {
	c := conditions.Get(s, v1alpha1.StalledCondition)
	e.verdict(affected).Cause = fmt.Sprintf("SharedSchedule %s cannot be used: %s", client.ObjectKeyFromObject(s), c.Message)
	return Problem{SubjectOf(s, ""), stalled, c.Reason}
}

// blameSharedSchedule returns the problem of a missing or stalled SharedSchedule that the object uses, directly or
// indirectly, and notes it as the cause. If there is none, it returns the object's own problem.
func (e *examiner) blameSharedSchedule(o client.Object, own Problem) Problem {
	direct := schedule.References(inputs.ScheduleOf(o), o.GetNamespace())
	var indirect []client.ObjectKey
	for _, key := range direct {
		s := e.SharedSchedule(key)
		if s != nil {
			indirect = append(indirect, schedule.References(s.Spec, s.Namespace)...)
		}
	}
	for _, key := range slices.Concat(indirect, direct) {
		s := e.SharedSchedule(key)
		switch {
		case s == nil:
			e.verdict(own.Subject).Cause = fmt.Sprintf("SharedSchedule %s does not exist. Create it, or correct the references to it", key)
			return Problem{Subject{"SharedSchedule", key.Namespace, key.Name, ""}, scheduleMissing, ""}
		case conditions.IsTrue(s, v1alpha1.StalledCondition):
			return e.stallOf(s, own.Subject)
		}
	}
	return own
}

// maxGateProblems is the length at which status.problems of a NodeGate is cut off.
const maxGateProblems = 20

// checkGate judges each Cluster separately, so that the outage of one does not hide a problem in another.
func (e *examiner) checkGate(g *v1alpha1.NodeGate) {
	whole := SubjectOf(g, "")
	elsewhere := e.judge(whole, g, g.Status.ObservedGeneration, time.Time{}, nil)
	overall := elsewhere.Finding
	located := slices.ContainsFunc(g.Status.Problems, func(p v1alpha1.NodeGateProblem) bool { return p.Reason == overall.Reason })
	if located && len(g.Status.Problems) < maxGateProblems {
		elsewhere.Finding = health.OK.Because(v1alpha1.GateActiveReason, "")
	}
	var found []Problem
	for _, p := range g.Status.Problems {
		who := SubjectOf(g, p.Cluster)
		f := e.judgeGateProblem(p, overall)
		pause := e.PausedBy(who, g)
		waits := p.Reason == v1alpha1.GateNodeGatedReason && !g.Spec.DryRun || p.Reason == v1alpha1.GateRemovingTaintReason
		// Nodes that stay gated have their own metric and alert.
		routine := p.Reason == v1alpha1.GateNodeGatedReason || p.Reason == v1alpha1.GateAllNodesGatedReason || f.Health == health.Warning
		switch {
		case pause != nil && waits:
			e.blamePause(who, *pause)
		case pause == nil && !routine && !conditions.IsTrue(g, v1alpha1.ReadyCondition):
			found = append(found, Problem{who, nodeGateNotReady, p.Reason})
		}
		e.verdict(who).Raise(elsewhere.Finding)
		e.verdict(who).Raise(f)
	}
	if conditions.GetReason(g, v1alpha1.ReadyCondition) == v1alpha1.InvalidSelectorReason {
		found = []Problem{{whole, nodeGateNotReady, v1alpha1.InvalidSelectorReason}}
	}
	e.report(whole, g, g.Status.ObservedGeneration, found)
}

func (e *examiner) judgeGateProblem(p v1alpha1.NodeGateProblem, overall health.Finding) health.Finding {
	if p.Node != "" {
		p.Message = "Node " + p.Node + ": " + p.Message
	}
	if p.Reason == overall.Reason {
		return overall.Health.Because(p.Reason, p.Message)
	}
	since := cmp.Or(p.Since, metav1.NewTime(e.Now))
	return health.JudgeReady(metav1.Condition{Status: metav1.ConditionFalse, Reason: p.Reason, Message: p.Message, LastTransitionTime: since}, nil, e.Now)
}

func (e *examiner) checkAddon(a *v1alpha1.AetherAddon) {
	e.judge(SubjectOf(a, ""), a, a.Status.ObservedGeneration, time.Time{}, nil)
	e.report(SubjectOf(a, ""), a, a.Status.ObservedGeneration, nil)
}

func (e *examiner) checkInstallation(i *v1alpha1.AetherInstallation) {
	who := SubjectOf(i, i.Name)
	v := e.judge(who, i, i.Status.ObservedGeneration, time.Time{}, nil)
	reason := conditions.GetReason(i, v1alpha1.ReadyCondition)
	allNodesOff := reason == v1alpha1.StartingReason && ptr.Deref(i.Status.Agents.Desired, 1) == 0
	if allNodesOff && v.Reason == reason {
		v.Health = health.Progressing
	}
	var found []Problem
	if !allNodesOff && !conditions.IsTrue(i, v1alpha1.ReadyCondition) && !health.RuleOf(reason).Elsewhere {
		found = []Problem{{who, installationStuck, reason}}
	}
	e.report(who, i, i.Status.ObservedGeneration, found)
}
