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
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// checkHosts checks the ScheduledPools, and then whether the hosts follow their schedules.
func (e *examiner) checkHosts(all []*Hosts) {
	poolsOf := map[client.ObjectKey][]*Hosts{}
	for _, h := range all {
		for _, sp := range h.Schedules {
			key := client.ObjectKeyFromObject(sp)
			poolsOf[key] = append(poolsOf[key], h)
		}
	}

	each(e.ScheduledPools, func(sp *v1alpha1.ScheduledPool) { e.checkScheduledPool(sp, poolsOf[client.ObjectKeyFromObject(sp)]) })
	for _, h := range all {
		v := e.verdict(h.Subject)
		e.notePause(e.PausedBy(h.Subject, h.Object, h.Schedules...))
		delay := e.delayOf(h)
		switch {
		case delay == nil:
		case delay.Alert == pausedTooLong:
			e.blamePause(h.Subject, delay.Subject, health.OfPause(e.pauseCause(h), sizing.PauseEffect(h.LateEdge, h.LacksNodes)))
		case !v.awaitsScaling:
			v.Raise(e.findingOf(lag{h.LateSince, "The current schedule and overrides have not been applied"}))
		}
		if delay != nil {
			e.Problems.Insert(*delay)
		}
		p, isPool := h.Object.(pool.Pool)
		if isPool {
			e.checkPool(p, h, v)
		}
		// An earlier manager, and the verdict on a group of pools, omit the user and the reason.
		if v.IsPause() && v.Health == health.Warning && e.pauseCause(h) != "" {
			v.Message = health.OfPause(e.pauseCause(h), pause.DelaysNothing).Message
		}
		for _, sp := range h.Schedules {
			whole := e.verdict(SubjectOf(sp, sp.Spec.ClusterName))
			whole.Covered = whole.Covered || v.Health >= whole.Health
		}
	}
}

// pauseCause describes the pauses of the hosts, their Cluster and their ScheduledPools.
func (e *examiner) pauseCause(h *Hosts) string {
	causes := []string{pause.Cause(e.Cluster(h.ClusterKey()), h.Kind, h.Object)}
	for _, sp := range h.Schedules {
		causes = append(causes, pause.Cause(nil, "ScheduledPool", sp))
	}
	return sentences.Join(causes...)
}

// delayOf explains why the manager has not acted on the current schedule, or returns nil. It needs no status.
func (e *examiner) delayOf(h *Hosts) *Problem {
	pausedBy := e.PausedBy(h.Subject, h.Object, h.Schedules...)
	switch {
	case pausedBy != nil && h.Behind:
		return &Problem{*pausedBy, pausedTooLong, ""}
	case pausedBy != nil: // A pause freezes the status from which LateEdge can be derived.
		return nil
	case h.LateEdge != "" && !IsScalingRefused(h.Object):
		return &Problem{h.Subject, edgeMissed, h.LateEdge}
	}
	return nil
}

// checkPool adds the facts that are on the pool itself. They stand in for a verdict that is absent or has not caught up.
func (e *examiner) checkPool(p pool.Pool, h *Hosts, v *Verdict) {
	if e.hasOutlivedCluster(h.Subject, p) {
		return
	}
	if len(h.Schedules) == 0 {
		e.readPoolVerdict(p, v)
		e.noteFailedWindow(h.Subject, h.Subject, p.FailureIn(pool.LastWindowFailedCondition), nil)
	}

	e.noteWarnings(h.Subject, p)
	e.reportInvalidTaints(h.Subject, h.Schedules)
	if h.Excess != "" {
		e.Problems.Insert(Problem{h.Subject, poolLeftOn, ""})
		v.Raise(health.Of(v1alpha1.PoolAboveSizeReason, h.Excess))
	}

	v.Raise(health.JudgeFaults(p.GetConditions()))
	e.Problems.Insert(riskOf(h)...)
	switch { // The ClusterClass variable has no ScheduledPool that reports these.
	case len(h.Schedules) > 0 || e.PausedBy(h.Subject, p) != nil:
	case IsScalingRefused(p):
		e.Problems.Insert(Problem{h.Subject, poolScheduleNotApplied, conditions.GetReason(p, pool.ReplicasScheduledCondition)})
	case h.DeletionOverdue:
		e.Problems.Insert(Problem{h.Subject, hostNotDeleted, ""})
		v.Raise(health.Of(v1alpha1.HostNotDeletedReason, conditions.GetMessage(p, clusterv1.ScalingDownCondition)))
	case h.LateEdge != "": // It has its own alert, which replaces no earlier one.
		if conditions.GetReason(p, pool.ScheduleVerdictCondition) == v1alpha1.NodeMissingReason && p.ReadyReplicas() < p.Replicas() {
			e.Problems.Insert(Problem{h.Subject, nodeMissing, ""})
		}
	case h.LacksNodes && !isPlannedShortage(p, h.RollingOut):
		e.Problems.Insert(Problem{h.Subject, nodeMissing, ""}) // The alert has the deadline.
		if e.Now.Sub(h.LastTransition) > outcome.ProgressDeadline {
			v.Raise(health.Of(v1alpha1.NodeMissingReason, "The pool has fewer Ready Nodes than its schedule requires"))
		}
	}
}

