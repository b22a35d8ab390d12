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

package scheduledpool_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodes/leftnodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	poolstatus "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fakeindex"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// The pools of v0.1.2 have a daily window from 08:00 to 12:36 UTC, which has just closed.
var (
	closed     = time.Date(2026, time.December, 28, 12, 36, 0, 0, time.UTC)
	nextWindow = time.Date(2026, time.December, 29, 8, 0, 0, 0, time.UTC)
)

// storedPool is a pool that a release wrote, in a fake management cluster.
type storedPool struct {
	client.Client
	t            *testing.T
	pool         *clusterv1.MachineDeployment
	schedule     *v1alpha1.ScheduledPool
	settlingTime time.Duration
	// blocksDrains keeps the drains of the manager from succeeding.
	blocksDrains bool
}

func readStored[T client.Object](t *testing.T, name string, o T) T {
	data, err := os.ReadFile("../../hack/compatibility/released/stored/" + name + ".yaml")
	NewWithT(t).Expect(errors.Join(err, yaml.UnmarshalStrict(data, o))).To(Succeed())
	return o
}

func loadPool(t *testing.T, name string, others ...client.Object) storedPool {
	s := storedPool{t: t, pool: readStored(t, name+"-pool", &clusterv1.MachineDeployment{}), schedule: readStored(t, name+"-scheduledpool", &v1alpha1.ScheduledPool{})}
	b := fakeindex.NewClientBuilder(runtime.NewScheme()).WithStatusSubresource(s.pool, s.schedule).WithReturnManagedFields().
		WithObjects(readStored(t, filepath.Dir(name)+"/cluster", &clusterv1.Cluster{}), s.pool, s.schedule).WithObjects(others...)
	s.Client = b.Build()
	return s
}

