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
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func (e *examiner) checkScheduledMachine(sm *v1alpha1.ScheduledMachine) {
	who := SubjectOf(sm, sm.Spec.ClusterName)
	st := &sm.Status
	v := e.judge(who, sm, st.ObservedGeneration, ptr.Deref(st.NextChange, metav1.Time{}).Time, st.Outcome)
	found := taintProblems(who, sm)
	if !e.hasOutlivedCluster(who, sm) {
		e.noteWarnings(who, sm)
		e.noteFailedWindow(who, who, st.LastFailedWindow, st.Outcome)
	}

	isCordoned := conditions.GetReason(sm, v1alpha1.ReadyCondition) == v1alpha1.NodeCordonedReason // Earlier releases store maintenance as a missing Node.
	lacksNode := outcome.IsOverdue(st.Outcome, v1alpha1.NodeMissingReason) && !isCordoned
	switch {
	case outcome.IsOverdue(st.Outcome, v1alpha1.HostNotDeletedReason):
		found = append(found, Problem{who, hostNotDeleted, ""})
	case st.Phase == v1alpha1.PhaseError:
		found = append(found, e.blameSharedSchedule(sm, Problem{who, machineMissing, conditions.GetReason(sm, v1alpha1.ReadyCondition)}))
	case lacksNode && !conditions.IsTrue(sm, v1alpha1.NodeHeldCondition):
		found = append(found, Problem{who, nodeMissing, ""})
	case v.Stalls() && conditions.IsFalse(sm, v1alpha1.ObjectsValidCondition):
		found = append(found, Problem{who, machineMissing, v.Reason})
	}

	reclaim := conditions.GetReason(sm, v1alpha1.ReclaimArmedCondition)
	if health.RuleOf(reclaim).Health == health.Problem && !lacksNode {
		found = append(found, Problem{who, reclaimNotArmed, reclaim})
	}

	activation, cleanup := AnnouncedEdges(sm)
	first := instants.Earliest(activation, cleanup)
	switch {
	case first.IsZero() || first.After(e.Now):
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
