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

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("The recipe for a Cluster that sleeps until it is used keeps the Machines while calls extend the Booking", expectations.Periodic, func() {
	const heading = "Let a Cluster sleep until it is used"
	now := &environment.Clock{}
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})
	workers := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", "sleepers", "demo", 2))
	admin.Runs("kubectl apply -f examples/scheduledpool-on-demand.yaml")
	DeferCleanup(func() { admin.Runs("kubectl delete bookings,scheduledpools --all") })
	size := expectations.PoolSize(ctx, env.Client, workers)
	Eventually(size).Should(Equal("0"))
	expectations.WaitForMachines(ctx, env.Client, workers, 0)
	scripts, err := doctest.Scripts(wakeAndStop, heading)
	Expect(err).NotTo(HaveOccurred())
	booking := &v1alpha1.Booking{ObjectMeta: named("used-by-anna")}

	admin.Runs("USER=anna\n" + scripts[0])
	machines := expectations.MachineUIDs(ctx, env.Client, workers)(Default)
	Expect(machines).To(HaveLen(2))
	firstEnd := expectations.Get(ctx, env.Client, booking)(Default).Spec.Until.Time
	Eventually(func(g Gomega) time.Time { // The plugin uses the real time, in whole seconds.
		admin.Runs("USER=anna\n" + scripts[0])
		return expectations.Get(ctx, env.Client, booking)(g).Spec.Until.Time
	}).Should(BeTemporally(">", firstEnd))
	Expect(expectations.MachineUIDs(ctx, env.Client, workers)(Default)).To(Equal(machines))

	now.Jump(booking.Spec.Until.Time)
	Eventually(size).Should(Equal("0"))
})
