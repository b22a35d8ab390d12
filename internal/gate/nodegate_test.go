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
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

const testKey Key = "example.com/not-ready"

func agentWith(change ...func(*corev1.Pod)) Agent {
	return NewAgent(NewDaemonSet(), []corev1.Pod{AgentPod(change...)})
}

// nodeGateInput describes a Node on which one of two DaemonSets has been unready for the whole grace period.
func nodeGateInput() Input {
	return Input{
		Policy: Policy{Key: testKey, GracePeriod: time.Minute, MaxGated: intstr.FromInt32(1), Since: Ago(30 * time.Minute)},
		Node:   NewNode(), Agents: []Agent{agentWith(ReadyForAnHour()), agentWith(UnreadySince(Ago(time.Minute)))}, Counts: calm, PeerReady: true, Now: Now,
		State: NodeState{evaluated: true, EverReady: true, MissingSince: Ago(time.Minute), Startup: Startup{Reason: ReasonNewNode, wait: wait{finished: true}}},
	}
}

func TestDecideForANodeGate(t *testing.T) {
	allReady := func(in *Input) { in.Agents[1] = agentWith(WithReadiness(corev1.ConditionTrue, Ago(time.Second))) }
	rebooted := func(in *Input) { in.State.Startup = Startup{At: Now, Reason: ReasonReboot} }
	overdue := func(in *Input) { in.State.Startup.since = Ago(DefaultDeadline) }
	for _, row := range []struct {
		name   string
		change func(*Input)
		phase  Phase
		// add applies to a Node without the taint, and remove to a Node on which another user set it.
		add    Reason
		remove bool
	}{
		{"one DaemonSet is unready", func(*Input) {}, PhaseMissing, ReasonAgentMissing, false},
		{"all DaemonSets are ready", allReady, PhaseAgentReady, "", true},
		{"the unready DaemonSet is for other Nodes", func(in *Input) { in.Agents[1].DaemonSet = NewDaemonSet(SelectingPool("b")) }, PhaseAgentReady, "", true},
		{"another gate's taint delays the Pod", func(in *Input) { Key("other.io/not-ready").AddTaint(Now)(in.Node) }, PhaseMissing, ReasonAgentMissing, false},
		{"the CSI driver is missing", func(in *Input) { allReady(in); in.Agents[1].MissingCSIDriver = "csi" }, PhaseMissing, ReasonAgentMissing, false},
		{"minReadySeconds has not passed", func(in *Input) { allReady(in); in.Agents[1].MinReady = 2 * time.Second }, PhaseStarting, "", false},
		{"minReadySeconds has passed", func(in *Input) { allReady(in); in.Agents[1].MinReady = time.Second }, PhaseAgentReady, "", true},
		{"Ready is left over from before a reboot", func(in *Input) { allReady(in); rebooted(in) }, PhaseStarting, ReasonReboot, false},
		{"the grace period has not passed", func(in *Input) { in.GracePeriod++ }, PhaseMissing, "", false},
		{"maxGated is 0", func(in *Input) { in.MaxGated.IntVal = 0 }, PhaseLimitReached, "", false},
		{"maxGated is 0 and the Node rebooted", func(in *Input) { in.MaxGated.IntVal = 0; rebooted(in) }, PhaseStarting, ReasonReboot, false},
		{"the Node is open for a Pod that it needs", func(in *Input) { in.GivesWay = true; rebooted(in) }, PhaseGivingWay, "", false},
		{"the deadline has passed", overdue, PhaseMissing, ReasonAgentMissing, false},
		{"the deadline has passed without a ready peer", func(in *Input) { overdue(in); in.PeerReady = false }, PhaseExpired, "", true},
		{"the timeout has passed", func(in *Input) { overdue(in); in.Timeout = DefaultDeadline }, PhaseExpired, "", true},
		{"the timeout has not passed", func(in *Input) { overdue(in); in.Timeout, in.PeerReady = time.Hour, false }, PhaseMissing, ReasonAgentMissing, false},
		{"the bound Pod does not tolerate a later taint", func(in *Input) {
			in.Node.Spec.Taints, in.Agents[1].Pods[0].bound = []corev1.Taint{Key("workload").Taint()}, true
		}, PhaseMissing, ReasonAgentMissing, false},
		{"the Node is exempt", func(in *Input) {
			in.Name, in.Node.Annotations, in.State.IneligibleSince = "b", map[string]string{v1alpha1.SkipGatesAnnotation: "a, b"}, Ago(time.Minute)
		}, PhaseNotEligible, "", true},
		{"the taint is not tolerated", func(in *Input) { in.NotTolerated = true }, PhaseNotTolerated, "", true},
		{"the Node is older than the gate and was never ready", func(in *Input) { in.State.EverReady = false }, PhaseNeverReady, "", false},
		{"such a Node is held", func(in *Input) { in.State.EverReady, in.Held = false, true }, PhaseStarting, ReasonNewNode, false},
		{"restart: the Pod failed after the gate was created", func(in *Input) { in.State = NodeState{} }, PhaseMissing, ReasonAgentMissing, false},
		{"restart: the Pod failed before the gate was created", func(in *Input) { in.State, in.Since = NodeState{}, Now }, PhaseNeverReady, "", false},
		{"no DaemonSet has applied for 29s", func(in *Input) { in.Agents, in.State.IneligibleSince = nil, Ago(29*time.Second) }, PhaseNotEligible, "", false},
		{"no DaemonSet has applied for 30s", func(in *Input) { in.Agents, in.State.IneligibleSince = nil, Ago(30*time.Second) }, PhaseNotEligible, "", true},
		{"the DaemonSet has been absent for 9m", func(in *Input) {
			in.Agents, in.DaemonSetMissing, in.State.IneligibleSince = nil, true, Ago(9*time.Minute)
		}, PhaseNotEligible, "", false},
		{"the DaemonSet has been absent for 10m", func(in *Input) {
			in.Agents, in.DaemonSetMissing, in.State.IneligibleSince = nil, true, Ago(10*time.Minute)
		}, PhaseNotEligible, "", true},
	} {
		t.Run(row.name, func(t *testing.T) {
			g, in := NewWithT(t), nodeGateInput()
			row.change(&in)
			for _, a := range in.Agents {
				a.DaemonSet.Spec.Template.Spec.Tolerations[0].Key = string(testKey)
			}
			d := Decide(in)
			g.Expect([]any{d.Phase, d.AddReason, d.Remove}).To(Equal([]any{row.phase, row.add, false}))

			in.Node.Spec.Taints = append(in.Node.Spec.Taints, corev1.Taint{Key: string(testKey), Effect: corev1.TaintEffectNoExecute})
			d = Decide(in)
			g.Expect([]any{d.Phase, d.AddReason, d.Remove}).To(Equal([]any{row.phase, Reason(""), row.remove}))
			g.Expect(d.RequeueAfter > 0).To(Equal(!row.remove), "a gated Node must be evaluated again")
		})
	}
}

