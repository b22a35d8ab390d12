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
	corev1 "k8s.io/api/core/v1"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

const (
	// podSelector selects the agents and the guards, so that they share one watch.
	podSelector = agent.NameLabel + " in (" + agent.Name + "," + agent.GuardName + ")"
	// podIndex finds the agents by the name of their Node, and the guards by allGuards. No Node can have that name.
	podIndex  = "group"
	allGuards = "/guards"
)

var podIndexers = toolscache.Indexers{podIndex: func(item any) ([]string, error) {
	pod := item.(*corev1.Pod)
	if isGuard(pod) {
		return []string{allGuards}, nil
	}
	return []string{pod.Spec.NodeName}, nil
}}

func isGuard(pod *corev1.Pod) bool { return pod.Labels[agent.NameLabel] == agent.GuardName }

func trimPod(pod *corev1.Pod) *corev1.Pod {
	kept := replica.TrimPod(pod)
	if isGuard(pod) {
		kept.Labels = pod.Labels
	}
	return kept
}

// cachedPods returns the agents of a Node, or the guards if group is allGuards.
func (s *Standby) cachedPods(group string) []corev1.Pod {
	items, _ := s.pods.Store.(toolscache.Indexer).ByIndex(podIndex, group) // This fails only for an unknown index.
	return lists.Map(items, func(item any) corev1.Pod { return *item.(*corev1.Pod) })
}

// cachedNode returns a Node that must not be modified, or nil.
func (s *Standby) cachedNode(name string) *corev1.Node {
	item, _, _ := s.nodes.Store.GetByKey(name)
	node, _ := item.(*corev1.Node)
	return node
}

// cachedNodes returns Nodes that must not be modified.
func (s *Standby) cachedNodes() []*corev1.Node {
	return lists.Map(s.nodes.Store.List(), func(item any) *corev1.Node { return item.(*corev1.Node) })
}
