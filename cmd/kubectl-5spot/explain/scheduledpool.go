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

package explain

import (
	"cmp"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// ScheduledPool explains the state of a ScheduledPool's schedule, and whether its pools follow it.
func ScheduledPool(sp *v1alpha1.ScheduledPool) Answer {
	ready, active := conditions.Get(sp, v1alpha1.ReadyCondition), conditions.Get(sp, v1alpha1.ScheduleActiveCondition)
	subject := "ScheduledPool " + sp.Name
	verdict, published := health.Published(sp)
	if !published {
		verdict = health.JudgeFaults(sp.Status.Conditions)
	}
	hasProblem := verdict.Health == health.Problem
	switch {
	case conditions.IsTrue(sp, v1alpha1.PausedCondition):
		a := Answer{Says: subject + " is paused, so its pools keep their size.", Because: []string{withPeriod(conditions.GetMessage(sp, v1alpha1.PausedCondition))}}
		if published && hasProblem {
			a.addFact(verdict.Message)
		}
		return a
	case ready == nil || active == nil:
		return explainReady(subject, nil, false)
	}
	a := explainReady(subject, ready, sp.Status.ObservedGeneration == sp.Generation)
	switch {
	case hasProblem && ready.Status == metav1.ConditionTrue:
		a.Says = fmt.Sprintf("%s is Ready, but has a problem (%s).", subject, verdict.Reason)
	case hasProblem && published:
		a.Says = fmt.Sprintf("%s is not Ready (%s).", subject, verdict.Reason)
	}
	a.addFact(active.Message)
	a.addFaults(sp)
	if published && verdict.NeedsAttention() {
		a.addFact(verdict.Message)
	}
	for _, sentence := range describeOutcome(sp.Status.Outcome) {
		a.addReason(sentence)
	}
	inside := "its previous size"
	if sp.Spec.Inside != nil {
		inside = "size " + pool.SizeOf(*sp.Spec.Inside).String()
	}
	if sp.Spec.Outside == (v1alpha1.PoolSize{}) {
		a.addReason(fmt.Sprintf("Each pool should have at least %s inside the schedule.", inside))
	} else {
		a.addReason(fmt.Sprintf("Each pool should have %s inside the schedule and size %s outside it%s.",
			inside, pool.SizeOf(sp.Spec.Outside), pool.CeilingSuffix(sp.Spec.Inside, sp.Spec.Outside)))
	}
	for _, taint := range sp.Spec.NodeTaints {
		a.addReason("Each Node should have the taint " + taints.Format(taint) + ".")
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

// PoolSize explains the size of a MachineDeployment or MachinePool. It omits facts that the earlier answer
// already contains.
func PoolSize(p pool.Pool, progress pool.Progress, earlier Answer) Answer {
	return ReportedPoolSize(p, progress, earlier)
}

// ReportedPoolSize is like [PoolSize], and adds what the status of the pool's schedules reports about it.
func ReportedPoolSize(p pool.Pool, progress pool.Progress, earlier Answer, schedules ...*v1alpha1.ScheduledPool) Answer {
	a := countReadyNodes(p, progress, schedules)
	facts := []string{
		conditions.GetMessage(p, pool.ReplicasScheduledCondition), conditions.GetMessage(p, pool.ScheduleAtRiskCondition),
		ownership.DescribeManualScaling(p), progress.Shortfall, progress.Removal, describeFailedWindow(p, schedules),
	}
	if state := p.State(); state.Saved.Replicas != nil && state.InvalidSavedSize() == "" {
		facts = append(facts, fmt.Sprint("When no schedule sets the size of the pool, its replicas will return to ", *state.Saved.Replicas))
	}
	for _, fact := range facts {
		if !earlier.mentions(fact) {
			a.addFact(fact)
		}
	}
	return a
}

// describeFailedWindow returns the warning about the last window of a pool, or "" if that has not failed.
func describeFailedWindow(p pool.Pool, schedules []*v1alpha1.ScheduledPool) string {
	failed := p.FailureIn(pool.LastWindowFailedCondition)
	for _, sp := range schedules {
		report, _ := pool.ReportsOf(sp).Of(p)
		failed = cmp.Or(failed, report.LastFailedWindow)
	}
	if failed == nil {
		return ""
	}
	return pool.JudgeFailure(*failed).Message
}

// countReadyNodes reports how many Nodes of a pool are Ready. It prefers the manager's count, which omits the Nodes
// that accept no Pods.
func countReadyNodes(p pool.Pool, progress pool.Progress, schedules []*v1alpha1.ScheduledPool) Answer {
	const caveat = "That count can include cordoned and gated Nodes, which accept no Pods."
	subject := fmt.Sprintf("%s of Cluster %s", p, p.ClusterName())
	for _, sp := range schedules {
		report, found := pool.ReportsOf(sp).Of(p)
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
	return Answer{Says: fmt.Sprintf("%s has %d of %d Nodes Ready, according to Cluster API. %s", subject, progress.ReadyNodes, p.Replicas(), caveat)}
}
