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

package pause

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewPauseCommand, NewUnpauseCommand) })

// addVariablePool adds the Cluster classy with a pool of three Machines, whose only schedule is the ClusterClass
// variable. Its window has closed since the manager's last write.
func addVariablePool(f *fleetfixture.Fleet) *clusterv1.MachineDeployment {
	variable := clusterv1.ClusterVariable{Name: variables.Schedule}
	variable.Value.Raw = []byte(`{"exceptions": [{"from": "2000-01-01", "active": true}], "replicas": {"inside": 3, "outside": 0}}`)
	cluster := f.Cluster("classy")
	cluster.Spec.Topology = clusterv1.Topology{ClassRef: clusterv1.ClusterClassRef{Name: "class"}, Variables: []clusterv1.ClusterVariable{variable}}
	cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
	md := f.Deployment(cluster.Name, "variable", 3)
	md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers"}

	evaluator := &schedules.Evaluator{Now: time.Date(2000, 1, 1, 12, 0, 0, 0, time.UTC)}
	md.Annotations = sizing.Decide(pool.Of(md).Input(evaluator.WithVariable(nil, cluster, pool.Of(md)), evaluator.Now)).Annotations()
	return md
}

// pausedObjects returns the objects that have the paused annotation as RESOURCE/NAME.
func pausedObjects(s *plugintest.FleetServer) []string {
	var names []string
	for _, resource := range []string{"scheduledmachines", "scheduledpools", "machinedeployments", "machinepools", "clusters"} {
		for _, o := range s.Find(resource, "", "") {
			if annotations.HasPaused(o) {
				names = append(names, resource+"/"+o.GetName())
			}
		}
	}
	return names
}

func TestPauseAndUnpauseSelectSchedulesAndPoolsWithTheVariable(t *testing.T) {
	const machine, variable = "scheduledmachines/gpu", "machinedeployments/variable"
	const office, gpu, development = "scheduledpools/office", "scheduledpools/gpu", "scheduledpools/development"
	const remote = "scheduledmachines/remote"
	for args, want := range map[string][]string{
		"--all -A":                       {machine, office, gpu, development, variable, remote},
		"--all":                          {machine, office, gpu, development, variable},
		"sm --all":                       {machine},
		"-l team=a":                      {variable},
		"--all --cluster ci":             {machine, office, gpu},
		"--all --cluster classy":         {variable},
		"cluster/ci cluster/classy":      {machine, office, gpu, variable},
		"cluster -l name=classy":         {variable},
		"md/variable md/workers":         {variable, office},
		"gpu office":                     {machine, office},
		"sharedschedule/hours sp/office": {remote, office},
	} {
		t.Run(args, func(t *testing.T) {
			g := NewWithT(t)
			f := plugintest.ThreeClusters()
			addVariablePool(f).Labels["team"] = "a"
			hours := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "hours"}, Spec: environment.AlwaysOpen()}
			f.Objects = append(f.Objects, hours)
			f.Machine("other", "remote", v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Namespace: hours.Namespace, Name: hours.Name}}, true).Namespace = "team"
			server := plugintest.LogInToFleet(t, f)

			_, warnings, err := plugin.ExecuteLine(t, "pause "+args)
			wantWarnings := ""
			if slices.Contains(want, variable) {
				wantWarnings = "Warning: (default: )?md/variable: " + pausedPoolWarning + "\n"
			}
			g.Expect(warnings, err).To(MatchRegexp("^" + wantWarnings + "$"))
			g.Expect(pausedObjects(server)).To(ConsistOf(want))
			_, warnings, err = plugin.ExecuteLine(t, "unpause "+args)
			g.Expect(warnings, err).To(BeEmpty())
			g.Expect(pausedObjects(server)).To(BeEmpty())
		})
	}
}