// sizeAt reconciles the pool at a time, and returns its replicas and bounds.
func (s storedPool) sizeAt(now time.Time) string {
	g, key := NewWithT(s.t), client.ObjectKeyFromObject(s.pool)
	r := &scaling.Reconciler{
		Client: s.Client, APIReader: s.Client, Nodes: workloadtest.UnknownNodes{},
		Recorder: &record.FakeRecorder{}, Clock: clocktesting.NewFakePassiveClock(now), SettlingTime: s.settlingTime,
	}
	r.Init()
	for range 7 { // Each write would trigger another reconcile.
		g.Expect(r.Reconcile(s.t.Context(), ctrl.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
		g.Expect(fixtures.FinishCounts(s.t.Context(), s.Client)).To(Succeed())
		if !s.blocksDrains {
			g.Expect(fixtures.FinishDrains(s.t.Context(), s.Client)).To(Succeed())
		}
	}
	g.Expect(s.Get(s.t.Context(), key, s.pool)).To(Succeed())
	size := fmt.Sprint(*s.pool.Spec.Replicas)
	if upper, found := s.pool.Annotations[clusterv1.AutoscalerMaxSizeAnnotation]; found {
		size += fmt.Sprintf(" in %s-%s", s.pool.Annotations[clusterv1.AutoscalerMinSizeAnnotation], upper)
	}
	return size
}

func TestReconcilerWakesAHibernatedPoolOfARelease(t *testing.T) {
	g, s := NewWithT(t), loadPool(t, "v0.1.2/hibernated")
	stored := maps.Clone(s.pool.Annotations)
	g.Expect(s.sizeAt(closed.Add(time.Hour))).To(Equal("0 in 0-0"))
	for _, key := range []string{"5spot.finos.org/saved-replicas", "5spot.finos.org/saved-bounds", "5spot.finos.org/scheduled-replicas"} {
		g.Expect(s.pool.Annotations).To(HaveKeyWithValue(key, stored[key]), "a rollback needs this annotation")
	}
	g.Expect(s.sizeAt(nextWindow)).To(HavePrefix("3 in 1-"))
	g.Expect(s.sizeAt(nextWindow.Add(time.Hour))).To(Equal("3 in 1-5"))
}

func TestReconcilerRestoresAnUnscheduledPoolOfARelease(t *testing.T) {
	g, s := NewWithT(t), loadPool(t, "v0.1.2/hibernated")
	g.Expect(s.Delete(t.Context(), s.schedule)).To(Succeed())
	s.sizeAt(closed.Add(time.Hour))
	g.Expect(s.sizeAt(closed.Add(2 * time.Hour))).To(Equal("3 in 1-5"))
	g.Expect(s.pool.Annotations).NotTo(HaveKey(HavePrefix("5spot.finos.org/")))
}

func TestReconcilerContinuesTheGracePeriodOfARelease(t *testing.T) {
	machines := []client.Object{readStored(t, "v0.1.2/closing-machine-1", &clusterv1.Machine{}), readStored(t, "v0.1.2/closing-machine-2", &clusterv1.Machine{})}
	g, s := NewWithT(t), loadPool(t, "v0.1.2/closing", machines...)
	g.Expect(s.sizeAt(closed.Add(time.Hour - time.Second))).To(Equal("2"))
	for _, stored := range machines {
		current := &clusterv1.Machine{}
		g.Expect(s.Get(t.Context(), client.ObjectKeyFromObject(stored), current)).To(Succeed())
		g.Expect(current.Annotations).To(Equal(stored.GetAnnotations()), "the Node stays closed and waits for its Pod")
	}
	g.Expect(s.sizeAt(closed.Add(time.Hour))).To(Equal("0"))
	g.Expect(s.sizeAt(nextWindow)).To(Equal("2"))
}

// The pools of v0.1.3 have two replicas until windowEnd, and one afterwards.
var (
	settlingEnd = time.Date(2026, time.December, 29, 6, 40, 33, 0, time.UTC)
	windowEnd   = time.Date(2026, time.December, 29, 8, 0, 0, 0, time.UTC)
)

// loadRunningPool returns a stored pool, and the first of its two Machines.
func loadRunningPool(t *testing.T, name string, others ...client.Object) (storedPool, *clusterv1.Machine) {
	first := readStored(t, name+"-machine-1", &clusterv1.Machine{})
	s := loadPool(t, name, append(others, first, readStored(t, name+"-machine-2", &clusterv1.Machine{}))...)
	s.settlingTime = sizing.DefaultSettlingTime
	return s, first
}

func (s storedPool) annotationsOf(machine *clusterv1.Machine) map[string]string {
	current := &clusterv1.Machine{}
	NewWithT(s.t).Expect(s.Get(s.t.Context(), client.ObjectKeyFromObject(machine), current)).To(Succeed())
	return current.Annotations
}

func TestReconcilerContinuesTheSettlingTimeOfARelease(t *testing.T) {
	g := NewWithT(t)
	s, _ := loadRunningPool(t, "v0.1.3/settling")
	g.Expect(s.sizeAt(settlingEnd.Add(-time.Second))).To(Equal("2"))
	g.Expect(s.pool.Annotations["5spot.finos.org/schedules"]).To(ContainSubstring(`"until":"2026-12-29T06:40:33Z"`), "a rollback needs this time")
	g.Expect(s.sizeAt(settlingEnd)).To(Equal("1"))
}

func TestReconcilerRemovesTheMachineThatAReleaseNotified(t *testing.T) {
	g := NewWithT(t)
	s, notified := loadRunningPool(t, "v0.1.3/notified")
	g.Expect(s.sizeAt(windowEnd.Add(-time.Second))).To(Equal("2"))
	g.Expect(s.annotationsOf(notified)).To(Equal(notified.Annotations), "a rollback needs the notice")
	g.Expect(s.sizeAt(windowEnd)).To(Equal("1"))
	g.Expect(s.annotationsOf(notified)).To(HaveKey(clusterv1.DeleteMachineAnnotation))
}

func TestReconcilerEndsTheDrainOfAReleaseAtItsTimeout(t *testing.T) {
	for _, release := range []string{"v0.1.3", "v0.1.4"} {
		t.Run(release, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { // Drains follow the real clock, which Sleep advances at once here.
				g := NewWithT(t)
				s, draining := loadRunningPool(t, release+"/draining", readStored(t, release+"/draining-override", &v1alpha1.ScheduleOverride{}))
				time.Sleep(time.Until(draining.Status.Deletion.NodeDrainStartTime.Add(10*time.Minute - time.Second)))
				g.Expect(s.sizeAt(time.Now())).To(Equal("1"))
				g.Expect(s.annotationsOf(draining)).NotTo(HaveKey(clusterv1.ExcludeNodeDrainingAnnotation))
				g.Expect(s.pool.Annotations).To(HaveKeyWithValue("5spot.finos.org/scale-down", HavePrefix("1 since ")), "a rollback needs this annotation")
				time.Sleep(time.Second)
				g.Expect(s.sizeAt(time.Now())).To(Equal("1"))
				g.Expect(s.annotationsOf(draining)).To(HaveKey(clusterv1.ExcludeNodeDrainingAnnotation))
			})
		})
	}
}

