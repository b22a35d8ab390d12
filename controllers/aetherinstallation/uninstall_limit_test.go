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
	"strconv"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestWithUninstallLimitStopsFewAgentsUntilANodeIsClean(t *testing.T) {
	install, err := renderer.Install(v1alpha1.AetherSpec{})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	uninstall, err := renderer.Uninstall(v1alpha1.AetherSpec{})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())

	type host struct {
		// runs is the DaemonSet of the Node's Pod, or nil if the Node has no Pod.
		runs                                   *appsv1.DaemonSet
		ready, hasPlugin, unreachable, windows bool
	}
	var (
		healthy  = host{runs: findAgents(install), ready: true, hasPlugin: true}
		crashing = host{runs: findAgents(install), hasPlugin: true}
		down     = host{runs: findAgents(install), hasPlugin: true, unreachable: true}
		rejected = host{hasPlugin: true}
		starting = host{runs: findAgents(uninstall), hasPlugin: true}
		cleaned  = host{runs: findAgents(uninstall), ready: true, hasPlugin: true}
		joined   = host{runs: findAgents(uninstall)}
	)

	for name, row := range map[string]struct {
		// applied is the limit of the uninstall DaemonSet, or empty if the uninstall has not begun.
		applied          string
		healthy          int
		others           []host
		incompleteRecord bool
		want             string
	}{
		"a small cluster starts with one Node":                  {healthy: 6, want: "1"},
		"a large cluster starts with 10%":                       {healthy: 40, want: "4"},
		"Nodes without a Ready agent do not use up the limit":   {healthy: 38, others: []host{down, crashing}, want: "6"},
		"a Node that runs no agent does not count":              {healthy: 19, others: []host{{windows: true}}, want: "1"},
		"the Pod of an earlier uninstall proves nothing":        {healthy: 5, others: []host{cleaned}, want: "1"},
		"a rejected Pod keeps the limit":                        {applied: "1", healthy: 5, others: []host{rejected}, want: "1"},
		"a Pod that does not start keeps the limit":             {applied: "1", healthy: 5, others: []host{starting}, want: "1"},
		"a rejected Pod keeps the limit as Nodes join and fail": {applied: "1", healthy: 5, others: []host{rejected, joined, down}, want: "1"},
		"a rejected Pod keeps the limit without a record":       {applied: "1", healthy: 5, others: []host{{}}, incompleteRecord: true, want: "1"},
		"a Node that has joined frees its slot":                 {applied: "1", healthy: 6, others: []host{joined}, want: "2"},
		"a Node that has gone down frees its slot":              {applied: "1", healthy: 5, others: []host{down}, want: "2"},
		"a clean Node ends the limit":                           {applied: "2", healthy: 4, others: []host{cleaned, rejected}, want: "100%"},
		"the limit does not return if the clean Node leaves":    {applied: "100%", others: []host{down}, want: "100%"},
	} {
		t.Run(name, func(t *testing.T) {
			g, snapshot := NewWithT(t), &nodeSnapshot{installed: sets.New[string]()}
			for i, h := range append(slices.Repeat([]host{healthy}, row.healthy), row.others...) {
				node := testNode(fmt.Sprint("node-", i))
				if h.unreachable {
					node = testNode(node.Name, corev1.TaintNodeUnreachable)
				}
				if h.windows {
					node.Labels[corev1.LabelOSStable] = "windows"
				}
				snapshot.nodes = append(snapshot.nodes, *node)
				if h.hasPlugin {
					snapshot.installed.Insert(node.Name)
				}
				if h.runs == nil {
					continue
				}

				pod := agentOn(node.Name)
				pod.Spec.InitContainers = h.runs.Spec.Template.Spec.InitContainers
				if h.ready {
					pod.Status.Phase, pod.Status.Conditions[0].Status = corev1.PodRunning, corev1.ConditionTrue
				}
				snapshot.pods = append(snapshot.pods, pod)
			}

			current := findAgents(install)
			if row.applied != "" {
				current = findAgents(uninstall)
				current.Spec.UpdateStrategy.RollingUpdate.MaxUnavailable = new(intstr.Parse(row.applied))
			}
			inv := &inventory{parent: &corev1.ConfigMap{}, members: map[string]client.Object{agentsID: cachedObject{Object: current}}}
			inv.parent.Annotations = map[string]string{nodeRecordAnnotation: strconv.FormatBool(!row.incompleteRecord)}

			ds, err := withUninstallLimit(uninstall[indexOf(uninstall, agentsID)], inv, findAgents(uninstall), snapshot)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(asTyped[appsv1.DaemonSet](ds).Spec.UpdateStrategy.RollingUpdate.MaxUnavailable).To(HaveValue(Equal(intstr.Parse(row.want))))
			g.Expect(sourceHash(ds)).To(HaveSuffix("-"+row.want), "a new limit must be applied")
			g.Expect(findAgents(uninstall).Spec.UpdateStrategy.RollingUpdate.MaxUnavailable.String()).To(Equal("100%"), "the shared manifests must not be modified")
		})
	}
}
