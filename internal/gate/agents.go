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
)

// MeantFor says whether the DaemonSet controller would run a Pod of ds on a Node with the
// startup taint. It is that controller's NodeShouldRunDaemonPod (pkg/controller/daemon in
// Kubernetes), asked about the Node as it would be: a DaemonSet that does not tolerate the
// taint could never bring back the agent which takes it off.
func MeantFor(ds *appsv1.DaemonSet, node *corev1.Node) bool {
	pod := &corev1.Pod{Spec: ds.Spec.Template.Spec}
	if pod.Spec.NodeName != "" && pod.Spec.NodeName != node.Name {
		return false
	}
	// Terms that cannot be read match nothing, and are no error there either.
	if fits, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node); !fits {
		return false
	}
	// Only an API server that knows the operators Gt and Lt lets them into a toleration.
	const comparisonOperators = true
	_, untolerated := scheduling.FindMatchingUntoleratedTaint(logr.Discard(),
		append(slices.Clone(node.Spec.Taints), corev1.Taint{Key: TaintKey, Value: TaintValue, Effect: TaintEffect}), daemonPodTolerations(&pod.Spec), blocksScheduling, comparisonOperators)
	return !untolerated
}

// Lasting is a Node without the taints that pass: what Kubernetes says of one in trouble, and those
// that it registers with until its cloud or Cluster API has looked at it. An agent comes back, or
// is to come, when they are gone.
func Lasting(node *corev1.Node) *corev1.Node {
	if !slices.ContainsFunc(node.Spec.Taints, isTemporary) {
		return node
	}
	lasting := *node
	lasting.Spec.Taints = slices.DeleteFunc(slices.Clone(node.Spec.Taints), isTemporary)
	return &lasting
}

func isTemporary(t corev1.Taint) bool {
	return strings.HasPrefix(t.Key, "node.kubernetes.io/") ||
		t.Key == "node.cloudprovider.kubernetes.io/uninitialized" || t.Key == "node.cluster.x-k8s.io/uninitialized"
}

func blocksScheduling(t *corev1.Taint) bool {
	return t.Effect == corev1.TaintEffectNoSchedule || t.Effect == corev1.TaintEffectNoExecute
}

// tolerations are those of a DaemonSet's Pod: its template's, and what the controller adds
// to each (AddOrUpdateDaemonPodTolerations there).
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

// Serves says whether an agent's Pod is Ready, and to stay. The guard and the agent both
// go by it, so that they cannot undo each other's work in turn.
func Serves(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp.IsZero() && Readiness(pod).Status == corev1.ConditionTrue
}

// Readiness is a Pod's Ready condition; the zero value where the kubelet has set none yet.
func Readiness(pod *corev1.Pod) corev1.PodCondition {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady {
			return c
		}
	}
	return corev1.PodCondition{}
}
