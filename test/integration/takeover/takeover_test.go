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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

var _ = Describe("A ScheduledPool with takeOver", func() {
	It("hibernates pools whose replicas or bounds stay in a topology, in Flux or in a client-side apply", func() {
		flux := &source{name: "flux", apply: withFlux}
		f := startFleet("tools", flux,
			&source{name: "flux-bounds", apply: withFlux, bounds: true},
			&source{name: "machinepool", apply: withoutForce, machinePool: true},
			&source{name: "topology", apply: inTopology},
			&source{name: "topology-bounds", apply: inTopology, bounds: true},
			&source{name: "kubectl", apply: onClientSide},
			&source{name: "kubectl-bounds", apply: onClientSide, bounds: true},
		)
		f.sleep()

		By("applying the same size")
		Expect(run(gitOpsTool(binaries.Flux), flux.file())).To(ContainSubstring("unchanged"))
		f.applyAtNight(1)

		By("resizing only the Flux pool, without any other change")
		flux.size = 3
		withFlux(flux)
		f.haveSaved(Default)

		By("resizing all pools")
		f.applyAtNight(2)
		Eventually(f.ready()).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
		f.wake()
		for _, s := range f.pools {
			Expect(conditions.GetReason(s.live(Default), pool.ScheduleAtRiskCondition)).NotTo(Equal(pool.ClientSideApplyReason))
		}
	})

	It("leaves the pools that a tool pins at their own size while the policy is missing, and after takeOver is removed", func() {
		helm := &source{name: "helm", apply: withoutForce}
		f := startFleet("ending", helm, &source{name: "topology", apply: inTopology})
		message := expectations.Message(ctx, env.Client, f.ScheduledPool, v1alpha1.ReadyCondition)
		passTime := func(check func(Gomega)) func(Gomega) {
			return func(g Gomega) {
				now.Jump(now.Now().Add(10 * time.Second)) // The manager polls the policy.
				check(g)
			}
		}
		f.sleep()

		By("deleting the policy at night")
		DeferCleanup(func() error { return env.InstallTakeOverPolicy(ctx) })
		Expect(env.DeleteTakeOverPolicy(ctx)).To(Succeed())
		Eventually(passTime(f.haveOwnSize)).WithPolling(time.Second).Should(Succeed())
		Eventually(message).Should(MatchRegexp("apply the release file take-over-policy.yaml.*Alternatively"))
		Expect(f.ready()(Default)).To(Equal("False/" + v1alpha1.PoolReplicasPinnedReason))
		f.wake()
		f.nightFalls()
		Eventually(expectations.Condition(ctx, env.Client, f.ScheduledPool, v1alpha1.ScheduleActiveCondition)).Should(HavePrefix("False/"))
		Consistently(f.haveOwnSize).WithPolling(200 * time.Millisecond).Should(Succeed())

		By("taking over the pools, which the manager co-owns by now")
		f.apply(1)
		Eventually(func(g Gomega) ownership.Owners { return ownership.Of(f.pools[1].live(g)).OfReplicas() }).Should(
			ContainElement(HaveField("Manager", ownership.FieldManager)))
		Expect(env.InstallTakeOverPolicy(ctx)).To(Succeed())
		Eventually(passTime(f.areAsleep)).WithPolling(time.Second).Should(Succeed())
		f.applyAtNight(2)

		By("removing takeOver at night")
		expectations.Edit(ctx, env.Client, f.ScheduledPool, func(sp *v1alpha1.ScheduledPool) { sp.Spec.TakeOver = false })
		Eventually(f.haveOwnSize).Should(Succeed())
		Eventually(func(g Gomega) string { return conditions.GetMessage(helm.live(g), pool.ReplicasScheduledCondition) }).Should(
			MatchRegexp("field manager helm applies the size.*set takeOver: true.*Helm needs --force-conflicts"))
	})
})
