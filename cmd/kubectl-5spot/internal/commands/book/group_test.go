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
	"fmt"
	"net/http"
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
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

// twoNamespaces returns a Cluster dev in each of the namespaces default and team, and the Cluster production, which has
// no schedule. Each Cluster dev also has a peak and an on-demand ScheduledMachine.
func twoNamespaces() *fleetfixture.Fleet {
	f := &fleetfixture.Fleet{Now: time.Now()}
	for _, namespace := range []string{"default", "team"} {
		dev, _ := plugintest.SleepingCluster()
		dev.Schedule(dev.Deployment("dev", "batch", 1), "peak", v1alpha1.Schedule{OnDemand: true}, 3).Spec.Outside = v1alpha1.PoolSize{}
		for _, o := range dev.Objects {
			o.SetNamespace(namespace)
		}
		f.Objects = append(f.Objects, dev.Objects...)
	}
	f.Cluster("production")
	return f
}

// bookingKeys returns the stored Bookings as NAMESPACE/NAME.
func bookingKeys(s *plugintest.FleetServer) []string {
	var keys []string
	for _, o := range s.Find("bookings", "", "") {
		keys = append(keys, o.GetNamespace()+"/"+o.GetName())
	}
	return keys
}

func TestBookSelectsClustersAndPrintsTheCommandThatCancels(t *testing.T) {
	for flags, want := range map[string]struct {
		bookings []string
		scope    string
	}{
		"--all":          {[]string{"default/x-dev", "default/x-production"}, "-n default"},
		"--all -n team":  {[]string{"team/x-dev"}, "-n team"},
		"--all -A":       {[]string{"default/x-dev", "team/x-dev", "default/x-production"}, "-A"},
		"-l name=dev -A": {[]string{"default/x-dev", "team/x-dev"}, "-A"},
	} {
		t.Run(flags, func(t *testing.T) {
			g := NewWithT(t)
			server := plugintest.LogInToFleet(t, twoNamespaces())
			for _, length := range []string{"1h", "2h"} {
				out, _, err := plugin.ExecuteLine(t, "book --name x --for "+length+" "+flags)
				g.Expect(out, err).To(HaveSuffix("\n  kubectl delete bookings " + want.scope + " -l 5spot.finos.org/booking-group=x\n"))
				g.Expect(out).To(And(ContainSubstring("booked for "+length), ContainSubstring("MachineDeployment workers: ")))
				g.Expect(out).NotTo(Or(ContainSubstring("batch"), ContainSubstring("desk")), "peaks and ScheduledMachines are booked only by name")
				g.Expect(bookingKeys(server)).To(ConsistOf(want.bookings))
			}
			g.Expect(server.Find("bookings", "", "")).To(HaveEach(HaveField("Labels", HaveKeyWithValue(groupLabel, "x"))))
		})
	}
}

func TestBookTreatsAClusterWithItsTypeLikeItsName(t *testing.T) {
	g := NewWithT(t)
	server := plugintest.LogInToFleet(t, twoNamespaces())
	for _, cluster := range []string{"cluster/dev", "dev"} {
		out, _, err := plugin.ExecuteLine(t, "book "+cluster+" --for 1h --name late -o jsonpath={.metadata.name}{.metadata.labels}")
		g.Expect(out, err).To(Equal("late"), cluster)
	}
	g.Expect(bookingKeys(server)).To(Equal([]string{"default/late"}))
}

