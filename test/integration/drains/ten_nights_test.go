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

package drains_test

import (
	"maps"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/systempods"
)

var _ = It("An ordinary Cluster loses no Pod in ten nights, if its pool shrinks from 6 to 3 and has three empty Nodes", expectations.Periodic, func() {
	const name = "half-empty"
	DeferCleanup(now.Reset)
	cluster, err := env.AddWorkload(ctx, name, controlplane.Options{
		ControllerManager: true, Scheduler: true, ExtraArgs: []string{"--disable-admission-plugins=PodSecurity,ServiceAccount"},
	})
	Expect(err).NotTo(HaveOccurred())
	s := shop{cluster.Client}
	s.startPods()

	closes := now.TransitionTime()
	opens := closes.Add(-8 * time.Hour)
	Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
	md := expectations.Create(ctx, env.Client, environment.MachineDeployment(name, name, name, 6))
	pool := expectations.Create(ctx, env.Client, environment.ScheduledPool(name, md.Name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = environment.Window(opens, closes)
		sp.Spec.Inside.Replicas, sp.Spec.Outside.Replicas = new(int32(6)), new(int32(3))
		sp.Spec.NodeDrainTimeout = ""
	}))
	Eventually(s.nodes(false)).Should(HaveLen(6))

	busy := slices.Sorted(maps.Keys(expectations.WaitForMachines(ctx, env.Client, md, 6)))[:3] // A choice by name would take these.
	on := func(node string) func(*corev1.PodSpec) { return requiring(onNodes(corev1.NodeSelectorOpIn, node)) }
	s.create(
		daemonSet("cni", systempods.CNIAgent),
		deployment("database", 1, on(busy[0])), budget("database", 0), jobOn(busy[1], "report"), deployment("web", 1, on(busy[2])),
	)
	pods := map[string]corev1.Pod{}
	for _, app := range []string{"database", "report", "web"} {
		Eventually(s.running(app)).Should(HaveLen(1))
		pods[app] = s.running(app)(Default)[0]
	}

	for range 10 {
		now.Jump(closes)
		Eventually(s.nodes(false)).Should(ConsistOf(busy))
		expectations.WaitForMachines(ctx, env.Client, md, 3)

		opens, closes = opens.Add(24*time.Hour), closes.Add(24*time.Hour)
		now.Jump(opens)
		Eventually(s.nodes(false)).Should(HaveLen(6))
		Eventually(expectations.Condition(ctx, env.Client, pool, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	}
	for app, pod := range pods {
		Expect(s.running(app)(Default)).To(ConsistOf(HaveField("UID", pod.UID)), app)
	}
})