func TestPauseChangesNothingForAWrongSelectionOrADryRun(t *testing.T) {
	g := NewWithT(t)
	server := plugintest.LogInToFleet(t, plugintest.ThreeClusters())
	for args, want := range map[string]string{
		"-A":                  "specify a schedule",
		"-l team=typo":        "is selected, so nothing was changed",
		"cluster/dev-1":       "ScheduledPool development also scales",
		"md/system":           "no ScheduledMachine or ScheduledPool applies",
		"--all --dry-run=yes": "invalid --dry-run value",
	} {
		_, _, err := plugin.ExecuteLine(t, "pause "+args)
		g.Expect(err).To(MatchError(ContainSubstring(want)), args)
	}
	g.Expect(plugin.Execute(t, "pause", "gpu", "--dry-run")).To(Equal("sm/gpu: paused (dry run)\n"))
	g.Expect(plugin.Execute(t, "pause", "gpu", "--dry-run=server")).To(Equal("sm/gpu: paused (server dry run)\n"))
	g.Expect(pausedObjects(server)).To(BeEmpty())
}

func TestPauseLeavesOutAPoolThatIsBeingDeleted(t *testing.T) {
	f, _ := plugintest.SleepingCluster()
	addVariablePool(f).DeletionTimestamp = new(metav1.Now())
	server := plugintest.LogInToFleet(t, f)
	NewWithT(t).Expect(plugin.Execute(t, "pause", "--all")).Error().NotTo(HaveOccurred())
	NewWithT(t).Expect(pausedObjects(server)).To(ConsistOf("scheduledmachines/desk", "scheduledpools/workers"))
}

func TestPauseAndUnpauseKeepThePauseOfAnotherTool(t *testing.T) {
	g := NewWithT(t)
	f, desk := plugintest.SleepingCluster()
	server := plugintest.LogInToFleet(t, f)
	pausedByHand := desk.DeepCopy()
	pausedByHand.Annotations = map[string]string{clusterv1.PausedAnnotation: "true"}
	server.PutBeforeNextWrite(pausedByHand)

	out, warnings, err := plugin.ExecuteLine(t, "pause --all")
	g.Expect(out, err).To(HavePrefix("sm/desk: " + otherPause + "\nsp/workers: paused\n"))
	g.Expect(warnings).To(HavePrefix("Warning: sm/desk: Flux ends"))
	g.Expect(plugin.Execute(t, "unpause", "--all")).To(ContainSubstring("sm/desk: " + otherPause + "\nsp/workers: ended the pause by anna since "))
	g.Expect(pausedObjects(server)).To(ConsistOf("scheduledmachines/desk"))
}

func TestPauseKeepsTheReasonOfAnEarlierPause(t *testing.T) {
	g := NewWithT(t)
	f, desk := plugintest.SleepingCluster()
	plugintest.PauseAs("ben", desk)
	server := plugintest.LogInToFleet(t, f)
	g.Expect(plugin.Execute(t, "pause", "--all", "--reason", "audit")).To(HavePrefix("sm/desk: unchanged, already paused by ben since "))
	g.Expect(plugin.Execute(t, "pause", "--all")).Error().NotTo(HaveOccurred())
	g.Expect(pause.Of(server.Find("scheduledmachines", "", "")[0])).To(And(HaveField("By", "ben"), HaveField("Reason", "suspected bug")))
	g.Expect(pause.Of(server.Find("scheduledpools", "", "")[0])).To(And(HaveField("By", "anna"), HaveField("Reason", "audit")))
}

func TestPauseContinuesAfterARejectedObjectAndThenReportsIt(t *testing.T) {
	g := NewWithT(t)
	f, _ := plugintest.SleepingCluster()
	server := plugintest.LogInToFleet(t, f)
	server.BeforeWrite = func(w http.ResponseWriter, r *http.Request) bool {
		isDenied := strings.HasSuffix(r.URL.Path, "/desk")
		if isDenied {
			plugintest.Respond(w, apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("may not patch")))
		}
		return !isDenied
	}
	_, _, err := plugin.ExecuteLine(t, "pause --all")
	g.Expect(err).To(MatchError(MatchRegexp("^sm/desk: .*may not patch$")))
	g.Expect(pausedObjects(server)).To(ConsistOf("scheduledpools/workers"))
}