func TestBookAddsTheRunningScheduledMachinesToTheGroup(t *testing.T) {
	for selection, want := range map[string][]string{
		"--all -A": {"default/x-dev", "default/x.running", "team/x-dev", "default/x.elsewhere"},
		"dev":      {"default/x-dev", "default/x.running"},
	} {
		t.Run(selection, func(t *testing.T) {
			g := NewWithT(t)
			f := twoNamespaces()
			hours := fleetfixture.Weekdays("09:00", "18:00")
			running := f.Machine("dev", "running", hours, true)
			f.Machine("production", "elsewhere", hours, true)
			conditions.Set(f.Machine("dev", "draining", hours, true),
				metav1.Condition{Type: v1alpha1.MachineReadyCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.MachineDeletingReason})
			server := plugintest.LogInToFleet(t, f)

			out, _, err := plugin.ExecuteLine(t, "book --running-machines --name x --for 1h "+selection)
			g.Expect(out, err).To(HaveSuffix(" -l " + groupLabel + "=x\n"))
			g.Expect(bookingKeys(server)).To(ConsistOf(want))
			g.Expect(server.Find("bookings", "", "")).To(HaveEach(HaveField("Labels", HaveKeyWithValue(groupLabel, "x"))))

			beingReplaced := running.DeepCopy()
			beingReplaced.Status.MachineRef = nil
			server.Put(beingReplaced)
			_, _, err = plugin.ExecuteLine(t, "book --running-machines --name x --for 3h "+selection)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(server.Find("bookings", "", "x.running")).To(ConsistOf(And(
				HaveField("Spec.ScheduledMachine", "running"), HaveField("Spec.Until.Time", BeTemporally(">", time.Now().Add(2*time.Hour))))))
		})
	}
}

func TestBookAddsTheRunningPeaksToTheGroup(t *testing.T) {
	g := NewWithT(t)
	f := twoNamespaces()
	addPeak := func(md *clusterv1.MachineDeployment, name string, hours v1alpha1.Schedule, replicas int32) *v1alpha1.ScheduledPool {
		sp := f.Schedule(md, name, hours, replicas)
		sp.Spec.Outside = v1alpha1.PoolSize{}
		return sp
	}
	running := addPeak(f.Deployment("dev", "running", 3), "running", environment.AlwaysOpen(), 3)
	raised := f.Deployment("dev", "raised", 1)
	open := sizing.Source{Name: "ending", OnlyRaises: true, Inside: new(sizing.Exactly(3)), State: schedule.State{Wants: schedule.On}}
	applied := sizing.Decide(pool.Of(raised).Input([]sizing.Source{open}, f.Now))
	raised.Annotations = applied.Annotations()
	raised.Spec.Replicas = &applied.Replicas
	addPeak(raised, "ending", environment.NeverOpen(), 3)
	addPeak(raised, "larger", environment.NeverOpen(), 9)
	server := plugintest.LogInToFleet(t, f)

	out, _, err := plugin.ExecuteLine(t, "book --all --running-machines --name x --for 1h")
	g.Expect(out, err).To(ContainSubstring("MachineDeployment raised: 2.0 extra machine-hours"))
	g.Expect(bookingKeys(server)).To(ConsistOf("default/x-dev", "default/x-dev.running", "default/x-dev.ending", "default/x-production"))

	closed := running.DeepCopy()
	closed.Spec.Schedule = environment.NeverOpen()
	server.Put(closed)
	_, _, err = plugin.ExecuteLine(t, "book --all --running-machines --name x --for 3h")
	g.Expect(server.Find("bookings", "", "x-dev.running"), err).To(ConsistOf(And(HaveField("Labels", HaveKeyWithValue(groupLabel, "x")),
		HaveField("Spec.ScheduledPool", "running"), HaveField("Spec.Until.Time", BeTemporally(">", time.Now().Add(2*time.Hour))))))
}

