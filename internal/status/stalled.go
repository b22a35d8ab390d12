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

package status

import (
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// soon is for how long what is in the way may still go by itself: tools apply a template, or take
// the old owner of a name away, moments after what needs it.
const soon = time.Minute

// stallAfter maps each Ready reason that needs user action to the delay before Stalled becomes True.
var stallAfter = map[string]time.Duration{
	v1alpha1.InvalidSpecReason:     0,
	v1alpha1.InvalidTaintsReason:   0,
	v1alpha1.InvalidSelectorReason: 0,
	v1alpha1.InvalidPatchesReason:  0,

	v1alpha1.ClusterNotFoundReason:        soon,
	v1alpha1.ScheduleNotFoundReason:       soon,
	v1alpha1.TemplateNotFoundReason:       soon,
	v1alpha1.VersionMissingReason:         soon,
	v1alpha1.UnknownFieldReason:           soon, // A provider that is being installed may know it.
	v1alpha1.NameTakenReason:              soon,
	v1alpha1.CreateFailedReason:           soon,
	v1alpha1.DeleteFailedReason:           soon,
	v1alpha1.TaintOwnershipConflictReason: soon,
	v1alpha1.PatchFailedReason:            soon,
	v1alpha1.ClusterTakenReason:           soon,
	v1alpha1.WriteFailedReason:            soon,
	v1alpha1.ApplyFailedReason:            soon,
	v1alpha1.NodesWouldLoseAgentReason:    soon,
	v1alpha1.ChangedByOthersReason:        soon,
}

// Stall says in the condition Stalled whether a person has to mend what Ready tells of. What it
// returns is the result, or one that looks again when time alone changes that. Tools that wait by
// kstatus, as Flux and Helm do, take this condition alone for a failure, and whatever else is not
// Ready for progress:
// https://github.com/kubernetes-sigs/cli-utils/blob/v0.37.2/pkg/kstatus/status/generic.go#L48-L69
func Stall(o Object, result ctrl.Result) ctrl.Result {
	ready, before := conditions.Get(o, v1alpha1.ReadyCondition), conditions.Get(o, v1alpha1.StalledCondition)
	if before != nil && before.ObservedGeneration != o.GetGeneration() {
		before = nil // Another spec has its time anew.
		conditions.Delete(o, v1alpha1.StalledCondition)
	}
	if ready == nil || ready.Status != metav1.ConditionFalse || !NeedsUserAction(ready.Reason) {
		conditions.Delete(o, v1alpha1.StalledCondition)
		return result
	}
	is, left := metav1.ConditionTrue, stallAfter[ready.Reason]
	switch {
	case before != nil && before.Status == metav1.ConditionTrue:
		left = 0
	case before != nil:
		left -= time.Since(before.LastTransitionTime.Time)
	}
	if left > 0 {
		is = metav1.ConditionFalse
		result = util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: left})
	}
	conditions.Set(o, metav1.Condition{Type: v1alpha1.StalledCondition, Status: is, Reason: ready.Reason, Message: ready.Message})
	return result
}

// NeedsUserAction tells whether a reason of Ready is one that a person has to end.
func NeedsUserAction(reason string) bool {
	_, found := stallAfter[reason]
	return found
}

// UserActionReasons returns all reasons for which [NeedsUserAction] is true, in alphabetical order.
func UserActionReasons() []string {
	return slices.Sorted(maps.Keys(stallAfter))
}
