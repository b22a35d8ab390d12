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

package uninstall

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// setting is a value in the spec of another object that works only while the provider runs.
type setting struct {
	value *regexp.Regexp
	// problem follows the name of the object, and ends with the remedy.
	problem string
	// taint is the key, if the setting is a taint.
	taint string
}

// ownExtension matches the handlers of this provider's runtime extension.
var ownExtension = regexp.MustCompile(`^(discover-variables|generate-patches|validate-topology)\.5spot$`)

// taintSetting returns a setting that matches a taint key, also within an argument of the kubelet.
func taintSetting(key, problem string) setting {
	return setting{value: regexp.MustCompile(`(^|[^\w./-])` + regexp.QuoteMeta(key) + `($|[^\w./-])`), problem: problem, taint: key}
}

// problemOf returns the problem of an object that has the setting. If a ClusterClass has a taint only in patches that
// a Cluster must turn on, it names these patches.
func (s setting) problemOf(o client.Object) string {
	class, isClass := o.(*clusterv1.ClusterClass)
	if !isClass || s.taint == "" {
		return s.problem
	}

	var names []string
	rest := class.DeepCopy()
	rest.Spec.Patches = nil
	for _, patch := range class.Spec.Patches {
		alone := &clusterv1.ClusterClass{Spec: clusterv1.ClusterClassSpec{Patches: []clusterv1.ClusterClassPatch{patch}}}
		if patch.EnabledIf != "" && s.isIn(valuesOf(alone)) {
			names = append(names, patch.Name)
		} else {
			rest.Spec.Patches = append(rest.Spec.Patches, patch)
		}
	}
	if s.isIn(valuesOf(rest)) {
		return s.problem
	}

	return fmt.Sprintf("has the taint %s in the patch %s, so new Nodes would stay unschedulable if a Cluster turns it on: remove the taint, or the whole patch",
		s.taint, strings.Join(names, " and in the patch "))
}

func (s setting) isIn(values []string) bool { return slices.ContainsFunc(values, s.value.MatchString) }

func (f *fleet) settings() []setting {
	all := []setting{
		taintSetting(v1alpha1.PendingTaint, "has the taint "+v1alpha1.PendingTaint+", so new Nodes would stay unschedulable: "+
			"remove the taint. If it is in a bootstrap configuration, wait for the rollout, which replaces the Machines"),
		{value: ownExtension, problem: "uses the runtime extension, so Cluster API could not reconcile its Clusters: " +
			"remove that patch, and in the same edit define the variables that its Clusters still set"},
	}

	for _, condition := range machineConditions {
		all = append(all, setting{value: regexp.MustCompile("^" + condition + "$"), problem: "depends on the condition " + condition +
			", so new Machines would not become Ready or be checked: " +
			"remove it from readinessGates, or from the unhealthyMachineConditions of a health check"})
	}

	var keys []string
	for _, gate := range f.gates {
		key := gate.Spec.Taint.Key
		if gate.Spec.DryRun || slices.Contains(keys, key) {
			continue
		}
		keys = append(keys, key)
		all = append(all, taintSetting(key, fmt.Sprintf("has the taint %s of %s, so new Nodes would stay unschedulable: remove the taint", key, describe(gate))))
	}
	return all
}

// findSettings returns a blocker for each setting that needs the provider.
func (p *plan) findSettings() (blockers []string) {
	candidates := slices.Concat(asObjects(p.sortedClusters()), asObjects(p.classes), p.others)
	for _, pool := range p.pools {
		candidates = append(candidates, pool.Object)
	}
	candidates = append(candidates, asObjects(p.sortedMachines())...)

	settings := p.settings()
	for _, o := range candidates {
		if p.givenUp.Has(clusterOf(o)) || isTerminating(o) || !p.affectsNewNodes(o) {
			continue
		}
		values := valuesOf(o)
		for _, s := range settings {
			if !s.isIn(values) {
				continue
			}

			blocker := describe(o) + " " + s.problemOf(o)
			machine := p.machineOwning(o)
			if machine != nil {
				blocker = describe(machine) + " is starting with a taint that only the manager removes: wait until its Node is Ready and has lost that taint. " +
					"If a Ready Node keeps the taint, remove it. If the Node does not become Ready, delete its ScheduledMachine, or the Machine of a pool"
			}
			if !slices.Contains(blockers, blocker) {
				blockers = append(blockers, blocker)
			}
		}
	}
	return blockers
}

