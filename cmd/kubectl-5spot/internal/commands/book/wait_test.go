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
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestBookSucceedsWithAWarningForAClusterWithoutASchedule(t *testing.T) {
	g := NewWithT(t)
	server := plugintest.LogInToFleet(t, twoNamespaces())
	out, warnings, err := plugin.ExecuteLine(t, "book production --for 1h --name ci --wait --timeout 5s")
	g.Expect(out, err).To(ContainSubstring("Cluster production is booked for 1h"))
	g.Expect(warnings).To(MatchRegexp(`^Warning: no schedule scales .* of Cluster production down`))

	for _, args := range []string{"production --schedule sp/typo", "typo"} {
		_, _, err = plugin.ExecuteLine(t, "book --for 1h "+args)
		g.Expect(err).To(MatchError(ContainSubstring("typo")))
	}
	g.Expect(bookingKeys(server)).To(Equal([]string{"default/ci"}))
}

func TestBookWaitsUntilTheTimeoutUnlessWaitingCannotHelp(t *testing.T) {
	const waits = "timed out after 1ms"
	for name, row := range map[string]struct {
		reason  string
		stalled bool
		// stop is the duration of a Stopped override on the pool, or zero.
		stop    time.Duration
		timeout string
		// want is part of the error, or empty if the command succeeds.
		want string
	}{
		"starting":                       {reason: v1alpha1.BookingStartingReason, timeout: "1ms", want: waits},
		"stalled":                        {reason: v1alpha1.InvalidSpecReason, stalled: true, timeout: "1ms", want: "are not usable (InvalidSpec)"},
		"a pool that a user has emptied": {reason: v1alpha1.PoolScaledByOthersReason, timeout: "1ms", want: "are not usable (ScaledByOthers)"},
		"ended":                          {reason: v1alpha1.BookingEndedReason, timeout: "1ms", want: "are not usable (Ended)"},
		"a stop beyond the timeout":      {reason: v1alpha1.OverriddenOffReason, stop: time.Hour, timeout: "20s", want: "cannot start before the timeout (OverriddenOff)"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := bookedWithStatus(row.reason, row.stalled, row.stop)
			plugintest.LogInToFleet(t, f)
			_, _, err := plugin.ExecuteLine(t, "book dev --name ci --for 2h --wait --timeout "+row.timeout)
			if row.want == "" {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(ContainSubstring(row.want)))
		})
	}
}

// bookedWithStatus returns a sleeping Cluster whose Booking ci is not Ready. Its pool is stopped unless stop is zero.
func bookedWithStatus(reason string, stalled bool, stop time.Duration) *fleetfixture.Fleet {
	f, _ := plugintest.SleepingCluster()
	b := f.Book("dev", "ci", 0, 3*time.Hour)
	b.Status.Conditions = f.Ready(metav1.ConditionFalse, reason, "details")
	if stalled {
		b.Status.Conditions = append(b.Status.Conditions, metav1.Condition{Type: v1alpha1.StalledCondition, Status: metav1.ConditionTrue, Reason: reason})
	}
	if stop > 0 {
		workers := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "workers"}}
		f.Start(workers, stop).Spec.State = v1alpha1.OverrideStopped
	}
	return f
}

func TestBookPrintsWhatItWaitsForOnStandardError(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Schedule(f.Deployment(f.Cluster("dev").Name, "workers", 2), "workers", environment.AlwaysOpen(), 2)
	f.Book("dev", "ci", 0, time.Hour).Status.Conditions = f.Ready(metav1.ConditionFalse, v1alpha1.BookingStartingReason, "details")
	server := plugintest.LogInToFleet(t, f)
	var polls atomic.Int32
	server.BeforeRead = func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.HasSuffix(r.URL.Path, "/bookings/ci") && polls.Add(1) == 3 {
			ready := server.Find("bookings", "", "ci")[0].(*v1alpha1.Booking).DeepCopy()
			ready.Status.Conditions[0].Status = metav1.ConditionTrue
			server.Put(ready)
		}
		return true
	}

	out, progress, err := plugin.ExecuteLine(t, "book dev --name ci --for 4h --wait")
	NewWithT(t).Expect(progress, err).To(Equal("  Waiting for Booking default/ci: details\n"))
	NewWithT(t).Expect(out).NotTo(ContainSubstring("Waiting"))
}

func TestBookPrintsTheBookingAsItIsAfterTheWait(t *testing.T) {
	for reason, is := range map[string]metav1.ConditionStatus{v1alpha1.BookingNodesReadyReason: metav1.ConditionTrue, v1alpha1.BookingEndedReason: metav1.ConditionFalse} {
		f := &fleetfixture.Fleet{Now: time.Now()}
		f.Schedule(f.Deployment(f.Cluster("dev").Name, "workers", 2), "workers", environment.AlwaysOpen(), 2)
		f.Book("dev", "ci", 0, time.Hour).Status.Conditions = f.Ready(metav1.ConditionFalse, v1alpha1.BookingStartingReason, "")
		server := plugintest.LogInToFleet(t, f)
		server.BeforeRead = func(_ http.ResponseWriter, r *http.Request) bool {
			b := server.Find("bookings", "", "ci")[0].(*v1alpha1.Booking).DeepCopy()
			isExtended := b.Spec.Until.After(f.Now.Add(2 * time.Hour))
			if isExtended && strings.HasSuffix(r.URL.Path, "/bookings/ci") {
				b.Status.Conditions[0].Status = is
				b.Status.Conditions[0].Reason = reason
				server.Put(b)
			}
			return true
		}

		out, _, err := plugin.ExecuteLine(t, "book dev --name ci --for 4h --wait -o jsonpath={.kind},{.status.conditions[0].reason}")
		NewWithT(t).Expect(out).To(Equal("Booking," + reason))
		NewWithT(t).Expect(err == nil).To(Equal(is == metav1.ConditionTrue), "%v", err)
	}
}

