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

package standby

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// ReplacesGuard reports whether no Node accepts a new guard Pod, no existing one is failing, and the standby guards the Nodes.
// isKnown is false until the watches have synced or failed.
func (s *Standby) ReplacesGuard() (replaces, isKnown bool) {
	hasSynced, isFailing := s.watchState()
	applied, isAppliedKnown := s.options.Applied()
	switch {
	case isFailing:
		return false, true
	case !hasSynced || !isAppliedKnown:
		return false, false
	case applied.Guard == nil || !s.mayWrite():
		return false, true
	}

	isFailingGuard := func(pod corev1.Pod) bool { return !gate.IsAgentReady(&pod) }
	acceptsGuard := func(node *corev1.Node) bool { return accepts(node, &applied.Guard.Spec.Template.Spec) }
	return !slices.ContainsFunc(s.placedGuards(), isFailingGuard) && !slices.ContainsFunc(s.cachedNodes(), acceptsGuard), true
}

// accepts reports whether the labels and taints of a Node allow a Pod, or will once the Node is Ready.
func accepts(node *corev1.Node, pod *corev1.PodSpec) bool {
	matches, _ := nodeaffinity.GetRequiredNodeAffinity(&corev1.Pod{Spec: *pod}).Match(node) // An invalid term matches no Node.
	obstacles := lists.Filter(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key != corev1.TaintNodeNotReady })
	return matches && gate.ToleratesAll(pod.Tolerations, obstacles)
}

// placedGuards returns the guard Pods that are bound to a running host. A Pod stays Ready for about a minute after its Node is gone.
func (s *Standby) placedGuards() []corev1.Pod {
	return lists.Filter(s.cachedPods(allGuards), func(pod corev1.Pod) bool {
		node := s.cachedNode(pod.Spec.NodeName)
		return node != nil && !gate.IsUnreachable(node) && pod.DeletionTimestamp.IsZero()
	})
}

func (s *Standby) isGuardAvailable() bool {
	return slices.ContainsFunc(s.placedGuards(), func(pod corev1.Pod) bool { return gate.IsAgentReady(&pod) })
}

// maxClosedOf returns the limit with which the guard's Pods run, whether it comes from a field or a patch. The spec can have a
// newer one, which the cluster has not received. If the limit cannot be read, it is 0, so that it is never exceeded.
func maxClosedOf(guard *appsv1.Deployment) intstr.IntOrString {
	if guard == nil {
		return intstr.FromInt32(0)
	}

	var words []string
	for _, container := range guard.Spec.Template.Spec.Containers {
		for _, argument := range slices.Concat(container.Command, container.Args) {
			words = append(words, strings.SplitN(argument, "=", 2)...)
		}
	}

	limit := replica.DefaultMaxClosed
	for i := 1; i < len(words); i++ {
		isValue := strings.TrimLeft(words[i-1], "-") == replica.MaxClosedFlag
		if isValue && limit.UnmarshalText([]byte(words[i])) != nil {
			return intstr.FromInt32(0)
		}
	}
	return limit.IntOrString
}
