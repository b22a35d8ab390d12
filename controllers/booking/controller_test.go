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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestReconcilerReportsWhetherTheBookedNodesAreUsable(t *testing.T) {
	type changes = []func(*fixture)
	asleep := func(f *fixture) {
		f.workers.Spec.Replicas = new(int32(0))
		f.workers.Annotations = sizing.State{Applied: sizing.Applied{Mode: sizing.Sized, Since: evening}}.Annotations()
		f.workers.Status.ReadyReplicas = nil
		f.machine.Labels = nil
	}
	stillShrinking := func(f *fixture) {
		f.others = append(f.others, &clusterv1.MachineSet{ObjectMeta: f.machine.ObjectMeta, Spec: clusterv1.MachineSetSpec{Replicas: new(int32(0))}})
	}
	cordoned := func(f *fixture) { f.nodeProblem = "Node a is cordoned" }
	overdue := func(f *fixture) {
		f.office.Status.Pools = new(int32(1))
		f.office.Status.Outcome = &v1alpha1.Outcome{WantedNodes: 1, MissingNodes: &v1alpha1.Deviation{Count: 1, Since: after(-time.Hour), Deadline: after(-time.Minute)}}
	}
	unreachable := func(f *fixture) {
		f.cluster.Status.Initialization.ControlPlaneInitialized = new(true)
		conditions.Set(f.cluster, metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionFalse})
	}
	later := func(f *fixture) { f.booking.Spec.From = after(time.Hour) }
	paused := func(f *fixture) { f.cluster.Spec.Paused = new(true) }
	disabled := func(f *fixture) { f.office.Spec.Schedule.Enabled = new(false) }
	byName := func(f *fixture) { f.booking.Spec.ScheduledPool = "office" }
	stopped := func(f *fixture) {
		f.others = append(f.others, &v1alpha1.ScheduleOverride{
			ObjectMeta: named("office.scheduledpool"),
			Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: after(3 * time.Hour), By: "root"},
		})
	}
	desk := func(spec v1alpha1.ScheduledMachineSpec) func(*fixture) {
		return func(f *fixture) {
			f.booking.Spec.ScheduledMachine = "desk"
			f.others = append(f.others, &v1alpha1.ScheduledMachine{ObjectMeta: named("desk"), Spec: spec})
		}
	}
	reclaimed := func(f *fixture) {
		f.others = append(f.others, &v1alpha1.ScheduleOverride{ObjectMeta: named("desk.scheduledmachine"), Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed}})
	}

	for want, all := range map[string]changes{
		"True/NodesReady: .*MachineDeployment workers":         nil,
		"False/Starting: .*waiting for the manager":            {asleep},
		"False/Starting: .*Node a is cordoned":                 {cordoned},
		"False/Starting: .*scale the MachineSets up":           {stillShrinking},
		"False/Starting: .*a is cordoned.*missing since":       {cordoned, overdue},
		"False/ClusterUnreachable":                             {unreachable},
		"False/Upcoming: .*21:00:00Z for MachineDeployment":    {later},
		"False/Upcoming: .*would not start .* stopped by root": {later, stopped},
		"False/OverriddenOff: .*stopped by root":               {stopped},
		"True/SchedulePaused: .*Cluster dev-1 is paused":       {paused},
		"False/SchedulePaused: .*Cluster dev-1 is paused":      {paused, asleep},
		"True/Disabled":                                     {disabled},
		"False/Disabled":                                    {disabled, asleep},
		"False/InvalidSchedule: .*timezone":                 {asleep, func(f *fixture) { f.office.Spec.Schedule.Timezone = "Mars" }},
		"False/Ended: spec.until, .* is in the past":        {func(f *fixture) { f.booking.Spec.Until = after(-time.Hour) }},
		"False/InvalidSpec: spec.until: .*later than from":  {func(f *fixture) { f.booking.Spec.From = after(5 * time.Hour) }},
		"False/InvalidSpec: spec.until: .*31 days":          {func(f *fixture) { f.booking.Spec.Until = after(745 * time.Hour) }},
		"False/ClusterNotFound: spec.clusterName":           {func(f *fixture) { f.booking.Spec.ClusterName = "dev-9" }},
		"True/NothingMatches: .*no schedule .*book a peak":  {func(f *fixture) { f.office.Spec.Outside.Replicas = nil }},
		"False/NothingMatches: spec.scheduledPool: no pool": {byName, func(f *fixture) { f.office.Name = "renamed" }},
		"False/NothingMatches: .*would remove Nodes":        {byName, func(f *fixture) { f.office.Spec.Outside.Replicas = new(int32(5)) }},
		"False/NothingMatches: spec.scheduledMachine":       {desk(v1alpha1.ScheduledMachineSpec{ClusterName: "dev-2"})},
		"False/KillSwitch":                                  {desk(v1alpha1.ScheduledMachineSpec{ClusterName: "dev-1", KillSwitch: true})},
		"False/Reclaimed":                                   {desk(v1alpha1.ScheduledMachineSpec{ClusterName: "dev-1"}), reclaimed},
	} {
		t.Run(want, func(t *testing.T) {
			f := newFixture(t)
			for _, change := range all {
				change(f)
			}
			f.start()
			f.reconcile()
			f.g.Expect(f.ready(f.booking)).To(MatchRegexp("^" + want))
		})
	}
}

