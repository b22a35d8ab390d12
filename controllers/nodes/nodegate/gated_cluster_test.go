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

package nodegate

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func TestGateEndsADeadlockOfWorkersAndNamesTheBlockedPod(t *testing.T) {
	s := newScenario(t)
	s.start(s.join(1, withTaint("node-role.kubernetes.io/control-plane")))
	for name, spec := range map[string]corev1.PodSpec{
		"app": {}, "cni-operator": {}, "cni-tolerant": s.agent.Spec.Template.Spec, "cni-elsewhere": {NodeSelector: map[string]string{"pool": "b"}},
	} {
		s.unscheduled = append(s.unscheduled, corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "kube-system", Name: name}, Spec: spec})
	}
	workers := s.join(2)
	s.Expect(s.gatedAfter(9 * time.Minute)).To(ConsistOf(workers))
	s.Expect(s.gatedAfter(time.Minute)).To(BeEmpty())
	s.RestartManager(func() { s.unscheduled = nil })
	s.Expect(s.gatedAfter(time.Minute)).To(BeEmpty())
	s.Expect(s.ready()).To(And(HavePrefix("False/NoReadyPods"), ContainSubstring("scheduled: kube-system/cni-operator, kube-system/app. "),
		ContainSubstring("{key: example.com/cni-not-ready, operator: Exists}")))
	s.start(workers)
	s.Expect(s.ready()).To(HavePrefix("True/Active"))
}

func TestGateKeepsABrokenNodeGatedWhileAPeerIsReady(t *testing.T) {
	s := newScenario(t)
	peer, broken := s.start(s.join(1)), s.join(1)
	s.Advance(8 * time.Hour)
	s.RestartManager(func() {})
	s.Expect(s.gatedAfter(time.Minute)).To(ConsistOf(broken))
	for range 3 {
		s.setPods(peer, "False")
		s.Expect(s.gatedAfter(9*time.Minute)).To(ContainElements(broken), "outages of the peer must not add up")
		s.start(peer)
	}
	s.change(peer, func(n *corev1.Node) { n.Spec.Unschedulable = true })
	s.Expect(s.gatedAfter(9 * time.Minute)).To(ConsistOf(broken))
	s.Expect(s.gatedAfter(time.Minute)).To(BeEmpty())
	s.Expect(s.ready()).To(HavePrefix("False/NoReadyPods"))
}

func TestGateReleasesANodeAtItsTimeoutUntilItReboots(t *testing.T) {
	s := newScenario(t)
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.Timeout = &metav1.Duration{Duration: time.Minute} })
	s.start(s.join(1))
	broken := s.join(1)
	s.Expect(s.gatedAfter(time.Minute)).To(BeEmpty())
	s.Expect(s.ready()).To(HavePrefix("False/TimedOut"))
	s.change(broken, s.reboot)
	s.Expect(s.gatedAfter(0)).To(ConsistOf(broken))
}

func TestGateTaintsNodesThatAreLabelledLate(t *testing.T) {
	for name, row := range map[string]struct {
		selector                *metav1.LabelSelector
		delay                   time.Duration
		gatedBefore, gatedAfter int
	}{
		"with a nodeSelector":                           {&metav1.LabelSelector{}, 45 * time.Second, 5, 5},
		"without a nodeSelector":                        {nil, 45 * time.Second, 0, 5},
		"but not if they have been running for an hour": {nil, time.Hour, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t, gatetest.SelectingPool("gpu"))
			s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.NodeSelector = row.selector })
			nodes := s.join(5, withTaint(scenarioKey))
			s.Expect(s.gatedAfter(row.delay)).To(HaveLen(row.gatedBefore))
			s.change(nodes, func(n *corev1.Node) { n.Labels["pool"] = "gpu" })
			s.Expect(s.gatedAfter(0)).To(HaveLen(row.gatedAfter))
			s.start(nodes)
			s.Expect(s.gatedAfter(0)).To(BeEmpty())
		})
	}
}

func TestGateTaintsHostsThatWereOffOvernight(t *testing.T) {
	s := newScenario(t)
	nodes := s.start(s.join(3))
	s.change(nodes, withTaint(corev1.TaintNodeUnreachable))
	s.setPods(nodes, "False")
	s.Advance(12 * time.Hour)
	s.Expect(s.ready()).To(HavePrefix("True/Active"))
	s.change(nodes, s.reboot)
	s.change(nodes, gate.Key(corev1.TaintNodeUnreachable).RemoveTaint)
	s.join(1, withTaint(scenarioKey))
	s.Expect(s.gatedAfter(9 * time.Minute)).To(HaveLen(4))
}

