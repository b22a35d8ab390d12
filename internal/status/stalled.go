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

// transientErrorDelay is how long a problem may last before it counts as stalled. Some problems resolve
// themselves: for example, a GitOps tool may apply a template shortly after the object that refers to it.
const transientErrorDelay = time.Minute

// stallAfter maps each Ready reason that needs user action to the delay before Stalled becomes True.
var stallAfter = map[string]time.Duration{
	v1alpha1.InvalidSpecReason:     0,
	v1alpha1.InvalidTaintsReason:   0,
	v1alpha1.InvalidSelectorReason: 0,
	v1alpha1.InvalidPatchesReason:  0,

	// These reasons are only reported after a deadline of their own.
	v1alpha1.NodeMissingReason:    0,
	v1alpha1.HostNotDeletedReason: 0,

	v1alpha1.ClusterNotFoundReason:        transientErrorDelay,
	v1alpha1.ScheduleNotFoundReason:       transientErrorDelay,
	v1alpha1.TemplateNotFoundReason:       transientErrorDelay,
	v1alpha1.SSHKeyNotFoundReason:         transientErrorDelay,
	v1alpha1.VersionMissingReason:         transientErrorDelay,
	v1alpha1.VersionSkewReason:            transientErrorDelay,
	v1alpha1.UnknownFieldReason:           transientErrorDelay, // A provider upgrade in progress may add the field.
	v1alpha1.NameTakenReason:              transientErrorDelay,
	v1alpha1.CreateFailedReason:           transientErrorDelay,
	v1alpha1.DeleteFailedReason:           transientErrorDelay,
	v1alpha1.TaintOwnershipConflictReason: transientErrorDelay,
	v1alpha1.PatchFailedReason:            transientErrorDelay,
	v1alpha1.ClusterTakenReason:           transientErrorDelay,
	v1alpha1.WriteFailedReason:            transientErrorDelay,
	v1alpha1.UnsupportedClusterReason:     transientErrorDelay,
	v1alpha1.ApplyFailedReason:            transientErrorDelay,
	v1alpha1.NodesWouldLoseAgentReason:    transientErrorDelay,
	v1alpha1.ChangedByOthersReason:        transientErrorDelay,
	v1alpha1.PodRejectedReason:            transientErrorDelay,
	v1alpha1.NodesLostAgentReason:         transientErrorDelay,

	v1alpha1.PoolNotFoundReason:        transientErrorDelay,
	v1alpha1.PoolReplicasPinnedReason:  transientErrorDelay,
	v1alpha1.PoolScaleFailedReason:     transientErrorDelay,
	v1alpha1.PoolInvalidScheduleReason: transientErrorDelay,

	v1alpha1.GateNotToleratedReason:      transientErrorDelay,
	v1alpha1.GateKeyInUseReason:          transientErrorDelay,
	v1alpha1.GateTaintConflictReason:     transientErrorDelay,
	v1alpha1.GateDaemonSetNotFoundReason: 10 * time.Minute, // A new Cluster needs time to install its add-ons.
}

// Stall sets the Stalled condition, which reports whether the reason of Ready needs user action. It
// returns the given result, with an earlier requeue if Stalled will become True after a delay.
//
// Tools that use kstatus, such as Flux and Helm, treat only Stalled as a failure. They treat any other
// object that is not Ready as in progress:
// https://github.com/kubernetes-sigs/cli-utils/blob/v0.37.2/pkg/kstatus/status/generic.go#L48-L69
func Stall(o Object, result ctrl.Result) ctrl.Result {
	ready, before := conditions.Get(o, v1alpha1.ReadyCondition), conditions.Get(o, v1alpha1.StalledCondition)
	if before != nil && before.ObservedGeneration != o.GetGeneration() {
		before = nil // A spec change restarts the delay before Stalled becomes True.
		conditions.Delete(o, v1alpha1.StalledCondition)
	}
	if ready == nil || ready.Status != metav1.ConditionFalse || !NeedsUserAction(ready.Reason) {
		conditions.Delete(o, v1alpha1.StalledCondition)
		return result
	}
	stalled, remaining := metav1.ConditionTrue, stallAfter[ready.Reason]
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
	conditions.Set(o, metav1.Condition{Type: v1alpha1.StalledCondition, Status: stalled, Reason: ready.Reason, Message: ready.Message})
	return result
}

// NeedsUserAction reports whether a reason of the Ready condition describes a problem that a user must
// fix.
func NeedsUserAction(reason string) bool {
	_, found := stallAfter[reason]
	return found
}

// UserActionReasons returns all reasons for which [NeedsUserAction] is true, in alphabetical order.
func UserActionReasons() []string {
	return slices.Sorted(maps.Keys(stallAfter))
}
