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

package decide_test

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func TestForKeepsAppliedTaintsThatMayStillBeDeclared(t *testing.T) {
	applied := v1alpha1.NodeTaint{Key: "team", Value: "ml", Effect: "NoSchedule"}
	edited := v1alpha1.NodeTaint{Key: "team", Value: "web", Effect: "NoSchedule"}
	unapplied := v1alpha1.NodeTaint{Key: "new", Effect: "NoExecute"}
	for name, row := range map[string]struct {
		in      decide.Input
		summary string
	}{
		"nothing is declared":      {decide.Input{}, "removed team=ml:NoSchedule"},
		"both taints are retained": {decide.Input{DeclaredTaints: decide.DeclaredTaints{Retained: []v1alpha1.NodeTaint{applied, unapplied}}}, ""},
		"the input is incomplete":  {decide.Input{DeclaredTaints: decide.DeclaredTaints{OnlyAdd: true, Taints: []v1alpha1.NodeTaint{edited, unapplied}}}, "added new:NoExecute"},
		"the input is invalid":     {decide.Input{DeclaredTaints: decide.DeclaredTaints{Invalid: fixtures.Invalid, Taints: []v1alpha1.NodeTaint{edited, unapplied}}}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			node := fixtures.ReadyNode()
			fixtures.AddTaint(node, applied.Key, applied.Value)
			fixtures.Record(node, applied)
			NewWithT(t).Expect(decide.For(row.in, decide.Snapshot{Node: node}).Plan.Summary()).To(Equal(row.summary))
		})
	}
}

func TestForWithInvalidTaintsOnlyRemovesTheClosingTaint(t *testing.T) {
	in := fixtures.Input()
	in.Invalid = fixtures.Invalid
	node := fixtures.ReadyNode()
	fixtures.AddTaint(node, "team", "ml")
	fixtures.Record(node, v1alpha1.NodeTaint{Key: "team", Value: "ml", Effect: "NoSchedule"})
	fixtures.AddTaint(node, "other", "")
	others := slices.Clone(node.Spec.Taints)
	taints.Close(v1alpha1.ClosingTaint, fixtures.MachineCreated)(node)

	d := decide.For(in, decide.Snapshot{Node: node})
	NewWithT(t).Expect(fixtures.NodeAfter(d).Spec.Taints).To(Equal(others))
}

func TestForAddsAethersTaintWhenTheHoldEnds(t *testing.T) {
	for name, row := range map[string]struct {
		change  func(template *corev1.PodSpec, pod *corev1.Pod)
		tainted bool
	}{
		"the agent is Ready":                   {func(*corev1.PodSpec, *corev1.Pod) {}, false},
		"the agent is not Ready":               {func(_ *corev1.PodSpec, p *corev1.Pod) { p.Status.Conditions = nil }, true},
		"the Ready Pod is older than the Node": {func(_ *corev1.PodSpec, p *corev1.Pod) { p.CreationTimestamp = metav1.Unix(1, 0) }, true},
		"the agent does not tolerate a declared taint": {func(s *corev1.PodSpec, p *corev1.Pod) {
			s.Tolerations[0].Key, p.Spec.NodeName = gate.TaintKey, ""
		}, false},
		"Aether is being uninstalled": {func(s *corev1.PodSpec, p *corev1.Pod) {
			s.InitContainers, p.Status.Conditions = []corev1.Container{{Args: []string{"uninstall"}}}, nil
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			node := fixtures.HeldNode()
			ds := gatetest.NewDaemonSet(func(s *corev1.PodSpec) { s.Tolerations[0].Key = "" })
			pod := gatetest.AgentPod(gatetest.ReadyForAnHour(), gatetest.CreatedAt(node.CreationTimestamp.Time))
			pod.Spec.NodeName = node.Name
			row.change(&ds.Spec.Template.Spec, &pod)

			agent := &gate.AetherAgent{DaemonSet: *ds}
			if pod.Spec.NodeName == node.Name {
				agent.Pods.Items = []corev1.Pod{pod}
			}
			want := []string{"workload"}
			if row.tainted {
				want = append(want, gate.TaintKey)
			}

			d := decide.For(fixtures.Input(), decide.Snapshot{Node: node, Aether: agent})
			NewWithT(t).Expect(fixtures.TaintKeys(fixtures.NodeAfter(d))).To(Equal(want))
		})
	}
}

func TestForDoesNotAddAethersTaintWhileTheHoldLasts(t *testing.T) {
	ds := gatetest.NewDaemonSet(func(s *corev1.PodSpec) { s.Tolerations[0].Key = "" })
	s := decide.Snapshot{Node: fixtures.HeldNode(), PendingGates: []string{"gpu"}, Aether: &gate.AetherAgent{DaemonSet: *ds}}

	d := decide.For(fixtures.Input(), s)
	NewWithT(t).Expect(fixtures.TaintKeys(fixtures.NodeAfter(d))).To(Equal([]string{v1alpha1.PendingTaint, "workload"}))
}
