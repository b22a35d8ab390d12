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

package gate

import (
	"slices"
	"strings"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// ShouldRunAgent reports whether the DaemonSet controller would run a Pod of ds on the Node if the Node had
// Aether's startup taint. It follows NodeShouldRunDaemonPod in Kubernetes' pkg/controller/daemon. The taint
// is included because a DaemonSet that does not tolerate it could never start the agent that removes it.
func ShouldRunAgent(ds *appsv1.DaemonSet, node *corev1.Node) bool {
	return WouldRunWithTaints(ds, node, append(slices.Clone(node.Spec.Taints), Aether.Taint()))
}

// WaitsFor reports whether a NodeGate with this key waits for the agent on the Node: its Pod is bound to the Node, or
// could be scheduled there. It ignores temporary taints and the taints of other gates, which only delay the Pod.
func (k Key) WaitsFor(a Agent, node *corev1.Node) bool {
	if slices.ContainsFunc(a.Pods, func(p Pod) bool { return p.bound && !p.Terminating }) {
		return true
	}

	onlyDelaysPod := func(t corev1.Taint) bool {
		if t.Key == string(k) {
			return false // A Pod that this gate's own taint blocks would never start.
		}
		return mayBeTemporary(node, t) || t.Key == TaintKey
	}
	obstacles := slices.DeleteFunc(slices.Clone(node.Spec.Taints), onlyDelaysPod)
	return WouldRunWithTaints(a.DaemonSet, node, obstacles)
}

// ToleratedBy reports whether a Pod tolerates the taint that a gate with this key adds.
func (k Key) ToleratedBy(pod *corev1.PodSpec) bool {
	return ToleratesAll(pod.Tolerations, []corev1.Taint{k.Taint()})
}

// Blocks reports whether the taint keeps a Pod off a Node whose labels and lasting taints would allow the Pod.
func (k Key) Blocks(pod *corev1.Pod, node *corev1.Node) bool {
	fits, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node)
	if !fits || k.ToleratedBy(&pod.Spec) {
		return false
	}
	return ToleratesAll(pod.Spec.Tolerations, lastingTaints(node))
}

// lastingTaints returns the taints that reserve a Node for certain Pods.
func lastingTaints(node *corev1.Node) []corev1.Taint {
	return lists.Filter(node.Spec.Taints, func(t corev1.Taint) bool {
		goesAway := mayBeTemporary(node, t) || t.Key == TaintKey
		return !goesAway && blocksScheduling(&t)
	})
}

// MatchesDaemonSet reports whether an entry of a NodeGate's spec.daemonSets selects the DaemonSet. An invalid
// selector matches nothing.
func MatchesDaemonSet(entry v1alpha1.NodeGateDaemonSet, ds *appsv1.DaemonSet) bool {
	if entry.Namespace != ds.Namespace {
		return false
	}
	return entry.Name == ds.Name || object.Selects(entry.Selector, ds)
}

// AffectsCluster reports whether a NodeGate selects the Cluster or reports a problem in it. A Cluster that is not
// selected can still have the taint, for example while it is paused or while the selector is invalid.
func AffectsCluster(g *v1alpha1.NodeGate, cluster metav1.Object) bool {
	if g.Namespace != cluster.GetNamespace() {
		return false
	}

	reported := slices.ContainsFunc(g.Status.Problems, func(p v1alpha1.NodeGateProblem) bool { return p.Cluster == cluster.GetName() })
	return reported || object.Selects(&g.Spec.ClusterSelector, cluster)
}

// WouldRunWithTaints reports whether the DaemonSet controller would run a Pod on the Node if it had the given taints.
func WouldRunWithTaints(ds *appsv1.DaemonSet, node *corev1.Node, taints []corev1.Taint) bool {
	pod := &corev1.Pod{Spec: ds.Spec.Template.Spec}
	if pod.Spec.NodeName != "" && pod.Spec.NodeName != node.Name {
		return false
	}
	// As in the DaemonSet controller, an invalid affinity term matches no Node and is not an error.
	fits, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node)
	if !fits {
		return false
	}
	return len(taints) == 0 || ToleratesAll(daemonPodTolerations(&pod.Spec), taints)
}

// ToleratesAll reports whether none of the taints keeps a Pod with these tolerations from being scheduled.
func ToleratesAll(tolerations []corev1.Toleration, taints []corev1.Taint) bool {
	// Always evaluate the Gt and Lt toleration operators. No feature gate check is needed, because an API
	// server that does not support them would have rejected the DaemonSet.
	const comparisonOperators = true
	_, untolerated := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), taints, tolerations, blocksScheduling, comparisonOperators)
	return !untolerated
}

// WithoutTemporaryTaints returns the Node without its temporary taints, such as those of NodeGates. Such taints
// only delay the agent Pod, so they are ignored when deciding whether the Node should run an agent. The
// argument is not modified.
//
// A taint whose key looks like a NodeGate's is temporary only if it has the timeAdded that a gate sets, or the Node has
// that gate's annotation. Otherwise it may last forever, and so would Aether's taint, which has no deadline.
// Aether's own taint is always kept.
func WithoutTemporaryTaints(node *corev1.Node) *corev1.Node {
	return withoutTaints(node, func(t corev1.Taint) bool {
		if isLifecycleTaint(t) {
			return true
		}
		if !mayBelongToGate(node, t) {
			return false
		}

		key := Key(t.Key)
		return key.addedByGate(t) || key.hasRecord(node)
	})
}

