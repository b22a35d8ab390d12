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

package fleet_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetmodel"
)

func stall(o status.Object, reason string) {
	fleetmodel.SetCondition(o, v1alpha1.ReadyCondition, false, reason)
	fleetmodel.SetCondition(o, v1alpha1.StalledCondition, true, reason)
}

func TestCollectorReportsOneProblemForEachStalledObject(t *testing.T) {
	o := newOffice(t)
	others := []status.Object{
		&v1alpha1.SharedSchedule{ObjectMeta: fleetmodel.Named("hours"), Status: v1alpha1.SharedScheduleStatus{ObservedGeneration: 1}},
		&v1alpha1.NodeGate{ObjectMeta: fleetmodel.Named("cni"), Status: v1alpha1.NodeGateStatus{ObservedGeneration: 1}},
		&v1alpha1.AetherAddon{ObjectMeta: fleetmodel.Named("all"), Status: v1alpha1.AetherAddonStatus{ObservedGeneration: 1}},
		&v1alpha1.AetherInstallation{ObjectMeta: fleetmodel.Named("dev"), Status: v1alpha1.AetherInstallationStatus{ObservedGeneration: 1}},
	}
	for _, object := range others {
		o.Apply(object)
	}
	for _, reason := range fleetmodel.UserActionReasons() {
		var want []any
		for _, object := range append(others, o.desk.Object, o.workers.Schedule) {
			stall(object, reason)
			want = append(want, HaveSuffix("/"+object.GetName()))
		}
		series := o.scrape()
		o.g.Expect(sum(series, "object_stalled")).To(BeEquivalentTo(len(want)), reason)
		o.g.Expect(problemsIn(series)).To(ConsistOf(want...), reason)
	}
}

func TestCollectorReportsTaintAndReclaimProblemsOnce(t *testing.T) {
	o := newOffice(t)
	o.runUntil("09:00")
	fleetmodel.SetCondition(o.desk.Object, v1alpha1.ReclaimArmedCondition, false, v1alpha1.ReclaimAgentNotReadyReason)
	fleetmodel.SetCondition(o.workers.Running[0], v1alpha1.TaintOwnershipConflictCondition, true, "")
	fleetmodel.SetCondition(o.workers.Running[1], v1alpha1.NodeHeldCondition, true, "")
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf("ReclaimNotArmed ScheduledMachine dev/desk", "TaintConflict Machine dev/host", "NodeHeld Machine dev/host"))

	for _, object := range []status.Object{o.desk.Object, o.workers.Schedule} {
		fleetmodel.SetCondition(object, v1alpha1.TaintOwnershipConflictCondition, true, "")
		stall(object, v1alpha1.TaintOwnershipConflictReason)
	}
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf(
		"ReclaimNotArmed ScheduledMachine dev/desk", "TaintConflict ScheduledMachine dev/desk", "TaintConflict ScheduledPool dev/workers", "NodeHeld Machine dev/host"))
}

func TestCollectorReportsASharedScheduleInsteadOfItsUsers(t *testing.T) {
	o, hours := newOffice(t), &v1alpha1.SharedSchedule{ObjectMeta: fleetmodel.Named("hours"), Spec: fleetmodel.OfficeHours()}
	hours.Status.ObservedGeneration, hours.Status.Users = 1, new(int32(2))
	fleetmodel.SetCondition(hours, v1alpha1.ExceptionsCurrentCondition, false, v1alpha1.ExceptionsExpiredReason)
	o.Apply(hours)
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf("HolidaysRunningOut SharedSchedule /hours"))

	hours.Spec.Timezone = "Nowhere"
	stall(hours, v1alpha1.InvalidSpecReason)
	o.setSchedules(v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "hours"}})
	o.g.Expect(o.Reconcile()).To(Succeed())
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf("Stalled SharedSchedule /hours"))
}

