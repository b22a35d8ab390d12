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
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestReadyCondition(t *testing.T) {
	autoscaled := func(ready int32) func(*fixture) {
		return func(f *fixture) {
			f.sp.Spec.Inside = &v1alpha1.PoolSize{Min: ptr.To[int32](0), Max: ptr.To[int32](9)}
			f.apply("0-9", 3)
			f.setReadyMachines(ready)
		}
	}
	for _, test := range []struct {
		name   string
		change func(*fixture)
		want   string
		warns  bool
	}{
		{"all Nodes are Ready", func(*fixture) {}, "True/AtDesiredSize: 2 of 2 Nodes", false},
		{"a Node is missing", func(f *fixture) { f.setReadyMachines(1) }, "False/ScalingUp: MachineDeployment office: 1 of 2", false},
		{"the autoscaler waits for the first Node", autoscaled(0), "False/ScalingUp", false},
		{"the autoscaler adds more Nodes", autoscaled(1), "True/ScalingUp", false},
		{"the transition has not been applied", func(f *fixture) { f.now = evening }, "Unknown/ScalingPending", false},
		{"a paused pool misses the transition", func(f *fixture) {
			f.now, f.md.Annotations[clusterv1.PausedAnnotation] = evening, ""
		}, "False/SchedulePaused", false},
		{"a user scaled the pool to zero", func(f *fixture) { f.apply("2", 0) }, "False/ScaledByOthers", false},
		{"a user scaled the pool up at night", func(f *fixture) { f.now = evening; f.apply("0", 2) }, "True/AboveScheduledSize: .*to 2, above the scheduled size of 0. .*`kubectl 5spot stop sp/office -n team --excess`$", false},
		{"a user scaled the pool up by day", func(f *fixture) { f.apply("2", 3) }, "True/AboveScheduledSize: .*needed, drain the surplus Nodes, .* only then lower the replicas$", false},
		{"one of two hibernating pools is empty", func(f *fixture) {
			f.sp.Spec.MachineDeployment, f.sp.Spec.Selector, f.sp.Spec.Inside = "", &metav1.LabelSelector{}, nil
			f.apply("awake", 2)
			empty := f.md.DeepCopy()
			empty.Name, *empty.Spec.Replicas = "empty", 0
			f.others = append(f.others, empty)
		}, "True/AtDesiredSize: 2 of 2 Nodes", false},
		{"the grace period has started", func(f *fixture) {
			f.now = evening
			f.apply("0", 2)
			f.md.Annotations[sizing.GracePeriodAnnotation] = "2"
		}, "True/ScalingDown: .*grace period", false},
		{"a hibernated pool is waking up", func(f *fixture) { f.sp.Spec.Inside = nil; f.apply("awake", 5) }, "False/ScalingUp: .*2 of 5", false},
		{"the pool's own size is 0", func(f *fixture) { f.sp.Spec.Inside = nil; f.apply("awake", 0); f.setReadyMachines(0) }, "True/AtDesiredSize", false},
		{"a closing taint cannot be removed", func(f *fixture) {
			shutdown.PoolRecord{Stage: shutdown.Reopening, Problem: "rejected"}.SetOn(&f.machines[0].ObjectMeta)
		}, "False/ScalingUp: .*shutdown taints .* office-0: rejected", false},
		{"a preflight check fails", func(f *fixture) {
			f.setReadyMachines(0)
			setCondition(f.md, clusterv1.ScalingUpCondition, metav1.ConditionTrue, "ScalingUp", "Scaling up is blocked because: preflight check failed")
		}, "False/ScalingBlocked: .*skip-preflight-checks", true},
		{"a preflight check fails with Cluster API 1.15", func(f *fixture) {
			f.setReadyMachines(0)
			setCondition(f.md, clusterv1.ScalingUpCondition, metav1.ConditionTrue, "ScalingUp",
				"Scaling up from 0 to 2 replicas:\n* Blocked because KubeadmControlPlane default/fleet is upgrading (\"ControlPlaneIsStable\" preflight check failed)")
		}, "False/ScalingBlocked: .*is upgrading.*skip-preflight-checks", true},
		{"a template is missing with Cluster API 1.15", func(f *fixture) {
			f.setReadyMachines(0)
			setCondition(f.md, clusterv1.ScalingUpCondition, metav1.ConditionTrue, "ScalingUp",
				"Scaling up from 0 to 2 replicas:\n* Blocked because HostMachineTemplate does not exist")
		}, "False/ScalingBlocked: .*HostMachineTemplate does not exist. Create the template", true},
		{"Flux owns the replicas", func(f *fixture) {
			setCondition(f.md, pool.ReplicasScheduledCondition, metav1.ConditionFalse, sizing.ReplicasPinnedReason, "kustomize-controller sets spec.replicas")
		}, "False/ReplicasPinned: MachineDeployment office: kustomize-controller", true},
		{"another schedule of the pool is invalid", func(f *fixture) {
			other := f.sp.DeepCopy()
			other.Name, other.Spec.Schedule.Timezone = "other", "Mars/Olympus"
			f.others = append(f.others, other)
		}, "False/InvalidSchedule: .*ScheduledPool other: spec.schedule.timezone", true},
		{"one selected pool has spare Nodes, and another has instances without Nodes", func(f *fixture) {
			f.sp.Spec.MachineDeployment, f.sp.Spec.Selector = "", &metav1.LabelSelector{}
			f.apply("2", 4)
			f.setReadyMachines(4)
			mp := &clusterv1.MachinePool{ObjectMeta: f.md.ObjectMeta}
			mp.Spec.ClusterName, mp.Spec.Replicas, mp.Status.ReadyReplicas = f.cluster.Name, ptr.To[int32](2), ptr.To[int32](2)
			f.others = append(f.others, mp)
		}, "False/ScalingUp: MachinePool office: 0 of 2", false},
		{"the size is invalid", func(f *fixture) { f.sp.Spec.Inside, f.sp.Spec.Outside.Replicas = nil, nil }, "False/InvalidSpec: spec.outside: .*do not shrink", true},
		{"the selector is invalid", func(f *fixture) {
			f.sp.Spec.MachineDeployment, f.sp.Spec.Selector = "", &metav1.LabelSelector{MatchLabels: map[string]string{"env": "a b"}}
		}, "False/InvalidSpec: spec.selector.matchLabels", true},
		{"a selector also selects a control plane", func(f *fixture) {
			f.sp.Spec.MachineDeployment = ""
			f.sp.Spec.Selector = &metav1.LabelSelector{}
			etcd := f.md.DeepCopy()
			etcd.Name = "etcd"
			etcd.Spec.Template.Labels = map[string]string{"rke.cattle.io/etcd-role": "true"}
			f.others = append(f.others, etcd)
		}, "True/AtDesiredSize: 2 of 2 Nodes.* MachineDeployment etcd is not scheduled, because the label rke.cattle.io/etcd-role", false},
		{"the only pool is a control plane", func(f *fixture) {
			f.md.Spec.Template.Labels = map[string]string{clusterv1.MachineControlPlaneLabel: ""}
		}, "False/PoolNotFound: No pool of workers matches.* MachineDeployment office is not scheduled", true},
		{"the schedule is disabled", func(f *fixture) { f.sp.Spec.Schedule.Enabled = ptr.To(false) }, "True/Disabled", false},
		{"the Cluster is missing", func(f *fixture) { f.cluster.Name = "other" }, "False/ClusterNotFound", true},
		{"the pool is missing", func(f *fixture) { f.md.Name = "other" }, "False/PoolNotFound: .*spec.machineDeployment", true},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := newFixture(t)
			test.change(f)
			f.g.Expect(f.update()).To(MatchRegexp("^" + test.want))
			f.g.Expect(len(f.warnings) > 0).To(Equal(test.warns))
			before, warnings := f.sp.Status.DeepCopy(), len(f.warnings)
			f.now = f.now.Add(time.Second)
			f.update()
			f.g.Expect(&f.sp.Status).To(Equal(before))
			f.g.Expect(f.warnings).To(HaveLen(warnings))
		})
	}
}