func withoutTaints(node *corev1.Node, temporary func(corev1.Taint) bool) *corev1.Node {
	if !slices.ContainsFunc(node.Spec.Taints, temporary) {
		return node
	}
	lasting := *node
	lasting.Spec.Taints = slices.DeleteFunc(slices.Clone(node.Spec.Taints), temporary)
	return &lasting
}

// TaintAnnotations returns the annotations that a cache must keep for [WithoutTemporaryTaints]. It returns nil for
// most Nodes.
func TaintAnnotations(node *corev1.Node) map[string]string {
	var kept metav1.ObjectMeta
	// This annotation tells a Node's declared taints from those of gates.
	owned := node.Annotations[v1alpha1.AppliedTaintsAnnotation]
	if strings.Contains(owned, taints.StartupKeySuffix) {
		metav1.SetMetaDataAnnotation(&kept, v1alpha1.AppliedTaintsAnnotation, owned)
	}

	for _, t := range node.Spec.Taints {
		// A NodeGate's record shows that the gate will remove this taint.
		name := Key(t.Key).Annotation()
		if node.Annotations[name] != "" {
			metav1.SetMetaDataAnnotation(&kept, name, node.Annotations[name])
		}
	}
	return kept.Annotations
}

// isDeclared reports whether a taint comes from nodeTaints, and so is meant to stay.
func isDeclared(node *corev1.Node, key string) bool {
	record := node.Annotations[v1alpha1.AppliedTaintsAnnotation]
	if !strings.Contains(record, key) {
		return false // Most calls end here, without decoding JSON.
	}
	owned, _ := taints.DecodeRecord(record)
	return slices.ContainsFunc(owned, func(t v1alpha1.NodeTaint) bool { return t.Key == key })
}

// mayBeTemporary reports whether a taint is expected to go away, also if it only looks like a NodeGate's. It is false
// for Aether's taint.
func mayBeTemporary(node *corev1.Node, t corev1.Taint) bool {
	return isLifecycleTaint(t) || mayBelongToGate(node, t)
}

// mayBelongToGate reports whether a NodeGate can have the key of the taint. Callers handle Aether's key themselves.
func mayBelongToGate(node *corev1.Node, t corev1.Taint) bool {
	looksLikeGate := t.Key != TaintKey && taints.IsStartupKey(t.Key)
	return looksLikeGate && !isDeclared(node, t.Key)
}

// isLifecycleTaint reports whether the taint reflects a Node condition, or a stage of the Node's start or shutdown.
func isLifecycleTaint(t corev1.Taint) bool {
	reflectsCondition := strings.HasPrefix(t.Key, "node.kubernetes.io/")
	isStarting := isUninitialized(t) || t.Key == v1alpha1.PendingTaint
	if reflectsCondition || isStarting {
		return true
	}

	isClosing := t.Key == v1alpha1.ClosingTaint || t.Key == v1alpha1.PoolClosingTaint
	return isClosing || taints.IsNotice(t.Key)
}

func isUninitialized(t corev1.Taint) bool {
	return t.Key == taints.CloudTaint || t.Key == "node.cluster.x-k8s.io/uninitialized"
}

func blocksScheduling(t *corev1.Taint) bool {
	return t.Effect == corev1.TaintEffectNoSchedule || t.Effect == corev1.TaintEffectNoExecute
}

// daemonPodTolerations returns the tolerations of a Pod template, plus those that the DaemonSet controller
// adds to every Pod (see AddOrUpdateDaemonPodTolerations in Kubernetes).
func daemonPodTolerations(spec *corev1.PodSpec) []corev1.Toleration {
	all := append(slices.Clone(spec.Tolerations),
		existsToleration(corev1.TaintNodeNotReady, corev1.TaintEffectNoExecute),
		existsToleration(corev1.TaintNodeUnreachable, corev1.TaintEffectNoExecute),
		existsToleration(corev1.TaintNodeDiskPressure, corev1.TaintEffectNoSchedule),
		existsToleration(corev1.TaintNodeMemoryPressure, corev1.TaintEffectNoSchedule),
		existsToleration(corev1.TaintNodePIDPressure, corev1.TaintEffectNoSchedule),
		existsToleration(corev1.TaintNodeUnschedulable, corev1.TaintEffectNoSchedule),
	)
	if spec.HostNetwork {
		all = append(all, existsToleration(corev1.TaintNodeNetworkUnavailable, corev1.TaintEffectNoSchedule))
	}
	return all
}

func existsToleration(key string, effect corev1.TaintEffect) corev1.Toleration {
	return corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists, Effect: effect}
}

// IsAgentReady reports whether an agent Pod is Ready and not terminating. The guard and the agent both use
// this check, so that they do not add and remove the startup taint in a loop.
func IsAgentReady(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp.IsZero() && Readiness(pod).Status == corev1.ConditionTrue
}

// Readiness returns the Pod's Ready condition, or the zero value if the kubelet has not set it yet.
func Readiness(pod *corev1.Pod) corev1.PodCondition {
	return lists.First(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady })
}
