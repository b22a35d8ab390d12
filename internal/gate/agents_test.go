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

package gate

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func tolerating(tolerations ...corev1.Toleration) func(*corev1.PodSpec) {
	return func(s *corev1.PodSpec) { s.Tolerations = tolerations }
}

func requiring(requirement corev1.NodeSelectorRequirement, field bool) func(*corev1.PodSpec) {
	term := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{requirement}}
	if field {
		term = corev1.NodeSelectorTerm{MatchFields: []corev1.NodeSelectorRequirement{requirement}}
	}
	return func(s *corev1.PodSpec) {
		s.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
			RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{term}},
		}}
	}
}

func TestShouldRunAgentMatchesTheDaemonSetController(t *testing.T) {
	taint := func(key string, effect corev1.TaintEffect) func(*corev1.Node) {
		return func(n *corev1.Node) { n.Spec.Taints = []corev1.Taint{{Key: key, Effect: effect}} }
	}
	hostNetwork := func(s *corev1.PodSpec) { s.HostNetwork = true }
	everything := tolerating(corev1.Toleration{Operator: corev1.TolerationOpExists})
	const controlPlane = "node-role.kubernetes.io/control-plane"

	for _, row := range []struct {
		name string
		pod  func(*corev1.PodSpec)
		node func(*corev1.Node)
		want bool
	}{
		{"any Node", nil, nil, true},
		{"its selector matches", SelectingPool("a"), nil, true},
		{"its selector does not match", SelectingPool("b"), nil, false},
		{"its affinity matches", requiring(corev1.NodeSelectorRequirement{Key: "pool", Operator: corev1.NodeSelectorOpIn, Values: []string{"a"}}, false), nil, true},
		{"its affinity does not match", requiring(corev1.NodeSelectorRequirement{Key: "pool", Operator: corev1.NodeSelectorOpNotIn, Values: []string{"a"}}, false), nil, false},
		{"its affinity names another Node", requiring(corev1.NodeSelectorRequirement{Key: "metadata.name", Operator: corev1.NodeSelectorOpIn, Values: []string{"other"}}, true), nil, false},
		{"its affinity is invalid", requiring(corev1.NodeSelectorRequirement{Key: "pool", Operator: "Like"}, false), nil, false},
		{"its template names the Node", func(s *corev1.PodSpec) { s.NodeName = "node" }, nil, true},
		{"its template names another Node", func(s *corev1.PodSpec) { s.NodeName = "other" }, nil, false},
		{"a control plane that it does not tolerate", nil, taint(controlPlane, corev1.TaintEffectNoSchedule), false},
		{"a control plane that it tolerates", everything, taint(controlPlane, corev1.TaintEffectNoSchedule), true},
		{"a NoExecute taint", nil, taint("mine", corev1.TaintEffectNoExecute), false},
		{"a PreferNoSchedule taint", nil, taint("mine", corev1.TaintEffectPreferNoSchedule), true},
		{"a cordoned Node", nil, taint(corev1.TaintNodeUnschedulable, corev1.TaintEffectNoSchedule), true},
		{"a Node that cannot be reached", nil, taint(corev1.TaintNodeUnreachable, corev1.TaintEffectNoExecute), true},
		{"a Node without a network", nil, taint(corev1.TaintNodeNetworkUnavailable, corev1.TaintEffectNoSchedule), false},
		{"a Node without a network, for hostNetwork Pods", hostNetwork, taint(corev1.TaintNodeNetworkUnavailable, corev1.TaintEffectNoSchedule), true},
		{"it does not tolerate the startup taint", tolerating(), nil, false},
		{"it tolerates the startup taint without a value only",
			tolerating(corev1.Toleration{Key: TaintKey, Operator: corev1.TolerationOpEqual}), nil, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			ds := &appsv1.DaemonSet{}
			ds.Spec.Template.Spec.Tolerations = []corev1.Toleration{{Key: TaintKey, Operator: corev1.TolerationOpExists}}
			node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", Labels: map[string]string{"pool": "a"}}}
			if row.pod != nil {
				row.pod(&ds.Spec.Template.Spec)
			}
			if row.node != nil {
				row.node(node)
			}
			before := ds.DeepCopy()
			g.Expect(ShouldRunAgent(ds, node)).To(Equal(row.want))
			g.Expect(ds).To(Equal(before), "cached objects must not be modified")
		})
	}
}

func TestWithoutTemporaryTaintsDropsTemporaryTaints(t *testing.T) {
	g := NewWithT(t)
	node := &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{
		{Key: corev1.TaintNodeNotReady}, {Key: "mine"}, {Key: "node.cloudprovider.kubernetes.io/uninitialized"},
		{Key: "node-role.kubernetes.io/control-plane"}, {Key: "node.cluster.x-k8s.io/uninitialized"},
		{Key: v1alpha1.PendingTaint}, {Key: v1alpha1.ClosingTaint}, {Key: string(testKey)},
	}}}
	node.Annotations = map[string]string{testKey.Annotation(): "{}"}
	before := node.DeepCopy()
	lasting := WithoutTemporaryTaints(node)
	g.Expect(lasting.Spec.Taints).To(Equal([]corev1.Taint{{Key: "mine"}, {Key: "node-role.kubernetes.io/control-plane"}}))
	g.Expect(node).To(Equal(before), "cached objects must not be modified")
	g.Expect(WithoutTemporaryTaints(lasting)).To(BeIdenticalTo(lasting))
}

func TestWithoutTemporaryTaintsKeepsADeclaredTaintThatLooksLikeAGate(t *testing.T) {
	declared, gated := Key("example.com/prod-not-ready").Taint(), Key("example.com/cni-not-ready").Taint()
	gated.TimeAdded = &metav1.Time{Time: Now}
	node := &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{declared, gated}}}
	node.Annotations = map[string]string{v1alpha1.AppliedTaintsAnnotation: `[{"key":"example.com/prod-not-ready","value":"","effect":"NoSchedule"}]`}
	NewWithT(t).Expect(WithoutTemporaryTaints(node).Spec.Taints).To(ConsistOf(declared))
}

func TestNeedsAetherTaintDoesNotWaitForTheRecordOfAGate(t *testing.T) {
	g, node := NewWithT(t), NewNode(WithTaints(corev1.Taint{Key: string(testKey), Effect: TaintEffect}))
	g.Expect(NeedsAetherTaint(NewDaemonSet(), nil, node)).To(BeTrue())

	Aether.AddTaint(Now)(node)
	d := decide(aetherInput{node: node, daemonSet: NewDaemonSet(), state: NodeState{evaluated: true, IneligibleSince: Ago(ineligibleDelay)}})
	g.Expect(d.Remove).To(BeTrue(), "no gate has claimed the other taint")
}