// Earlier releases stored the wait for Cluster API's Node lookup, and whether the manager had to drain.
func TestReconcilerContinuesAScaleDownWithTheDrainFieldsOfARelease(t *testing.T) {
	for _, field := range []string{`"nodeLookup":{"since":"2026-12-30T04:52:18Z","until":"2026-12-30T05:02:18Z"}`, `"managerDrains":true`} {
		g := NewWithT(t)
		s, _ := loadRunningPool(t, "v0.1.4/closing")
		graceEnd := at(3, 52, 18).Add(time.Hour)
		g.Expect(s.Get(t.Context(), client.ObjectKeyFromObject(s.pool), s.pool)).To(Succeed())
		s.pool.Annotations[sizing.SchedulesAnnotation] = "{" + field + "," + s.pool.Annotations[sizing.SchedulesAnnotation][1:]
		g.Expect(s.Update(t.Context(), s.pool)).To(Succeed())

		g.Expect(s.sizeAt(graceEnd.Add(-time.Second))).To(Equal("2"), "the stored grace period of a deleted schedule is still read")
		g.Expect(s.sizeAt(graceEnd)).To(Equal("1"), field)
	}
}

func TestPoolTaintsOfAReleaseAreReadAndWrittenUnchanged(t *testing.T) {
	const key = "5spot.finos.org/pool-taints"
	g := NewWithT(t)
	s, _ := loadRunningPool(t, "v0.1.3/notified")
	taints, err := pool.Of(s.pool).Taints()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(taints.All()).To(Equal(s.schedule.Spec.NodeTaints))
	written := map[string]string{}
	taints.SetOn(written)
	g.Expect(written).To(HaveKeyWithValue(key, s.pool.Annotations[key]))
}

// at returns a time on 30 December 2026, the day on which the objects of v0.1.4 and v0.1.5 were stored.
func at(hour, minute, second int) time.Time {
	return time.Date(2026, time.December, 30, hour, minute, second, 0, time.UTC)
}

// A clusterSelector selects the pool, whose window opens at 13:00. A user had scaled it to 1 before the first Booking.
func TestReconcilerFollowsTheBookingsOfARelease(t *testing.T) {
	g := NewWithT(t)
	running := readStored(t, "v0.1.4/running-booking", &v1alpha1.Booking{})
	upcoming := readStored(t, "v0.1.4/upcoming-booking", &v1alpha1.Booking{})
	s := loadPool(t, "v0.1.4/booked", running, upcoming)
	s.settlingTime = sizing.DefaultSettlingTime
	g.Expect(s.sizeAt(running.Spec.Until.Add(-time.Second))).To(Equal("3"))
	g.Expect(s.sizeAt(running.Spec.Until.Time)).To(Equal("1"))
	g.Expect(s.sizeAt(upcoming.Spec.From.Add(-time.Second))).To(Equal("1"))
	g.Expect(s.sizeAt(upcoming.Spec.From.Time)).To(Equal("3"))
	g.Expect(s.sizeAt(upcoming.Spec.Until.Time)).To(Equal("1"))
	g.Expect(s.sizeAt(at(13, 0, 0))).To(Equal("3"))
	g.Expect(s.sizeAt(at(21, 0, 0))).To(Equal("0"))
}

