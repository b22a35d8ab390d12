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

package situation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	poolreport "github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// ScheduledPool explains the state of a ScheduledPool's schedule. It omits what the status reports about a single pool,
// which [PoolSize] has.
func ScheduledPool(sp *v1alpha1.ScheduledPool) Answer {
	ready, active := conditions.Get(sp, v1alpha1.ReadyCondition), conditions.Get(sp, v1alpha1.ScheduleActiveCondition)
	subject := "ScheduledPool " + sp.Name
	switch {
	case conditions.IsTrue(sp, v1alpha1.PausedCondition):
		return Answer{Says: subject + " is paused, so its pools keep their size.", Because: []string{withPeriod(health.PauseCause(sp))}}
	case ready == nil || active == nil:
		return explainReady(subject+" has not been reconciled.", nil, false)
	}

	isAboutPools := hasReportWithReason(sp, ready.Reason)
	own := *ready
	if isAboutPools {
		own.Message = ""
	}

	summary := fmt.Sprintf("%s matches %s.", subject, status.Count(ptr.Deref(sp.Status.Pools, 0), "pool"))
	a := explainReady(summary, &own, sp.Status.ObservedGeneration == sp.Generation)
	if !a.mentions(active.Message) {
		a.addReason(poolScheduleMessage(active))
	}
	if isAboutPools {
		a.addFaults(sp, pool.ScheduleAtRiskCondition)
	} else {
		a.addFaults(sp)
		a.Because = append(a.Because, describeOutcome(sp.Status.Outcome)...)
	}

	inside := "its previous size"
	if sp.Spec.Inside != nil {
		inside = "size " + sizing.SizeOf(*sp.Spec.Inside).String()
	}
	if sp.Spec.Outside == (v1alpha1.PoolSize{}) {
		a.addReason(fmt.Sprintf("Each pool should have at least %s inside the schedule.", inside))
	} else {
		a.addReason(fmt.Sprintf("Each pool should have %s inside the schedule and size %s outside it%s.",
			inside, sizing.SizeOf(sp.Spec.Outside), sizing.CeilingSuffix(sp.Spec.Inside, sp.Spec.Outside)))
	}

	for _, taint := range sp.Spec.NodeTaints {
		a.addDeclaredTaint(taint)
	}

	if len(sp.Spec.ShutdownNotice) > 0 {
		a.addReason("After an edit, the taints of shutdownNotice change when the schedules have settled, by default a minute later.")
	}

	tainted := conditions.Get(sp, v1alpha1.NodeTaintedCondition)
	if tainted != nil && (tainted.Status == metav1.ConditionTrue || tainted.Reason != ready.Reason) { // Ready can repeat a failure.
		a.addReason(describeCondition(tainted))
	}
	return a
}

// poolScheduleMessage turns the ScheduleActive condition of a ScheduledPool into a sentence. That condition ignores
// Bookings, because each applies to only one Cluster.
func poolScheduleMessage(active *metav1.Condition) string {
	isInactive := active.Status == metav1.ConditionFalse && schedule.IsScheduleReason(active.Reason)
	if !isInactive || schedule.Overridden(active.Reason) { // A stop takes precedence over Bookings.
		return scheduleMessage(active)
	}
	return "Without a Booking, the schedule is " + lowerFirst(active.Message)
}

// hasReportWithReason reports whether the status lists a pool that is in the given state.
func hasReportWithReason(sp *v1alpha1.ScheduledPool, reason string) bool {
	return slices.ContainsFunc(sp.Status.PoolStatuses, func(p v1alpha1.PoolStatus) bool { return p.Reason == reason })
}

