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
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetmodel"
)

// situations lists changes to the office. Each row applies change at the time of day in `at`. The remaining fields are
// the problems and the numbers of used, saved, missed and wasted hosts that are expected at the time in `until`.
var situations = map[string]struct {
	at, until                   string
	change                      func(*office)
	used, saved, missed, wasted float64
	problems                    []string
}{
	"night":        {until: "07:30", saved: 4},
	"early start":  {until: "07:50", used: 4},
	"grace period": {until: "18:05", used: 4},
	"drain":        {until: "18:10", used: 4},
	"rollout": {
		at: "09:00", change: func(o *office) { o.workers.Surge = 1 },
		until: "11:00", used: 5,
	},
	"override": {
		at: "19:00", change: func(o *office) { o.startByOverride() },
		until: "21:00", used: 4,
	},
	"Booking": {
		at: "19:00", change: func(o *office) {
			until := metav1.NewTime(o.Clock.Now().Add(3 * time.Hour))
			o.Apply(&v1alpha1.Booking{ObjectMeta: fleetmodel.Named("pools"), Spec: v1alpha1.BookingSpec{ClusterName: "dev", Until: until}})
			o.Apply(&v1alpha1.Booking{ObjectMeta: fleetmodel.Named("desk"), Spec: v1alpha1.BookingSpec{ClusterName: "dev", ScheduledMachine: "desk", Until: until}})
		},
		until: "21:00", used: 4,
	},
	"scaling within bounds": {
		at: "09:00", change: func(o *office) {
			o.workers.Schedule.Spec.Inside = &v1alpha1.PoolSize{Min: new(int32(3)), Max: new(int32(20))}
			o.Apply(o.workers.Schedule)
			o.ScaleByHand(o.workers, 9)
		},
		until: "11:00", used: 10,
	},
	"bounds at night": {
		at: "09:00", change: func(o *office) {
			o.workers.Schedule.Spec.Inside = &v1alpha1.PoolSize{Min: new(int32(3)), Max: new(int32(20))}
			o.Apply(o.workers.Schedule)
		},
		until: "19:00", saved: 4,
	},
	"hibernation": {
		at: "09:00", change: func(o *office) {
			o.workers.Schedule.Spec.Inside = nil
			o.Apply(o.workers.Schedule)
			o.ScaleByHand(o.workers, 6)
		},
		until: "19:00", saved: 7,
	},
	"variable at night": {
		at: "07:00", change: func(o *office) { o.useVariable() },
		until: "19:00", saved: 6,
	},
	"variable whose hosts do not join": {
		at: "07:00", change: func(o *office) {
			o.useVariable()
			o.workers.JoinFails = true
		},
		until: "09:00", used: 6, missed: 5,
		problems: []string{"NodeMissing MachineDeployment dev/workers"},
	},
	"variable with a hanging drain": {
		at: "07:00", change: func(o *office) {
			o.useVariable()
			o.workers.DrainHangs = true
		},
		until: "20:00", used: 5, saved: 1, wasted: 5,
		problems: []string{"HostNotDeleted MachineDeployment dev/workers"},
	},
	"two schedules of one pool": {
		at: "07:00", change: func(o *office) {
			o.Apply(&v1alpha1.ScheduledPool{ObjectMeta: fleetmodel.Named("second"), Spec: o.workers.Schedule.Spec})
		},
		until: "07:30", saved: 4,
	},
	"disabled schedules": {
		at: "19:00", change: func(o *office) { o.setSchedules(v1alpha1.Schedule{OnDemand: true, Enabled: new(false)}) },
		until: "21:00", used: 3, // The pool wakes, and saves nothing.
	},
	"reclaimed host": {
		at: "07:00", change: func(o *office) {
			o.Apply(&v1alpha1.ScheduleOverride{
				ObjectMeta: fleetmodel.Named("desk" + v1alpha1.ScheduledMachineOverrideSuffix), Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed},
			})
		},
		until: "07:30", saved: 3,
	},
	"failed start": {
		at: "07:00", change: func(o *office) { o.desk.CreateFails, o.workers.CreateFails = true, true },
		until: "09:00", missed: 4,
		problems: []string{"MachineMissing ScheduledMachine dev/desk", "NodeMissing ScheduledPool dev/workers"},
	},
	"hosts that do not join": {
		at: "07:00", change: func(o *office) {
			o.useSelector()
			o.desk.JoinFails, o.workers.JoinFails = true, true
		},
		until: "09:00", used: 4, missed: 4,
		problems: []string{"NodeMissing ScheduledMachine dev/desk", "NodeMissing ScheduledPool dev/workers"},
	},
	"cordon": {
		at: "09:00", change: func(o *office) { o.Cordoned.Insert(o.workers.Running[0].Name) },
		until: "09:05", used: 4, missed: 1,
	},
	"hanging drain": {
		at: "09:00", change: func(o *office) { o.desk.DrainHangs, o.workers.DrainHangs = true, true },
		until: "20:00", used: 4, wasted: 4,
		problems: []string{"HostNotDeleted ScheduledMachine dev/desk", "HostNotDeleted ScheduledPool dev/workers"},
	},
	"choice of a pool": {
		at: "18:05", change: func(o *office) { o.closePoolByManager(shutdown.Counting) },
		until: "18:10", used: 4,
	},
	"timely drain of a pool by the manager": {
		at: "18:05", change: func(o *office) { o.closePoolByManager(shutdown.Draining) },
		until: "18:10", used: 4,
	},
	"blocked drain of a pool by the manager": {
		at: "18:05", change: func(o *office) { o.closePoolByManager(shutdown.Draining) },
		until: "20:00", used: 3, saved: 1, wasted: 3,
		problems: []string{"HostNotDeleted ScheduledPool dev/workers"},
	},
	"deferred deletion of a Machine without a host": {
		at: "18:05", change: func(o *office) {
			o.desk.Frozen = true
			fleetmodel.SetCondition(o.desk.Object, v1alpha1.MachineReadyCondition, false, v1alpha1.DeletionDeferredReason)
		},
		until: "20:00", saved: 3,
	},
	"drain by the manager": {
		at: "18:00", change: func(o *office) {
			o.desk.Frozen = true
			shutdown.Drain{Started: o.Clock.Now().Add(5 * time.Minute)}.SetOn(&o.desk.Running[0].ObjectMeta)
		},
		until: "18:10", used: 4,
	},
	"scale-up at night": {
		at: "19:00", change: func(o *office) { o.ScaleByHand(o.workers, 3) },
		until: "20:00", used: 3, saved: 1, wasted: 3,
		problems: []string{"PoolLeftOn MachineDeployment dev/workers"},
	},
	"scale-down by day": {
		at: "09:00", change: func(o *office) { o.ScaleByHand(o.workers, 0) },
		until: "10:00", used: 1, missed: 3,
		problems: []string{"NeedsAttention MachineDeployment dev/workers"},
	},
	"denied writes at a transition": {
		at: "17:00", change: func(o *office) { o.desk.Frozen, o.workers.Frozen = true, true },
		until: "19:00", used: 4, wasted: 4,
		problems: []string{"EdgeMissed ScheduledMachine dev/desk", "EdgeMissed MachineDeployment dev/workers"},
	},
	"denied writes after an override": {
		at: "19:00", change: func(o *office) {
			o.desk.Frozen, o.workers.Frozen = true, true
			o.startByOverride()
		},
		until: "19:05", missed: 4,
		problems: []string{"EdgeMissed ScheduledMachine dev/desk", "EdgeMissed MachineDeployment dev/workers"},
	},
	"denied writes to a new object": {
		at: "09:00", change: func(o *office) { o.AddMachine(o.cluster, "new").Frozen = true },
		until: "10:00", used: 4, missed: 1,
		problems: []string{"NotReconciled ScheduledMachine dev/new"},
	},
	"pause that delays nothing": {
		at: "19:00", change: func(o *office) {
			o.pause(o.desk.Object, o.workers.Deployment)
		},
		until:    "21:00",
		problems: []string{"NeedsAttention ScheduledMachine dev/desk", "NeedsAttention MachineDeployment dev/workers"},
	},
	"pause before a stop": {
		at: "17:00", change: func(o *office) { o.pause(o.desk.Object, o.workers.Deployment) },
		until: "19:00", used: 4, wasted: 4,
		problems: []string{"PausedTooLong ScheduledMachine dev/desk", "PausedTooLong MachineDeployment dev/workers"},
	},
	"paused ScheduledPool": {
		at: "17:00", change: func(o *office) { o.pause(o.workers.Schedule) },
		until: "19:00", used: 3, saved: 1, wasted: 3,
		problems: []string{"PausedTooLong ScheduledPool dev/workers"},
	},
	"paused Cluster": {
		at: "07:00", change: func(o *office) {
			o.useSelector()
			o.cluster.Spec.Paused = new(true)
		},
		until: "09:00", missed: 4,
		problems: []string{"PausedTooLong Cluster dev/dev"},
	},
	"new paused object": {
		at: "09:00", change: func(o *office) { o.pause(o.AddMachine(o.cluster, "new").Object) },
		until: "10:00", used: 4, missed: 1,
		problems: []string{"PausedTooLong ScheduledMachine dev/new"},
	},
	"edit during a pause": {
		at: "09:00", change: func(o *office) {
			o.pause(o.desk.Object)
			o.setSchedules(v1alpha1.Schedule{OnDemand: true})
		},
		until: "10:00", used: 1, saved: 3, wasted: 1,
		problems: []string{"PausedTooLong ScheduledMachine dev/desk"},
	},
	"missing SharedSchedule": {
		at: "07:00", change: func(o *office) { o.setSchedules(v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "hours"}}) },
		until:    "09:00",
		problems: []string{"ScheduleMissing SharedSchedule /hours"},
	},
	"missing SharedSchedule of a selector that is stopped": {
		at: "07:00", change: func(o *office) {
			o.selectSecondCluster()
			o.setSchedules(v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "hours"}})
			o.override(v1alpha1.OverrideStopped)
		},
		until:    "09:00",
		problems: []string{"ScheduleMissing SharedSchedule /hours"},
	},
	"hanging drain in one pool of a selector": {
		at: "07:00", change: func(o *office) {
			o.selectSecondCluster()
			o.workers.DrainHangs = true
		},
		until: "20:00", used: 3, saved: 4, wasted: 3,
		problems: []string{"HostNotDeleted ScheduledPool dev/workers"},
	},
	"wrong Cluster name": {
		at: "07:00", change: func(o *office) { o.AddMachine(&clusterv1.Cluster{ObjectMeta: fleetmodel.Named("typo")}, "new") },
		until: "07:30", saved: 4,
		problems: []string{"MachineMissing ScheduledMachine typo/new"},
	},
}

