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
	"errors"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

var pendingTaint = corev1.Taint{Key: v1alpha1.PendingTaint, Effect: corev1.TaintEffectNoSchedule}

func TestNodeReportsHold(t *testing.T) {
	conflicting := corev1.Taint{Key: "workload", Value: "web", Effect: corev1.TaintEffectNoSchedule}
	tooLong := condition(v1alpha1.NodeHeldCondition, metav1.ConditionTrue, v1alpha1.NodeHeldTooLongReason, "Check the CNI")
	missing := condition(v1alpha1.NodeHeldCondition, metav1.ConditionFalse, v1alpha1.PendingTaintMissingReason, "Add the taint")
	held := ContainSubstring("The Node is held: " + v1alpha1.PendingTaint + " keeps new Pods off it")
	cause := ContainSubstring("The controller reports NodeHeld=True (NodeHeldTooLong). Check the CNI.")
	open := node("False", "")
	open.Annotations = map[string]string{v1alpha1.OpenForAnnotation: "Pod net/cni"}
	for name, row := range map[string]struct {
		situation Situation
		want      types.GomegaMatcher
	}{
		"not Ready": {Situation{ScheduledMachine: scheduled(tooLong), Node: node("False", "", pendingTaint)},
			And(held, cause, ContainSubstring("The Node is not Ready."), Not(ContainSubstring("is not in spec.nodeTaints")))},
		"conflict": {Situation{ScheduledMachine: scheduled(), Node: node("True", "", pendingTaint, conflicting)},
			And(held, HavePrefix("Conflict: Taint workload:NoSchedule"))},
		"paused": {Situation{ScheduledMachine: scheduled(isPaused), Node: node("True", "", pendingTaint)},
			And(held, ContainSubstring("keeps the pending taint, which blocks new Pods, while reconciliation is paused"))},
		"automatically, and paused": {Situation{ScheduledMachine: scheduled(isPaused), Node: node("True", "", taints.AutomaticHold())},
			And(held, ContainSubstring("at most for a minute"), Not(ContainSubstring("keeps the pending taint")))},
		"open":       {Situation{ScheduledMachine: scheduled(), Node: open}, ContainSubstring("not held at the moment, because it may need Pod net/cni.")},
		"in a pool":  {Situation{Pool: &Pool{}, Node: node("False", "", pendingTaint)}, held},
		"unreadable": {Situation{ScheduledMachine: scheduled(tooLong), NodeProblem: errors.New("forbidden")}, cause},
		"released while paused": {Situation{ScheduledMachine: scheduled(tooLong, isPaused), Node: node("True", "")},
			Not(MatchRegexp("[Hh]eld"))},
		"registered without the taint": {Situation{ScheduledMachine: scheduled(missing), Node: node("True", "")},
			And(Not(held), ContainSubstring("NodeHeld=False (PendingTaintMissing). Add the taint."))},
	} {
		t.Run(name, func(t *testing.T) {
			row.situation.Machine = machine(joined)
			NewWithT(t).Expect(strings.Join(Node(row.situation).Because, "\n")).To(row.want)
		})
	}
}

func TestNodeInGracePeriodIsFrozenOnlyAfterItWasTainted(t *testing.T) {
	g, sm := NewWithT(t), scheduled()
	sm.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: "2026-10-22T16:00:00Z"}
	reasons := func(n *corev1.Node) []string {
		return Node(Situation{ScheduledMachine: sm, Machine: machine(joined), Node: n}).Because
	}
	frozen := ContainElement(ContainSubstring("no longer updated"))
	g.Expect(reasons(node("True", "[]"))).To(frozen)
	g.Expect(reasons(node("True", "[]", pendingTaint))).NotTo(frozen)
	g.Expect(reasons(&corev1.Node{})).NotTo(frozen)
}

func TestNodeAnnouncesNoChangeWhileTaintsAreNotUpdated(t *testing.T) {
	for name, sm := range map[string]*v1alpha1.ScheduledMachine{"paused": scheduled(isPaused), "shutting down": beingDeleted(scheduled())} {
		reasons := Node(Situation{ScheduledMachine: sm, Machine: machine(joined), Node: node("True", "[]")}).Because
		NewWithT(t).Expect(reasons).To(ContainElements("workload=batch:NoSchedule is missing.", "dedicated=ml:NoExecute is missing."), name)
	}
}

