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
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func TestStatusEmitsOneEventPerProblem(t *testing.T) {
	invalid := state.Schedule{SpecErrors: field.ErrorList{field.Required(field.NewPath("spec", "schedule"), "")}}
	// killSwitch also applies to an invalid spec.
	s := builderFor(state.Snapshot{ScheduledMachine: &v1alpha1.ScheduledMachine{}, Schedule: invalid}, decide.Step{Problem: status.NewProblem(v1alpha1.DeleteFailedReason, "A webhook keeps Machine worker")}, nil)
	s.computeStatus()
	var events []string
	OwnedFields.Events(&v1alpha1.ScheduledMachine{}, s.updated, func(_, reason, message string) { events = append(events, reason+": "+message) })
	NewWithT(t).Expect(events).To(Equal([]string{"InvalidSpec: spec.schedule: Required value", "DeleteFailed: A webhook keeps Machine worker"}))
}

func TestControlPlaneNotStableIsAWarningEventUnlessAPoolIsFollowed(t *testing.T) {
	for want, followed := range map[string]*v1alpha1.PoolReference{
		"Warning ControlPlaneNotStable": nil,
		"Normal ControlPlaneNotStable":  {MachineDeployment: "workers"},
	} {
		sm := &v1alpha1.ScheduledMachine{Spec: v1alpha1.ScheduledMachineSpec{TemplatesFrom: followed}}
		conditions.Set(sm, newCondition(v1alpha1.ObjectsValidCondition, metav1.ConditionTrue, v1alpha1.ControlPlaneNotStableReason, ""))
		var events []string
		OwnedFields.Events(&v1alpha1.ScheduledMachine{}, sm, func(eventType, reason, _ string) { events = append(events, eventType+" "+reason) })
		NewWithT(t).Expect(events).To(ConsistOf(want))
	}
}

func TestPhaseFollowsTheScheduleAndTheMachine(t *testing.T) {
	machine := &clusterv1.Machine{}
	deleting := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: ptr.To(metav1.NewTime(Noon))}}
	waits := decide.Step{Reason: v1alpha1.MachineDeletingReason}
	for _, row := range []struct {
		name    string
		is      state.Schedule
		machine *clusterv1.Machine
		next    decide.Step
		want    v1alpha1.Phase
	}{
		{"window open, no Machine", state.Schedule{Want: schedule.On}, nil, decide.Step{}, v1alpha1.PhasePending},
		{"window open, the previous Machine still drains", state.Schedule{Want: schedule.On}, deleting, waits, v1alpha1.PhasePending},
		{"window open, Machine exists", state.Schedule{Want: schedule.On}, machine, decide.Step{}, v1alpha1.PhaseActive},
		{"in the grace period", state.Schedule{Want: schedule.Off}, machine, waits, v1alpha1.PhaseShuttingDown},
		{"Machine draining", state.Schedule{Want: schedule.Off}, deleting, decide.Step{}, v1alpha1.PhaseShuttingDown},
		{"a provider object is terminating", state.Schedule{Want: schedule.Off}, nil, waits, v1alpha1.PhaseShuttingDown},
		{"window closed, no Machine", state.Schedule{Want: schedule.Off}, nil, decide.Step{}, v1alpha1.PhaseInactive},
		{"disabled", state.Schedule{Want: schedule.Keep, Reason: v1alpha1.DisabledReason}, machine, decide.Step{}, v1alpha1.PhaseDisabled},
		{"killSwitch, Machine terminating", state.Schedule{Want: schedule.Gone, Reason: v1alpha1.KillSwitchReason}, deleting, decide.Step{}, v1alpha1.PhaseTerminated},
		{"killSwitch, no Machine", state.Schedule{Want: schedule.Gone, Reason: v1alpha1.KillSwitchReason}, nil, decide.Step{}, v1alpha1.PhaseTerminated},
		{"invalid", state.Schedule{Want: schedule.Keep, Reason: v1alpha1.InvalidSpecReason}, machine, decide.Step{}, v1alpha1.PhaseError},
		{"no Cluster", state.Schedule{Want: schedule.Keep, Reason: v1alpha1.ClusterNotFoundReason}, nil, decide.Step{}, v1alpha1.PhaseError},
		{"name taken", state.Schedule{Want: schedule.On}, nil, decide.Step{Problem: &status.Problem{}}, v1alpha1.PhaseError},
	} {
		t.Run(row.name, func(t *testing.T) {
			s := builderFor(state.Snapshot{ScheduledMachine: &v1alpha1.ScheduledMachine{}, Schedule: row.is, Objects: state.Objects{Machine: row.machine}}, row.next, nil)
			NewWithT(t).Expect(s.phase()).To(Equal(row.want))
		})
	}
}

