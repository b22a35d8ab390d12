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

package book

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewCommand) })

func TestBookingPeriodResolvesTimesOrNamesTheWrongFlag(t *testing.T) {
	g := NewWithT(t)
	plan, errs := schedule.NewPlan(schedule.Inputs{Own: v1alpha1.Schedule{OnDemand: true, Timezone: "Europe/Berlin"}}, nil)
	g.Expect(errs).To(BeEmpty())
	zones := &scheduled.Zones{}
	zones.Add("the pool", plan)
	tuesday := time.Date(2027, time.January, 5, 12, 0, 0, 0, plan.Zone())

	for period, want := range map[bookingPeriod]string{
		{duration: 3 * time.Hour}:                         "from now until Tue 2027-01-05 15:00 CET (Europe/Berlin)",
		{from: "saturday 09:00", until: "17:00"}:          "from Sat 2027-01-09 09:00 CET until Sat 2027-01-09 17:00",
		{from: "saturday 22:00", until: "02:00"}:          "until Sun 2027-01-10 02:00",
		{from: "saturday", duration: 31 * 24 * time.Hour}: "until Tue 2027-02-09 00:00",
		{from: "tomorrow 09:00", until: "Tomorrow 17:00"}: "from Wed 2027-01-06 09:00 CET until Wed 2027-01-06 17:00",
	} {
		from, until, err := period.resolve(zones, tuesday)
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
		_, _, err := period.resolve(zones, tuesday)
		g.Expect(err).To(MatchError(MatchRegexp(want)))
	}
}

func TestBookRejectsInvalidArguments(t *testing.T) {
	plugintest.LogIn(t, plugintest.ServeBatchWorker(t))
	for args, want := range map[string]string{
		"--for 1h":                       "specify one Cluster",
		"sp/nightly --for 1h":            "is not the name of a Cluster",
		"dev-1":                          "specify an end time",
		"dev-1 --for 1h --until 22:00":   "either --until or --for",
		"dev-1 --for 1h --name CI_7":     "invalid --name",
		"dev-1 --for 1h --schedule gpu":  "invalid --schedule",
		"dev-1 --for 1h --dry-run=maybe": "invalid --dry-run",
	} {
		_, err := plugin.Execute(t, strings.Fields("book "+args)...)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(want)), args)
	}
}

func TestBookSaysThatADayWithoutATimeIsNotIncluded(t *testing.T) {
	g := NewWithT(t)
	f, _ := plugintest.SleepingCluster()
	plugintest.LogInToFleet(t, f)
	g.Expect(plugin.Execute(t, "book", "dev", "--from", "saturday", "--until", "sunday")).To(
		MatchRegexp(`booked for (1d|24h), .*\n  Sun \S+ is not included, .* use --until 'sunday 24:00'\n`))
	g.Expect(plugin.Execute(t, "book", "dev", "--from", "saturday", "--until", "sunday 24:00")).To(
		And(MatchRegexp(`until Mon \S+ 00:00`), Not(ContainSubstring("not included"))))
	g.Expect(plugin.Execute(t, "book", "--help")).To(ContainSubstring("--until sunday excludes Sunday"))
}

func TestBookPrintsTheTimeOfAPauseInTheZoneOfTheSchedule(t *testing.T) {
	f, desk := plugintest.SleepingCluster()
	desk.Spec.Schedule.Timezone = "Asia/Tokyo"
	plugintest.PauseAs("ben", desk)
	plugintest.LogInToFleet(t, f)
	_, warnings, err := plugin.ExecuteLine(t, "book dev --schedule sm/desk --for 1h")
	NewWithT(t).Expect(warnings, err).To(MatchRegexp(`Paused by ben since \w{3} [\d: -]+ JST`))
}

func TestBookPrintsNoNameInADryRunIfTheServerWouldGenerateIt(t *testing.T) {
	f, _ := plugintest.SleepingCluster()
	plugintest.LogInToFleet(t, f)
	NewWithT(t).Expect(plugin.Execute(t, "book", "dev", "--for", "1h", "--dry-run")).To(HavePrefix("New Booking: Cluster dev is booked for 1h"))
}

func TestBookReportsNoUnknownOutcomeIfNothingWasStored(t *testing.T) {
	for flags, answer := range map[string]*apierrors.StatusError{
		"":                  apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("exceeded quota")),
		" --dry-run=server": apierrors.NewServiceUnavailable("overloaded"),
	} {
		f, _ := plugintest.SleepingCluster()
		plugintest.LogInToFleet(t, f).BeforeWrite = func(w http.ResponseWriter, _ *http.Request) bool {
			plugintest.Respond(w, answer)
			return false
		}
		_, _, err := plugin.ExecuteLine(t, "book dev --for 2h"+flags)
		NewWithT(t).Expect(err).To(MatchError(And(ContainSubstring(answer.Error()), Not(ContainSubstring("unknown")))))
	}
}

func TestBookStartsItsTargetsWhileAListOfHolidaysIsMissing(t *testing.T) {
	hours := environment.NeverOpen()
	hours.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "deleted"}}
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Machine(f.Cluster("dev").Name, "desk", hours, false)
	f.Schedule(f.Deployment("dev", "workers", 0), "workers", hours, 2)

	for _, flags := range []string{"", "--from tomorrow", "--schedule sm/desk", "--schedule sm/desk --from tomorrow"} {
		plugintest.LogInToFleet(t, f)
		out, warnings, err := plugin.ExecuteLine(t, "book dev --for 1h "+flags)
		NewWithT(t).Expect(warnings, err).To(BeEmpty(), flags)
		NewWithT(t).Expect(out).To(ContainSubstring("extra machine-hours"), flags)
	}
}

func TestBookCountsOnlyItsOwnHoursWhileAListOfHolidaysIsMissing(t *testing.T) {
	hours := environment.NeverOpen()
	hours.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "deleted"}}
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Machine(f.Cluster("dev").Name, "desk", hours, false)
	f.Schedule(f.Deployment("dev", "workers", 0), "workers", hours, 2)

	for flags, want := range map[string]string{
		"":                   "workers: 2.0 extra machine-hours. The pool does not shrink afterwards",
		"--from tomorrow":    "workers: 2.0 extra machine-hours. The pool does not shrink afterwards",
		"--schedule sm/desk": "desk: 1.0 extra machine-hours\n",
	} {
		plugintest.LogInToFleet(t, f)
		out, _, err := plugin.ExecuteLine(t, "book dev --for 1h "+flags)
		NewWithT(t).Expect(out, err).To(ContainSubstring(want), flags)
	}
}
