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

package scaling

import (
	"bytes"
	"os/exec"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2/textlogger"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// loggedPool is a fixture for tests of the log. Its pool has had 3 replicas since noon, set by the dayShift schedule.
type loggedPool struct {
	t *testing.T
	g Gomega
	Reconciler
	events *record.FakeRecorder
	hours  *v1alpha1.ScheduledPool
}

func newLoggedPool(t *testing.T) *loggedPool {
	p := &loggedPool{t: t, g: NewWithT(t), events: record.NewFakeRecorder(100), hours: DayShift("hours")}
	f := NewFixture(3)
	c := NewClientBuilder().WithObjects(f.MD, f.Cluster, p.hours).WithStatusSubresource(f.MD).Build()
	p.Reconciler = Reconciler{Client: c, APIReader: c, Nodes: workloadtest.UnknownNodes{}, Recorder: p.events, SettlingTime: time.Minute}
	p.Init()
	p.queryAt(0)
	p.queryAt(time.Minute)
	return p
}

func (p *loggedPool) create(o client.Object) {
	p.g.Expect(p.Client.Create(p.t.Context(), o)).To(Succeed())
}

func (p *loggedPool) edit(change func(*v1alpha1.ScheduledPoolSpec)) {
	change(&p.hours.Spec)
	p.update(p.hours)
}

// update stores the next generation of an object.
func (p *loggedPool) update(o client.Object) {
	o.SetGeneration(o.GetGeneration() + 1)
	p.g.Expect(p.Client.Update(p.t.Context(), o)).To(Succeed())
}

// shareHours moves the windows to a SharedSchedule that imports holidays from another namespace, and waits for the
// settling time.
func (p *loggedPool) shareHours() (office, holidays *v1alpha1.SharedSchedule) {
	holidays = &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: "holidays", UID: "holidays"}, Spec: p.hours.Spec.Schedule}
	office = &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Name: "office", UID: "office"}, Spec: p.hours.Spec.Schedule}
	office.Spec.ExceptionsFrom = []v1alpha1.ScheduleReference{{Namespace: holidays.Namespace, Name: holidays.Name}}
	p.create(holidays)
	p.create(office)
	p.edit(func(spec *v1alpha1.ScheduledPoolSpec) {
		spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: office.Name}}
	})
	p.queryAt(10 * time.Minute)
	p.queryAt(11 * time.Minute)
	return office, holidays
}

// closeAt makes the daily window of a SharedSchedule close at the given time of day.
func (p *loggedPool) closeAt(s *v1alpha1.SharedSchedule, end string) {
	s.Spec.Windows = []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: "08:00", End: end}}
	p.update(s)
}

// queryAt reconciles at the given time after noon. It returns the log lines that the command under "What happened last
// night" in docs/monitoring.md selects. The log has klog's text format and the lowest verbosity.
func (p *loggedPool) queryAt(after time.Duration) []string {
	var log bytes.Buffer
	ctx := ctrl.LoggerInto(p.t.Context(), textlogger.NewLogger(textlogger.NewConfig(textlogger.Output(&log))))
	p.Clock = clocktesting.NewFakePassiveClock(Noon.Add(after))
	for range 3 {
		p.g.Expect(p.Reconcile(ctx, ctrl.Request{NamespacedName: client.ObjectKey{Name: "workers"}})).Error().NotTo(HaveOccurred())
	}
	page, err := doctest.ReadSection("docs/monitoring.md", "What happened last night")
	p.g.Expect(err).NotTo(HaveOccurred())
	query := exec.CommandContext(p.t.Context(), "sh", "-c", "kubectl() { cat; }; "+page.Commands[0].Line+" || [ $? = 1 ]")
	query.Stdin = &log
	found, err := query.Output()
	p.g.Expect(err).NotTo(HaveOccurred())
	return strings.FieldsFunc(string(found), func(r rune) bool { return r == '\n' })
}

