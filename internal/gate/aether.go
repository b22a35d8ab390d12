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

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether/names"
)

// AetherDaemonSet is the DaemonSet of Aether's agent in a workload cluster.
var AetherDaemonSet = types.NamespacedName{Namespace: names.Namespace, Name: names.Agent}

// AetherAgent holds Aether's DaemonSet and the Pods of its namespace on one Node.
type AetherAgent struct {
	DaemonSet appsv1.DaemonSet
	Pods      corev1.PodList
}

// NeedsAetherTaint reports whether a new Node must wait for Aether's agent. pods are the Pods on the Node. A Pod
// that is older than the Node may have an outdated Ready status. The manager calls it to add Aether's taint in the
// write that removes the pending taint, and to check whether a Machine's Node still waits for Aether.
//
// Every taint that may belong to a NodeGate is ignored, because the gate may not have annotated the Node yet. If such
// a taint lasts, the guard removes Aether's taint again.
func NeedsAetherTaint(ds *appsv1.DaemonSet, pods []corev1.Pod, node *corev1.Node) bool {
	if !ds.DeletionTimestamp.IsZero() || UninstallsAether(&ds.Spec.Template.Spec) {
		return false
	}

	for _, pod := range NewAgent(ds, pods).Pods {
		predatesNode := pod.created.Before(node.CreationTimestamp.Time)
		if pod.Ready && !predatesNode {
			return false
		}
	}

	lasting := withoutTaints(node, func(t corev1.Taint) bool { return mayBeTemporary(node, t) })
	return ShouldRunAgent(ds, lasting) // This is also false if the DaemonSet does not tolerate Aether's taint.
}

// UninstallsAether reports whether a Pod of Aether's DaemonSet runs the uninstaller instead of the agent.
func UninstallsAether(pod *corev1.PodSpec) bool {
	return slices.ContainsFunc(pod.InitContainers, func(c corev1.Container) bool { return slices.Equal(c.Args, []string{"uninstall"}) })
}
