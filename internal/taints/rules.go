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

// Facts holds the inputs from which [Rules] decide how to handle one taint.
type Facts struct {
	// Declared is the desired value. It is nil if the taint is not declared or its key is reserved.
	Declared *string
	// Present is the taint's value on the Node, and Applied is its value in the applied-taints annotation. Each
	// is nil if the taint is not listed there.
	Present, Applied *string
	// Claimed is true if Cluster API manages the taint, according to [MachineTaintsAnnotation].
	Claimed bool
	// Reserved is the component for which the key is reserved. It is empty if users may declare the key.
	Reserved Owner
	// Closing is true for the taint that keeps new Pods off the Node of a Machine that is shutting down.
	Closing bool
	// Pending is true for the startup taint that keeps Pods off a new Node until its declared taints are
	// applied.
	Pending bool
	// StillNeeded is true if this is the provider's temporary startup or shutdown taint, and Pods must still be
	// kept off the Node.
	StillNeeded bool
	// AppliedUnknown is true if the applied-taints annotation lists the taint without a value. Applied is "" in
	// that case.
	AppliedUnknown bool
}

// Change is the action that a rule takes on a Node's taint, or on the taint's entry in the applied-taints
// annotation.
type Change string

// Actions of a [Rule]. The values appear in the generated table in docs/reference/taint-ownership.md.
const (
	Keep   Change = "unchanged"
	Set    Change = "set as declared"
	Remove Change = "removed"
	// GiveUp removes a taint from the Node's applied-taints annotation, if it is listed there. It is used for
	// taints that have a reserved key or are managed by Cluster API.
	GiveUp Change = "removed if listed"
)

// Owner is the display name of the user or component that owns a taint.
type Owner string

// The owners of taints.
const (
	// Ours is this provider. It owns the taints that it applied, unless they were changed since, and the taints with
	// its own reserved keys.
	Ours Owner = "5-Spot"
	// Admin is a user or an unknown controller. It owns every taint that has no other owner.
	Admin Owner = "admin"
	// ClusterAPI owns the taints with its reserved prefix and the taints that it propagates from Machine.spec.taints.
	ClusterAPI Owner = "Cluster API"
	// Aether is the Aether add-on. It owns the taints with the aether.io prefix.
	Aether Owner = "Aether"
	// System is Kubernetes itself, including its cloud providers.
	System Owner = "system"
)

// Rule defines the owner of the taints that match it, and the action to take on them.
type Rule struct {
	// Name identifies the rule, and When describes in words which taints it matches. Both appear in the
	// generated table in docs/reference/taint-ownership.md.
	Name, When string
	// List is the action on the Node's spec.taints, and Record is the action on the applied-taints annotation.
	List, Record Change
	// Conflict is the conflict to report for a matching taint. It is empty if there is no conflict.
	Conflict ConflictReason
	// Owner is the owner of a matching taint. If it is empty, the key's reserved prefix determines the owner.
	Owner Owner
	// Fits reports whether the rule matches a taint.
	Fits func(Facts) bool
}

