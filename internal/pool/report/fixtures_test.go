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
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// The window of the fixture's ScheduledPool is open daily from 08:00 to 18:00.
var (
	morning = time.Date(2026, 12, 21, 8, 0, 0, 0, time.UTC)
	evening = morning.Add(10 * time.Hour)
)

// fixture is a ScheduledPool with two replicas by day and none by night, and the objects that it reads.
type fixture struct {
	g        Gomega
	now      time.Time
	sp       *v1alpha1.ScheduledPool
	cluster  *clusterv1.Cluster
	md       *clusterv1.MachineDeployment
	machines []*clusterv1.Machine
	others   []client.Object
	nodes    []corev1.Node
	// unschedulable and disconnected apply to all Nodes.
	unschedulable string
	disconnected  bool
	// outage is the reason why the manager cannot connect to the workload cluster, or "".
	outage      string
	watchFilter string
	// keepsNodes is true if Cluster API deletes no Node.
	keepsNodes bool
	// keptObserver, if set, is reused by all updates. Otherwise, each update behaves like the first one after a restart.
	keptObserver *Observer

	warnings     []string
	requeueAfter time.Duration
}

func named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "team", Name: name} }

// newFixture returns a fixture in the morning, with both Nodes Ready.
func newFixture(t *testing.T) *fixture {
	f := &fixture{
		g: NewWithT(t), now: morning, cluster: &clusterv1.Cluster{ObjectMeta: named("fleet")},
		md: &clusterv1.MachineDeployment{ObjectMeta: named("office"), Spec: clusterv1.MachineDeploymentSpec{ClusterName: "fleet"}},
		sp: &v1alpha1.ScheduledPool{ObjectMeta: named("office"), Spec: v1alpha1.ScheduledPoolSpec{
			ClusterName: "fleet", MachineDeployment: "office", NodeDrainTimeout: "10m",
			Schedule: v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"8-17"}},
			Inside:   &v1alpha1.PoolSize{Replicas: ptr.To[int32](2)}, Outside: v1alpha1.PoolSize{Replicas: ptr.To[int32](0)},
		}},
	}
	f.apply("2", 2)
	f.setReadyMachines(2)
	return f
}

// apply changes the MachineDeployment as the pool controller does at a transition.
func (f *fixture) apply(size string, replicas int32) {
	f.md.Spec.Replicas = &replicas
	f.md.Annotations = map[string]string{sizing.RecordAnnotation: size + " since " + f.now.Format(time.RFC3339)}
}

func (f *fixture) setReadyMachines(n int32) {
	f.machines, f.md.Status.ReadyReplicas = nil, &n
	for i := range n {
		m := &clusterv1.Machine{ObjectMeta: named(fmt.Sprint("office-", i))}
		m.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: f.md.Name}
		setCondition(m, clusterv1.MachineReadyCondition, metav1.ConditionTrue, "Ready", "")
		f.machines = append(f.machines, m)
	}
}

// blockDrain starts the deletion of a Machine whose Node has a protected Pod.
func (f *fixture) blockDrain(m *clusterv1.Machine) {
	m.DeletionTimestamp, m.Finalizers = ptr.To(metav1.NewTime(f.now)), []string{clusterv1.MachineFinalizer}
	setCondition(m, clusterv1.MachineDeletingCondition, metav1.ConditionTrue, "DrainingNode", "* Pod default/db: cannot evict pod")
}

func setCondition(o conditions.Setter, conditionType string, is metav1.ConditionStatus, reason, message string) {
	conditions.Set(o, metav1.Condition{Type: conditionType, Status: is, Reason: reason, Message: message})
}

func (f *fixture) readNode(_ client.ObjectKey, name string) (*corev1.Node, bool) {
	for i := range f.nodes {
		if f.nodes[i].Name == name {
			return &f.nodes[i], !f.disconnected
		}
	}
	return &corev1.Node{}, !f.disconnected
}

func (f *fixture) lookupNodes(client.ObjectKey, []string) ([]corev1.Node, bool) {
	if f.disconnected {
		return nil, false
	}
	return f.nodes, true
}

// cordon adds cordoned Nodes that have joined at a time after the first morning.
func (f *fixture) cordon(joined time.Duration, names ...string) {
	for _, name := range names {
		f.nodes = append(f.nodes, corev1.Node{
			ObjectMeta: metav1.ObjectMeta{Name: name, CreationTimestamp: metav1.NewTime(morning.Add(joined))},
			Spec:       corev1.NodeSpec{Unschedulable: true},
			Status:     corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}},
		})
	}
}

func (f *fixture) whyUnschedulable(cluster client.ObjectKey, name string) (string, bool) {
	node, known := f.readNode(cluster, name)
	if node.Spec.Unschedulable {
		return name + " accepts no Pods", known
	}
	return f.unschedulable, !f.disconnected
}

func (f *fixture) knownOutage(context.Context, client.ObjectKey) string { return f.outage }

func (f *fixture) indexNodes(cluster client.ObjectKey) leftbehind.PoolIndex {
	if f.disconnected {
		return nil
	}
	return leftbehind.IndexByPool(f.nodes, new(leftbehind.HostMemory).Of(cluster))
}

func (f *fixture) deletesNodes(context.Context, *clusterv1.Cluster) bool { return !f.keepsNodes }

// client returns a client with copies of the objects.
func (f *fixture) client() client.Client {
	scheme := runtime.NewScheme()
	f.g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	objects := fake.NewClientBuilder().WithScheme(scheme).WithObjects(f.sp, f.cluster, f.md).WithObjects(f.others...)
	for _, m := range f.machines {
		objects.WithObjects(m)
	}
	return objects.Build()
}

// newObserver returns an Observer that has only what it requires.
func (f *fixture) newObserver() *Observer { return &Observer{KnownOutage: f.knownOutage} }

func (f *fixture) observer() *Observer {
	return cmp.Or(f.keptObserver, &Observer{WatchFilterValue: f.watchFilter, KnownOutage: f.knownOutage, LookupNodes: f.lookupNodes})
}

// update computes the status and its Warnings, and returns Ready as "Status/Reason: Message".
func (f *fixture) update() string {
	c := f.client()
	seen, err := f.observer().Observe(context.Background(), c, f.sp, f.now)
	f.g.Expect(err).NotTo(HaveOccurred())
	f.g.Expect(seen.FindNodesWithoutMachine(context.Background(), c, f.indexNodes, f.deletesNodes)).To(Succeed())
	before := f.sp.DeepCopy()
	seen.ExcludeUnschedulable(f.whyUnschedulable, f.readNode)
	seen.ConfirmTaints(f.readNode)
	seen.ExplainMachines(context.Background(), nil)
	f.requeueAfter = ComputeStatus(seen, f.now).RequeueAfter
	EmitEvents(before, f.sp, func(eventType, reason, _ string) {
		if eventType == corev1.EventTypeWarning {
			f.warnings = append(f.warnings, reason)
		}
	})
	ready := conditions.Get(f.sp, v1alpha1.ReadyCondition)
	return fmt.Sprintf("%s/%s: %s", ready.Status, ready.Reason, ready.Message)
}
