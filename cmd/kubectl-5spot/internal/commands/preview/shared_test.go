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

package preview

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

// logInToSharedHours serves the SharedSchedules platform/hours, which is always open, and platform/holidays. Two pools
// and a ScheduledMachine in another namespace use them. A Booking keeps the pool of the Cluster "booked" running.
func logInToSharedHours(t *testing.T) {
	t.Helper()
	f := &fleetfixture.Fleet{Now: time.Now()}
	hours := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: "hours"}, Spec: environment.AlwaysOpen()}
	hours.Spec.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "holidays"}}
	holidays := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: "holidays"}, Spec: environment.NeverOpen()}
	f.Objects = append(f.Objects, hours, holidays)
	follows := v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Namespace: "platform", Name: "hours"}}
	for _, name := range []string{"dev", "booked"} {
		f.Schedule(f.Deployment(f.Cluster(name).Name, name, 3), name, follows, 3)
	}
	f.Book("booked", "late", -time.Hour, 3*time.Hour)
	f.Machine("dev", "desk", follows, true)
	f.Machine("dev", "unrelated", environment.AlwaysOpen(), true)
	plugintest.LogInToFleet(t, f)
}

func sharedManifest(name, spec string) string {
	return fmt.Sprintf("apiVersion: 5spot.finos.org/v1alpha1\nkind: SharedSchedule\nmetadata: {name: %s, namespace: platform}\nspec: %s", name, spec)
}

func TestPreviewOfAnEditedSharedScheduleListsWhatWouldChangeNow(t *testing.T) {
	logInToSharedHours(t)
	day := func(offset int) string { return time.Now().AddDate(0, 0, offset).Format(time.DateOnly) }
	for name, spec := range map[string]string{
		"hours":    "{onDemand: true}",
		"holidays": fmt.Sprintf("{exceptions: [{from: %q, to: %q, active: false}]}", day(-1), day(1)),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			file := plugintest.WriteFile(t, sharedManifest(name, spec))
			g.Expect(plugin.Execute(t, "preview", "-f", file)).To(And(
				ContainSubstring("\nThis manifest changes the size of 2 of the 3 pools and ScheduledMachines that use it"),
				MatchRegexp(`\nEffect on the pools now\n  MachineDeployment dev of Cluster default/dev changes from 3 to 0.*\n  Unchanged: 1 of 2\n\n`+
					`Effect on the ScheduledMachines now\n  ScheduledMachine desk of Cluster default/dev drains and deletes its Machine, with a grace period of \S+\n\nTime zone`)))
			g.Expect(plugin.Execute(t, "preview", "-f", file, "-o", "html")).To(ContainSubstring("<li>MachineDeployment dev of Cluster default/dev changes from 3 to 0"))
		})
	}
}

func TestChangeOfMachineNamesNoGracePeriodForAKillSwitch(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	sm := f.Machine("dev", "desk", environment.AlwaysOpen(), true)
	sm.Spec.KillSwitch = true
	change := changeOfMachine(inputs.Objects{ScheduledMachine: sm, Cluster: f.Cluster("dev")}, f.Now)
	NewWithT(t).Expect(change.Message).To(Equal("deletes its Machine, without a grace period"))
}

func TestPreviewOfAHarmlessEditOfASharedScheduleHasNoWarning(t *testing.T) {
	logInToSharedHours(t)
	file := plugintest.WriteFile(t, sharedManifest("holidays", `{exceptions: [{from: "2099-12-24", active: false}]}`))
	NewWithT(t).Expect(plugin.Execute(t, "preview", "-f", file)).To(And(ContainSubstring("pools now\n  Unchanged: 2 of 2\n"), Not(ContainSubstring("This manifest"))))
}

func TestPreviewWarnsAboutAnEditedSharedScheduleThatOnlyAccompaniesAManifest(t *testing.T) {
	logInToSharedHours(t)
	_, warnings, err := plugin.ExecuteLine(t, "preview -f "+plugintest.BatchWorkerFile(t)+" -f "+plugintest.WriteFile(t, sharedManifest("hours", "{onDemand: true}")))
	NewWithT(t).Expect(warnings, err).To(MatchRegexp("^Warning: SharedSchedule platform/hours .* 2 of the 3 .* add the argument sharedschedule/hours\n$"))
}

