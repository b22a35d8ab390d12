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
	"errors"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

type fate string

const (
	deleted fate = "deleted"
	warned  fate = "warned"
	kept    fate = "kept"
)

// dead sets a Node's Ready condition to Unknown 50 seconds after its Machine was deleted, as for a host that has stopped.
var dead = silentSince(machineDeleted + 50)

func silentSince(seconds int64) func(*corev1.Node) {
	return func(node *corev1.Node) {
		readiness(corev1.ConditionUnknown)(node)
		node.Status.Conditions[0].LastTransitionTime = metav1.Unix(seconds, 0)
	}
}

// fateOf runs Find and the Closer, and returns what happened to the named Node. It returns warned if there is a warning
// about stopped Nodes.
func fateOf(t *testing.T, remote client.Client, name string, suspects []leftbehind.Suspect, cached, live client.Reader) fate {
	message := leftbehind.DescribeStopped(cluster.Name, apply(t, remote, suspects, cached, live))
	err := remote.Get(t.Context(), client.ObjectKey{Name: name}, &corev1.Node{})
	switch {
	case message != "":
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		return warned
	case apierrors.IsNotFound(err):
		return deleted
	default:
		return kept
	}
}

func machineSet(changes ...func(*clusterv1.MachineSet)) client.Object {
	set := &clusterv1.MachineSet{ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: "workers-x7k2p"}}
	set.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: "workers"}
	set.Spec.ClusterName = cluster.Name
	for _, change := range changes {
		change(set)
	}
	return set
}

func TestCloserDeletesOnlyTheDeadNodeOfAScheduledMachine(t *testing.T) {
	startingOn := func(host string) client.Object {
		m := newMachine("night", "", "", registered-1).(*clusterv1.Machine)
		m.Status.Addresses = []clusterv1.MachineAddress{{Type: clusterv1.MachineHostName, Address: host}}
		return m
	}
	for name, row := range map[string]struct {
		node    corev1.Node
		machine client.Object
		want    fate
	}{
		"dead":                                 {newNode("desk", "", dead), nil, deleted},
		"dead, with a domain":                  {newNode("desk.dc-1.example.com", "", dead), nil, deleted},
		"closed, and then dead":                {newNode("desk", "", taints.CloseLeftBehind, dead), nil, deleted},
		"Ready":                                {newNode("desk", ""), nil, kept},
		"not Ready, but its kubelet reports":   {newNode("desk", "", readiness(corev1.ConditionFalse)), nil, kept},
		"with a provider ID":                   {newNode("desk", "host://1", dead), nil, kept},
		"a similar name":                       {newNode("desk-2", "", dead), nil, kept},
		"its Machine is starting":              {newNode("desk", "", dead), newMachine("desk", "", "", registered-1), kept},
		"the next Machine may take it over":    {newNode("desk", "", dead), newMachine("desk", "", "", registered+1), warned},
		"the next Machine has another Node":    {newNode("desk", "", dead), newMachine("desk", "host://2", "pc", registered+1), warned},
		"another shift may have registered it": {newNode("desk", "", dead), newMachine("night", "", "", registered-1), warned},
		"the host's own name":                  {newNode("pc-0077", "", dead), nil, warned},
		"another shift starts on that host":    {newNode("desk", "", dead), startingOn("DESK.example.com"), warned},
		"a Machine starts on another host":     {newNode("desk", "", dead), startingOn("desk-2"), deleted},
		"joined after the Machine was deleted": {newNode("desk", "", dead, joinedAt(machineDeleted+1)), nil, warned},
		"ran after the Machine was deleted":    {newNode("desk", "", silentSince(machineDeleted+120)), nil, warned},
		"closed, with a provider ID":           {newNode("desk", "host://1", taints.CloseLeftBehind, dead), nil, warned},
		"a control plane Node":                 {newNode("desk", "", dead, controlPlane), nil, warned},
		"older than the last Machine":          {newNode("desk", "", dead, joinedAt(0)), nil, warned},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := management(g, row.machine)
			remote := fake.NewClientBuilder().WithObjects(&row.node).Build()
			suspects := leftbehind.OfScheduledMachine(desk(), []string{"desk.dc-1.example.com"}, []corev1.Node{row.node})
			g.Expect(fateOf(t, remote, row.node.Name, suspects, c, c)).To(Equal(row.want))
		})
	}
}

