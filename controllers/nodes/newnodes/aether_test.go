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

package newnodes

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/systempods"
)

func TestReconcileLeavesAethersTaintToTheAgent(t *testing.T) {
	f := newFixture(t)
	f.installAether()
	f.register("a", f.guarded, func(node *corev1.Node) { node.Labels = map[string]string{"karpenter.sh/nodepool": "default"} })
	f.Expect(f.stateAfter(0)).To(Equal("gated"))
	f.Expect(f.node("a")).NotTo(Satisfy(taints.IsHeld), "neither the agent nor Karpenter knows the pending taint")

	agents := &appsv1.DaemonSet{ObjectMeta: f.meta(gate.AetherDaemonSet.Namespace, gate.AetherDaemonSet.Name)}
	f.bindPodOf(agents, "a", corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue})
	f.editNode("a", gate.Aether.RemoveTaint)
	for _, delay := range []time.Duration{0, pollInterval} {
		f.Expect(f.stateAfter(delay)).To(Equal("free"), "an agent on the host network can be Ready before its Node")
	}
}

func TestReconcileOpensARebootedNodeThatIsOlderThanAetherForTheCNI(t *testing.T) {
	f := newFixture(t)
	f.register("a")
	f.advance(24 * time.Hour)
	f.installAether()
	f.editNode("a", f.guarded)
	f.addReplica("operator", "", systempods.CiliumOperator)
	f.Expect(f.stateAfter(0)).To(Equal("open for Pod net/operator"))
}

func TestReconcileRemovesAethersTaintForTheCNIUnlessTheNodeHasRegisteredWithIt(t *testing.T) {
	f := newFixture(t)
	f.installAether()
	f.register("a", f.guarded)
	f.register("b", withTaint(gate.TaintKey))
	f.Expect(f.stateAfter(0)).To(Equal("gated"))

	f.pause()
	operator := f.addReplica("operator", "", systempods.CiliumOperator)
	f.Expect(f.stateAfter(time.Hour)).To(Equal("open for Pod net/operator"))
	f.Expect(f.node("b")).To(And(Satisfy(gate.Tainted), Not(Satisfy(gate.IsOpen))))

	f.Expect(f.remote.Delete(f.ctx, operator)).To(Succeed())
	f.Expect(f.stateAfter(pollInterval)).To(Equal("gated"))
}

func TestReconcileEndsAHoldWithoutDeclaredTaintsAfterARestart(t *testing.T) {
	for want, isUninstalling := range map[string]bool{"gated": false, "free": true} {
		t.Run(want, func(t *testing.T) {
			f := newFixture(t)
			installation := f.installAether()
			if isUninstalling {
				installation.Finalizers = []string{v1alpha1.AetherInstallationFinalizer}
				f.Expect(f.management.Update(f.ctx, installation)).To(Succeed())
				f.Expect(f.management.Delete(f.ctx, installation)).To(Succeed())
			}

			f.addMachine("a", func(m *clusterv1.Machine) { m.Annotations = nil })
			f.register("a", withAutomaticHold)
			f.Expect(f.stateAfter(time.Hour)).To(Equal(want))
		})
	}
}