func TestReconcilerKeepsTheGracePeriodOfAScheduleThatAReleaseSawDeleted(t *testing.T) {
	g := NewWithT(t)
	s, _ := loadRunningPool(t, "v0.1.4/closing")
	graceEnd := at(3, 52, 18).Add(time.Hour)
	g.Expect(s.sizeAt(graceEnd.Add(-time.Second))).To(Equal("2"))
	g.Expect(s.pool.Annotations["5spot.finos.org/schedules"]).To(ContainSubstring(`"gone":[{"name":"peak","gracePeriod":"1h0m0s"`), "a rollback needs this period")
	g.Expect(s.sizeAt(graceEnd)).To(Equal("1"))
}

func TestReconcilerRestoresTheBoundsThatAReleaseHeldForANotice(t *testing.T) {
	g := NewWithT(t)
	s, notified := loadRunningPool(t, "v0.1.4/notified")
	g.Expect(s.sizeAt(at(4, 0, 0))).To(Equal("2 in 2-2"))
	g.Expect(s.annotationsOf(notified)).To(Equal(notified.Annotations), "a rollback needs the notice")

	s.schedule.Spec.ShutdownNotice = nil
	g.Expect(s.Update(t.Context(), s.schedule)).To(Succeed())
	g.Expect(s.sizeAt(at(4, 10, 0))).To(Equal("2 in 1-5"))
}

// loadTakenOverPool returns a pool of v0.1.5 whose size Helm applies. Its client answers the manager's dry-run patch as
// the take-over admission policy does.
func loadTakenOverPool(t *testing.T, name string) storedPool {
	s := loadPool(t, "v0.1.5/"+name)
	s.settlingTime = sizing.DefaultSettlingTime
	s.Client = interceptor.NewClient(s.Client.(client.WithWatch), interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			if !slices.Contains(options, client.PatchOption(client.DryRunAll)) {
				return c.Patch(ctx, o, patch, options...)
			}
			o.GetAnnotations()[sizing.TakeOverAnnotation] = ownership.PolicyAnswer
			return nil
		},
	})
	return s
}

// The pool had 2 replicas and bounds of 1-4. Helm has changed both while it was hibernated. Its window opens at 08:00.
func TestReconcilerWakesAPoolThatAReleaseTookOver(t *testing.T) {
	g := NewWithT(t)
	s := loadTakenOverPool(t, "asleep")
	stored := maps.Clone(s.pool.Annotations)
	g.Expect(s.sizeAt(at(23, 0, 0))).To(Equal("0 in 0-0"))
	for _, key := range []string{"5spot.finos.org/saved-replicas", "5spot.finos.org/saved-bounds", "5spot.finos.org/take-over"} {
		g.Expect(s.pool.Annotations).To(HaveKeyWithValue(key, stored[key]), "the policy and a rollback need this annotation")
	}
	morning := at(8, 0, 0).AddDate(0, 0, 1)
	g.Expect(s.sizeAt(morning)).To(HavePrefix("3 in 2-"))
	g.Expect(s.sizeAt(morning.Add(time.Hour))).To(Equal("3 in 2-5"))
	g.Expect(s.pool.Annotations).To(HaveKeyWithValue("5spot.finos.org/take-over", "nothing"))
}

// The window closes at 23:30.
func TestReconcilerHibernatesAPoolThatAReleaseTookOver(t *testing.T) {
	g := NewWithT(t)
	s := loadTakenOverPool(t, "awake")
	g.Expect(s.sizeAt(at(23, 0, 0))).To(Equal("2 in 1-4"))
	g.Expect(s.sizeAt(at(23, 30, 0))).To(Equal("0 in 0-0"))
	g.Expect(s.pool.Annotations).To(HaveKeyWithValue("5spot.finos.org/saved-replicas", "2"))
	g.Expect(s.pool.Annotations).To(HaveKeyWithValue("5spot.finos.org/saved-bounds", `{"min":"1","max":"4"}`))
	g.Expect(s.pool.Annotations).To(HaveKeyWithValue("5spot.finos.org/take-over", "size"))
}

// The pools v0.1.6/failed and v0.1.6/paused have a daily window from 06:00 to 13:00 UTC.
var (
	afternoon   = time.Date(2026, time.December, 31, 15, 0, 0, 0, time.UTC)
	nextMorning = time.Date(2027, time.January, 1, 6, 0, 0, 0, time.UTC)
)