// affectsNewNodes reports whether an object can still configure a Node or Machine after the uninstall.
func (p *plan) affectsNewNodes(o client.Object) bool {
	machine := p.machineOwning(o)
	if machine != nil {
		isStarting := !machine.Status.NodeRef.IsDefined() || p.hasHeldNode(machine)
		return isStarting && !isTerminating(machine) && !slices.Contains(p.deletedMachines(), machine)
	}

	_, isSet := o.(*clusterv1.MachineSet)
	if isSet {
		return metav1.GetControllerOf(o) == nil // Otherwise it follows its MachineDeployment.
	}

	_, isScheduled := o.GetLabels()[v1alpha1.ScheduledMachineLabel]
	return !isScheduled // Without a Machine, the object is deleted with its ScheduledMachine.
}

// hasHeldNode reports whether the Node of a Machine still waits for its declared taints.
func (p *plan) hasHeldNode(machine *clusterv1.Machine) bool {
	return slices.ContainsFunc(p.workloads, func(w *workloadCluster) bool {
		return slices.ContainsFunc(w.nodes, func(node *corev1.Node) bool {
			return taints.IsHeld(node) && p.machineOfNode(w.cluster, node) == machine
		})
	})
}

// machineOwning returns the Machine of a bootstrap or infrastructure object, or nil. For a Machine, it returns that Machine.
func (f *fleet) machineOwning(o client.Object) *clusterv1.Machine {
	machine, isMachine := o.(*clusterv1.Machine)
	if isMachine {
		return machine
	}

	for _, owner := range o.GetOwnerReferences() {
		if owner.Kind == "Machine" || owner.Kind == "ScheduledMachine" { // Cluster API adds the Machine as an owner only later.
			return f.machines[client.ObjectKey{Namespace: o.GetNamespace(), Name: owner.Name}]
		}
	}
	return nil
}

// valuesOf returns the strings of an object that can configure a new Node or Machine.
func valuesOf(o client.Object) []string {
	machine, isMachine := o.(*clusterv1.Machine)
	if isMachine {
		return taintKeysOf(machine)
	}

	content, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(o) // The object was decoded from JSON.
	_, isClass := o.(*clusterv1.ClusterClass)
	if isClass {
		unstructured.RemoveNestedField(content, "spec", "variables") // Their descriptions name taints.
	}
	return stringsIn(content["spec"])
}

// taintKeysOf returns the keys of the taints that Cluster API gives the Node of a Machine. A held Node still waits for its
// declared taints after a user has removed the pending taint from the pool, and thereby from the Machine.
func taintKeysOf(machine *clusterv1.Machine) []string {
	keys := lists.Map(machine.Spec.Taints, func(taint clusterv1.MachineTaint) string { return taint.Key })
	if conditions.IsTrue(machine, v1alpha1.NodeHeldCondition) {
		keys = append(keys, v1alpha1.PendingTaint)
	}
	return keys
}

// stringsIn returns all strings in a JSON value.
func stringsIn(value any) (all []string) {
	switch value := value.(type) {
	case string:
		return []string{value}
	case map[string]any:
		return stringsIn(slices.Collect(maps.Values(value)))
	case []any:
		for _, item := range value {
			all = append(all, stringsIn(item)...)
		}
	}
	return all
}

// findVariables returns a blocker for each ClusterClass variable that the user must change.
func (p *plan) findVariables() (blockers []string) {
	classes := byKey(p.classes)
	for _, cluster := range p.sortedClusters() {
		class := classes[cluster.GetClassKey()]
		if class != nil && hasScheduleVariable(cluster) && enforcesSchedule(class) {
			blockers = append(blockers, describe(class)+" requires the variable schedule or has a default for it, so it cannot be removed from Clusters: "+
				"make it optional, and remove the default")
		}
		if p.givenUp.Has(clusterOf(cluster)) || isTerminating(cluster) {
			continue
		}
		if hasVariable(cluster, isHold) {
			blockers = append(blockers, describe(cluster)+" sets the variable holdUntilTainted, so new Nodes would stay unschedulable: "+
				"remove the variable, and wait for the rollout, which replaces the Machines")
		}
		if hasVariable(cluster, isNodeTaints) && !appliesNodeTaints(class) {
			blockers = append(blockers, describe(cluster)+" sets the variable nodeTaints, so new Nodes would lack these taints: "+
				"set them another way if you need them, and remove the variable and its default in the ClusterClass")
		}
	}
	return blockers
}
