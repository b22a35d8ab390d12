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

package report_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
)

func TestOfWarnsOnlyIfANewNodeLacksThePendingTaint(t *testing.T) {
	const missing = "False/" + v1alpha1.PendingTaintMissingReason
	for name, row := range map[string]struct {
		setup func(*decide.Input, *corev1.Node)
		held  string
	}{
		"registered without the taint":      {func(*decide.Input, *corev1.Node) {}, missing},
		"recreated without the taint":       {func(in *decide.Input, _ *corev1.Node) { in.LastNodeRef = fixtures.Reference("earlier") }, missing},
		"registered with the taint":         {func(_ *decide.Input, node *corev1.Node) { fixtures.AddTaint(node, v1alpha1.PendingTaint, "") }, ""},
		"option turned on for a known Node": {func(in *decide.Input, _ *corev1.Node) { in.LastNodeRef = fixtures.Reference("1") }, ""},
		"option turned off after the warning": {func(in *decide.Input, node *corev1.Node) {
			storeNode(in, node)
			in.HoldUntilTainted = false
		}, ""},
		"manager crashed between the Node write and the status write": {func(_ *decide.Input, node *corev1.Node) { fixtures.Record(node) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			in.HoldUntilTainted = true
			node := fixtures.ReadyNode()
			row.setup(&in, node)

			for range 2 {
				o := succeeded(in, decide.Snapshot{Node: node})
				store(&in, o, now)
				node = o.Last.Node
				g.Expect(fixtures.TaintKeys(node)).To(ConsistOf("workload"))
				g.Expect(stateOf(in, v1alpha1.NodeHeldCondition)).To(Equal(row.held))
			}
		})
	}
}

func TestOfChoosesTheRemedyForAMissedHold(t *testing.T) {
	ofKind := func(kind string) func(*decide.Input) {
		return func(in *decide.Input) {
			in.Machine.OwnerReferences = []metav1.OwnerReference{{Kind: "ScheduledMachine", Controller: new(true)}}
			in.Machine.Spec.Bootstrap.ConfigRef = clusterv1.ContractVersionedObjectReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: kind}
		}
	}
	for name, row := range map[string]struct {
		setup  func(*decide.Input)
		remedy string
	}{
		"a template of its own": {func(*decide.Input) {},
			"keep Pods off it. Add that taint to the bootstrap configuration"},
		"the template of a pool, which must not be edited": {func(in *decide.Input) { in.BootstrapFromPool = true },
			"keep Pods off it. Remove spec.holdUntilTainted, or set spec.bootstrapRef"},
		"a kind that gets the taint": {ofKind("K0sWorkerConfig"),
			"keep Pods off it. The K0sWorkerConfig of the next Machine gets it automatically, unless a worker profile"},
		"an unsupported kind": {ofKind("TalosConfig"),
			"Only the K0sWorkerConfig, KThreesConfig, KubeadmConfig or RKE2Config of a ScheduledMachine gets it"},
	} {
		t.Run(name, func(t *testing.T) {
			in := fixtures.Input()
			in.HoldUntilTainted = true
			row.setup(&in)

			storeNode(&in, fixtures.ReadyNode())
			NewWithT(t).Expect(heldMessage(in)).To(ContainSubstring(row.remedy))
		})
	}
}

func TestOfCountsANodeAsHeldIfClusterAPIWillReplaceItsStartupTaintWithThePendingTaint(t *testing.T) {
	uninitialized := []corev1.Taint{clusterv1.NodeUninitializedTaint}
	pending := []clusterv1.MachineTaint{{Key: v1alpha1.PendingTaint}}
	for name, row := range map[string]struct {
		ofNode    []corev1.Taint
		ofMachine []clusterv1.MachineTaint
		neverHeld bool
	}{
		"both taints":                        {uninitialized, pending, false},
		"only Cluster API's taint":           {uninitialized, nil, true},
		"the Node registers without a taint": {nil, pending, true},
	} {
		t.Run(name, func(t *testing.T) {
			in := fixtures.Input()
			in.Machine.Spec.Taints = row.ofMachine
			node := fixtures.ReadyNode()
			node.Spec.Taints = row.ofNode

			NewWithT(t).Expect(storeNode(&in, node).NeverHeld).To(Equal(row.neverHeld))
		})
	}
}
