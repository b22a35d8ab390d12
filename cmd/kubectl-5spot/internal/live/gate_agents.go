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

package live

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// agentsKey identifies a namespace in a workload cluster. node is empty for the Pods of all Nodes.
type agentsKey struct {
	cluster         client.ObjectKey
	namespace, node string
}

// agentObjects holds the DaemonSets of a namespace, and its Pods by the Node that they run on or are meant for.
type agentObjects struct {
	daemonSets *appsv1.DaemonSetList
	podsByNode map[string][]corev1.Pod
}

// agentReader returns a function that reads each namespace once, however many gates refer to it. For the first Node of a
// Cluster, it reads only the Pods that can belong to that Node.
func (r Reader) agentReader(ctx context.Context, c client.Reader, cluster client.ObjectKey, node string) func(namespace string) (agentObjects, error) {
	podFilters := []client.ListOption{client.MatchingFields{"spec.nodeName": node}, client.MatchingFields{"spec.nodeName": ""}}
	first, _ := r.snapshot.firstNodes.Get(cluster, func() (string, error) { return node, nil })
	if node != first {
		node, podFilters = "", []client.ListOption{&client.ListOptions{}}
	}

	return func(namespace string) (agentObjects, error) {
		return r.snapshot.agents.Get(agentsKey{cluster, namespace, node}, func() (agentObjects, error) {
			return listAgentObjects(ctx, c, namespace, podFilters)
		})
	}
}

func listAgentObjects(ctx context.Context, c client.Reader, namespace string, podFilters []client.ListOption) (agentObjects, error) {
	objects := agentObjects{daemonSets: &appsv1.DaemonSetList{}, podsByNode: map[string][]corev1.Pod{}}
	for _, filter := range podFilters {
		pods := &corev1.PodList{}
		if err := c.List(ctx, pods, client.InNamespace(namespace), filter); err != nil {
			return objects, err
		}
		for _, pod := range pods.Items {
			node := gate.NodeOf(&pod)
			objects.podsByNode[node] = append(objects.podsByNode[node], pod)
		}
	}
	return objects, c.List(ctx, objects.daemonSets, client.InNamespace(namespace))
}

// listDaemonSets returns all DaemonSets of a workload cluster. They only add detail to an answer, so it returns none if
// the user may not list them in all namespaces.
func listDaemonSets(ctx context.Context, c client.Reader) (all []*appsv1.DaemonSet, _ error) {
	list := &appsv1.DaemonSetList{}
	if err := c.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil && !apierrors.IsForbidden(err) {
		return nil, err
	}
	for i := range list.Items {
		all = append(all, &list.Items[i])
	}
	return all, nil
}
