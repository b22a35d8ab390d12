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

package situation

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Taint describes the state of one taint that is declared, or that this provider applied earlier.
type Taint struct {
	Text string `json:"text"`
	// Conflict is true if the taint is declared but cannot be applied, because another user or controller owns it.
	Conflict bool `json:"conflict"`
}

// Taints describes what the controller will do with each declared or previously applied taint, given the current
// state of the Node. Conflicts are listed first.
func Taints(node *corev1.Node, declared Declaration) []Taint {
	return describeTaints(node, declared, false)
}

// describeTaints implements [Taints]. If frozen is true, the controller is not updating the Node, so an
// absent taint, for example, is described as "is missing" instead of "will be added".
func describeTaints(node *corev1.Node, declared Declaration, frozen bool) []Taint {
	plan := taints.For(node, taints.WithoutStartupKeys(declared.Taints))
	var result []Taint
	if plan.RecordError != nil {
		result = append(result, Taint{Text: fmt.Sprintf("The Node's taint ownership annotation is invalid. 5-Spot owns no taints until you fix the annotation or the next taint change replaces it: %v.", plan.RecordError)})
	}

	for _, c := range slices.Concat(plan.Conflicts, declared.clashes) {
		switch {
		case c.Undeclared():
			result = append(result, Taint{Text: c.String() + "."})
		case c.EndsWith(declared.copied):
			result = append(result, Taint{Text: fmt.Sprintf("Cluster API will give %s:%s the value %q.", c.Key, c.Effect, c.Declared)})
		default:
			result = append(result, Taint{Text: "Conflict: " + c.String() + ". " + conflictRemedy(node.Name, declared, c), Conflict: true})
		}
	}

	var when string
	if !util.IsNodeReady(node) {
		when = " once the Node is Ready"
	}

	removed := "is not in " + declared.In + ": 5-Spot removes it" + when
	added, updated := "will be added by 5-Spot"+when, "will replace the value that 5-Spot applied earlier"+when
	if frozen {
		added, updated, removed = "is missing", "differs from the value that 5-Spot applied earlier", "is present, but is not in "+declared.In
	}

	for _, group := range []struct {
		list        []v1alpha1.NodeTaint
		description string
		willApply   bool
	}{
		{plan.Unchanged, "is present, applied by 5-Spot", false},
		{plan.Satisfied, "is present, set by another user or controller: 5-Spot never removes it", false},
		{plan.Added, added, !frozen},
		{plan.Updated, updated, !frozen},
		{plan.Removed, removed, false},
	} {
		for _, taint := range group.list {
			if taint.Key == v1alpha1.PendingTaint {
				continue // The pending taint gets its own message after this loop.
			}
			text := taints.Format(taint) + " " + group.description
			if slices.Contains(taints.Owners(node), taints.Owned{NodeTaint: taint, Owner: taints.ClusterAPI}) {
				text = taints.Format(taint) + " is present, applied by Cluster API"
			}
			if taint.Key == v1alpha1.ClosingTaint || taint.Key == v1alpha1.PoolClosingTaint {
				text = taints.Format(taint) + " keeps new Pods off the Node because the window has closed: 5-Spot removes the taint if the window opens again"
			}
			if taint.Key == v1alpha1.ClosingTaint && taint.Value == v1alpha1.NodeWithoutMachineReason {
				text = taints.Format(taint) + " keeps new Pods off the Node because it had no Machine: 5-Spot removes the taint when a Machine has the Node again"
			}
			if group.willApply && taint.Effect == v1alpha1.TaintEffect(corev1.TaintEffectNoExecute) {
				text += ", and will evict Pods that do not tolerate it"
			}
			if declared.inherits(taint) {
				text += ". It comes from " + declared.sourceOf(taint)
			}
			result = append(result, Taint{Text: text + "."})
		}
	}

	for _, taint := range declared.Taints {
		if taints.IsStartupKey(taint.Key) {
			result = append(result, Taint{Text: taint.Key + " is not applied. " + taints.StartupKeyAdvice + "."})
		}
	}

	for _, taint := range node.Spec.Taints {
		if taints.IsNotice(taint.Key) {
			result = append(result, Taint{Text: taint.ToString() + " announces the drain of the Node (shutdownNotice): 5-Spot removes the taint if the drain is postponed."})
		}
	}

	switch {
	case taints.IsHeldOnRequest(node):
		result = append(result, Taint{Text: fmt.Sprintf(
			"The Node is held: %s keeps new Pods off it, at least until the Node is Ready and has all declared taints.", v1alpha1.PendingTaint)})
	case taints.IsHeldAutomatically(node):
		result = append(result, Taint{Text: fmt.Sprintf(
			"The Node is held: %s keeps new Pods off it until it has all declared taints, but at most for a minute after it could accept Pods.", v1alpha1.PendingTaint)})
	case gate.IsOpen(node):
		result = append(result, Taint{Text: "The Node is not held at the moment, because it may need " + node.Annotations[v1alpha1.OpenForAnnotation] + "."})
	}
	return result
}

// Notices describes each entry of shutdownNotice.
func Notices(entries []string) (lines []string) {
	for _, n := range closing.ParseNotices(entries) {
		lines = append(lines, fmt.Sprintf("%s before its drain, a Node gets %s:NoSchedule.", n, n.Key()))
	}
	return lines
}

// conflictRemedy returns instructions for resolving a taint ownership conflict.
func conflictRemedy(node string, declared Declaration, c taints.Conflict) string {
	if c.Reason == taints.DeclaredTwice {
		return "Give both the same value, or remove one of them."
	}

	declared.In = declared.sourceOf(v1alpha1.NodeTaint{Key: c.Key, Effect: c.Effect})
	if c.Reason == taints.HeldByMachine || c.Reason == taints.ClaimedByMachine {
		return fmt.Sprintf("Remove the taint from %s or from the Machine's spec.taints.", declared.In)
	}

	cluster := cmp.Or(declared.cluster, "CLUSTER")
	if declared.namespace != "" {
		cluster += " -n " + declared.namespace
	}
	return fmt.Sprintf("In %s, set the taint to the value that it has on the Node, or delete the entry. Alternatively, overwrite the taint on the Node. "+
		"Get the kubeconfig with `WORKLOAD=$(mktemp); clusterctl get kubeconfig %s > \"$WORKLOAD\"`, then run: kubectl --kubeconfig \"$WORKLOAD\" taint node %s %s --overwrite",
		declared.In, cluster, node, taints.Format(v1alpha1.NodeTaint{Key: c.Key, Value: c.Declared, Effect: c.Effect}))
}
