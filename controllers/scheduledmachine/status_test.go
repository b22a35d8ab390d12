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

package scheduledmachine

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func TestStatusEmitsOneEventPerProblem(t *testing.T) {
	invalid := evaluation{specErrors: field.ErrorList{field.Required(field.NewPath("spec", "schedule"), "")}}
	// killSwitch is obeyed whatever else is wrong.
	s := newStatusBuilder(observed{sm: &v1alpha1.ScheduledMachine{}, evaluation: invalid}, step{problem: status.NewProblem(v1alpha1.DeleteFailedReason, "A webhook keeps Machine worker")}, nil)
	s.computeStatus(nil)
	var told []string
	ownedStatus.Events(&v1alpha1.ScheduledMachine{}, s.sm, func(_, reason, message string) { told = append(told, reason+": "+message) })
	NewWithT(t).Expect(told).To(Equal([]string{"InvalidSpec: spec.schedule: Required value", "DeleteFailed: A webhook keeps Machine worker"}))
}

func TestPhaseFollowsTheScheduleAndTheMachine(t *testing.T) {
	machine := &clusterv1.Machine{}
	going := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: ptr.To(metav1.NewTime(noon))}}
	waits := step{waiting: true}
	for _, row := range []struct {
		name    string
		is      desiredState
		machine *clusterv1.Machine
		next    step
		want    v1alpha1.Phase
	}{
		{"window open, no Machine", desiredState{want: schedule.On}, nil, step{}, v1alpha1.PhasePending},
		{"window open, the previous Machine still drains", desiredState{want: schedule.On}, going, waits, v1alpha1.PhasePending},
		{"window open, Machine exists", desiredState{want: schedule.On}, machine, step{}, v1alpha1.PhaseActive},
		{"in the grace period", desiredState{want: schedule.Off}, machine, waits, v1alpha1.PhaseShuttingDown},
		{"Machine draining", desiredState{want: schedule.Off}, going, step{}, v1alpha1.PhaseShuttingDown},
		{"a provider object is terminating", desiredState{want: schedule.Off}, nil, waits, v1alpha1.PhaseShuttingDown},
		{"window closed, no Machine", desiredState{want: schedule.Off}, nil, step{}, v1alpha1.PhaseInactive},
		{"disabled", desiredState{want: schedule.Keep, reason: v1alpha1.DisabledReason}, machine, step{}, v1alpha1.PhaseDisabled},
		{"killSwitch, Machine terminating", desiredState{want: schedule.Gone, reason: v1alpha1.KillSwitchReason}, going, step{}, v1alpha1.PhaseTerminated},
		{"killSwitch, no Machine", desiredState{want: schedule.Gone, reason: v1alpha1.KillSwitchReason}, nil, step{}, v1alpha1.PhaseTerminated},
		{"invalid", desiredState{want: schedule.Keep, reason: v1alpha1.InvalidSpecReason}, machine, step{}, v1alpha1.PhaseError},
		{"no Cluster", desiredState{want: schedule.Keep, reason: v1alpha1.ClusterNotFoundReason}, nil, step{}, v1alpha1.PhaseError},
		{"name taken", desiredState{want: schedule.On}, nil, step{problem: &status.Problem{}}, v1alpha1.PhaseError},
	} {
		t.Run(row.name, func(t *testing.T) {
			s := newStatusBuilder(observed{sm: &v1alpha1.ScheduledMachine{}, desiredState: row.is, machine: row.machine}, row.next, nil)
			NewWithT(t).Expect(s.phase()).To(Equal(row.want))
		})
	}
}