func TestUnpauseFirstPrintsTheMachinesThatAreRemovedOrStarted(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	opened, closed := environment.AlwaysOpen(), environment.NeverOpen()
	f.Cluster("dev")
	f.Cluster("moving").Spec.Paused = new(true)
	twice := f.Deployment("dev", "twice", 4)
	held := f.Deployment("dev", "held", 4)
	f.Schedule(held, "by-hand", closed, 4).Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
	plugintest.PauseAs("ben",
		addMachineOf(f, f.Machine("dev", "closed", closed, true), nil), f.Machine("dev", "opened", opened, false),
		addMachineOf(f, f.Machine("dev", "running", opened, true), nil), f.Machine("moving", "moved", closed, true),
		f.Schedule(twice, "first", closed, 4), f.Schedule(twice, "second", closed, 4), f.Schedule(held, "held", closed, 4),
		f.Schedule(f.Deployment("dev", "waking", 0), "waking", opened, 2), f.Schedule(f.Deployment("dev", "awake", 2), "awake", opened, 2),
		addVariablePool(f))
	server := plugintest.LogInToFleet(t, f)
	before := pausedObjects(server)

	for _, flags := range []string{"--dry-run", "--dry-run=server", ""} {
		g.Expect(pausedObjects(server)).To(Equal(before))
		out, _, err := plugin.ExecuteLine(t, "unpause --all "+flags)
		g.Expect(out, err).To(MatchRegexp(`^Machines that the schedules will remove: 8. Machines that they will start: 3.
  ScheduledMachine closed of Cluster dev loses its Machine, .*
  ScheduledMachine opened of Cluster dev gets a Machine: .*
  ScheduledMachine moved of Cluster moving stays as it is: Cluster moving is paused
  MachineDeployment variable of Cluster classy changes from 3 to 0
  MachineDeployment twice of Cluster dev changes from 4 to 0.*
  MachineDeployment held of Cluster dev stays at 4: ScheduledPool by-hand is paused by the annotation .*
  MachineDeployment waking of Cluster dev changes from 0 to 2
sm/closed: ended the pause by ben since .* \(suspected bug\)`))
	}
	g.Expect(pausedObjects(server)).To(ConsistOf("scheduledpools/by-hand"))
}

// addMachineOf adds the Machine of a ScheduledMachine.
func addMachineOf(f *fleetfixture.Fleet, sm *v1alpha1.ScheduledMachine, stored map[string]string) *v1alpha1.ScheduledMachine {
	owner := metav1.NewControllerRef(sm, v1alpha1.GroupVersion.WithKind("ScheduledMachine"))
	f.Objects = append(f.Objects, &clusterv1.Machine{
		ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name, Annotations: stored, OwnerReferences: []metav1.OwnerReference{*owner}},
	})
	return sm
}

func TestUnpauseCountsMachinesThatWereCreatedOrDeletedAfterTheLastStatus(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Cluster("dev")
	plugintest.PauseAs("ben", addMachineOf(f, f.Machine("dev", "created", environment.NeverOpen(), false), nil), f.Machine("dev", "deleted", environment.AlwaysOpen(), true))
	plugintest.LogInToFleet(t, f)

	NewWithT(t).Expect(plugin.Execute(t, "unpause", "--all", "--dry-run")).To(HavePrefix("Machines that the schedules will remove: 1. Machines that they will start: 1."))
}

