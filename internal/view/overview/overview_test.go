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

package overview

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// office is a healthy fleet on Monday at 12:00 UTC. Its windows last from 07:00 to 17:00 UTC.
type office struct {
	fleetfixture.Fleet
	options Options
	cluster *clusterv1.Cluster
	sm      *v1alpha1.ScheduledMachine
	md      *clusterv1.MachineDeployment
	sp      *v1alpha1.ScheduledPool
}

// reconcile computes the manager's decision for the pool, and stores it in the pool's annotations.
func (f *office) reconcile(t *testing.T, settlingTime time.Duration) {
	sources, err := (&schedules.Evaluator{Reader: f.Client(), Now: f.Now}).Sources(t.Context(), pool.Of(f.md))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	d := sizing.Decide(sizing.Input{State: pool.Of(f.md).State(), Sources: (&schedules.Evaluator{Now: f.Now}).WithVariable(sources, f.cluster, pool.Of(f.md)), Now: f.Now, SettlingTime: settlingTime})
	f.md.Annotations, f.md.Spec.Replicas = d.Annotations(), &d.Replicas
}

// scaleDownSlowly lets the pool scale down for an hour, with a Machine that is not up to date for the given reason.
func (f *office) scaleDownSlowly(reason, message string) {
	m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: f.md.Namespace, Name: "workers-a"}}
	m.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: f.md.Name}
	m.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineUpToDateCondition, Status: metav1.ConditionFalse, Reason: reason, Message: message}}
	f.Objects = append(f.Objects, m)
	f.md.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.ScalingDownCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(f.Now.Add(-time.Hour))},
		{Type: clusterv1.RollingOutCondition, Status: metav1.ConditionTrue, Message: "Rolling out 1 not up-to-date replicas\n" + message},
	}
}

// selectMachinePool makes the ScheduledPool also select a MachinePool for which Cluster API reports 3 Ready Nodes.
func (f *office) selectMachinePool() *clusterv1.MachinePool {
	mp := &clusterv1.MachinePool{ObjectMeta: metav1.ObjectMeta{Namespace: f.md.Namespace, Name: "spot", Annotations: f.md.Annotations}}
	mp.Spec.ClusterName, mp.Spec.Replicas = "dev", new(int32(3))
	mp.Status.ReadyReplicas, mp.Status.NodeRefs = new(int32(3)), make([]corev1.ObjectReference, 3)
	f.sp.Spec.MachineDeployment, f.sp.Spec.Selector, f.sp.Status.Pools = "", &metav1.LabelSelector{}, new(int32(2))
	f.Objects = append(f.Objects, mp)
	return mp
}

// loseNodes adds a second pool to the ScheduledPool, and makes its status report count overdue Nodes.
func (f *office) loseNodes(count int32, reason, message string) {
	f.selectMachinePool()
	f.sp.Status.Outcome = &v1alpha1.Outcome{WantedNodes: 6, MissingNodes: &v1alpha1.Deviation{Count: count, Overdue: true}}
	f.sp.Status.Conditions = f.Ready(metav1.ConditionFalse, reason, message)
}

// startSlowly makes the ScheduledPool report that all its Nodes have been missing for 25 minutes, with 20 minutes left
// until the deadline.
func (f *office) startSlowly(reason string) {
	st := &f.sp.Status
	st.Conditions, st.ReadyNodes = f.Ready(metav1.ConditionFalse, reason, ""), new(int32)
	st.Outcome = &v1alpha1.Outcome{WantedNodes: 3, MissingNodes: &v1alpha1.Deviation{Count: 3, Deadline: metav1.NewTime(f.Now.Add(45 * time.Minute))}}
	f.Now = f.Now.Add(25 * time.Minute)
}

// shutDown makes the ScheduledMachine report a shutdown. reason is the reason of its NodeTainted condition.
func (f *office) shutDown(reason string) {
	f.sm.Status.Outcome = &v1alpha1.Outcome{}
	f.sm.Status.NodeRef = &v1alpha1.NodeReference{Name: "batch"}
	conditions.Set(f.sm, metav1.Condition{Type: v1alpha1.MachineReadyCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.WaitingForShutdownGraceReason})
	conditions.Set(f.sm, metav1.Condition{Type: v1alpha1.NodeTaintedCondition, Reason: reason})
}

