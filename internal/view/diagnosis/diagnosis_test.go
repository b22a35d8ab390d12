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

package diagnosis_test

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

var (
	noon      = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	anHourAgo = metav1.NewTime(noon.Add(-time.Hour))
)

// fleet is a healthy Cluster with one object of each kind, for a test case to change.
type fleet struct {
	cluster      *clusterv1.Cluster
	sm           *v1alpha1.ScheduledMachine
	sp           *v1alpha1.ScheduledPool
	office       *v1alpha1.SharedSchedule
	installation *v1alpha1.AetherInstallation
	// host belongs to the ScheduledMachine, and workers to the ScheduledPool.
	host, workers *diagnosis.Hosts
	unreachable   bool
}

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "team", Name: name}
}

func newFleet() *fleet {
	hours := v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "office"}}
	f := &fleet{
		cluster:      &clusterv1.Cluster{ObjectMeta: named("dev")},
		sm:           &v1alpha1.ScheduledMachine{ObjectMeta: named("gpu"), Spec: v1alpha1.ScheduledMachineSpec{ClusterName: "dev", Schedule: hours}},
		sp:           &v1alpha1.ScheduledPool{ObjectMeta: named("days"), Spec: v1alpha1.ScheduledPoolSpec{ClusterName: "dev", Schedule: hours}},
		office:       &v1alpha1.SharedSchedule{ObjectMeta: named("office")},
		installation: &v1alpha1.AetherInstallation{ObjectMeta: named("dev")},
	}
	for _, o := range []conditions.Setter{f.sm, f.sp, f.office, f.installation} {
		set(o, v1alpha1.ReadyCondition, metav1.ConditionTrue, "Ready")
	}
	md := &clusterv1.MachineDeployment{ObjectMeta: named("workers"), Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev"}}
	f.host = &diagnosis.Hosts{Subject: diagnosis.SubjectOf(f.sm, "dev"), Object: f.sm}
	f.workers = &diagnosis.Hosts{Subject: diagnosis.SubjectOf(md, "dev"), Object: pool.Of(md), Schedules: []*v1alpha1.ScheduledPool{f.sp}}
	return f
}

func set(o conditions.Setter, conditionType string, status metav1.ConditionStatus, reason string) {
	conditions.Set(o, metav1.Condition{Type: conditionType, Status: status, Reason: reason, LastTransitionTime: anHourAgo})
}

func notReady(o conditions.Setter, reason string) {
	set(o, v1alpha1.ReadyCondition, metav1.ConditionFalse, reason)
}

func stall(o conditions.Setter, reason string) {
	notReady(o, reason)
	set(o, v1alpha1.StalledCondition, metav1.ConditionTrue, reason)
}

func overdue() *v1alpha1.Deviation {
	return &v1alpha1.Deviation{Count: 1, Since: anHourAgo, Deadline: anHourAgo, Overdue: true}
}

func (f *fleet) missNode() {
	stall(f.sm, v1alpha1.NodeMissingReason)
	f.sm.Status.Outcome = &v1alpha1.Outcome{WantedNodes: 1, MissingNodes: overdue()}
}

func (f *fleet) failMachine(reason string) {
	stall(f.sm, reason)
	f.sm.Status.Phase = v1alpha1.PhaseError
}

func (f *fleet) diagnose() diagnosis.Result {
	for _, o := range []status.Object{f.sm, f.sp, f.installation} {
		if _, isPublished := health.Published(o); !isPublished {
			status.Publish(o, noon)
		}
	}

	objects := &diagnosis.Fleet{
		Now:               noon,
		ScheduledMachines: []v1alpha1.ScheduledMachine{*f.sm},
		ScheduledPools:    []v1alpha1.ScheduledPool{*f.sp},
		Installations:     []v1alpha1.AetherInstallation{*f.installation},
		Cluster:           func(client.ObjectKey) *clusterv1.Cluster { return f.cluster },
		SharedSchedule:    func(client.ObjectKey) *v1alpha1.SharedSchedule { return f.office },
	}
	if f.office != nil {
		status.Publish(f.office, noon)
		objects.SharedSchedules = []v1alpha1.SharedSchedule{*f.office}
	}
	if f.unreachable {
		objects.Unreachable = sets.New(client.ObjectKeyFromObject(f.cluster))
	}
	return diagnosis.Diagnose(objects, []*diagnosis.Hosts{f.host, f.workers})
}