func TestReconcilerNeitherSetsNorClearsReadyWhileNodesAreAwaited(t *testing.T) {
	f := newFixture(t)
	f.start()
	for _, step := range []struct {
		isConnecting bool
		ready        string
	}{{true, "/: "}, {false, "True/"}, {true, "True/"}} {
		f.isConnecting = step.isConnecting
		f.reconcile()
		f.g.Expect(f.ready(f.booking)).To(HavePrefix(step.ready))
	}
}

func TestReconcilerReportsAnInvalidBookingOnceAndLeavesOthersReady(t *testing.T) {
	f := newFixture(t)
	invalid := newBooking("forever")
	invalid.Spec.Until = after(1000 * time.Hour)
	f.others = append(f.others, invalid)
	f.start()

	f.reconcile()
	f.g.Expect(f.reconcile().RequeueAfter).To(BeNumerically("~", 2*time.Hour, time.Second))
	f.g.Expect(f.ready(f.booking)).To(HavePrefix("True/"))
	f.g.Expect(f.ready(invalid)).To(HavePrefix("False/InvalidSpec"))
	f.g.Expect(conditions.IsTrue(invalid, v1alpha1.StalledCondition)).To(BeTrue())
	f.g.Expect(f.recorder.Events).To(HaveLen(1))
}

func TestReconcilerReportsTheLastBookingBeyondTheLimitUntilOthersEnd(t *testing.T) {
	f := newFixture(t)
	f.booking.Spec.From = after(-time.Hour) // An earlier start must not displace a running Booking.
	for i := range bookings.Limit {
		b := newBooking(fmt.Sprint("running-", i))
		b.CreationTimestamp = after(-time.Minute)
		b.Status.ObservedGeneration = 1
		conditions.Set(b, nodesReady("The booked Nodes of MachineDeployment workers are usable"))
		f.others = append(f.others, b)
	}
	f.others[0].(*v1alpha1.Booking).Spec.Until = after(time.Minute)
	f.start()
	f.reconcile()
	f.g.Expect(f.ready(f.booking)).To(HavePrefix("False/TooManyBookings: Cluster dev-1 has reached its limit of 1000"))

	f.clock.SetTime(evening.Add(time.Minute))
	f.reconcile()
	f.reconcile() // In a real manager, the status write of the ended Booking triggers this reconcile.
	f.g.Expect(f.ready(f.booking)).To(HavePrefix("True/"))
}

func TestReconcilerDoesNotCountBookingsThatMatchNothingTowardTheLimit(t *testing.T) {
	f := newFixture(t)
	for i := range bookings.Limit {
		b := newBooking(fmt.Sprint("typo-", i))
		b.CreationTimestamp = after(-time.Minute)
		b.Spec.ScheduledPool = "ofice"
		if i > 0 {
			b.Status.ObservedGeneration = 1
			conditions.Set(b, notReady(v1alpha1.BookingNothingMatchesReason, ""))
		}
		f.others = append(f.others, b)
	}
	f.start()
	f.reconcile()
	f.g.Expect(f.ready(f.booking)).To(HavePrefix("True/NodesReady"))

	set, err := bookings.Read(f.ctx, f.Client, client.ObjectKeyFromObject(f.cluster))
	f.g.Expect(err).NotTo(HaveOccurred())
	f.g.Expect(set.BeyondLimit).To(HaveLen(1))
	observer := newObserver(report.Reader{KnownOutage: workloadtest.NoOutage, Evaluator: &schedules.Evaluator{Reader: f.Client, Now: evening}})
	f.g.Expect(observer.readyCondition(f.ctx, set.BeyondLimit[0], false)).
		To(HaveField("Reason", v1alpha1.BookingNothingMatchesReason), "with another reason, it would count again")
}

