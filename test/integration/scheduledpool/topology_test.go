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

package scheduledpool_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

// clusterAPITaint returns a change that makes Cluster API manage a taint on the Nodes of the pool "plain". It needs the
// MachineTaintPropagation feature gate.
func clusterAPITaint(value string) func(*clusterv1.Topology) {
	return expectations.Pool("plain", func(pool *clusterv1.MachineDeploymentTopology) {
		pool.Taints = []clusterv1.MachineTaint{{Key: "capi", Value: value, Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationAlways}}
	})
}

func clusterAPI(e controlplane.AuditEvent) bool {
	return e.Subresource == "" && (strings.HasPrefix(e.UserAgent, "cluster-api") || strings.HasPrefix(e.UserAgent, "capi"))
}

// writes returns a client's writes to the Node of the pool "plain".
func writes(who expectations.RequestFilter) []controlplane.AuditEvent {
	GinkgoHelper()
	return expectations.Writes(workload.ControlPlane, who, "nodes", client.ObjectKey{Name: machine("plain")(Default).Status.NodeRef.Name})
}

var _ = Describe("The nodeTaints variable", func() {
	BeforeEach(func() {
		edit(everywhere(), override("gpu"), expectations.Pool("plain", func(pool *clusterv1.MachineDeploymentTopology) { pool.Taints = nil }))
		for _, pool := range []string{"plain", "gpu"} {
			Eventually(taints(pool)).Should(BeEmpty())
			Eventually(tainted(pool)).Should(BeEmpty())
		}
	})

	It("updates the taints of each pool's Nodes in place, and keeps an administrator's taints", expectations.MainPath, func() {
		edit(everywhere("team=a:NoSchedule"), override("gpu", "team=gpu:NoSchedule", "gpu:PreferNoSchedule"))
		Eventually(taints("plain")).Should(ConsistOf("team=a:NoSchedule"))
		Eventually(taints("gpu")).Should(ConsistOf("team=gpu:NoSchedule", "gpu:PreferNoSchedule"))
		Eventually(tainted("plain")).Should(Equal("True/Applied"))
		Eventually(func(g Gomega) bool { return conditions.IsTrue(machine("gpu")(g), clusterv1.ReadyCondition) }).Should(BeTrue(),
			"the condition can be a readiness gate")

		By("changing the taints")
		before, written := machine("plain")(Default), len(writes(expectations.ByManagerExceptForNewNodes))
		edit(everywhere("team=b:NoSchedule"))
		Eventually(taints("plain")).Should(ConsistOf("team=b:NoSchedule"))
		Expect(writes(expectations.ByManagerExceptForNewNodes)).To(HaveLen(written + 1))
		Eventually(expectations.Condition(ctx, env.Client, workload.Cluster, clusterv1.ClusterTopologyReconciledCondition)).Should(HavePrefix("True/"))
		Expect(machine("plain")(Default).UID).To(Equal(before.UID), "no Machine is replaced")
		Expect(taints("gpu")(Default)).To(ConsistOf("team=gpu:NoSchedule", "gpu:PreferNoSchedule"))

		By("removing the taints, partly while the manager is stopped")
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: machine("gpu")(Default).Status.NodeRef.Name}}
		admin := environment.ParseTaint("admin:NoSchedule")
		expectations.Edit(ctx, workload.Client, node, func(n *corev1.Node) { n.Spec.Taints = append(n.Spec.Taints, admin) })
		DeferCleanup(func() {
			expectations.Edit(ctx, workload.Client, node, func(n *corev1.Node) { n.Spec.Taints = nil })
		})
		edit(override("gpu"))
		Eventually(taints("gpu")).Should(ConsistOf("admin:NoSchedule", "team=b:NoSchedule"))
		restart(func() { edit(everywhere()) })
		Eventually(taints("plain")).Should(BeEmpty())
		Eventually(taints("gpu")).Should(ConsistOf("admin:NoSchedule"))
		Eventually(tainted("gpu")).Should(BeEmpty())
	})

	It("causes no Node requests in a Cluster that does not set it", expectations.Periodic, func() {
		proxy, mu, asked := expectations.Proxy(workload.Config()), sync.Mutex{}, []string(nil)
		proxy.OnRequest(func(r *http.Request) fault.Action {
			if d := fault.Describe(r); d.Resource == "nodes" && strings.Contains(r.UserAgent(), environment.ManagerAgent) {
				mu.Lock()
				defer mu.Unlock()
				asked = append(asked, d.Verb)
			}
			return fault.Pass
		})
		requests := func() []string {
			mu.Lock()
			defer mu.Unlock()
			return slices.Clone(asked)
		}
		bare, err := env.RegisterTopology(ctx, "bare", "class", proxy.Config(), environment.Workers("workers", 1))
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(func() { expectations.Delete(ctx, env.Client, bare) })
		var its clusterv1.Machine
		Eventually(func(g Gomega) {
			all := expectations.Machines(ctx, env.Client, bare, "workers")(g)
			g.Expect(all).To(HaveLen(1))
			its = all[0]
			g.Expect(its.Status.NodeRef.IsDefined() && conditions.IsTrue(&its, clusterv1.MachineNodeReadyCondition)).To(BeTrue())
		}).Should(Succeed())
		Consistently(requests).Should(BeEmpty())
		Expect(conditions.Has(&its, v1alpha1.NodeTaintedCondition)).To(BeFalse())

		By("setting the variable, which starts the Node watch")
		expectations.EditTopology(ctx, env.Client, bare, everywhere("late:NoSchedule"))
		Eventually(expectations.NodeTaints(ctx, workload.Client, its.Status.NodeRef.Name)).Should(ConsistOf("late:NoSchedule"))
		Expect(requests()).To(ContainElements("watch", "patch"))
	})

	It("reports an invalid taint and leaves the Node unchanged", expectations.Periodic, func() {
		edit(everywhere("team=a:NoSchedule"))
		Eventually(tainted("plain")).Should(Equal("True/Applied"))
		edit(everywhere("kubernetes.io/team=b:NoSchedule"))
		Eventually(tainted("plain")).Should(Equal("False/InvalidTaints"))
		Expect(conditions.GetMessage(machine("plain")(Default), v1alpha1.NodeTaintedCondition)).To(And(
			ContainSubstring("variable nodeTaints of MachineDeployment plain[0].key"), ContainSubstring("reserved")))
		Expect(taints("plain")(Default)).To(ConsistOf("team=a:NoSchedule"))

		By("reporting it on the pool until it is corrected")
		member := machine("plain")(Default)
		md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: member.Namespace, Name: member.Labels[clusterv1.MachineDeploymentNameLabel]}}
		Eventually(expectations.Condition(ctx, env.Client, md, "ScheduleVerdict")).Should(Equal("False/InvalidTaints"))
		edit(everywhere("team=a:NoSchedule"))
		Eventually(expectations.Condition(ctx, env.Client, md, "ScheduleVerdict")).Should(BeEmpty())
	})

	It("is merged with a ScheduledMachine's taints, and a conflict is reported on both objects", expectations.Periodic, func() {
		edit(everywhere("team=b:NoSchedule"))
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(workload.Cluster.Name, "scheduled", environment.Taints("own:NoExecute")))
		its := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
		Eventually(expectations.NodeTaints(ctx, workload.Client, sm.Name)).Should(ConsistOf("own:NoExecute", "team=b:NoSchedule"))
		Eventually(expectations.Condition(ctx, env.Client, its, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))

		expectations.Edit(ctx, env.Client, sm, environment.Taints("team=mine:NoSchedule"))
		Eventually(expectations.NodeTaints(ctx, workload.Client, sm.Name)).Should(ConsistOf("team=mine:NoSchedule"))
		clash := Equal(`Taint team:NoSchedule has the value "mine" in spec.nodeTaints but "b" in the Cluster's nodeTaints variable, so the first value is used`)
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.TaintOwnershipConflictCondition)).Should(clash)
		Eventually(expectations.Message(ctx, env.Client, its, v1alpha1.TaintOwnershipConflictCondition)).Should(clash)
	})

	It("coexists with Cluster API's Machine taints, with one write per change", expectations.Periodic, func() {
		edit(clusterAPITaint("0"), everywhere("ours=0:NoSchedule"))
		Eventually(taints("plain")).Should(ConsistOf("capi=0:NoSchedule", "ours=0:NoSchedule"))
		const rounds = 5
		ours, theirs := len(writes(expectations.ByManagerExceptForNewNodes)), len(writes(clusterAPI))
		for round := range rounds {
			value := fmt.Sprint(round + 1)
			edit(everywhere("ours=" + value + ":NoSchedule"))
			edit(clusterAPITaint(value))
			Eventually(taints("plain")).Should(ConsistOf("capi="+value+":NoSchedule", "ours="+value+":NoSchedule"))
		}
		Expect(writes(clusterAPI)).To(HaveLen(theirs + rounds))
		Expect(writes(expectations.ByManagerExceptForNewNodes)).To(HaveLen(ours + rounds))

		By("declaring the same key in the variable and on the Machine")
		edit(everywhere("capi=mine:NoSchedule"))
		Eventually(tainted("plain")).Should(Equal("False/TaintOwnershipConflict"))
		Expect(conditions.GetMessage(machine("plain")(Default), v1alpha1.TaintOwnershipConflictCondition)).To(ContainSubstring("the Machine's own spec.taints"))
		Expect(taints("plain")(Default)).To(ConsistOf(fmt.Sprintf("capi=%d:NoSchedule", rounds)))
		edit(expectations.Pool("plain", func(pool *clusterv1.MachineDeploymentTopology) { pool.Taints = nil }))
		Eventually(taints("plain")).Should(ConsistOf("capi=mine:NoSchedule"))
		Eventually(tainted("plain")).Should(Equal("True/Applied"))
	})
})