func (f *fleet) problems() (all []string) {
	for p := range f.diagnose().Problems {
		all = append(all, strings.TrimSpace(p.Kind+" "+p.Name+": "+p.Alert+" "+p.Reason))
	}
	return all
}

func TestDiagnoseReportsOneProblemForEachCause(t *testing.T) {
	const clusterIsPaused = "Cluster dev: NeedsAttention Paused"
	for name, row := range map[string]struct {
		change   func(*fleet)
		problems []string
	}{
		"a healthy fleet":    {func(*fleet) {}, nil},
		"a missing Node":     {(*fleet).missNode, []string{"ScheduledMachine gpu: NodeMissing"}},
		"a rejected Machine": {func(f *fleet) { f.failMachine("CreateFailed") }, []string{"ScheduledMachine gpu: MachineMissing CreateFailed"}},
		"a Node that is lost before its deadline": {
			func(f *fleet) { notReady(f.sm, "NodeNotReady") },
			[]string{"ScheduledMachine gpu: NotReady NodeNotReady"},
		},
		"a host that is not deleted": {func(f *fleet) {
			stall(f.sm, v1alpha1.HostNotDeletedReason)
			f.sm.Status.Outcome = &v1alpha1.Outcome{UnwantedHosts: overdue()}
		}, []string{"ScheduledMachine gpu: HostNotDeleted"}},
		"a restored host without a Machine": {func(f *fleet) {
			stall(f.sm, v1alpha1.NodeWithoutMachineReason)
			set(f.sm, v1alpha1.NodeLeftBehindCondition, metav1.ConditionTrue, v1alpha1.NodeWithoutMachineReason)
		}, []string{"ScheduledMachine gpu: Stalled NodeWithoutMachine"}},
		"a hold that makes the Node count as missing": {func(f *fleet) {
			f.missNode()
			set(f.sm, v1alpha1.NodeHeldCondition, metav1.ConditionTrue, v1alpha1.NodeHeldTooLongReason)
		}, []string{"ScheduledMachine gpu: NodeHeld"}},
		"a conflict that keeps a hold from ending": {func(f *fleet) {
			set(f.sm, v1alpha1.NodeHeldCondition, metav1.ConditionTrue, v1alpha1.NodeHeldTooLongReason)
			set(f.sm, v1alpha1.TaintOwnershipConflictCondition, metav1.ConditionTrue, v1alpha1.TaintOwnershipConflictReason)
		}, []string{"ScheduledMachine gpu: TaintConflict"}},
		"a window that opened an hour ago without a reconcile": {func(f *fleet) {
			set(f.sm, v1alpha1.ScheduleActiveCondition, metav1.ConditionFalse, v1alpha1.OutOfWindowReason)
			f.sm.Status.NextActivation = &anHourAgo
		}, []string{"ScheduledMachine gpu: EdgeMissed activation"}},

		"a missing SharedSchedule with two users": {func(f *fleet) {
			f.office = nil
			f.failMachine(v1alpha1.ScheduleNotFoundReason)
			stall(f.sp, v1alpha1.ScheduleNotFoundReason)
		}, []string{"SharedSchedule office: ScheduleMissing"}},
		"an invalid SharedSchedule with two users": {func(f *fleet) {
			stall(f.office, v1alpha1.InvalidSpecReason)
			f.failMachine(v1alpha1.InvalidSpecReason)
			stall(f.sp, v1alpha1.InvalidSpecReason)
		}, []string{"SharedSchedule office: Stalled InvalidSpec"}},

		"an invalid ScheduledPool": {
			func(f *fleet) { stall(f.sp, v1alpha1.InvalidSpecReason) },
			[]string{"ScheduledPool days: PoolScheduleNotApplied InvalidSpec"},
		},
		"a pool without a ScheduledPool whose deletion is overdue": {func(f *fleet) {
			f.workers.Schedules = nil
			f.workers.DeletionOverdue = true
		}, []string{"MachineDeployment workers: HostNotDeleted"}},

		"a pause that delays nothing": {func(f *fleet) { f.cluster.Spec.Paused = new(true) }, []string{clusterIsPaused}},
		"a pause that delays a Machine and a pool": {func(f *fleet) {
			f.cluster.Spec.Paused = new(true)
			f.host.Behind = true
			f.workers.Behind = true
		}, []string{"Cluster dev: PausedTooLong"}},
		"a rejected Machine during a pause": {func(f *fleet) {
			f.cluster.Spec.Paused = new(true)
			f.failMachine("CreateFailed")
		}, []string{clusterIsPaused, "ScheduledMachine gpu: MachineMissing CreateFailed"}},
		"Nodes that were overdue before a pause": {func(f *fleet) {
			f.cluster.Spec.Paused = new(true)
			f.missNode()
			set(f.sp, v1alpha1.PausedCondition, metav1.ConditionTrue, v1alpha1.PausedCondition)
			f.sp.Status.Outcome = &v1alpha1.Outcome{WantedNodes: 1, MissingNodes: overdue()}
			f.workers.LacksNodes = true
			f.workers.Behind = true
		}, []string{"Cluster dev: PausedTooLong", "ScheduledMachine gpu: NodeMissing", "ScheduledPool days: NodeMissing"}},
		"a Node that has been cordoned for an hour": {func(f *fleet) {
			notReady(f.sm, v1alpha1.NodeCordonedReason)
			f.sm.Status.Outcome = &v1alpha1.Outcome{WantedNodes: 1, MissingNodes: overdue(), NodeLost: true}
		}, nil},
		"an outage that hides a Node": {func(f *fleet) {
			f.unreachable = true
			notReady(f.sm, "NodeNotReady")
		}, []string{"Cluster dev: ClusterUnreachable"}},
		"a missing Node in a Cluster that is being deleted": {func(f *fleet) {
			f.cluster.DeletionTimestamp = &anHourAgo
			f.missNode()
		}, nil},
		"a reclaimed host": {func(f *fleet) {
			set(f.sm, v1alpha1.ScheduleActiveCondition, metav1.ConditionFalse, v1alpha1.ReclaimedReason)
			f.sm.Status.LastFailedWindow = &v1alpha1.FailedWindow{Time: anHourAgo, Reason: v1alpha1.ReclaimedReason}
		}, []string{"ScheduledMachine gpu: NeedsAttention LastWindowFailed"}},

		"an installation that fails": {
			func(f *fleet) { stall(f.installation, "ApplyFailed") },
			[]string{"AetherInstallation dev: InstallationStuck ApplyFailed"},
		},
		"a Ready installation with Pods that run without Aether": {
			func(f *fleet) { set(f.installation, "PodsBypassed", metav1.ConditionTrue, "PodsBypassed") },
			[]string{"AetherInstallation dev: NeedsAttention PodsBypassed"},
		},
		"an installation in a Cluster whose Nodes are all off": {func(f *fleet) {
			notReady(f.installation, v1alpha1.StartingReason)
			f.installation.Status.Agents.Desired = new(int32(0))
		}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFleet()
			row.change(f)
			NewWithT(t).Expect(f.problems()).To(ConsistOf(row.problems))
		})
	}
}