func TestPreviewReadsSharedSchedulesFromTheSameFile(t *testing.T) {
	g := NewWithT(t)
	const example = "../../../../../examples/sharedschedule.yaml"
	out, err := plugin.ExecuteOffline(t, "preview", "-f", example, "--at", "2026-12-24T15:00", "--weeks", "1")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(
		ContainSubstring("Thu 2026-12-24 15:00 CET: inactive until Wed 2026-12-30 00:00 CET (Europe/Berlin): exceptions[0] \"Christmas Eve\" forces 2026-12-24 14:00 to 24:00 off (SharedSchedule holidays)."),
		ContainSubstring("Thu 2026-12-24  ·········█████··········  09:00-14:00"),
		ContainSubstring("\nExceptions\n  exceptions[0] \"Christmas Eve\" forces 2026-12-24 14:00 to 24:00 off (SharedSchedule holidays)\n"+
			"  exceptions[1] \"Winter break\" forces 2026-12-25 to 2027-01-01 off (SharedSchedule holidays)\n  exceptions[0] \"Year-end run\" forces 2026-12-30 on\n"),
		Not(ContainSubstring("omits the exceptions")),
	))
	out, err = plugin.ExecuteOffline(t, "preview", "-f", example, "-o", "html")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(ContainSubstring("<title>shared: schedule preview</title>"))

	content, err := os.ReadFile(example)
	g.Expect(err).NotTo(HaveOccurred())
	documents := strings.Split(string(content), "\n---\n")
	preview := func(documents ...string) (string, error) {
		return plugin.ExecuteOffline(t, "preview", "-f", plugintest.WriteFile(t, documents...), "--at", "2026-12-24T15:00")
	}
	out, err = preview(documents[1:]...)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(
		ContainSubstring("\nThe calendar omits the exceptions of SharedSchedule default/holidays, which could not be read from the cluster. To include the exceptions, pass the SharedSchedule's manifest with -f.\n"),
		ContainSubstring("Thu 2026-12-24  ·········█████████······  09:00-18:00"),
		ContainSubstring("\nNot checked\n")))
	_, err = preview(documents[2])
	g.Expect(err).To(MatchError(And(
		ContainSubstring("SharedSchedule default/office-hours could not be read from the cluster; pass the SharedSchedule's manifest with -f instead"),
		ContainSubstring("check --context and --kubeconfig"))))

	// The objects can also be in separate files, in any order.
	out, err = plugin.ExecuteOffline(t, "preview", "--at", "2026-12-24T15:00", "-f", plugintest.WriteFile(t, documents[2]), "-f", plugintest.WriteFile(t, documents[0]), "-f", plugintest.WriteFile(t, documents[1]))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(ContainSubstring("Thu 2026-12-24  ·········█████··········  09:00-14:00"), Not(ContainSubstring("omits the exceptions"))))

	_, err = preview(documents[0], strings.Replace(documents[1], "mon-fri", "Mon-Fri", 1), documents[2])
	g.Expect(err).To(MatchError(ContainSubstring("spec.daysOfWeek[0]: Invalid value: \"Mon-Fri\": valid days are mon, tue")))
}

func TestPreviewShowsUnreferencedSharedSchedule(t *testing.T) {
	const example = "../../../../../examples/sharedschedule.yaml"
	content, err := os.ReadFile(example)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	documents := strings.Split(string(content), "\n---\n")
	alone, both := plugintest.WriteFile(t, documents[1]), plugintest.WriteFile(t, documents[:2]...)
	for args, says := range map[string]string{
		"-f " + alone:                                    "Thu 2026-12-24  ·········█████████······  09:00-18:00",
		"-f " + both + " office-hours":                   "Thu 2026-12-24  ·········█████··········  09:00-14:00",
		"-f " + example + " sharedschedule/office-hours": "Thu 2026-12-24  ·········█████··········  09:00-14:00",
	} {
		t.Run(args, func(t *testing.T) {
			g := NewWithT(t)
			out, err := plugin.ExecuteOffline(t, append([]string{"preview", "--at", "2026-12-24"}, plugintest.Arguments(args)...)...)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(out).To(And(HavePrefix("default/office-hours, SharedSchedule\n"), ContainSubstring(says), ContainSubstring("\nNot checked\n"),
				Not(ContainSubstring("Objects created")), Not(ContainSubstring("Taints"))))
		})
	}
	NewWithT(t).Expect(plugin.ExecuteOffline(t, "preview", "-f", both, "-o", "jsonpath={.items[*].name}")).To(Equal("holidays office-hours"))
	_, err = plugin.ExecuteOffline(t, "preview", "-f", both, "sm/office-hours")
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("has no ScheduledMachine named office-hours")))

	plugintest.LogIn(t, plugintest.ServeBatchWorker(t))
	out, err := plugin.Execute(t, "preview", "sharedschedule/nights", "--at", "2026-12-24")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(out).To(And(HavePrefix("default/nights, SharedSchedule\n"), ContainSubstring("Thu 2026-12-24  ██████················██  00:00-06:00, 22:00-24:00\n")))
}