// isPlannedShortage reports whether the pool's own verdict excuses missing Nodes, as for a cordon, a user's scaling or a
// rollout that makes progress. It does not excuse a start, because the alert measures that deadline.
func isPlannedShortage(p pool.Pool, isRollingOut bool) bool {
	published, _ := p.Verdict()
	isStarting := published.Reason == v1alpha1.PoolScalingUpReason && !isRollingOut
	isExcused := published.Health == health.Progressing || published.Health == health.Warning
	return isExcused && !isStarting
}

// readPoolVerdict raises the verdict by the one in the pool's own condition.
func (e *examiner) readPoolVerdict(p pool.Pool, v *Verdict) {
	published, found := p.Verdict()
	v.Published = found
	v.Raise(published)
}

// checkUnscheduledPools reads the verdicts on the pools that have only taints, or an ignored schedule variable.
func (e *examiner) checkUnscheduledPools() {
	for _, p := range e.UnscheduledPools {
		who := SubjectOf(p.Object, p.ClusterName())
		_, found := p.Verdict()
		if found && !e.hasOutlivedCluster(who, p) {
			e.readPoolVerdict(p, e.verdict(who))
			e.reportInvalidTaints(who, nil)
		}
	}
}

// reportInvalidTaints gives an invalid nodeTaints variable an alert. A conflict has one for each Machine.
func (e *examiner) reportInvalidTaints(who Subject, schedules []*v1alpha1.ScheduledPool) {
	reportsIt := func(sp *v1alpha1.ScheduledPool) bool {
		return conditions.GetReason(sp, v1alpha1.ReadyCondition) == v1alpha1.InvalidTaintsReason
	}
	if e.verdict(who).Reason == v1alpha1.InvalidTaintsReason && !slices.ContainsFunc(schedules, reportsIt) {
		e.Problems.Insert(Problem{who, stalled, v1alpha1.InvalidTaintsReason})
	}
}

// riskOf returns a problem if the next start of a pool will fail.
func riskOf(h *Hosts) []Problem {
	risk := h.Object.(pool.Pool).Risk()
	if risk.Health < health.Problem {
		return nil
	}
	return []Problem{{h.Subject, stalled, risk.Reason}}
}