func TestDiagnoseReportsTheTaintProblemOfAMachineInsteadOfItsUnscheduledPool(t *testing.T) {
	for conditionType, reason := range map[string]string{
		v1alpha1.NodeHeldCondition:               v1alpha1.NodeHeldTooLongReason,
		v1alpha1.TaintOwnershipConflictCondition: v1alpha1.TaintOwnershipConflictReason,
	} {
		t.Run(reason, func(t *testing.T) {
			g := NewWithT(t)
			md := &clusterv1.MachineDeployment{ObjectMeta: named("workers"), Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev"}}
			conditions.Set(md, pool.VerdictCondition(health.Of(reason, "Machine worker: the cause")))
			machine := clusterv1.Machine{ObjectMeta: named("worker"), Spec: clusterv1.MachineSpec{ClusterName: "dev"}}
			machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: md.Name}
			set(&machine, conditionType, metav1.ConditionTrue, reason)

			problemsWith := func(machines ...clusterv1.Machine) []diagnosis.Problem {
				cluster := func(client.ObjectKey) *clusterv1.Cluster { return &clusterv1.Cluster{ObjectMeta: named("dev")} }
				objects := &diagnosis.Fleet{Now: noon, Cluster: cluster, UnscheduledPools: []pool.Pool{pool.Of(md)}, Machines: machines}
				return diagnosis.Diagnose(objects, nil).Problems.UnsortedList()
			}

			g.Expect(problemsWith(machine)).To(ConsistOf(HaveField("Kind", "Machine")))
			g.Expect(problemsWith()).To(ConsistOf(HaveField("Kind", "MachineDeployment")))
		})
	}
}