func TestGateTaintsTheFirstNodesOfAClusterBeforeTheyAreReady(t *testing.T) {
	s := newScenario(t)
	nodes := s.join(5, s.condition(corev1.NodeReady, "False"))
	s.Expect(s.gatedAfter(0)).To(ConsistOf(nodes))
}

func openFor(needed string) func(*corev1.Node) {
	return func(node *corev1.Node) {
		metav1.SetMetaDataAnnotation(&node.ObjectMeta, v1alpha1.OpenForAnnotation, needed)
	}
}

func TestGateRemovesOnlyItsOwnTaintWhileANodeIsOpen(t *testing.T) {
	s := newScenario(t)
	notReady := s.condition(corev1.NodeReady, "False")
	registered := s.join(1, notReady, withTaint(scenarioKey))
	nodes := slices.Concat(registered, s.join(1, notReady))

	s.change(nodes, openFor("Pod kube-system/operator"))
	s.Expect(s.gatedAfter(0)).To(ConsistOf(registered))

	s.RestartManager(func() {})
	s.Advance(time.Minute)
	s.change(nodes, openFor(""))
	s.Expect(s.gatedAfter(0)).To(ConsistOf(nodes))
}

func TestMissingAgentsAreThoseWithoutAPodWhileNoComparableNodeIsReady(t *testing.T) {
	s := newScenario(t)
	nodes := s.join(2)
	s.Expect(s.manager.missingAgents(nodes[0])).To(ConsistOf(client.ObjectKeyFromObject(s.agent)))

	s.setPods(nodes[1:], "False")
	s.Expect(s.manager.missingAgents(nodes[1])).To(BeEmpty())

	s.start(nodes[1:])
	s.Expect(s.manager.missingAgents(nodes[0])).To(BeEmpty())
}

func TestGateWaitsForTheLargerMinReadySeconds(t *testing.T) {
	for _, seconds := range [][2]int32{{5, 2}, {2, 5}} {
		s := newScenario(t)
		s.agent.Spec.MinReadySeconds = seconds[0]
		s.CreateDaemonSet(s.agent)
		s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.DaemonSets[0].MinReadySeconds = seconds[1] })
		s.setPods(s.join(1), "True")
		s.Expect(s.gatedAfter(4 * time.Second)).To(HaveLen(1))
		s.Expect(s.gatedAfter(time.Second)).To(BeEmpty())
	}
}

func TestGateTaintsUnreadyNodesThatRebootedWhileTheManagerWasDown(t *testing.T) {
	s := newScenario(t)
	nodes := s.start(s.join(5))
	s.Advance(time.Hour)
	s.RestartManager(func() {
		s.change(nodes, s.reboot)
		s.setPods(nodes[:4], "False")
	})
	s.Expect(s.gatedAfter(0)).To(ConsistOf(nodes[:4]))
}

func TestGateIgnoresAReadyStatusOfTheLastBootThatArrivesAfterTheReboot(t *testing.T) {
	s := newScenario(t)
	nodes := s.start(s.join(1))
	s.podWatchIsMute = true
	s.setPods(nodes, "False")
	s.start(nodes)
	s.change(nodes, s.reboot)
	s.Expect(s.gatedAfter(time.Second)).To(ConsistOf(nodes))

	s.podWatchIsMute = false
	for _, pod := range s.livePods {
		s.must(s.pods[s.agent.UID].Store.Add(trimPod(&pod)))
	}
	s.manager.enqueueAll()
	s.Expect(s.gatedAfter(time.Second)).To(ConsistOf(nodes))
	s.setPods(nodes, "False")
	s.Expect(s.gatedAfter(time.Minute)).To(ConsistOf(nodes))
	s.setPods(nodes, "True")
	s.Expect(s.gatedAfter(0)).To(BeEmpty())
}

