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
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// ShouldRunAgent reports whether the DaemonSet controller would run a Pod of ds on the Node if the Node had
// the startup taint. It follows NodeShouldRunDaemonPod in Kubernetes' pkg/controller/daemon. The taint
// is included because a DaemonSet that does not tolerate it could never start the agent that removes it.
func ShouldRunAgent(ds *appsv1.DaemonSet, node *corev1.Node) bool {
	pod := &corev1.Pod{Spec: ds.Spec.Template.Spec}
	if pod.Spec.NodeName != "" && pod.Spec.NodeName != node.Name {
		return false
	}
	// As in the DaemonSet controller, an invalid affinity term matches no Node and is not an error.
	if fits, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node); !fits {
		return false
	}
	// Always evaluate the Gt and Lt toleration operators. No feature gate check is needed, because an API
	// server that does not support them would have rejected the DaemonSet.
	const comparisonOperators = true
	_, untolerated := scheduling.FindMatchingUntoleratedTaint(logr.Discard(),
		append(slices.Clone(node.Spec.Taints), corev1.Taint{Key: TaintKey, Value: TaintValue, Effect: TaintEffect}), daemonPodTolerations(&pod.Spec), blocksScheduling, comparisonOperators)
	return !untolerated
}

// WithoutTemporaryTaints returns the Node without its temporary taints, such as not-ready and uninitialized. Such taints
// only delay the agent Pod, so they are ignored when deciding whether the Node should run an agent. The
// argument is not modified.
func WithoutTemporaryTaints(node *corev1.Node) *corev1.Node {
	if !slices.ContainsFunc(node.Spec.Taints, isTemporary) {
		return node
	}
	lasting := *node
	lasting.Spec.Taints = slices.DeleteFunc(slices.Clone(node.Spec.Taints), isTemporary)
	return &lasting
}

func isTemporary(t corev1.Taint) bool {
	return strings.HasPrefix(t.Key, "node.kubernetes.io/") ||
		t.Key == "node.cloudprovider.kubernetes.io/uninitialized" || t.Key == "node.cluster.x-k8s.io/uninitialized" ||
		t.Key == v1alpha1.PendingTaint || t.Key == v1alpha1.ClosingTaint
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
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady {
			return c
		}
	}
	return corev1.PodCondition{}
}
