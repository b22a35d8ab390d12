//go:build integration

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

package admission

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("The policies for emergency reclaim", func() {
	It("warn about a process name that is too long to match", func(ctx context.Context) {
		c, warned := expectations.ClientWithWarnings(cluster.Config())
		warnings := func(g Gomega, commands string) []string {
			*warned = nil
			g.Expect(try(ctx, c, with("{killIfCommands: "+commands+"}"))).To(Succeed())
			return *warned
		}
		Eventually(warnings).WithArguments("[java, " + x(16) + "]").Should(ConsistOf(ContainSubstring("'" + x(16) + "' never matches")))
		Expect(warnings(Default, "[java, "+x(15)+"]")).To(BeEmpty())
	})

	It("let only users with access to Machines skip a drain", func(ctx context.Context) {
		rita := user(ctx, "rita", may("*", "5spot.finos.org", "scheduleoverrides"), may("*", "5spot.finos.org", "scheduledmachines"))
		override := changed(validOverride, "{state: Reclaimed, until: null, by: rita}")
		Eventually(try).WithContext(ctx).WithArguments(rita, override).Should(MatchError(ContainSubstring("needs permission to delete Machines")))
		Expect(try(ctx, admin, override)).To(Succeed())

		machine := with("{}")
		machine.SetName("reclaimable")
		expectations.Create(ctx, admin, machine)
		Expect(dryRunPatch(ctx, rita, machine, `{"spec":{"killIfCommands":["java"]}}`)).To(MatchError(ContainSubstring("may not create machines")))
	})

	It("reject the state Reclaimed for a SharedSchedule", func(ctx context.Context) {
		override := changed(validOverride, "{state: Reclaimed}")
		override.SetName("office.sharedschedule")
		Eventually(try).WithContext(ctx).WithArguments(admin, override).Should(MatchError(ContainSubstring("only a ScheduledMachine can be Reclaimed")))
	})
})