func (e *examiner) checkScheduledPool(sp *v1alpha1.ScheduledPool, pools []*Hosts) {
	who := SubjectOf(sp, sp.Spec.ClusterName)
	whole := e.judge(who, sp, sp.Status.ObservedGeneration, sp.Status.NextChange.Time, sp.Status.Outcome)
	reason := conditions.GetReason(sp, v1alpha1.ReadyCondition)
	found := taintProblems(who, sp)
	// A pool that is late has its own alert.
	late := reason == v1alpha1.PoolScalingPendingReason && slices.ContainsFunc(pools, func(h *Hosts) bool { return h.LateEdge != "" })
	if IsNotApplied(sp) && !late {
		found = append(found, e.blameSharedSchedule(faultySchedule(sp, pools), Problem{who, poolScheduleNotApplied, reason}))
	}

	isStale := whole.Reason == StaleReason
	reports := report.ReportsOf(sp)
	verdicts := report.VerdictsOf(sp)
	for _, h := range pools {
		p := h.Object.(pool.Pool)
		v := e.verdict(h.Subject)
		report, listed := reports.Of(p)
		if !listed {
			report = estimate(h, *report.Outcome)
		}
		published, isPublished := verdicts[p.String()]
		v.Published = v.Published || isPublished
		v.awaitsScaling = v.awaitsScaling || report.Reason == v1alpha1.PoolScalingPendingReason
		v.ProviderReports = v.ProviderReports || report.Outcome != nil && report.Outcome.ProviderReports
		v.hasMissedDeadline = v.hasMissedDeadline || hasMissedDeadline(report)
		switch {
		case isStale || isUnusable(sp):
			cause := whole.Finding
			cause.Raise(v.Finding) // Another schedule of the pool reports only the symptom.
			v.Finding = cause
			v.Cause = cmp.Or(v.Cause, whole.Cause)
		case isPublished:
			v.Raise(withRiskMessage(published, p))
		default:
			v.Raise(e.judgeReport(sp, report))
		}
		v.Raise(whole.lagging)
		if listed && !isStale && !conditions.IsTrue(sp, v1alpha1.PausedCondition) {
			lagging := e.findingOf(findCountLag(h, sp, report.ReadyNodes))
			v.allowFor(lagging)
			if lagging.Reason != StaleReason {
				v.ReadyNodes = new(report.ReadyNodes)
			}
		}
		e.noteFailedWindow(h.Subject, SubjectOf(sp, h.ClusterName), report.LastFailedWindow, report.Outcome)
		found = append(found, e.problemsOfPool(sp, h, report)...)
	}
	e.report(who, sp, sp.Status.ObservedGeneration, found)
}

// withRiskMessage prefers the pool's own message about a risk, because the verdict on a group of pools has no details.
func withRiskMessage(f health.Finding, p pool.Pool) health.Finding {
	risk := p.Risk()
	if risk.Reason == f.Reason {
		f.Message = risk.Message
	}
	return f
}

// isUnusable reports whether the manager cannot evaluate a ScheduledPool.
func isUnusable(sp *v1alpha1.ScheduledPool) bool {
	reason := conditions.GetReason(sp, v1alpha1.ReadyCondition)
	return reason == v1alpha1.InvalidSpecReason || reason == v1alpha1.ScheduleNotFoundReason
}

// faultySchedule returns the other ScheduledPool that keeps sp from being applied, or else sp.
func faultySchedule(sp *v1alpha1.ScheduledPool, pools []*Hosts) *v1alpha1.ScheduledPool {
	for _, h := range pools {
		i := slices.IndexFunc(h.Schedules, isUnusable)
		if i >= 0 && conditions.GetReason(sp, v1alpha1.ReadyCondition) == v1alpha1.PoolInvalidScheduleReason {
			return h.Schedules[i]
		}
	}
	return sp
}

// estimate returns a report for a pool that the status does not name. All such pools share their deadlines.
func estimate(h *Hosts, unlisted v1alpha1.Outcome) v1alpha1.PoolStatus {
	if !h.LacksNodes {
		unlisted.MissingNodes = nil
	}
	if !h.HasSurplus {
		unlisted.UnwantedHosts = nil
	}

	overdue := outcome.Overdue(&unlisted)
	if overdue == nil {
		return v1alpha1.PoolStatus{Ready: metav1.ConditionTrue}
	}
	return v1alpha1.PoolStatus{Ready: metav1.ConditionFalse, Reason: overdue.Reason, Message: overdue.Message + ", in this and possibly other pools", Outcome: &unlisted}
}

