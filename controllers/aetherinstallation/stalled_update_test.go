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
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestNextOutdatedAgentsContinuesOnlyAnUpdateThatUnreachableNodesHaveStopped(t *testing.T) {
	type host struct{ updated, started, ready, available, unreachable bool }
	var (
		outdated = host{started: true, ready: true, available: true}
		updated  = host{updated: true, started: true, ready: true, available: true}
		justUp   = host{updated: true, started: true, ready: true}
		broken   = host{updated: true}
		off      = host{started: true, unreachable: true}
		cutOff   = host{updated: true, started: true, unreachable: true}
	)

	for name, row := range map[string]struct {
		hosts []host
		want  []string
	}{
		"all Nodes are reachable":                 {[]host{outdated, outdated}, nil},
		"a host is off":                           {[]host{off, outdated, outdated}, []string{"node-1"}},
		"the first agent has been replaced":       {[]host{off, updated, outdated}, []string{"node-2"}},
		"only the host that is off is outdated":   {[]host{off, updated, updated}, nil},
		"the new agent has only just turned up":   {[]host{off, justUp, outdated}, nil},
		"the new agent does not start":            {[]host{off, broken, outdated}, nil},
		"the new agent may have cut off its Node": {[]host{off, cutOff, outdated}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			rendered, err := renderer.Install(v1alpha1.AetherSpec{})
			g.Expect(err).NotTo(HaveOccurred())

			ds, snapshot := findAgents(rendered), &nodeSnapshot{}
			for i, h := range row.hosts {
				node := testNode(fmt.Sprint("node-", i))
				if h.unreachable {
					node = testNode(node.Name, corev1.TaintNodeUnreachable)
				}

				pod := agentOn(node.Name)
				if h.updated {
					pod.Labels, pod.CreationTimestamp = map[string]string{appsv1.ControllerRevisionHashLabelKey: "new"}, metav1.NewTime(noon)
					ds.Status.UpdatedNumberScheduled++
				}
				if h.started {
					pod.Status.Phase = corev1.PodRunning
				}
				if h.ready {
					pod.Status.Conditions[0].Status = corev1.ConditionTrue
				}
				if h.available {
					ds.Status.NumberAvailable++
				}

				ds.Status.DesiredNumberScheduled++
				snapshot.nodes, snapshot.pods = append(snapshot.nodes, *node), append(snapshot.pods, pod)
			}

			var nodes []string
			for _, pod := range nextOutdatedAgents(ds, snapshot) {
				nodes = append(nodes, pod.Spec.NodeName)
			}
			g.Expect(nodes).To(Equal(row.want))
		})
	}
}
