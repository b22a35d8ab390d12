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
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

func readyAgentOn(node string) corev1.Pod {
	pod := agentOn(node)
	pod.Status.Phase, pod.Status.Conditions[0].Status = corev1.PodRunning, corev1.ConditionTrue
	return pod
}

func asUninstaller(pod corev1.Pod) corev1.Pod {
	pod.Spec.InitContainers = []corev1.Container{{Args: []string{"uninstall"}}}
	return pod
}

// uninstallerFor returns an uninstall Pod that the scheduler keeps off a Node.
func uninstallerFor(node string) corev1.Pod {
	pod := asUninstaller(agentOn(node))
	pod.Name, pod.Spec.NodeName, pod.Spec.Affinity = "waiting-"+node, "", requireNodes(termsForNodeNames([]string{node}))
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "didn't match pod anti-affinity rules"}}
	return pod
}

func TestAgentsToHandOverStopsFewAgentsUntilANodeIsClean(t *testing.T) {
	type host struct{ hasAgent, isAwaited, isClean, hasPlugin bool }
	var (
		awaited  = host{hasAgent: true, isAwaited: true, hasPlugin: true}
		rejected = host{hasAgent: true, hasPlugin: true}
		cleaned  = host{isClean: true, hasPlugin: true}
		joined   = host{isClean: true}
	)

	for name, row := range map[string]struct {
		awaited       int
		others        []host
		blocked, want int
	}{
		"the uninstall Pods are rejected":                 {others: []host{rejected, rejected}},
		"a small cluster starts with one Node":            {awaited: 6, want: 1},
		"a large cluster starts with 10%":                 {awaited: 40, want: 4},
		"the first uninstall Pod does not start":          {awaited: 5, blocked: 1},
		"more Nodes than the limit lack an agent":         {awaited: 5, blocked: 3},
		"a Node that never had the plugin proves nothing": {awaited: 5, others: []host{joined}, blocked: 1},
		"a clean Node ends the limit":                     {awaited: 5, others: []host{cleaned}, want: 5},
		"an agent without a successor outlasts the limit": {awaited: 2, others: []host{cleaned, rejected}, want: 2},
	} {
		t.Run(name, func(t *testing.T) {
			snapshot := &nodeSnapshot{installed: sets.New[string]()}
			for i, h := range append(slices.Repeat([]host{awaited}, row.awaited), row.others...) {
				node := fmt.Sprint("node-", i)
				snapshot.nodes = append(snapshot.nodes, *testNode(node))
				if h.hasPlugin {
					snapshot.installed.Insert(node)
				}
				if h.hasAgent {
					snapshot.pods = append(snapshot.pods, readyAgentOn(node))
				}
				if h.isAwaited {
					snapshot.pods = append(snapshot.pods, uninstallerFor(node))
				}
				if h.isClean {
					snapshot.pods = append(snapshot.pods, asUninstaller(readyAgentOn(node)))
				}
			}
			NewWithT(t).Expect(agentsToHandOver(snapshot, row.blocked)).To(HaveLen(row.want))
		})
	}
}

func TestReconcileStopsAnAgentOnlyOnceItsUninstallPodExists(t *testing.T) {
	f := newInstalledFixture(t)
	pods := func() []corev1.Pod {
		list := &corev1.PodList{}
		f.Expect(f.live.List(f.ctx, list)).To(Succeed())
		return list.Items
	}

	f.uninstall()
	ds := f.agents()
	f.Expect(ds.Spec.UpdateStrategy.RollingUpdate.MaxUnavailable.String()).To(Equal("0"), "Kubernetes must stop no Ready agent")
	f.Expect(pods()).To(ConsistOf(HaveField("Name", agent.Name)))

	successor := uninstallerFor("a")
	successor.Namespace, successor.Labels = agent.Namespace, ds.Spec.Template.Labels
	f.Expect(f.live.Create(f.ctx, &successor)).To(Succeed())
	f.reconcile()
	f.Expect(pods()).To(ConsistOf(HaveField("Name", successor.Name)))
}

func TestExplainPodsIgnoresUninstallPodsThatWaitForAnAgent(t *testing.T) {
	g := NewWithT(t)
	waiting := []corev1.Pod{readyAgentOn("a"), uninstallerFor("a"), readyAgentOn("b"), uninstallerFor("b")}
	failing := asUninstaller(agentOn("c", containerWaiting("ErrImagePull", "not found")))
	g.Expect(explainPods(agent.Name, append(waiting, failing), nil, nil)).To(Equal("c: image agent:v2 cannot be pulled: not found"))
	g.Expect(explainPods(agent.Name, waiting, nil, sets.New("b"))).To(Equal("b: the Node is not Ready"))
}
