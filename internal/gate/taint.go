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

// Package gate decides when a Node needs a startup taint, which keeps Pods off the Node until its agents
// are Ready. An agent is the Pod of a DaemonSet, and a Node with the taint is "gated". Aether's guard and
// the NodeGate controller both call [Decide]; a [Policy] holds their differences. The package makes no
// API calls.
package gate

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether/names"
)

// TaintKey is the key of Aether's startup taint. Every gate adds its taint with TaintEffect and TaintValue.
// Kubelets register it without a value.
const (
	TaintKey    = names.TaintKey
	TaintEffect = corev1.TaintEffectNoSchedule
	TaintValue  = "true"
)

// Key is the key of a startup taint.
type Key string

// Aether is the key of Aether's startup taint.
const Aether Key = TaintKey

// Tainted reports whether the Node has Aether's startup taint.
func Tainted(node *corev1.Node) bool { return Aether.Tainted(node) }

// Taint returns the taint that a gate adds, without its timeAdded.
func (k Key) Taint() corev1.Taint {
	return corev1.Taint{Key: string(k), Value: TaintValue, Effect: TaintEffect}
}

// Matches reports whether t is the startup taint. It accepts NoExecute as well as NoSchedule, because users
// and autoscalers set the taint with either effect.
func (k Key) Matches(t corev1.Taint) bool { return t.Key == string(k) && blocksScheduling(&t) }

// Tainted reports whether the Node has the startup taint.
func (k Key) Tainted(node *corev1.Node) bool { return slices.ContainsFunc(node.Spec.Taints, k.Matches) }

// TaintedByGate reports whether the Node has a startup taint that the guard or a NodeGate added. Only they
// set timeAdded on a NoSchedule taint.
func (k Key) TaintedByGate(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, k.addedByGate)
}

// TaintedByNodeGate reports whether the Node has a startup taint that a NodeGate added. With Aether's key, only the
// NodeGate's record tells that taint from the guard's.
func (k Key) TaintedByNodeGate(node *corev1.Node) bool {
	if k == Aether && !k.hasRecord(node) {
		return false
	}
	return k.TaintedByGate(node)
}

// IsTaintOfNodeGate reports whether a NodeGate has added one of the Node's taints, whatever its key.
func IsTaintOfNodeGate(node *corev1.Node, t corev1.Taint) bool {
	key := Key(t.Key)
	return key.addedByGate(t) && key.hasRecord(node)
}

func (k Key) addedByGate(t corev1.Taint) bool {
	hasFormOfGate := t.Effect == TaintEffect && t.TimeAdded != nil
	return k.Matches(t) && hasFormOfGate
}

// AddTaint returns a function that adds the startup taint to a Node, unless the Node already has it.
func (k Key) AddTaint(now time.Time) func(*corev1.Node) {
	return func(node *corev1.Node) {
		if !k.Tainted(node) {
			taint := k.Taint()
			taint.TimeAdded = &metav1.Time{Time: now}
			node.Spec.Taints = append(node.Spec.Taints, taint)
		}
	}
}

// RemoveTaint removes the startup taint from the Node, regardless of who added it.
func (k Key) RemoveTaint(node *corev1.Node) {
	node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, k.Matches)
}

// RemoveOwnTaint removes the startup taint from the Node only if the guard or a NodeGate added it.
func (k Key) RemoveOwnTaint(node *corev1.Node) {
	node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, k.addedByGate)
}

// TaintedSince returns when the Node got the startup taint, which the Node must have. It returns the taint's
// timeAdded if set, or now if the caller last saw the Node untainted. Otherwise, a taint without a value
// is assumed to date from the Node's registration. In all other cases it returns the zero time.
func (k Key) TaintedSince(node *corev1.Node, wasUntainted bool, now time.Time) time.Time {
	taint := node.Spec.Taints[slices.IndexFunc(node.Spec.Taints, k.Matches)]
	switch {
	case taint.TimeAdded != nil:
		return taint.TimeAdded.Time
	case wasUntainted:
		return now
	case taint.Value == "":
		return node.CreationTimestamp.Time
	default:
		return time.Time{}
	}
}