func TestCollectorReportsAGateAsPausedTooLongOnlyIfANodeWaits(t *testing.T) {
	o, gate := newOffice(t), &v1alpha1.NodeGate{ObjectMeta: fleetmodel.Named("cni")}
	gate.Status.Problems = []v1alpha1.NodeGateProblem{{Cluster: "dev", Reason: v1alpha1.GatePausedReason}}
	o.pause(gate)
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf("NeedsAttention NodeGate /cni"))
	gate.Status.Problems = append(gate.Status.Problems, v1alpha1.NodeGateProblem{Cluster: "dev", Node: "a", Reason: v1alpha1.GateNodeGatedReason})
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf("PausedTooLong NodeGate dev/cni"))
}

func TestCollectorIgnoresAetherInAClusterWithoutNodes(t *testing.T) {
	o, installation := newOffice(t), &v1alpha1.AetherInstallation{ObjectMeta: fleetmodel.Named("dev")}
	installation.Status.ObservedGeneration, installation.Status.Agents.Desired = 1, new(int32)
	fleetmodel.SetCondition(installation, v1alpha1.ReadyCondition, false, v1alpha1.StartingReason)
	o.Apply(installation)
	o.g.Expect(problemsIn(o.scrape())).To(BeEmpty())
	*installation.Status.Agents.Desired = 1
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf("InstallationStuck AetherInstallation dev/dev"))
}

func TestCollectorGivesEachClusterOfASelectorItsOwnDeadlineForNodes(t *testing.T) {
	const dev, prod = "NodeMissing ScheduledPool dev/workers", "NodeMissing ScheduledPool prod/workers"
	o := newOffice(t)
	other := o.selectSecondCluster()
	o.workers.JoinFails = true
	o.runUntil("09:00")
	other.JoinFails = true
	o.runUntil("09:20")
	o.g.Expect(o.currentProblems()).To(ConsistOf(dev, "NotReady MachineDeployment prod/other"))
	o.runUntil("09:35")
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf(dev, prod))
	o.StartManager()
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf(dev, prod))
}

func TestCollectorGivesEachClusterOfASelectorItsOwnDeadlineForHosts(t *testing.T) {
	const dev, prod = "HostNotDeleted ScheduledPool dev/workers", "HostNotDeleted ScheduledPool prod/workers"
	o := newOffice(t)
	other := o.selectSecondCluster()
	o.workers.DrainHangs = true
	o.runUntil("20:00")
	o.ScaleByHand(other, 1)
	other.Surge = 1
	o.runUntil("21:00")
	o.g.Expect(o.currentProblems()).To(ConsistOf(dev, "PoolLeftOn MachineDeployment prod/other"))
	o.ScaleByHand(other, 0)
	other.Surge, other.DrainHangs = 0, true
	o.runUntil("21:15")
	o.g.Expect(o.currentProblems()).To(ConsistOf(dev))
	o.runUntil("22:00")
	o.g.Expect(o.currentProblems()).To(ConsistOf(dev, prod))
}

func TestCollectorKeepsALastingProblemWhileATransitionIsDue(t *testing.T) {
	for problem, fail := range map[string]func(*office){
		"HostNotDeleted ScheduledPool dev/workers": func(o *office) {
			o.workers.DrainHangs = true
			o.runUntil("20:00")
			o.runUntil("07:40")
		},
		"NodeMissing ScheduledPool dev/workers": func(o *office) {
			o.workers.JoinFails = true
			o.runUntil("17:55")
		},
		"NodeMissing MachineDeployment dev/classy": func(o *office) {
			o.AddPoolWithVariable(o.cluster, "classy", 3).JoinFails = true
			o.runUntil("17:55")
		},
	} {
		o := newOffice(t)
		fail(o)
		o.Clock.SetTime(o.Clock.Now().Add(5 * time.Minute))
		o.g.Expect(problemsIn(o.scrape())).To(ContainElements(problem, "EdgeMissed MachineDeployment dev/workers"))
	}
}

