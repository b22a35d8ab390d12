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
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("Scale-down by a ScheduledPool", func() {
	const gracePeriod = 6 * time.Hour
	whenIdle := func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.ShutdownWhenIdle, sp.Spec.GracefulShutdownTimeout = true, gracePeriod.String()
	}
	// nodesLater advances the clock towards the next idle check, and lists the pool's Nodes.
	nodesLater := func(md *clusterv1.MachineDeployment) func(Gomega) []string {
		return func(g Gomega) []string {
			now.Jump(now.Now().Add(5 * time.Second))
			return poolNodes(md)(g)
		}
	}
	taintsOf := func(nodes ...string) func(Gomega) []string {
		return func(g Gomega) (keys []string) {
			for _, name := range nodes {
				keys = append(keys, blockingTaints(expectations.Get(ctx, workload.Client, expectations.NewNode(name))(g))...)
			}
			return keys
		}
	}

	It("removes the idle Machine and keeps the busy Node schedulable", func() {
		opening, closing := openWindow()
		md := addDeployment("least-busy", 2)
		addSchedule(md.Name, opening, closing, sizes(exactly(2), exactly(1)), whenIdle)
		busy := waitForNodes(md, 2)[0] // Cluster API would delete the first Machine by name.
		expectations.Create(ctx, workload.Client, podOn(busy))

		now.Jump(closing)
		Eventually(nodesLater(md)).Should(ConsistOf(busy))
		becomes(md, outOfWindow)
		Expect(taintsOf(busy)(Default)).To(BeEmpty())
		Eventually(pool.Of(md).Machines).WithArguments(ctx, env.Client).Should(HaveEach(HaveField("Annotations", Not(HaveKey(shutdown.PoolAnnotation)))))
	})

	It("gives notice to the least busy Node, withdraws it for an extension, and removes that Node", expectations.MainPath, func() {
		const notice = v1alpha1.NoticeTaintPrefix + "10m"
		opening, closing := openWindow()
		md := addDeployment("notice", 2)
		sp := addSchedule(md.Name, opening, closing, sizes(between(1, 4), between(0, 1)), func(sp *v1alpha1.ScheduledPool) { sp.Spec.ShutdownNotice = []string{"600s"} })
		nodes := waitForNodes(md, 2)
		expectations.Create(ctx, workload.Client, podOn(nodes[0]))
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.ReadyNodes", HaveValue(BeEquivalentTo(2))))

		now.Jump(closing.Add(-10 * time.Minute))
		Eventually(taintsOf(nodes[1])).Should(ConsistOf(notice))
		Expect(taintsOf(nodes[0])(Default)).To(BeEmpty())
		Expect(size(md)(Default)).To(Equal("2 in 2-2"))

		By("restoring a notice that someone removed")
		expectations.Edit(ctx, workload.Client, expectations.NewNode(nodes[1]), func(node *corev1.Node) { node.Spec.Taints = nil })
		Eventually(taintsOf(nodes[1])).Should(ConsistOf(notice))

		expectations.Create(ctx, env.Client, environment.Override(sp, v1alpha1.OverrideStarted, closing.Add(time.Hour)))
		Eventually(taintsOf(nodes...)).Should(BeEmpty())
		Expect(size(md)(Default)).To(Equal("2 in 1-4"))

		now.Jump(closing.Add(50 * time.Minute))
		Eventually(taintsOf(nodes[1])).Should(ConsistOf(notice))
		now.Jump(closing.Add(time.Hour))
		Eventually(poolNodes(md)).Should(ConsistOf(nodes[0]))
	})

	It("gives notice to a busy Node instead of an idle one that is protected against scale-downs", func() {
		opening, closing := openWindow()
		md := addDeployment("protected", 2)
		nodes := waitForNodes(md, 2)
		expectations.Edit(ctx, workload.Client, expectations.NewNode(nodes[0]), func(node *corev1.Node) {
			metav1.SetMetaDataAnnotation(&node.ObjectMeta, "cluster-autoscaler.kubernetes.io/scale-down-disabled", "true")
		})
		expectations.Create(ctx, workload.Client, podOn(nodes[1]))
		addSchedule(md.Name, opening, closing, sizes(exactly(2), exactly(1)), withNotice)
		becomes(md, inWindow)

		now.Jump(closing.Add(-10 * time.Minute))
		Eventually(taintsOf(nodes[1])).Should(ConsistOf(noticeTaint))
		Expect(taintsOf(nodes[0])(Default)).To(BeEmpty())
	})

	It("keeps the autoscaler from replacing closed Nodes, reopens them, and lets it scale up in the next window", expectations.Periodic, func() {
		opening, closing := openWindow()
		md := addDeployment("closing", 0, func(md *clusterv1.MachineDeployment) {
			md.Annotations = map[string]string{capacityPrefix + "cpu": "4", capacityPrefix + "memory": "8Gi"}
		})
		sp := addSchedule(md.Name, opening, closing, sizes(between(0, 4), exactly(0)), whenIdle)
		autoscaler := &fakeAutoscaler{pool: md, pods: 2}
		Eventually(autoscaler.run).Should(Equal(2))
		nodes, history := poolNodes(md)(Default), numbers(md)

		now.Jump(closing)
		Eventually(taintsOf(nodes...)).Should(ConsistOf(v1alpha1.PoolClosingTaint, v1alpha1.PoolClosingTaint))

		By("starting the pool again")
		override := expectations.Create(ctx, env.Client, environment.Override(sp, v1alpha1.OverrideStarted, closing.Add(time.Hour)))
		Eventually(taintsOf(nodes...)).Should(BeEmpty())
		Expect(size(md)(Default)).To(Equal("2 in 0-4"))
		expectations.Delete(ctx, env.Client, override)

		By("finishing one Pod, whose successor stays pending")
		expectations.Delete(ctx, workload.Client, podOn(nodes[1]))
		Eventually(nodesLater(md)).Should(ConsistOf(nodes[0]))
		autoscaler.run(Default)
		Expect(size(md)(Default)).To(Equal("1 in 1-1"))
		Eventually(scheduledMessage(md)).Should(HaveSuffix("is waiting for Pod default/" + nodes[0]))

		expectations.Delete(ctx, workload.Client, podOn(nodes[0]))
		now.Jump(now.Now().Add(gracePeriod))
		Eventually(autoscaler.run).Should(BeZero())
		now.Jump(opening.Add(day))
		Eventually(autoscaler.run).Should(Equal(2))
		Expect(history()).To(Equal([]int32{2, 1, 0, 2}))
	})

	DescribeTable("keeps the usable Node of two, and removes the cordoned one", func(name string, cordoned int) {
		opening, closing := openWindow()
		md := addDeployment(name, 2)
		sp := addSchedule(md.Name, opening, closing, sizes(exactly(2), exactly(1)), func(sp *v1alpha1.ScheduledPool) { sp.Spec.GracefulShutdownTimeout = "0s" })
		ready := expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)
		Eventually(ready).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
		nodes := slices.Sorted(slices.Values(waitForNodes(md, 2)))
		expectations.Edit(ctx, workload.Client, expectations.NewNode(nodes[cordoned]), func(n *corev1.Node) { n.Spec.Unschedulable = true })
		Eventually(ready).Should(Equal("False/" + v1alpha1.NodeCordonedReason))

		now.Jump(closing)
		Expect(waitForNodes(md, 1)).To(ConsistOf(nodes[1-cordoned]))
	},
		Entry("if the cordoned Node has the first name", "cordoned-first", 0),
		Entry("if the cordoned Node has the last name", "cordoned-last", 1),
	)

	It("keeps idle Machines during a stuck rollout, and warns when the pool reaches zero", expectations.Periodic, func() {
		opening, closing := openWindow()
		md := addDeployment("stuck-rollout", 1)
		useTemplate := func(name string) {
			expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.InfrastructureRef.Name = name })
		}
		addSchedule(md.Name, opening, closing, sizes(exactly(1), exactly(0)), whenIdle)
		Eventually(expectations.Condition(ctx, env.Client, md, clusterv1.AvailableCondition)).Should(HavePrefix("True/"))
		neverJoins := infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{JoinAfter: &metav1.Duration{Duration: time.Hour}}}
		Expect(env.AddMachineTemplates(ctx, md.Name, neverJoins)).To(Succeed())
		useTemplate(md.Name)
		Eventually(expectations.Condition(ctx, env.Client, md, clusterv1.RollingOutCondition)).Should(HavePrefix("True/"))

		now.Jump(closing)
		Eventually(scheduledMessage(md)).Should(ContainSubstring("Machines are kept during the rollout"))
		now.Jump(now.Now().Add(gracePeriod))
		Eventually(expectations.Events(ctx, env.Client, md, pool.RolloutInterruptedEvent)).Should(HaveLen(1))
		waitForNodes(md, 0)

		useTemplate(class.Name)
		now.Jump(opening.Add(day))
		waitForNodes(md, 1)
	})
})
