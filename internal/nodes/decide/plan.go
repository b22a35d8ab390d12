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

package decide

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// planFor computes the changes to the Node's taints. Even while the declared taints are invalid, the plan removes the
// closing taint after a cancelled shutdown.
func planFor(in Input, s Snapshot, hold Hold) taints.Plan {
	keep := taints.Options{KeepPending: hold.Cause != "", KeepClosing: in.Closing != Remove}
	plan := taints.ForWithOptions(s.Node, desiredTaints(in, s.Node), keep)
	plan.Include(func(node *corev1.Node) { in.setShutdownTaints(node, util.IsNodeReady(s.Node)) })
	plan.Taints = withAetherTaint(s, plan)
	plan.Late, plan.Since = dateTaints(in, s, plan)
	return plan
}

// desiredTaints returns the taints that the Node should have. While the declared taints are invalid or incomplete, those
// that were applied earlier stay, with their values.
func desiredTaints(in Input, node *corev1.Node) []v1alpha1.NodeTaint {
	desired := in.Taints
	switch {
	case len(in.Invalid) > 0:
		desired = RecordedTaints(node)
	case in.OnlyAdd:
		desired, _ = taints.Merge(RecordedTaints(node), desired)
	case len(in.Retained) > 0:
		isDropped := func(t v1alpha1.NodeTaint) bool { return taints.Index(in.Retained, t) < 0 }
		desired, _ = taints.Merge(desired, slices.DeleteFunc(RecordedTaints(node), isDropped))
	}
	return desired
}

// RecordedTaints returns the taints that the Node's applied-taints annotation lists, without invalid
// entries. Any user who can annotate the Node can add invalid entries, and the API server would reject a
// status that contains them.
func RecordedTaints(node *corev1.Node) []v1alpha1.NodeTaint {
	record, _ := taints.DecodeRecord(node.Annotations[v1alpha1.AppliedTaintsAnnotation])
	return slices.DeleteFunc(record, func(taint v1alpha1.NodeTaint) bool {
		return len(taints.Validate([]v1alpha1.NodeTaint{taint}, nil)) > 0
	})
}

// withAetherTaint returns the plan's taints, and adds Aether's startup taint if the plan ends the hold before the agent is
// Ready. A separate write, as the guard would make it, would let Pods in.
func withAetherTaint(s Snapshot, plan taints.Plan) []corev1.Taint {
	if s.Aether == nil {
		return plan.Taints
	}

	// Judge the Node as the plan leaves it, because its new taints decide whether the agent can run there.
	after := *s.Node
	after.Spec.Taints = slices.Clone(plan.Taints)
	after.Annotations = map[string]string{v1alpha1.AppliedTaintsAnnotation: taints.EncodeRecord(plan.Owned)}

	endsHold := !taints.IsHeld(&after)
	if endsHold && gate.NeedsAetherTaint(&s.Aether.DaemonSet, s.Aether.Pods.Items, &after) {
		gate.Aether.AddTaint(s.Now)(&after)
	}
	return after.Spec.Taints
}