func TestStatusReportsABlockedDrainAfterItsDeadline(t *testing.T) {
	f := newFixture(t)
	f.now = evening
	f.apply("0", 0)
	f.md.Annotations[sizing.SchedulesAnnotation] = `{"schedules":[{"name":"office","drainTimeout":"10m"}]}`
	f.blockDrain(f.machines[0])
	f.g.Expect(f.update()).To(MatchRegexp("^True/ScalingDown: .*default/db"))

	// The deadline of the first deletion does not apply to a later one.
	f.now, f.machines = f.now.Add(time.Hour), f.machines[1:]
	f.blockDrain(f.machines[0])
	f.g.Expect(f.update()).To(HavePrefix("True/ScalingDown"))

	wait := f.requeueAfter
	f.g.Expect(wait).To(Equal(10*time.Minute + shutdown.DefaultVolumeTimeout + outcome.ProgressDeadline))
	f.now = f.now.Add(wait)
	f.g.Expect(f.update()).To(MatchRegexp("^False/HostNotDeleted: .*office-1: Pod default/db: cannot evict"))
	f.g.Expect(f.warnings).To(ConsistOf(v1alpha1.HostNotDeletedReason))
}

func TestStatusReportsABlockedDrainOfTheManagerAfterItsDeadline(t *testing.T) {
	f := newFixture(t)
	f.now = evening
	f.apply("0", *f.md.Spec.Replicas)
	f.md.Annotations[sizing.SchedulesAnnotation] = `{"schedules":[{"name":"office"}],"managerDrains":true}`
	f.md.Annotations[sizing.GracePeriodAnnotation] = fmt.Sprintf("%d since %s", *f.md.Spec.Replicas, evening.UTC().Format(time.RFC3339))
	shutdown.PoolRecord{Stage: shutdown.Draining, Attempt: shutdown.Attempt{Message: "Pod default/db: cannot evict pod"}}.SetOn(&f.machines[0].ObjectMeta)
	shutdown.Drain{Started: f.now}.SetOn(&f.machines[0].ObjectMeta)
	f.g.Expect(f.update()).To(HavePrefix("True/ScalingDown"))

	f.now = f.now.Add(outcome.ProgressDeadline)
	f.g.Expect(f.update()).To(MatchRegexp("^False/HostNotDeleted: .*Machine office-0: Pod default/db: cannot evict pod.* stop scheduledpool/office -n team --drain-timeout"))
	f.g.Expect(f.warnings).To(ConsistOf(v1alpha1.HostNotDeletedReason))
}

