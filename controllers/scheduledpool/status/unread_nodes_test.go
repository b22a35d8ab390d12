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
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

var noon = time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)

func inDefault(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "default", Name: name, Generation: 1}
}

// withRunningPool returns a client with a pool of the Cluster dev, whose only Machine is Ready.
func withRunningPool(g Gomega, others ...client.Object) client.Client {
	workers := &clusterv1.MachineDeployment{ObjectMeta: inDefault("workers"), Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev", Replicas: new(int32(1))}}
	workers.Labels = map[string]string{
		clusterv1.ClusterNameLabel: "dev", clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers",
	}
	workers.Annotations = sizing.State{Applied: sizing.Applied{Mode: sizing.Sized, Size: sizing.Exactly(1), Since: noon}}.Annotations()
	workers.Status.ReadyReplicas = new(int32(1))
	machine := &clusterv1.Machine{ObjectMeta: inDefault("workers-a")}
	machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: "workers"}
	machine.Status.NodeRef.Name = "a"
	conditions.Set(machine, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue})
	scheme := runtime.NewScheme()
	g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	b := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(workers, &v1alpha1.ScheduledPool{}).WithObjects(workers, machine).WithObjects(others...)
	for _, kind := range []client.Object{workers, machine, &v1alpha1.ScheduledPool{}, &v1alpha1.Booking{}, &clusterv1.MachinePool{}, &clusterv1.MachineSet{}} {
		b.WithIndex(kind, pool.IndexName, schedules.IndexKeys)
	}
	return b.Build()
}

func newCluster() *clusterv1.Cluster {
	cluster := &clusterv1.Cluster{ObjectMeta: inDefault("dev")}
	cluster.Spec.Topology.ClassRef.Name = "class"
	cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
	return cluster
}

// restarted returns a new Reconciler. If nodesAreKnown is true, all Nodes are usable. Otherwise, the Reconciler is
// still waiting for the Nodes to be listed.
func restarted(c client.Client, nodesAreKnown bool) *Reconciler {
	r := &Reconciler{Client: c, Recorder: &record.FakeRecorder{}, Clock: clocktesting.NewFakePassiveClock(noon), VariableEnabled: true}
	r.KnownOutage = workloadtest.NoOutage
	r.ListNodes = workloadtest.UnknownNodes{}.List
	r.AwaitsNodes = func(client.ObjectKey) bool { return true }
	r.WhyUnschedulable = func(client.ObjectKey, string) (string, bool) {
		return "", nodesAreKnown
	}
	return r
}

func TestReconcilerNeitherSetsNorClearsReadyWhileNodesAreAwaited(t *testing.T) {
	g := NewWithT(t)
	sp := &v1alpha1.ScheduledPool{ObjectMeta: inDefault("office"), Spec: v1alpha1.ScheduledPoolSpec{
		ClusterName: "dev", MachineDeployment: "workers",
		Schedule: v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}},
		Inside:   &v1alpha1.PoolSize{Replicas: new(int32(1))}, Outside: v1alpha1.PoolSize{Replicas: new(int32(0))},
	}}
	c := withRunningPool(g, newCluster(), sp)
	isReadyAfterRestart := func(nodesAreKnown bool) bool {
		r := restarted(c, nodesAreKnown)
		g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(sp)})).Error().NotTo(HaveOccurred())
		g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(sp), sp)).To(Succeed())
		g.Expect(conditions.IsFalse(sp, v1alpha1.ReadyCondition)).To(BeFalse())
		return conditions.IsTrue(sp, v1alpha1.ReadyCondition)
	}
	g.Expect(isReadyAfterRestart(false)).To(BeFalse())
	g.Expect(isReadyAfterRestart(true)).To(BeTrue())
	g.Expect(isReadyAfterRestart(false)).To(BeTrue())
}

func TestVariablesReconcilerGivesNoVerdictWhileNodesAreAwaited(t *testing.T) {
	g := NewWithT(t)
	schedule := clusterv1.ClusterVariable{Name: variables.Schedule}
	schedule.Value.Raw = []byte(`{"daysOfWeek": ["mon-fri"], "hoursOfDay": ["9-17"], "replicas": {"inside": 1, "outside": 0}}`)
	cluster := newCluster()
	cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{schedule}
	c := withRunningPool(g, cluster)
	for _, nodesAreKnown := range []bool{false, true} {
		parent := restarted(c, nodesAreKnown)
		r := &variablesReconciler{parent: parent, whyUnschedulable: parent.WhyUnschedulable}
		g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(cluster)})).Error().NotTo(HaveOccurred())
		workers := &clusterv1.MachineDeployment{ObjectMeta: inDefault("workers")}
		g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(workers), workers)).To(Succeed())
		g.Expect(conditions.Has(workers, pool.ScheduleVerdictCondition)).To(Equal(nodesAreKnown))
	}
}