// statusAt returns the status that a new manager writes at a time, if the workload cluster has the given Nodes.
func (s storedPool) statusAt(now time.Time, nodes ...corev1.Node) v1alpha1.ScheduledPoolStatus {
	g, key := NewWithT(s.t), client.ObjectKeyFromObject(s.schedule)
	r := &poolstatus.Reconciler{KnownOutage: workloadtest.NoOutage, Client: s.Client, Recorder: &record.FakeRecorder{}, Clock: clocktesting.NewFakePassiveClock(now)}
	remote := fake.NewClientBuilder().WithLists(&corev1.NodeList{Items: nodes}).Build()
	cluster := client.ObjectKey{Namespace: s.pool.Namespace, Name: s.pool.Spec.ClusterName}
	r.Closer = leftnodes.Closer{Nodes: workloadtest.Connect(&workload.Nodes{}, cluster, remote), APIReader: s.Client, Recorder: r.Recorder}
	r.ListNodes = func(client.ObjectKey) ([]corev1.Node, bool) { return nodes, true }
	r.WhyUnschedulable = func(client.ObjectKey, string) (string, bool) { return "", true }
	g.Expect(r.Reconcile(s.t.Context(), ctrl.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
	g.Expect(s.Get(s.t.Context(), key, s.schedule)).To(Succeed())
	return s.schedule.Status
}

func TestFailedWindowOfAReleaseStaysAWarningUntilThePoolHasItsNodes(t *testing.T) {
	g := NewWithT(t)
	s := loadPool(t, "v0.1.6/failed")
	failed := s.schedule.Status.PoolStatuses[0].LastFailedWindow.DeepCopy()
	g.Expect(s.sizeAt(afternoon)).To(Equal("0"))
	asleep := s.statusAt(afternoon)
	g.Expect(asleep.PoolStatuses).To(ConsistOf(HaveField("LastFailedWindow", BeComparableTo(failed))))
	g.Expect(asleep.Verdict).To(And(HaveField("Severity", v1alpha1.SeverityWarning), HaveField("Reason", "LastWindowFailed")))

	g.Expect(s.sizeAt(nextMorning)).To(Equal("1"))
	g.Expect(s.statusAt(nextMorning).PoolStatuses).To(ConsistOf(HaveField("LastFailedWindow", BeComparableTo(failed))))
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: s.pool.Namespace, Name: "lab-a"}}
	machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: s.pool.Name}
	machine.Status.NodeRef.Name = "pc-0077"
	machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue}}
	g.Expect(s.Create(t.Context(), machine)).To(Succeed())
	s.pool.Status.ReadyReplicas = new(int32(1))
	g.Expect(s.Status().Update(t.Context(), s.pool)).To(Succeed())
	g.Expect(s.statusAt(nextMorning.Add(time.Minute)).PoolStatuses).To(ConsistOf(HaveField("LastFailedWindow", BeNil())))
}

func TestKnownHostOfAReleaseIsReportedIfItRegistersWithoutAMachine(t *testing.T) {
	g := NewWithT(t)
	s := loadPool(t, "v0.1.6/failed")
	g.Expect(s.Create(t.Context(), fixtures.ControlPlaneMachine(s.pool.Namespace, s.pool.Spec.ClusterName))).To(Succeed())
	known := slices.Clone(s.schedule.Status.KnownHosts)
	g.Expect(s.statusAt(afternoon).KnownHosts).To(Equal(known), "a rollback needs these hosts")

	node := corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "pc-0077", CreationTimestamp: metav1.NewTime(afternoon)}}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	s.statusAt(afternoon, node)
	g.Expect(s.statusAt(afternoon.Add(time.Hour), node).Verdict).To(And(HaveField("Reason", "NodeWithoutMachine"), HaveField("Message", ContainSubstring(node.Name))))
}

