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

package booking

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// sized stores applied as the size that the manager has applied, and sets the actual replicas of the pool.
func sized(mode sizing.Mode, applied, replicas int32) func(*fixture) {
	return func(f *fixture) {
		f.office.Spec.Inside.Replicas = &applied
		f.workers.Spec.Replicas = &replicas
		f.workers.Annotations = sizing.State{Applied: sizing.Applied{Mode: mode, Size: sizing.Exactly(applied), Since: evening}}.Annotations()
		if mode == sizing.Pinned {
			conditions.Set(f.workers, metav1.Condition{Type: pool.ReplicasScheduledCondition, Status: metav1.ConditionFalse, Message: "Helm sets the replicas"})
		}
	}
}

// autoscaled schedules autoscaler bounds that the manager has already applied, and sets the pool's actual replicas.
func autoscaled(lower, upper, replicas int32) func(*fixture) {
	return func(f *fixture) {
		f.office.Spec.Inside = &v1alpha1.PoolSize{Min: &lower, Max: &upper}
		f.workers.Spec.Replicas = &replicas
		f.workers.Annotations = sizing.State{
			Applied: sizing.Applied{Mode: sizing.Sized, Size: sizing.SizeOf(*f.office.Spec.Inside), Since: evening},
			Bounds:  sizing.Bounds{Min: fmt.Sprint(lower), Max: fmt.Sprint(upper)},
		}.Annotations()
	}
}

func withoutNodes(f *fixture) {
	f.workers.Status.ReadyReplicas = nil
	f.machine.Labels = nil
}