// Rules determine who owns a taint and how it is handled. The first matching rule applies.
var Rules = []Rule{
	{
		Name:     "ClaimedByMachine",
		When:     "The taint is declared and Cluster API manages it, but it is not on the Node. Cluster API will add it or stop managing it.",
		List:     Keep,
		Record:   GiveUp,
		Conflict: ClaimedByMachine,
		Owner:    ClusterAPI,
		Fits:     func(f Facts) bool { return f.Claimed && f.Declared != nil && f.Present == nil },
	},
	{
		Name:     "HeldByMachine",
		When:     "Cluster API manages the taint, and it is declared with a different value.",
		List:     Keep,
		Record:   GiveUp,
		Conflict: HeldByMachine,
		Owner:    ClusterAPI,
		Fits:     func(f Facts) bool { return f.Claimed && f.Declared != nil && !ptr.Equal(f.Declared, f.Present) },
	},
	{
		Name:   "OfMachine",
		When:   "Cluster API manages the taint.",
		List:   Keep,
		Record: GiveUp,
		Owner:  ClusterAPI,
		Fits:   func(f Facts) bool { return f.Claimed },
	},
	{
		Name:   "StillNeeded",
		When:   "The taint still has to keep new Pods off the Node. This applies to the pending taint while a declared taint cannot be applied, the pool's taints are incomplete, or a NodeGate or a shutdown has yet to add its taint. It applies to `5spot.finos.org/closing` while the Machine is shutting down.",
		List:   Keep,
		Record: GiveUp,
		Owner:  Ours,
		Fits:   func(f Facts) bool { return f.StillNeeded },
	},
	{
		Name:   "Released",
		When:   "The taint is the pending taint, and the Node has every declared taint after this write.",
		List:   Remove,
		Record: GiveUp,
		Owner:  Ours,
		Fits:   func(f Facts) bool { return f.Pending },
	},
	{
		Name:   "Reopened",
		When:   "The taint is `5spot.finos.org/closing`, and the Machine is not shutting down.",
		List:   Remove,
		Record: GiveUp,
		Owner:  Ours,
		Fits:   func(f Facts) bool { return f.Closing },
	},
	// The NodeRestriction admission plugin lets a kubelet edit its Node's annotations but not its taints. A
	// forged applied-taints annotation must not make the provider remove a reserved taint on the kubelet's
	// behalf.
	{
		Name:   "ReservedKey",
		When:   "The taint has a reserved key.",
		List:   Keep,
		Record: GiveUp,
		Fits:   func(f Facts) bool { return f.Reserved != "" },
	},
	{
		Name:   "Missing",
		When:   "The taint is declared but is not on the Node.",
		List:   Set,
		Record: Set,
		Owner:  Ours,
		Fits:   func(f Facts) bool { return f.Declared != nil && f.Present == nil },
	},
	{
		Name:   "Adopted",
		When:   "The Node has the taint with the declared value, and the ownership annotation lists the taint without a value.",
		List:   Keep,
		Record: Set,
		Owner:  Ours,
		Fits: func(f Facts) bool {
			return f.AppliedUnknown && ptr.Deref(f.Declared, "") != "" && ptr.Equal(f.Declared, f.Present)
		},
	},
	// Do not update the value in the applied-taints annotation here. If the spec was changed to match a value
	// that another user set, recording that value would let the provider remove that user's taint later.
	{
		Name:   "InPlace",
		When:   "The Node has the taint with the declared value, and the ownership annotation lists it.",
		List:   Keep,
		Record: Keep,
		Owner:  Ours,
		Fits:   func(f Facts) bool { return f.Declared != nil && ptr.Equal(f.Declared, f.Present) && f.Applied != nil },
	},
	{
		Name:   "Satisfied",
		When:   "The Node has the taint with the declared value, but the ownership annotation does not list it.",
		List:   Keep,
		Record: Keep,
		Owner:  Admin,
		Fits:   func(f Facts) bool { return f.Declared != nil && ptr.Equal(f.Declared, f.Present) },
	},
	{
		Name:   "Outdated",
		When:   "The declared value has changed, and the Node still has the value that the provider applied.",
		List:   Set,
		Record: Set,
		Owner:  Ours,
		Fits:   func(f Facts) bool { return f.Declared != nil && ptr.Equal(f.Applied, f.Present) },
	},
	{
		Name:     "ChangedByOther",
		When:     "The taint is declared, but another user or controller changed its value after the provider applied it.",
		List:     Keep,
		Record:   Keep,
		Conflict: ChangedByOther,
		Owner:    Admin,
		Fits:     func(f Facts) bool { return f.Declared != nil && f.Applied != nil },
	},
	{
		Name:     "HeldByOther",
		When:     "The taint is declared, but another user or controller had already set it with a different value.",
		List:     Keep,
		Record:   Keep,
		Conflict: HeldByOther,
		Owner:    Admin,
		Fits:     func(f Facts) bool { return f.Declared != nil },
	},
	{
		Name:   "Undeclared",
		When:   "The taint is no longer declared, and the Node still has the value that the provider applied.",
		List:   Remove,
		Record: Remove,
		Owner:  Ours,
		Fits:   func(f Facts) bool { return f.Applied != nil && ptr.Equal(f.Applied, f.Present) },
	},
	{
		Name:     "ChangedUndeclared",
		When:     "The taint is no longer declared, and another user or controller changed its value after the provider applied it.",
		List:     Keep,
		Record:   Remove,
		Conflict: ChangedUndeclared,
		Owner:    Admin,
		Fits:     func(f Facts) bool { return f.Applied != nil && f.Present != nil },
	},
	{
		Name:   "Gone",
		When:   "The taint is in the ownership annotation, but is neither declared nor on the Node.",
		List:   Keep,
		Record: Remove,
		Owner:  Ours,
		Fits:   func(f Facts) bool { return f.Applied != nil },
	},
	{
		Name:   "NotOurs",
		When:   "No other rule matches the taint.",
		List:   Keep,
		Record: Keep,
		Owner:  Admin,
		Fits:   func(Facts) bool { return true },
	},
}