// The pause began inside the window. The grace period is 30 minutes.
func TestReconcilerHoldsAPoolUntilThePauseOfAReleaseEnds(t *testing.T) {
	g := NewWithT(t)
	s := loadPool(t, "v0.1.6/paused")
	g.Expect(pause.Of(s.schedule)).To(HaveField("Reason", "storage incident"))
	g.Expect(s.sizeAt(afternoon)).To(Equal("2"))
	unpaused := afternoon.Add(time.Hour)
	g.Expect(s.sizeAt(unpaused)).To(Equal("2"))

	pause.Clear(s.schedule)
	g.Expect(s.Update(t.Context(), s.schedule)).To(Succeed())
	g.Expect(s.sizeAt(unpaused)).To(Equal("2"))
	g.Expect(s.sizeAt(unpaused.Add(30*time.Minute - time.Second))).To(Equal("2"))
	g.Expect(s.sizeAt(unpaused.Add(30 * time.Minute))).To(Equal("0"))
}

func TestTimedOutDrainOfAReleaseStaysAWarningWhileThePoolSleeps(t *testing.T) {
	g := NewWithT(t)
	s := loadPool(t, "v0.1.7/timed-out")
	failed := s.schedule.Status.PoolStatuses[0].LastFailedWindow.DeepCopy()
	g.Expect(failed.Reason).To(Equal("DrainTimedOut"))
	night := failed.Time.Add(12 * time.Hour)
	g.Expect(s.sizeAt(night)).To(Equal("0"))
	asleep := s.statusAt(night)
	g.Expect(asleep.PoolStatuses).To(ConsistOf(HaveField("LastFailedWindow", BeComparableTo(failed))))
	g.Expect(asleep.Verdict).To(And(HaveField("Severity", v1alpha1.SeverityWarning), HaveField("Reason", "DrainTimedOut")))
}

