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
	"strconv"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestUninstallUsesTheImageOfAReadyAgentIfTheDesiredImageHasFailed(t *testing.T) {
	const wanted, other = "agent:v2", "agent:v1"
	uninstall, err := renderer.Uninstall(v1alpha1.AetherSpec{Images: v1alpha1.AetherImages{Agent: wanted}})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for name, row := range map[string]struct {
		// ready holds, for each image that agents run, whether one of those agents is Ready.
		ready   map[string]bool
		untried bool
		image   string
	}{
		"the last rollout is complete":       {map[string]bool{wanted: true}, false, wanted},
		"a rollout is in progress":           {map[string]bool{wanted: true, other: true}, false, wanted},
		"the new image cannot be pulled":     {map[string]bool{wanted: false, other: true}, false, other},
		"another release is still installed": {map[string]bool{other: true}, true, wanted},
		"no agent is Ready":                  {map[string]bool{wanted: false, other: false}, false, wanted},
		"all agent Pods were deleted":        {nil, false, wanted},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			snapshot := &nodeSnapshot{}
			for image, ready := range row.ready {
				pod := &corev1.Pod{
					ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: image, Labels: map[string]string{agent.NameLabel: agent.Name}},
					Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "mesh", Image: "mesh"}, {Name: agent.Name, Image: image}}},
				}
				if ready {
					pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
				}
				snapshot.pods = append(snapshot.pods, *pod)
			}
			s := &scope{deleting: true, currentRelease: !row.untried, snapshot: snapshot}
			desired, err := s.desiredObjects(newInventory(), uninstall)
			g.Expect(err).NotTo(HaveOccurred())
			pod := findAgents(desired).Spec.Template.Spec
			g.Expect([]string{pod.InitContainers[0].Image, pod.Containers[0].Image}).To(HaveEach(row.image))
			g.Expect(findAgents(uninstall).Spec.Template.Spec.Containers[0].Image).To(Equal(wanted), "the shared manifests must not be modified")
		})
	}
}

func TestNodesAwaitingUninstall(t *testing.T) {
	rendered, err := renderer.Uninstall(narrowTolerations)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for name, row := range map[string]struct {
		recorded, incompleteRecord, tainted, pullFails, timedOut, cleaned bool
		wait                                                              bool
	}{
		"a recorded Node is awaited even if its Pod fails":      {recorded: true, tainted: true, pullFails: true, timedOut: true, wait: true},
		"a cleaned Node is done even if its Pod is not Ready":   {recorded: true, cleaned: true},
		"an unrecorded Node gets time to start its Pod":         {wait: true},
		"an unrecorded Node is skipped if its Pod fails":        {pullFails: true},
		"an unrecorded Node is skipped after the timeout":       {timedOut: true},
		"with an incomplete record, a selected Node is awaited": {incompleteRecord: true, pullFails: true, timedOut: true, wait: true},
		"with an incomplete record, an excluded Node times out": {incompleteRecord: true, tainted: true, timedOut: true},
	} {
		t.Run(name, func(t *testing.T) {
			g, node, pod := NewWithT(t), testNode("a"), agentOn("a")
			pod.Spec.InitContainers = findAgents(rendered).Spec.Template.Spec.InitContainers
			if row.tainted {
				node = testNode("a", "batch")
			}
			if row.pullFails {
				pod.Status.InitContainerStatuses = []corev1.ContainerStatus{containerWaiting("ErrImagePull", "not found")}
			}
			if row.cleaned {
				pod.Status.Phase = corev1.PodRunning
			}
			snapshot := &nodeSnapshot{nodes: []corev1.Node{*node}, pods: []corev1.Pod{pod}}
			if row.recorded {
				snapshot.installed = sets.New("a")
			}
			ds, err := withUninstallPlacement(rendered[indexOf(rendered, agentsID)], snapshot)
			g.Expect(err).NotTo(HaveOccurred())
			ds.SetCreationTimestamp(metav1.NewTime(noon))
			inv := &inventory{observedAt: noon, parent: &corev1.ConfigMap{}, members: map[string]client.Object{agentsID: ds}}
			inv.parent.Annotations = map[string]string{nodeRecordAnnotation: strconv.FormatBool(!row.incompleteRecord)}
			if row.timedOut {
				inv.observedAt = noon.Add(unrecordedNodeTimeout)
			}
			g.Expect(slices.Contains(nodesAwaitingUninstall(inv, findAgents(rendered), snapshot), "a")).To(Equal(row.wait))
		})
	}
}