// matchRule returns the first rule that fits. The last rule fits every taint.
func (f *Facts) matchRule() Rule {
	return Rules[slices.IndexFunc(Rules, func(r Rule) bool { return r.Fits(*f) })]
}

// factIndex maps the key and effect of each taint to its Facts.
type factIndex map[identity]*Facts

// lookup returns the facts about a taint for reading or changing. It adds a taint that is not in the index yet.
func (index factIndex) lookup(t v1alpha1.NodeTaint) *Facts {
	id := identityOf(t)
	if index[id] == nil {
		index[id] = &Facts{
			Reserved: reservedOwner(t.Key),
			Closing:  t.Key == v1alpha1.ClosingTaint,
			Pending:  t.Key == v1alpha1.PendingTaint,
		}
	}
	return index[id]
}

// collectFacts indexes the taints in a Node's spec and annotations, and returns the parsed applied-taints
// annotation. If the annotation cannot be parsed, it returns the error together with an index in which no
// taint is recorded.
func collectFacts(node *corev1.Node) (index factIndex, record []v1alpha1.NodeTaint, err error) {
	record, valueless, err := decodeRecord(node.Annotations[v1alpha1.AppliedTaintsAnnotation])
	index = factIndex{}
	for _, taint := range record {
		facts := index.lookup(taint)
		facts.Applied = &taint.Value
		facts.AppliedUnknown = valueless.Has(identityOf(taint))
	}

	for _, taint := range node.Spec.Taints {
		index.lookup(toNodeTaint(taint)).Present = &taint.Value
	}

	for entry := range strings.SplitSeq(node.Annotations[MachineTaintsAnnotation], ",") {
		key, effect, found := strings.Cut(entry, ":")
		if found {
			index.lookup(v1alpha1.NodeTaint{Key: key, Effect: v1alpha1.TaintEffect(effect)}).Claimed = true
		}
	}
	return index, record, err
}

// MachineTaintsAnnotation is the Node annotation in which Cluster API lists the taints that it propagates from
// Machine.spec.taints, as comma-separated key:effect pairs. The provider never changes these taints, because the
// two controllers would undo each other's writes forever.
//
// It equals clusterv1.TaintsFromMachineAnnotation, which propagateMachineTaintsToNode in Cluster API's
// core/reconcilers/machine writes (feature gate MachineTaintPropagation).
const MachineTaintsAnnotation = "cluster.x-k8s.io/taints-from-machine"

// Owned is a taint on a Node, together with its owner.
type Owned struct {
	v1alpha1.NodeTaint
	Owner Owner
}

// Owners returns the taints of a Node, in order, with the owner of each. The result does not depend on the
// declared taints.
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
