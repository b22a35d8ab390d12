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
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

const officePool = `apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: office
spec:
  clusterName: dev-1
  machineDeployment: work
  schedule:
    timezone: Europe/Berlin
    windows: [{days: [mon-fri], start: "08:00", end: "18:00"}]
  inside: {replicas: 2}
  outside: {replicas: 0}
  nodeDrainTimeout: 10m
`

// saturdayBooking lies far in the future, because the manager deletes Bookings that have ended.
const saturdayBooking = `apiVersion: 5spot.finos.org/v1alpha1
kind: Booking
metadata:
  name: load-test
spec:
  clusterName: dev-1
  from: "2094-01-09T08:00:00Z"
  until: "2094-01-09T16:00:00Z"
  by: developer
  reason: load test
`

// previewWeek returns the preview of the week of [saturdayBooking].
func previewWeek(t *testing.T, args ...string) (string, error) {
	t.Helper()
	return plugin.Execute(t, append([]string{"preview", "--at", "2094-01-04T12:00", "--weeks", "1"}, args...)...)
}

func TestPreviewIncludesTheBookingsOfItsFiles(t *testing.T) {
	const saturday = "Sat 2094-01-09  ·········████████·······  09:00-17:00"
	withPool := &fleetfixture.Fleet{Now: time.Now()}
	withPool.Cluster("dev-1")
	withPool.Deployment("dev-1", "work", 0)
	withPool.Book("dev-1", "load-test", time.Hour, time.Hour).Spec.Reason = "replaced"

	for name, row := range map[string]struct {
		fleet *fleetfixture.Fleet
		hours string
	}{
		"without a cluster":      {nil, "Machine-hours: 116,"},
		"with the pool":          {withPool, "Machine-hours: 116,"},
		"before the pool exists": {&fleetfixture.Fleet{}, "No pool matches"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			plugintest.LogIn(t, plugintest.Nowhere)
			if row.fleet != nil {
				plugintest.LogInToFleet(t, row.fleet)
			}
			out, err := previewWeek(t, "-f", plugintest.WriteFile(t, officePool, saturdayBooking))
			g.Expect(out, err).To(And(ContainSubstring(saturday), ContainSubstring("\nBookings\n  Booking load-test by developer"), ContainSubstring(row.hours)))
			g.Expect(out).NotTo(Or(ContainSubstring("replaced"), ContainSubstring("Warning")))

			ofMachine := strings.Replace(saturdayBooking, "dev-1", "my-cluster\n  scheduledMachine: batch-worker", 1)
			g.Expect(previewWeek(t, "-f", plugintest.BatchWorkerFile(t), "-f", plugintest.WriteFile(t, ofMachine))).To(ContainSubstring(saturday))
		})
	}
}

func TestPreviewReportsBookingsThatItCannotInclude(t *testing.T) {
	g := NewWithT(t)
	plugintest.LogIn(t, plugintest.Nowhere)
	out, err := previewWeek(t, "-f", plugintest.WriteFile(t, officePool, strings.Replace(saturdayBooking, "dev-1", "dev-2", 1)))
	g.Expect(out, err).To(And(MatchRegexp(`^Warning: Booking load-test in .+/written\.yaml adds no hours`), ContainSubstring("Machine-hours: 100,")))

	out, err = previewWeek(t, "-f", plugintest.WriteFile(t, officePool, strings.Replace(saturdayBooking, "T16:", "T07:", 1)))
	g.Expect(err).To(MatchError(MatchRegexp(`^Booking load-test in .+/written\.yaml: spec.until: .*must be later than from`)))
	g.Expect(out).To(ContainSubstring("Machine-hours: 100,"))
}

func TestPreviewOfSeveralClustersMarksTheBookedHours(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Date(2094, time.January, 9, 8, 0, 0, 0, time.UTC)}
	sp := f.Schedule(&clusterv1.MachineDeployment{}, "nightly", fleetfixture.Weekdays("08:00", "18:00"), 2)
	sp.Spec.ClusterSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"tier": "dev"}}
	for _, name := range []string{"dev-1", "dev-2", "dev-3"} {
		f.Cluster(name).Labels["tier"] = "dev"
		f.Deployment(name, name, 0)
	}
	f.Book("dev-1", "morning", 0, 2*time.Hour)
	f.Book("dev-2", "noon", 3*time.Hour, time.Hour)
	f.Book("dev-3", "friday", -24*time.Hour, time.Hour)
	plugintest.LogInToFleet(t, f)

	g.Expect(previewWeek(t, "sp/nightly")).To(And(
		MatchRegexp(`Fri 2094-01-08  ·{8}█{10}·{6}  08:00-18:00 +07:00-17:00\n`),
		ContainSubstring("Sat 2094-01-09  ·········++·+···········  booked: dev-1, dev-2\n"),
		ContainSubstring("+ booked for some Clusters")))
	g.Expect(previewWeek(t, "sp/nightly", "-o", "html")).To(And(ContainSubstring(`<span class="booked">`), ContainSubstring("booked for some Clusters")))
	g.Expect(previewWeek(t, "sp/nightly", "-o", "jsonpath={.totals.onHours}")).To(Equal("50"))
}

func TestPreviewPrintsABookingWithoutControlCharacters(t *testing.T) {
	f, _ := plugintest.SleepingCluster()
	f.Book("dev", "late", 0, time.Hour).Spec.By = "ben\x1b[2J"
	plugintest.LogInToFleet(t, f)
	NewWithT(t).Expect(plugin.Execute(t, "preview", "sp/workers")).To(And(ContainSubstring("by ben\uFFFD[2J"), Not(ContainSubstring("\x1b"))))
}
