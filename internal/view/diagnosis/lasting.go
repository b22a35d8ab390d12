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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// A verdict shows one fact. The warnings in this file are read from where they are stored, so that their alerts do not
// resolve while an outage, a pause or another problem has the verdict.

// lastingConditions report what only a user can change.
var lastingConditions = []string{v1alpha1.ObjectsValidCondition, pool.ScheduleAtRiskCondition, v1alpha1.NodeLeftBehindCondition}

// noteWarnings adds the warnings in the [lastingConditions] of a ScheduledMachine or a pool.
func (e *examiner) noteWarnings(who Subject, o status.Object) {
	for _, conditionType := range lastingConditions {
		c := conditions.Get(o, conditionType)
		if c == nil {
			continue
		}
		f := health.JudgeFaults([]metav1.Condition{*c})
		if f.Health == health.Warning && !f.IsPause() {
			e.lasting = append(e.lasting, Problem{who, needsAttention, f.Reason})
		}
	}
}

// noteFailedWindow adds a failed window, unless it is still open and its missing Node has an alert of its own. A failed
// start keeps its first alert, whose subject is the owner of the schedule. failed and measured may be nil.
func (e *examiner) noteFailedWindow(who, owner Subject, failed *v1alpha1.FailedWindow, measured *v1alpha1.Outcome) {
	if failed == nil {
		return
	}

	isOpen := outcome.DescribesMissingNodes(failed, measured)
	isMachine := who.Kind == "ScheduledMachine"
	hasOwnAlert := isOpen && (isMachine || measured.MissingNodes.Overdue) // A pool that shrinks can fail before the deadline of its Nodes.
	cause := health.RuleOf(failed.Reason)
	hadNoMachine := cause.Stalls && !cause.Remote
	switch reason := health.OfFailedWindow(*failed).Reason; {
	case isMachine && hadNoMachine:
		e.Problems.Insert(Problem{who, machineMissing, failed.Reason})
	case hasOwnAlert:
	case reason == v1alpha1.LastWindowFailedReason:
		e.lasting = append(e.lasting, Problem{owner, needsAttention, reason})
	default:
		e.lasting = append(e.lasting, Problem{who, needsAttention, reason})
	}
}
