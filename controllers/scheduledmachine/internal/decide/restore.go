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

package decide

import (
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// restoreTime is how long a restore may take between a bootstrap or infrastructure object and its Machine.
const restoreTime = 10 * time.Minute

// restoreDeadline returns the time until which the Machine of restored objects may still arrive, or the zero time.
func restoreDeadline(s state.Snapshot, objects []*unstructured.Unstructured) (deadline time.Time) {
	if state.IsDeleting(s.ScheduledMachine) {
		return time.Time{}
	}
	for _, obj := range objects {
		if s.IsRestored(obj) {
			deadline = instants.Latest(deadline, obj.GetCreationTimestamp().Add(restoreTime))
		}
	}
	return deadline
}

func waitForRestore(s state.Snapshot, obj *unstructured.Unstructured, deadline time.Time) Step {
	afterwards := "The " + obj.GetKind() + " will then be deleted"
	if s.AdoptsRestoredHost() {
		afterwards = "A new Machine will then adopt its host"
	}
	return WaitFor(v1alpha1.WaitingForPreviousReason, "%s %s has no Machine. Waiting until %s for a restore to create it. %s",
		obj.GetKind(), obj.GetName(), deadline.UTC().Format(time.RFC3339), afterwards).Until(deadline)
}

// keepRestoredHost returns the step that reports a restored host outside a window.
func keepRestoredHost(s state.Snapshot) Step {
	next := "The next window adopts the host. To remove it now"
	if state.IsDeleting(s.ScheduledMachine) {
		next = "To finish the deletion of the ScheduledMachine"
	}
	host := s.Host.Restored
	return WaitFor(v1alpha1.NodeWithoutMachineReason, "%[1]s %[2]s was restored without its Machine, so host %[3]s may still be running. "+
		"%[4]s, drain its Node, delete the host and the Node if they exist, and then delete %[1]s %[2]s", host.GetKind(), host.GetName(), host.ProviderID, next)
}
