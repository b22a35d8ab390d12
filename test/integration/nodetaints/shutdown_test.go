//go:build integration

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

package nodetaints_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// machine returns an empty Machine with the name and namespace of the ScheduledMachine.
func machine(sm *v1alpha1.ScheduledMachine) *clusterv1.Machine {
	return &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
}

// TestReconcileWritesNode covers the other cases in which a Node is not written. TestIsCacheOutdated covers stale
// caches.
var _ = Describe("A ScheduledMachine with killSwitch set", func() {
	It("sends no requests for its Node", expectations.Periodic, func() {
		sm := createTainted([]string{"a=1:NoSchedule", "b=1:NoSchedule"})
		const hook = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/test"
		expectations.Edit(ctx, env.Client, machine(sm), func(m *clusterv1.Machine) { metav1.SetMetaDataAnnotation(&m.ObjectMeta, hook, "held") })
		DeferCleanup(func() {
			Expect(client.IgnoreNotFound(environment.Edit(ctx, env.Client, machine(sm), func(m *clusterv1.Machine) { delete(m.Annotations, hook) }))).To(Succeed())
		})
		before := len(requests(sm))

		By("setting killSwitch and changing the taints in one edit")
		edit(sm, environment.Taints("a=2:NoSchedule", "c=1:NoExecute"), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillSwitch = true })
		By("removing, changing and adding taints as an administrator")
		editTaints(sm, removeTaint("a=1:NoSchedule"), setTaint("b=admin:NoSchedule"), setTaint("c=admin:NoSchedule"))
		expectations.Reconcile(ctx, env.Client, sm)
		Expect(nodeTaints(sm)(Default)).To(Equal([]string{"b=admin:NoSchedule", "c=admin:NoSchedule"}))
		Expect(requests(sm)).To(HaveLen(before))
		Expect(events(sm, v1alpha1.NodeTaintsAppliedEvent)(Default)).To(HaveLen(1))
	})
})

var _ = Describe("A Node that first becomes Ready during the grace period", func() {
	It("gets the declared taints once", expectations.Periodic, func() {
		sm := create(readyOnRequest, environment.Taints("w=1:NoSchedule"))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/NodeNotReady"))
		edit(sm, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule, sm.Spec.GracefulShutdownTimeout = environment.NeverOpen(), "4h"
		})
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.Phase", v1alpha1.PhaseShuttingDown))

		setReady(sm, true)
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
		Expect(ownedTaints(sm)(Default)).To(Equal([]string{"w=1:NoSchedule"}))

		By("ignoring later edits, which could evict Pods during the grace period")
		edit(sm, environment.Taints("w=1:NoExecute"))
		expectations.Reconcile(ctx, env.Client, sm)
		Expect(nodeTaints(sm)(Default)).To(Equal([]string{"w=1:NoSchedule"}))
		Expect(writes(sm)).To(HaveLen(1))
	})
})

var _ = Describe("A Node that joins during a shutdown notice", func() {
	It("gets the notice with its first taints", func() {
		sm := createTainted([]string{"w=1:NoSchedule"}, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule, sm.Spec.ShutdownNotice = environment.Window(time.Now().Add(-4*time.Hour), time.Now().Add(time.Hour)), []string{"2h", "15m"}
		})
		Expect(node(sm)(Default).Spec.Taints).To(ContainElement(HaveField("Key", v1alpha1.NoticeTaintPrefix+"2h")))
		Expect(ownedTaints(sm)(Default)).To(ConsistOf("w=1:NoSchedule"))
		Expect(writes(sm)).To(HaveLen(1))
	})
})
