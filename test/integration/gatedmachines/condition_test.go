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

package gatedmachines_test

import (
	"maps"
	"net/http"
	"os"
	"slices"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

var _ = Describe("The condition NodeGated", func() {
	It("stops a rollout to a broken template, even after the gate's timeout, until the agent is fixed", func() {
		createGate()
		md, _ := createHalfGatedPool("rollout", environment.ReadyOnceUngated)
		startAgents(Default, machinesOf(Default, md)...)
		Eventually(available(md)).Should(Equal(2))
		working := expectations.WaitForMachines(ctx, env.Client, md, 2)

		expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.InfrastructureRef.Name = "v2" })
		Eventually(states(md)).Should(ConsistOf("False", "False", "True"))
		restartManager()
		Consistently(states(md), 3*time.Second).Should(ConsistOf("False", "False", "True"))
		now.Jump(now.Now().Add(time.Hour))
		Eventually(states(md)).Should(ConsistOf("False", "False", "Unknown"))
		Consistently(states(md), 3*time.Second).Should(ConsistOf("False", "False", "Unknown"))
		Expect(available(md)(Default)).To(Equal(2))
		Expect(expectations.WaitForMachines(ctx, env.Client, md, 3)).To(ContainElements(slices.Collect(maps.Values(working))))

		Eventually(func(g Gomega) {
			machines := machinesOf(g, md)
			startAgents(g, machines...)
			g.Expect(machines).NotTo(ContainElement(HaveField("Status.NodeRef.Name", BeKeyOf(working))))
			g.Expect(available(md)(g)).To(Equal(2))
		}).Should(Succeed())
	})

	It("outlasts the last gate only on Machines that have the readiness gate", func() {
		g := createGate()
		with := createPool("with", 1, environment.ReadyOnceUngated)
		without := createPool("without", 1)
		Eventually(states(with)).Should(ConsistOf("True"))
		Eventually(states(without)).Should(ConsistOf("True"))
		Eventually(available(without)).Should(Equal(1))
		Expect(available(with)(Default)).To(BeZero())
		expectations.Delete(ctx, env.Client, g)
		Eventually(available(with)).Should(Equal(1))
		Eventually(states(without)).Should(ConsistOf("absent"))
	})

	It("lets the example MachineHealthCheck replace only the gated Machine", expectations.Periodic, func() {
		createGate()
		md, working := createHalfGatedPool("checked")
		example, err := os.ReadFile("../../../examples/machinehealthcheck-gated.yaml")
		Expect(err).NotTo(HaveOccurred())
		check := &clusterv1.MachineHealthCheck{ObjectMeta: metav1.ObjectMeta{Namespace: md.Namespace}}
		Expect(yaml.UnmarshalStrict(example, check)).To(Succeed())
		check.Spec.ClusterName = md.Spec.ClusterName
		check.Spec.Selector.MatchLabels[clusterv1.MachineDeploymentNameLabel] = md.Name
		*check.Spec.Checks.UnhealthyMachineConditions[0].TimeoutSeconds = 1
		gated := machinesOf(Default, md)[1]
		expectations.Create(ctx, env.Client, check)
		Eventually(expectations.Gone(ctx, env.Client, &gated)).Should(BeTrue())
		Expect(expectations.Get(ctx, env.Client, &working)(Default).DeletionTimestamp).To(BeNil())
	})

	It("is not True during an outage, and stays False for a working Machine", expectations.Periodic, func() {
		createGate()
		md, _ := createHalfGatedPool("outage")
		reconnect := sync.OnceFunc(proxy.OnRequest(func(*http.Request) fault.Action { return fault.Fail(http.StatusServiceUnavailable) }))
		DeferCleanup(reconnect)
		Eventually(states(md)).Should(ConsistOf("False", "Unknown"))
		reconnect()
		Eventually(states(md)).Should(ConsistOf("False", "True"))
	})
})
