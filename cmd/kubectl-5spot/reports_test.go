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

package main

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestCommandsPrintMoneyOnlyWithAPrice(t *testing.T) {
	plugintest.LogInToPartlyScheduledFleet(t)
	nightly := "preview --weeks 1 -f " + plugintest.WriteFile(t, plugintest.NightlyManifest)
	for command, want := range map[string]string{
		"status -A":                   `\nAt 0.50 per machine-hour: 588.00 spent, 0.00 saved.\n3 pools .* 840 machine-hours in 7 days, which cost 420.00\.`,
		"status -A -o html":           `At 0.50 per machine-hour: 588.00 spent`,
		"status -A -o json":           `"money": {\s+"price": 0.5,\s+"spent": 588,\s+"saved": 0,\s+"unscheduled": 420\s`,
		nightly + " -A":               `off for 108 h\nAt 0.50 per machine-hour: 90.00 spent, 162.00 saved\n$`,
		nightly + " -A -o html":       `<p>At 0.50 per machine-hour: 90.00 spent, 162.00 saved</p>`,
		nightly + " -A -o yaml":       `money:\s+price: 0.5\s+saved:\s+max: 162\s+min: 162\s+spent:`,
		nightly + " -A --unscheduled": `Saved: 432\nAt 0.50 per machine-hour: 120.00 spent, 216.00 saved\n$`,
	} {
		g := NewWithT(t)
		g.Expect(plugin.Execute(t, plugintest.Arguments(command+" --price 0.5")...)).To(MatchRegexp(want), command)
		g.Expect(plugin.Execute(t, plugintest.Arguments(command)...)).NotTo(MatchRegexp("money|spent|cost"), command)
	}
}

func TestCommandsRejectAPriceWithACurrency(t *testing.T) {
	for _, command := range []string{"preview", "status"} {
		NewWithT(t).Expect(plugin.ExecuteOffline(t, command, "--price", "$1")).Error().To(MatchError(ContainSubstring(`"--price" flag: use a number above zero`)))
	}
}

func TestCommandsShowWhoHasBookedWhat(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now().Truncate(time.Second)}
	onDemand := v1alpha1.Schedule{OnDemand: true}
	nightly := f.Schedule(&clusterv1.MachineDeployment{}, "nightly", onDemand, 2)
	nightly.Spec.ClusterSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"tier": "dev"}}
	for _, name := range []string{"dev-1", "dev-2"} {
		f.Cluster(name).Labels["tier"] = "dev"
		f.Deployment(name, name, 0)
	}
	f.Book("dev-1", "late", -time.Hour, 3*time.Hour).Spec.Reason = "release"
	f.Book("dev-2", "weekend", 48*time.Hour, 8*time.Hour)
	f.Cluster("ci")
	f.Schedule(f.Deployment("ci", "runners", 0), "runners", onDemand, 3)
	f.Book("ci", "soak", 48*time.Hour, 8*time.Hour)
	f.Start(f.Machine("ci", "desk", onDemand, true), 5*time.Hour)
	f.Book("ci", "render", 48*time.Hour, time.Hour).Spec.ScheduledMachine = "desk"
	plugintest.LogInToFleet(t, f)

	const late = `Booking late by anna, "release": Cluster dev-1 from .* until .*\n`
	const weekend = `Booking weekend by anna: Cluster dev-2 from .*\n`
	for line, want := range map[string]string{
		"preview sp/nightly":                               `in addition to the calendar\n  ` + late + `  ` + weekend,
		"preview sp/nightly -o html":                       `<li>Booking weekend by anna`,
		"preview sp/runners":                               `(?s)\nBookings\n  Booking soak by anna.*Machine-hours: 24,`,
		"preview sp/runners -o jsonpath={.totals.onHours}": `^8$`,
		"preview sm/desk":                                  `\nBookings\n  Booking render by anna`,
		"explain sp/nightly":                               `add hours:\n  ` + late + `  ` + weekend,
		"explain md/dev-2":                                 `add hours:\n  ` + weekend + `$`,
		"explain sm/desk":                                  `add hours:\n  Booking render .*\n$`,
		"status booking/late -o jsonpath={.items[*].name}": `^dev-1$`,
		"explain booking/late":                             `^\S.*\. ` + late,
		"stop sp/nightly --for 3d --dry-run":               `interrupts ` + late + `.*interrupts ` + weekend,
		"stop sp/nightly --dry-run":                        `skips the rest of the running Bookings.*\n.*interrupts ` + late + `$`,
		"stop sp/nightly --dry-run -o jsonpath={..until}":  f.Now.Add(2 * time.Hour).UTC().Format(time.RFC3339),
		"start sm/desk --for 1m --dry-run":                 "replaces a longer override.*`kubectl 5spot book`",
		"book cluster/dev-2 --for 90m --dry-run":           `booked for 1h30m, .*UTC \(dry run\)\n  MachineDeployment dev-2: 3.0 extra machine-hours\n$`,
	} {
		t.Run(line, func(t *testing.T) {
			out, warnings, err := plugin.ExecuteLine(t, line)
			NewWithT(t).Expect(out+warnings, err).To(MatchRegexp(want))
		})
	}
}

