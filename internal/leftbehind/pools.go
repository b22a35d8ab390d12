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
	"strings"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Cluster API names a MachineSet after its MachineDeployment and a hyphen, cut to this length, and adds a suffix.
const maxSetPrefix, setSuffix = 58, 5

// PoolIndex holds the suspects of all pools of a Cluster.
type PoolIndex map[string][]Suspect

// IndexByPool relies on Cluster API's annotations, because a Node's MachineSet can be lost with its Machine. A Node that has
// registered again has none, and is recognized if it has the name of its Machine.
func IndexByPool(nodes []corev1.Node) PoolIndex {
	index := PoolIndex{}
	for i := range nodes {
		node := &nodes[i]
		isClosed := taints.IsLeftBehind(node)
		machine := node.Annotations[clusterv1.MachineAnnotation]
		wasNeverAdopted := machine == "" && node.Spec.ProviderID == "" // Cluster API cannot delete it with its Machine.
		canBeLeft := isRunning(node) || isClosed || wasNeverAdopted
		if !node.DeletionTimestamp.IsZero() || !canBeLeft {
			continue
		}
		kind := node.Annotations[clusterv1.OwnerKindAnnotation]
		switch {
		case isClosed, machine == "" && kind == "":
			suspect := suspectOf(node, node.Name)
			suspect.machineSet = node.Name[:max(strings.LastIndex(node.Name, "-"), 0)]
			key := ownerKey("MachineSet", suspect.machineSet)
			index[key] = append(index[key], suspect)
		case machine != "":
			suspect := suspectOf(node, machine)
			suspect.keepsWorking = true
			key := ownerKey(kind, node.Annotations[clusterv1.OwnerNameAnnotation])
			index[key] = append(index[key], suspect)
		}
	}
	return index
}

// ownerKey returns the same key for all MachineSets of a MachineDeployment.
func ownerKey(kind, name string) string {
	switch {
	case kind != "MachineSet":
		return kind + "/" + name
	case len(name) == maxSetPrefix+setSuffix:
		return kind + "/" + name[:maxSetPrefix]
	default:
		return kind + "/" + name[:strings.LastIndex(name, "-")+1]
	}
}

// OfMachineDeployment returns the suspects of the named MachineDeployment.
func (index PoolIndex) OfMachineDeployment(name string) []Suspect {
	prefix := name + "-"
	return index["MachineSet/"+prefix[:min(len(prefix), maxSetPrefix)]]
}

// OfMachinePool returns the suspects of the named MachinePool.
func (index PoolIndex) OfMachinePool(name string) []Suspect { return index["MachinePool/"+name] }
