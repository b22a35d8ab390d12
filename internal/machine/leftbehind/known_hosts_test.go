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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func nodeOf(machineSet, name string) corev1.Node {
	node := corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: corev1.NodeSpec{ProviderID: "host://" + name}}
	node.Annotations = map[string]string{
		clusterv1.MachineAnnotation: machineSet + "-fghij", clusterv1.OwnerKindAnnotation: "MachineSet", clusterv1.OwnerNameAnnotation: machineSet,
	}
	return node
}

func lentNode(name string) corev1.Node { return nodeOf("workers-abcde", name) }

// afterRestartStores returns what a new manager stores for the pool workers.
func afterRestartStores(stored []v1alpha1.KnownHost, nodes ...corev1.Node) []v1alpha1.KnownHost {
	memory := &HostMemory{}
	pools := []Pool{{Kind: "MachineDeployment", Name: "workers"}}
	memory.Restore(stored, pools)
	pools[0].Suspects = IndexByPool(nodes, memory.Of(client.ObjectKey{})).OfMachineDeployment("workers")
	return memory.Record(stored, pools)
}

func TestRecordDropsTheHostsOfOtherPools(t *testing.T) {
	stored := []v1alpha1.KnownHost{{NodeName: "moved", Pool: "MachineDeployment/workers"}, {NodeName: "unmatched", Pool: "MachinePool/workers"}}
	moved := nodeOf("gpu-abcde", "moved")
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