func TestExplainBeginsWithTheVerdictOfStatusAndTheErrorOfTheProvider(t *testing.T) {
	plugintest.LogInToFleet(t, &plugintest.NewFailedStart().Fleet)
	for _, name := range []string{"sm/desk", "sp/nightly", "md/short-md", "booking/late", "short"} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(plugin.Execute(t, "status", name)).To(ContainSubstring(" Problem: NodeMissing "))
			out, err := plugin.Execute(t, "explain", name)
			g.Expect(out, err).To(MatchRegexp(`^Problem: NodeMissing\. .*\n  ` + plugintest.NoCapacity + `\. .* JST\.\n`))
			g.Expect(out).NotTo(ContainSubstring("UTC"))
		})
	}
	NewWithT(t).Expect(plugin.Execute(t, "explain", "sp/nightly", "-o", "jsonpath={.verdict.health} {.verdict.reason}")).To(Equal("Problem NodeMissing"))
}

func TestExplainOfAClusterWithoutAScheduleCoversTheRowsOfStatus(t *testing.T) {
	g := NewWithT(t)
	f := plugintest.NewFailedStart()
	f.Cluster("tainted")
	f.Gate("cni")
	f.Aether("tainted")
	conditions.Set(f.Deployment("tainted", "batch", 1), metav1.Condition{
		Type: pool.ScheduleVerdictCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.InvalidTaintsReason, Message: "Problem: The key is reserved",
	})
	plugintest.LogInToFleet(t, &f.Fleet)
	for _, command := range []string{"status", "explain"} {
		out, err := plugin.Execute(t, command, "cluster/tainted", "-o", "jsonpath={.items[*].name}")
		g.Expect(strings.Fields(out), err).To(ConsistOf("batch", "cni", "tainted"), command)
	}
	g.Expect(plugin.Execute(t, "explain", "tainted")).To(MatchRegexp(`^Problem: InvalidTaints\. MachineDeployment batch .*\n  The key is reserved`))
	g.Expect(plugin.Execute(t, "explain", "cluster/typo")).Error().To(MatchError(ContainSubstring("Cluster typo")))
}

func TestStatusAndExplainNameTheFeatureGateOfAnIgnoredScheduleVariable(t *testing.T) {
	const message = "The feature gate ScheduledPools is off"
	f := plugintest.NewFailedStart()
	f.Cluster("asleep")
	conditions.Set(f.Deployment("asleep", "batch", 0), metav1.Condition{
		Type: pool.ScheduleVerdictCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.DisabledReason, Message: "Warning: " + message,
	})
	plugintest.LogInToFleet(t, &f.Fleet)
	for _, line := range []string{"status md/batch", "explain md/batch", "explain cluster/asleep"} {
		NewWithT(t).Expect(plugin.Execute(t, strings.Fields(line)...)).To(And(ContainSubstring("Warning: Disabled"), ContainSubstring(message)), line)
	}
}

func TestConditionMessagesArePrintedWithoutControlCharacters(t *testing.T) {
	plugintest.LogInToPool(t)
	for _, command := range []string{"explain", "stop --for 1h --dry-run"} {
		NewWithT(t).Expect(plugin.Execute(t, strings.Fields(command+" sp/a -n "+environment.Namespace)...)).To(ContainSubstring("no host\uFFFD[2J"), command)
	}
}

func TestCommandsReportNoUnscheduledPoolsToAUserWhoMayNotListSchedules(t *testing.T) {
	g, fleet := NewWithT(t), plugintest.LogInToPartlyScheduledFleet(t)
	restricted := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/scheduledpools") {
			plugintest.Respond(w, apierrors.NewForbidden(schema.GroupResource{Resource: "scheduledpools"}, "", nil))
			return
		}
		fleet.ServeHTTP(w, r)
	}))
	defer restricted.Close()
	plugintest.LogIn(t, restricted.URL)
	g.Expect(plugin.Execute(t, "status", "-A")).To(And(ContainSubstring("may not list ScheduledPools"), Not(ContainSubstring("no schedule"))))
	g.Expect(plugin.Execute(t, "preview", "-f", plugintest.WriteFile(t, plugintest.NightlyManifest), "-A", "--unscheduled")).Error().To(MatchError(ContainSubstring("you may not list ScheduledPools: ")))
}