// The release has ended the drain, and has not judged the shutdown yet.
func TestTimedOutMachineOfAReleaseBecomesAWarningThatNamesItsPod(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		machine := readStored(t, "v0.1.8/timed-out-machine", &clusterv1.Machine{})
		g.Expect(shutdown.PoolRecordOf(machine).TimedOut).To(ContainSubstring("cannot evict pod"))
		<-time.After(time.Until(machine.DeletionTimestamp.Add(time.Minute)))
		s := loadPool(t, "v0.1.8/timed-out", machine)
		night := s.schedule.Status.PoolStatuses[0].Outcome.UnwantedHosts.Since.Add(time.Minute)
		g.Expect(s.sizeAt(night)).To(Equal("0"))
		g.Expect(s.annotationsOf(machine)).To(Equal(machine.Annotations), "a rollback needs the report of the drain")

		g.Expect(s.Patch(t.Context(), machine, client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"finalizers": null}}`)))).To(Succeed())
		g.Expect(s.sizeAt(night)).To(Equal("0"))
		g.Expect(s.statusAt(night).Verdict).To(And(
			HaveField("Severity", v1alpha1.SeverityWarning), HaveField("Reason", "DrainTimedOut"), HaveField("Message", ContainSubstring("Pod default/"+machine.Name))))
	})
}

// The Cluster has no control plane. The release drains the only Node of the pool, and a disruption budget blocks that drain.
func TestReconcilerKeepsAHostThatAReleaseIsDraining(t *testing.T) {
	g := NewWithT(t)
	machine := readStored(t, "v0.1.16/draining-machine", &clusterv1.Machine{})
	g.Expect(shutdown.PoolRecordOf(machine)).To(And(
		HaveField("Stage", shutdown.Draining), HaveField("Attempt.Message", ContainSubstring("disruption budget"))))
	s := loadPool(t, "v0.1.16/draining", machine)
	s.blocksDrains = true
	g.Expect(pool.Of(s.pool).State().ManagerDrains()).To(BeTrue())
	stored := maps.Clone(s.pool.Annotations)
	stored[sizing.SavedReplicasAnnotation] = "1"                                                                                                           // The release has saved no size for a schedule with both sizes.
	stored[sizing.SchedulesAnnotation] = strings.Replace(stored[sizing.SchedulesAnnotation], `"}],"managerDrains"`, `","ended":true}],"managerDrains"`, 1) // The release ignores this field.

	started := scaledown.Owners{}.Request(machine).Started
	g.Expect(started).NotTo(BeZero(), "an upgrade must not restart the timeout")
	g.Expect(s.sizeAt(started.Add(time.Minute))).To(Equal("1"), "an upgrade must not delete the host with its Pod")
	g.Expect(s.pool.Annotations).To(Equal(stored), "a rollback needs these annotations")
	g.Expect(s.annotationsOf(machine)).To(Equal(machine.Annotations), "a rollback needs the state of the drain")
}

// The Cluster has a control plane. The release drains the only Node of the pool first, and a disruption budget refuses an eviction.
func TestReconcilerKeepsASurplusHostWhoseDrainAReleaseFoundRefused(t *testing.T) {
	g := NewWithT(t)
	machine := readStored(t, "v0.1.17/draining-machine", &clusterv1.Machine{})
	g.Expect(shutdown.PoolRecordOf(machine)).To(And(HaveField("Stage", shutdown.Draining), HaveField("Attempt.IsRefused", true)))
	s := loadPool(t, "v0.1.17/draining", machine)
	s.blocksDrains = true
	stored := maps.Clone(s.pool.Annotations)
	stored[sizing.SchedulesAnnotation] = strings.Replace(stored[sizing.SchedulesAnnotation], `"}],"managerDrains"`, `","ended":true}],"managerDrains"`, 1) // The release ignores this field.

	started := scaledown.Owners{}.Request(machine).Started
	g.Expect(started).NotTo(BeZero(), "an upgrade must not restart the timeout")
	g.Expect(s.sizeAt(started.Add(time.Minute))).To(Equal("1"), "an upgrade must not delete the host with its Pod")
	g.Expect(s.pool.Annotations).To(Equal(stored), "a rollback needs these annotations")
	g.Expect(s.annotationsOf(machine)).To(Equal(machine.Annotations), "a rollback needs the state of the drain")
}

// The pool shrinks from 2 to 1. The release has requested the drain of one Node, and has answered that a budget refuses an eviction.
func TestReconcilerKeepsTheRequestAndTheAnswerOfADrainOfARelease(t *testing.T) {
	g := NewWithT(t)
	machine := readStored(t, "v0.1.18/draining-machine", &clusterv1.Machine{})
	stop := readStored(t, "v0.1.18/draining-scheduleoverride", &v1alpha1.ScheduleOverride{})
	s := loadPool(t, "v0.1.18/draining", machine, readStored(t, "v0.1.18/staying-machine", &clusterv1.Machine{}), stop)
	s.blocksDrains = true
	stored := maps.Clone(s.pool.Annotations)

	started := shutdown.DrainOf(machine).Started
	g.Expect(shutdown.PoolRecordOf(machine).Attempt).To(And(HaveField("Request", BeTemporally("==", started)), HaveField("IsRefused", true)))
	g.Expect(s.sizeAt(started.Add(time.Minute))).To(Equal("2"), "an upgrade must not delete the host with its Pod")
	g.Expect(s.pool.Annotations).To(Equal(stored), "a rollback needs these annotations")
	g.Expect(s.annotationsOf(machine)).To(Equal(machine.Annotations), "a rollback needs the state of the drain")
}

// The drains of both Machines have timed out, and the Machines are gone.
func TestLossesOfAReleaseStayAWarningThatNamesEachMachine(t *testing.T) {
	g := NewWithT(t)
	s := loadPool(t, "v0.1.18/timed-out", readStored(t, "v0.1.18/timed-out-scheduleoverride", &v1alpha1.ScheduleOverride{}))
	stored := s.pool.Annotations[pool.LossesAnnotation]
	machines := pool.Of(s.pool).Losses().Machines
	g.Expect(machines).To(HaveLen(2))

	night := s.schedule.Status.PoolStatuses[0].LastFailedWindow.Time.Add(time.Hour)
	g.Expect(s.sizeAt(night)).To(Equal("0"))
	g.Expect(s.pool.Annotations).To(HaveKeyWithValue(pool.LossesAnnotation, stored), "a rollback needs this annotation")
	g.Expect(s.statusAt(night).Verdict).To(And(HaveField("Reason", "DrainTimedOut"), HaveField("Message", ContainSubstring(strings.Join(machines, ", ")))))
}