func TestBookingWaitContinuesIfAStopEndsInTime(t *testing.T) {
	for stop, continues := range map[time.Duration]bool{time.Hour: true, 4 * time.Hour: false} {
		g := NewWithT(t)
		f := bookedWithStatus(v1alpha1.OverriddenOffReason, false, stop)
		plugintest.LogInToFleet(t, f)
		management, namespace, err := cli.NewFactory(&pflag.FlagSet{}).ManagementReader(false)
		g.Expect(err).NotTo(HaveOccurred())
		w := &bookingWait{key: client.ObjectKey{Namespace: namespace, Name: "ci"}, deadline: f.Now.Add(5 * time.Hour)}
		done, err := w.poll(t.Context(), management)
		g.Expect(done).To(BeFalse())
		g.Expect(err == nil).To(Equal(continues), "the Booking lasts 3h, and the stop %s: %v", stop, err)
	}
}

func TestBookWaitsOnlyForAPendingStatusOfTheBookedPools(t *testing.T) {
	for booked, waits := range map[string]bool{"workers": true, "current": false} {
		g := NewWithT(t)
		f := &fleetfixture.Fleet{Now: time.Now()}
		f.Cluster("dev")
		f.Schedule(f.Deployment("dev", "current", 2), "current", environment.AlwaysOpen(), 2)
		f.Schedule(f.Deployment("dev", "workers", 2), "workers", environment.AlwaysOpen(), 2).Status.NextChange.Time = f.Now.Add(-time.Second)
		b := f.Book("dev", "ci", 0, time.Hour)
		b.Spec.ScheduledPool = booked
		plugintest.LogInToFleet(t, f)
		management, namespace, err := cli.NewFactory(&pflag.FlagSet{}).ManagementReader(false)
		g.Expect(err).NotTo(HaveOccurred())
		r := &bookRun{Resolved: selection.Resolved{Management: management, Namespace: namespace}, awaited: []*v1alpha1.Booking{b}}
		g.Expect(r.hasCurrentStatus(t.Context())).To(Equal(!waits), booked)

		_, _, err = plugin.ExecuteLine(t, "book dev --name ci --for 30m --wait --timeout 100ms")
		g.Expect(err).NotTo(HaveOccurred(), "the Nodes are usable")
	}
}

func TestBookWarnsFirstIfTheNoticeCoversTheBooking(t *testing.T) {
	const warning = `^Warning: Pods without a toleration for \S+closes-within-2h cannot start on the booked Nodes of `
	const pool, silent = warning + `MachineDeployment workers, .*Book for more than `, `^booking/.*\n  .*hours\n$`
	type edit = func(*fleetfixture.Fleet, *v1alpha1.ScheduledPool)
	for name, row := range map[string]struct {
		flags string
		edit  edit
		want  string
	}{
		"as long as the notice": {flags: "--for 2h", want: pool + "2h,"},
		"upcoming":              {flags: "--from tomorrow --for 1h", want: pool + "2h,"},
		"longer":                {flags: "--for 3h", want: silent},
		"a ScheduledMachine":    {flags: "--for 1h --schedule sm/desk", want: warning + "ScheduledMachine desk, .*more than 1h55m,"},
		"a grace period": {"--for 1h", func(_ *fleetfixture.Fleet, sp *v1alpha1.ScheduledPool) {
			sp.Spec.GracefulShutdownTimeout = "15m"
		}, pool + "1h45m,"},
		"autoscaler bounds": {"--for 2h", func(_ *fleetfixture.Fleet, sp *v1alpha1.ScheduledPool) {
			sp.Spec.Inside = &v1alpha1.PoolSize{Min: new(int32(0)), Max: new(int32(20))}
		}, pool + "2h,"},
		"another Booking follows": {"--for 1h", func(f *fleetfixture.Fleet, _ *v1alpha1.ScheduledPool) {
			f.Book("dev", "long", 30*time.Minute, 8*time.Hour)
		}, silent},
		"another schedule keeps the Nodes": {"--for 1h --schedule sp/workers", func(f *fleetfixture.Fleet, sp *v1alpha1.ScheduledPool) {
			always := sp.DeepCopy()
			always.Name = "always"
			always.Spec.Schedule = environment.AlwaysOpen()
			f.Objects = append(f.Objects, always)
		}, silent},
	} {
		t.Run(name, func(t *testing.T) {
			f := &fleetfixture.Fleet{Now: time.Now()}
			f.Cluster("dev")
			sp := f.Schedule(f.Deployment("dev", "workers", 0), "workers", v1alpha1.Schedule{OnDemand: true}, 2)
			sp.Spec.ShutdownNotice = []string{"2h", "15m"}
			desk := f.Machine("dev", "desk", sp.Spec.Schedule, false)
			desk.Spec.ShutdownNotice = sp.Spec.ShutdownNotice
			desk.Spec.GracefulShutdownTimeout = "5m"
			if row.edit != nil {
				row.edit(f, sp)
			}
			plugintest.LogInToFleet(t, f)
			NewWithT(t).Expect(plugin.Execute(t, strings.Fields("book dev "+row.flags)...)).To(MatchRegexp(row.want))
		})
	}
}
