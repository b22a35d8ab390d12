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
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Plan lists the changes that a Node's taints need, and the resulting state of the Node.
type Plan struct {
	// Added, Updated and Removed are the changes to the Node's spec.taints. Updated has the new values.
	Added, Updated, Removed []v1alpha1.NodeTaint
	// Forgotten taints are dropped from the applied-taints annotation because they are neither declared nor on
	// the Node.
	Forgotten []v1alpha1.NodeTaint
	// GivenUp taints are dropped from the applied-taints annotation because another user changed them, their key is
	// reserved, or Cluster API now manages them. They stay on the Node.
	GivenUp []v1alpha1.NodeTaint
	// Adopted lists the taints that an older controller wrote to the applied-taints annotation without a value.
	// The plan adds the declared value to the annotation. These taints are also listed in Unchanged.
	Adopted []v1alpha1.NodeTaint

	// Unchanged and Satisfied list the declared taints that the Node already has. The provider owns the Unchanged
	// taints. Another user or controller set the Satisfied taints, so the provider never removes them.
	Unchanged, Satisfied []v1alpha1.NodeTaint
	// Conflicts lists the taints that cannot be changed. They do not prevent the other declared taints from being
	// applied.
	Conflicts []Conflict
	// Refused lists the declared taints that were ignored because they have a reserved key or duplicate an earlier
	// entry. [Validate] returns the matching error messages.
	Refused []v1alpha1.NodeTaint

	// Taints is the Node's complete new spec.taints. Existing taints keep their order and timeAdded. New taints follow
	// in the declared order.
	//
	// New taints have no timeAdded, as with kubectl. Taint eviction does not use that field: it counts
	// tolerationSeconds from when it first sees the taint (k8s.io/kubernetes v1.36, pkg/controller/tainteviction,
	// handleNodeUpdate).
	Taints []corev1.Taint
	// Owned is the complete new content of the applied-taints annotation, sorted by key and effect.
	Owned []v1alpha1.NodeTaint

	// Late and Since are the complete new contents of the late-taints and taints-since annotations. The write removes an
	// annotation whose list is empty.
	Late, Since []Dated

	// RecordError is set if the applied-taints annotation cannot be parsed. The provider then treats the
	// existing taints as owned by others. The error alone causes no write, so that an administrator can inspect
	// and fix the annotation. The next write for any other reason replaces it.
	RecordError error

	// valueless lists the taints that an older controller wrote to the applied-taints annotation without a
	// value. They are written back without one, so that an unknown value is not mistaken for an empty value
	// later.
	valueless []identity
}

// Options prevent a plan from removing the provider's own temporary taints.
type Options struct {
	// KeepPending prevents the removal of the pending taint, which is normally removed once the
	// Node has all desired taints.
	KeepPending bool
	// KeepClosing prevents the removal of the taint that keeps new Pods off the Node while its Machine is
	// shutting down.
	KeepClosing bool
}

// For computes the changes that give a Node the desired taints. It reads only the Node's taints and annotations
// and does not modify the Node. It accepts any input, including taints that [Validate] rejects.
func For(node *corev1.Node, desired []v1alpha1.NodeTaint) Plan {
	return ForWithOptions(node, desired, Options{})
}

// ForWithOptions computes the changes that give a Node the desired taints, like [For]. The options can
// preserve the temporary taints that keep Pods off the Node during startup and shutdown.
func ForWithOptions(node *corev1.Node, desired []v1alpha1.NodeTaint, options Options) Plan {
	index, record, err := collectFacts(node)
	p := Plan{RecordError: err}
	declared := p.addDeclared(index, desired)

	// Keep the pending taint if any declared taint cannot be applied. Otherwise, Pods that do
	// not tolerate the declared taint could be scheduled on the Node. The automatic hold never costs capacity, so it ends anyway.
	hasConflict := func(t v1alpha1.NodeTaint) bool { return index.lookup(t).matchRule().Conflict != "" }
	staysIncomplete := len(p.Refused) > 0 || slices.ContainsFunc(declared, hasConflict)
	keepPending := options.KeepPending || (staysIncomplete && !IsHeldAutomatically(node))
	for _, facts := range index {
		switch {
		case facts.Pending:
			facts.StillNeeded = keepPending
		case facts.Closing:
			facts.StillNeeded = options.KeepClosing
		}
	}

	p.planRecorded(index, record)
	p.planPresent(index, node.Spec.Taints)
	p.planMissing(index, declared)
	slices.SortFunc(p.Owned, compareIdentity)
	return p
}

// addDeclared adds the desired taints to the index and returns the accepted ones. Duplicates and taints with
// reserved keys are added to p.Refused instead.
func (p *Plan) addDeclared(index factIndex, desired []v1alpha1.NodeTaint) (declared []v1alpha1.NodeTaint) {
	for _, taint := range desired {
		facts := index.lookup(taint)
		if facts.Declared != nil || facts.Reserved != "" {
			p.Refused = append(p.Refused, taint)
			continue
		}
		facts.Declared = &taint.Value
		declared = append(declared, taint)
	}
	return declared
}

