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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

func TestNodesLosingAgent(t *testing.T) {
	const gpu, plain = "gpu", "plain"
	node := func(taints ...string) corev1.Node {
		n := corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", Labels: map[string]string{"pool": gpu}}}
		for _, key := range taints {
			n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule})
		}
		return n
	}
	leaving := node(gpu)
	leaving.DeletionTimestamp = &metav1.Time{Time: time.Now()}
	pod := func(phase corev1.PodPhase, installers ...corev1.ContainerStatus) []corev1.Pod {
		return []corev1.Pod{{Spec: corev1.PodSpec{NodeName: "node"}, Status: corev1.PodStatus{Phase: phase, InitContainerStatuses: installers}}}
	}
	running := pod(corev1.PodRunning)
	notReady := pod(corev1.PodRunning)
	notReady[0].Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse}}
	waiting := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{}}

	for _, row := range []struct {
		name   string
		pool   string
		node   corev1.Node
		agents []corev1.Pod
		want   bool
	}{
		{"a taint is no longer tolerated", gpu, node(gpu), running, true},
		{"the selector no longer matches", plain, node(), running, true},
		{"the Node keeps its agent", gpu, node(), running, false},
		{"an agent that is not Ready for a while", gpu, node(gpu), notReady, true},
		{"no agent", gpu, node(gpu), nil, false},
		{"an agent on another Node", gpu, node(gpu), []corev1.Pod{{Spec: corev1.PodSpec{NodeName: "other"}}}, false},
		{"an agent that never started", gpu, node(gpu), pod(corev1.PodPending, corev1.ContainerStatus{State: waiting}), false},
		{"an agent that is restarting", gpu, node(gpu), pod(corev1.PodPending, corev1.ContainerStatus{State: waiting, RestartCount: 1}), true},
		{"an agent whose installer is running", gpu, node(gpu), pod(corev1.PodPending, corev1.ContainerStatus{}), true},
		{"an agent that was deleted before it started", gpu, node(gpu), pod(corev1.PodFailed, corev1.ContainerStatus{
			State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "ContainerStatusUnknown"}},
		}), false},
		{"a Node that is being deleted", gpu, leaving, running, false},
		{"a Node that is down", gpu, node(corev1.TaintNodeUnreachable), running, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			ds := &appsv1.DaemonSet{}
			ds.Spec.Template.Spec.NodeSelector = map[string]string{"pool": row.pool}
			ds.Spec.Template.Spec.Tolerations = []corev1.Toleration{{Key: gate.TaintKey, Operator: corev1.TolerationOpExists}}
			var want []string
			if row.want {
				want = []string{"node"}
			}
			NewWithT(t).Expect(nodesLosingAgent(ds, []corev1.Node{row.node}, row.agents)).To(Equal(want))
		})
	}
}

// testNode returns a Linux Node whose UID equals its name, with a NoSchedule taint for each key.
func testNode(name string, taintKeys ...string) *corev1.Node {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{
		Name: name, UID: types.UID(name), Labels: map[string]string{corev1.LabelOSStable: "linux", corev1.LabelArchStable: "amd64"},
	}}
	for _, key := range taintKeys {
		node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule})
	}
	return node
}

// narrowTolerations is a spec whose agents tolerate none of the taints used in tests.
var narrowTolerations = v1alpha1.AetherSpec{Agent: v1alpha1.AetherAgent{Tolerations: []corev1.Toleration{{Key: "unused"}}}}

func TestWithUninstallPlacementReachesEveryNodeThatMayHaveThePlugin(t *testing.T) {
	g := NewWithT(t)
	rendered, err := renderer.Uninstall(narrowTolerations)
	g.Expect(err).NotTo(HaveOccurred())
	tainted, relabeled, windows := testNode("tainted", "batch"), testNode("relabeled"), testNode("windows")
	relabeled.Labels, windows.Labels[corev1.LabelOSStable] = nil, "windows"
	widened, err := withUninstallPlacement(rendered[indexOf(rendered, agentsID)],
		&nodeSnapshot{nodes: []corev1.Node{*tainted, *relabeled, *windows}, installed: sets.New("relabeled")})
	g.Expect(err).NotTo(HaveOccurred())
	for node, targeted := range map[*corev1.Node]bool{tainted: true, relabeled: true, windows: false} {
		g.Expect(gate.ShouldRunAgent(asTyped[appsv1.DaemonSet](widened), node)).To(Equal(targeted), node.Name)
	}
}