func TestGateReleasesARebootedNodeWhateverItsClockShows(t *testing.T) {
	for name, row := range map[string]struct{ atReboot, atReady, delay time.Duration }{
		"the clock is ahead":       {time.Hour, time.Hour, 0},
		"the clock is behind":      {-time.Hour, -time.Hour, 0},
		"the clock steps backward": {time.Hour, 0, 30 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t)
			nodes := s.start(s.join(1))
			s.setPods(nodes, "False")
			now := s.Now()
			s.change(nodes, func(n *corev1.Node) {
				s.reboot(n)
				n.Status.Conditions[0].LastHeartbeatTime.Time = now.Add(row.atReboot)
			})
			s.Expect(s.gatedAfter(0)).To(ConsistOf(nodes))
			s.SetTime(now.Add(row.atReady))
			s.setPods(nodes, "True")
			s.SetTime(now)
			s.manager.enqueueAll()
			s.Expect(s.gatedAfter(row.delay)).To(BeEmpty())
		})
	}
}

func TestGateKeepsTheDeadlineAcrossARestart(t *testing.T) {
	for _, hasRecord := range []bool{true, false} {
		s := newScenario(t)
		nodes := s.join(1, withTaint(scenarioKey))
		s.Advance(9 * time.Minute)
		s.RestartManager(func() {
			if !hasRecord {
				s.change(nodes, scenarioKey.RemoveRecord)
			}
		})
		s.Expect(s.gatedAfter(59 * time.Second)).To(HaveLen(1))
		s.Expect(s.gatedAfter(time.Second)).To(BeEmpty())
	}
}

func TestGateWritesNoNodeForARestartARollingUpdateOrAnUpgrade(t *testing.T) {
	s := newScenario(t)
	nodes := s.start(s.join(2))
	s.Advance(time.Hour)
	writes := s.Writes()
	s.RestartManager(func() {
		s.change(nodes[:1], scenarioKey.RemoveRecord)
		s.setPods(nodes, "False")
	})
	s.Advance(20 * time.Second)
	s.start(nodes)
	s.Expect(s.Writes()).To(Equal(writes))
}

func TestGateYieldsIfItAndAetherBlockEachOther(t *testing.T) {
	s := newScenario(t, func(p *corev1.PodSpec) { p.Tolerations[0].Key = string(scenarioKey) })
	aether := gatetest.NewDaemonSet()
	aether.Namespace = gate.AetherDaemonSet.Namespace
	s.CreateDaemonSet(aether)
	s.join(1, withTaint(gate.Aether), withTaint(scenarioKey))
	s.Expect(s.gatedAfter(0)).To(BeEmpty())
	s.Expect(s.ready()).To(And(HavePrefix("False/NotTolerated"), ContainSubstring("spec.agent.tolerations")))
}

func TestGateWithAethersKeyYieldsIfItsDaemonSetDoesNotTolerateIt(t *testing.T) {
	s := newScenario(t, func(p *corev1.PodSpec) { p.Tolerations = nil })
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.Taint.Key = gate.TaintKey })
	s.Expect(s.ready()).To(HavePrefix("False/NotTolerated"))
}

func TestGateWithAethersKeyKeepsTheTaintOfAGuardInADryRun(t *testing.T) {
	s := newScenario(t)
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.Taint.Key = gate.TaintKey })
	ofGate := s.join(1)[0]
	s.Expect(s.Node(ofGate)).To(Satisfy(gate.Tainted))
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.DryRun = true })
	ofGuard := s.join(1, gate.Aether.AddTaint(s.Now()))[0]
	s.Advance(time.Minute)
	s.DeleteGate(s.gate)
	s.Expect(s.Node(ofGate)).NotTo(Satisfy(gate.Tainted))
	s.Expect(s.Node(ofGuard)).To(Satisfy(gate.Tainted))
}

func TestGateThatYieldsToAnAetherInstallationHoldsNoNode(t *testing.T) {
	s := newScenario(t)
	held := gatetest.NewNode()
	s.Expect(s.manager.pendingGates(s.gates, s.cluster, held)).To(ConsistOf(s.gate.Name))
	s.gates[0].aetherConflict = "An AetherInstallation manages the taint"
	s.Expect(s.manager.pendingGates(s.gates, s.cluster, held)).To(BeEmpty())
}

func TestGateTaintsAHeldNodeThatRegisteredDuringADryRun(t *testing.T) {
	s := newScenario(t)
	s.start(s.join(1))
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.DryRun = true })
	held := s.join(1, withTaint(v1alpha1.PendingTaint), s.condition(corev1.NodeReady, "False"))
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.DryRun = false })
	s.change(held, s.condition(corev1.NodeReady, "True"))
	s.Expect(s.gatedAfter(0)).To(ConsistOf(held))
	s.Expect(s.Node(held[0])).NotTo(Satisfy(taints.IsHeld))
}

