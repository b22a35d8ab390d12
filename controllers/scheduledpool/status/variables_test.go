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

package status

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/workqueue"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestVariablesReconcilerRemembersTheLastFailedWindowAcrossARestart(t *testing.T) {
	const day = 24 * time.Hour
	g := NewWithT(t)
	schedule := clusterv1.ClusterVariable{Name: variables.Schedule}
	schedule.Value.Raw = []byte(`{"daysOfWeek": ["mon-fri"], "hoursOfDay": ["12-17"], "replicas": {"inside": 1, "outside": 0}}`)
	cluster := newCluster()
	cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{schedule}
	c := withRunningPool(g, cluster)
	workers := &clusterv1.MachineDeployment{ObjectMeta: inDefault("workers")}
	unschedulable := "the Node is cordoned"
	recorder := record.NewFakeRecorder(10)
	var r *variablesReconciler
	restart := func() {
		r = &variablesReconciler{parent: restarted(c, true), readNode: workloadtest.UnknownNodes{}.Cached}
		r.parent.Recorder = recorder
		r.whyUnschedulable = func(client.ObjectKey, string) (string, bool) {
			return unschedulable, true
		}
	}
	verdictAfter := func(elapsed time.Duration) string {
		r.parent.Clock = clocktesting.NewFakePassiveClock(noon.Add(elapsed))
		g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(cluster)})).Error().NotTo(HaveOccurred())
		g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(workers), workers)).To(Succeed())
		return conditions.GetMessage(workers, pool.ScheduleVerdictCondition)
	}

	restart()
	for _, opening := range []time.Duration{0, day} {
		verdictAfter(opening)
		g.Expect(verdictAfter(opening + time.Hour)).To(HavePrefix("Problem: "))
		verdictAfter(opening + 6*time.Hour)
		g.Expect(recorder.Events).To(Receive(HavePrefix("Warning LastWindowFailed MachineDeployment workers: The last window failed")))
	}
	restart()
	g.Expect(verdictAfter(day + 20*time.Hour)).To(MatchRegexp("^Warning: The last window failed at 2026-12-22T12:00:00Z: .*the Node is cordoned$"))
	unschedulable = ""
	workers.Annotations = sizing.State{Applied: sizing.Applied{Mode: sizing.Sized, Size: sizing.Exactly(1), Since: noon.Add(2 * day)}}.Annotations()
	g.Expect(c.Update(t.Context(), workers)).To(Succeed())
	g.Expect(verdictAfter(2 * day)).To(HavePrefix("OK: "))
	g.Expect(conditions.Has(workers, pool.LastWindowFailedCondition)).To(BeFalse())
	g.Expect(recorder.Events).To(BeEmpty())
}

var pendingTaint = []clusterv1.MachineTaint{{Key: v1alpha1.PendingTaint}}

func TestVariablesReconcilerReportsANodeThatIsHeldTooLongInAPoolWithOnlyThePendingTaint(t *testing.T) {
	g := NewWithT(t)
	cluster := &clusterv1.Cluster{ObjectMeta: inDefault("dev")}
	md := &clusterv1.MachineDeployment{ObjectMeta: inDefault("plain"), Spec: clusterv1.MachineDeploymentSpec{ClusterName: cluster.Name}}
	md.Labels = map[string]string{clusterv1.ClusterNameLabel: cluster.Name}
	md.Spec.Template.Spec.Taints = pendingTaint
	machine := &clusterv1.Machine{ObjectMeta: inDefault("plain-a")}
	machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: md.Name}
	c := withRunningPool(g, cluster, md, machine)
	r := &variablesReconciler{parent: restarted(c, true), readNode: workloadtest.UnknownNodes{}.Cached}

	verdictWith := func(heldReason string) string {
		conditions.Set(machine, metav1.Condition{Type: v1alpha1.NodeHeldCondition, Status: metav1.ConditionTrue, Reason: heldReason, Message: "the cause"})
		g.Expect(c.Update(t.Context(), machine)).To(Succeed())
		g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(cluster)})).Error().NotTo(HaveOccurred())
		g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(md), md)).To(Succeed())
		return conditions.GetMessage(md, pool.ScheduleVerdictCondition)
	}

	g.Expect(verdictWith(v1alpha1.NodeHeldTooLongReason)).To(Equal("Problem: Machine plain-a: the cause"))
	g.Expect(verdictWith(v1alpha1.WaitingForTaintsReason)).To(BeEmpty())
}

// delayedRequests records the calls of AddAfter.
type delayedRequests struct {
	workqueue.TypedRateLimitingInterface[ctrl.Request]
	names []string
}

func (q *delayedRequests) AddAfter(request ctrl.Request, _ time.Duration) {
	q.names = append(q.names, request.Name)
}

func TestEnqueueClusterOfMemberNeedsATopologyOrThePendingTaint(t *testing.T) {
	g := NewWithT(t)
	c := withRunningPool(g, newCluster(), &clusterv1.Cluster{ObjectMeta: inDefault("plain")})
	q := &delayedRequests{}
	for _, cluster := range []string{"dev", "plain", "deleted"} {
		machine := &clusterv1.Machine{ObjectMeta: inDefault("worker")}
		machine.Labels = map[string]string{clusterv1.ClusterNameLabel: cluster}
		enqueueClusterOfMember(c).Create(t.Context(), event.CreateEvent{Object: machine}, q)
	}
	g.Expect(q.names).To(HaveExactElements("dev"))

	machine := &clusterv1.Machine{Spec: clusterv1.MachineSpec{Taints: pendingTaint}}
	md := &clusterv1.MachineDeployment{}
	md.Spec.Template.Spec.Taints = pendingTaint
	for _, member := range []client.Object{machine, md} {
		member.SetNamespace(metav1.NamespaceDefault)
		member.SetLabels(map[string]string{clusterv1.ClusterNameLabel: "plain"})
		enqueueClusterOfMember(c).Create(t.Context(), event.CreateEvent{Object: member}, q)
	}
	g.Expect(q.names).To(HaveExactElements("dev", "plain", "plain"))
}
