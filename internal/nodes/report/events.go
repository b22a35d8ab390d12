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
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// EmitWarnings emits a Warning Event if a taint is in conflict, if the pending taint has been on the Node for too
// long, or if the Node registered without that taint. emit drops an Event if the condition's message has not changed.
func EmitWarnings[T status.Object](_, object T, emit status.EmitFunc) {
	if conditions.IsTrue(object, v1alpha1.TaintOwnershipConflictCondition) {
		emit(corev1.EventTypeWarning, v1alpha1.TaintConflictEvent, conditions.GetMessage(object, v1alpha1.TaintOwnershipConflictCondition))
	}

	held := conditions.Get(object, v1alpha1.NodeHeldCondition)
	if held != nil && held.Reason != v1alpha1.WaitingForTaintsReason {
		emit(corev1.EventTypeWarning, held.Reason, held.Message)
	}
}
