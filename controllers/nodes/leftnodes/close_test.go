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

package leftnodes

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

var (
	cluster      = &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "office"}}
	clusterKey   = client.ObjectKeyFromObject(cluster)
	foreignTaint = corev1.Taint{Key: "admin", Effect: corev1.TaintEffectNoSchedule}
)

// These are the Unix times at which the Nodes register and their Machines are deleted.
const registered, machineDeleted = 1000, 2000

// deletions returns a record of deleted Machines: desk, and 12 Machines of the pool workers.
func deletions() *leftbehind.MachineDeletions {
	d := &leftbehind.MachineDeletions{}
	d.Record(clusterKey, "desk", time.Unix(machineDeleted, 0))
	for _, letter := range "bcdfghjklmnp" {
		d.Record(clusterKey, "workers-x7k2p-4bq9"+string(letter), time.Unix(machineDeleted, 0))
	}
	return d
}

func joinedAt(seconds int64) func(*corev1.Node) {
	return func(node *corev1.Node) { node.CreationTimestamp = metav1.Unix(seconds, 0) }
}

func controlPlane(node *corev1.Node) {
	node.Labels = map[string]string{"node-role.kubernetes.io/control-plane": ""}
}

func newNode(name, providerID string, changes ...func(*corev1.Node)) corev1.Node {
	node := corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, UID: "1", CreationTimestamp: metav1.Unix(registered, 0)}}
	node.Spec = corev1.NodeSpec{ProviderID: providerID, Taints: []corev1.Taint{foreignTaint}}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	for _, change := range changes {
		change(&node)
	}
	return node
}

func readiness(status corev1.ConditionStatus) func(*corev1.Node) {
	return func(node *corev1.Node) { node.Status.Conditions[0].Status = status }
}

func annotated(machine, kind, owner string) func(*corev1.Node) {
	return func(node *corev1.Node) {
		node.Annotations = map[string]string{clusterv1.MachineAnnotation: machine, clusterv1.OwnerKindAnnotation: kind, clusterv1.OwnerNameAnnotation: owner}
	}
}

func ofCloud(node *corev1.Node) {
	node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: taints.CloudTaint, Effect: corev1.TaintEffectNoSchedule})
}

func noHosts() leftbehind.Hosts { return new(leftbehind.HostMemory).Of(clusterKey) }

func newMachine(name, providerID, node string, created int64) client.Object {
	m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: name, CreationTimestamp: metav1.Unix(created, 0)}}
	m.Labels = map[string]string{clusterv1.ClusterNameLabel: cluster.Name}
	m.Spec.ProviderID = providerID
	m.Status.NodeRef.Name = node
	return m
}

func management(g Gomega, objects ...client.Object) client.Reader {
	scheme := runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	builder := fake.NewClientBuilder().WithScheme(scheme)
	if !slices.ContainsFunc(objects, func(o client.Object) bool { _, isCluster := o.(*clusterv1.Cluster); return isCluster }) {
		builder.WithObjects(cluster.DeepCopy())
	}
	for _, o := range objects {
		if o != nil {
			builder.WithObjects(o)
		}
	}
	return builder.Build()
}

// apply runs Find and the Closer, and returns the left-behind Nodes that were not deleted.
func apply(t *testing.T, remote client.Client, suspects []leftbehind.Suspect, cached, live client.Reader) []leftbehind.Node {
	g := NewWithT(t)
	found, err := leftbehind.Find(t.Context(), cached, clusterKey, suspects)
	g.Expect(err).NotTo(HaveOccurred())
	closer := Closer{Nodes: workloadtest.Connect(&workload.Nodes{}, clusterKey, remote), APIReader: live, Recorder: &record.FakeRecorder{}, Deletions: deletions()}
	found, result := closer.Update(t.Context(), cluster, cluster, found)
	g.Expect(result.Outcome).To(Equal(workload.Done))
	return found
}

// update calls apply for one Node. It returns whether the Node is reported, and whether it has the left-behind taint.
func update(t *testing.T, node corev1.Node, suspects []leftbehind.Suspect, cached, live client.Reader) (isReported, hasClosingTaint bool) {
	g := NewWithT(t)
	remote := fake.NewClientBuilder().WithObjects(&node).Build()
	found := apply(t, remote, suspects, cached, live)
	g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(&node), &node)).To(Succeed())
	g.Expect(node.Spec.Taints).To(ContainElement(foreignTaint))
	return len(leftbehind.Running(found)) > 0, taints.IsLeftBehind(&node)
}

func desk() *v1alpha1.ScheduledMachine {
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: "desk"}}
	sm.Status.LastScheduledTime = new(metav1.Unix(1, 0))
	sm.Status.LastProviderID = "host://1"
	sm.Status.LastNodeName = "pc-0077"
	return sm
}