// gateNode adds a NodeGate that is Ready and has tainted one Node.
func (f *office) gateNode() *v1alpha1.NodeGate {
	cni := f.Gate("cni")
	cni.Status.Problems = []v1alpha1.NodeGateProblem{{Cluster: "dev", Node: "a", Reason: v1alpha1.GateNodeGatedReason, Message: "Pod cni is not Ready"}}
	return cni
}

// useVariable replaces the ScheduledPool with the ClusterClass variable.
func (f *office) useVariable(t *testing.T) {
	f.Objects = slices.DeleteFunc(f.Objects, func(o client.Object) bool { return o == f.sp })
	f.md.Annotations, f.md.Labels = nil, map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers"}
	variable, topology := clusterv1.ClusterVariable{Name: variables.Schedule}, &f.cluster.Spec.Topology
	variable.Value.Raw = []byte(`{"windows": [{"days": ["mon-fri"], "start": "07:00", "end": "17:00"}], "replicas": {"inside": 3, "outside": 0}}`)
	topology.ClassRef.Name, topology.Variables = "class", []clusterv1.ClusterVariable{variable}
	topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
	f.reconcile(t, 0)
}

func TestReportShowsTheHealthAndPlanOfEachObject(t *testing.T) {
	const isFalse = metav1.ConditionFalse
	for _, row := range []struct {
		name    string
		edit    func(*office)
		healthy bool
		want    string // A regular expression for the text, with single spaces.
	}{
		{"a healthy fleet", func(*office) {}, true, `^CLUSTER .*\ndev md/workers OK 3 3 0 at Mon 18:00 CET -\ndev sm/batch OK 1 1 0 at Mon 18:00 CET -\n\n` +
			`.* 4 of 4 wanted Nodes are Ready. Objects: 2 OK.\nNext 7 days: 200 machine-hours scheduled, 472 saved`},
		{"a pool with two schedules counts once", func(f *office) { f.Schedule(f.md, "base", environment.AlwaysOpen(), 2) }, true,
			`(?s)md/workers OK 3 3 2 at Mon 17:00 UTC.* 436 machine-hours scheduled, 236 saved`},
		{"a Ready Node in its grace period", func(f *office) { f.shutDown(v1alpha1.TaintsAppliedReason) }, true, `sm/batch OK 1 1 `},
		{"a Ready Node that is being drained", func(f *office) {
			f.shutDown(v1alpha1.TaintsAppliedReason)
			f.sm.Status.Outcome.UnwantedHosts = &v1alpha1.Deviation{Count: 1, Deadline: metav1.NewTime(f.Now.Add(time.Hour))}
		}, true, `sm/batch OK 1 0 `},
		{"an unready Node in its grace period", func(f *office) { f.shutDown(v1alpha1.NodeNotReadyReason) }, true, `sm/batch OK 1 0 `},
		{"hibernation", func(f *office) { f.sp.Spec.Inside = nil }, true, `200 machine-hours scheduled, 472 saved`},
		{"a pool without a schedule", func(f *office) { f.Deployment("dev", "other", 5) }, true, `(?s)Objects: 2 OK.*\n1 pool with 5 Machines has no schedule`},
		{"a pool without a schedule that is being deleted", func(f *office) {
			md := f.Deployment("dev", "other", 5)
			md.DeletionTimestamp, md.Finalizers = new(metav1.NewTime(f.Now)), []string{clusterv1.MachineDeploymentFinalizer}
		}, true, `always on.\n$`},
		{"an override", func(f *office) { f.Start(f.sp, 10*time.Hour).Spec.By = "anna\x1b\tb" }, true, `OK 3 3 0 at Mon 23:00 CET started by anna b until Mon 23:00 CET\n`},
		{"Bookings", func(f *office) {
			f.Book("dev", "late", 0, 10*time.Hour)
			f.Book("dev", "saturday", 117*time.Hour, 8*time.Hour).Spec.ScheduledMachine = "batch"
		}, true, `(?s)0 at Mon 23:00 CET booked by anna until Mon 23:00 CET\n.* booked by anna from Sat 10:00 CET until Sat 18:00 CET\n.* 223 machine-hours scheduled, 449 saved`},
		{"several Bookings of one pool", func(f *office) {
			f.Book("dev", "late", 0, 10*time.Hour)
			f.Book("dev", "short", time.Hour, time.Hour)
		}, true, `md/workers OK 3 3 0 at Mon 23:00 CET 2 Bookings, last ends Mon 23:00 CET\n`},
		{"an empty pool without a schedule", func(f *office) { f.Deployment("dev", "other", 0) }, true, `always on.\n$`},
		{"a Booking that matches nothing", func(f *office) {
			f.Book("prod", "typo", 0, time.Hour).Status.Conditions = f.Ready(isFalse, v1alpha1.ClusterNotFoundReason, "")
		}, true, `prod booking/typo Warning: ClusterNotFound`},
		{"a change after the week", func(f *office) { f.Start(f.sp, 202*time.Hour) }, true, `OK 3 3 0 at 2026-12-29 23:00 CET `},
		{"an edit that settles", func(f *office) {
			f.sp.Spec.Inside.Replicas, f.sp.Generation, f.sp.Status.ObservedGeneration = new(int32(1)), 2, 2
			f.reconcile(t, time.Minute)
		}, true, `md/workers Settling 3 3 1 at Mon 13:01 CET \(edit\)`},
		{"a pool left on saves nothing", func(f *office) {
			f.Now, f.options.Selector, f.sp.Labels = f.Now.Add(9*time.Hour), labels.Set{"a": "b"}.AsSelector(), labels.Set{"a": "b"}
			f.reconcile(t, 0)
			f.md.Spec.Replicas = new(int32(3))
		}, false, `(?s)kubectl 5spot stop sp/.* --excess.*Problem: AboveScheduledSize 0 3 .* 180 machine-hours scheduled, 0 saved.* Problem or Unknown save nothing`},
		{"a pool with an invalid schedule still grows", func(f *office) {
			f.Schedule(f.md, "peak", fleetfixture.Weekdays("15:00", "16:00"), 5)
			f.reconcile(t, 0)
			f.sp.Spec.Schedule.Timezone = "Nowhere"
		}, true, `(?s)The pool does not shrink.*md/workers Warning: InvalidSchedule \d 3 5 at Mon 15:00 CET`},
		{"a paused Cluster", func(f *office) { f.cluster.Spec.Paused = new(true) }, true, `(?s)Cluster dev is paused.*Warning: SchedulePaused 3 3 - .* 0 saved`},
		{"a normal scale-up", func(f *office) { f.sp.Status.Conditions = f.Ready(isFalse, v1alpha1.PoolScalingUpReason, "") }, true, `md/workers ScalingUp`},
		{"a slow early start", func(f *office) { f.startSlowly(v1alpha1.PoolScalingUpReason) }, true, `md/workers ScalingUp 3 0`},
		{"an early start that is not applied", func(f *office) { f.startSlowly(v1alpha1.PoolScalingPendingReason) }, false, `md/workers Problem: ScalingPending`},
		{"a count that Cluster API has not updated", func(f *office) { f.sp.Status.ReadyNodes, f.md.Status.ReadyReplicas = new(int32(3)), nil }, true, `md/workers OK 3 3`},
		{"a lost Node", func(f *office) {
			f.sp.Status.Conditions, f.sp.Status.ReadyNodes = f.Ready(isFalse, v1alpha1.PoolScalingUpReason, ""), new(int32(2))
			f.sp.Status.Outcome = &v1alpha1.Outcome{NodeLost: true}
		}, false, `md/workers Problem: NodeMissing 3 2`},
		{"one failed pool of a selector", func(f *office) {
			f.Deployment("dev", "workers-2", 3)
			f.sp.Spec.MachineDeployment, f.sp.Spec.Selector, f.sp.Status.Pools = "", &metav1.LabelSelector{}, new(int32(2))
			f.sp.Status.Conditions = f.Ready(isFalse, v1alpha1.PoolScalingBlockedReason, "no template")
			f.sp.Status.ReadyNodes = new(int32(3))
			f.sp.Status.PoolStatuses = []v1alpha1.PoolStatus{
				{Kind: "MachineDeployment", Name: "workers-2", Ready: isFalse, Reason: v1alpha1.PoolScalingBlockedReason},
				{Kind: "MachineDeployment", Name: "workers", Ready: metav1.ConditionTrue, Reason: v1alpha1.PoolAtSizeReason, ReadyNodes: 3},
			}
		}, false, `md/workers-2 Problem: ScalingBlocked .*\ndev md/workers OK`},
		{"a MachinePool", func(f *office) { f.selectMachinePool() }, true, `(?s)mp/spot OK 3 3 0 at Mon 18:00 CET.* 7 of 7 wanted`},
		{"missing Nodes that an earlier manager does not locate", func(f *office) { f.loseNodes(2, v1alpha1.NodeMissingReason, "MachinePool spot: not Ready") }, false,
			`(?s)sp/office: MachinePool spot: not Ready.*sp/office Problem: NodeMissing .*mp/spot OK 3 3`},
		{"missing Nodes that Cluster API reports", func(f *office) {
			f.loseNodes(1, v1alpha1.PoolScaleFailedReason, "MachineDeployment workers: denied")
			f.md.Status.ReadyReplicas = new(int32(2))
		}, false, `(?s)mp/spot OK 3 3 .* 6 of 7 wanted`},
		{"a MachinePool that keeps a host", func(f *office) {
			f.selectMachinePool().Status.Replicas = new(int32(4))
			f.sp.Status.Outcome = &v1alpha1.Outcome{UnwantedHosts: &v1alpha1.Deviation{Count: 1, Overdue: true}}
		}, false, `mp/spot Problem: HostNotDeleted .*\ndev md/workers OK`},
		{"the variable", func(f *office) { f.useVariable(t) }, true, `(?s)md/workers OK 3 3 0 at Mon 17:00 UTC.* 472 saved`},
		{"the variable with missing Nodes", func(f *office) {
			f.useVariable(t)
			f.md.Status.ReadyReplicas = nil
		}, false, `md/workers Problem: NodeMissing 3 0`},
		{"the variable with a missed transition", func(f *office) {
			f.useVariable(t)
			f.Now = f.Now.Add(9 * time.Hour)
		}, false, `md/workers Unknown: StatusOutOfDate 0 3`},
		{"the variable with a pause that delays nothing", func(f *office) {
			f.useVariable(t)
			f.cluster.Spec.Paused = new(true)
		}, true, `md/workers Warning: SchedulePaused 3 3`},
		{"the variable with a pause and missing Nodes", func(f *office) {
			f.useVariable(t)
			f.cluster.Spec.Paused, f.md.Status.ReadyReplicas = new(true), nil
		}, false, `md/workers Problem: SchedulePaused 3 0`},
		{"the variable with a pause that delays a stop", func(f *office) {
			f.useVariable(t)
			f.cluster.Spec.Paused, f.Now = new(true), f.Now.Add(9*time.Hour)
		}, false, `md/workers Problem: SchedulePaused 0 3`},
		{"the variable with a blocked drain", func(f *office) {
			f.md.Status.Conditions = []metav1.Condition{{Type: clusterv1.ScalingDownCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(f.Now.Add(5 * time.Hour))}}
			f.Now, f.md.Status.ReadyReplicas = f.Now.Add(9*time.Hour), nil
			f.useVariable(t)
		}, false, `md/workers Problem: HostNotDeleted 0 0`},
		{"the variable with a blocked drain and a kubelet whose version has a suffix", func(f *office) {
			f.scaleDownSlowly(clusterv1.MachineUpToDateUpdatingReason, "* Node.status.nodeInfo.kubeletVersion v1.36.3+k0s, v1.36.3 required")
			f.useVariable(t)
		}, false, `md/workers Problem: HostNotDeleted 3 3`},
		{"the same in the wording of Cluster API 1.14.5", func(f *office) {
			f.scaleDownSlowly(clusterv1.MachineUpToDateUpdatingReason, "* Machine.status.version v1.36.3+k0s, v1.36.3 required")
			f.useVariable(t)
		}, false, `md/workers Problem: HostNotDeleted 3 3`},
		{"the variable with a slow drain during a rollout", func(f *office) {
			f.scaleDownSlowly(clusterv1.MachineNotUpToDateReason, "* Version v1.35.0, v1.36.3 required")
			f.useVariable(t)
		}, true, `md/workers OK 3 3`},
		{"a ScheduledPool without a pool", func(f *office) {
			f.sp.Spec.MachineDeployment, f.sp.Status.Pools, f.sp.Status.Conditions = "other", nil, f.Ready(isFalse, v1alpha1.PoolNotFoundReason, "")
		}, false, `dev sp/office Problem: PoolNotFound - -`},
		{"a next start that will fail", func(f *office) {
			conditions.Set(f.sm, metav1.Condition{Type: v1alpha1.ObjectsValidCondition, Status: isFalse, Reason: v1alpha1.TemplateNotFoundReason})
		}, false, `(?s)OVERRIDE\ndev sm/batch Problem: TemplateNotFound.* 354 saved`},
		{"no status", func(f *office) { f.sm.Status.Conditions = nil }, false, `sm/batch: The object has no status yet`},
		{"an unprocessed edit", func(f *office) { f.sp.Generation++ }, false, `md/workers Unknown: StatusOutOfDate`},
		{"a missed transition", func(f *office) { f.sp.Status.NextChange.Time = f.Now.Add(-time.Hour) }, false, `should have changed at Mon 2026-12-21 12:00 CET`},
		{"an unprocessed override", func(f *office) { f.Start(f.sm, time.Hour).Spec.State = v1alpha1.OverrideStopped }, false, `sm/batch Unknown: StatusOutOfDate 0 1`},
		{"a gate that fails in one Cluster", func(f *office) {
			cni := f.Gate("cni")
			cni.Status.Conditions = f.Ready(isFalse, v1alpha1.GateNotToleratedReason, "")
			cni.Status.Problems = []v1alpha1.NodeGateProblem{{Cluster: f.Cluster("prod").Name, Reason: v1alpha1.GateNotToleratedReason}}
		}, false, `(?s)OVERRIDE\nprod nodegate/cni Problem: NotTolerated.*dev nodegate/cni OK`},
		{"a gated host that is off", func(f *office) { f.gateNode() }, true, `(?s)^CLUSTER .*dev nodegate/cni Gated`},
		{"a Node that has been gated for 9 minutes", func(f *office) { f.gateNode().Status.Problems[0].Since.Time = f.Now.Add(-9 * time.Minute) }, true,
			`(?s)^CLUSTER .*dev nodegate/cni Gated`},
		{"a Node that has been gated for 11 minutes", func(f *office) { f.gateNode().Status.Problems[0].Since.Time = f.Now.Add(-11 * time.Minute) }, false,
			`(?s)^Needs attention\n.*nodegate/cni: Node a: Pod cni is not Ready.*dev nodegate/cni Problem: Gated`},
		{"a Node that a dry run would gate", func(f *office) { f.gateNode().Spec.DryRun = true }, true, `(?s)^CLUSTER .*dev nodegate/cni Gated`},
		{"Aether that never becomes Ready", func(f *office) {
			f.Aether("dev").Status.Conditions = f.Ready(isFalse, "Starting", "")
			f.Now = f.Now.Add(time.Hour)
		}, false, `dev aetherinstallation/dev Problem: Starting`},
		{"the name of a Cluster", func(f *office) { f.options.Cluster = f.Aether("prod").Name }, true, `OVERRIDE\nprod aether.*\n\n`},
		{"the label of a Cluster", func(f *office) {
			f.options.Selector = labels.SelectorFromSet(f.Cluster(f.Aether("prod").Name).Labels)
		}, true, `OVERRIDE\nprod aether.*\n\n`},
	} {
		t.Run(row.name, func(t *testing.T) {
			g, hours := NewWithT(t), fleetfixture.Weekdays("08:00", "18:00")
			f := &office{Fleet: fleetfixture.Fleet{Now: time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)}}
			f.cluster, f.sm, f.md = f.Cluster("dev"), f.Machine("dev", "batch", hours, true), f.Deployment("dev", "workers", 3)
			f.sp = f.Schedule(f.md, "office", hours, 3)
			f.reconcile(t, 0)
			row.edit(f)
			f.options.Now = f.Now
			report, err := Read(t.Context(), f.Client(), f.options)
			g.Expect(err).NotTo(HaveOccurred())
			var out strings.Builder
			g.Expect(report.Text(&out, TextOptions{})).To(Succeed())
			g.Expect(regexp.MustCompile(" +").ReplaceAllString(out.String(), " ")).To(MatchRegexp(row.want))
			g.Expect(report.Healthy).To(Equal(row.healthy))
		})
	}
}
