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

package leftbehind

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func lentNode(name string) corev1.Node {
	return newNode(name, "host://"+name, annotated("workers-abcde-fghij", "MachineSet", "workers-abcde"))
}

// afterRestart returns what a new manager finds and stores for the pool workers.
func afterRestart(stored []v1alpha1.KnownHost, nodes ...corev1.Node) ([]Suspect, []v1alpha1.KnownHost) {
	memory := &HostMemory{}
	pools := []Pool{{Cluster: clusterKey, Kind: "MachineDeployment", Name: "workers"}}
	memory.Restore(stored, pools)
	pools[0].Suspects = IndexByPool(nodes, memory.Of(clusterKey)).OfMachineDeployment("workers")
	return pools[0].Suspects, memory.Record(stored, pools)
}

func TestKnownHostStaysLinkedToItsPoolAcrossRestartsUntilItIsAdopted(t *testing.T) {
	g := NewWithT(t)
	_, stored := afterRestart(nil, lentNode("pc-0077"), lentNode("workers-abcde-fghij"))
	g.Expect(stored).To(ConsistOf(v1alpha1.KnownHost{NodeName: "pc-0077", ProviderID: "host://pc-0077", Pool: "MachineDeployment/workers"}))
	g.Expect(afterRestartStores(stored)).To(Equal(stored))
	suspects, _ := afterRestart(stored, newNode("pc-0077", "host://other"))
	g.Expect(suspects).To(BeEmpty())

	node := newNode("pc-0077", "")
	remote := fake.NewClientBuilder().WithObjects(&node).Build()
	search := func(c client.Reader) []string {
		suspects, stored = afterRestart(stored, node)
		remaining := apply(t, remote, suspects, c, c)
		g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(&node), &node)).To(Succeed())
		return Running(remaining)
	}
	for range 2 {
		g.Expect(search(management(g))).To(ConsistOf("pc-0077"))
		g.Expect(node.Spec.Taints).To(HaveLen(2))
	}
	g.Expect(search(management(g, newMachine("next", "host://1", "pc-0077", registered+1)))).To(BeEmpty())
	g.Expect(node.Spec.Taints).To(ConsistOf(foreignTaint))
}

func afterRestartStores(stored []v1alpha1.KnownHost, nodes ...corev1.Node) []v1alpha1.KnownHost {
	_, next := afterRestart(stored, nodes...)
	return next
}

func TestRecordDropsTheHostsOfOtherPools(t *testing.T) {
	stored := []v1alpha1.KnownHost{{NodeName: "moved", Pool: "MachineDeployment/workers"}, {NodeName: "unmatched", Pool: "MachinePool/workers"}}
	moved := newNode("moved", "host://1", annotated("gpu-abcde-fghij", "MachineSet", "gpu-abcde"))
	NewWithT(t).Expect(afterRestartStores(stored, moved)).To(BeEmpty())
}

func TestRecordIsLimitedAndStable(t *testing.T) {
	for name, row := range map[string]struct {
		nameLength int
		entries    OmegaMatcher
	}{
		"usual names": {40, HaveLen(maxKnownHosts)},
		"long names":  {253, Not(BeEmpty())},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var nodes []corev1.Node
			for i := range 2 * maxKnownHosts {
				nodes = append(nodes, lentNode(fmt.Sprintf("%0*d", row.nameLength, i)))
			}
			stored := afterRestartStores(nil, nodes...)
			g.Expect(stored).To(row.entries)
			encoded, err := json.Marshal(stored)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(len(encoded)).To(BeNumerically("<=", MaxKnownHostsBytes))

			slices.Reverse(nodes)
			g.Expect(afterRestartStores(stored, nodes...)).To(Equal(stored))
			last := stored[len(stored)-1]
			g.Expect(afterRestartStores(stored, lentNode(last.NodeName))).To(Equal(stored))

			newest := lentNode(strings.Repeat("n", row.nameLength))
			next := afterRestartStores(stored, newest, lentNode(last.NodeName))
			g.Expect(next[:2]).To(HaveExactElements(last, HaveField("NodeName", newest.Name)))
			g.Expect(next[2:]).To(Equal(stored[:len(stored)-2]))
		})
	}
}