func TestBookOnlyRunningKeepsBothKindsAndWakesNothing(t *testing.T) {
	g := NewWithT(t)
	f, _ := plugintest.SleepingCluster()
	f.Machine("dev", "host", environment.AlwaysOpen(), true)
	night := f.Deployment("dev", "night", 2)
	f.Schedule(night, "night", environment.AlwaysOpen(), 2)
	f.Schedule(night, "larger", v1alpha1.Schedule{OnDemand: true}, 9)
	ending := f.Deployment("dev", "ending", 2)
	f.Schedule(ending, "ending", environment.Window(f.Now.Add(-time.Hour), f.Now.Add(-time.Minute)), 2).Spec.GracefulShutdownTimeout = "30m"
	f.Schedule(ending, "earlier", environment.Window(f.Now.Add(-5*time.Hour), f.Now.Add(-4*time.Hour)), 9)
	server := plugintest.LogInToFleet(t, f)

	for _, length := range []string{"1h", "2h"} {
		_, warnings, err := plugin.ExecuteLine(t, "book dev --only-running --name x --for "+length)
		g.Expect(warnings, err).To(BeEmpty())
		g.Expect(bookingKeys(server)).To(ConsistOf("default/x.host", "default/x-dev.night", "default/x-dev.ending"))
	}
}

// reconcilePool stores the decision that the manager makes for a pool at the given time.
func reconcilePool(t *testing.T, f *fleetfixture.Fleet, md *clusterv1.MachineDeployment, now time.Time, settlingTime time.Duration) {
	t.Helper()
	evaluator := &schedules.Evaluator{Reader: f.Client(), Now: now}
	sources, err := evaluator.Sources(t.Context(), pool.Of(md))
	NewWithT(t).Expect(sources, err).NotTo(BeEmpty())
	in := pool.Of(md).Input(sources, now)
	in.SettlingTime = settlingTime
	d := sizing.Decide(in)
	md.Annotations = d.Annotations()
	md.Spec.Replicas = &d.Replicas
}

func TestBookOnlyRunningKeepsAPoolWhoseStopIsDelayed(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Cluster("dev")
	closed := f.Now.Add(-time.Hour)
	addPool := func(name string, lastReconcile time.Time) (*clusterv1.MachineDeployment, *v1alpha1.ScheduledPool) {
		md := f.Deployment("dev", name, 2)
		sp := f.Schedule(md, name, environment.Window(closed.Add(-time.Hour), closed), 2)
		reconcilePool(t, f, md, lastReconcile, 0)
		return md, sp
	}
	inWindow := closed.Add(-10 * time.Minute)
	addPool("overdue", inWindow)
	_, paused := addPool("paused", inWindow)
	paused.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
	_, asleep := addPool("asleep", f.Now)
	asleep.Annotations = paused.Annotations
	scaledByHand, _ := addPool("manual", f.Now)
	scaledByHand.Spec.Replicas = new(int32(1))
	settling := f.Deployment("dev", "settling", 2)
	f.Schedule(settling, "settling", environment.NeverOpen(), 2)
	reconcilePool(t, f, settling, f.Now, time.Hour)
	server := plugintest.LogInToFleet(t, f)

	_, _, err := plugin.ExecuteLine(t, "book dev --only-running --name x --for 1h")
	g.Expect(bookingKeys(server), err).To(ConsistOf("default/x-dev.overdue", "default/x-dev.paused", "default/x-dev.settling"))
}

func TestBookOnlyRunningNamesAScheduleThatItCannotBook(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Cluster("dev")
	sp := f.Schedule(f.Deployment("dev", "workers", 2), "nights", environment.NeverOpen(), 0)
	sp.Spec.Outside = v1alpha1.PoolSize{Replicas: new(int32(2))}
	plugintest.LogInToFleet(t, f)

	_, warnings, err := plugin.ExecuteLine(t, "book dev --only-running --for 1h")
	NewWithT(t).Expect(warnings, err).To(ContainSubstring("run `kubectl 5spot pause sp/nights -n default`"))

	plugintest.PauseAs("ben", sp)
	plugintest.LogInToFleet(t, f)
	_, warnings, err = plugin.ExecuteLine(t, "book dev --only-running --for 1h")
	NewWithT(t).Expect(warnings, err).To(And(ContainSubstring("only until its pause ends"), Not(ContainSubstring("5spot pause"))))
}

