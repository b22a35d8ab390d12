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
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
)

// afterWindow returns a HostMemory that has seen the Node pc-0077 in the pool "workers".
func afterWindow() *leftbehind.HostMemory {
	memory := &leftbehind.HostMemory{}
	leftbehind.IndexByPool([]corev1.Node{newNode("pc-0077", "host://1", annotated("workers-abcde-fghij", "MachineSet", "workers-abcde"))}, memory.Of(clusterKey))
	return memory
}

func TestHostOfAPoolIsClosedIfItRegistersAgainUnderItsOwnName(t *testing.T) {
	for name, row := range map[string]struct {
		node    corev1.Node
		machine client.Object
		closed  bool
	}{
		"without its provider ID": {newNode("pc-0077", ""), nil, true},
		"with its provider ID":    {newNode("pc-0077", "host://1"), nil, true},
		"a Machine is starting":   {newNode("pc-0077", ""), newMachine("gpu-abcde-fghij", "", "", registered-1), false},
		"another host":            {newNode("pc-0077", "host://2"), nil, false},
		"a new host of a cloud":   {newNode("pc-0077", "", ofCloud), nil, false},
		"another name":            {newNode("pc-0078", ""), nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := management(g, row.machine)
			index := leftbehind.IndexByPool([]corev1.Node{row.node}, afterWindow().Of(clusterKey))
			reported, closed := update(t, row.node, index.OfMachineDeployment("workers"), c, c)
			g.Expect(reported).To(Equal(row.closed))
			g.Expect(closed).To(Equal(row.closed))
		})
	}
}

func TestHostMemoryKeepsClustersApart(t *testing.T) {
	other := afterWindow().Of(client.ObjectKey{Namespace: cluster.Namespace, Name: "lab"})
	NewWithT(t).Expect(leftbehind.IndexByPool([]corev1.Node{newNode("pc-0077", "")}, other).OfMachineDeployment("workers")).To(BeEmpty())
}

func lentNode(name string) corev1.Node {
	return newNode(name, "host://"+name, annotated("workers-abcde-fghij", "MachineSet", "workers-abcde"))
}

// afterRestart returns what a new manager finds and stores for the pool workers.
func afterRestart(stored []v1alpha1.KnownHost, nodes ...corev1.Node) ([]leftbehind.Suspect, []v1alpha1.KnownHost) {
	memory := &leftbehind.HostMemory{}
	pools := []leftbehind.Pool{{Cluster: clusterKey, Kind: "MachineDeployment", Name: "workers"}}
	memory.Restore(stored, pools)
	pools[0].Suspects = leftbehind.IndexByPool(nodes, memory.Of(clusterKey)).OfMachineDeployment("workers")
	return pools[0].Suspects, memory.Record(stored, pools)
}

func TestKnownHostStaysLinkedToItsPoolAcrossRestartsUntilItIsAdopted(t *testing.T) {
	g := NewWithT(t)
	_, stored := afterRestart(nil, lentNode("pc-0077"), lentNode("workers-abcde-fghij"))
	g.Expect(stored).To(ConsistOf(v1alpha1.KnownHost{NodeName: "pc-0077", ProviderID: "host://pc-0077", Pool: "MachineDeployment/workers"}))
	_, again := afterRestart(stored)
	g.Expect(again).To(Equal(stored))
	suspects, _ := afterRestart(stored, newNode("pc-0077", "host://other"))
	g.Expect(suspects).To(BeEmpty())

	node := newNode("pc-0077", "")
	remote := fake.NewClientBuilder().WithObjects(&node).Build()
	search := func(c client.Reader) []string {
		suspects, stored = afterRestart(stored, node)
		remaining := apply(t, remote, suspects, c, c)
		g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(&node), &node)).To(Succeed())
		return leftbehind.Running(remaining)
	}
	for range 2 {
		g.Expect(search(management(g))).To(ConsistOf("pc-0077"))
		g.Expect(node.Spec.Taints).To(HaveLen(2))
	}
	g.Expect(search(management(g, newMachine("next", "host://1", "pc-0077", registered+1)))).To(BeEmpty())
	g.Expect(node.Spec.Taints).To(ConsistOf(foreignTaint))
}