func nightBooking() *v1alpha1.Booking {
	return &v1alpha1.Booking{
		ObjectMeta: metav1.ObjectMeta{Name: "tests"},
		Spec:       v1alpha1.BookingSpec{ClusterName: "office", Until: metav1.NewTime(Noon.Add(15 * time.Hour)), By: "anna", Reason: "release"},
	}
}

func TestLogHasTheCauseOfTheEventForAWindow(t *testing.T) {
	p := newLoggedPool(t)
	p.g.Expect(p.queryAt(time.Hour)).To(BeEmpty())
	const cause = "Inactive until Fri 2026-12-18 08:00 UTC: outside the window, mon-sun 08:00 to 18:00."
	p.g.Expect(p.queryAt(6 * time.Hour)).To(ConsistOf(ContainSubstring(`"Updated the pool" Cluster="office" before=3 now=0 cause="` + cause + `" annotations=`)))
	p.g.Expect(p.events.Events).To(Receive(Equal("Normal ScaledBySchedule Scaled from 3 to 0: " + cause)))
}

func TestLogHasTheLinesThatTheManualShows(t *testing.T) {
	p := newLoggedPool(t)
	logged := p.queryAt(6 * time.Hour)

	booking := nightBooking()
	p.create(booking)
	logged = append(logged, p.queryAt(13*time.Hour)...)
	p.g.Expect(p.Client.Delete(t.Context(), booking)).To(Succeed())
	logged = append(logged, p.queryAt(14*time.Hour)...)

	p.queryAt(20 * time.Hour) // The next window opens.
	p.edit(func(spec *v1alpha1.ScheduledPoolSpec) { *spec.Inside.Replicas = 5 })
	logged = append(logged, p.queryAt(21*time.Hour)...)

	section, err := doctest.ReadSection("docs/monitoring.md", "What happened last night")
	p.g.Expect(err).NotTo(HaveOccurred())
	shown := section.Commands[0].Output
	p.g.Expect(shown).NotTo(BeEmpty())
	for line := range strings.Lines(shown) {
		p.g.Expect(logged).To(ContainElement(MatchRegexp(doctest.Command{Output: line}.Pattern())))
	}
}

func TestLogNamesABookingEvenAfterItsDeletion(t *testing.T) {
	p := newLoggedPool(t)
	p.queryAt(6 * time.Hour)
	booking := nightBooking()
	p.create(booking)
	p.g.Expect(p.queryAt(13 * time.Hour)).To(ContainElement(MatchRegexp(`before=0 now=3 cause=".*Booking tests by anna.*" user="anna" userReason="release"`)))
	p.g.Expect(p.Client.Delete(t.Context(), booking)).To(Succeed())
	p.g.Expect(p.queryAt(14 * time.Hour)).To(ContainElement(MatchRegexp(`before=3 now=0 cause="Inactive .*Previously Booked: .*Active until .*03:00.*Booking tests by anna`)))
}

func TestLogNamesTheUserWhoKeepsAPoolUp(t *testing.T) {
	p := newLoggedPool(t)
	p.create(nightBooking())
	p.queryAt(time.Hour)
	p.g.Expect(p.queryAt(6 * time.Hour)).To(ConsistOf(MatchRegexp(`now=3 cause=".*Booking tests by anna.*" user="anna"`)))
}

func TestLogNamesTheUserWhoStopsAnyOfThePoolsSchedules(t *testing.T) {
	for _, other := range []string{"earlier", "later"} {
		p := newLoggedPool(t)
		onDemand := DayShift(other)
		onDemand.Spec.Schedule = v1alpha1.Schedule{OnDemand: true}
		p.create(onDemand)
		p.queryAt(time.Hour)
		p.queryAt(2 * time.Hour)
		p.create(&v1alpha1.ScheduleOverride{
			ObjectMeta: metav1.ObjectMeta{Name: "hours" + v1alpha1.ScheduledPoolOverrideSuffix},
			Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(Noon.Add(9 * time.Hour)), By: "bob", Reason: "repair"},
		})
		p.g.Expect(p.queryAt(3 * time.Hour)).To(ContainElement(MatchRegexp(`before=3 now=0 cause=".*stopped by bob.*" user="bob" userReason="repair"`)))
	}
}

