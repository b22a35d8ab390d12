//go:build e2e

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

// Package nodegate_test tests a NodeGate on real nodes, with flannel as its DaemonSet.
package nodegate_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

func TestNodeGate(t *testing.T) { expectations.Run(t, "NodeGate on real nodes") }

var _ = Describe("A NodeGate for flannel", expectations.Periodic, Ordered, func() {
	const gracePeriod = 2 * time.Minute
	var (
		ctx      context.Context
		env      *environment.Environment
		workload *cluster.Cluster
		nodeGate *v1alpha1.NodeGate
		key      gate.Key
		second   *nodes.Node
		now      = &environment.Clock{}
	)
	node := func(name string) func(Gomega) *corev1.Node {
		return expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})
	}
	events := func(name string) func(Gomega) []string {
		return expectations.Events(ctx, workload.Client, node(name)(Default), v1alpha1.NodeGatedEvent, v1alpha1.NodeUngatedEvent)
	}
	beSchedulable, ungated := HaveField("Spec.Taints", BeEmpty()), HaveSuffix("the DaemonSets are ready")

	BeforeAll(func() {
		ctx, env = expectations.Start(environment.Options{Shared: true, CoreUnlimited: true})
		var err error
		workload, err = cluster.StartWithFlannel(ctx, controlplane.Options{Name: "gated", Out: GinkgoWriter})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(workload.Stop)
		Expect(env.Register(ctx, "gated", workload.Config())).Error().NotTo(HaveOccurred())
		expectations.StartManager(env, environment.ManagerOptions{Clock: now})
		nodeGate = expectations.Create(ctx, env.Client, environment.NodeGate(cluster.FlannelDaemonSet()), func(g *v1alpha1.NodeGate) {
			g.Spec.GracePeriod = &metav1.Duration{Duration: gracePeriod}
		})
		key = gate.Key(nodeGate.Spec.Taint.Key)
		Eventually(expectations.Get(ctx, env.Client, nodeGate)).Should(HaveField("Finalizers", HaveLen(1)))
	})

	It("releases the first Node of a cluster, which registers with the taint", func() {
		Expect(workload.AddNode(ctx, "first", cluster.WithTaints(key.Taint()))).Error().NotTo(HaveOccurred())
		Eventually(node("first")).Should(beSchedulable)
		Eventually(events("first")).Should(HaveExactElements(ungated))
	})

	It("taints a Node that joins until flannel is ready", func() {
		var err error
		second, err = workload.AddNode(ctx, "second", cluster.WithTaints())
		Expect(err).NotTo(HaveOccurred())
		Eventually(node("second")).Should(beSchedulable)
		Eventually(events("second")).Should(HaveExactElements(ContainSubstring("the Node is new"), ungated))
	})

	It("taints a Node that reboots until flannel is ready", func() {
		boot, err := cluster.RebootWithFlannel(ctx, workload.Client, second, key)
		Expect(err).NotTo(HaveOccurred())
		AddReportEntry("Reboot", fmt.Sprintf("%+v", boot))
		Eventually(events("second")).Should(ConsistOf(ContainSubstring("the Node is new"), ungated, ContainSubstring("has rebooted"), ungated))
	})

	It("taints no Node during a rolling update", func() {
		flannel := cluster.FlannelDaemonSet()
		expectations.Edit(ctx, workload.Client, flannel, func(ds *appsv1.DaemonSet) { ds.Spec.Template.Annotations = map[string]string{"updated": "true"} })
		Eventually(expectations.Get(ctx, workload.Client, flannel)).Should(HaveField("Status", And(
			HaveField("ObservedGeneration", flannel.Generation), HaveField("UpdatedNumberScheduled", int32(2)), HaveField("NumberAvailable", int32(2)))))
		Expect(events("first")(Default)).To(HaveLen(1))
		Expect(events("second")(Default)).To(HaveLen(4))
	})

	It("taints at most maxGated Nodes during an outage, and reports the cause", func() {
		flannel := expectations.Get(ctx, workload.Client, cluster.FlannelDaemonSet())(Default)
		working := flannel.Spec.Template.DeepCopy()
		expectations.Edit(ctx, workload.Client, flannel, func(ds *appsv1.DaemonSet) {
			ds.Spec.UpdateStrategy.RollingUpdate.MaxUnavailable = new(intstr.FromInt32(2))
			ds.Spec.Template.Spec.Containers[0].Command = []string{"/missing"}
		})
		Eventually(expectations.Get(ctx, workload.Client, flannel)).Should(HaveField("Status", And(
			HaveField("UpdatedNumberScheduled", int32(2)), HaveField("NumberReady", int32(0)))))
		now.Jump(now.Now().Add(gracePeriod))
		Eventually(expectations.Get(ctx, env.Client, nodeGate)).Should(HaveField("Status.Problems", HaveExactElements(
			HaveField("Reason", v1alpha1.GateLimitReachedReason),
			And(HaveField("Reason", v1alpha1.GateNodeGatedReason), HaveField("Message", ContainSubstring("/missing"))))))
		gated := node(nodeGate.Status.Problems[1].Node)
		Expect(gated(Default)).To(Satisfy(key.Tainted))

		expectations.Edit(ctx, workload.Client, flannel, func(ds *appsv1.DaemonSet) { ds.Spec.Template = *working })
		Eventually(gated).Should(beSchedulable)
	})
})
