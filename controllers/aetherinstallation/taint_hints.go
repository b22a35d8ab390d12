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

package aetherinstallation

import (
	"context"
	"fmt"
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/pages"
)

// blockedPodsHint names the Pending host-network Pods that the startup taint keeps off the given Nodes.
// It returns "" if there are none. Such a Pod can deadlock a new cluster: a CNI operator waits for the
// taint to be removed, while the agent waits for the CNI.
func blockedPodsHint(ctx context.Context, live client.Reader, nodes []*corev1.Node) (string, error) {
	if !slices.ContainsFunc(nodes, gate.Tainted) {
		return "", nil
	}

	pods := &corev1.PodList{}
	unscheduled := client.MatchingFields{"spec.nodeName": "", "spec.hostNetwork": "true", "status.phase": string(corev1.PodPending)}
	if err := live.List(ctx, pods, unscheduled, client.Limit(pages.Size)); err != nil {
		return "", fmt.Errorf("listing Pending host-network Pods: %w", err)
	}

	var blocked []string
	for i := range pods.Items {
		pod := &pods.Items[i]
		if slices.ContainsFunc(nodes, func(node *corev1.Node) bool {
			return slices.ContainsFunc(blockingTaints(pod, node), gate.Aether.Matches)
		}) {
			blocked = append(blocked, client.ObjectKeyFromObject(pod).String())
		}
	}

	if len(blocked) == 0 {
		return "", nil
	}
	return fmt.Sprintf("These host-network Pods are Pending and do not tolerate the taint %s: %s. If the cluster's CNI depends on them, add that toleration to them",
		gate.TaintKey, status.JoinTruncated(blocked)), nil
}

// guardTolerationsHint names the taints that keep an unscheduled guard Pod off Nodes, or returns "".
// The scheduler's own message does not name them. Temporary taints are omitted, because the guard
// should not tolerate those.
func guardTolerationsHint(ctx context.Context, live client.Reader, pods []corev1.Pod) (string, error) {
	unscheduled := slices.IndexFunc(pods, func(pod corev1.Pod) bool { return pod.Spec.NodeName == "" })
	if unscheduled < 0 {
		return "", nil
	}

	nodes := &corev1.NodeList{}
	if err := live.List(ctx, nodes, client.Limit(pages.Size)); err != nil {
		return "", fmt.Errorf("listing Nodes: %w", err)
	}

	untolerated := sets.New[string]()
	for i := range nodes.Items {
		for _, taint := range blockingTaints(&pods[unscheduled], gate.WithoutTemporaryTaints(&nodes.Items[i])) {
			untolerated.Insert(taint.ToString())
		}
	}

	if len(untolerated) == 0 {
		return "", nil
	}
	return fmt.Sprintf("The guard does not tolerate these Node taints: %s. Add a toleration to spec.guard.tolerations of the AetherAddon",
		status.JoinTruncated(sets.List(untolerated))), nil
}

// blockingTaints returns the taints that keep a Pod off a Node. It returns nil if the Pod's node selector
// or affinity excludes the Node anyway.
func blockingTaints(pod *corev1.Pod, node *corev1.Node) []corev1.Taint {
	if matches, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node); !matches {
		return nil
	}
	const allowComparisonOperators = true
	return slices.DeleteFunc(slices.Clone(node.Spec.Taints), func(taint corev1.Taint) bool {
		return taint.Effect == corev1.TaintEffectPreferNoSchedule ||
			scheduling.TolerationsTolerateTaint(logr.Discard(), pod.Spec.Tolerations, &taint, allowComparisonOperators)
	})
}
