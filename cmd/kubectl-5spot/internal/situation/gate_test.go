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

package situation

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func TestGateExplainsSelectorsConditionsAndTheDeadline(t *testing.T) {
	g, node := NewWithT(t), &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: "a.io/not-ready", Effect: corev1.TaintEffectNoSchedule}}}}
	object := &v1alpha1.NodeGate{ObjectMeta: metav1.ObjectMeta{Name: "gpu"}, Spec: v1alpha1.NodeGateSpec{
		Taint: v1alpha1.NodeGateTaint{Key: "a.io/not-ready"}, DaemonSets: []v1alpha1.NodeGateDaemonSet{{Name: "driver"}},
		NodeSelector:   &metav1.LabelSelector{MatchLabels: map[string]string{"pool": "gpu"}},
		NodeConditions: []v1alpha1.NodeGateCondition{{Type: "GPUReady", Status: "True"}}, Timeout: &metav1.Duration{Duration: 20 * time.Minute},
	}}
	reasons := func() []string { return Gate(object, "cluster", node, nil, nil).Because }
	g.Expect(reasons()).To(ConsistOf(ContainSubstring("spec.nodeSelector does not match")))
	node.Labels = object.Spec.NodeSelector.MatchLabels
	g.Expect(reasons()).To(HaveExactElements(ContainSubstring("runs on it yet"), "The Node has no condition GPUReady.", ContainSubstring("20m0s (spec.timeout)")))
	object.Spec.DaemonSets, node.Status.Conditions = nil, []corev1.NodeCondition{{Type: "GPUReady", Status: "True"}}
	g.Expect(reasons()).To(ConsistOf(ContainSubstring("new heartbeat")))
	node.Annotations = map[string]string{v1alpha1.SkipGatesAnnotation: "gpu"}
	g.Expect(reasons()).To(ConsistOf(ContainSubstring(v1alpha1.SkipGatesAnnotation)))
}

func TestGateDoesNotClaimATaintThatAnAetherInstallationManages(t *testing.T) {
	g := NewWithT(t)
	object := &v1alpha1.NodeGate{Spec: v1alpha1.NodeGateSpec{Taint: v1alpha1.NodeGateTaint{Key: gate.TaintKey}}}
	object.Status.Problems = []v1alpha1.NodeGateProblem{{Cluster: "a", Reason: v1alpha1.GateKeyInUseReason, Message: "AetherInstallation a manages the taint"}}
	node := gatetest.NewNode(gatetest.WithTaints(gate.Aether.Taint()))
	answer := Gate(object, "a", node, nil, nil)
	g.Expect(answer.Says).To(ContainSubstring("does not keep Pods off"))
	g.Expect(answer.Because).To(ConsistOf(ContainSubstring("AetherInstallation a manages the taint")))
	g.Expect(Gate(object, "b", node, nil, nil).Says).To(ContainSubstring("keeps Pods off"))
}

func TestGateNamesTheDaemonSetsThatLackAToleration(t *testing.T) {
	g := NewWithT(t)
	const key gate.Key = "a.io/not-ready"
	object := &v1alpha1.NodeGate{Spec: v1alpha1.NodeGateSpec{Taint: v1alpha1.NodeGateTaint{Key: string(key)}}}
	plugin := gatetest.NewDaemonSet(func(p *corev1.PodSpec) { p.Tolerations[0].Key = string(key) })
	worker := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: "nfd", Name: "worker"}}
	reasonsWith := func(taint corev1.Taint) []string {
		node := gatetest.NewNode(gatetest.WithTaints(taint))
		return Gate(object, "cluster", node, []gate.Agent{{DaemonSet: plugin}}, []*appsv1.DaemonSet{plugin, worker}).Because
	}
	g.Expect(reasonsWith(key.Taint())).To(ContainElement(ContainSubstring("gated Node: nfd/worker. ")))
	batch := corev1.Taint{Key: "workload", Value: "batch", Effect: corev1.TaintEffectNoSchedule}
	g.Expect(reasonsWith(batch)).To(HaveExactElements(HavePrefix("None of its"), ContainSubstring("does not tolerate the Node's taint workload=batch")))
}

func TestGateNamesThePendingTaintOfAHeldNode(t *testing.T) {
	g := NewWithT(t)
	nodeGate := &v1alpha1.NodeGate{}
	nodeGate.Spec.Taint.Key = "example.com/not-ready"
	namesTaint := ContainElement(ContainSubstring(v1alpha1.PendingTaint + " keeps Pods off the Node"))

	g.Expect(Gate(nodeGate, "ci", node("True", "", pendingTaint), nil, nil).Because).To(namesTaint)
	g.Expect(Gate(nodeGate, "ci", node("True", ""), nil, nil).Because).NotTo(namesTaint)
}
