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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

func TestAbandoned(t *testing.T) {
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
		{"a taint that is tolerated no more", gpu, node(gpu), running, true},
		{"a selector that matches no more", plain, node(), running, true},
		{"one that keeps its agent", gpu, node(), running, false},
		{"an agent that is not Ready for a while", gpu, node(gpu), notReady, true},
		{"no agent", gpu, node(gpu), nil, false},
		{"an agent elsewhere", gpu, node(gpu), []corev1.Pod{{Spec: corev1.PodSpec{NodeName: "other"}}}, false},
		{"an agent that never started", gpu, node(gpu), pod(corev1.PodPending, corev1.ContainerStatus{State: waiting}), false},
		{"an agent that starts again", gpu, node(gpu), pod(corev1.PodPending, corev1.ContainerStatus{State: waiting, RestartCount: 1}), true},
		{"an agent whose installer is at work", gpu, node(gpu), pod(corev1.PodPending, corev1.ContainerStatus{}), true},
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