func TestNodeDoesNotBlameThePluginsPauseForAHold(t *testing.T) {
	sm := scheduled(isPaused)
	pause.Set(sm, pause.Record{By: "anna"})
	reasons := Node(Situation{ScheduledMachine: sm, Machine: machine(joined), Node: node("False", "", pendingTaint)}).Because
	NewWithT(t).Expect(reasons).NotTo(ContainElement(ContainSubstring("paused")))
}

func TestNodeIncludesTheTaintsThatAScheduledMachineInherits(t *testing.T) {
	applied := condition(v1alpha1.NodeTaintedCondition, metav1.ConditionTrue, "Applied", "")
	for name, row := range map[string]struct{ inheritedKey, valueOnNode, summary, reason string }{
		"present":            {"tier", "standard", "1 of 3", `^tier=standard:NoSchedule is present.* It comes from the Cluster's nodeTaints variable`},
		"changed":            {"tier", "gold", "0 of 3", `^Conflict: Taint tier:.* In the Cluster's nodeTaints variable, set the taint`},
		"declared twice":     {"workload", "", "0 of 2", `^Conflict: Taint workload:.* Give both the same value`},
		"ignored by manager": {"zone", "", "0 of 3", `TopologyTaints feature gate`},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			a := Node(Situation{
				ScheduledMachine: scheduled(applied), Machine: machine(joined),
				Pool: &Pool{Taints: []v1alpha1.NodeTaint{{Key: row.inheritedKey, Value: "standard", Effect: "NoSchedule"}}},
				Node: node("True", "[]", corev1.Taint{Key: "tier", Value: row.valueOnNode, Effect: "NoSchedule"}),
			})
			g.Expect(a.Says).To(ContainSubstring(row.summary))
			g.Expect(a.Because[0]).To(MatchRegexp(row.reason))
		})
	}
}

func TestNodeAnnouncesNoTaintIfTheClusterIsPausedToo(t *testing.T) {
	s := Situation{ScheduledMachine: scheduled(isPaused), Machine: machine(joined), Node: node("True", "[]")}
	pause.Set(s.ScheduledMachine, pause.Record{By: "anna"})
	s.Machine.Status.Conditions = []metav1.Condition{isPaused}
	NewWithT(t).Expect(Node(s).Because).To(ContainElement("workload=batch:NoSchedule is missing."))
}

func TestNodeNamesTheSourceOfEachTaintOfAFollower(t *testing.T) {
	g := NewWithT(t)
	s := Situation{
		ScheduledMachine: scheduled(condition(v1alpha1.NodeTaintedCondition, metav1.ConditionTrue, "Applied", "")),
		Machine:          machine(joined),
		Pool: &Pool{
			Pool:            variables.Pool{Kind: variables.MachineDeployment, Name: "gpu"},
			Taints:          []v1alpha1.NodeTaint{{Key: "tier", Effect: "NoSchedule"}, {Key: "workload", Value: "pool", Effect: "NoSchedule"}},
			ScheduledTaints: []v1alpha1.NodeTaint{{Key: "team", Effect: "NoSchedule"}},
			TaintedBy:       []string{"office"},
		},
		Node: node("True", "[]", corev1.Taint{Key: "workload", Value: "batch", Effect: "NoSchedule"}, corev1.Taint{Key: "tier", Effect: "NoSchedule"}, corev1.Taint{Key: "once", Effect: "NoSchedule"}),
	}
	s.Node.Annotations[taints.MachineTaintsAnnotation] = "workload:NoSchedule"
	s.Machine.Spec.Taints = []clusterv1.MachineTaint{{Key: "workload", Value: "pool", Effect: "NoSchedule"}, {Key: "once", Effect: "NoSchedule"}}
	templates.LabelsAndTaints{Taints: s.Machine.Spec.Taints}.RecordOn(&s.Machine.ObjectMeta)
	noFault := Not(ContainElement(MatchRegexp("Conflict|feature gate")))

	g.Expect(Node(s).Because).To(And(noFault, ContainElements(
		"workload=batch:NoSchedule is present, applied by Cluster API.",
		MatchRegexp("^tier:.* It comes from the nodeTaints variable of MachineDeployment gpu"),
		MatchRegexp("^team:.* It comes from ScheduledPool office"),
		MatchRegexp("^once:.* Cluster API added it once"))))

	s.Pool.TaintedBy = nil
	g.Expect(Node(s).Because).To(ContainElement(MatchRegexp("^team:.* stays while the taints of MachineDeployment gpu are unknown")))

	s.Node.Spec.Taints[0].Value = "pool"
	g.Expect(Node(s).Because).To(And(noFault, ContainElement(`Cluster API will give workload:NoSchedule the value "batch".`)))
}
