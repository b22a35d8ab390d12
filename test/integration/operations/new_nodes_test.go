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

package operations_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// runPairWithPods creates a pair whose Nodes each run a Pod that the manager could evict without a loss.
func runPairWithPods(name string) *pair {
	GinkgoHelper()
	p := createPair(name, environment.AlwaysOpen(), "0s")
	p.waitUntilReady()
	for _, node := range p.machines {
		pod := expectations.NewPod(node, "")
		pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "web", UID: "web", Controller: new(true)}}
		binding := &corev1.Binding{Target: corev1.ObjectReference{Kind: "Node", Name: node}}
		Expect(workload.Client.SubResource("binding").Create(ctx, create(workload.Client, pod), binding)).To(Succeed())

		created := expectations.Get(ctx, workload.Client, expectations.NewNode(node))(Default).CreationTimestamp.Time
		Eventually(func() time.Duration { return time.Since(created) }).Should(BeNumerically(">", time.Second), "times have whole seconds")
	}
	return p
}

func (p *pair) declareTaint() {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, p.sm, environment.Taints(declaredTaint))
	expectations.Edit(ctx, env.Client, p.sp, func(sp *v1alpha1.ScheduledPool) { sp.Spec.NodeTaints = environment.ParseTaints(declaredTaint) })
}

// expectTaintedWithPods checks that the Nodes have the taint and their Pods. Only an annotation could lead to a later eviction.
func (p *pair) expectTaintedWithPods() {
	GinkgoHelper()
	for _, node := range p.machines {
		Eventually(expectations.NodeTaints(ctx, workload.Client, node)).Should(ConsistOf(declaredTaint))
		Expect(expectations.Get(ctx, workload.Client, expectations.NewNode(node))(Default)).To(
			And(Not(Satisfy(taints.IsHeld)), HaveField("Annotations", Not(HaveKey(v1alpha1.LateTaintsAnnotation)))))
		Expect(expectations.Get(ctx, workload.Client, expectations.NewPod(node, node))(Default).DeletionTimestamp).To(BeNil())
	}
}

var _ = It("An upgrade taints, holds and evicts nothing on running Nodes, even if they are not Ready", func() {
	start(environment.Options{})
	runManager(earlier)
	p := runPairWithPods("running")
	p.declareTaint()
	p.expectTaintedWithPods()
	Expect(env.Backend.SetReady(client.ObjectKeyFromObject(workload.Cluster), p.sm.Name, false)).To(Succeed())
	Eventually(condition(p.sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/" + v1alpha1.NodeNotReadyReason))

	stopManager()
	before := taintsOfNodes()
	clearConditions(p.sm, machineNamed(p.machines[1]))
	runManager(later)
	Eventually(condition(p.sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/" + v1alpha1.NodeNotReadyReason))
	Eventually(condition(machineNamed(p.machines[1]), v1alpha1.NodeTaintedCondition)).Should(HavePrefix("True/"))
	Eventually(expectations.Get(ctx, env.Client, p.md)).Should(HaveField("Annotations", HaveKey(v1alpha1.InitialTaintsAnnotation)))

	Consistently(taintsOfNodes).Should(Equal(before))
	p.expectTaintedWithPods()
	for _, o := range []conditions.Getter{expectations.Get(ctx, env.Client, p.sm)(Default), expectations.Get(ctx, env.Client, machineNamed(p.machines[1]))(Default)} {
		Expect(conditions.Has(o, v1alpha1.NodeHeldCondition)).To(BeFalse(), "it would warn about the Pods")
	}
})

func taintsOfNodes() map[string][]string {
	all := map[string][]string{}
	for _, node := range nodes() {
		all[node.Name] = environment.TaintTexts(&node)
	}
	return all
}

var _ = DescribeTable("A starting Node stays held, and a running Node that gets its first taint keeps its Pods,", func(relocate func(target *environment.Environment)) {
	_, target := expectations.Start(environment.Options{ControllerManager: true})
	start(environment.Options{ControllerManager: true})
	source := env
	runManager(later)
	running := runPairWithPods("running")
	starting := create(env.Client, environment.ScheduledMachine(clusterName, "starting", environment.Taints(declaredTaint), func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"readyAfter":"1h"}}`)
	}))
	node := expectations.Get(ctx, workload.Client, expectations.NewNode(starting.Name))
	Eventually(node).Should(Satisfy(taints.IsHeldAutomatically))
	Eventually(condition(starting, v1alpha1.NodeTaintedCondition)).Should(Equal("False/" + v1alpha1.NodeNotReadyReason))

	relocate(target)
	running.declareTaint()
	running.expectTaintedWithPods()
	Eventually(condition(starting, v1alpha1.NodeTaintedCondition)).Should(Equal("False/" + v1alpha1.NodeNotReadyReason))
	Expect(node(Default)).To(Satisfy(taints.IsHeldAutomatically))

	// After a restore, both host providers simulate the kubelet.
	_ = source.Backend.SetReady(client.ObjectKeyFromObject(workload.Cluster), starting.Name, true)
	Eventually(func() error {
		return env.Backend.SetReady(client.ObjectKeyFromObject(workload.Cluster), starting.Name, true)
	}).Should(Succeed())
	Eventually(expectations.NodeTaints(ctx, workload.Client, starting.Name)).Should(ConsistOf(declaredTaint))
	Eventually(node).Should(And(Not(Satisfy(taints.IsHeld)), HaveField("Annotations", Not(HaveKey(v1alpha1.LateTaintsAnnotation)))))
},
	Entry("through a move", func(target *environment.Environment) {
		publish()
		run("cp -r bin/repository/addon-5spot .config/cluster-api/repository/")
		initialize(later)
		moveTo(target)
	}),
	Entry("through a restore", func(target *environment.Environment) {
		run(backUpEverything)
		stopManager()
		Expect(env.Core.Stop()).To(Succeed())

		env = target
		run = expectations.Shell(ctx, env.Management, dir)
		runManager(later)
		run("kubectl create -f everything.json")
		run(restorePoolFieldOwners)
	}),
)
