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

package nodes

import (
	"cmp"
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// WhyUnschedulable explains why a Node is cordoned or gated, and makes sure that the controller watches the
// Nodes of its cluster. It returns "" if the Node accepts Pods or cannot be read. Cluster API reports a missing
// or unreachable Node on its Machine.
func (k *Keeper) WhyUnschedulable(ctx context.Context, cluster client.ObjectKey, name string) string {
	node := &corev1.Node{}
	read := func(ctx context.Context, cached client.Reader) error {
		return cached.Get(ctx, client.ObjectKey{Name: name}, node)
	}
	if k.watchNodes(ctx, cluster) != nil || !k.search(ctx, cluster, read) {
		return ""
	}
	return whyUnschedulable(node)
}

// whyUnschedulable ignores taints that reserve a Node for certain Pods.
func whyUnschedulable(node *corev1.Node) string {
	switch key := findStartupTaint(node); {
	case node.Spec.Unschedulable:
		return "Node " + node.Name + " is cordoned"
	case key != "" || taints.IsHeld(node):
		return "Node " + node.Name + " has the taint " + cmp.Or(key, v1alpha1.PendingTaint)
	default:
		return ""
	}
}

// findStartupTaint returns the key of a taint that keeps Pods off a Node until an agent is ready, or "". The keys of
// Aether's taint and of all NodeGate taints end in not-ready. Kubernetes' own not-ready taint only mirrors the Ready
// condition, and a taint from nodeTaints is meant to stay.
func findStartupTaint(node *corev1.Node) string {
	for _, t := range node.Spec.Taints {
		if strings.HasSuffix(t.Key, "not-ready") && t.Key != corev1.TaintNodeNotReady && t.Effect != corev1.TaintEffectPreferNoSchedule &&
			!slices.ContainsFunc(recordedTaints(node), func(declared v1alpha1.NodeTaint) bool { return declared.Key == t.Key }) {
			return t.Key
		}
	}
	return ""
}

// SchedulabilityChanged accepts the Node events that change the result of [Keeper.WhyUnschedulable].
func SchedulabilityChanged() predicate.Predicate {
	why := func(o client.Object) string { return whyUnschedulable(o.(*corev1.Node)) }
	changed := predicate.NewPredicateFuncs(func(o client.Object) bool { return why(o) != "" })
	changed.UpdateFunc = func(e event.UpdateEvent) bool { return why(e.ObjectOld) != why(e.ObjectNew) }
	return changed
}