func TestGateNamesTheNodesThatKeepARealTaintInADryRun(t *testing.T) {
	s := newScenario(t)
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.DryRun = true })
	s.start(s.join(1, withTaint(scenarioKey)))
	for range 2 {
		s.Expect(s.ready()).To(And(HavePrefix("True/DryRun"), ContainSubstring("does not remove it: node-0")))
	}
	s.Expect(s.warnings).To(ConsistOf(v1alpha1.GateTaintKeptReason))
	s.Expect(s.Writes()).To(BeZero())
}

func TestGateTaintsNoRunningNodeForADaemonSetThatWasNeverReadyThere(t *testing.T) {
	s := newScenario(t)
	nodes := s.start(s.join(5))
	s.agent = s.require("added")
	s.Expect(s.gatedAfter(time.Minute)).To(BeEmpty())
	s.RestartManager(func() {})
	s.Expect(s.gatedAfter(time.Minute)).To(BeEmpty())
	s.Expect(s.ready()).To(HavePrefix("True/Active"))
	s.setPods(s.start(nodes[:1]), "False")
	s.Expect(s.gatedAfter(time.Minute)).To(ConsistOf(nodes[0]))
}

func TestGateWarnsWhenAllNodesHaveBeenGatedForFiveMinutes(t *testing.T) {
	s := newScenario(t)
	s.join(30)
	for minutes := range 7 {
		s.Expect(s.ready()).To(HavePrefix("False/AllNodesGated"))
		s.Expect(s.warnings).To(HaveLen(minutes / 5))
		s.Advance(time.Minute)
	}
	s.Expect(s.manager.countNodes(s.manager.gates[0], &clusterReport{})).To(HaveLen(maxProblems))
}

func TestGateWaitsForANodeConditionFromThisBoot(t *testing.T) {
	const gpuReady = "nvidia.com/GPUReady"
	s := newScenario(t)
	s.edit(func(spec *v1alpha1.NodeGateSpec) {
		spec.DaemonSets, spec.NodeConditions = nil, []v1alpha1.NodeGateCondition{{Type: gpuReady, Status: "True"}}
	})
	nodes := s.join(1)
	for message, change := range map[string]func(*corev1.Node){
		"has had no heartbeat since the Node rebooted": s.reboot,
		"is False, but must be True":                   s.condition(gpuReady, "False"),
		"has no condition " + gpuReady:                 func(n *corev1.Node) { n.Status.Conditions = n.Status.Conditions[:1] },
	} {
		s.change(nodes, s.condition(gpuReady, "True"))
		s.Expect(s.gatedAfter(time.Hour)).To(BeEmpty())
		s.change(nodes, change)
		s.Expect(s.gatedAfter(time.Minute)).To(HaveLen(1))
		s.RestartManager(func() {})
		s.Expect(s.gatedAfter(time.Minute)).To(HaveLen(1))
		s.Expect(s.Status(s.gate).Problems).To(ContainElement(HaveField("Message", HaveSuffix(message))))
	}
}

func TestGateChangesNoNodeWhileItsNodeSelectorIsInvalid(t *testing.T) {
	s := newScenario(t)
	gated := s.join(1)
	s.edit(func(spec *v1alpha1.NodeGateSpec) {
		spec.NodeSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"a": "not valid"}}
	})
	s.join(1)
	s.Expect(s.gatedAfter(time.Minute)).To(ConsistOf(gated))
	s.Expect(s.ready()).To(HavePrefix("False/InvalidSelector: spec.nodeSelector"))
}

func TestGateRemembersADeadlineThatPassedDuringADryRun(t *testing.T) {
	s := newScenario(t)
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.DryRun = true })
	s.join(1)
	s.Advance(time.Hour)
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.DryRun = false })
	s.Advance(time.Second)
	s.RestartManager(func() {})
	s.Expect(s.ready()).To(HavePrefix("False/NoReadyPods"))
}

func TestGateGivesAFullDeadlineToAnUntaintedNodeThatItSeesLate(t *testing.T) {
	s := newScenario(t)
	s.RestartManager(func() {
		s.CreateNode(gatetest.NewNode(s.condition(corev1.NodeReady, "True")))
		s.SetTime(s.Now().Add(4 * time.Minute))
	})
	s.Expect(s.gatedAfter(9 * time.Minute)).To(HaveLen(1))
}