// closePoolByManager makes the pool wait for the manager's drain, and puts its Machines into a stage.
func (o *office) closePoolByManager(stage shutdown.Stage) {
	stored := o.workers.Deployment.Annotations
	stored[sizing.SchedulesAnnotation] = strings.Replace(stored[sizing.SchedulesAnnotation], "{", `{"managerDrains":true,`, 1)
	o.Apply(o.workers.Deployment)
	for _, machine := range o.workers.Running {
		shutdown.PoolRecord{Stage: stage}.SetOn(&machine.ObjectMeta)
		if stage == shutdown.Draining {
			shutdown.Drain{Started: o.Clock.Now()}.SetOn(&machine.ObjectMeta)
		}
	}
}

func TestCollectorReportsAccountsAndProblems(t *testing.T) {
	for name, row := range situations {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			if row.change != nil {
				o.runUntil(row.at)
				row.change(o)
			}
			o.runUntil(row.until)
			before, after := o.scrape(), o.scrape()
			for account, hosts := range map[string]float64{"used": row.used, "saved": row.saved, "missed": row.missed, "wasted": row.wasted} {
				label := `account="` + account
				o.g.Expect((sum(after, label)-sum(before, label))/30).To(Equal(hosts), account)
			}
			o.g.Expect(problemsIn(after)).To(ConsistOf(row.problems))
		})
	}
}