func TestReadKeepsAReadyBookingWithinTheLimitIfOlderOnesAreMovedForward(t *testing.T) {
	f := newFixture(t)
	f.booking.Status.ObservedGeneration = 1
	conditions.Set(f.booking, nodesReady(""))
	for i := range bookings.Limit {
		b := newBooking(fmt.Sprint("moved-", i))
		b.CreationTimestamp = after(-time.Hour)
		conditions.Set(b, notReady(v1alpha1.BookingUpcomingReason, ""))
		f.others = append(f.others, b)
	}
	f.start()

	set, err := bookings.Read(f.ctx, f.Client, client.ObjectKeyFromObject(f.cluster))

	f.g.Expect(err).NotTo(HaveOccurred())
	f.g.Expect(set.BeyondLimit).To(ConsistOf(HaveField("Name", HavePrefix("moved-"))))
}

func TestReconcilerIgnoresAnEndedBookingUntilItIsExtended(t *testing.T) {
	f := newFixture(t)
	f.booking.Spec.Until = after(0)
	f.start()
	f.reconcile()
	f.g.Expect(f.ready(f.booking)).To(HavePrefix("False/Ended"))
	f.g.Expect(bookings.IndexKeys(f.booking)).To(BeEmpty())
	f.g.Expect(f.reconcile()).To(BeZero())

	f.booking.Spec.Until = after(time.Hour)
	f.booking.Generation++
	f.g.Expect(f.Update(f.ctx, f.booking)).To(Succeed())
	f.reconcile()
	f.g.Expect(f.ready(f.booking)).To(HavePrefix("True/"))
}

func TestLifecycleReconcilerDeletesABookingADayAfterItsEnd(t *testing.T) {
	f := newFixture(t)
	f.start()
	f.reconcile()
	r := &LifecycleReconciler{Client: f.Client, Clock: f.clock, apiReader: f.Client}
	existsAfter := func(d time.Duration) bool {
		f.clock.SetTime(evening.Add(d))
		key := client.ObjectKeyFromObject(f.booking)
		f.g.Expect(r.Reconcile(f.ctx, ctrl.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
		return f.Get(f.ctx, key, f.booking) == nil
	}
	pause := func(paused bool) {
		f.cluster.Spec.Paused = &paused
		f.g.Expect(f.Update(f.ctx, f.cluster)).To(Succeed())
	}

	f.g.Expect(existsAfter(26*time.Hour - time.Second)).To(BeTrue())
	pause(true)
	f.g.Expect(existsAfter(26 * time.Hour)).To(BeTrue())
	pause(false)
	f.g.Expect(existsAfter(26 * time.Hour)).To(BeFalse())
}

func TestLifecycleReconcilerRemovesTheOwnerOfABookingAndDeletesItWithItsCluster(t *testing.T) {
	f := newFixture(t)
	f.booking.OwnerReferences = []metav1.OwnerReference{{Kind: clusterv1.ClusterKind, Name: f.cluster.Name, UID: f.cluster.UID}}
	f.start()
	r := &LifecycleReconciler{Client: f.Client, Clock: f.clock, apiReader: f.Client}
	reconcileAndRead := func() error {
		requests := r.bookingsOf(f.ctx, f.cluster)
		f.g.Expect(requests).To(HaveLen(1))
		f.g.Expect(r.Reconcile(f.ctx, requests[0])).Error().NotTo(HaveOccurred())
		return f.Get(f.ctx, requests[0].NamespacedName, f.booking)
	}

	f.g.Expect(reconcileAndRead()).To(Succeed())
	f.g.Expect(f.booking.OwnerReferences).To(BeEmpty())
	f.g.Expect(f.Delete(f.ctx, f.cluster)).To(Succeed())
	f.g.Expect(reconcileAndRead()).To(MatchError(ContainSubstring("not found")))
}
