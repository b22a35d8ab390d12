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
	"slices"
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
// registered again has none. It is recognized if it has the name of its Machine, or if hosts remembers its name.
func IndexByPool(nodes []corev1.Node, hosts Hosts) PoolIndex {
	index := PoolIndex{}
	for i := range nodes {
		node := &nodes[i]
		hosts.remember(node)
		if !node.DeletionTimestamp.IsZero() {
			continue
		}
		machine := node.Annotations[clusterv1.MachineAnnotation]
		switch {
		case taints.IsLeftBehind(node) || (machine == "" && node.Annotations[clusterv1.OwnerKindAnnotation] == ""):
			index.addByName(node, hosts)
		case machine != "":
			index.addByAnnotation(node, machine)
		}
	}
	return index
}

func (index PoolIndex) add(pool string, suspect Suspect) { index[pool] = append(index[pool], suspect) }

func poolSuspectOf(node *corev1.Node, machine string) Suspect {
	return Suspect{Name: node.Name, Machine: machine, isOfPool: true}.withStateOf(node)
}

func (index PoolIndex) addByAnnotation(node *corev1.Node, machine string) {
	suspect := poolSuspectOf(node, machine)
	suspect.isAnnotatedWithPool = true
	if node.Annotations[clusterv1.OwnerKindAnnotation] == "MachineSet" {
		suspect.machineSet = node.Annotations[clusterv1.OwnerNameAnnotation]
		suspect.hasMachineName = suspect.machineSet != ""
	}
	index.add(annotatedPool(node), suspect)
}

func (index PoolIndex) addByName(node *corev1.Node, hosts Hosts) {
	pool := hosts.lastPoolOf(node)
	if pool != "" {
		suspect := poolSuspectOf(node, "")
		suspect.mayBeReused = true
		index.add(pool, suspect)
		return
	}
	for _, machine := range machineNamesIn(node.Name) {
		suspect := poolSuspectOf(node, machine)
		suspect.machineSet = machineSetOf(machine)
		suspect.hasMachineName = true
		index.add(ownerKey("MachineSet", suspect.machineSet), suspect)
	}
}

// machineNamesIn returns the starts of a Node's name that can be the name of a MachineSet's Machine. There can be several,
// because both that name and the domain after it can have dots and hyphens.
func machineNamesIn(node string) (names []string) {
	labels := strings.Split(node, ".")
	for i, label := range labels {
		if strings.Contains(label, "-") {
			names = append(names, strings.Join(labels[:i+1], "."))
		}
	}
	return names
}

// machineSetOf takes a result of machineNamesIn.
func machineSetOf(machine string) string { return machine[:strings.LastIndex(machine, "-")] }

// isNamedAfterMachineSet reports whether the name of a Node leads to the MachineSet in its annotation.
func isNamedAfterMachineSet(node *corev1.Node) bool {
	owner := node.Annotations[clusterv1.OwnerNameAnnotation]
	return slices.ContainsFunc(machineNamesIn(node.Name), func(machine string) bool { return machineSetOf(machine) == owner })
}

func annotatedPool(node *corev1.Node) string {
	return ownerKey(node.Annotations[clusterv1.OwnerKindAnnotation], node.Annotations[clusterv1.OwnerNameAnnotation])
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

// deploymentKey returns the ownerKey of the MachineSets of a MachineDeployment.
func deploymentKey(name string) string {
	prefix := name + "-"
	return "MachineSet/" + prefix[:min(len(prefix), maxSetPrefix)]
}

// OfMachineDeployment returns the suspects of the named MachineDeployment.
func (index PoolIndex) OfMachineDeployment(name string) []Suspect { return index[deploymentKey(name)] }

// OfMachinePool returns the suspects of the named MachinePool.
func (index PoolIndex) OfMachinePool(name string) []Suspect { return index["MachinePool/"+name] }
