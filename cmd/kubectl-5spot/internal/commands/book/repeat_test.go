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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestBookExtendsTheBookingOfTheSameName(t *testing.T) {
	const hour, day = time.Hour, 24 * time.Hour
	now := time.Now().UTC().Truncate(time.Minute)
	clock := func(offset time.Duration) string { return now.Add(offset).Format("15:04") }
	weekday := func(offset time.Duration) string { return now.Add(offset).Format("Monday") + "T" + clock(offset) }
	exact := func(offset time.Duration) string { return now.Add(offset).Format(time.RFC3339) }
	// period is relative to now.
	type period struct{ from, until time.Duration }
	running, upcoming, ended := period{-hour, 2 * hour}, period{2 * day, 2*day + 2*hour}, period{-3 * hour, -hour}
	const begun, later = "has begun, so --from does not move it", "keeps its later end"

	for name, row := range map[string]struct {
		stored  period
		flags   string
		want    period
		warning string
	}{
		"running, the same command": {running, "--from " + clock(-hour) + " --for 3h", period{-hour, 3 * hour}, begun},
		"running, from a weekday":   {running, "--from " + weekday(-hour) + " --until " + clock(5*hour), period{-hour, 5 * hour}, begun},
		"running, from a past date": {running, "--from " + exact(-hour) + " --for 5h", period{-hour, 4 * hour}, ""},
		"running, longer":           {running, "--for 4h", period{-hour, 4 * hour}, ""},
		"running, shorter":          {running, "--for 1m", running, later},
		"running, an earlier end":   {running, "--until " + clock(hour), running, later},
		"running for a month":       {period{-30 * day, hour}, "--for 2d", period{-29 * day, 2 * day}, ""},
		"upcoming, a later end":     {upcoming, "--until " + weekday(2*day+5*hour), period{2 * day, 2*day + 5*hour}, ""},
		"upcoming, longer":          {upcoming, "--for 3h", period{2 * day, 2*day + 3*hour}, ""},
		"upcoming, shorter":         {upcoming, "--from " + exact(2*day) + " --for 1h", upcoming, later},
		"upcoming, another start":   {upcoming, "--from " + exact(day) + " --for 1h", period{day, day + hour}, ""},
		"ended, the same command":   {ended, "--from " + clock(-3*hour) + " --for 2h", period{21 * hour, 23 * hour}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f, _ := plugintest.SleepingCluster()
			f.Now = now
			f.Book("dev", "late", row.stored.from, row.stored.until-row.stored.from)
			server := plugintest.LogInToFleet(t, f)
			_, warnings, err := plugin.ExecuteLine(t, "book dev --name late "+row.flags)
			g.Expect(err).NotTo(HaveOccurred())

			b := server.Find("bookings", "", "late")[0].(*v1alpha1.Booking)
			g.Expect(bookings.Validate(b)).To(BeEmpty())
			g.Expect(b.Spec.From.Time).To(BeTemporally("~", now.Add(row.want.from), 10*time.Minute))
			g.Expect(b.Spec.Until.Time).To(BeTemporally("~", now.Add(row.want.until), 10*time.Minute))
			g.Expect(warnings).To(ContainSubstring(row.warning))
			g.Expect(warnings == "").To(Equal(row.warning == ""), warnings)
		})
	}
}

func TestBookKeepsTheScheduleOfARunningBooking(t *testing.T) {
	g := NewWithT(t)
	f, _ := plugintest.SleepingCluster()
	f.Book("dev", "running", 0, time.Hour).Spec.ScheduledMachine = "desk"
	f.Book("dev", "all-pools", 0, time.Hour)
	f.Book("dev", "upcoming", time.Hour, time.Hour).Spec.ScheduledMachine = "desk"
	f.Book("dev", "ended", -2*time.Hour, time.Hour).Spec.ScheduledMachine = "desk"
	f.Book("dev", "deleted", 0, time.Hour).DeletionTimestamp = new(metav1.Now())
	plugintest.LogInToFleet(t, f)

	for flags, want := range map[string]string{
		"--name running":                        `from now .*\n  ScheduledMachine desk: `,
		"--name running --dry-run":              `from now .*\n  ScheduledMachine desk: `,
		"--name running --schedule sm/desk":     `from now .*\n  ScheduledMachine desk: `,
		"--name upcoming --schedule sp/workers": `from \w{3} \d.*\n  MachineDeployment workers: `,
		"--name ended":                          `from now .*\n  MachineDeployment workers: `,
	} {
		out, _, err := plugin.ExecuteLine(t, "book dev --for 2h "+flags)
		g.Expect(out, err).To(MatchRegexp(want), flags)
	}
	for flags, want := range map[string]string{
		"--name running --schedule sp/workers":   "--schedule: Booking running is running for other schedules",
		"--name all-pools --schedule sp/workers": "--schedule: Booking all-pools is running for other schedules",
		"--name deleted":                         "--name: Booking deleted is being deleted",
	} {
		_, _, err := plugin.ExecuteLine(t, "book dev --for 2h "+flags)
		g.Expect(err).To(MatchError(HavePrefix(want)))
	}
}

func TestBookKeepsWhatAnotherCommandWritesFirst(t *testing.T) {
	for _, exists := range []bool{false, true} {
		g := NewWithT(t)
		f, _ := plugintest.SleepingCluster()
		longer := f.Book("dev", "late", 0, time.Hour).DeepCopy()
		longer.Spec.Until = metav1.NewTime(f.Now.Add(8 * time.Hour))
		if !exists {
			f.Objects = f.Objects[:len(f.Objects)-1]
		}

		server := plugintest.LogInToFleet(t, f)
		server.PutBeforeNextWrite(longer)
		_, warnings, err := plugin.ExecuteLine(t, "book dev --name late --for 2h")
		g.Expect(warnings, err).To(ContainSubstring("keeps its later end"))
		g.Expect(server.Find("bookings", "", "")).To(ConsistOf(HaveField("Spec.Until.Time", BeTemporally("==", longer.Spec.Until.Time))))

		ofBen := longer.DeepCopy()
		ofBen.Spec.By = "ben"
		plugintest.LogInToFleet(t, f).PutBeforeNextWrite(ofBen)
		_, _, err = plugin.ExecuteLine(t, "book dev --name late --for 9h")
		g.Expect(err).To(MatchError(ContainSubstring("belongs to ben")))
	}
}
