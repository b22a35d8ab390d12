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

package taints

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Facts are what is known of a taint. A value is nil where there is none.
type Facts struct {
	// Declared is the value that it is to have. A reserved key has none.
	Declared *string
	// Present is its value on the Node, and Applied the one in our record there.
	Present, Applied *string
	// Claimed: it is in Cluster API's record.
	Claimed bool
	// Reserved is whose key it has; nobody's, for one that users may declare.
	Reserved Owner
	// Closing: it is what keeps Pods off the Node of a Machine that shuts down.
	Closing bool
	// Pending is true for the pending taint, which keeps Pods off a new Node until its declared taints are applied.
	Pending bool
	// StillNeeded is true for a closing or pending taint that must stay on the Node for now.
	StillNeeded bool
	// AppliedUnknown is true if the ownership annotation lists the taint without a value. Applied is "" in that case.
	AppliedUnknown bool
}

// Change is what becomes of a taint on its Node, or of its entry in our record.
type Change string

// The changes, as docs/node-taints.md has them.
const (
	Keep   Change = "–"
	Set    Change = "set as declared"
	Remove Change = "removed"
	// GiveUp takes out of the record what cannot have been applied by us.
	GiveUp Change = "given up"
)

// Owner says whose a taint is, for people.
type Owner string

// The owners of taints.
const (
	// Ours are the taints that we applied and that nobody has changed since, and our own keys.
	Ours Owner = "5-Spot"
	// Admin owns what nobody else does: a person, or a program that we do not know.
	Admin Owner = "admin"
	// ClusterAPI owns its own keys and what it keeps for the Machine's spec.taints.
	ClusterAPI Owner = "Cluster API"
	// Aether owns its startup taint.
	Aether Owner = "Aether"
	// System is Kubernetes itself, its cloud providers included.
	System Owner = "system"
)

// Rule says what becomes of some taints, and whose they are.
type Rule struct {
	// Name and When, which says Fits in words, are for docs/node-taints.md.
	Name, When   string
	List, Record Change
	// Conflict is empty where nothing keeps a taint from being as it was asked for.
	Conflict ConflictReason
	// Owner is empty where the key says whose it is.
	Owner Owner
	Fits  func(Facts) bool
}

// Rules say who owns a taint: the first that fits does.
var Rules = []Rule{
	{"ClaimedByMachine", "Cluster API's and declared, but not on the Node: Cluster API adds it, or claims it no more", Keep, GiveUp, ClaimedByMachine, ClusterAPI,
		func(f Facts) bool { return f.Claimed && f.Declared != nil && f.Present == nil }},
	{"HeldByMachine", "Cluster API's, and declared with another value", Keep, GiveUp, HeldByMachine, ClusterAPI,
		func(f Facts) bool { return f.Claimed && f.Declared != nil && !ptr.Equal(f.Declared, f.Present) }},
	{"OfMachine", "Cluster API's", Keep, GiveUp, "", ClusterAPI,
		func(f Facts) bool { return f.Claimed }},
	{"StillNeeded", "The taint is the pending taint and a declared taint cannot be applied yet, or it is the closing taint and the Machine is shutting down.", Keep, GiveUp, "", Ours,
		func(f Facts) bool { return f.StillNeeded }},
	{"Released", "The taint is the pending taint of `holdUntilTainted`, and the Node has every declared taint after this write.", Remove, GiveUp, "", Ours,
		func(f Facts) bool { return f.Pending }},
	{"Reopened", "`5spot.finos.org/closing`, of a Machine that is to stay", Remove, GiveUp, "", Ours,
		func(f Facts) bool { return f.Closing }},
	// A kubelet can write our record but not the taints of its own Node (admission plugin
	// NodeRestriction), and must not be able to have us do it.
	{"ReservedKey", "of a reserved key", Keep, GiveUp, "", "",
		func(f Facts) bool { return f.Reserved != "" }},
	{"Missing", "declared, and not on the Node", Set, Set, "", Ours,
		func(f Facts) bool { return f.Declared != nil && f.Present == nil }},
	{"Adopted", "The Node has the taint with the declared value, and the ownership annotation lists the taint without a value.", Keep, Set, "", Ours,
		func(f Facts) bool {
			return f.AppliedUnknown && ptr.Deref(f.Declared, "") != "" && ptr.Equal(f.Declared, f.Present)
		}},
	// Whatever value is recorded: where the spec has given way to somebody else's, the record keeps
	// the old one, so that the taint will not be removed as ours.
	{"InPlace", "declared as it is on the Node, and recorded", Keep, Keep, "", Ours,
		func(f Facts) bool { return f.Declared != nil && ptr.Equal(f.Declared, f.Present) && f.Applied != nil }},
	{"Satisfied", "declared as it is on the Node, and not recorded", Keep, Keep, "", Admin,
		func(f Facts) bool { return f.Declared != nil && ptr.Equal(f.Declared, f.Present) }},
	{"Outdated", "declared anew, and on the Node as we applied it", Set, Set, "", Ours,
		func(f Facts) bool { return f.Declared != nil && ptr.Equal(f.Applied, f.Present) }},
	{"ChangedByOther", "declared, and changed by somebody since we applied it", Keep, Keep, ChangedByOther, Admin,
		func(f Facts) bool { return f.Declared != nil && f.Applied != nil }},
	{"HeldByOther", "declared, and set to another value by somebody else", Keep, Keep, HeldByOther, Admin,
		func(f Facts) bool { return f.Declared != nil }},
	{"Undeclared", "declared no more, and on the Node as we applied it", Remove, Remove, "", Ours,
		func(f Facts) bool { return f.Applied != nil && ptr.Equal(f.Applied, f.Present) }},
	{"ChangedUndeclared", "declared no more, and changed by somebody since we applied it", Keep, Remove, ChangedUndeclared, Admin,
		func(f Facts) bool { return f.Applied != nil && f.Present != nil }},
	{"Gone", "declared no more, and not on the Node", Keep, Remove, "", Ours,
		func(f Facts) bool { return f.Applied != nil }},
	{"NotOurs", "none of these", Keep, Keep, "", Admin,
		func(Facts) bool { return true }},
}