func TestStatusWarnsThatADeferredDeletionBlocksItsHost(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.Off, GracePeriodExpired, Provisioning, ShutdownRecorded)
	o.Host.Obstacle = &providers.Obstacle{
		Object: &unstructured.Unstructured{Object: map[string]any{"kind": "RemoteMachine", "spec": map[string]any{"address": "192.0.2.10"}}},
		Cause:  "RemoteMachine worker has no SSH key", Remedy: "set spec.sshKeyRef.name",
	}
	s := builderFor(o, decide.Next(o, decide.Attempts{}), nil)
	s.computeStatus()
	g.Expect(hasUnwantedHost(o)).To(BeFalse())
	var events []string
	OwnedFields.Events(o.ScheduledMachine, s.updated, func(eventType, reason, message string) { events = append(events, eventType+" "+reason+": "+message) })
	g.Expect(events).To(ConsistOf(MatchRegexp("^Warning DeletionDeferred: .*set spec.sshKeyRef.name.*host 192.0.2.10:22.*remove the finalizers of the RemoteMachine")))
}

func TestMachineShutsDownOnScheduleDespiteAnInvalidTaint(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.On, Running)
	sm := o.ScheduledMachine
	sm.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9-11", "13"}}
	sm.Spec.GracefulShutdownTimeout = "2h"
	sm.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "node-restriction.kubernetes.io/pool", Effect: "NoSchedule"}}
	conditions.Set(o.Machine, newCondition(clusterv1.MachineReadyCondition, metav1.ConditionTrue, clusterv1.MachineReadyReason, ""))
	conditions.Set(sm, newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, v1alpha1.InvalidTaintsReason, ""))
	reconcileAt := func(afterNoon time.Duration, machine *clusterv1.Machine) *builder {
		evaluated := state.Evaluate(inputs.Objects{ScheduledMachine: sm, Cluster: o.Cluster, Machine: machine}, Noon.Add(afterNoon))
		s := builderFor(evaluated, decide.Next(evaluated, decide.Attempts{}), nil)
		s.Machine = WithShutdownAnnotation(evaluated)
		s.computeStatus()
		sm, o.Machine = s.updated, s.Machine
		g.Expect(sm.Status.Phase).To(Equal(v1alpha1.PhaseError))
		g.Expect(conditions.GetReason(sm, v1alpha1.ReadyCondition)).To(Equal(v1alpha1.InvalidSpecReason))
		return s
	}

	s := reconcileAt(-time.Hour, o.Machine)
	g.Expect(s.Result.Step).To(BeZero(), "the Machine keeps running in its window")
	g.Expect(s.nextRequeueTime()).To(BeTemporally("==", Noon))
	g.Expect(reconcileAt(0, o.Machine).Machine.Annotations).To(HaveKey(v1alpha1.ShutdownSinceAnnotation), "the grace period starts")
	g.Expect(reconcileAt(time.Hour, o.Machine).Machine.Annotations).NotTo(HaveKey(v1alpha1.ShutdownSinceAnnotation), "the second window cancels the shutdown")
	g.Expect(reconcileAt(3*time.Hour, o.Machine).Result.Step.Action).To(Equal(decide.RecordShutdown))
	g.Expect(reconcileAt(4*time.Hour, o.Machine).Result.Step.Action).To(Equal(decide.None))
	g.Expect(reconcileAt(5*time.Hour, o.Machine).Result.Step.Action).To(Equal(decide.DeleteMachine))
	g.Expect(reconcileAt(22*time.Hour, nil).Result.Step).To(BeZero(), "no Machine is created the next morning")
}
