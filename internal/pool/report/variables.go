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
	"context"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// taintFailures are the reasons of NodeTainted that do not end when a Node starts.
var taintFailures = []string{v1alpha1.InvalidTaintsReason, v1alpha1.TaintOwnershipConflictReason, v1alpha1.PatchFailedReason}

// observeTaintVariable reads the taints of the ClusterClass variable, and whether a Machine reports that they fail.
func (p *observedPool) observeTaintVariable(ctx context.Context, c client.Reader, cluster *clusterv1.Cluster) error {
	ref, inTopology := variables.PoolOf(p.Object)
	if !inTopology {
		return nil
	}

	taints, declared, invalid := variables.NodeTaintsOf(cluster, ref)
	p.taints = taints
	if !declared && invalid == nil {
		return nil
	}

	machines, err := p.Machines(ctx, c)
	p.earlyPods = findEarlyPods(machines)

	var first string // The order of the Machines varies, and the message must not.
	for i := range machines {
		m := &machines[i]
		tainted := conditions.Get(m, v1alpha1.NodeTaintedCondition)
		fails := tainted != nil && tainted.Status == metav1.ConditionFalse && slices.Contains(taintFailures, tainted.Reason)
		isFirst := first == "" || m.Name < first
		if fails && isFirst && m.DeletionTimestamp.IsZero() {
			first = m.Name
			p.taintFailure = health.Of(tainted.Reason, "Machine "+m.Name+": "+tainted.Message)
		}
	}
	return err
}

// findLongHold reports the first Machine whose Node has had the pending taint for too long. A pool with a schedule does
// not need this, because such a Node counts as missing there.
func findLongHold(ctx context.Context, c client.Reader, p pool.Pool) (health.Finding, error) {
	machines, err := p.Machines(ctx, c)
	for i := range machines {
		m := &machines[i]
		held := conditions.Get(m, v1alpha1.NodeHeldCondition)
		if held != nil && held.Reason == v1alpha1.NodeHeldTooLongReason && m.DeletionTimestamp.IsZero() {
			return health.Of(held.Reason, "Machine "+m.Name+": "+held.Message), nil
		}
	}
	return health.Finding{}, err
}

// warnAboutIgnoredVariable returns a Warning if only the feature gate disables the schedule variable of a pool. Unlike
// enabled: false, that is often a mistake, because an upgrade drops the gates unless the user sets them again.
func warnAboutIgnoredVariable(e *schedules.Evaluator, cluster *clusterv1.Cluster, p pool.Pool) health.Finding {
	message := e.DescribeIgnoredVariable(cluster, p)
	if message == "" {
		return health.Finding{}
	}
	return health.Warning.Because(v1alpha1.DisabledReason, message)
}

// History is what one report about a pool without a ScheduledPool passes to the next.
type History struct {
	// Last holds the running deadlines and the last failed window.
	Last  v1alpha1.PoolStatus
	cause cause
}

// VariableReport is the state of a pool that has ClusterClass variables or the pending taint, but no ScheduledPool.
type VariableReport struct {
	// Finding is empty if there is nothing to report, or if a ScheduledPool reports it.
	health.Finding
	History
	// NextChange is the next time at which the report can change without an event.
	NextChange time.Time
}

// ReadVariables judges a pool by the same rules as the pools of a ScheduledPool.
func (r Reader) ReadVariables(ctx context.Context, p pool.Pool, cluster *clusterv1.Cluster, previous History) (VariableReport, error) {
	observed, err := r.observe(ctx, p, cluster)
	if err != nil {
		return VariableReport{}, err
	}

	schedules := observed.decision.Schedules()
	hasScheduledPool := slices.ContainsFunc(schedules, func(s sizing.Source) bool { return s.Name != "" && !s.IsDisabled() })
	hasVariable := slices.ContainsFunc(schedules, func(s sizing.Source) bool { return s.Name == "" })
	fault := health.JudgeFaults(p.GetConditions())
	switch {
	case hasScheduledPool:
		return VariableReport{}, nil
	case !hasVariable:
		found := observed.taintFailure
		longHold, err := findLongHold(ctx, r.Evaluator.Reader, p)
		found.Raise(longHold)
		found.Raise(observed.earlyPods)
		found.Raise(observed.ignoredVariable)
		found.Raise(health.OfDeclaredTaints(observed.taints))
		return VariableReport{Finding: found}, err
	case len(observed.decision.Target.Sources) == 0: // The variable is disabled or invalid.
		longHold, err := findLongHold(ctx, r.Evaluator.Reader, p)
		fault.Raise(observed.taintFailure)
		fault.Raise(longHold)
		fault.Raise(observed.earlyPods)
		var kept History
		if !observed.decision.IsSwitchedOff() {
			kept.Last.LastFailedWindow = previous.Last.LastFailedWindow
		}
		return VariableReport{Finding: fault, History: kept}, err
	}

	observed.previous = previous.Last
	observed.cause = previous.cause
	observed, report := r.measureAlone(ctx, observed)
	report.LastFailedWindow = observed.lastFailedWindow(r.Evaluator.Now)
	return VariableReport{
		Finding:    observed.judge(report, scheduleFacts{}),
		History:    History{Last: report, cause: observed.nextCause(report)},
		NextChange: instants.Next(r.Evaluator.Now, observed.decision.Until(), outcome.NextDeadline(report.Outcome), r.Evaluator.Now.Add(observed.RecheckAfter)),
	}, nil
}
