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

package takeover_test

import (
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

var _ = It("A rollback at night wakes only the pools that a tool pins, and leaves the fleet on its schedules", func() {
	const name = "rollback"
	earlier, err := released.Manager(ctx, GinkgoWriter, released.Latest)
	Expect(err).NotTo(HaveOccurred())
	helm := &source{name: "helm", apply: withoutForce}
	pinned := &fleet{pools: []*source{helm, {name: "topology", apply: inTopology}, {name: "flux", apply: withFlux, bounds: true}}}
	unpinned := &fleet{pools: []*source{{name: "kubectl", apply: onClientSide}}}
	f := startFleet(name, slices.Concat(pinned.pools, unpinned.pools)...)
	f.sleep()
	f.applyAtNight(2)

	stopped := expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, name+"-stopped", cluster, 0))
	schedule := environment.ScheduledPool(cluster, stopped.Name)
	stop := expectations.Create(ctx, env.Client, environment.Override(schedule, v1alpha1.OverrideStopped, now.Now().Add(24*time.Hour)))
	expectations.Create(ctx, env.Client, schedule)

	steps, err := doctest.Scripts("docs/how-to/git-to-production.md", "Stop using takeOver")
	Expect(err).NotTo(HaveOccurred())
	Expect(steps).To(HaveLen(3))
	removeField, listPools, deletePolicy := steps[0], steps[1], steps[2]
	DeferCleanup(func() error { return env.InstallTakeOverPolicy(ctx) })
	admin := terminal.LogIn(ctx, env.Management, terminal.NewDirectory(ctx), "admin", "system:masters")
	Expect(strings.Fields(admin.Runs(listPools))).To(HaveLen(len(f.pools)))
	admin.Runs(removeField)
	Eventually(admin.Tries).WithArguments(listPools).WithPolling(time.Second).Should(BeEmpty())
	admin.Runs(deletePolicy)
	Eventually(pinned.haveOwnSize).Should(Succeed())
	unpinned.areAsleep(Default)

	restartManager(func() {
		By("running the earlier release, which has the real time")
		setHours := func(hours v1alpha1.Schedule) {
			expectations.Edit(ctx, env.Client, f.ScheduledPool, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = hours })
		}
		setHours(environment.AlwaysOpen())
		process, err := env.StartManagerBinary(ctx, earlier, nil, environment.ShortSettlingFlag())
		Expect(err).NotTo(HaveOccurred())
		defer func() { Expect(process.Stop()).To(Succeed()) }()
		Eventually(f.haveOwnSize).Should(Succeed())

		By("sleeping again")
		setHours(environment.NeverOpen())
		Eventually(unpinned.areAsleep).Should(Succeed())
		pinned.haveOwnSize(Default)

		By("handing over the size of a pinned pool")
		Expect(conditions.GetReason(helm.live(Default), pool.ReplicasScheduledCondition)).To(Equal(sizing.ReplicasPinnedReason))
		manifest := helm.manifest()
		unstructured.RemoveNestedField(manifest.Object, "spec", "replicas")
		manifest.SetAnnotations(map[string]string{v1alpha1.ReplicasOwnerAnnotation: v1alpha1.ReplicasOwnerSchedule})
		Expect(env.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(manifest), client.FieldOwner("helm"))).To(Succeed())
		Eventually(func(g Gomega) { helm.expectSize(g, 0, "") }).Should(Succeed())
	})
	Expect(expectations.Gone(ctx, env.Client, stop)(Default)).To(BeFalse())
	Expect(expectations.Get(ctx, env.Client, stopped)(Default).Generation).To(BeEquivalentTo(1), "the stopped pool was never scaled")
})