func TestReportCleanupRequeuesForTheWarning(t *testing.T) {
	s := &scope{installation: &v1alpha1.AetherInstallation{}}
	s.installation.DeletionTimestamp = new(metav1.NewTime(time.Now().Add(-time.Minute)))
	s.reportCleanup([]string{"a"}, nil)
	NewWithT(t).Expect(s.result.RequeueAfter).To(And(BeNumerically(">", 0), BeNumerically("<=", time.Minute)))
}

func TestNodesPossiblyMissed(t *testing.T) {
	g := NewWithT(t)
	unpatched, err := renderer.Uninstall(v1alpha1.AetherSpec{})
	g.Expect(err).NotTo(HaveOccurred())
	rendered, err := renderer.Uninstall(v1alpha1.AetherSpec{Patches: []v1alpha1.Patch{{Patch: `{apiVersion: apps/v1, kind: DaemonSet,
  metadata: {name: aether-agent, namespace: aether-system}, spec: {template: {spec: {nodeSelector: {mesh: enabled}}}}}`}}})
	g.Expect(err).NotTo(HaveOccurred())
	selected, windows := testNode("selected"), testNode("windows")
	selected.Labels["mesh"], windows.Labels[corev1.LabelOSStable] = "enabled", "windows"
	snapshot := &nodeSnapshot{nodes: []corev1.Node{*selected, *windows, *testNode("recorded"), *testNode("relabeled", "batch")}, installed: sets.New("recorded")}
	ds, err := withUninstallPlacement(rendered[indexOf(rendered, agentsID)], snapshot)
	g.Expect(err).NotTo(HaveOccurred())
	inv := &inventory{parent: &corev1.ConfigMap{}, members: map[string]client.Object{agentsID: ds}}
	g.Expect(nodesPossiblyMissed(inv, findAgents(unpatched), snapshot)).To(ConsistOf("relabeled"))
	inv.parent.Annotations = map[string]string{nodeRecordAnnotation: "true"}
	g.Expect(nodesPossiblyMissed(inv, findAgents(unpatched), snapshot)).To(BeEmpty())
}

// Any one trace is enough, because a user can delete the others.
func TestMayHaveHadAgentsNeedsOnlyOneTrace(t *testing.T) {
	parent, member := &corev1.ConfigMap{}, &metav1.PartialObjectMetadata{}
	for name, row := range map[string]struct {
		inventory       inventory
		readyGeneration int64
		want            bool
	}{
		"only the Namespace exists":        {inventory: inventory{members: map[string]client.Object{"namespace": member}}},
		"the install ended before agents":  {inventory: inventory{parent: parent, members: map[string]client.Object{"namespace": member, "role": member}}},
		"the DaemonSet exists":             {inventory: inventory{parent: parent, members: map[string]client.Object{agentsID: member}}, want: true},
		"the parent records the DaemonSet": {inventory: inventory{parent: &corev1.ConfigMap{Data: map[string]string{agentsID: "digest"}}}, want: true},
		"the parent was deleted":           {inventory: inventory{members: map[string]client.Object{"namespace": member, "role": member}}, want: true},
		"Aether was Ready once":            {readyGeneration: 1, want: true},
	} {
		s := &scope{installation: &v1alpha1.AetherInstallation{}}
		s.installation.Status.ReadyGeneration = row.readyGeneration
		NewWithT(t).Expect(s.mayHaveHadAgents(&row.inventory)).To(Equal(row.want), name)
	}
}