// withSparePool adds a hibernated pool without replicas. saved is the value of its annotation, or empty if it is missing.
func withSparePool(saved string) func(*fixture) {
	return func(f *fixture) {
		spare := &clusterv1.MachineDeployment{ObjectMeta: named("spare"), Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev-1", Replicas: new(int32(0))}}
		spare.Annotations = sizing.State{Applied: sizing.Applied{Mode: sizing.Sized, Since: evening}}.Annotations()
		if saved != "" {
			spare.Annotations[sizing.SavedReplicasAnnotation] = saved
		}
		hibernation := f.office.DeepCopy()
		hibernation.Name = "nightly"
		hibernation.Spec.MachineDeployment = "spare"
		hibernation.Spec.Inside = nil
		f.others = append(f.others, spare, hibernation)
	}
}

func TestReconcilerAwaitsTheNodesThatABookingAddsAndTheFirstNodeOfEachOtherPool(t *testing.T) {
	type changes = []func(*fixture)
	officeHours := func(f *fixture) { f.office.Spec.Schedule.HoursOfDay = []string{"9-22"} }
	startingEarly := func(f *fixture) {
		f.office.Spec.Schedule.HoursOfDay = []string{"21-22"}
		f.office.Spec.StartEarly = "90m"
	}
	cordoned := func(f *fixture) { f.nodeProblem = "Node a is cordoned" }
	gated := func(f *fixture) { f.nodeProblem = "Node a has the taint example.com/agent-not-ready" }
	unscheduled := func(f *fixture) { f.office.Spec.ClusterName = "dev-2" }
	later := func(f *fixture) { f.booking.Spec.From = after(time.Hour) }
	notices := func(f *fixture) { f.office.Spec.ShutdownNotice = []string{"2h", "15m"} }
	longer := func(f *fixture) { f.booking.Spec.Until = after(4 * time.Hour) }
	grace := func(f *fixture) { f.office.Spec.GracefulShutdownTimeout = "30m" }
	shorter := func(f *fixture) { f.booking.Spec.Until = after(time.Hour) }
	peakBookedByOthers := func(f *fixture) {
		peak := f.office.DeepCopy()
		peak.Name = "peak"
		peak.Spec.Inside.Replicas = new(int32(9))
		peak.Spec.Outside.Replicas = nil
		other := newBooking("load-test")
		other.Spec.ScheduledPool = "peak"
		f.others = append(f.others, peak, other)
		sized(sizing.Sized, 9, 9)(f)
		f.office.Spec.Inside.Replicas = new(int32(1))
	}
	paused := func(f *fixture) { f.cluster.Spec.Paused = new(true) }
	asleep := func(f *fixture) {
		sized(sizing.Sized, 0, 0)(f)
		f.office.Spec.Inside.Replicas = new(int32(1))
	}
	stopped := func(f *fixture) {
		stop := &v1alpha1.ScheduleOverride{ObjectMeta: named(inputs.OverrideKey(f.office).Name)}
		stop.Spec = v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: after(time.Hour)}
		f.others = append(f.others, stop)
	}
	wasStopped := func(f *fixture) { conditions.Set(f.booking, notReady(v1alpha1.OverriddenOffReason, "")) }
	higherMaximum := func(f *fixture) { f.office.Spec.Inside.Max = new(int32(9)) }
	maximumEditedToZero := func(f *fixture) { f.workers.Annotations[clusterv1.AutoscalerMaxSizeAnnotation] = "0" }
	const nothingToWaitFor = "True/NodesReady: The Booking adds no Nodes"
	const usable = "True/NodesReady: The booked Nodes of MachineDeployment workers are usable"

	for name, row := range map[string]struct {
		changes changes
		want    string
		stalls  bool
	}{
		"a spare pool in office hours":       {changes{officeHours, withSparePool("0")}, nothingToWaitFor, false},
		"a spare pool at night":              {changes{withSparePool("0")}, usable, false},
		"a pool that has lost its size":      {changes{withSparePool("")}, "False/NoSizeToRestore: MachineDeployment spare", true},
		"a pool with an invalid saved size":  {changes{withSparePool("many")}, "False/ScaleFailed: MachineDeployment spare", true},
		"a window that has just opened":      {changes{officeHours, withoutNodes}, "False/Starting", false},
		"a window with one of two Nodes":     {changes{officeHours, sized(sizing.Sized, 2, 2)}, nothingToWaitFor, false},
		"a window whose Node is gated":       {changes{officeHours, gated}, "False/Starting: .*agent-not-ready", false},
		"a window whose Node is cordoned":    {changes{officeHours, cordoned}, "False/Starting: .*cordoned", false},
		"a window for bounds without a Pod":  {changes{officeHours, autoscaled(0, 5, 0), withoutNodes}, nothingToWaitFor, false},
		"a lowered pool in office hours":     {changes{officeHours, sized(sizing.Sized, 2, 1)}, nothingToWaitFor, false},
		"an emptied pool in office hours":    {changes{officeHours, sized(sizing.Sized, 2, 0), withoutNodes}, "False/ScaledByOthers", false},
		"a pool that is about to wake":       {changes{officeHours, asleep, withoutNodes}, "False/Starting", false},
		"a pool that a pause keeps asleep":   {changes{officeHours, asleep, withoutNodes, paused}, "False/SchedulePaused", false},
		"Nodes that boot after a stop":       {changes{officeHours, wasStopped, withoutNodes}, "False/Starting", false},
		"a stop in office hours":             {changes{officeHours, stopped, asleep, withoutNodes}, "False/OverriddenOff", false},
		"a lowered pool at night":            {changes{sized(sizing.Sized, 2, 1)}, usable, false},
		"an emptied pool at night":           {changes{sized(sizing.Sized, 2, 0), withoutNodes}, "False/ScaledByOthers: .*scale it up", false},
		"Nodes that boot for the window":     {changes{startingEarly, withoutNodes}, "False/Starting", false},
		"a peak that another user booked":    {changes{peakBookedByOthers}, usable, false},
		"a running pinned pool":              {changes{sized(sizing.Pinned, 3, 3)}, "True/ReplicasPinned", false},
		"a pinned pool without its Nodes":    {changes{sized(sizing.Pinned, 3, 3), withoutNodes}, "False/Starting", false},
		"a pinned pool whose Node is gated":  {changes{sized(sizing.Pinned, 3, 3), gated}, "False/Starting", false},
		"an empty pinned pool":               {changes{sized(sizing.Pinned, 3, 0), withoutNodes}, "False/ReplicasPinned", true},
		"a Cluster without a schedule":       {changes{unscheduled}, "True/NothingMatches: .*no schedule scales the pools of Cluster dev-1 down", false},
		"that Cluster before the start":      {changes{unscheduled, later}, "False/Upcoming: .*no schedule", false},
		"a notice for the whole Booking":     {changes{notices}, "True/NodesReady: .*do not tolerate .*within-2h cannot start.*more than 2h$", false},
		"a notice that ends a grace period":  {changes{notices, grace, shorter}, "True/NodesReady: .*more than 1h30m$", false},
		"a Booking that outlasts the notice": {changes{notices, longer}, usable, false},

		"bounds 0-5 and a Node that boots":  {changes{autoscaled(0, 5, 1), withoutNodes}, "False/Starting", false},
		"bounds 0-5 and one of three Nodes": {changes{autoscaled(0, 5, 3)}, usable, false},
		"bounds 2-5 and one of two Nodes":   {changes{autoscaled(2, 5, 2)}, "False/Starting", false},
		"bounds that are about to rise":     {changes{autoscaled(0, 5, 1), higherMaximum}, "False/Starting", false},
		"bounds that a user has set to 0":   {changes{autoscaled(0, 5, 0), withoutNodes, maximumEditedToZero}, "False/Starting", false},
		// The autoscaler adds the first Node only for a pending Pod, so a job must not wait for it.
		"bounds 0-5 and no replicas": {changes{autoscaled(0, 5, 0), withoutNodes}, "True/NodesReady", false},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			for _, change := range row.changes {
				change(f)
			}
			f.start()
			f.reconcile()
			f.g.Expect(f.ready(f.booking)).To(MatchRegexp("^" + row.want))
			f.g.Expect(conditions.Has(f.booking, v1alpha1.StalledCondition)).To(Equal(row.stalls))
		})
	}
}

