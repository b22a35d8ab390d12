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

package booking

import (
	"cmp"
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/bookings/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// judgeNodes reports whether the Nodes of a target are usable. The message is empty if there is nothing to add.
func (o *observer) judgeNodes(ctx context.Context, cluster *clusterv1.Cluster, t *targets.Target) (metav1.Condition, error) {
	if t.Machine != nil {
		return judgeMachine(t.Machine), nil
	}
	previous, err := o.reportedOutcome(ctx, t.Pool)
	if err != nil {
		return metav1.Condition{}, err
	}
	report, err := o.pools.Read(ctx, t.Pool, cluster, previous)
	if err != nil {
		return metav1.Condition{}, err
	}
	stillShrinks, err := t.Pool.MachineSetsAreBelow(ctx, o.evaluator.Reader, report.WantedNodes)
	if err != nil {
		return metav1.Condition{}, err
	}
	o.changesAt(t.Decision.Until())
	o.changesAt(outcome.NextDeadline(report.Outcome))

	hasSize := !t.Decision.Due && t.Pool.Size().Max > 0
	hasNodes := hasSize && report.ReadyNodes >= report.WantedNodes
	switch {
	case hasNodes && stillShrinks:
		return notReady(v1alpha1.BookingStartingReason, "waiting for Cluster API to scale the MachineSets up again"), nil
	case hasNodes:
		return nodesReady(t.Decision.DescribeNotice()), nil
	case health.RuleOf(report.Reason).Health >= health.Warning:
		return notReady(report.Reason, report.Message), nil
	default:
		return notReady(v1alpha1.BookingStartingReason, cmp.Or(report.Message, "the scheduled size is 0")), nil
	}
}

// reportedOutcome returns the deadlines that a ScheduledPool of the pool tracks, or nil.
func (o *observer) reportedOutcome(ctx context.Context, p pool.Pool) (*v1alpha1.Outcome, error) {
	schedules, err := pool.Schedules(ctx, o.evaluator.Reader, p)
	for _, sp := range schedules {
		report, listed := pool.ReportsOf(sp).Of(p)
		if listed && report.Outcome != nil {
			return report.Outcome, nil
		}
	}
	return nil, err
}

// judgeMachine reports whether the Node of a ScheduledMachine is usable, according to its status.
func judgeMachine(sm *v1alpha1.ScheduledMachine) metav1.Condition {
	ready := ptr.Deref(conditions.Get(sm, v1alpha1.ReadyCondition), metav1.Condition{})
	staysOn := conditions.IsTrue(sm, v1alpha1.ScheduleActiveCondition) ||
		conditions.GetReason(sm, v1alpha1.ScheduleActiveCondition) == v1alpha1.DisabledReason
	switch {
	case staysOn && outcome.ReadyNodes(sm.Status.Outcome) > 0 && conditions.IsTrue(sm, v1alpha1.NodeTaintedCondition):
		return nodesReady("")
	case ready.Status == metav1.ConditionFalse:
		return notReady(ready.Reason, ready.Message)
	case !staysOn:
		return notReady(v1alpha1.BookingStartingReason, "waiting for the manager to start the Machine")
	default:
		return notReady(v1alpha1.BookingStartingReason, cmp.Or(ready.Message, "waiting for its Node"))
	}
}
