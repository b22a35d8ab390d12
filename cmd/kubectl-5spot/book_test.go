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
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

func TestBookingPeriodResolvesTimesOrNamesTheWrongFlag(t *testing.T) {
	g := NewWithT(t)
	plan, errs := schedule.NewPlan(schedule.Inputs{Own: v1alpha1.Schedule{OnDemand: true, Timezone: "Europe/Berlin"}}, nil)
	g.Expect(errs).To(BeEmpty())
	tuesday := time.Date(2027, time.January, 5, 12, 0, 0, 0, plan.Zone())

	for period, want := range map[bookingPeriod]string{
		{duration: 3 * time.Hour}:                         "from now until Tue 2027-01-05 15:00 CET (Europe/Berlin)",
		{from: "saturday 09:00", until: "17:00"}:          "from Sat 2027-01-09 09:00 CET until Sat 2027-01-09 17:00",
		{from: "saturday 22:00", until: "02:00"}:          "until Sun 2027-01-10 02:00",
		{from: "saturday", duration: 31 * 24 * time.Hour}: "until Tue 2027-02-09 00:00",
		{from: "tomorrow 09:00", until: "Tomorrow 17:00"}: "from Wed 2027-01-06 09:00 CET until Wed 2027-01-06 17:00",
	} {
		from, until, err := period.resolve(plan, tuesday)
		g.Expect(err).NotTo(HaveOccurred())
		b := &v1alpha1.Booking{Spec: v1alpha1.BookingSpec{From: metav1.NewTime(from), Until: metav1.NewTime(until)}}
		g.Expect(describeBookedPeriod(b, plan, tuesday)).To(ContainSubstring(want))
	}
	for period, want := range map[bookingPeriod]string{
		{from: "soon", until: "17:00"}:        `^--from: "soon" is not a valid time`,
		{until: "25:00"}:                      `^--until: "25:00" is not a valid time`,
		{until: "today 11:00"}:                `^--until: .* is in the past`,
		{from: "saturday", until: "tomorrow"}: `^--until: .* must be later than --from`,
		{duration: 32 * 24 * time.Hour}:       `^--for: a Booking lasts at most 31 days`,
	} {
		_, _, err := period.resolve(plan, tuesday)
		g.Expect(err).To(MatchError(MatchRegexp(want)))
	}
}

func TestBookRejectsInvalidArguments(t *testing.T) {
	logIn(t, management(t))
	for args, want := range map[string]string{
		"--for 1h":                       "specify one Cluster",
		"sp/nightly --for 1h":            "is not the name of a Cluster",
		"dev-1":                          "specify an end time",
		"dev-1 --for 1h --until 22:00":   "either --until or --for",
		"dev-1 --for 1h --name CI_7":     "invalid --name",
		"dev-1 --for 1h --schedule gpu":  "invalid --schedule",
		"dev-1 --for 1h --dry-run=maybe": "invalid --dry-run",
	} {
		_, err := execute(t, strings.Fields("book "+args)...)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(want)), args)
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
	logInToFleet(t, f)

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
			out, warnings, err := executeLine(t, line)
			NewWithT(t).Expect(out+warnings, err).To(MatchRegexp(want))
		})
	}
}

func TestBookSaysThatADayWithoutATimeIsNotIncluded(t *testing.T) {
	g := NewWithT(t)
	f, _ := sleepingCluster()
	logInToFleet(t, f)
	g.Expect(execute(t, "book", "dev", "--from", "saturday", "--until", "sunday")).To(
		MatchRegexp(`booked for (1d|24h), .*\n  Sun \S+ is not included, .* use --until 'sunday 24:00'\n`))
	g.Expect(execute(t, "book", "dev", "--from", "saturday", "--until", "sunday 24:00")).To(
		And(MatchRegexp(`until Mon \S+ 00:00`), Not(ContainSubstring("not included"))))
	g.Expect(execute(t, "book", "--help")).To(ContainSubstring("--until sunday excludes Sunday"))
}
