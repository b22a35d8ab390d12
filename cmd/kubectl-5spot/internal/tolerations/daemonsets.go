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

package tolerations

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	capilabels "sigs.k8s.io/cluster-api/util/labels"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// DaemonSet is a DaemonSet that selects a Node, but does not tolerate one of its declared taints.
type DaemonSet struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Tolerations holds the missing tolerations. It includes those for the lasting taints that Cluster API copies from the
	// Machine, because the others would not suffice.
	Tolerations []corev1.Toleration `json:"tolerations"`
	// MustComeFirst is true if the DaemonSet tolerates a taint only for a time. Only the first matching toleration counts.
	MustComeFirst bool `json:"mustComeFirst,omitempty"`
	// UnknownLabels holds the keys of the labels that decide whether the DaemonSet selects a Node that does not exist yet.
	UnknownLabels []string `json:"unknownLabels,omitempty"`
}

func (t Target) findDaemonSets(all []appsv1.DaemonSet) (found []DaemonSet) {
	node := t.expectedNode()
	declared := blocking(t.Declared)
	merged, _ := taints.Merge(t.Declared, lastingTaints(t.MachineTaints))
	declaredAndCopied := blocking(merged)
	for i := range all {
		ds := &all[i]
		var unknownLabels []string
		selectsNode := gate.WouldRunWithTaints(ds, node, nil)
		if !selectsNode && t.Node == nil {
			ds, unknownLabels = withoutUnknownLabels(ds, node)
			selectsNode = gate.WouldRunWithTaints(ds, node, nil)
		}

		isKeptOff := func(taint corev1.Taint) bool { return !gate.WouldRunWithTaints(ds, node, []corev1.Taint{taint}) }
		isAffected := func(taint corev1.Taint) bool {
			return isKeptOff(taint) || secondsUntilDeletion(ds.Spec.Template.Spec.Tolerations, taint) != nil
		}
		if !selectsNode || !slices.ContainsFunc(declared, isAffected) {
			continue
		}

		blocked := DaemonSet{Namespace: ds.Namespace, Name: ds.Name, UnknownLabels: unknownLabels}
		for _, taint := range declaredAndCopied {
			if isAffected(taint) {
				blocked.Tolerations = append(blocked.Tolerations, corev1.Toleration{Key: taint.Key, Operator: corev1.TolerationOpExists, Effect: taint.Effect})
				blocked.MustComeFirst = blocked.MustComeFirst || !isKeptOff(taint)
			}
		}
		found = append(found, blocked)
	}
	return found
}

// expectedNode returns the Node with the labels that it will have. It assumes that a new Node runs Linux, because most
// DaemonSets select that label.
func (t Target) expectedNode() *corev1.Node {
	current := metav1.ObjectMeta{Labels: map[string]string{corev1.LabelOSStable: string(corev1.Linux)}}
	if t.Node != nil {
		current = t.Node.ObjectMeta
	}

	current.Labels = util.MergeMap(capilabels.GetManagedLabels(t.MachineLabels), current.Labels)
	return &corev1.Node{ObjectMeta: current}
}

// lastingTaints returns the taints of a Machine that Cluster API keeps on its Node.
func lastingTaints(ofMachine []clusterv1.MachineTaint) []v1alpha1.NodeTaint {
	isAddedOnce := func(t clusterv1.MachineTaint) bool { return t.Propagation != clusterv1.MachineTaintPropagationAlways }
	return templates.LabelsAndTaints{Taints: slices.DeleteFunc(slices.Clone(ofMachine), isAddedOnce)}.NodeTaints()
}

// withoutUnknownLabels returns a copy of a DaemonSet that has no requirements for the labels that a new Node may still
// get, and the keys of these labels. If Cluster API would copy a label, a Node gets it only from its Machine.
func withoutUnknownLabels(ds *appsv1.DaemonSet, node *corev1.Node) (*appsv1.DaemonSet, []string) {
	isUnknown := func(key string) bool {
		_, isSet := node.Labels[key]
		return !isSet && len(capilabels.GetManagedLabels(map[string]string{key: ""})) == 0
	}

	ds = ds.DeepCopy()
	pod := &ds.Spec.Template.Spec
	unknown := sets.New[string]()
	for key := range pod.NodeSelector {
		if isUnknown(key) {
			unknown.Insert(key)
			delete(pod.NodeSelector, key)
		}
	}

	for _, term := range gate.RequiredTerms(pod) {
		for i, requirement := range term.MatchExpressions {
			if isUnknown(requirement.Key) {
				unknown.Insert(requirement.Key)
				// The Node meets this requirement. Removing it could leave an empty term, which matches no Node.
				term.MatchExpressions[i] = corev1.NodeSelectorRequirement{Key: requirement.Key, Operator: corev1.NodeSelectorOpDoesNotExist}
			}
		}
	}
	return ds, sets.List(unknown)
}
