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
	"maps"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// createShrinkingPool returns a running pool that a stop shrinks by one Machine, and the UIDs of its Machines.
func createShrinkingPool(name string, replicas int32) (*clusterv1.MachineDeployment, *v1alpha1.ScheduledPool, map[string]types.UID) {
	GinkgoHelper()
	md := create(env.Client, environment.MachineDeployment(clusterName, name, templates, replicas))
	sp := create(env.Client, environment.ScheduledPool(clusterName, name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = environment.AlwaysOpen()
		sp.Spec.Inside.Replicas, sp.Spec.Outside.Replicas = &replicas, new(replicas-1)
		sp.Spec.NodeDrainTimeout = ""
	}))
	machines := expectations.WaitForMachines(ctx, env.Client, md, int(replicas))
	Eventually(condition(sp, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	return md, sp, machines
}

// changeVersionDuringPoolDrain lets one manager begin a blocked drain. The other manager continues and then cancels it.
func changeVersionDuringPoolDrain(name, from, to string) {
	runManager(from)
	md, sp, machines := createShrinkingPool(name, 2)
	names := slices.Sorted(maps.Keys(machines))
	for _, node := range names {
		protect(node)
	}

	override := create(env.Client, environment.Override(sp, v1alpha1.OverrideStopped, time.Now().Add(time.Hour)))
	waitForBlockedDrain(names[0])
	machine := expectations.Get(ctx, env.Client, machineNamed(names[0]))
	started := shutdown.DrainOf(machine(Default)).Started

	By("changing the version to " + to)
	stopManager()
	expectations.Edit(ctx, env.Client, machine(Default), func(m *clusterv1.Machine) { // The next answer is then that of the new manager.
		m.Annotations[shutdown.PoolAnnotation] = strings.Replace(m.Annotations[shutdown.PoolAnnotation], `"refused":true`, `"refused":false`, 1)
	})
	// A new choice would now take the other Node.
	Expect(workload.Client.Delete(ctx, expectations.NewPod(names[1], names[1]), client.GracePeriodSeconds(0))).To(Succeed())
	runManager(to)
	waitForBlockedDrain(names[0])
	Expect(shutdown.DrainOf(machine(Default)).Started).To(Equal(started), "the timeouts must not start again")

	By("cancelling the drain")
	expectations.Delete(ctx, env.Client, override)
	for _, name := range names {
		Eventually(expectations.Get(ctx, workload.Client, expectations.NewNode(name))).Should(HaveField("Spec", HaveField("Unschedulable", false)))
		Eventually(expectations.Get(ctx, env.Client, machineNamed(name))).Should(And(
			HaveField("DeletionTimestamp", BeNil()), HaveField("Annotations", Not(HaveKey(ContainSubstring("shutdown"))))))
	}
	Expect(expectations.WaitForMachines(ctx, env.Client, md, 2)).To(Equal(machines))
}

var _ = It("An upgrade and a rollback during a pool's blocked drain delete no Machine, and leave no cordon behind", func() {
	start(environment.Options{})
	changeVersionDuringPoolDrain("upgrade", earlier, later)
	changeVersionDuringPoolDrain("rollback", later, earlier)
})
