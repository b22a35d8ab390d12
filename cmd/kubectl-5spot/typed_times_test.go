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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func officeIn(zone string) v1alpha1.Schedule {
	hours := fleetfixture.Weekdays("07:00", "19:00")
	hours.Timezone = zone
	return hours
}

// logInToTwoPools serves the ScheduledPools a and b. b belongs to the Cluster dev, and a to the given Cluster.
func logInToTwoPools(t *testing.T, clusterOfA string, a, b v1alpha1.Schedule) *plugintest.FleetServer {
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Cluster("dev")
	if clusterOfA != "dev" {
		f.Cluster(clusterOfA)
	}
	f.Schedule(f.Deployment(clusterOfA, "a", 1), "a", a, 1)
	f.Schedule(f.Deployment("dev", "b", 1), "b", b, 1)
	return plugintest.LogInToFleet(t, f)
}

// commandsWithAnEnd maps commands that select both pools to the Cluster of the pool a.
var commandsWithAnEnd = map[string]string{
	"start sp/a sp/b": "dev", "stop sp --all": "ci", "book dev": "dev", "book --all": "ci", "book --all --running-machines": "ci",
}

// endsOf runs a command, and returns the end of each object that it writes.
func endsOf(t *testing.T, command string) ([]string, error) {
	out, _, err := plugin.ExecuteLine(t, command+" -o jsonpath={..spec.until}")
	return strings.Fields(out), err
}

func TestCommandsReadATimeInTheOneZoneThatASelectedScheduleHasChosen(t *testing.T) {
	day := time.Now().AddDate(0, 0, 3).Format(time.DateOnly)
	for command, cluster := range commandsWithAnEnd {
		for name, other := range map[string]v1alpha1.Schedule{
			"on demand": {OnDemand: true, Timezone: "UTC"}, "the same offset": officeIn("Asia/Seoul"),
		} {
			t.Run(command+" "+name, func(t *testing.T) {
				logInToTwoPools(t, cluster, other, officeIn("Asia/Tokyo"))
				NewWithT(t).Expect(endsOf(t, command+" --until "+day+"T22:00")).To(HaveEach(day + "T13:00:00Z"))
			})
		}
	}
}

func TestCommandsNeedAnOffsetIfTheZonesDifferOrAreUnknown(t *testing.T) {
	day := time.Now().AddDate(0, 0, 3).Format(time.DateOnly)
	for command, cluster := range commandsWithAnEnd {
		for want, other := range map[string]v1alpha1.Schedule{
			day + "T22:00+09:00 for Asia/Tokyo":          officeIn("UTC"),
			"is unknown: write the time with its offset": {Ref: &v1alpha1.ScheduleReference{Name: "missing"}},
		} {
			t.Run(command+" "+want, func(t *testing.T) {
				g := NewWithT(t)
				server := logInToTwoPools(t, cluster, other, officeIn("Asia/Tokyo"))

				_, err := endsOf(t, command+" --until "+day+"T22:00")
				g.Expect(err).To(MatchError(ContainSubstring(want)))
				g.Expect(server.Find("bookings", "", "")).To(BeEmpty())
				g.Expect(server.Find("scheduleoverrides", "", "")).To(BeEmpty())

				g.Expect(endsOf(t, command+" --until "+day+"T22:00+09:00")).To(HaveEach(day + "T13:00:00Z"))
				g.Expect(endsOf(t, command+" --for 1h")).NotTo(BeEmpty())
			})
		}
	}
}

func TestBookNeedsAnOffsetIfTheUserMayNotReadTheSchedule(t *testing.T) {
	g := NewWithT(t)
	logInToTwoPools(t, "dev", officeIn("Asia/Tokyo"), officeIn("Asia/Tokyo")).Unreadable = "scheduledpools"
	_, err := endsOf(t, "book dev --until 22:00")
	g.Expect(err).To(MatchError(HavePrefix(`--until: the time zone of "22:00" is unknown`)))
	g.Expect(endsOf(t, "book dev --for 1h")).To(HaveLen(1))
}