// planRecorded decides which entries of the applied-taints annotation to keep, complete with a value, or
// drop. planPresent and planMissing handle the entries of taints that are being added, updated or removed on
// the Node, and of undeclared taints whose value someone else has changed.
// rule.Record is the action on the annotation, and rule.List is the action on spec.taints.
func (p *Plan) planRecorded(index factIndex, record []v1alpha1.NodeTaint) {
	for _, taint := range record {
		facts := index.lookup(taint)
		rule := facts.matchRule()
		switch {
		case rule.Record == Keep:
			p.Owned = append(p.Owned, taint)
			if facts.AppliedUnknown {
				p.valueless = append(p.valueless, identityOf(taint))
			}
		// The entry lacks a value, and the Node already has the declared one.
		case rule.Record == Set && rule.List == Keep:
			taint.Value = *facts.Declared
			p.Adopted = append(p.Adopted, taint)
			p.Owned = append(p.Owned, taint)
		case rule.Record == GiveUp: // The key is reserved, or Cluster API manages the taint.
			p.GivenUp = append(p.GivenUp, taint)
		case rule.Record == Remove && facts.Present == nil:
			p.Forgotten = append(p.Forgotten, taint)
		}
	}
}

// planPresent decides whether to keep, update or remove each taint that is on the Node.
func (p *Plan) planPresent(index factIndex, taints []corev1.Taint) {
	for i := range taints {
		taint := taints[i].DeepCopy()
		present := toNodeTaint(*taint)
		facts := index.lookup(present)
		rule := facts.matchRule()
		switch {
		case rule.Conflict != "":
			p.addConflict(present, facts, rule.Conflict)
		case rule.List == Remove:
			p.Removed = append(p.Removed, present)
			continue
		case rule.List == Set:
			taint.Value = *facts.Declared
			p.Updated = append(p.Updated, toNodeTaint(*taint))
			p.Owned = append(p.Owned, toNodeTaint(*taint))
		case facts.Declared != nil && rule.Owner == Ours:
			p.Unchanged = append(p.Unchanged, present)
		case facts.Declared != nil: // Another user or controller has set the declared value, and keeps owning the taint.
			p.Satisfied = append(p.Satisfied, present)
		}
		p.Taints = append(p.Taints, *taint)
	}
}

// planMissing adds the declared taints that are not on the Node, unless Cluster API manages them.
func (p *Plan) planMissing(index factIndex, declared []v1alpha1.NodeTaint) {
	for _, taint := range declared {
		facts := index.lookup(taint)
		if facts.Present != nil {
			continue
		}

		rule := facts.matchRule()
		if rule.Conflict != "" {
			p.addConflict(taint, facts, rule.Conflict)
			continue
		}

		p.Added = append(p.Added, taint)
		p.Taints = append(p.Taints, corev1.Taint{Key: taint.Key, Value: taint.Value, Effect: corev1.TaintEffect(taint.Effect)})
		p.Owned = append(p.Owned, taint)
	}
}

// addConflict notes a taint that must stay unchanged. If it is no longer declared, the provider also gives up owning it.
func (p *Plan) addConflict(taint v1alpha1.NodeTaint, facts *Facts, reason ConflictReason) {
	c := Conflict{
		Key:            taint.Key,
		Effect:         taint.Effect,
		Reason:         reason,
		Declared:       ptr.Deref(facts.Declared, ""),
		Present:        ptr.Deref(facts.Present, ""),
		Applied:        ptr.Deref(facts.Applied, ""),
		appliedUnknown: facts.AppliedUnknown,
	}

	p.Conflicts = append(p.Conflicts, c)
	if reason == ChangedUndeclared {
		p.GivenUp = append(p.GivenUp, v1alpha1.NodeTaint{Key: c.Key, Value: c.Applied, Effect: c.Effect})
	}
}

// Empty reports whether the plan changes neither the Node's taints nor its applied-taints annotation.
func (p Plan) Empty() bool {
	taintChanges := len(p.Added) + len(p.Updated) + len(p.Removed)
	recordChanges := len(p.Forgotten) + len(p.GivenUp) + len(p.Adopted)
	return taintChanges == 0 && recordChanges == 0
}

// Complete reports whether the Node will have every declared taint, with the declared value, after the plan is
// applied.
func (p Plan) Complete() bool {
	blocksDeclaredTaint := func(c Conflict) bool { return !c.Undeclared() }
	return len(p.Refused) == 0 && !slices.ContainsFunc(p.Conflicts, blocksDeclaredTaint)
}

// Summary describes the plan's changes for an Event or a log line. It returns "" for an empty plan.
func (p Plan) Summary() string {
	changes := []struct {
		verb string
		list []v1alpha1.NodeTaint
	}{
		{"added", p.Added},
		{"updated", p.Updated},
		{"removed", p.Removed},
		{"adopted", p.Adopted},
		{"stopped tracking", p.Forgotten},
		{"gave up ownership of", p.GivenUp},
	}

	var parts []string
	for _, change := range changes {
		if len(change.list) == 0 {
			continue
		}
		parts = append(parts, change.verb+" "+Join(change.list, ", "))
	}
	return strings.Join(parts, "; ")
}

// WriteReason returns the reason label of the Node write metric: the kind of taint change, "several" for
// more than one kind, or "record" if only the applied-taints annotation changed.
func (p Plan) WriteReason() string {
	var kinds []string
	if len(p.Added) > 0 {
		kinds = append(kinds, "added")
	}
	if len(p.Updated) > 0 {
		kinds = append(kinds, "updated")
	}
	if len(p.Removed) > 0 {
		kinds = append(kinds, "removed")
	}

	switch len(kinds) {
	case 0:
		return "record"
	case 1:
		return kinds[0]
	default:
		return "several"
	}
}
