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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// In these snapshots, the last schedule transition was at 11:59, and any deletion began at 12:00.
func TestQuietTimeCoversOnlyTheStepsOfAScheduledStartOrDeletion(t *testing.T) {
	withoutTransition := func(s *state.Snapshot) { s.LastTransition = time.Time{} }
	endedLongAgo := func(s *state.Snapshot) { s.LastTransition = Noon.Add(-time.Hour) }
	shutDownOnTime := func(s *state.Snapshot) { shutdown.Start{Time: s.LastTransition}.SetOn(&s.Machine.ObjectMeta) }
	overridden := func(s *state.Snapshot) { s.Reason = v1alpha1.OverriddenOnReason }
	draining := func(s *state.Snapshot) {
		AtDeletionStage(clusterv1.MachineDeletingDrainingNodeReason)(s)
		conditions.Set(s.ScheduledMachine, NewCondition(v1alpha1.MachineReadyCondition, metav1.ConditionFalse, v1alpha1.MachineDeletingReason, "First"))
	}
	blocked := func(s *state.Snapshot) { s.Machine.Status.Conditions[0].Message = "cannot evict pod" }
	nextStep := func(sm *v1alpha1.ScheduledMachine) {
		conditions.Set(sm, NewCondition(v1alpha1.MachineReadyCondition, metav1.ConditionFalse, v1alpha1.MachineNotReadyReason, "Next"))
	}
	ready := func(sm *v1alpha1.ScheduledMachine) {
		conditions.Set(sm, NewCondition(v1alpha1.MachineReadyCondition, metav1.ConditionTrue, v1alpha1.MachineReadyReason, ""))
	}
	identified := func(sm *v1alpha1.ScheduledMachine) { sm.Status.ProviderID = "host://1" }
	failed := func(sm *v1alpha1.ScheduledMachine) { sm.Status.LastFailedWindow = &v1alpha1.FailedWindow{} }
	for name, row := range map[string]struct {
		snapshot state.Snapshot
		change   func(*v1alpha1.ScheduledMachine)
		want     time.Duration
	}{
		"a start":                              {NewSnapshot(schedule.On, Provisioning), nextStep, time.Minute},
		"a start after an edit":                {NewSnapshot(schedule.On, Provisioning, withoutTransition), nextStep, 0},
		"a manual start":                       {NewSnapshot(schedule.On, Provisioning, overridden), nextStep, 0},
		"a provider ID":                        {NewSnapshot(schedule.On, Provisioning), identified, 0},
		"a Ready Machine":                      {NewSnapshot(schedule.On, Running), ready, 0},
		"a grace period":                       {NewSnapshot(schedule.Off, Running), nextStep, 0},
		"a new deletion":                       {NewSnapshot(schedule.Off, Terminating), nextStep, 0},
		"a deletion":                           {NewSnapshot(schedule.Off, draining), nextStep, 2 * time.Minute},
		"a deletion after an edit":             {NewSnapshot(schedule.Off, draining, endedLongAgo), nextStep, 0},
		"a deletion after a long grace period": {NewSnapshot(schedule.Off, draining, endedLongAgo, shutDownOnTime), nextStep, 2 * time.Minute},
		"a slow deletion":                      {NewSnapshot(schedule.Off, draining, After(3*time.Minute)), nextStep, 0},
		"a blocked drain":                      {NewSnapshot(schedule.Off, draining, blocked), nextStep, 0},
		"a failed window":                      {NewSnapshot(schedule.Off, draining), failed, 0},
		"killSwitch":                           {NewSnapshot(schedule.Gone, draining), nextStep, 0},
	} {
		t.Run(name, func(t *testing.T) {
			stored := row.snapshot.ScheduledMachine
			if !conditions.Has(stored, v1alpha1.MachineReadyCondition) {
				conditions.Set(stored, NewCondition(v1alpha1.MachineReadyCondition, metav1.ConditionUnknown, v1alpha1.MachineNotReadyReason, "First"))
			}
			updated := stored.DeepCopy()
			row.change(updated)
			NewWithT(t).Expect(QuietTime(Input{Snapshot: row.snapshot}, updated)).To(Equal(row.want))
		})
	}
}

func TestWithoutStepStoresANeutralMessageOnlyWhileStepsAreWithheld(t *testing.T) {
	const step, neutral = "Waiting for a Node with spec.providerID host://1 to exist", "Waiting for Machine worker to become Ready"
	joining := func(s *state.Snapshot) {
		Running(s)
		s.Inputs.ScheduledMachine = s.ScheduledMachine
		s.Machine.CreationTimestamp.Time = s.LastTransition
		conditions.Set(s.Machine, NewCondition(clusterv1.MachineReadyCondition, metav1.ConditionUnknown, clusterv1.MachineReadyUnknownReason, step))
	}
	for name, row := range map[string]struct {
		change func(*Input)
		want   string
	}{
		"a scheduled start":    {func(*Input) {}, neutral},
		"after the quiet time": {func(in *Input) { in.Now = Noon.Add(time.Minute) }, step},
		"a manual start":       {func(in *Input) { in.Reason = v1alpha1.OverriddenOnReason }, step},
		"a provider's error":   {func(in *Input) { in.Findings.Explanation.IsError = true }, step},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := Input{Snapshot: NewSnapshot(schedule.On, joining)}
			row.change(&in)
			computed := Compute(in)
			stored := WithoutWithheldSteps(in, computed)
			g.Expect(conditions.GetMessage(stored.ScheduledMachine, v1alpha1.MachineReadyCondition)).To(Equal(row.want))
			g.Expect(conditions.GetMessage(stored.ScheduledMachine, v1alpha1.ReadyCondition)).To(HaveSuffix(row.want))
			if row.want == neutral {
				g.Expect(stored.RequeueAt).To(Equal(Noon.Add(time.Minute)), "the step appears when the quiet time ends")
				in.ScheduledMachine = stored.ScheduledMachine
				g.Expect(QuietTime(in, Compute(in).ScheduledMachine)).To(Equal(time.Minute), "the step causes no write until then")
			}
		})
	}
}