func TestLogNamesAnEdit(t *testing.T) {
	const edit = `cause=".*Last edit: ScheduledPool hours changed"`
	p := newLoggedPool(t)
	p.edit(func(spec *v1alpha1.ScheduledPoolSpec) { *spec.Inside.Replicas = 5 })
	p.g.Expect(p.queryAt(time.Hour)).To(ConsistOf(MatchRegexp(`before=3 now=5 ` + edit)))

	p.edit(func(spec *v1alpha1.ScheduledPoolSpec) { *spec.Inside.Replicas = 4 })
	p.g.Expect(p.queryAt(2 * time.Hour)).To(ConsistOf(MatchRegexp(`before=5 now=5 ` + edit)))
	p.g.Expect(p.queryAt(2*time.Hour + time.Minute)).To(ConsistOf(MatchRegexp(`before=5 now=4 ` + edit)))

	p.edit(func(spec *v1alpha1.ScheduledPoolSpec) {
		*spec.Inside.Replicas = 1
		spec.GracefulShutdownTimeout = "1h"
	})
	p.queryAt(3 * time.Hour)
	p.g.Expect(p.queryAt(3*time.Hour + time.Minute)).To(ConsistOf(MatchRegexp(`"Started the grace period of the pool" Cluster="office" before=4 now=4 ` + edit)))
	p.g.Expect(p.queryAt(5 * time.Hour)).To(ConsistOf(ContainSubstring(`before=4 now=1 cause="Active until`)))
}

func TestEventAndLogNameTheEditedSharedSchedule(t *testing.T) {
	const edit = "Last edit: SharedSchedule office changed"
	p := newLoggedPool(t)
	office, _ := p.shareHours()
	p.closeAt(office, "12:30")
	p.g.Expect(p.queryAt(time.Hour)).To(ConsistOf(MatchRegexp(`before=3 now=3 cause=".*` + edit)))
	p.g.Eventually(p.events.Events).Should(Receive(ContainSubstring("because SharedSchedule office changed. To prevent this, revert")))
	p.g.Expect(p.queryAt(time.Hour + time.Minute)).To(ConsistOf(MatchRegexp(`before=3 now=0 cause=".*` + edit)))
	p.g.Eventually(p.events.Events).Should(Receive(And(ContainSubstring("Scaled from 3 to 0"), HaveSuffix(edit))))
}

func TestLogNamesAnEditThatOnlyMovesALaterClosingTime(t *testing.T) {
	p := newLoggedPool(t)
	office, _ := p.shareHours()
	p.closeAt(office, "16:00")
	p.g.Expect(p.queryAt(time.Hour)).To(ConsistOf(MatchRegexp(`before=3 now=3 cause="Active until .* 16:00 .*Last edit: SharedSchedule office changed"`)))
	p.g.Expect(p.queryAt(time.Hour + time.Minute)).To(BeEmpty())
}

func TestLogNamesTheEditedObjectAmongThoseOfASchedule(t *testing.T) {
	p := newLoggedPool(t)
	office, holidays := p.shareHours()
	for i, row := range []struct {
		edited []client.Object
		want   string
	}{
		{[]client.Object{holidays}, "SharedSchedule platform/holidays"},
		{[]client.Object{p.hours}, "ScheduledPool hours"},
		{[]client.Object{office, office, office}, "SharedSchedule office"},
		{[]client.Object{office, holidays}, "ScheduledPool hours or one of its SharedSchedules"},
	} {
		for _, o := range row.edited {
			p.update(o)
		}
		p.g.Expect(p.queryAt(time.Duration(i+1) * time.Hour)).To(ConsistOf(ContainSubstring("Last edit: " + row.want + " changed")))
	}
}
