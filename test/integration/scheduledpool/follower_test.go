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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	bootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
)

var _ = It("A ScheduledMachine with labelsAndTaints has the lasting taints of its pool's Node, from every source", func() {
	const name, poolName = "follower", "followed"
	followed, err := env.AddClass(ctx, poolName, environment.WithInlineVariables)
	Expect(err).NotTo(HaveOccurred())
	template := &bootstrapv1.HostConfigTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: followed.Namespace, Name: followed.Name}}
	expectations.Edit(ctx, env.Client, template, func(t *bootstrapv1.HostConfigTemplate) {
		t.Spec.Template.Spec.NodeTaints = []bootstrapv1.NodeTaint{{Key: "bootstrap", Effect: "NoSchedule"}}
	})
	own, err := env.RegisterTopology(ctx, poolName, followed.Name, workload.Config(),
		environment.Workers(poolName, 0, expectations.WithoutReplicas, func(p *clusterv1.MachineDeploymentTopology) {
			p.Taints = []clusterv1.MachineTaint{{Key: "capi", Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationAlways}}
		}))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, own) })
	sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(own.Name, poolName, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Inside.Replicas = new(int32(1))
	}))
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, sp) })
	sm := expectations.Create(ctx, env.Client, environment.Follower(own.Name, name, poolName, environment.AlwaysOpen()))
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, sm) })

	members := expectations.Machines(ctx, env.Client, own, poolName)
	Eventually(members).Should(ConsistOf(HaveField("Status.NodeRef.Name", Not(BeEmpty()))))
	member := members(Default)[0].Status.NodeRef.Name
	ofMember := expectations.NodeTaints(ctx, workload.Client, member)
	ofFollower := expectations.NodeTaints(ctx, workload.Client, name)
	haveDeclared := func(texts ...string) OmegaMatcher {
		return ConsistOf(append(texts, "bootstrap:NoSchedule", "capi:NoSchedule"))
	}
	expectOnBoth := func(texts ...string) {
		GinkgoHelper()
		Eventually(ofMember).Should(haveDeclared(texts...))
		Eventually(ofFollower).Should(haveDeclared(texts...))
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	}
	schedule := func(taint string) {
		expectations.Edit(ctx, env.Client, sp, func(sp *v1alpha1.ScheduledPool) { sp.Spec.NodeTaints = environment.ParseTaints(taint) })
	}

	By("starting with the bootstrap template and Cluster API's taints")
	expectOnBoth()

	By("setting the Cluster's variable")
	expectations.EditTopology(ctx, env.Client, own, everywhere("workload=general:NoSchedule"))
	expectOnBoth("workload=general:NoSchedule")

	By("overriding the variable")
	expectations.EditTopology(ctx, env.Client, own, override(poolName, "workload=batch:NoSchedule"))
	expectOnBoth("workload=batch:NoSchedule")

	By("overriding it with an empty list")
	expectations.EditTopology(ctx, env.Client, own, expectations.Pool(poolName, expectations.Override(variables.NodeTaints, "[]")))
	expectOnBoth()

	By("adding a taint to the ScheduledPool")
	schedule("team=ci:NoExecute")
	expectOnBoth("team=ci:NoExecute")

	By("combining the ScheduledPool with an override")
	expectations.EditTopology(ctx, env.Client, own, override(poolName, "workload=batch:NoSchedule"))
	expectOnBoth("team=ci:NoExecute", "workload=batch:NoSchedule")

	By("announcing the shutdown of the pool")
	closes := now.TransitionTime()
	expectations.Edit(ctx, env.Client, sp, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = environment.Window(closes.Add(-6*time.Hour), closes)
		sp.Spec.ShutdownNotice = []string{"30m"}
	})
	haveNotice := HaveField("Spec.Taints", ContainElement(HaveField("Key", HavePrefix(v1alpha1.NoticeTaintPrefix))))
	Eventually(expectations.Get(ctx, workload.Client, expectations.NewNode(member))).Should(haveNotice)
	schedule("team=evening:NoExecute")
	expectOnBoth("team=evening:NoExecute", "workload=batch:NoSchedule")
	Expect(expectations.Get(ctx, workload.Client, expectations.NewNode(name))(Default)).NotTo(haveNotice)

	By("editing the ScheduledPool while the pool sleeps")
	expectations.Edit(ctx, env.Client, sp, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.NeverOpen() })
	Eventually(members).Should(BeEmpty())
	schedule("team=night:NoExecute")
	Eventually(ofFollower).Should(haveDeclared("team=night:NoExecute", "workload=batch:NoSchedule"))
})