func TestNodesOfAScheduledMachineAreClosedOnlyWithoutAMachine(t *testing.T) {
	const before, after = registered - 1, registered + 1
	lost := annotated("desk", "ScheduledMachine", "desk")
	for name, row := range map[string]struct {
		node             corev1.Node
		machine          client.Object
		reported, closed bool
	}{
		"the name of the last Machine":               {newNode("desk", ""), nil, true, true},
		"the provider ID of the last Machine":        {newNode("pc", "host://1"), nil, true, true},
		"the annotation of a lost Machine":           {newNode("pc", "host://2", lost), nil, true, true},
		"a lost Machine has a successor":             {newNode("pc", "host://2", lost), newMachine("desk", "host://3", "pc-3", after), true, true},
		"not Ready":                                  {newNode("desk", "", func(n *corev1.Node) { n.Status.Conditions = nil }), nil, false, false},
		"registered and not Ready yet":               {newNode("desk", "", readiness(corev1.ConditionFalse)), nil, true, true},
		"another shift may use the name":             {newNode("desk", ""), newMachine("night", "", "", before), false, false},
		"another host with the same name":            {newNode("desk", "host://2"), nil, false, false},
		"a control plane Node":                       {newNode("desk", "", controlPlane), nil, true, false},
		"older than the Machine":                     {newNode("desk", "", joinedAt(0)), nil, true, false},
		"older, and the Machine has another Node":    {newNode("desk", "", joinedAt(0)), newMachine("desk", "host://3", "pc-3", after), true, false},
		"older, with the Machine's provider ID":      {newNode("desk", "host://1", joinedAt(0)), nil, true, true},
		"an unrelated Node":                          {newNode("pc", ""), nil, false, false},
		"its Machine is starting":                    {newNode("desk", ""), newMachine("desk", "", "", before), false, false},
		"its Machine was restored":                   {newNode("pc", "host://1", lost), newMachine("desk", "host://1", "", after), false, false},
		"another shift has the host":                 {newNode("pc", "host://1"), newMachine("night", "host://1", "pc", before), false, false},
		"another shift may have the host":            {newNode("pc", "host://1"), newMachine("night", "", "", before), false, false},
		"a later Machine has the name":               {newNode("desk", ""), newMachine("desk", "", "", after), true, false},
		"the name of the last Node":                  {newNode("pc-0077", ""), nil, true, true},
		"that name, and its own next Machine starts": {newNode("pc-0077", ""), newMachine("desk", "", "", before), false, false},
		"that name, and another shift starts":        {newNode("pc-0077", ""), newMachine("night", "host://1", "", before), false, false},
		"that name, and another shift has the host":  {newNode("pc-0077", "host://1", annotated("night", "ScheduledMachine", "night")), nil, false, false},
		"that name on another host":                  {newNode("pc-0077", "host://2"), nil, false, false},
		"that name on a new host of a cloud":         {newNode("pc-0077", "", ofCloud), nil, false, false},
		"closed, and the next Machine waits":         {newNode("desk", "", taints.CloseLeftBehind), newMachine("desk", "", "", after), true, true},
		"closed, and another Machine has it":         {newNode("pc", "host://1", taints.CloseLeftBehind, annotated("night", "MachineSet", "a-b")), newMachine("night", "host://1", "pc", after), false, false},
		"closed, and a Machine is about to get it":   {newNode("pc", "host://1", taints.CloseLeftBehind), newMachine("night", "host://1", "", after), true, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := management(g, row.machine)
			reported, closed := update(t, row.node, leftbehind.OfScheduledMachine(desk(), nil, []corev1.Node{row.node}), c, c)
			g.Expect(reported).To(Equal(row.reported))
			g.Expect(closed).To(Equal(row.closed))
		})
	}
}

func TestCloserLeavesANodeWhoseMachineIsNotCachedYet(t *testing.T) {
	g, node := NewWithT(t), newNode("desk", "")
	reported, closed := update(t, node, leftbehind.OfScheduledMachine(desk(), nil, []corev1.Node{node}), management(g), management(g, newMachine("desk", "", "", 1)))
	g.Expect(reported).To(BeFalse())
	g.Expect(closed).To(BeFalse())
}

func TestRecheckAfterIsShortWhileANodeMayBelongToAStartingMachine(t *testing.T) {
	g := NewWithT(t)
	suspects := leftbehind.OfScheduledMachine(desk(), nil, []corev1.Node{newNode("pc", "host://1")})
	found, err := leftbehind.Find(t.Context(), management(g, newMachine("night", "", "", 1)), clusterKey, suspects)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(leftbehind.RecheckAfter(found)).To(Equal(5 * time.Second))
	reported, _ := Closer{}.Update(t.Context(), cluster, cluster, found)
	g.Expect(reported).To(BeEmpty())
}