// PoolSize explains the size of a MachineDeployment or MachinePool, with what the status of its schedules reports
// about it. It omits facts that the earlier answer already contains.
func PoolSize(p pool.Pool, progress pool.Progress, earlier Answer, schedules ...*v1alpha1.ScheduledPool) Answer {
	a := countReadyNodes(p, progress, schedules)
	facts := append(describeReports(p, schedules), progress.Shortfall, progress.Removal, conditions.GetMessage(p, pool.ScheduleAtRiskCondition),
		describeFailedWindow(p, schedules), conditions.GetMessage(p, pool.ReplicasScheduledCondition), ownership.DescribeManualScaling(p))
	if state := p.State(); state.Saved.Replicas != nil && state.InvalidSavedSize() == "" {
		facts = append(facts, describeSavedSize(p, *state.Saved.Replicas, schedules))
	}

	known := slices.Clone(earlier.Because)
	for _, sp := range schedules { // Each schedule has a section with its state.
		known = append(known, conditions.GetMessage(sp, v1alpha1.ScheduleActiveCondition))
	}

	for _, fact := range facts {
		a.addFact(WithoutSentences(fact, strings.Join(slices.Concat(known, a.Because), "\n")))
	}
	return a
}

// describeReports returns the messages and the deadlines that the status of each schedule lists for a pool.
func describeReports(p pool.Pool, schedules []*v1alpha1.ScheduledPool) (facts []string) {
	for _, sp := range schedules {
		report, found := poolreport.ReportsOf(sp).Of(p)
		if !found {
			continue
		}
		if report.Verdict.Message != poolreport.GroupMessage {
			facts = append(facts, report.Verdict.Message)
		}
		if !conditions.IsTrue(sp, v1alpha1.PausedCondition) { // A pause freezes all but the verdict.
			facts = append(facts, report.Message)
			facts = append(facts, describeOutcome(report.Outcome)...)
		}
	}
	return facts
}

// describeSavedSize says when a pool returns to its own size. A schedule with an inside size takes precedence over it.
func describeSavedSize(p pool.Pool, replicas int32, schedules []*v1alpha1.ScheduledPool) string {
	hasInside := slices.ContainsFunc(schedules, func(sp *v1alpha1.ScheduledPool) bool { return sp.Spec.Inside != nil })
	if p.Replicas() < replicas && !hasInside {
		return "It wakes with " + status.Count(replicas, "Machine")
	}
	if p.Replicas() > replicas {
		return "Its own size is " + status.Count(replicas, "Machine") + ", but removing its schedules does not shrink it"
	}
	return "Without a schedule, it returns to " + status.Count(replicas, "Machine")
}

// describeFailedWindow returns the warning about the last window of a pool, or "" if that has not failed.
func describeFailedWindow(p pool.Pool, schedules []*v1alpha1.ScheduledPool) string {
	failed := p.FailureIn(pool.LastWindowFailedCondition)
	for _, sp := range schedules {
		report, _ := poolreport.ReportsOf(sp).Of(p)
		failed = cmp.Or(failed, report.LastFailedWindow)
	}
	if failed == nil {
		return ""
	}
	return health.OfFailedWindow(*failed).Message
}

// countReadyNodes reports how many Nodes of a pool are Ready. It prefers the manager's count, which omits the Nodes
// that accept no Pods.
func countReadyNodes(p pool.Pool, progress pool.Progress, schedules []*v1alpha1.ScheduledPool) Answer {
	const caveat = "That count can include cordoned and gated Nodes, which accept no Pods."
	subject := fmt.Sprintf("%s of Cluster %s", p, p.ClusterName())
	for _, sp := range schedules {
		report, found := poolreport.ReportsOf(sp).Of(p)
		isCounting := sp.Status.ReadyNodes != nil && !conditions.IsTrue(sp, v1alpha1.PausedCondition)
		if !found || !isCounting {
			continue
		}
		a := Answer{Says: fmt.Sprintf("%s has %d of %d Nodes Ready and schedulable, according to the manager.", subject, report.ReadyNodes, p.Replicas())}
		if report.ReadyNodes != progress.ReadyNodes {
			a.addReason(fmt.Sprintf("Cluster API counts %d. %s", progress.ReadyNodes, caveat))
		}
		return a
	}

	a := Answer{Says: fmt.Sprintf("%s has %d of %d Nodes Ready, according to Cluster API.", subject, progress.ReadyNodes, p.Replicas())}
	if progress.ReadyNodes > 0 {
		a.Says += " " + caveat
	}
	return a
}
