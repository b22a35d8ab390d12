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

package inputs

import (
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// exceptionsPolicyFromStatus decides whether a Machine is shut down outside its windows while a list of exceptions
// is missing. The missing list may be the reason why the Machine runs, and losing the list must not delete that
// Machine. The status must therefore show that a window was open or that the shutdown has already begun.
func exceptionsPolicyFromStatus(sm *v1alpha1.ScheduledMachine) schedule.MissingExceptionsPolicy {
	switch conditions.GetReason(sm, v1alpha1.MachineReadyCondition) {
	case v1alpha1.WaitingForShutdownGraceReason, v1alpha1.MachineDeletingReason, v1alpha1.DeleteFailedReason, v1alpha1.WaitingForPreviousReason,
		v1alpha1.RequestsBlockedReason:
		return schedule.CloseWindows
	}
	if ptr.Deref(sm.Status.InSchedule, false) && conditions.GetReason(sm, v1alpha1.ScheduleActiveCondition) != v1alpha1.ForcedOnReason {
		return schedule.CloseWindows
	}
	return schedule.TrackWindows
}
