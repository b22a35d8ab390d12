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

package nodes

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestFindNode(t *testing.T) {
	for what, row := range map[string]struct {
		is    func(_ *clusterv1.Machine, a, b *corev1.Node)
		found string
	}{
		"by the providerID":              {func(*clusterv1.Machine, *corev1.Node, *corev1.Node) {}, "a"},
		"by status.nodeRef":              {func(m *clusterv1.Machine, _, _ *corev1.Node) { m.Status.NodeRef.Name = "b" }, "b"},
		"annotated with this Machine":    {func(_ *clusterv1.Machine, a, _ *corev1.Node) { annotateMachine(a, "worker") }, "a"},
		"annotated with another Machine": {func(_ *clusterv1.Machine, a, _ *corev1.Node) { annotateMachine(a, "other") }, ""},
		"older than the Machine": {func(_ *clusterv1.Machine, a, _ *corev1.Node) {
			annotateMachine(a, "worker")
			a.CreationTimestamp.Time = machineCreated.Add(-time.Hour)
		}, ""},
		"two Nodes share the providerID": {func(_ *clusterv1.Machine, _, b *corev1.Node) { b.Spec.ProviderID = "host://1" }, ""},
		"no Node has the providerID":     {func(_ *clusterv1.Machine, a, _ *corev1.Node) { a.Spec.ProviderID = "host://3" }, ""},
		"the providerID is not set yet":  {func(m *clusterv1.Machine, a, _ *corev1.Node) { m.Spec.ProviderID, a.Spec.ProviderID = "", "" }, ""},
	} {
		t.Run(what, func(t *testing.T) {
			g, d, a, b := NewWithT(t), newDeclaration(), readyNode("a", "host://1"), readyNode("b", "host://2")
			row.is(d.Machine, a, b)
			node, err := newKeeper(fake.NewClientBuilder().WithObjects(a, b).Build(), d).Find(t.Context(), d.Machine)
			g.Expect(err).NotTo(HaveOccurred())
			if row.found == "" {
				g.Expect(node).To(BeNil())
			} else {
				g.Expect(node).To(HaveField("Name", row.found))
			}
		})
	}
}

func TestMachinesOf(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	machine := func(name, cluster, providerID, node string) *clusterv1.Machine {
		m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: name}}
		m.Spec.ClusterName, m.Spec.ProviderID, m.Status.NodeRef.Name = cluster, providerID, node
		return m
	}
	c := fake.NewClientBuilder().WithScheme(scheme).WithIndex(&clusterv1.Machine{}, Index, ByNode).WithObjects(
		machine("named", "workload", "host://1", "a"), machine("unnamed", "workload", "host://2", ""), machine("new", "workload", "", ""),
		machine("elsewhere", "other", "host://2", ""), machine("elsewhere-named", "other", "host://1", "a"),
	).Build()
	requests := MachinesOf(c, func(*clusterv1.Machine) bool { return true })(client.ObjectKey{Namespace: "team", Name: "workload"})
	brings := func(name, providerID string) (machines []string) {
		for _, r := range requests(t.Context(), readyNode(name, providerID)) {
			machines = append(machines, r.Name)
		}
		return machines
	}
	g.Expect(brings("a", "host://1")).To(Equal([]string{"named"}))
	g.Expect(brings("a", "")).To(Equal([]string{"named"}), "a recreated Node has no providerID yet")
	g.Expect(brings("b", "host://2")).To(Equal([]string{"unnamed"}))
	g.Expect(brings("b", "")).To(BeEmpty())
}

func TestMachineChangedAcceptsOnlyUpdatesThatAffectTheNode(t *testing.T) {
	for what, row := range map[string]struct {
		change func(*clusterv1.Machine)
		passes bool
	}{
		"a phase":                  {func(m *clusterv1.Machine) { m.Status.Phase = "Running" }, false},
		"its providerID is known":  {func(m *clusterv1.Machine) { m.Spec.ProviderID = "host://1" }, true},
		"Cluster API found a Node": {func(m *clusterv1.Machine) { m.Status.NodeRef.Name = "a" }, true},
	} {
		before, after := &clusterv1.Machine{}, &clusterv1.Machine{}
		row.change(after)
		if MachineChanged().Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after}) != row.passes || MachineChanged().Create(event.CreateEvent{Object: after}) != row.passes {
			t.Errorf("%s: want %t", what, row.passes)
		}
	}
	paused := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{clusterv1.PausedAnnotation: ""}}}
	if !MachineChanged().Update(event.UpdateEvent{ObjectOld: paused, ObjectNew: &clusterv1.Machine{}}) {
		t.Error("taints that were declared during a pause would never be applied")
	}
}

func TestMachineChangedAcceptsAnAdoptionAndItsEnd(t *testing.T) {
	orphan := &clusterv1.Machine{}
	for owner, adopted := range map[string]metav1.ObjectMeta{
		"a ScheduledMachine": {OwnerReferences: []metav1.OwnerReference{{Kind: "ScheduledMachine", UID: "1", Controller: new(true)}}},
		"a pool":             {Labels: map[string]string{clusterv1.MachineDeploymentNameLabel: "workers"}},
	} {
		machine := &clusterv1.Machine{ObjectMeta: adopted}
		if !MachineChanged().Update(event.UpdateEvent{ObjectOld: orphan, ObjectNew: machine}) {
			t.Errorf("the adoption by %s is ignored", owner)
		}
		if !MachineChanged().Update(event.UpdateEvent{ObjectOld: machine, ObjectNew: orphan}) {
			t.Errorf("the release from %s is ignored", owner)
		}
	}
}

// The Node changes after it was cached: Cluster API annotates it with the name of a Machine.
func TestKeepRetriesConflictOnlyOnTheMachinesNode(t *testing.T) {
	for annotatedMachine, writes := range map[string]int{"worker": 2, "other": 1} {
		t.Run(annotatedMachine, func(t *testing.T) {
			g, d, node, tried := NewWithT(t), newDeclaration(), readyNode("a", "host://1"), 0
			workload := fake.NewClientBuilder().WithObjects(node).WithInterceptorFuncs(interceptor.Funcs{
				Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, options ...client.ApplyOption) error {
					if tried++; tried == 1 {
						g.Expect(c.Get(ctx, client.ObjectKeyFromObject(node), node)).To(Succeed())
						annotateMachine(node, annotatedMachine)
						g.Expect(c.Update(ctx, node)).To(Succeed())
					}
					return c.Apply(ctx, o, options...)
				},
			}).Build()
			g.Expect(newKeeper(workload, d).Keep(t.Context(), reconcile.Request{}, d)).To(BeZero())
			g.Expect(tried).To(Equal(writes))
			g.Expect(conditions.IsTrue(d.Object, v1alpha1.NodeTaintedCondition)).To(Equal(writes == 2))
		})
	}
}