func TestBookOnlyRunningNamesTheMachinesThatItCannotKeep(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Cluster("dev")
	f.Machine("dev", "running", environment.AlwaysOpen(), true)
	conditions.Set(f.Machine("dev", "draining", environment.NeverOpen(), true),
		metav1.Condition{Type: v1alpha1.MachineReadyCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.MachineDeletingReason})
	md := f.Deployment("dev", "workers", 1)
	f.Schedule(md, "workers", environment.AlwaysOpen(), 1)
	reconcilePool(t, f, md, f.Now, 0)
	for name, deleted := range map[string]*metav1.Time{"workers-stays": nil, "workers-leaves": new(metav1.Now())} {
		f.Objects = append(f.Objects, &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{
			Namespace: md.Namespace, Name: name, DeletionTimestamp: deleted, Labels: map[string]string{clusterv1.MachineDeploymentNameLabel: md.Name},
		}})
	}
	plugintest.LogInToFleet(t, f)

	_, warnings, err := plugin.ExecuteLine(t, "book dev --only-running --for 1h")
	NewWithT(t).Expect(warnings, err).To(HaveSuffix("so a Booking cannot keep them: draining, workers-leaves\n"))
}

func TestBookOnlyRunningReportsThatItBookedNothing(t *testing.T) {
	g := NewWithT(t)
	server := plugintest.LogInToFleet(t, twoNamespaces())
	_, warnings, err := plugin.ExecuteLine(t, "book dev --only-running --for 1h")
	g.Expect(warnings, err).To(ContainSubstring("nothing was booked"))
	_, _, err = plugin.ExecuteLine(t, "book typo --only-running --for 1h")
	g.Expect(err).To(MatchError(ContainSubstring("typo")))
	g.Expect(bookingKeys(server)).To(BeEmpty())

	server = plugintest.LogInToFleet(t, twoNamespaces())
	server.Unreadable = "scheduledpools"
	_, _, err = plugin.ExecuteLine(t, "book dev --only-running --for 1h")
	g.Expect(err).To(MatchError(ContainSubstring("could not book")))
	g.Expect(bookingKeys(server)).To(BeEmpty())
}

func TestBookOnlyRunningKeepsAPoolWithTheVariableUnlessAnotherWouldWake(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	variable := clusterv1.ClusterVariable{Name: variables.Schedule}
	variable.Value.Raw = []byte(`{"windows": [{"days": ["mon-sun"], "start": "00:00", "end": "00:00"}], "replicas": {"inside": 2, "outside": 0}}`)
	for _, name := range []string{"awake", "mixed"} {
		cluster := f.Cluster(name)
		topology := &cluster.Spec.Topology
		topology.ClassRef.Name = "class"
		topology.Variables = []clusterv1.ClusterVariable{variable}
		topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
		md := f.Deployment(name, name, 2)
		md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers"}
		sources := (&schedules.Evaluator{Now: f.Now}).WithVariable(nil, cluster, pool.Of(md))
		md.Annotations = sizing.Decide(pool.Of(md).Input(sources, f.Now)).Annotations()
	}
	f.Schedule(f.Deployment("mixed", "gpu", 0), "gpu", v1alpha1.Schedule{OnDemand: true}, 2)
	server := plugintest.LogInToFleet(t, f)
	_, _, err := plugin.ExecuteLine(t, "book --all --only-running --name x --for 1h")
	g.Expect(err).To(MatchError(ContainSubstring("variable of MachineDeployment mixed without waking MachineDeployment gpu")))
	g.Expect(bookingKeys(server)).To(ConsistOf("default/x-awake"))
}

func TestBookPrintsAListForASelector(t *testing.T) {
	g := NewWithT(t)
	server := plugintest.LogInToFleet(t, twoNamespaces())
	out, messages, err := plugin.ExecuteLine(t, "book -l name=dev --for 1h --dry-run -o jsonpath={.items[*].metadata.name}")
	g.Expect(out, err).To(MatchRegexp(`^group-\w{5}-dev$`))
	g.Expect(messages).NotTo(ContainSubstring("kubectl delete"))
	g.Expect(bookingKeys(server)).To(BeEmpty())
}