func TestCloserDeletesOnlyTheDeadNodeOfAPool(t *testing.T) {
	const machine = "workers-x7k2p-4bq9d"
	pause := func(s *clusterv1.MachineSet) { s.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} }
	for name, row := range map[string]struct {
		node         string
		set, machine client.Object
		want         fate
	}{
		"the name of a deleted Machine":    {machine, machineSet(), nil, deleted},
		"a domain":                         {machine + ".dc-1.example.com", machineSet(), nil, deleted},
		"its Machine is starting":          {machine + ".dc-1.example.com", machineSet(), newMachine(machine, "", "", 1), kept},
		"no such MachineSet":               {machine, nil, nil, kept},
		"a deletion that was not seen":     {"workers-x7k2p-zzzzz", machineSet(), nil, warned},
		"a suffix that was not generated":  {"workers-x7k2p-node1", machineSet(), nil, warned},
		"the host's own name":              {"pc-0077", machineSet(), nil, warned},
		"a MachineSet of another Cluster":  {machine, machineSet(func(s *clusterv1.MachineSet) { s.Spec.ClusterName = "lab" }), nil, warned},
		"a MachineSet outside of the pool": {machine, machineSet(func(s *clusterv1.MachineSet) { s.Labels = nil }), nil, warned},
		"a paused MachineSet":              {machine, machineSet(pause), nil, warned},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := management(g, row.set, row.machine)
			node := newNode(row.node, "", dead)
			remote := fake.NewClientBuilder().WithObjects(&node).Build()
			suspects := leftbehind.IndexByPool([]corev1.Node{node}, afterWindow().Of(clusterKey)).OfMachineDeployment("workers")
			g.Expect(fateOf(t, remote, node.Name, suspects, c, c)).To(Equal(row.want))
		})
	}
}

func TestCloserKeepsANodeThatOnlyTheCachesShowAsDead(t *testing.T) {
	cached := newNode("desk", "", dead)
	for name, row := range map[string]struct {
		node    corev1.Node
		machine client.Object
	}{
		"a Machine exists":       {cached, newMachine("desk", "", "", 1)},
		"the kubelet reports":    {newNode("desk", ""), nil},
		"it has a provider ID":   {newNode("desk", "host://1", dead), nil},
		"the Node was recreated": {newNode("desk", "", dead, func(n *corev1.Node) { n.UID = "2" }), nil},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			remote := fake.NewClientBuilder().WithObjects(&row.node).Build()
			suspects := leftbehind.OfScheduledMachine(desk(), nil, []corev1.Node{cached})
			g.Expect(fateOf(t, remote, "desk", suspects, management(g), management(g, row.machine))).To(Equal(kept))
		})
	}
}

func TestCloserKeepsANodeWhoseKubeletReturnsDuringTheDeletion(t *testing.T) {
	g := NewWithT(t)
	node := newNode("desk", "", dead)
	remote := fake.NewClientBuilder().WithObjects(&node).WithInterceptorFuncs(interceptor.Funcs{
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.DeleteOption) error {
			g.Expect(new(client.DeleteOptions).ApplyOptions(options).Preconditions.UID).To(HaveValue(Equal(node.UID)))
			returned := o.DeepCopyObject().(*corev1.Node)
			readiness(corev1.ConditionTrue)(returned)
			g.Expect(c.Status().Update(ctx, returned)).To(Succeed())
			return c.Delete(ctx, o, options...)
		},
	}).Build()
	g.Expect(fateOf(t, remote, "desk", leftbehind.OfScheduledMachine(desk(), nil, []corev1.Node{node}), management(g), management(g))).To(Equal(kept))
}

func failingDeletions(err error) interceptor.Funcs {
	return interceptor.Funcs{Delete: func(context.Context, client.WithWatch, client.Object, ...client.DeleteOption) error { return err }}
}

func TestCloserReportsARejectedDeletionAndStillClosesOtherNodes(t *testing.T) {
	g := NewWithT(t)
	all := []corev1.Node{newNode("desk", "", dead), newNode("pc-0077", "")}
	forbidden := apierrors.NewForbidden(corev1.Resource("nodes"), "desk", errors.New("no permission"))
	remote := fake.NewClientBuilder().WithObjects(&all[0], &all[1]).WithInterceptorFuncs(failingDeletions(forbidden)).Build()
	remaining := apply(t, remote, leftbehind.OfScheduledMachine(desk(), nil, all), management(g), management(g))
	g.Expect(leftbehind.DescribeStopped(cluster.Name, remaining)).To(MatchRegexp(`no provider ID: desk\. .*kubectl delete node.*no permission$`))
	g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(&all[1]), &all[1])).To(Succeed())
	g.Expect(taints.IsLeftBehind(&all[1])).To(BeTrue())
}

func TestCloserReportsADeletionThatTimesOut(t *testing.T) {
	g := NewWithT(t)
	node := newNode("desk", "", dead)
	remote := fake.NewClientBuilder().WithObjects(&node).WithInterceptorFuncs(failingDeletions(context.DeadlineExceeded)).Build()
	found, err := leftbehind.Find(t.Context(), management(g), clusterKey, leftbehind.OfScheduledMachine(desk(), nil, []corev1.Node{node}))
	g.Expect(err).NotTo(HaveOccurred())
	closer := Closer{Nodes: workloadtest.Connect(&workload.Nodes{}, clusterKey, remote), APIReader: management(g), Deletions: deletions()}
	remaining, result := closer.Update(t.Context(), cluster, cluster, found)
	g.Expect(result.Outcome).To(Equal(workload.Unreachable))
	g.Expect(leftbehind.DescribeStopped(cluster.Name, remaining)).To(ContainSubstring("deletion failed. Workload cluster office is unreachable"))
}