func TestRecheckAfterIsLongWhileTheOwnMachineOfANodeIsStarting(t *testing.T) {
	g := NewWithT(t)
	suspects := leftbehind.OfScheduledMachine(desk(), nil, []corev1.Node{newNode("desk", "host://1")})
	found, err := leftbehind.Find(t.Context(), management(g, newMachine("desk", "", "", 1)), clusterKey, suspects)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(leftbehind.RecheckAfter(found)).To(Equal(leftbehind.RecheckInterval))
}

type listCounter struct {
	client.Reader
	lists int
}

func (c *listCounter) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	c.lists++
	return c.Reader.List(ctx, list, options...)
}

func TestCloserListsTheMachinesOnce(t *testing.T) {
	g := NewWithT(t)
	all := []corev1.Node{newNode("desk", ""), newNode("pc", "host://1")}
	found, err := leftbehind.Find(t.Context(), management(g), clusterKey, leftbehind.OfScheduledMachine(desk(), nil, all))
	g.Expect(err).NotTo(HaveOccurred())
	live := &listCounter{Reader: management(g)}
	remote := fake.NewClientBuilder().WithObjects(&all[0], &all[1]).Build()
	closer := Closer{Nodes: workloadtest.Connect(&workload.Nodes{}, clusterKey, remote), APIReader: live, Recorder: &record.FakeRecorder{}}
	found, _ = closer.Update(t.Context(), cluster, cluster, found)
	g.Expect(found).To(HaveLen(2))
	g.Expect(live.lists).To(Equal(1))
}

func TestOfScheduledMachineIgnoresTheNameBeforeTheFirstMachine(t *testing.T) {
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: desk().ObjectMeta}
	NewWithT(t).Expect(leftbehind.OfScheduledMachine(sm, nil, []corev1.Node{newNode("desk", "")})).To(BeEmpty())
}

func TestNodesOfAPoolAreClosedOnlyIfTheyRegisteredAgain(t *testing.T) {
	set := &clusterv1.MachineSet{ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: "workers-abcde"}}
	for name, row := range map[string]struct {
		node             corev1.Node
		machine          client.Object
		reported, closed bool
	}{
		"the name of a deleted Machine":    {newNode("workers-abcde-fghij", ""), nil, true, true},
		"the name of a starting Machine":   {newNode("workers-abcde-fghij", ""), newMachine("workers-abcde-fghij", "", "", 1), false, false},
		"a starting Machine and a domain":  {newNode("workers-abcde-fghij.novalocal", ""), newMachine("workers-abcde-fghij", "", "", 1), false, false},
		"registered and not Ready yet":     {newNode("workers-abcde-fghij", "", readiness(corev1.ConditionFalse)), nil, true, true},
		"a domain":                         {newNode("workers-abcde-fghij.lab.example.com", ""), nil, true, true},
		"a control plane Node":             {newNode("workers-abcde-fghij", "", controlPlane), nil, true, false},
		"a domain with a hyphen":           {newNode("workers-abcde-fghij.dc-1.example.com", ""), nil, true, true},
		"the MachineSet in the domain":     {newNode("pc.workers-abcde-fghij.example.com", ""), nil, false, false},
		"closed, with a similar name":      {newNode("workers-desk-1", "", taints.CloseLeftBehind), nil, false, true},
		"a similar name":                   {newNode("workers-rack1-node1", ""), nil, false, false},
		"the annotation of a lost Machine": {newNode("pc", "host://1", annotated("lost", "MachineSet", "workers-other")), nil, true, false},
		"closed, and another pool has it": {
			newNode("workers-abcde-fghij", "host://1", taints.CloseLeftBehind, annotated("gpu", "MachineSet", "gpu-abcde")),
			newMachine("gpu", "host://1", "workers-abcde-fghij", 1), false, false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := management(g, set.DeepCopy(), row.machine)
			reported, closed := update(t, row.node, leftbehind.IndexByPool([]corev1.Node{row.node}, noHosts()).OfMachineDeployment("workers"), c, c)
			g.Expect(reported).To(Equal(row.reported))
			g.Expect(closed).To(Equal(row.closed))
		})
	}
}

func TestIndexByPoolFindsThePoolOfAMachineSetWithAShortenedName(t *testing.T) {
	name := strings.Repeat("long-name", 7)
	index := leftbehind.IndexByPool([]corev1.Node{newNode("a", "", annotated("a", "MachineSet", name[:58]+"abcde"))}, noHosts())
	NewWithT(t).Expect(index.OfMachineDeployment(name)).To(ConsistOf(HaveField("Name", "a")))
}

func TestIndexByPoolFindsAPoolWithADotInItsName(t *testing.T) {
	index := leftbehind.IndexByPool([]corev1.Node{newNode("v1.36-abcde-fghij.dc-1.example.com", "")}, noHosts())
	NewWithT(t).Expect(index.OfMachineDeployment("v1.36")).To(HaveLen(1))
}
