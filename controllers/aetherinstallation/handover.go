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
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// handoverInterval is how often an uninstall lists its Pods. The DaemonSet's status does not count those that wait for
// an agent to stop.
const handoverInterval = 5 * time.Second

// withHandover returns a copy of the uninstall DaemonSet whose Pods are created while the agents still run. If a quota
// or a policy rejects these Pods, no agent stops.
//
// An anti-affinity keeps each Pod off its Node until the agent there is gone. That agent would restore the plugin, and
// a second Pod would preempt a running Pod on a full Node.
func withHandover(ds *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	ds = ds.DeepCopy()
	extendSourceHash(ds, "handover")

	strategy := map[string]any{
		"type":          "RollingUpdate",
		"rollingUpdate": map[string]any{"maxSurge": "100%", "maxUnavailable": int64(0)},
	}
	agents := map[string]any{
		"topologyKey":   corev1.LabelHostname,
		"labelSelector": map[string]any{"matchLabels": map[string]any{agent.NameLabel: agent.Name}},
	}
	antiAffinity := append(podSpecPath("affinity"), "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution")
	return ds, errors.Join(
		unstructured.SetNestedMap(ds.Object, strategy, "spec", "updateStrategy"),
		unstructured.SetNestedSlice(ds.Object, []any{agents}, antiAffinity...),
	)
}

// agentsToHandOver returns the Ready agents that should stop now, because an uninstall Pod waits for their Node.
// Kubernetes itself deletes the unready ones. blocked is the number of Nodes that already cannot start Pods.
//
// An uninstall Pod can still fail to start. Until one has removed the plugin from its Node, only 10% of the Nodes, or
// one, may therefore lack an agent.
func agentsToHandOver(snapshot *nodeSnapshot, blocked int) []corev1.Pod {
	awaited := sets.New[string]()
	for i := range snapshot.pods {
		if pod := &snapshot.pods[i]; isWaitingUninstaller(pod) {
			awaited.Insert(gate.NodeOf(pod))
		}
	}

	agents := slices.DeleteFunc(slices.Clone(snapshot.pods), func(pod corev1.Pod) bool {
		return !gate.IsAgentReady(&pod) || !awaited.Has(pod.Spec.NodeName)
	})

	cleaned := nodesWithPod(snapshot.pods, hasCleanedNode)
	if slices.ContainsFunc(snapshot.nodes, func(node corev1.Node) bool { return snapshot.hasPlugin(&node) && cleaned.Has(node.Name) }) {
		return agents
	}

	limit := max(len(snapshot.nodes)/10, 1)
	allowed := max(limit-blocked, 0)
	return agents[:min(len(agents), allowed)]
}

// isWaitingUninstaller reports whether a Pod of the uninstall exists, but has not been scheduled yet.
func isWaitingUninstaller(pod *corev1.Pod) bool {
	return isUninstaller(pod) && pod.Spec.NodeName == "" && pod.DeletionTimestamp.IsZero()
}