func TestCloserDeletesManyDeadNodesInSeveralSearchesWithoutAWarning(t *testing.T) {
	g := NewWithT(t)
	c := management(g, machineSet())
	remote := fake.NewClientBuilder().Build()
	for _, letter := range "bcdfghjklmnp" {
		g.Expect(remote.Create(t.Context(), new(newNode(fmt.Sprintf("workers-x7k2p-4bq9%c", letter), "", dead)))).To(Succeed())
	}
	list := &corev1.NodeList{}
	g.Expect(remote.List(t.Context(), list)).To(Succeed())
	for _, left := range []int{2, 0} {
		remaining := apply(t, remote, leftbehind.IndexByPool(list.Items, noHosts()).OfMachineDeployment("workers"), c, c)
		g.Expect(leftbehind.DescribeStopped(cluster.Name, remaining)).To(BeEmpty())
		g.Expect(remote.List(t.Context(), list)).To(Succeed())
		g.Expect(list.Items).To(HaveLen(left))
	}
}

func TestCloserDeletesTheDeadNodeOfAPoolThatClusterAPIHasLeft(t *testing.T) {
	const machine = "workers-x7k2p-4bq9d"
	adopted := annotated(machine, "MachineSet", "workers-x7k2p")
	ofLab := machineSet(func(s *clusterv1.MachineSet) { s.Spec.ClusterName = "lab" })
	for name, row := range map[string]struct {
		node         corev1.Node
		set, machine client.Object
		want         fate
	}{
		"the annotation of a deleted Machine": {newNode("pc", "host://1", adopted, dead), machineSet(), nil, deleted},
		"only the name of a deleted Machine":  {newNode(machine, "host://1", dead), machineSet(), nil, deleted},
		"ran after the Machine was deleted":   {newNode("pc", "host://1", adopted, silentSince(machineDeleted+120)), machineSet(), nil, warned},
		"joined after that deletion":          {newNode(machine, "", dead, joinedAt(machineDeleted+1)), machineSet(), nil, warned},
		"a control plane Node":                {newNode("pc", "host://1", adopted, dead, controlPlane), machineSet(), nil, warned},
		"its host runs":                       {newNode("pc", "host://1", adopted), machineSet(), nil, kept},
		"not Ready, but its kubelet reports":  {newNode("pc", "host://1", adopted, readiness(corev1.ConditionFalse)), machineSet(), nil, kept},
		"its Machine exists":                  {newNode("pc", "host://1", adopted, dead), machineSet(), newMachine(machine, "host://1", "pc", 1), kept},
		"its Machine was restored":            {newNode("pc", "host://1", adopted, dead), machineSet(), newMachine(machine, "host://1", "", registered+1), kept},
		"the next Machine has the host":       {newNode("pc", "host://1", adopted, dead), machineSet(), newMachine("next", "host://1", "", registered+1), kept},
		"its MachineSet is gone":              {newNode("pc", "host://1", adopted, dead), nil, nil, warned},
		"a MachineSet of another Cluster":     {newNode("pc", "host://1", adopted, dead), ofLab, nil, warned},
		"only the host's own name":            {newNode("pc-0077", "host://1", dead), machineSet(), nil, warned},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := management(g, row.set, row.machine)
			remote := fake.NewClientBuilder().WithObjects(&row.node).Build()
			suspects := leftbehind.IndexByPool([]corev1.Node{row.node}, afterWindow().Of(clusterKey)).OfMachineDeployment("workers")
			g.Expect(fateOf(t, remote, row.node.Name, suspects, c, c)).To(Equal(row.want))
		})
	}
}

func TestMachineDeletionsRecordOnlyWhatTheWatchHasSeen(t *testing.T) {
	g, d := NewWithT(t), &leftbehind.MachineDeletions{}
	machine := newMachine("desk", "", "", 1).(*clusterv1.Machine)
	machine.Spec.ClusterName = cluster.Name
	g.Expect(d.Watch().Create(event.CreateEvent{Object: machine})).To(BeTrue())
	machine.DeletionTimestamp = new(metav1.Unix(2, 0))
	g.Expect(d.Watch().Delete(event.DeleteEvent{Object: machine, DeleteStateUnknown: true})).To(BeTrue())
	g.Expect(d.EndOf(clusterKey, "desk")).To(BeZero())

	g.Expect(d.Watch().Delete(event.DeleteEvent{Object: machine})).To(BeTrue())
	g.Expect(d.EndOf(clusterKey, "desk")).To(BeTemporally(">", machine.DeletionTimestamp.Time), "the host runs during the drain")
	g.Expect(d.EndOf(client.ObjectKey{Namespace: cluster.Namespace, Name: "lab"}, "desk")).To(BeZero())
}