func (f *Facts) matchRule() Rule {
	return Rules[slices.IndexFunc(Rules, func(r Rule) bool { return r.Fits(*f) })]
}

// known are the facts of all taints, by key and effect.
type factIndex map[identity]*Facts

func (index factIndex) lookup(t v1alpha1.NodeTaint) *Facts {
	id := identityOf(t)
	if index[id] == nil {
		index[id] = &Facts{Reserved: reservedOwner(t.Key), Closing: t.Key == v1alpha1.ClosingTaint, Pending: t.Key == v1alpha1.PendingTaint}
	}
	return index[id]
}

// factsOf are those that a Node tells of its taints, with our record there. Nothing is ours where
// that cannot be read.
func collectFacts(node *corev1.Node) (index factIndex, record []v1alpha1.NodeTaint, err error) {
	record, valueless, err := decodeRecord(node.Annotations[v1alpha1.AppliedTaintsAnnotation])
	index = factIndex{}
	for _, taint := range record {
		facts := index.lookup(taint)
		facts.Applied, facts.AppliedUnknown = &taint.Value, valueless.Has(identityOf(taint))
	}
	for _, taint := range node.Spec.Taints {
		index.lookup(toNodeTaint(taint)).Present = &taint.Value
	}
	for entry := range strings.SplitSeq(node.Annotations[MachineTaintsAnnotation], ",") {
		if key, effect, found := strings.Cut(entry, ":"); found {
			index.lookup(v1alpha1.NodeTaint{Key: key, Effect: v1alpha1.TaintEffect(effect)}).Claimed = true
		}
	}
	return index, record, err
}

// MachineTaintsAnnotation is where Cluster API records the taints that it keeps on
// a Node for Machine.spec.taints: key:effect, separated by commas. It is
// clusterv1.TaintsFromMachineAnnotation, written by propagateMachineTaintsToNode in
// core/reconcilers/machine (feature gate MachineTaintPropagation). It sets their values
// and adds and removes them as the Machine says; were we to do the same the two would
// undo each other's writes for ever.
const MachineTaintsAnnotation = "cluster.x-k8s.io/taints-from-machine"

// Owned is a taint on a Node.
type Owned struct {
	v1alpha1.NodeTaint
	Owner Owner
}

// Owners says whose each taint of a Node is, in their order there, whatever is declared.
func Owners(node *corev1.Node) []Owned {
	index, _, _ := collectFacts(node)
	all := make([]Owned, 0, len(node.Spec.Taints))
	for _, taint := range node.Spec.Taints {
		present := toNodeTaint(taint)
		f := index.lookup(present)
		all = append(all, Owned{NodeTaint: present, Owner: cmp.Or(f.matchRule().Owner, f.Reserved)})
	}
	return all
}