func TestCollectorKeepsLastingProblemsDuringAPause(t *testing.T) {
	o := newOffice(t)
	held := o.AddMachine(o.cluster, "held")
	o.runUntil("09:00")
	stall(o.desk.Object, v1alpha1.TemplateNotFoundReason)
	fleetmodel.SetCondition(held.Object, v1alpha1.NodeHeldCondition, true, "")
	fleetmodel.SetCondition(o.workers.Schedule, v1alpha1.TaintOwnershipConflictCondition, true, "")
	o.cluster.Spec.Paused, o.workers.Frozen = new(true), true
	o.runUntil("10:00")
	lasting := []string{"Stalled ScheduledMachine dev/desk", "NodeHeld ScheduledMachine dev/held", "TaintConflict ScheduledPool dev/workers"}
	o.g.Expect(o.currentProblems()).To(ConsistOf(append(lasting, "NeedsAttention Cluster dev/dev")))
	o.runUntil("19:00")
	o.g.Expect(o.currentProblems()).To(ConsistOf(append(lasting, "PausedTooLong Cluster dev/dev")))
}

func TestCollectorKeepsTheMissingNodesOfAPoolDuringAnyPause(t *testing.T) {
	for name, pause := range map[string]func(*office){
		"the schedule": func(o *office) { o.pause(o.workers.Schedule) },
		"the pool":     func(o *office) { o.pause(o.workers.Deployment) },
		"the Cluster":  func(o *office) { o.cluster.Spec.Paused = new(true) },
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			o.workers.JoinFails = true
			o.runUntil("09:00")
			pause(o)
			o.runUntil("09:05")
			o.g.Expect(o.currentProblems()).To(ContainElement("NodeMissing ScheduledPool dev/workers"))
		})
	}
}

func TestCollectorReportsAWarningBesideTheProblemOfAnotherPoolOfTheSchedule(t *testing.T) {
	o := newOffice(t)
	other := o.AddPool(o.cluster, "other", 3)
	o.Delete(other.Schedule)
	o.useSelector()
	other.JoinFails = true
	o.setRisk(pool.ClientSideApplyReason)
	o.runUntil("09:00")
	o.g.Expect(o.currentProblems()).To(ConsistOf("NodeMissing ScheduledPool dev/workers", "NeedsAttention MachineDeployment dev/workers"))
}

func TestCollectorReportsOnlyTheBookingsThatTheirUsersMustCorrect(t *testing.T) {
	o := newOffice(t)
	add := func(name string, ready bool, reason string) {
		b := &v1alpha1.Booking{ObjectMeta: fleetmodel.Named(name), Spec: v1alpha1.BookingSpec{ClusterName: "dev"}}
		b.Status.ObservedGeneration = 1
		fleetmodel.SetCondition(b, v1alpha1.ReadyCondition, ready, reason)
		o.Apply(b)
	}
	add("typo", false, v1alpha1.BookingNothingMatchesReason)
	add("unscheduled", true, v1alpha1.BookingNothingMatchesReason)
	add("waiting", false, v1alpha1.PoolScaleFailedReason)
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf("NeedsAttention Booking dev/typo"))
}

func TestCollectorReportsABookingThatTheManagerMissed(t *testing.T) {
	o := newOffice(t)
	b := &v1alpha1.Booking{ObjectMeta: fleetmodel.Named("missed"), Spec: v1alpha1.BookingSpec{ClusterName: "dev"}}
	b.Status.ObservedGeneration = 1
	fleetmodel.SetCondition(b, v1alpha1.ReadyCondition, false, v1alpha1.BookingEndedReason)
	fleetmodel.SetCondition(b, "LastWindowFailed", true, v1alpha1.LastWindowFailedReason)
	o.Apply(b)
	o.g.Expect(problemsIn(o.scrape())).To(ConsistOf("NeedsAttention Booking dev/missed"))
}
