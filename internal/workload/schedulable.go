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

package workload

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// WhyUnschedulable explains why a Node is not usable, and makes sure that the controller watches the
// Nodes of its cluster. why is "" if the Node accepts Pods. If known is false, the Node could not be read,
// and the caller should keep its last result and retry.
func (n *Nodes) WhyUnschedulable(cluster client.ObjectKey, name string) (why string, known bool) {
	node, known := n.Cached(cluster, name)
	if !known {
		return "", false
	}
	if node.Name == "" {
		return "Node " + name + " does not exist", true
	}
	return whyUnschedulable(node), true
}

// whyUnschedulable ignores taints that reserve a Node for certain Pods.
func whyUnschedulable(node *corev1.Node) string {
	switch key := StartupTaint(node); {
	case !util.IsNodeReady(node):
		return "Node " + node.Name + " is not Ready"
	case node.Spec.Unschedulable:
		return "Node " + node.Name + " is cordoned: run `kubectl uncordon " + node.Name + "` in the workload cluster to use it"
	case key != "" || taints.IsHeld(node):
		return "Node " + node.Name + " has the taint " + cmp.Or(key, v1alpha1.PendingTaint)
	default:
		return ""
	}
}

// StartupTaint returns the key of a taint that keeps Pods off a Node until an agent or the cloud controller manager is
// ready, or "". The keys of Aether's taint and of all NodeGate taints end in not-ready. Kubernetes' own not-ready taint
// only mirrors the Ready condition.
func StartupTaint(node *corev1.Node) string {
	for _, t := range node.Spec.Taints {
		awaitsAgent := taints.IsStartupKey(t.Key) && t.Key != corev1.TaintNodeNotReady
		isTemporary := awaitsAgent || t.Key == taints.CloudTaint
		if isTemporary && t.Effect != corev1.TaintEffectPreferNoSchedule {
			return t.Key
		}
	}
	return ""
}

// SchedulabilityChanged accepts the Node events that can change the result of [Nodes.WhyUnschedulable].
func SchedulabilityChanged() predicate.Predicate {
	why := func(o client.Object) string { return whyUnschedulable(o.(*corev1.Node)) }
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		// The reason may name a declared taint, which hides changes to a real startup taint.
		before, after := e.ObjectOld.(*corev1.Node), e.ObjectNew.(*corev1.Node)
		return why(before) != why(after) || (why(after) != "" && !equality.Semantic.DeepEqual(before.Spec.Taints, after.Spec.Taints))
	}}
}
