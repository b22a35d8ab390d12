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
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

func TestGracePeriodStartsWhenTheManagerSeesTheShutdown(t *testing.T) {
	edge, later := noon.Add(-time.Hour), noon.Add(time.Hour)
	for _, row := range []struct {
		name       string
		annotation string
		edge       time.Time
		generation int64
		// announced is the next end as status told of it; nil: it has told of nothing.
		announced *time.Time
		want      time.Time
		recorded  bool
	}{
		{"the window ended while no manager ran", "", edge, 7, &edge, noon, false},
		{"several windows ended while no manager ran", "", edge, 7, ptr.To(edge.Add(-48 * time.Hour)), noon, false},
		{"a move lost the status", "", edge, 1, nil, noon, false},
		{"an edit or override closed the window", "", edge, 7, &later, noon, false},
		{"an override expired and was deleted", "", edge, 7, ptr.To(noon.Add(-time.Minute)), noon, false},
		{"an edit closed the window before the first status", "", edge, 2, nil, noon, false},
		{"the schedule has no past transition", "", time.Time{}, 7, &later, noon, false},
		{"recorded", "2026-12-01T11:58:00Z", edge, 7, &later, noon.Add(-2 * time.Minute), true},
		{"recorded in the future: the clock was set back", "2026-12-01T13:00:00Z", edge, 7, &edge, noon, false},
		{"recorded in an earlier shutdown and restored from a backup", "2026-11-30T11:58:00Z", edge, 1, nil, noon, false},
		{"the annotation is invalid", "yesterday", edge, 7, &edge, noon, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			s := &statusBuilder{observed: observed{sm: &v1alpha1.ScheduledMachine{}, evaluation: evaluation{lastTransition: row.edge, now: noon}, desiredState: desiredState{want: schedule.Off}, machine: &clusterv1.Machine{}}}
			s.sm.Generation = row.generation
			if row.announced != nil {
				s.sm.Status.NextCleanup = timeOrNil(*row.announced)
				s.setCondition(metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.InWindowReason})
			}
			if row.annotation != "" {
				s.machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: row.annotation}
			}
			since, recorded := s.shutdownSince()
			g.Expect(since).To(BeTemporally("==", row.want))
			g.Expect(recorded).To(Equal(row.recorded))
			s.machine = s.withShutdownAnnotation()
			s.sm.Status.NextCleanup = timeOrNil(later) // Whether the grace runs, or is over and the Machine waits for its turn.
			again, recorded := s.shutdownSince()
			g.Expect(again).To(BeTemporally("==", since), "what is written reads back the same")
			g.Expect(recorded).To(BeTrue())
		})
	}
}

// The window opened while the manager was down, and an override then stopped the Machine.
func TestShutdownSinceIgnoresTimesBeforeMissedWindow(t *testing.T) {
	g, o := NewWithT(t), newObserved(schedule.Off, running)
	o.lastTransition = time.Time{} // Nobody knows since when an override counts.
	before := noon.Add(-12 * time.Hour)
	o.machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: before.Format(time.RFC3339Nano)}
	o.sm.Status.NextActivation = timeOrNil(noon.Add(-time.Hour))
	for _, announced := range []time.Time{before, noon.Add(time.Hour)} {
		o.sm.Status.NextCleanup = timeOrNil(announced)
		since, recorded := o.shutdownSince()
		g.Expect(since).To(BeTemporally("==", noon))
		g.Expect(recorded).To(BeFalse())
	}
}

func TestMachineShutsDownOnScheduleDespiteAnInvalidTaint(t *testing.T) {
	g, o := NewWithT(t), newObserved(schedule.On, running)
	sm := o.sm
	sm.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9-11", "13"}}
	sm.Spec.GracefulShutdownTimeout = "2h"
	sm.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "node-restriction.kubernetes.io/pool", Effect: "NoSchedule"}}
	conditions.Set(o.machine, newCondition(clusterv1.MachineReadyCondition, metav1.ConditionTrue, clusterv1.MachineReadyReason, ""))
	conditions.Set(sm, newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, v1alpha1.InvalidTaintsReason, ""))
	reconcileAt := func(afterNoon time.Duration, machine *clusterv1.Machine) *statusBuilder {
		state := evaluateSchedule(inputs.Objects{ScheduledMachine: sm, Cluster: o.cluster, Machine: machine}, noon.Add(afterNoon))
		s := newStatusBuilder(state, decide(state), nil)
		s.machine = s.withShutdownAnnotation()
		s.computeStatus(func(gk schema.GroupKind) (schema.GroupVersionKind, error) { return gk.WithVersion("v1"), nil })
		sm, o.machine = s.sm, s.machine
		g.Expect(sm.Status.Phase).To(Equal(v1alpha1.PhaseError))
		g.Expect(conditions.GetReason(sm, v1alpha1.ReadyCondition)).To(Equal(v1alpha1.InvalidSpecReason))
		return s
	}

	s := reconcileAt(-time.Hour, o.machine)
	g.Expect(s.next).To(BeZero(), "the Machine keeps running in its window")
	g.Expect(s.nextRequeueTime()).To(BeTemporally("==", noon))
	g.Expect(reconcileAt(0, o.machine).machine.Annotations).To(HaveKey(v1alpha1.ShutdownSinceAnnotation), "the grace period starts")
	g.Expect(reconcileAt(time.Hour, o.machine).machine.Annotations).NotTo(HaveKey(v1alpha1.ShutdownSinceAnnotation), "the second window cancels the shutdown")
	g.Expect(reconcileAt(3*time.Hour, o.machine).next.action).To(Equal(actionRecordShutdown))
	g.Expect(reconcileAt(4*time.Hour, o.machine).next.action).To(Equal(actionNone))
	g.Expect(reconcileAt(5*time.Hour, o.machine).next.action).To(Equal(actionDeleteMachine))
	g.Expect(reconcileAt(22*time.Hour, nil).next).To(BeZero(), "no Machine is created the next morning")
}

func TestGracePeriodEndsIfMachineCannotBeAnnotated(t *testing.T) {
	g, o := NewWithT(t), newObserved(schedule.Off, running)
	reported := metav1.NewTime(noon.Add(-shutdown.DefaultTimeout))
	o.lastTransition, o.sm.Status.NextCleanup, o.sm.Status.Conditions = time.Time{}, nil, []metav1.Condition{
		{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionFalse, LastTransitionTime: reported},
		{Type: v1alpha1.MachineReadyCondition, Reason: v1alpha1.DeleteFailedReason, LastTransitionTime: reported},
	}
	g.Expect(o.gracePeriodEnd()).To(BeTemporally("==", noon.Add(time.Second)))

	o.lastTransition = noon.Add(-time.Minute)
	g.Expect(o.gracePeriodEnd()).To(BeTemporally("==", noon.Add(shutdown.DefaultTimeout)), "the failure belongs to an earlier shutdown")
}

func TestPostponedDeletionContinuesWhileExceptionsAreMissing(t *testing.T) {
	o := newObserved(schedule.Off, running, gracePeriodExpired)
	o.sm.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9-10"}, ExceptionsFrom: []v1alpha1.ScheduleReference{{Name: "deleted"}}}
	conditions.Set(o.sm, newCondition(v1alpha1.MachineReadyCondition, metav1.ConditionFalse, v1alpha1.RequestsBlockedReason, ""))
	o = evaluateSchedule(inputs.Objects{ScheduledMachine: o.sm, Cluster: o.cluster, Machine: o.machine}, noon)
	NewWithT(t).Expect(decide(o).action).To(Equal(actionDeleteMachine))
}
