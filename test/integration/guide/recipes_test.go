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
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
)

const fleetGuide, wakeAndStop = "docs/how-to/fleet.md", "docs/how-to/wake-and-stop.md"

var _ = It("The recipes book, start and stop the demo's pool, and close the fleet for a holiday", expectations.Periodic, func() {
	now := &environment.Clock{}
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})
	workers := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", "workers", "demo", 1))
	saveManifests(fleetGuide)
	admin.Follows(fleetGuide, "Find pools without a schedule")
	admin.Follows(wakeAndStop, "Before you begin")
	DeferCleanup(func() { admin.Runs("kubectl delete sp/workers md/workers") })
	admin.Follows(wakeAndStop, "Book a Cluster")
	admin.Runs("kubectl delete booking load-test")

	admin.Runs("kubectl apply -f examples/roles/overrides.yaml")
	admin.Runs("kubectl create rolebinding operators --role=schedule-overrides --group=operators")
	operator := terminal.LogIn(ctx, env.Management, directory, "operator", "operators")
	Eventually(operator.Tries).WithArguments("kubectl auth can-i create scheduleoverrides").Should(Equal("yes\n"))
	operator.Follows(wakeAndStop, "Start or stop by hand")

	By("turning a running pool off for a week, and returning to its schedule")
	size := expectations.PoolSize(ctx, env.Client, workers)
	operator.Runs("kubectl 5spot start sp/workers --for 1h")
	Eventually(size).Should(Equal("2"))
	operator.Runs("kubectl 5spot stop sm,sp --all --for 1w")
	Eventually(size).Should(Equal("0"))
	operator.Runs("kubectl 5spot resume sm,sp --all")
	Expect(operator.Runs("kubectl get scheduleoverrides -o name")).To(BeEmpty())

	admin.Runs("kubectl patch sp workers --type merge -p 'spec: {shutdownWhenIdle: true, gracefulShutdownTimeout: 4h}'")
	Expect(expectations.Get(ctx, env.Client, &v1alpha1.ScheduledPool{ObjectMeta: named("workers")})(Default).Spec.ShutdownWhenIdle).To(BeTrue())

	followFleetGuide(now)
})

// followFleetGuide applies the fleet's schedule and its closure. It moves the closure and the manager's clock to next
// December, because the plugin uses the real time, and books only periods that have not ended.
func followFleetGuide(now *environment.Clock) {
	const closure = "Close for a company holiday"
	closedNoon := time.Date(time.Now().Year()+1, time.December, 24, 11, 0, 0, 0, time.UTC)
	for closedNoon.Weekday() != time.Wednesday {
		closedNoon = closedNoon.AddDate(0, 0, 1)
	}
	workingNoon, december := closedNoon.AddDate(0, 0, -7), closedNoon.Format("2006-01")
	run := func(script string) string { return admin.Runs(strings.ReplaceAll(script, "2027-12", december)) }

	By("following the hours of a SharedSchedule in another namespace")
	now.Jump(workingNoon)
	size := expectations.PoolSize(ctx, env.Client, expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", "fleet", "demo", 1)))
	DeferCleanup(func() {
		admin.Runs("kubectl delete booking/closure sp/nightly sp/exempt --ignore-not-found")
		admin.Runs("kubectl delete -f office-hours.yaml --ignore-not-found; kubectl label cluster workload-1 hibernate-")
	})
	scripts, err := doctest.Scripts(fleetGuide, "Apply the schedule in each namespace")
	Expect(err).NotTo(HaveOccurred())
	Expect(scripts).To(HaveLen(2))
	Expect(run(scripts[0])).To(ContainSubstring("MachineDeployment fleet"))
	run(scripts[1])
	nightly := &v1alpha1.ScheduledPool{ObjectMeta: named("nightly")}
	Eventually(expectations.Condition(ctx, env.Client, nightly, v1alpha1.ScheduleActiveCondition)).Should(Equal("True/InWindow"))
	Expect(size(Default)).To(Equal("1"))
	now.Jump(workingNoon.Add(10 * time.Hour))
	Eventually(size).Should(Equal("0"))

	By("staying off on a working day of the closure")
	Expect(doctest.ApplyEdit(fleetGuide, closure, directory)).To(Succeed())
	admin.Runs(fmt.Sprintf("sed -i.orig s/2027-12/%s/g office-hours.yaml examples/scheduledpool-exempt.yaml", december))
	scripts, err = doctest.Scripts(fleetGuide, closure)
	Expect(err).NotTo(HaveOccurred())
	Expect(scripts).To(HaveLen(3))
	Expect(run(scripts[0])).To(ContainSubstring("Company closure"))
	run(scripts[1])
	now.Jump(closedNoon)
	Eventually(expectations.Message(ctx, env.Client, nightly, v1alpha1.ScheduleActiveCondition)).Should(ContainSubstring("Company closure"))
	Eventually(size).Should(Equal("0"))

	By("exempting the Cluster with a Booking")
	run(scripts[2])
	Eventually(size).Should(Equal("1"))
	admin.Runs("kubectl delete booking closure")
	Eventually(size).Should(Equal("0"))

	By("exempting the Cluster only in office hours")
	admin.Runs("kubectl apply -f examples/scheduledpool-exempt.yaml")
	Eventually(size).Should(Equal("1"))
	now.Jump(closedNoon.Add(10 * time.Hour))
	Eventually(size).Should(Equal("0"))
}

var _ = It("The incident recipe keeps pools and running Machines up, and one deletion restores the earlier state", expectations.Periodic, func() {
	scripts, err := doctest.Scripts(wakeAndStop, "Keep everything up during an incident")
	Expect(err).NotTo(HaveOccurred())
	Expect(scripts).To(HaveLen(2))
	book, cancel := scripts[0], scripts[1]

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

	Expect(admin.Runs(book)).To(ContainSubstring(strings.TrimSpace(cancel)))
	Expect(strings.Fields(admin.Runs("kubectl get bookings -o jsonpath={..metadata.name}"))).To(ConsistOf("incident-workload-1", "incident.closing", "incident.weeks"))
	admin.Runs(strings.TrimSpace(book) + " --wait")
	Expect(size(Default)).To(Equal("1"))
	admin.Runs("kubectl 5spot resume closing")
	Eventually(active("closing")).Should(Equal("True/Booked"))
	Expect(active("idle")(Default)).To(Equal("False/OutOfWindow"))

	admin.Runs(cancel)
	Expect(admin.Runs("kubectl get bookings -A -o name")).To(BeEmpty())
	Eventually(size).Should(Equal("0"))
	Eventually(active("closing")).Should(Equal("False/OutOfWindow"))
	Expect(active("weeks")(Default)).To(Equal("True/OverriddenOn"))

	scripts, err = doctest.Scripts(wakeAndStop, "Pause the schedules")
	Expect(err).NotTo(HaveOccurred())
	Expect(scripts).To(HaveLen(3))
	pause, dryRun, unpause := scripts[0], scripts[1], scripts[2]
	paused := expectations.Condition(ctx, env.Client, machines["weeks"], v1alpha1.PausedCondition)
	admin.Runs(pause)
	Eventually(paused).Should(HavePrefix("True/"))
	admin.Runs(dryRun)
	admin.Runs(unpause)
	Eventually(paused).Should(HavePrefix("False/"))
	admin.Runs("kubectl 5spot resume weeks")
})
