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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

// SetStalled sets the Stalled condition, which reports whether the object needs user action. It
// returns the given result, with an earlier requeue if Stalled will become True after a delay.
//
// Tools that use kstatus, such as Flux and Helm, treat only Stalled as a failure. They treat any other
// object that is not Ready as in progress:
// https://github.com/kubernetes-sigs/cli-utils/blob/v0.37.2/pkg/kstatus/status/generic.go#L48-L69
func SetStalled(o Object, result ctrl.Result) ctrl.Result {
	cause := causeOfStall(o)
	before := conditions.Get(o, v1alpha1.StalledCondition)
	if before != nil && before.ObservedGeneration != o.GetGeneration() {
		before = nil // A spec change restarts the delay before Stalled becomes True.
		conditions.Delete(o, v1alpha1.StalledCondition)
	}
	if !cause.Stalls() {
		conditions.Delete(o, v1alpha1.StalledCondition)
		return result
	}

	stalled := metav1.ConditionTrue
	remaining := health.RuleOf(cause.Reason).Delay
	switch {
	case before != nil && before.Status == metav1.ConditionTrue:
		remaining = 0
	case before != nil:
		remaining -= time.Since(before.LastTransitionTime.Time)
	}

	if remaining > 0 {
		stalled = metav1.ConditionFalse
		result = util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: remaining})
	}

	conditions.Set(o, metav1.Condition{Type: v1alpha1.StalledCondition, Status: stalled, Reason: cause.Reason, Message: cause.Message})
	return result
}

// causeOfStall judges Ready, and the conditions whose problems Ready does not repeat.
func causeOfStall(o Object) health.Finding {
	for _, conditionType := range []string{v1alpha1.ReadyCondition, "ScheduleAtRisk", v1alpha1.NodeLeftBehindCondition} {
		c := ptr.Deref(conditions.Get(o, conditionType), metav1.Condition{})
		f := health.Judge([]metav1.Condition{c}, nil, c.LastTransitionTime.Time)
		if f.Stalls() {
			return f
		}
	}
	return health.Finding{}
}

// stallsForPool reports whether a missing pool has outlasted the delay of Stalled. Until then, it causes no Warning
// Event, because Cluster API creates the pools of a ClusterClass only after their Cluster.
func stallsForPool(o Object) bool {
	return conditions.IsTrue(o, v1alpha1.StalledCondition) && conditions.GetReason(o, v1alpha1.StalledCondition) == v1alpha1.PoolNotFoundReason
}

// NeedsUserAction reports whether a reason describes a problem that a user must fix.
func NeedsUserAction(reason string) bool { return health.RuleOf(reason).Stalls }
