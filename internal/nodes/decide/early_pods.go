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
	"time"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// assumedGap is how long a restored taint is assumed to have been missing, if the Node does not show since when it has had
// that taint. v0.1.16 did not store the time.
const assumedGap = time.Minute

// dateTaints returns the content of the Node's late-taints and taints-since annotations after a plan.
//
// A taint is late if Pods may have overtaken it: the plan adds it to a new Node, or restores it. A running Node that gets a
// new taint keeps its Pods. Kubernetes itself evicts Pods for the effect NoExecute.
func dateTaints(in Input, s Snapshot, plan taints.Plan) (late, since []taints.Dated) {
	declared := slices.Concat(plan.Owned, plan.Satisfied)
	for _, t := range LateTaints(s.Node) {
		if taints.Index(declared, t.NodeTaint) >= 0 { // A new value does not make the earlier Pods right.
			late = append(late, t)
		}
	}

	for _, taint := range declared {
		if corev1.TaintEffect(taint.Effect) != corev1.TaintEffectNoSchedule {
			continue
		}

		added, isNew := firstAdded(in, s, taint)
		dated := taints.Dated{NodeTaint: taint, Since: added}
		if !added.IsZero() || slices.Contains(plan.Satisfied, taint) { // No other record shows another owner's taint.
			since = append(since, dated)
		}

		wasMissing := slices.Contains(plan.Added, taint) && !isNew
		_, wasLate := taints.FindDated(late, taint)
		if wasMissing && !wasLate {
			late = append(late, dated)
		}
	}
	return late, since
}

// firstAdded returns when a running Node got a taint, or zero if the Node should have had it from its start. isNew is true if
// the Node gets it now.
func firstAdded(in Input, s Snapshot, taint v1alpha1.NodeTaint) (_ time.Time, isNew bool) {
	known := append(LateTaints(s.Node), taints.DecodeDated(s.Node.Annotations[v1alpha1.TaintsSinceAnnotation])...)
	stored, isStored := taints.FindDated(known, taint)
	wasApplied := slices.Contains(RecordedTaints(s.Node), taint)
	isInitial := in.Initial.Predates(s.Node, taint)
	now := s.Now.UTC().Truncate(time.Second) // The times of a Pod have whole seconds too.

	switch {
	case isStored:
		return stored.Since, false
	case isInitial && (wasApplied || !taints.WasApplied(s.Node)): // Otherwise, it was not declared for a while.
		return time.Time{}, false
	case wasApplied:
		return now.Add(-assumedGap), false
	default:
		return now, true
	}
}

// LateTaints returns the taints that the Node's late-taints annotation lists. An invalid annotation lists none.
func LateTaints(node *corev1.Node) []taints.Dated {
	return taints.DecodeDated(node.Annotations[v1alpha1.LateTaintsAnnotation])
}

// EarlyPods returns those of a Node's Pods that run there only because a taint was late. It returns the Pods of the CNI and
// of the cloud controller manager separately, because the hold gives way to them unless they are spare replicas.
func EarlyPods(node *corev1.Node, pods []corev1.Pod) (early, earlyIfSpare []corev1.Pod) {
	late := LateTaints(node)
	for i := range pods {
		pod := &pods[i]
		hasOvertaken := slices.ContainsFunc(late, func(t taints.Dated) bool { return overtook(pod, node, t) })
		namesItsNode := fields.Managers(pod, "spec", "nodeName").Len() > 0 // NoSchedule binds only the scheduler.

		switch {
		case !hasOvertaken || namesItsNode || eviction.HasEnded(pod):
		case tolerates(pod, v1alpha1.PendingTaint, taints.AutomaticHold().Value) || tolerates(pod, v1alpha1.PendingTaint, ""):
		case startsNodes(pod):
			earlyIfSpare = append(earlyIfSpare, *pod)
		default:
			early = append(early, *pod)
		}
	}
	return early, earlyIfSpare
}

// overtook reports whether a Pod was bound while a taint should have kept it off, and the taint still would.
func overtook(pod *corev1.Pod, node *corev1.Node, t taints.Dated) bool {
	cameLater := t.Since.IsZero() || eviction.BoundAt(pod).After(t.Since)
	toleratesNewValue := slices.ContainsFunc(node.Spec.Taints, func(present corev1.Taint) bool {
		return present.Key == t.Key && present.Effect == corev1.TaintEffectNoSchedule && tolerates(pod, t.Key, present.Value)
	})
	return cameLater && !tolerates(pod, t.Key, t.Value) && !toleratesNewValue
}

// startsNodes reports whether a Pod looks like a part of the CNI or the cloud controller manager.
func startsNodes(pod *corev1.Pod) bool {
	initializesNodes := slices.ContainsFunc(pod.Spec.Tolerations, func(t corev1.Toleration) bool { return t.Key == taints.CloudTaint })
	return initializesNodes || (pod.Spec.HostNetwork && tolerates(pod, corev1.TaintNodeNotReady, ""))
}

func tolerates(pod *corev1.Pod, key, value string) bool {
	return gate.ToleratesAll(pod.Spec.Tolerations, []corev1.Taint{{Key: key, Value: value, Effect: corev1.TaintEffectNoSchedule}})
}