func TestUnpauseListsTheMachinesWhoseDrainHasTimedOut(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	md := f.Deployment(f.Cluster("dev").Name, "workers", 0)
	plugintest.PauseAs("ben", f.Schedule(md, "workers", environment.NeverOpen(), 2))
	for name, age := range map[string]time.Duration{"overdue": 2 * time.Hour, "draining": time.Minute} {
		began := metav1.NewTime(f.Now.Add(-age))
		m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{
			Namespace: md.Namespace, Name: name, DeletionTimestamp: &began, Finalizers: []string{clusterv1.MachineFinalizer},
			Labels: map[string]string{clusterv1.ClusterNameLabel: "dev", clusterv1.MachineDeploymentNameLabel: md.Name},
		}}
		m.Spec.ClusterName = "dev"
		m.Status.Deletion = &clusterv1.MachineDeletionStatus{NodeDrainStartTime: began}
		m.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineDeletingCondition, Reason: clusterv1.MachineDeletingDrainingNodeReason}}
		limit := &shutdown.DrainLimit{Timeout: metav1.Duration{Duration: time.Hour}}
		shutdown.PoolRecord{Stage: shutdown.Removing, DrainLimit: limit}.SetOn(&m.ObjectMeta)
		f.Objects = append(f.Objects, m)
	}
	plugintest.LogInToFleet(t, f)

	NewWithT(t).Expect(plugin.Execute(t, "unpause", "--all", "--dry-run")).To(And(
		HavePrefix("Machines that the schedules will remove: 1. "),
		ContainSubstring("MachineDeployment workers of Cluster dev loses Machine overdue: its drain has timed out")))
}

func TestUnpauseListsAScheduledMachineWhoseDrainHasTimedOut(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Cluster("dev")
	f.Cluster("moving").Spec.Paused = new(true)
	began := metav1.NewTime(f.Now.Add(-2 * time.Hour))
	for _, row := range []struct{ cluster, name, timeout string }{
		{"dev", "overdue", "1h"}, {"dev", "extended", "3h"}, {"dev", "unlimited", ""}, {"moving", "moved", "1h"}, {"dev", "overridden", ""},
	} {
		sm := addMachineOf(f, f.Machine(row.cluster, row.name, environment.NeverOpen(), true), nil)
		sm.Spec.NodeDrainTimeout = row.timeout
		plugintest.PauseAs("ben", sm)

		m := f.Objects[len(f.Objects)-1].(*clusterv1.Machine)
		m.DeletionTimestamp = &began
		m.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(3600))
		m.Status.Deletion = &clusterv1.MachineDeletionStatus{NodeDrainStartTime: began}
		m.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineDeletingCondition, Reason: clusterv1.MachineDeletingDrainingNodeReason}}

		if row.name == "overridden" {
			stop := environment.Override(sm, v1alpha1.OverrideStopped, f.Now.Add(time.Hour))
			stop.Spec.NodeDrainTimeout = "1m"
			f.Objects = append(f.Objects, stop)
		}
	}
	plugintest.LogInToFleet(t, f)

	NewWithT(t).Expect(plugin.Execute(t, "unpause", "--all", "--dry-run")).To(And(
		HavePrefix("Machines that the schedules will remove: 2. "),
		ContainSubstring("ScheduledMachine overridden of Cluster dev loses its Machine: its drain has timed out"),
		ContainSubstring("ScheduledMachine overdue of Cluster dev loses its Machine: its drain has timed out")))
}

func TestUnpauseCountsTheMachinesThatTheManagerWasDraining(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	drain := shutdown.Drain{Started: f.Now.Add(-2 * time.Hour)}
	md := f.Deployment(f.Cluster("dev").Name, "workers", 1)
	sp := f.Schedule(md, "workers", environment.NeverOpen(), 1)
	sp.Spec.NodeDrainTimeout = "1h"

	member := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{
		Namespace: md.Namespace, Name: "member", Labels: map[string]string{clusterv1.ClusterNameLabel: "dev", clusterv1.MachineDeploymentNameLabel: md.Name},
	}}
	member.Spec.ClusterName = "dev"
	shutdown.PoolRecord{Stage: shutdown.Draining, DrainLimit: &shutdown.DrainLimit{Timeout: metav1.Duration{Duration: time.Hour}}}.SetOn(&member.ObjectMeta)
	drain.SetOn(&member.ObjectMeta)
	f.Objects = append(f.Objects, member)

	var stored metav1.ObjectMeta
	drain.SetOn(&stored)
	sm := addMachineOf(f, f.Machine("dev", "desk", environment.NeverOpen(), true), stored.Annotations)
	sm.Spec.NodeDrainTimeout = "1h"
	plugintest.PauseAs("ben", sm, sp)
	plugintest.LogInToFleet(t, f)

	NewWithT(t).Expect(plugin.Execute(t, "unpause", "--all", "--dry-run")).To(And(
		HavePrefix("Machines that the schedules will remove: 2. "),
		ContainSubstring("ScheduledMachine desk of Cluster dev loses its Machine"),
		ContainSubstring("MachineDeployment workers of Cluster dev changes from 1 to 0")))
}

