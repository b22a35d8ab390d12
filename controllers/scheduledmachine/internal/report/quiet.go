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
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// QuietTime returns how long a new status may wait because it only describes the next step of the Machine, or zero.
func QuietTime(in Input, updated *v1alpha1.ScheduledMachine) time.Duration {
	left := in.QuietTimeLeft()
	if left == 0 {
		return 0
	}

	isBlocked := in.Host.Obstacle != nil || capi.IsDrainBlocked(in.Machine)
	storedReason := conditions.GetReason(in.ScheduledMachine, v1alpha1.MachineReadyCondition)
	isNewDeletion := state.IsDeleting(in.Machine) && storedReason != v1alpha1.MachineDeletingReason
	if isBlocked || isNewDeletion || !describesOnlyAStep(in.ScheduledMachine, updated) {
		return 0
	}
	return left
}

// WithoutWithheldSteps returns the report to store. While the steps of a start are withheld, it names none of them, because the
// stored step would soon be outdated.
func WithoutWithheldSteps(in Input, computed Report) Report {
	left := in.QuietTimeLeft()
	isStarting := conditions.GetReason(computed.ScheduledMachine, v1alpha1.ReadyCondition) == v1alpha1.MachineStartingReason
	hasProblem := in.Host.Obstacle != nil || in.Findings.Explanation.IsError
	isQuietStart := left > 0 && isStarting
	if !isQuietStart || hasProblem {
		return computed
	}
	in.stepWithheldUntil = in.Now.Add(left)
	return Compute(in)
}

// describesOnlyAStep reports whether a new status differs from the stored one only in the conditions about a Machine
// that is not Ready. [status.Combiner] tells progress from problems in these conditions. The provider ID is no mere
// step, because it identifies the host if the Machine disappears.
func describesOnlyAStep(stored, updated *v1alpha1.ScheduledMachine) bool {
	reverted := new(*updated)
	reverted.Status.Conditions = slices.Clone(updated.Status.Conditions)
	for i, c := range reverted.Status.Conditions {
		if c.Type == v1alpha1.ReadyCondition || c.Type == v1alpha1.MachineReadyCondition {
			reverted.Status.Conditions[i] = ptr.Deref(conditions.Get(stored, c.Type), metav1.Condition{})
		}
	}
	reverted.Status.Verdict = stored.Status.Verdict
	return !conditions.IsTrue(updated, v1alpha1.MachineReadyCondition) && !status.Differs(stored, reverted)
}