func TestDecideBacksOffWhileAnUnreadyAgentRemovesTheTaint(t *testing.T) {
	g, in := NewWithT(t), nodeGateInput()
	var store Store
	for _, minutes := range []time.Duration{1, 2, 4, 5, 5} {
		store.Observe(testKey, NewNode(testKey.AddTaint(in.Now)), in.Now)
		store.Observe(testKey, in.Node, in.Now)
		in.State, _ = store.Get(in.Node)
		g.Expect(Decide(in)).To(And(HaveField("AddReason", BeEmpty()), HaveField("RequeueAfter", minutes*time.Minute)))
		in.Now = in.Now.Add(minutes * time.Minute)
		g.Expect(Decide(in).AddReason).To(Equal(ReasonAgentMissing))
	}
}

func TestAgentExplain(t *testing.T) {
	pulling := func(p *corev1.Pod) {
		p.Status.ContainerStatuses = []corev1.ContainerStatus{{Image: "cni", State: corev1.ContainerState{
			Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull", Message: "not found"},
		}}}
	}
	for want, a := range map[string]Agent{
		"has no Pod on the Node": agentWith(OwnedBy("other")),
		"agent is not Ready":     agentWith(),
		"agent is not Ready: image cni cannot be pulled: not found": agentWith(pulling),
		"agent is being deleted":                                    agentWith(DeletedAt(Now)),
		"agent has not become Ready since the Node started":         agentWith(ReadyForAnHour()),
	} {
		_, message := a.Explain()
		NewWithT(t).Expect(message).To(HaveSuffix(want))
	}
}

func TestNodeOfAnUnscheduledPod(t *testing.T) {
	pod := &corev1.Pod{}
	requiring(corev1.NodeSelectorRequirement{Key: "metadata.name", Operator: corev1.NodeSelectorOpIn, Values: []string{"a"}}, true)(&pod.Spec)
	NewWithT(t).Expect(NodeOf(pod)).To(Equal("a"))
}

func TestAffectsClusterUntilTheTaintIsRemoved(t *testing.T) {
	g, object := NewWithT(t), &v1alpha1.NodeGate{}
	object.Spec.ClusterSelector.MatchLabels = map[string]string{"gate": "enabled"}
	object.Status.Problems = []v1alpha1.NodeGateProblem{{Cluster: "deselected", Reason: v1alpha1.GateRemovingTaintReason}}
	g.Expect(AffectsCluster(object, &metav1.ObjectMeta{Name: "selected", Labels: object.Spec.ClusterSelector.MatchLabels})).To(BeTrue())
	g.Expect(AffectsCluster(object, &metav1.ObjectMeta{Name: "deselected"})).To(BeTrue())
	g.Expect(AffectsCluster(object, &metav1.ObjectMeta{Name: "deselected", Namespace: "other"})).To(BeFalse())
	g.Expect(AffectsCluster(object, &metav1.ObjectMeta{Name: "unrelated"})).To(BeFalse())
}