func TestCollectorStartsAtZeroAndDiscardsGaps(t *testing.T) {
	o := newOffice(t)
	o.g.Expect(sum(o.scrape(), "account=")).To(BeZero())
	o.scrape()
	for _, jump := range []time.Duration{time.Second, time.Hour} {
		o.Clock.SetTime(o.Clock.Now().Add(jump))
		series := o.scrape()
		o.g.Expect(sum(series, "account=")).To(Equal(4 * 30.0))
		o.g.Expect(sum(series, "observed_seconds")).To(Equal(30.0))
	}
}

func TestCollectorNoticesAnOverrideInTheNextSample(t *testing.T) {
	o := newOffice(t)
	o.g.Expect(sum(o.scrape(), `state="wanted"`)).To(BeZero())
	o.startByOverride()
	o.g.Expect(sum(o.scrape(), `state="wanted"`)).To(Equal(4.0))
}

func TestCollectorWithoutNamesMeasuresEachObjectBeforeTheSum(t *testing.T) {
	o := newOffice(t)
	o.Collector.OmitObjectNames = true
	other := o.AddPool(o.cluster, "other", 3)
	o.runUntil("09:00")
	o.ScaleByHand(o.workers, 1)
	o.ScaleByHand(other, 5)
	o.runUntil("10:00")
	o.scrape()
	o.Delete(other.Deployment) // The time of a deleted pool stays in the sum.
	series := o.scrape()
	for _, account := range []string{"missed", "wasted"} {
		o.g.Expect(sum(series, account+`",cluster_name="dev",kind="MachineDeployment",object_namespace="team"}`)).To(Equal(2*30.0), account)
	}
}