func TestStatusRepeatsTheRisksOfPools(t *testing.T) {
	f := newFixture(t)
	setCondition(f.md, pool.ScheduleAtRiskCondition, metav1.ConditionTrue, pool.ClientSideApplyReason, "argocd-controller sets spec.replicas")
	f.update()
	f.g.Expect(conditions.GetMessage(f.sp, pool.ScheduleAtRiskCondition)).To(Equal("MachineDeployment office: argocd-controller sets spec.replicas"))
	f.md.Status.Conditions = nil
	f.update()
	f.g.Expect(conditions.Has(f.sp, pool.ScheduleAtRiskCondition)).To(BeFalse())
}

func TestRecordStartLearnsTheLeadTimeWhenTheWindowCloses(t *testing.T) {
	for readyAtNight, lead := range map[int32]time.Duration{0: 4 * time.Minute, 2: 10 * time.Minute} {
		f := newFixture(t)
		f.sp.Spec.StartEarly, f.now = v1alpha1.StartEarlyAuto, morning.Add(-time.Hour)
		f.apply("0", readyAtNight)
		f.setReadyMachines(readyAtNight)
		f.update()
		f.now = f.sp.Status.NextActivation.Time
		f.g.Expect(f.now).To(Equal(morning.Add(-10 * time.Minute)))
		f.update()
		f.apply("2", 2)
		f.update()
		f.now = f.now.Add(4 * time.Minute)
		f.setReadyMachines(2)
		f.update()
		f.g.Expect(f.sp.Status.LastStarts).To(BeEmpty())

		f.now = evening
		f.update()
		f.update() // The status write triggers this reconcile.
		f.g.Expect(f.sp.Status.NextActivation.Time).To(Equal(morning.Add(24*time.Hour-lead)), "%d Nodes at night", readyAtNight)
	}
}

func TestStatusWarnsAboutAPausedWindowWithoutNodes(t *testing.T) {
	f := newFixture(t)
	f.setReadyMachines(0)
	f.apply("0", 0)
	f.md.Annotations[clusterv1.PausedAnnotation] = ""
	f.update()
	f.now = f.now.Add(outcome.ProgressDeadline)
	f.g.Expect(f.update()).To(MatchRegexp("^False/NodeMissing: .*is paused"))
	f.g.Expect(f.warnings).To(ConsistOf(v1alpha1.NodeMissingReason))
}

