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
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations/terminal"
)

var _ = It("The recipes start and stop the demo's pool, with the documented Role for overrides", expectations.Periodic, func() {
	const recipes = "docs/how-to/recipes.md"
	expectations.StartManager(env, environment.ManagerOptions{})
	workers := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", "workers", "demo", 1))
	saveManifests(recipes)
	admin.Follows(recipes, "Find what is left to save")
	admin.Follows(recipes, "Before you begin")
	DeferCleanup(func() { admin.Runs("kubectl delete sp/workers md/workers") })

	admin.Runs("kubectl apply -f examples/roles/overrides.yaml")
	admin.Runs("kubectl create rolebinding operators --role=schedule-overrides --group=operators")
	operator := terminal.LogIn(ctx, env.Management, directory, "operator", "operators")
	Eventually(operator.Tries).WithArguments("kubectl auth can-i create scheduleoverrides").Should(Equal("yes\n"))
	operator.Follows(recipes, "Start or stop a pool by hand")

	By("turning a running pool off for a week, and returning to its schedule")
	size := expectations.PoolSize(ctx, env.Client, workers)
	operator.Runs("kubectl 5spot start sp/workers --for 1h")
	Eventually(size).Should(Equal("2"))
	scripts, err := doctest.Scripts(recipes, "Turn everything off for a week")
	Expect(err).NotTo(HaveOccurred())
	Expect(scripts).To(HaveLen(2))
	operator.Runs(scripts[0])
	Eventually(size).Should(Equal("0"))
	operator.Runs(scripts[1])
	Expect(operator.Runs("kubectl get scheduleoverrides -o name")).To(BeEmpty())

	admin.Follows(recipes, "Let running jobs finish")
	Expect(expectations.Get(ctx, env.Client, &v1alpha1.ScheduledPool{ObjectMeta: named("workers")})(Default).Spec.ShutdownWhenIdle).To(BeTrue())
})

var _ = It("The incident recipe keeps pools and running Machines up, and one deletion restores the earlier state", expectations.Periodic, func() {
	scripts, err := doctest.Scripts("docs/how-to/recipes.md", "Keep everything up during an incident")
	Expect(err).NotTo(HaveOccurred())
	Expect(scripts).To(HaveLen(5))
	bookClusters, bookMachines, cancel, pause, unpause := scripts[0], scripts[1], scripts[2], scripts[3], scripts[4]

	expectations.StartManager(env, environment.ManagerOptions{})
	onDemand := v1alpha1.Schedule{OnDemand: true}
	sleeper := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", "sleeper", "demo", 0))
	addSchedule := func(name string, inside int32, outside v1alpha1.PoolSize) {
		sp := environment.ScheduledPool("workload-1", sleeper.Name)
		sp.Name = name
		sp.Spec.Schedule = onDemand
		sp.Spec.Inside = &v1alpha1.PoolSize{Replicas: &inside}
		sp.Spec.Outside = outside
		expectations.Create(ctx, env.Client, sp)
	}
	addSchedule("days", 1, v1alpha1.PoolSize{Replicas: new(int32(0))})
	addSchedule("peak", 3, v1alpha1.PoolSize{})
	machines := map[string]*v1alpha1.ScheduledMachine{}
	for _, name := range []string{"idle", "closing", "weeks"} {
		machines[name] = expectations.Create(ctx, env.Client, environment.ScheduledMachine("workload-1", name, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule = onDemand
			sm.Spec.GracefulShutdownTimeout = "0s"
		}))
	}
	active := func(name string) func(Gomega) string {
		return expectations.Condition(ctx, env.Client, machines[name], v1alpha1.ScheduleActiveCondition)
	}
	size := expectations.PoolSize(ctx, env.Client, sleeper)
	admin.Runs("kubectl 5spot start closing weeks --for 3w --wait")

	Expect(admin.Runs(bookClusters)).To(ContainSubstring(strings.TrimSpace(cancel)))
	admin.Runs(bookMachines)
	Expect(strings.Fields(admin.Runs("kubectl get bookings -o jsonpath={..metadata.name}"))).To(ConsistOf("incident-workload-1", "incident.closing", "incident.weeks"))
	admin.Runs(strings.TrimSpace(bookClusters) + " --wait")
	admin.Runs(bookMachines)
	Expect(size(Default)).To(Equal("1"))
	admin.Runs("kubectl 5spot resume closing")
	Eventually(active("closing")).Should(Equal("True/Booked"))
	Expect(active("idle")(Default)).To(Equal("False/OutOfWindow"))

	admin.Runs(cancel)
	Expect(admin.Runs("kubectl get bookings -A -o name")).To(BeEmpty())
	Eventually(size).Should(Equal("0"))
	Eventually(active("closing")).Should(Equal("False/OutOfWindow"))
	Expect(active("weeks")(Default)).To(Equal("True/OverriddenOn"))

	paused := expectations.Condition(ctx, env.Client, machines["weeks"], v1alpha1.PausedCondition)
	admin.Runs(pause)
	Eventually(paused).Should(HavePrefix("True/"))
	admin.Runs(unpause)
	Eventually(paused).Should(HavePrefix("False/"))
	admin.Runs("kubectl 5spot resume weeks")
})
