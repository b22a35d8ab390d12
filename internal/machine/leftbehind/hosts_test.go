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
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// afterWindow returns a HostMemory that has seen the Node pc-0077 in the pool "workers".
func afterWindow() *HostMemory {
	memory := &HostMemory{}
	IndexByPool([]corev1.Node{newNode("pc-0077", "host://1", annotated("workers-abcde-fghij", "MachineSet", "workers-abcde"))}, memory.Of(clusterKey))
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
			index := IndexByPool([]corev1.Node{row.node}, afterWindow().Of(clusterKey))
			reported, closed := update(t, row.node, index.OfMachineDeployment("workers"), c, c)
			g.Expect(reported).To(Equal(row.closed))
			g.Expect(closed).To(Equal(row.closed))
		})
	}
}

func TestHostMemoryKeepsClustersApart(t *testing.T) {
	other := afterWindow().Of(client.ObjectKey{Namespace: cluster.Namespace, Name: "lab"})
	NewWithT(t).Expect(IndexByPool([]corev1.Node{newNode("pc-0077", "")}, other).OfMachineDeployment("workers")).To(BeEmpty())
}
