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
	"cmp"
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Scope specifies which taints of a Node may change.
type Scope int

const (
	// AllTaints lets the Node follow the declared taints.
	AllTaints Scope = iota
	// FirstTaints applies in the grace period of a ScheduledMachine. The declared taints reach only a Node that has never
	// received them.
	FirstTaints
	// ShutdownTaints allows only notices and closing taints, because no other taints are declared.
	ShutdownTaints
	// NoTaints applies to a Machine that is being deleted, or is about to be deleted without a grace period.
	NoTaints
)

// HasDeclaredTaints reports whether the declared taints can reach the Node.
func (s Scope) HasDeclaredTaints() bool { return s == AllTaints || s == FirstTaints }

// Wish is what a shutdown asks for a taint.
type Wish int

// Remove applies while there is no shutdown.
const (
	Remove Wish = iota
	Keep
	Add
)

// WaitsForIdle reports whether the Node of a ScheduledMachine must accept no new Pods during its grace period.
func (in *Input) WaitsForIdle() bool { return in.Scope == FirstTaints && in.Closing != Remove }

// WantsCordon reports whether the Node must be cordoned.
func (in *Input) WantsCordon() bool { return in.Cordon != nil && *in.Cordon != shutdown.Cordon{} }

// Patch is a change of a Node that the applied-taints annotation does not track. The cordon is never part of a server-side
// apply, which would own it and later remove that of an administrator.
type Patch struct {
	Before, After *corev1.Node
	// Taints lists the changes to the taints.
	Taints       taints.Plan
	FieldManager string
}

// isEmpty compares only the fields that a patch can change, because a comparison of whole Nodes is slow.
func (p *Patch) isEmpty() bool {
	hasSameKeys := maps.Equal(p.Before.Labels, p.After.Labels) && maps.Equal(p.Before.Annotations, p.After.Annotations)
	return hasSameKeys && equality.Semantic.DeepEqual(&p.Before.Spec, &p.After.Spec)
}

// patchFor returns the next patch, or nil if the Node needs none. state is that of the declared taints. The cordon goes first
// and alone, so that a policy that refuses a taint does not block a drain.
func patchFor(in Input, s Snapshot, state State) *Patch {
	before := cmp.Or(s.Node, s.Likely)
	if before == nil {
		return nil
	}

	p := Patch{Before: before, After: before.DeepCopy(), Taints: taints.Plan{Taints: before.Spec.Taints}, FieldManager: v1alpha1.NodeFieldManager}
	if in.Cordon != nil {
		in.Cordon.SetOn(p.After)
	}

	if s.Node != nil && in.Scope != NoTaints && p.isEmpty() {
		if state == Due && taints.IsLeftBehind(before) { // Only the request that adds the declared taints reopens it.
			in.Closing = max(in.Closing, Keep)
		}
		p.Taints.Include(func(node *corev1.Node) { in.setShutdownTaints(node, util.IsNodeReady(before)) })
		p.After.Spec.Taints = p.Taints.Taints
		setLabels(p.After, in.Labels)
	}

	switch {
	case !p.isEmpty():
		return &p
	case s.HasNoEarlyPods && metav1.HasAnnotation(before.ObjectMeta, v1alpha1.LateTaintsAnnotation):
		delete(p.After.Annotations, v1alpha1.LateTaintsAnnotation)
		p.FieldManager = taints.NewNodeFieldManager
		return &p
	default:
		return nil
	}
}

// setShutdownTaints changes the closing taint and the notices. A Node gets no notice before it is Ready, because the Pods
// that make it Ready may not tolerate one.
func (in *Input) setShutdownTaints(node *corev1.Node, isReady bool) {
	switch in.Closing {
	case Add:
		taints.Close(in.ClosingTaint, in.ScheduleTime)(node)
	case Remove:
		taints.Reopen(node)
	case Keep:
	}

	if isReady || len(in.Notices) == 0 {
		taints.Notify(in.Notices)(node)
	}
}

func setLabels(node *corev1.Node, labels map[string]string) {
	for key, value := range labels {
		delete(node.Labels, key)
		if value != "" {
			metav1.SetMetaDataLabel(&node.ObjectMeta, key, value)
		}
	}
}
