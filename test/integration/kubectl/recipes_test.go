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

package kubectl_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var (
	overrides = regexp.MustCompile(`^kubectl 5spot (start|stop|resume) `)
	// template matches a reference to a template of a provider that is not installed here.
	template = regexp.MustCompile(`(bootstrap|infrastructure)Ref: {apiGroup: (\S+), kind: (?:Kubeadm|Dev)(\w+)Template, name: \S+}`)
)

// otherCalendars holds commands that test the examples that the page links to but does not run.
var otherCalendars = []doctest.Command{
	{
		Line: "kubectl 5spot preview -f examples/sharedschedule.yaml --at 2026-12-21T12:00",
		Output: `
Mon 2026-12-21  ·········███████████████  09:00-24:00  Release night
Tue 2026-12-22  ██·······█████████······  00:00-02:00, 09:00-18:00  Release night
…
Thu 2026-12-24  ·········█████··········  09:00-14:00  Christmas Eve
Fri 2026-12-25  ························  Winter break
…
Wed 2026-12-30  ████████████████████████  00:00-24:00  Year-end run
`,
	},
	{Line: "kubectl apply -f examples/sharedschedule.yaml -f public-holidays.yaml"},
	{Line: `kubectl patch sharedschedule office-hours --type merge -p '{"spec": {"exceptionsFrom": [{"name": "public-holidays"}, {"name": "holidays"}]}}'`},
	{
		Line:   "kubectl 5spot preview sharedschedule/office-hours --at 2026-12-28T12:00",
		Output: `inactive until Mon 2027-01-04 09:00 CET (Europe/Berlin): exceptions[1] "Winter break"`,
	},
	{Line: "kubectl apply -f examples/calendars.yaml", Output: "sharedschedule.5spot.finos.org/trading-week created"},
	{Line: "kubectl 5spot preview sharedschedule/month-end --at 2027-05-24T12:00", Output: "inactive until Fri 2027-05-28 18:00 EDT"},
	{Line: "kubectl 5spot preview sharedschedule/patch-day --at 2027-06-01T12:00", Output: "inactive until Tue 2027-06-08 19:00 CEST"},
	{Line: "kubectl 5spot preview sharedschedule/night-shift --at 2027-11-24T23:00", Output: ": active until Thu 2027-11-25 06:00 EST"},
	{
		Line:   "kubectl 5spot preview sharedschedule/night-shift --at 2027-11-25T23:00",
		Output: `inactive until Fri 2027-11-26 22:00 EST (America/New_York): exceptions[0] "Thanksgiving"`,
	},
	{Line: "kubectl 5spot preview sharedschedule/trading-week --at 2027-06-06T18:00", Output: ": active until Fri 2027-06-11 19:00 UTC:"},
	{Line: "kubectl apply -f examples/scheduledmachine-office-hours.yaml", Output: "scheduledmachine.5spot.finos.org/office created"},
	{
		Line: "kubectl 5spot preview -f examples/scheduledmachine-batch-nights.yaml --at 2026-12-17T12:00 --weeks 1",
		Output: `
default/nightly, Cluster my-cluster
Thu 2026-12-17 12:00 EST: inactive until Thu 2026-12-17 22:00 EST (America/New_York): outside the window, mon-fri 22:00 to 06:00 of the next day.

                0     6     12    18      America/New_York
Thu 2026-12-17  ██████▄▄▄▄············██  00:00-06:00, 22:00-24:00
Fri 2026-12-18  ██████▄▄▄▄············██  00:00-06:00, 22:00-24:00
Sat 2026-12-19  ██████▄▄▄▄··············  00:00-06:00
Sun 2026-12-20  ························
Mon 2026-12-21  ······················██  22:00-24:00
Tue 2026-12-22  ██████▄▄▄▄············██  00:00-06:00, 22:00-24:00
Wed 2026-12-23  ██████▄▄▄▄············██  00:00-06:00, 22:00-24:00
`,
	},
	{Line: "kubectl apply -f examples/scheduledmachine-batch-nights.yaml", Output: "scheduledmachine.5spot.finos.org/nightly created"},
	{Line: "kubectl apply -f examples/scheduledmachine-on-demand.yaml", Output: "scheduledmachine.5spot.finos.org/on-demand created"},
	{Line: "kubectl 5spot start on-demand --for 3h", Output: "on-demand: on until"},
	{Line: "kubectl 5spot resume on-demand", Output: "on-demand: following the schedule. Inactive indefinitely"},
}

var _ = It("The calendar recipes work as documented, with the documented Role for overrides", expectations.Periodic, func() {
	anna := logInWithOverrideRole("anna")
	page, err := doctest.Read("docs/api/schedules.md")
	Expect(err).NotTo(HaveOccurred())
	folder := GinkgoT().TempDir()
	Expect(page.Save(folder)).To(Succeed())
	examples, err := filepath.Glob("../../../examples/*.yaml")
	Expect(err).NotTo(HaveOccurred())
	Expect(os.Mkdir(filepath.Join(folder, "examples"), 0o700)).To(Succeed())
	for _, example := range examples {
		text, err := os.ReadFile(example)
		Expect(err).NotTo(HaveOccurred())
		text = template.ReplaceAll(text, []byte("${1}Spec: {apiVersion: $2/v1beta2, kind: Host$3, spec: {}}"))
		Expect(os.WriteFile(filepath.Join(folder, "examples", filepath.Base(example)), text, 0o600)).To(Succeed())
	}
	Expect(os.CopyFS(folder, os.DirFS("../../../cmd/kubectl-5spot/internal/commands/holidays/testdata"))).To(Succeed())
	DeferCleanup(func() { mustKubectl("delete", "scheduledmachines,sharedschedules", "--all") })
	for _, command := range slices.Concat(page.Commands, otherCalendars) {
		who, output := management, command.Pattern()
		switch {
		case overrides.MatchString(command.Line):
			who = anna
		case strings.HasPrefix(command.Line, "kubectl 5spot holidays "):
			output = "" // The output depends on today's date.
		}
		enter(command.Line, folder, who, output)
	}
	all := &v1alpha1.ScheduledMachineList{}
	Expect(env.Client.List(ctx, all, client.InNamespace(environment.Namespace))).To(Succeed())
	for i := range all.Items {
		eventually(&all.Items[i], v1alpha1.ScheduleValidCondition, "True/Valid")
	}
})
