//go:build extended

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

package guide_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const quotaError = "the quota is used up"

// failingHosts is a ScheduledMachine or a pool whose provider has no quota left.
type failingHosts struct {
	setSchedule func(v1alpha1.Schedule)
	// makeOverdue lets the deadline of the missing Node pass.
	makeOverdue func()
	repair      func()
}

func addMachineWithoutQuota(name string) failingHosts {
	sm := environment.ScheduledMachine("workload-1", name)
	sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"startError":"` + quotaError + `"}}`)
	sm.Spec.GracefulShutdownTimeout = "0s"
	sm.Spec.Schedule = environment.NeverOpen()
	expectations.Create(ctx, env.Client, sm)
	DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachine " + name) })
	return failingHosts{
		setSchedule: func(s v1alpha1.Schedule) {
			expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = s })
		},
		makeOverdue: func() { expectations.MakeOverdue(ctx, env.Client, sm, v1alpha1.NodeMissingReason) },
		repair: func() {
			expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{}`) })
		},
	}
}

func addPoolWithoutQuota(name string) failingHosts {
	Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{StartError: quotaError}})).To(Succeed())
	md := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", name, name, 0))
	sp := environment.ScheduledPool("workload-1", name)
	sp.Spec.Inside = &v1alpha1.PoolSize{Replicas: new(int32(1))}
	sp.Spec.GracefulShutdownTimeout = "0s"
	sp.Spec.Schedule = environment.NeverOpen()
	expectations.Create(ctx, env.Client, sp)
	DeferCleanup(func() { admin.Runs("kubectl delete machinedeployment/" + name + " scheduledpool/" + name) })
	return failingHosts{
		setSchedule: func(s v1alpha1.Schedule) {
			expectations.Edit(ctx, env.Client, sp, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = s })
		},
		makeOverdue: func() { makePoolOverdue(sp) },
		repair: func() {
			expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.InfrastructureRef.Name = "demo" })
		},
	}
}

// makePoolOverdue is like expectations.MakeOverdue for the missing Nodes of a single pool.
func makePoolOverdue(sp *v1alpha1.ScheduledPool) {
	GinkgoHelper()
	since := time.Now().Add(-2 * time.Hour)
	Eventually(func(g Gomega) bool {
		current := expectations.Get(ctx, env.Client, sp)(g)
		g.Expect(current.Status.PoolStatuses).To(ConsistOf(HaveField("Outcome", HaveValue(HaveField("MissingNodes", Not(BeNil()))))))
		missing := current.Status.PoolStatuses[0].Outcome.MissingNodes
		if missing.Since.After(since) {
			missing.Since.Time = since
			g.Expect(env.Client.Status().Update(ctx, current)).To(Succeed())
		}
		return missing.Overdue
	}).Should(BeTrue())
}

var _ = DescribeTable("A quota that is used up for two windows gives one firing and one resolved message", expectations.Periodic,
	func(name string, add func(string) failingHosts) {
		server, messages := startMonitoredManager("5spot.yaml")
		hosts := add(name)
		for range 2 {
			hosts.setSchedule(environment.AlwaysOpen())
			hosts.makeOverdue()
			waitForProblem(server, name, "")
			hosts.setSchedule(environment.NeverOpen())
			waitForProblem(server, name, v1alpha1.LastWindowFailedReason)
		}
		Eventually(messages).Should(Receive(And(
			HaveField("Color", "danger"), HaveField("Title", HavePrefix("FiveSpotNodeMissing")), HaveField("Text", ContainSubstring(name)))))
		Expect(messages).NotTo(Receive())

		By("starting the next window after the repair")
		hosts.repair()
		hosts.setSchedule(environment.AlwaysOpen())
		var message chatMessage
		Eventually(messages).Should(Receive(&message))
		Expect(message).To(And(HaveField("Color", "good"), HaveField("Title", HavePrefix("FiveSpotNodeMissing"))))
		Consistently(messages, 5*time.Second).ShouldNot(Receive())
	},
	Entry("for a ScheduledMachine", "host-without-quota", addMachineWithoutQuota),
	Entry("for a pool", "pool-without-quota", addPoolWithoutQuota),
)
