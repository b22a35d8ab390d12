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

package aetherinstallation

import (
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// placementChanged reports whether two DaemonSets differ in the fields that select Nodes.
// It returns false if either is nil.
func placementChanged(current, next *appsv1.DaemonSet) bool {
	placement := func(ds *appsv1.DaemonSet) corev1.PodSpec {
		pod := &ds.Spec.Template.Spec
		return corev1.PodSpec{NodeName: pod.NodeName, NodeSelector: pod.NodeSelector, Affinity: pod.Affinity, Tolerations: pod.Tolerations}
	}
	return current != nil && next != nil && !equality.Semantic.DeepEqual(placement(current), placement(next))
}

// isExcluded reports whether the DaemonSet does not target a Node. Temporary taints and Nodes that are
// being deleted are ignored.
func isExcluded(ds *appsv1.DaemonSet, node *corev1.Node) bool {
	return node.DeletionTimestamp.IsZero() && !gate.ShouldRunAgent(ds, gate.WithoutTemporaryTaints(node))
}

// nodesLosingAgent returns the Nodes that have an agent now and that the next DaemonSet excludes.
// Agents that never started do not count, so that users can exclude Nodes that cannot run one.
func nodesLosingAgent(next *appsv1.DaemonSet, nodes []corev1.Node, agents []corev1.Pod) []string {
	started := nodesWithPod(agents, installerStarted)
	return nodeNames(nodes, func(node *corev1.Node) bool { return started.Has(node.Name) && isExcluded(next, node) })
}

// withUninstallPlacement returns a copy of the uninstall DaemonSet that tolerates all taints, so that no
// taint prevents the removal of the CNI plugin. If a Node is known to have the plugin but no longer
// matches the DaemonSet's selectors, it is added to the node affinity by name.
func withUninstallPlacement(ds *unstructured.Unstructured, snapshot *nodeSnapshot) (*unstructured.Unstructured, error) {
	ds = ds.DeepCopy()
	if err := tolerateAllTaints(ds); err != nil {
		return nil, err
	}

	typed := asTyped[appsv1.DaemonSet](ds)
	excluded := nodeNames(snapshot.nodes, func(node *corev1.Node) bool { return snapshot.hasPlugin(node) && isExcluded(typed, node) })
	extendSourceHash(ds, hashNames(excluded))
	if len(excluded) == 0 {
		return ds, nil
	}
	return ds, replaceNodeSelection(ds, requireNodes(append(selectionTerms(&typed.Spec.Template.Spec), termsForNodeNames(excluded)...)))
}

// selectionTerms converts a Pod's nodeName, nodeSelector and required node affinity to a single list of
// node selector terms, to which alternatives can be appended.
func selectionTerms(pod *corev1.PodSpec) []corev1.NodeSelectorTerm {
	if pod.NodeName != "" {
		return termsForNodeNames([]string{pod.NodeName})
	}

	terms := []corev1.NodeSelectorTerm{{}}
	if a := pod.Affinity; a != nil && a.NodeAffinity != nil && a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution != nil {
		terms = a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.DeepCopy().NodeSelectorTerms
	}

	for i := range terms {
		for _, key := range slices.Sorted(maps.Keys(pod.NodeSelector)) {
			terms[i].MatchExpressions = append(terms[i].MatchExpressions,
				corev1.NodeSelectorRequirement{Key: key, Operator: corev1.NodeSelectorOpIn, Values: []string{pod.NodeSelector[key]}})
		}
	}
	return terms
}

// termsForNodeNames returns one node selector term per Node, because matchFields accepts only one value.
func termsForNodeNames(names []string) []corev1.NodeSelectorTerm {
	terms := make([]corev1.NodeSelectorTerm, len(names))
	for i, name := range names {
		terms[i].MatchFields = []corev1.NodeSelectorRequirement{{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{name}}}
	}
	return terms
}

func requireNodes(terms []corev1.NodeSelectorTerm) *corev1.Affinity {
	return &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: terms}}}
}

// replaceNodeSelection sets the affinity of a workload's Pods and removes their nodeName and nodeSelector.
func replaceNodeSelection(workload *unstructured.Unstructured, affinity *corev1.Affinity) error {
	value, err := runtime.DefaultUnstructuredConverter.ToUnstructured(affinity)
	if err != nil {
		return err
	}
	unstructured.RemoveNestedField(workload.Object, podSpecPath("nodeName")...)
	unstructured.RemoveNestedField(workload.Object, podSpecPath("nodeSelector")...)
	return unstructured.SetNestedMap(workload.Object, value, podSpecPath("affinity")...)
}

func tolerateAllTaints(workload *unstructured.Unstructured) error {
	all := []any{map[string]any{"operator": string(corev1.TolerationOpExists)}}
	return unstructured.SetNestedSlice(workload.Object, all, podSpecPath("tolerations")...)
}