func TestReconcilerWaitsForWokenNodesWithoutADeadlineEvenIfTheirWindowOpens(t *testing.T) {
	f := newFixture(t)
	f.office.Spec.Schedule.HoursOfDay = []string{"21-22"}
	f.office.Status.Pools = new(int32(1))
	f.office.Status.Outcome = &v1alpha1.Outcome{WantedNodes: 1, MissingNodes: &v1alpha1.Deviation{Count: 1, Since: after(0), Deadline: after(20 * time.Minute)}}
	f.workers.Annotations = sizing.State{Applied: sizing.Applied{Mode: sizing.Sized, Size: sizing.Exactly(1), Since: after(time.Hour).Time}}.Annotations()
	conditions.Set(f.machine, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionFalse})
	f.start()
	for _, elapsed := range []time.Duration{0, 25 * time.Minute, 65 * time.Minute} {
		f.clock.SetTime(evening.Add(elapsed))
		f.reconcile()
		f.g.Expect(f.ready(f.booking)).To(HavePrefix("False/Starting"), "after %s", elapsed)
		f.g.Expect(conditions.Has(f.booking, v1alpha1.StalledCondition)).To(BeFalse())
	}
}

func TestReconcilerWaitsForAScheduledMachinePastItsDeadline(t *testing.T) {
	f := newFixture(t)
	desk := &v1alpha1.ScheduledMachine{}
	conditions.Set(desk, metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue})
	conditions.Set(desk, notReady(v1alpha1.NodeMissingReason, "The host is being installed"))
	f.g.Expect(judgeMachine(desk, "")).To(Equal(starting("The host is being installed")))
}

func TestReconcilerReportsTheNoticeOfABookedScheduledMachine(t *testing.T) {
	f := newFixture(t)
	desk := &v1alpha1.ScheduledMachine{ObjectMeta: named("desk")}
	desk.Spec.Schedule.OnDemand = true
	desk.Spec.ShutdownNotice = []string{"3h"}
	desk.Spec.GracefulShutdownTimeout = "30m"
	plan, _ := schedule.NewPlan(schedule.Inputs{Own: desk.Spec.Schedule, Bookings: []*v1alpha1.Booking{f.booking}}, field.NewPath("spec"))
	o := newObserver(report.Reader{KnownOutage: workloadtest.NoOutage, Evaluator: &schedules.Evaluator{Now: evening}})
	f.g.Expect(o.describeMachineNotice(desk, plan)).To(MatchRegexp("do not tolerate .*within-3h .*book for more than 2h30m$"))
	o.evaluator.Now = evening.Add(-time.Hour)
	f.g.Expect(o.describeMachineNotice(desk, plan)).To(BeEmpty())
	f.g.Expect(o.nextChange).To(BeTemporally("==", evening.Add(-30*time.Minute)))
}