func TestDiagnoseReportsAFailedWindowBesideAnyOtherProblem(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*fleet)
		other  string
	}{
		"an outage": {func(f *fleet) { f.unreachable = true }, "Cluster dev: ClusterUnreachable"},
		"a pause that delays a start": {func(f *fleet) {
			f.cluster.Spec.Paused = new(true)
			f.host.Behind = true
			f.workers.Behind = true
		}, "Cluster dev: PausedTooLong"},
		"a rejected Machine": {func(f *fleet) { f.failMachine("CreateFailed") }, "ScheduledMachine gpu: MachineMissing CreateFailed"},
		"a lost Node":        {func(f *fleet) { notReady(f.sm, "NodeNotReady") }, "ScheduledMachine gpu: NotReady NodeNotReady"},
		"a warning that outranks it": {
			func(f *fleet) {
				set(f.sm, v1alpha1.ObjectsValidCondition, metav1.ConditionTrue, v1alpha1.VersionSkewReason)
			},
			"ScheduledMachine gpu: NeedsAttention VersionSkew",
		},
		"a warning that it outranks": {
			func(f *fleet) { set(f.sm, v1alpha1.ObjectsValidCondition, metav1.ConditionTrue, "NoHostCleanup") },
			"ScheduledMachine gpu: NeedsAttention NoHostCleanup",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFleet()
			f.sm.Status.LastFailedWindow = &v1alpha1.FailedWindow{Time: anHourAgo, Reason: v1alpha1.NodeMissingReason}
			f.workers.Schedules = nil
			conditions.Set(f.workers.Object, pool.FailureCondition(v1alpha1.FailedWindow{Time: anHourAgo, Reason: v1alpha1.DrainTimedOutReason}))
			row.change(f)
			NewWithT(t).Expect(f.problems()).To(ConsistOf(
				"ScheduledMachine gpu: NeedsAttention LastWindowFailed", "MachineDeployment workers: NeedsAttention DrainTimedOut", row.other))
		})
	}
}

func TestDiagnoseReportsOneProblemIfAPoolStillLacksNodesAfterAFailedWindow(t *testing.T) {
	for isOverdue, want := range map[bool]string{
		false: "ScheduledPool days: NeedsAttention LastWindowFailed",
		true:  "ScheduledPool days: NodeMissing",
	} {
		f := newFleet()
		missing := &v1alpha1.Deviation{Count: 1, Since: anHourAgo, Deadline: metav1.NewTime(noon.Add(time.Hour))}
		if isOverdue {
			missing = overdue()
		}
		notReady(f.sp, v1alpha1.PoolScaledByOthersReason)
		f.sp.Status.PoolStatuses = []v1alpha1.PoolStatus{{
			Kind: "MachineDeployment", Name: "workers", ClusterName: "dev", WantedNodes: 2, Reason: v1alpha1.PoolScaledByOthersReason,
			Verdict:          v1alpha1.Verdict{Severity: v1alpha1.SeverityWarning, Reason: v1alpha1.LastWindowFailedReason},
			Outcome:          &v1alpha1.Outcome{WantedNodes: 1, MissingNodes: missing},
			LastFailedWindow: &v1alpha1.FailedWindow{Time: anHourAgo, Reason: v1alpha1.NodeMissingReason},
		}}
		status.Publish(f.sp, noon)
		NewWithT(t).Expect(f.problems()).To(ConsistOf(want))
	}
}

