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

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// reach are the fields of a Pod that decide which Nodes its DaemonSet is meant for.
var reach = []string{"nodeName", "nodeSelector", "affinity", "tolerations"}

func podField(name string) []string { return []string{"spec", "template", "spec", name} }

func reachOf(ds *unstructured.Unstructured) []any {
	values := make([]any, len(reach))
	for i, name := range reach {
		values[i], _, _ = unstructured.NestedFieldNoCopy(ds.Object, podField(name)...)
	}
	return values
}

// keepReach is a DaemonSet that is meant for the Nodes that another is meant for.
func keepReach(ds, of *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	ds = ds.DeepCopy()
	for i, value := range reachOf(of) {
		if value == nil {
			unstructured.RemoveNestedField(ds.Object, podField(reach[i])...)
		} else if err := unstructured.SetNestedField(ds.Object, value, podField(reach[i])...); err != nil {
			return nil, err
		}
	}
	return ds, nil
}

// reaching returns what to apply so that no Node loses the agent which its plugin asks. Where
// Aether is being removed, the DaemonSet comes to all Nodes that the present one is meant for.
// Else lost names the Nodes that would lose theirs, and nothing is to be applied.
func reaching(ctx context.Context, live client.Reader, want []*unstructured.Unstructured, present *unstructured.Unstructured, removing bool) (_ []*unstructured.Unstructured, lost []string, err error) {
	i := slices.IndexFunc(want, isAgents)
	next := asTyped[appsv1.DaemonSet](want[i])
	if next == nil || equality.Semantic.DeepEqual(reachOf(want[i]), reachOf(present)) {
		return want, nil, nil // What is no DaemonSet at all is refused by the API server.
	}
	pods, err := listAgentPods(ctx, live)
	if err != nil {
		return nil, nil, err
	}
	nodes := &corev1.NodeList{}
	if err := live.List(ctx, nodes); err != nil {
		return nil, nil, fmt.Errorf("listing Nodes: %w", err)
	}
	if lost = nodesLosingAgent(next, nodes.Items, pods); len(lost) == 0 || !removing {
		return want, lost, nil
	}
	want = slices.Clone(want)
	want[i], err = keepReach(want[i], present)
	return want, nil, err
}

// abandoned names the Nodes that have one of the agents, and that a DaemonSet is not meant for.
func nodesLosingAgent(by *appsv1.DaemonSet, nodes []corev1.Node, agents []corev1.Pod) []string {
	served := sets.New[string]()
	for i := range agents {
		if installerStarted(&agents[i]) {
			served.Insert(agents[i].Spec.NodeName)
		}
	}
	var names []string
	for i := range nodes {
		node := &nodes[i]
		if served.Has(node.Name) && node.DeletionTimestamp.IsZero() && !gate.MeantFor(by, gate.Lasting(node)) {
			names = append(names, node.Name)
		}
	}
	return names
}

// hasRun tells whether an agent may have put the plugin on its Node. One that never started has
// not: some Nodes can run none, and to leave them out is what mends that.
func installerStarted(pod *corev1.Pod) bool {
	return pod.Status.Phase != corev1.PodPending || slices.ContainsFunc(pod.Status.InitContainerStatuses, func(c corev1.ContainerStatus) bool {
		return c.State.Waiting == nil || c.RestartCount > 0
	})
}