// judgeReport stands in for the verdict on a pool if the manager has published none.
func (e *examiner) judgeReport(sp *v1alpha1.ScheduledPool, report v1alpha1.PoolStatus) health.Finding {
	since := ptr.Deref(conditions.GetLastTransitionTime(sp, v1alpha1.ReadyCondition), metav1.Time{})
	f := health.JudgeReady(metav1.Condition{Status: report.Ready, Reason: report.Reason, Message: report.Message, LastTransitionTime: since}, report.Outcome, e.Now)
	overdue := outcome.Overdue(report.Outcome)
	if f.Message == "" && overdue != nil { // A group of pools has no message.
		f.Message = overdue.Message
	}
	if report.NodesWithoutMachine > 0 {
		f.Raise(health.Of(v1alpha1.NodeWithoutMachineReason, conditions.GetMessage(sp, v1alpha1.NodeLeftBehindCondition)))
	}
	return f
}

// problemsOfPool reports missed deadlines once for each Cluster of a ScheduledPool, unless a delay is their cause.
func (e *examiner) problemsOfPool(sp *v1alpha1.ScheduledPool, h *Hosts, report v1alpha1.PoolStatus) []Problem {
	found := riskOf(h)
	if report.NodesWithoutMachine > 0 {
		found = append(found, Problem{h.Subject, stalled, v1alpha1.NodeWithoutMachineReason})
	}

	rule := health.RuleOf(report.Reason)
	notApplied := (rule.Stalls && !rule.Remote) || IsScalingRefused(h.Object)
	isCordoned := report.Reason == v1alpha1.NodeCordonedReason // Earlier releases store maintenance as a missing Node.
	replicas := h.Object.(pool.Pool).Replicas()
	hasStartedNodes := replicas >= report.WantedNodes
	isPaused := e.PausedBy(h.Subject, h.Object, h.Schedules...) != nil
	for _, f := range outcome.Findings(report.Outcome) {
		isMissing := f.Reason == v1alpha1.NodeMissingReason
		precedesTransition := !isMissing || report.ReadyNodes < replicas
		missed := Problem{SubjectOf(sp, h.ClusterName), f.Reason, ""}
		switch {
		case !f.Overdue || (isMissing && (notApplied || isCordoned)):
		case isMissing && isPaused && hasStartedNodes && h.LacksNodes: // The pause has not delayed their start.
			found = append(found, missed)
		case !isPaused && h.LateEdge != "" && precedesTransition:
			found = append(found, missed)
		case !conditions.IsTrue(sp, v1alpha1.PausedCondition):
			found = append(found, ptr.Deref(e.delayOf(h), missed))
		case isMissing && h.LacksNodes: // A paused status is not updated, so the deadline passed before the pause.
			found = append(found, missed)
		}
	}
	return found
}

// checkMachines checks the taints of the Machines in pools. A ScheduledPool reports one conflict for all its Machines.
func (e *examiner) checkMachines(all []*Hosts) {
	inConflict := func(sp *v1alpha1.ScheduledPool) bool {
		return conditions.IsTrue(sp, v1alpha1.TaintOwnershipConflictCondition)
	}

	reported := slices.DeleteFunc(slices.Clone(all), func(h *Hosts) bool { return !slices.ContainsFunc(h.Schedules, inConflict) })
	each(e.Machines, func(m *clusterv1.Machine) {
		owns := func(h *Hosts) bool { return pool.HasMember(h.Object.(pool.Pool), m) }
		for _, p := range taintProblems(SubjectOf(m, m.Spec.ClusterName), m) {
			if p.Alert != taintConflict || !slices.ContainsFunc(reported, owns) {
				e.Problems.Insert(p)
				e.explainUnscheduledPoolOf(m)
			}
		}
	})
}

// explainUnscheduledPoolOf keeps a pool from raising a second alert for the conflict or the hold of its Machine.
func (e *examiner) explainUnscheduledPoolOf(m *clusterv1.Machine) {
	for _, p := range e.UnscheduledPools {
		reason := conditions.GetReason(p, pool.ScheduleVerdictCondition)
		repeatsMachine := reason == v1alpha1.NodeHeldTooLongReason || reason == v1alpha1.TaintOwnershipConflictReason
		if repeatsMachine && pool.HasMember(p, m) {
			e.reportedByMachine = append(e.reportedByMachine, SubjectOf(p.Object, p.ClusterName()))
		}
	}
}
