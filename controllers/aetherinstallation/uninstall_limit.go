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
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// allNodes is the maxUnavailable that replaces all agents at once.
var allNodes = intstr.FromString("100%")

// withUninstallLimit returns a copy of the uninstall DaemonSet whose maxUnavailable is the result of uninstallLimit.
// The limit is a part of the manifest hash, so the DaemonSet is applied again whenever the limit changes.
func withUninstallLimit(ds *unstructured.Unstructured, inv *inventory, rendered *appsv1.DaemonSet, snapshot *nodeSnapshot) (*unstructured.Unstructured, error) {
	limit := uninstallLimit(asTyped[appsv1.DaemonSet](ds), inv, rendered, snapshot)
	var value any = int64(limit.IntVal)
	if limit.Type == intstr.String {
		value = limit.StrVal
	}

	ds = ds.DeepCopy()
	extendSourceHash(ds, limit.String())
	return ds, unstructured.SetNestedField(ds.Object, value, "spec", "updateStrategy", "rollingUpdate", "maxUnavailable")
}

// uninstallLimit returns the maxUnavailable for the next uninstall DaemonSet.
//
// Each agent is stopped before its uninstall Pod is created. If a quota or a policy rejects that Pod, or if it cannot
// start, its Node can start no Pods. The uninstall therefore stops the agents of only 10% of the Nodes, or of one,
// until an uninstall Pod has cleaned its Node. Then it stops all others.
func uninstallLimit(next *appsv1.DaemonSet, inv *inventory, rendered *appsv1.DaemonSet, snapshot *nodeSnapshot) intstr.IntOrString {
	if inv.agents() == nil {
		return allNodes // No agent is left to keep.
	}

	hasAgent := nodesWithPod(snapshot.pods, gate.IsAgentReady)
	isTargeted := func(node *corev1.Node) bool { return gate.ShouldRunAgent(next, node) }
	lacksAgent := func(node *corev1.Node) bool { return isTargeted(node) && !hasAgent.Has(node.Name) }

	if applied := appliedUninstallLimit(inv.agents()); applied != nil {
		if slices.ContainsFunc(snapshot.pods, func(pod corev1.Pod) bool { return hasCleanedNode(&pod) }) {
			return allNodes
		}

		// While a reachable Node waits for its cleanup, the uninstall Pods may be at fault, so no further agent must stop.
		// Otherwise, the limit is computed again, because Nodes that have since joined or gone down may have used it up.
		if len(nodesBlockedByUninstall(next, inv, rendered, snapshot)) > 0 || hasAgent.Len() == 0 {
			return *applied
		}
	}

	// Nodes without a Ready agent count against maxUnavailable. Raise it by their number, so that they do not
	// block the uninstall on healthy Nodes.
	unavailable := len(nodeNames(snapshot.nodes, lacksAgent))
	tenth := max(len(nodeNames(snapshot.nodes, isTargeted))/10, 1)
	return intstr.FromInt(unavailable + tenth)
}

// appliedUninstallLimit returns the maxUnavailable of the agent DaemonSet, or nil if the uninstall has not begun.
func appliedUninstallLimit(ds *appsv1.DaemonSet) *intstr.IntOrString {
	update := ds.Spec.UpdateStrategy.RollingUpdate
	if update == nil || !gate.UninstallsAether(&ds.Spec.Template.Spec) {
		return nil
	}
	return update.MaxUnavailable
}
