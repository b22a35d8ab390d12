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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
)

var _ = It("Teams in Berlin and New York share a pool, and the documented Role changes only a team's own hours", expectations.Periodic, func() {
	day := time.Date(time.Now().Year()+2, time.January, 12, 0, 0, 0, 0, time.UTC)
	now := &environment.Clock{}
	now.Jump(day.Add(8 * time.Hour))
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})
	workers := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", "shared", "demo", 0))
	size := expectations.PoolSize(ctx, env.Client, workers)
	for team, zone := range map[string]string{"team-a": "Europe/Berlin", "team-b": "America/New_York"} {
		hours := expectations.Create(ctx, env.Client, &v1alpha1.SharedSchedule{ObjectMeta: named(team + "-hours"), Spec: v1alpha1.Schedule{
			Timezone: zone, Windows: []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: "08:00", End: "18:00"}},
		}})
		sp := environment.ScheduledPool("workload-1", workers.Name)
		sp.Name = team
		sp.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: hours.Name}}
		sp.Spec.Inside = &v1alpha1.PoolSize{Replicas: new(int32(1))}
		expectations.Create(ctx, env.Client, sp)
	}

	By("running from the morning in Berlin until the evening in New York")
	Eventually(size).Should(Equal("1"))
	closing := day.Add(23 * time.Hour)
	Eventually(admin.Tries).WithArguments("kubectl get sp team-a").Should(MatchRegexp(` %s +0 `, closing.Format(time.RFC3339)))
	now.Jump(closing)
	Eventually(size).Should(Equal("0"))

	By("following the hours that the team sets")
	admin.Runs("kubectl apply -f examples/roles/team-hours.yaml")
	team := terminal.LogIn(ctx, env.Management, directory, "anna", "team-a")
	const nightShift = ` --type merge -p 'spec: {windows: [{days: [mon-sun], start: "00:00", end: "06:00"}]}'`
	Eventually(team.Tries).WithArguments("kubectl patch sharedschedule team-a-hours" + nightShift).Should(ContainSubstring("patched"))
	Eventually(size).Should(Equal("1"))
	Eventually(expectations.Events(ctx, env.Client, workers, pool.ScaledEvent)).Should(ContainElement(HaveSuffix("Last edit: SharedSchedule team-a-hours changed")))

	By("letting the team read its schedule with the plugin")
	Expect(team.Runs("kubectl 5spot explain sharedschedule/team-a-hours")).To(ContainSubstring("SharedSchedule team-a-hours is "))

	By("rejecting the team's other changes")
	for _, command := range []string{
		"kubectl patch sharedschedule team-b-hours" + nightShift,
		"kubectl patch sp team-a --type merge -p 'spec: {inside: {replicas: 9}}'",
		"kubectl scale md shared --replicas 9",
	} {
		Expect(team.FailsToRun(command)).To(MatchRegexp(`is forbidden: User ".+" cannot (get|patch) resource`))
	}
})
