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

package standby

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func TestStandbyTaintsANewOrRebootedNodeEvenIfAGuardIsAvailable(t *testing.T) {
	f := newFixture(t)
	f.addRunningNode("a")
	f.addPod(agent.GuardName, "a", gatetest.ReadyForAnHour())
	f.Expect(f.gatedAfter(0)).To(BeEmpty())

	f.register("b")
	f.Expect(f.gatedAfter(0)).To(ConsistOf("b"))
	f.Expect(f.events.Events).To(Receive(HavePrefix("Normal AgentNotReady The Node is new")))

	f.editNode("a", gatetest.WithBootID("second"))
	f.Expect(f.gatedAfter(0)).To(ConsistOf("a", "b"))
	f.Expect(f.events.Events).To(Receive(HavePrefix("Normal AgentNotReady The Node has rebooted")))

	f.editNode("a", gate.Aether.RemoveTaint)
	f.Expect(f.gatedAfter(time.Minute)).To(ConsistOf("b"), "the agent has removed the taint of this boot")
}

func TestStandbyTaintsForALostAgentOnlyWhileNoGuardIsAvailable(t *testing.T) {
	for name, loseGuard := range map[string]func(*fixture){
		"the guard fails":        func(f *fixture) { f.setReady(agent.GuardName, "b", corev1.ConditionFalse) },
		"its host is turned off": func(f *fixture) { f.editNode("b", withTaint(corev1.TaintNodeUnreachable)) },
		"its Node is deleted": func(f *fixture) {
			node := f.standby.cachedNode("b")
			f.Expect(errors.Join(f.live.Delete(f.ctx, node), f.standby.nodes.Store.Delete(node))).To(Succeed())
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.addRunningNode("a")
			f.addRunningNode("b")
			f.addPod(agent.GuardName, "b", gatetest.ReadyForAnHour())
			f.setReady(agent.Name, "a", corev1.ConditionFalse)
			f.Expect(f.gatedAfter(time.Hour)).To(BeEmpty())

			loseGuard(f)
			f.Expect(f.gatedAfter(0)).To(ConsistOf("a"))
			f.Expect(f.events.Events).To(Receive(HavePrefix("Warning AgentNotReady No agent has been Ready")))
		})
	}
}

func TestStandbyKeepsToTheGracePeriodAndTheAppliedLimit(t *testing.T) {
	f := newFixture(t)
	f.applied.Guard.Spec.Template.Spec.Containers[0].Args = []string{"--max-closed=2"}
	for _, name := range []string{"a", "b", "c"} {
		f.addRunningNode(name)
		f.setReady(agent.Name, name, corev1.ConditionFalse)
	}
	f.Expect(f.gatedAfter(gate.DefaultGracePeriod - time.Second)).To(BeEmpty())
	f.Expect(f.gatedAfter(time.Second)).To(HaveLen(2))

	f.Expect(f.gatedAfter(time.Hour)).To(HaveLen(2))
	f.Expect(testutil.ToFloat64(longestGated.WithLabelValues(clusterKey.Namespace, clusterKey.Name))).To(Equal(time.Hour.Seconds()))
}

func TestStandbyAddsNoTaintToANewNode(t *testing.T) {
	for name, prepare := range map[string]func(*fixture){
		"during a pause":                         func(f *fixture) { f.isPaused = true },
		"while the watch of Pods is failing":     func(f *fixture) { f.standby.pods.Err = errors.New("forbidden") },
		"while the watch of Nodes is failing":    func(f *fixture) { f.standby.nodes.Err = errors.New("interrupted") },
		"that has the pending taint":             func(f *fixture) { f.editNode("a", withTaint(v1alpha1.PendingTaint)) },
		"that should run no agent":               func(f *fixture) { f.editNode("a", func(n *corev1.Node) { n.Labels = nil }) },
		"that is open":                           func(f *fixture) { f.editNode("a", open) },
		"if the live DaemonSet has been deleted": func(f *fixture) { f.Expect(f.live.Delete(f.ctx, f.applied.Agents)).To(Succeed()) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Expect(f.gatedAfter(0)).To(BeEmpty())
			f.register("a")
			prepare(f)
			f.Expect(f.gatedAfter(time.Hour)).To(BeEmpty())
			f.Expect(f.events.Events).To(BeEmpty())
		})
	}
}

func open(node *corev1.Node) {
	node.Annotations = map[string]string{v1alpha1.OpenForAnnotation: "the webhook"}
}

func TestStandbyDecidesAgainFromLiveObjects(t *testing.T) {
	for name, change := range map[string]func(*fixture){
		"the agent has become Ready": func(f *fixture) {
			f.addPod(agent.Name, "a", gatetest.CreatedAt(f.clock.Now()), gatetest.WithReadiness(corev1.ConditionTrue, f.clock.Now()))
		},
		"the Node has got the pending taint": func(f *fixture) { f.editNode("a", withTaint(v1alpha1.PendingTaint)) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.register("a")
			f.deliver()
			change(f)
			f.Expect(f.reconcileCached()).To(Succeed())
			f.Expect(f.gated()).To(BeEmpty())
		})
	}
}

func TestStandbyAddsNoTaintUntilItCanReadTheDaemonSet(t *testing.T) {
	f := newFixture(t)
	f.register("a")
	f.deliver()
	f.readErr = errors.New("timeout")
	f.Expect(f.reconcileCached()).To(MatchError(f.readErr))
	f.Expect(f.gated()).To(BeEmpty())

	f.readErr = nil
	f.Expect(f.gatedAfter(0)).To(ConsistOf("a"))
}

func TestStandbyRemovesTheTaintOfAnyReplicaAsTheGuardDoes(t *testing.T) {
	f := newFixture(t)
	unselected := func(n *corev1.Node) { n.Labels = nil }
	byGuard := gate.Aether.AddTaint(f.clock.Now())
	f.register("open", byGuard, open)
	f.register("unselected", byGuard, unselected)
	f.register("registered", withTaint(gate.TaintKey), unselected)
	f.Expect(f.gatedAfter(0)).To(ConsistOf("unselected", "registered"))
	f.Expect(f.gatedAfter(time.Minute)).To(ConsistOf("registered"))
}

func TestStandbyLeavesTheTaintsOfAnotherInstallationAlone(t *testing.T) {
	f := newFixture(t)
	f.Expect(f.live.Delete(f.ctx, f.applied.Agents)).To(Succeed())
	f.applied = Applied{}
	f.register("a", gate.Aether.AddTaint(f.clock.Now()))
	f.Expect(f.gatedAfter(time.Hour)).To(ConsistOf("a"))
}

func TestStandbyTaintsAnOlderNodeOnlyOnceItHasHadAnAgentEvenAfterARestart(t *testing.T) {
	f := newFixture(t)
	older := gatetest.JoinedAt(gatetest.Ago(24 * time.Hour))
	f.addRunningNode("served", older)
	f.register("never-served", older)
	f.Expect(f.gatedAfter(time.Hour)).To(BeEmpty())

	f.setReady(agent.Name, "served", corev1.ConditionFalse)
	f.restartManager()
	f.Expect(f.gatedAfter(time.Hour)).To(ConsistOf("served"))
}