func TestVerdictRanksAScheduledMachineAndNamesTheCause(t *testing.T) {
	for name, row := range map[string]struct {
		change         func(*fleet)
		verdict, cause string
	}{
		"healthy":        {func(*fleet) {}, "OK Ready", "^$"},
		"a missing Node": {(*fleet).missNode, "Problem NodeMissing", "^$"},
		"a restored host without a Machine": {func(f *fleet) {
			set(f.sm, v1alpha1.NodeLeftBehindCondition, metav1.ConditionTrue, v1alpha1.NodeWithoutMachineReason)
		}, "Problem NodeWithoutMachine", "^$"},
		"a status that should have changed an hour ago": {func(f *fleet) { f.sm.Status.NextChange = &anHourAgo }, "Unknown StatusOutOfDate", "^$"},
		"a missing SharedSchedule": {func(f *fleet) {
			f.office = nil
			f.failMachine(v1alpha1.ScheduleNotFoundReason)
		}, "Problem ScheduleNotFound", "SharedSchedule team/office does not exist"},
		"a missing Node during an outage": {func(f *fleet) {
			f.unreachable = true
			f.missNode()
		}, "Unknown ClusterUnreachable", "team/dev"},
		"a rejected Machine during an outage": {func(f *fleet) {
			f.unreachable = true
			f.failMachine("CreateFailed")
		}, "Problem CreateFailed", "^$"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFleet()
			row.change(f)
			v := f.diagnose().Verdict(f.host.Subject)
			g.Expect(v.Health.String() + " " + v.Reason).To(Equal(row.verdict))
			g.Expect(v.Cause).To(MatchRegexp(row.cause))
		})
	}
}

func TestVerdictIsOutOfDateIfItStaysProgressingForTooLong(t *testing.T) {
	g := NewWithT(t)
	f := newFleet()
	notReady(f.installation, v1alpha1.StartingReason)
	status.Publish(f.installation, anHourAgo.Time)
	g.Expect(f.installation.Status.Verdict.Severity).To(BeEquivalentTo(health.Progressing.String()))
	g.Expect(f.diagnose().Verdict(diagnosis.SubjectOf(f.installation, "dev")).Reason).To(Equal(diagnosis.StaleReason))
}

func TestVerdictDoesNotBlameTheManagerForPendingScalingThatAWarningOutranks(t *testing.T) {
	f := newFleet()
	set(f.workers.Object.(pool.Pool), pool.ScheduleAtRiskCondition, metav1.ConditionTrue, pool.NoDrainTimeoutReason)
	f.sp.Status.PoolStatuses = []v1alpha1.PoolStatus{{
		Kind: "MachineDeployment", Name: "workers", ClusterName: "dev", Ready: metav1.ConditionFalse, Reason: v1alpha1.PoolScalingPendingReason,
		Verdict: status.VerdictOf(health.Of(pool.NoDrainTimeoutReason, "A drain can block")),
	}}
	conditions.Set(f.sp, metav1.Condition{
		Type: v1alpha1.ReadyCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.PoolScalingPendingReason, LastTransitionTime: metav1.NewTime(noon),
	})
	status.Publish(f.sp, noon)
	f.workers.LateEdge = "cleanup"
	f.workers.LateSince = noon.Add(-2 * time.Minute)
	NewWithT(t).Expect(f.diagnose().Verdict(f.workers.Subject).Reason).To(Equal(pool.NoDrainTimeoutReason))
}

func TestVerdictIgnoresAStaleOutageInNodeTaintedDuringAShutdown(t *testing.T) {
	f := newFleet()
	f.sm.Status.Phase = v1alpha1.PhaseShuttingDown
	stall(f.sm, v1alpha1.HostNotDeletedReason)
	set(f.sm, v1alpha1.NodeTaintedCondition, metav1.ConditionUnknown, v1alpha1.ClusterUnreachableReason)
	status.Publish(f.sm, noon)
	NewWithT(t).Expect(f.diagnose().Verdict(f.host.Subject).Reason).To(Equal(v1alpha1.HostNotDeletedReason))
}

func TestStatusWithoutAVerdictIsOutOfDate(t *testing.T) {
	f := newFleet()
	result := diagnosis.Diagnose(&diagnosis.Fleet{
		Now: noon, ScheduledMachines: []v1alpha1.ScheduledMachine{*f.sm},
		Cluster:        func(client.ObjectKey) *clusterv1.Cluster { return f.cluster },
		SharedSchedule: func(client.ObjectKey) *v1alpha1.SharedSchedule { return f.office },
	}, []*diagnosis.Hosts{f.host})

	NewWithT(t).Expect(result.Verdict(f.host.Subject).State()).To(Equal("Unknown: " + diagnosis.StaleReason))
}