func TestStatusMissesOnlyTheNodesThatAUsersScaleDownHasLeft(t *testing.T) {
	for ready, want := range []string{"^False/NodeMissing: .*0 of 1 Nodes", "^False/ScaledByOthers: .*set the replicas to 1"} {
		f := newFixture(t)
		f.setReadyMachines(int32(ready))
		f.apply("2", 1)
		f.update()
		f.now = f.now.Add(outcome.ProgressDeadline)
		f.g.Expect(f.update()).To(MatchRegexp(want))
		f.observeAt(20*time.Hour, 0, 0)
		f.g.Expect(f.sp.Status.PoolStatuses[0].LastFailedWindow != nil).To(Equal(ready == 0))
	}
}

func TestStatusWarnsAboutANewControlPlaneOnlyAfterTheDeadline(t *testing.T) {
	for version, blocked := range map[string]string{"1.14": " is blocked because:\n* ", "1.15": ":\n* Blocked because "} {
		t.Run(version, func(t *testing.T) {
			f := newFixture(t)
			f.setReadyMachines(0)
			setCondition(f.md, clusterv1.ScalingUpCondition, metav1.ConditionTrue, "ScalingUp",
				"Scaling up from 0 to 2 replicas"+blocked+`KubeadmControlPlane default/fleet is provisioning ("ControlPlaneIsStable" preflight check failed)`)
			f.g.Expect(f.update()).To(And(MatchRegexp("^False/ScalingUp: .*is provisioning"), Not(ContainSubstring("skip-preflight-checks"))))
			f.g.Expect(f.warnings).To(BeEmpty())

			f.now = f.now.Add(outcome.ProgressDeadline)
			f.g.Expect(f.update()).To(MatchRegexp("^False/NodeMissing: .*is provisioning"))
			f.g.Expect(f.warnings).To(ConsistOf(v1alpha1.NodeMissingReason))
		})
	}
}

func TestStatusIgnoresABlockedDrainOfARollout(t *testing.T) {
	f := newFixture(t)
	f.sp.Spec.MachineDeployment, f.sp.Spec.Selector = "", &metav1.LabelSelector{}
	f.others = append(f.others, &clusterv1.MachinePool{ObjectMeta: f.md.ObjectMeta, Spec: clusterv1.MachinePoolSpec{ClusterName: "fleet", Replicas: f.md.Spec.Replicas}})
	f.setReadyMachines(3)
	for _, m := range f.machines { // With both labels, the MachineDeployment and the MachinePool share these Machines.
		m.Labels[clusterv1.MachinePoolNameLabel] = f.md.Name
	}
	f.blockDrain(f.machines[0])
	f.update()
	f.now = f.now.Add(5 * time.Hour)
	f.g.Expect(f.update()).To(HavePrefix("True/AtDesiredSize"))
}

func TestStatusKeepsMissingNodesWhileTheyCannotBeRead(t *testing.T) {
	f := newFixture(t)
	f.unschedulable = "the Node is cordoned"
	f.update()
	f.now = f.now.Add(30 * time.Minute)
	f.update()
	before := f.sp.Status.Outcome.DeepCopy()
	f.unschedulable, f.disconnected = "", true
	f.g.Expect(f.update()).To(MatchRegexp("^False/NodeMissing: .*cannot be read"))
	f.g.Expect(f.sp.Status.Outcome).To(Equal(before))
	f.disconnected = false
	f.g.Expect(f.update()).To(HavePrefix("True/AtDesiredSize"))
}

func TestStatusIsStalledWithoutPoolsUnlessTheirClusterWasDeleted(t *testing.T) {
	for reason, clusterName := range map[string]string{v1alpha1.ClusterNotFoundReason: "fleet", v1alpha1.PoolNotFoundReason: ""} {
		f := newFixture(t)
		f.md.Labels = map[string]string{"tier": "dev"}
		f.sp.Spec.ClusterName, f.sp.Spec.MachineDeployment, f.sp.Spec.Selector = clusterName, "", &metav1.LabelSelector{MatchLabels: f.md.Labels}
		f.update()
		f.md.Labels = nil
		f.update()
		f.g.Expect(conditions.Has(f.sp, v1alpha1.StalledCondition)).To(BeTrue())
		f.cluster.Name, f.warnings = "other", nil
		f.g.Expect(f.update()).To(HavePrefix("False/" + reason))
		f.g.Expect(conditions.Has(f.sp, v1alpha1.StalledCondition)).To(BeFalse())
		f.g.Expect(f.warnings).To(BeEmpty())
	}
}