func TestUnpausePromisesAGracePeriodOnlyIfItStartsAgain(t *testing.T) {
	const since = "2001-01-01T18:00:00Z"
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Cluster("dev")
	for name, stored := range map[string]map[string]string{"held": nil, "killed": nil, "frozen": {v1alpha1.ShutdownSinceAnnotation: since}} {
		sm := addMachineOf(f, f.Machine("dev", name, environment.NeverOpen(), true), stored)
		sm.Spec.GracefulShutdownTimeout = "20m"
		sm.Spec.KillSwitch = name == "killed"
		plugintest.PauseAs("ben", sm)
	}
	for name, stored := range map[string]string{"held": "3", "frozen": "3 since " + since} {
		md := f.Deployment("dev", name, 3)
		md.Annotations = map[string]string{sizing.GracePeriodAnnotation: stored}
		sp := f.Schedule(md, name, environment.NeverOpen(), 3)
		sp.Spec.GracefulShutdownTimeout = "20m"
		plugintest.PauseAs("ben", sp)
	}
	plugintest.LogInToFleet(t, f)

	NewWithT(t).Expect(plugin.Execute(t, "unpause", "--all")).To(And(
		ContainSubstring("held of Cluster dev loses its Machine, with a grace period of 20m0s: "),
		ContainSubstring("killed of Cluster dev loses its Machine, without a grace period: "),
		ContainSubstring("frozen of Cluster dev loses its Machine"+uncancelledGracePeriod),
		ContainSubstring("held of Cluster dev changes from 3 to 0, with a grace period of 20m0s\n"),
		ContainSubstring("frozen of Cluster dev changes from 3 to 0, with a grace period of 20m0s"+uncancelledGracePeriod)))
}

func TestUnpauseWarnsAndContinuesIfTheForecastIsForbidden(t *testing.T) {
	for _, resource := range []string{"scheduleoverrides", "clusters", "machinedeployments"} {
		t.Run(resource, func(t *testing.T) {
			g := NewWithT(t)
			f, _ := plugintest.SleepingCluster()
			server := plugintest.LogInToFleet(t, f)
			server.Unreadable = resource
			g.Expect(plugin.Execute(t, "pause", "sm/desk", "sp/workers")).To(HavePrefix("sm/desk: paused\nsp/workers: paused\n"))

			out, warnings, err := plugin.ExecuteLine(t, "unpause sm/desk sp/workers")
			g.Expect(out, err).To(HavePrefix("sm/desk: ended the pause"))
			g.Expect(warnings).To(HavePrefix("Warning: the effect on the Machines cannot be shown: "))
			g.Expect(pausedObjects(server)).To(BeEmpty())
		})
	}
}

func TestUnpauseFindsAPausedPoolThatHasGainedAScheduledPool(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	md := addVariablePool(f)
	plugintest.PauseAs("anna", md)
	f.Schedule(md, "new", environment.AlwaysOpen(), 5)
	server := plugintest.LogInToFleet(t, f)
	g.Expect(plugin.Execute(t, "unpause", "cluster/classy")).To(ContainSubstring("changes from 3 to 5"))
	g.Expect(pausedObjects(server)).To(BeEmpty())
}