func TestBookContinuesAfterAClusterFailsAndThenReportsIt(t *testing.T) {
	g := NewWithT(t)
	f := twoNamespaces()
	f.Book("dev", "x-dev", 0, time.Minute)
	server := plugintest.LogInToFleet(t, f)
	server.BeforeWrite = func(w http.ResponseWriter, r *http.Request) bool {
		isDenied := strings.Contains(r.URL.Path, "/team/")
		if isDenied {
			plugintest.Respond(w, apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("may not book")))
		}
		return !isDenied
	}
	out, _, err := plugin.ExecuteLine(t, "book --all -A --for 1h --name x")
	g.Expect(err).To(MatchError(MatchRegexp(`^could not book 2 of 3 Clusters:\n` +
		`  Cluster default/dev: --name: Booking x-dev was created by another command.*\n  Cluster team/dev: .*may not book$`)))
	g.Expect(out).To(And(HavePrefix("default: booking/x-production: "), ContainSubstring("kubectl delete bookings -A")))
	g.Expect(bookingKeys(server)).To(ConsistOf([]string{"default/x-dev", "default/x-production"}))
}

func TestBookNamesEachClusterIfTheServerStopsAnswering(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{}
	for i := range cli.BatchSize + 1 {
		f.Cluster(fmt.Sprint("dev-", i))
	}
	plugintest.LogInToFleet(t, f).BeforeWrite = func(_ http.ResponseWriter, r *http.Request) bool {
		<-r.Context().Done()
		return false
	}
	out, _, err := plugin.ExecuteLine(t, "book --all --for 1h --request-timeout=1s")
	g.Expect(err).To(MatchError(MatchRegexp(`^could not book 17 of 17 Clusters:\n(  Cluster dev-\d+: .*the outcome is unknown.*\n){16}  Cluster dev-16: not attempted`)))
	g.Expect(out).To(And(ContainSubstring("kubectl delete bookings"), Not(ContainSubstring("is booked"))))
}

func TestBookStoresNothingForAWrongSelection(t *testing.T) {
	f := twoNamespaces()
	ofBen := f.Book("other", "x-other", 0, time.Hour)
	ofBen.Labels = map[string]string{groupLabel: "x"}
	ofBen.Spec.By = "ben"
	server := plugintest.LogInToFleet(t, f)
	for flags, want := range map[string]string{
		"-A":           "specify one Cluster, -l or --all",
		"dev --all":    "cannot be combined with -l, --all or -A",
		"dev -A":       "cannot be combined with -l, --all or -A",
		"--all -l a=b": "either -l or --all",
		"dev --running-machines --schedule sp/workers": "--schedule cannot be combined with --running-machines",
		"-l name=typo":   "no Cluster in namespace default is selected",
		"--all --name x": "--name: ben uses x for Booking x-other",
		"--all --name " + strings.Repeat("x", 64): "use at most 63",
	} {
		_, _, err := plugin.ExecuteLine(t, "book --for 1h "+flags)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(want)), flags)
	}
	NewWithT(t).Expect(bookingKeys(server)).To(HaveLen(1))
}

func TestBookWarnsAndContinuesIfThePeaksCannotBeRead(t *testing.T) {
	g := NewWithT(t)
	server := plugintest.LogInToFleet(t, twoNamespaces())
	server.Unreadable = "scheduledpools"
	_, warnings, err := plugin.ExecuteLine(t, "book dev --running-machines --name x --for 1h")
	g.Expect(warnings, err).To(ContainSubstring("Warning: the peaks of Cluster dev are not booked"))
	g.Expect(bookingKeys(server)).To(ContainElement("default/x-dev"))
}
