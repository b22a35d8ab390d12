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

package state_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func TestGracePeriodStartsWhenTheManagerSeesTheShutdown(t *testing.T) {
	edge, later := Noon.Add(-time.Hour), Noon.Add(time.Hour)
	for _, row := range []struct {
		name       string
		annotation string
		edge       time.Time
		generation int64
		// announced is status.nextCleanup.
		announced *time.Time
		want      time.Time
		recorded  bool
	}{
		{"the window ended while no manager ran", "", edge, 7, &edge, Noon, false},
		{"several windows ended while no manager ran", "", edge, 7, ptr.To(edge.Add(-48 * time.Hour)), Noon, false},
		{"a move lost the status", "", edge, 1, nil, Noon, false},
		{"an edit or override closed the window", "", edge, 7, &later, Noon, false},
		{"an override expired and was deleted", "", edge, 7, ptr.To(Noon.Add(-time.Minute)), Noon, false},
		{"an edit closed the window before the first status", "", edge, 2, nil, Noon, false},
		{"the schedule has no past transition", "", time.Time{}, 7, &later, Noon, false},
		{"recorded", "2026-12-01T11:58:00Z", edge, 7, &later, Noon.Add(-2 * time.Minute), true},
		{"recorded in the future: the clock was set back", "2026-12-01T13:00:00Z", edge, 7, &edge, Noon, false},
		{"recorded in an earlier shutdown and restored from a backup", "2026-11-30T11:58:00Z", edge, 1, nil, Noon, false},
		{"the annotation is invalid", "yesterday", edge, 7, &edge, Noon, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			s := NewSnapshot(schedule.Off)
			s.LastTransition = row.edge
			s.Machine = &clusterv1.Machine{}
			s.ScheduledMachine.Generation = row.generation
			if row.announced != nil {
				s.ScheduledMachine.Status.NextCleanup = TimeOrNil(*row.announced)
				conditions.Set(s.ScheduledMachine, metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.InWindowReason})
			}
			if row.annotation != "" {
				s.Machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: row.annotation}
			}
			since, recorded := s.ShutdownSince()
			g.Expect(since).To(BeTemporally("==", row.want))
			g.Expect(recorded).To(Equal(row.recorded))
			s.Machine = WithShutdownAnnotation(s)
			s.ScheduledMachine.Status.NextCleanup = TimeOrNil(later) // nextCleanup already shows the end of the next window.
			again, recorded := s.ShutdownSince()
			g.Expect(again).To(BeTemporally("==", since), "the stored time is the same")
			g.Expect(recorded).To(BeTrue())
		})
	}
}

// The window opened while the manager was down, and an override then stopped the Machine.
func TestShutdownSinceIgnoresTimesBeforeMissedWindow(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.Off, Running)
	o.LastTransition = time.Time{} // An override has no known start.
	before := Noon.Add(-12 * time.Hour)
	o.Machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: before.Format(time.RFC3339Nano)}
	o.ScheduledMachine.Status.NextActivation = TimeOrNil(Noon.Add(-time.Hour))
	for _, announced := range []time.Time{before, Noon.Add(time.Hour)} {
		o.ScheduledMachine.Status.NextCleanup = TimeOrNil(announced)
		since, recorded := o.ShutdownSince()
		g.Expect(since).To(BeTemporally("==", Noon))
		g.Expect(recorded).To(BeFalse())
	}
}

func TestGracePeriodEndsIfMachineCannotBeAnnotated(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.Off, Running)
	reported := metav1.NewTime(Noon.Add(-shutdown.DefaultTimeout))
	o.LastTransition, o.ScheduledMachine.Status.NextCleanup, o.ScheduledMachine.Status.Conditions = time.Time{}, nil, []metav1.Condition{
		{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionFalse, LastTransitionTime: reported},
		{Type: v1alpha1.MachineReadyCondition, Reason: v1alpha1.DeleteFailedReason, LastTransitionTime: reported},
	}
	g.Expect(o.GracePeriodEnd()).To(BeTemporally("==", Noon.Add(time.Second)))

	o.LastTransition = Noon.Add(-time.Minute)
	g.Expect(o.GracePeriodEnd()).To(BeTemporally("==", Noon.Add(shutdown.DefaultTimeout)), "the failure belongs to an earlier shutdown")
}

// An override stopped the SharedSchedule for the last two minutes of its window.
func TestShutdownSinceSurvivesSharedOverrideExpiry(t *testing.T) {
	g, o, stopped, begun := NewWithT(t), NewSnapshot(schedule.Off, Running), OverrideUntil(Noon), Noon.Add(-2*time.Minute)
	stopped.Spec.State = v1alpha1.OverrideStopped
	office := &v1alpha1.SharedSchedule{Spec: v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9-11"}}}
	o.ScheduledMachine.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "office"}}
	o.Machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: begun.Format(time.RFC3339Nano)}
	o = state.Evaluate(inputs.Objects{
		ScheduledMachine: o.ScheduledMachine, Cluster: o.Cluster, Machine: o.Machine, SharedOverride: stopped, Shared: schedule.Shared{{Namespace: "team", Name: "office"}: office},
	}, Noon)
	since, recorded := o.ShutdownSince()
	g.Expect(o.Reason).To(Equal(v1alpha1.OutOfWindowReason))
	g.Expect(since).To(BeTemporally("==", begun))
	g.Expect(recorded).To(BeTrue())
}