func TestCollectorCountsAMachinePoolWithoutMachinesFromItsNodes(t *testing.T) {
	o := newOffice(t)
	o.runUntil("09:00")
	two := new(int32(2))
	o.Apply(&clusterv1.MachinePool{
		ObjectMeta: fleetmodel.Named("group"), Spec: clusterv1.MachinePoolSpec{ClusterName: "dev", Replicas: two},
		Status: clusterv1.MachinePoolStatus{Replicas: two, ReadyReplicas: two, NodeRefs: []corev1.ObjectReference{{Name: "a"}, {Name: "b"}}},
	})
	o.useSelector()
	o.Cordoned.Insert("a")
	series := o.scrape()
	for state, hosts := range map[string]float64{"wanted": 3, "existing": 2, "ready": 1, "baseline": 3} {
		o.g.Expect(sum(series, `name="group",object_namespace="team",state="`+state)).To(Equal(hosts), state)
	}
	o.g.Expect(sum(series, `pool_replicas{state="ready"}`)).To(Equal(3 + 1.0))
}

func TestCollectorCountsACordonedNodeAsAReadyReplica(t *testing.T) {
	o := newOffice(t)
	o.runUntil("09:00")
	o.Cordoned.Insert(o.workers.Running[0].Name)
	series := o.scrape()
	o.g.Expect(sum(series, `pool_replicas{state="ready"}`)).To(Equal(3.0))
	o.g.Expect(sum(series, `name="workers",object_namespace="team",state="ready"`)).To(Equal(2.0))
}

func TestCollectorIncludesScheduledPoolsInTheTotals(t *testing.T) {
	o := newOffice(t)
	o.Apply(&clusterv1.MachineDeployment{ObjectMeta: fleetmodel.Named("unscheduled"), Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev", Replicas: new(int32(100))}})
	o.runUntil("17:30")
	o.ScaleByHand(o.workers, 5)
	series := o.scrape()
	for text, want := range map[string]float64{
		`pool_replicas{state="desired"}`: 5, `pool_replicas{state="ready"}`: 3, "pool_excess_replicas": 2, `upcoming_edges{edge="cleanup",within="1h"}`: 2,
	} {
		o.g.Expect(sum(series, text)).To(Equal(want), text)
	}
	o.pause(o.desk.Object, o.workers.Deployment, &v1alpha1.NodeGate{ObjectMeta: fleetmodel.Named("cni")})
	series = o.scrape()
	for _, kind := range []string{"ScheduledMachine", "ScheduledPool", "NodeGate"} {
		o.g.Expect(sum(series, `paused_objects{kind="`+kind)).To(Equal(1.0), kind)
	}
}

func TestCollectorCountsTheObjectsThatTheWatchFilterExcludes(t *testing.T) {
	o := newOffice(t)
	o.Collector.WatchFilterValue = "typo"
	series := o.scrape()
	o.g.Expect(sum(series, `state="excluded"`)).To(Equal(2.0))
	o.g.Expect(sum(series, `state="included"`) + sum(series, "caap5spot_object_")).To(BeZero())
}
