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

package overrides

import (
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// HasMachinesToRemove reports whether the status of a stopped or inactive ScheduledMachine or ScheduledPool still shows a
// Machine that has to go. It uses the status, because users who may write overrides often may not read Machines.
func HasMachinesToRemove(o client.Object) bool {
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		return o.Status.MachineRef != nil
	case *v1alpha1.ScheduledPool:
		reason := conditions.GetReason(o, v1alpha1.ReadyCondition)
		return ptr.Deref(o.Status.InSchedule, false) || reason == v1alpha1.PoolScalingPendingReason || IsShrinking(o)
	default:
		return false
	}
}

// IsShrinking reports whether the status of a ScheduledPool shows a scale-down.
func IsShrinking(sp *v1alpha1.ScheduledPool) bool {
	reason := conditions.GetReason(sp, v1alpha1.ReadyCondition)
	hasUnwantedHosts := sp.Status.Outcome != nil && sp.Status.Outcome.UnwantedHosts != nil // Another reason can hide them.
	return reason == v1alpha1.PoolScalingDownReason || reason == v1alpha1.HostNotDeletedReason || hasUnwantedHosts
}
