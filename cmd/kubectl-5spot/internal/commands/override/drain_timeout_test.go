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

package override

import (
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestStopWithADrainTimeoutEndsAfterOneClosing(t *testing.T) {
	const started, stopped = v1alpha1.OverrideStarted, v1alpha1.OverrideStopped
	noon, evening, inTwoWeeks := monday(12, 0), monday(20, 0), monday(14*24, 0)
	always := withSchedule(v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"0-23"}})
	disabled := withSchedule(v1alpha1.Schedule{Enabled: new(false)})
	terminating := func(o *inputs.Objects) { o.ScheduledMachine.DeletionTimestamp = new(metav1.Now()) }
	inherited := func(o *inputs.Objects) { o.Override, o.SharedOverride = nil, o.Override }
	slowVolumes := func(o *inputs.Objects) { o.ScheduledMachine.Spec.NodeVolumeDetachTimeout = "3h" }
	deleting := func(o *inputs.Objects) {
		o.ScheduledMachine.Status.Conditions = []metav1.Condition{{Type: v1alpha1.MachineReadyCondition, Reason: v1alpha1.MachineDeletingReason}}
	}
	blocked := func(o *inputs.Objects) {
		o.ScheduledMachine.Status.Outcome = &v1alpha1.Outcome{UnwantedHosts: &v1alpha1.Deviation{Count: 1}}
		o.ScheduledMachine.Status.Conditions = []metav1.Condition{{
			Type: v1alpha1.MachineReadyCondition, Reason: v1alpha1.WaitingForShutdownGraceReason, Message: "The drain has no time limit",
		}}
	}
	const noDrain = `error: no drain is running or due.*add --until or --for`
	office := func(edits ...editObjects) overrideTarget { return officeTarget(append(edits, withMachine)...) }
	booked := func(from, until time.Time) overrideTarget {
		target := office()
		target.booked = []*v1alpha1.Booking{environment.Booking("c", "late", from, until)}
		return target
	}

	for _, row := range []struct {
		name   string
		target overrideTarget
		now    time.Time
		want   string // A regular expression for the start of the result.
	}{
		{"a closed window", office(), evening, `Stopped until Dec 21 22:01\nlimited the drain. The schedule is off until Tue 2026-12-22 09:00 UTC.*does not cancel the next window`},
		{"a blocked drain", office(blocked), evening, `Stopped until Dec 21 22:01\n.*The Node is being drained`},
		{"a later Booking", booked(monday(21, 0), monday(24, 0)), evening, `Stopped until Dec 21 21:00\n`},
		{"a running Booking", booked(noon, monday(23, 30)), evening, noDrain},
		{"a start outside the window", office(withOverride(started, monday(22, 0))), evening, noDrain},
		{"on demand", office(withSchedule(v1alpha1.Schedule{OnDemand: true})), noon, `Stopped until Dec 21 14:01\n`},
		{"an open window", office(), noon, noDrain},
		{"a host that is already gone", officeTarget(), evening, noDrain},
		{"a window that never closes", office(always), noon, noDrain},
		{"a replacement", office(deleting), noon, `Stopped until Dec 21 14:01\n.*until the drain has ended`},
		{"a replacement in a window that never closes", office(always, deleting), noon, `Stopped until Dec 21 14:01\n`},
		{"killSwitch", office(withKillSwitch, deleting), noon, `Stopped until Dec 21 13:01\nlimited the drain. The schedule is off while spec.killSwitch is true`},
		{"a long wait for volumes", office(withKillSwitch, slowVolumes), noon, `Stopped until Dec 21 16:01\n`},
		{"a terminating object", office(terminating, deleting), noon, `Stopped until Dec 21 13:01\nlimited the drain. The schedule is off while the ScheduledMachine is being deleted`},
		{"a deletion under a disabled schedule", office(disabled, deleting), noon, `Stopped until Dec 21 14:01\n`},
		{"a disabled schedule that keeps its Machine", office(disabled), noon, `error: the override would have no effect`},
		{"an earlier stop", office(withOverride(stopped, inTwoWeeks)), noon, `Stopped until Jan 4 00:00\n`},
		{"an earlier stop that ends too soon", office(withOverride(stopped, noon.Add(time.Second))), noon, `Stopped until Dec 21 12:00\n.*Warning: the override expires`},
		{"a stop of the SharedSchedule", office(withSharedSchedule, withOverride(stopped, inTwoWeeks), inherited), noon, `Stopped until Dec 21 14:01\nlimited the drain. The schedule is off until Mon 2027-01-04`},
		{"a reclaim", office(withOverride(v1alpha1.OverrideReclaimed, time.Time{})), noon, `error: .* set spec.nodeDrainTimeout instead`},
	} {
		t.Run(row.name, func(t *testing.T) {
			row.target.isBeingStopped = true
			stop := &overrideOptions{state: stopped, drainTimeout: time.Minute}
			NewWithT(t).Expect(decided(stop.decide, row.target, row.now)).To(MatchRegexp("(?s)^" + row.want))
		})
	}
}

func TestDrainTimeoutIsStoredInTheFormatOfTheCRD(t *testing.T) {
	g, o := NewWithT(t), &overrideOptions{}
	for text, want := range map[string]string{"1s": "1s", "10s": "10s", "600s": "10m", "1.5h": "1h30m", "1h10s": "1h0m10s", "24h": "24h"} {
		g.Expect(o.setDrainTimeout(text)).To(Succeed())
		g.Expect(o.overrideUntil(time.Time{}).Spec.NodeDrainTimeout).To(Equal(want))
	}
	for _, text := range []string{"", "0s", "-1m", "999ms", "1.5s", "24h1s", "5"} {
		g.Expect(o.setDrainTimeout(text)).To(MatchError(ContainSubstring("from 1s to 24h")), text)
	}
}

// remedy returns the arguments of the command in the status of a blocked drain.
func remedy(kind string, o metav1.Object) string {
	return strings.TrimPrefix(strings.Split(shutdown.DrainRemedy(kind, o), "`")[1], "kubectl 5spot ")
}

func TestStopGoesOnIfThePodsCannotBeNamed(t *testing.T) {
	g := NewWithT(t)
	f, desk := plugintest.SleepingCluster()
	desk.Status.MachineRef = &v1alpha1.ObjectReference{Name: desk.Name}
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: desk.Namespace, Name: desk.Name}, Spec: clusterv1.MachineSpec{ClusterName: "dev"}}
	machine.Labels = map[string]string{v1alpha1.ScheduledMachineLabel: desk.Name} // A foreground deletion has removed its owner.
	f.Objects = append(f.Objects, machine)
	server := plugintest.LogInToFleet(t, f)

	for _, flags := range []string{" --dry-run", ""} {
		g.Expect(server.Find("scheduleoverrides", "", "")).To(BeEmpty())
		out, _, err := plugin.ExecuteLine(t, remedy("ScheduledMachine", desk)+flags)
		g.Expect(out, err).To(MatchRegexp(`Each drain ends 1m after its start.*\n  The Pods on Machine desk cannot be named: .*dev-kubeconfig`))
		t.Log(out)
	}
	g.Expect(server.Find("scheduleoverrides", "", "")).To(ConsistOf(And(HaveField("Spec.NodeDrainTimeout", "1m"), HaveField("Spec.EndsWithDrain", true))))
}

func TestDescribeDrainNamesEachPod(t *testing.T) {
	d := live.Drain{Machine: &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "a"}}, IsCandidate: true, Pods: []string{"jobs/render", "jobs/web"}}
	NewWithT(t).Expect(describeDrain(d)).To(Equal("Pods at risk on Machine a, if the pool removes it: jobs/render, jobs/web"))
}

func TestStopFailsIfTheCRDWouldDropTheDrainTimeout(t *testing.T) {
	f, desk := plugintest.SleepingCluster()
	desk.Status.MachineRef = &v1alpha1.ObjectReference{Name: desk.Name}
	plugintest.LogInToFleet(t, f).BeforeWrite = func(w http.ResponseWriter, r *http.Request) bool {
		isStrict := r.URL.Query().Get("fieldValidation") == metav1.FieldValidationStrict
		if isStrict {
			plugintest.Respond(w, apierrors.NewBadRequest(`strict decoding error: unknown field "spec.nodeDrainTimeout"`))
		}
		return !isStrict
	}
	_, _, err := plugin.ExecuteLine(t, remedy("ScheduledMachine", desk))
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("does not support --drain-timeout, so nothing was changed")))
}

func TestStopWaitsUntilATerminatingScheduledMachineIsGone(t *testing.T) {
	f, desk := plugintest.SleepingCluster()
	desk.DeletionTimestamp = new(metav1.Now())
	server := plugintest.LogInToFleet(t, f)
	server.BeforeRead = func(w http.ResponseWriter, r *http.Request) bool {
		isGone := strings.HasSuffix(r.URL.Path, "/scheduledmachines/desk") && len(server.Find("scheduleoverrides", "", "")) > 0
		if isGone {
			plugintest.Respond(w, apierrors.NewNotFound(schema.GroupResource{}, desk.Name))
		}
		return !isGone
	}
	desk.Status.MachineRef = &v1alpha1.ObjectReference{Name: desk.Name}

	out, _, err := plugin.ExecuteLine(t, remedy("ScheduledMachine", desk)+" --wait --timeout 5s")
	NewWithT(t).Expect(out, err).To(And(ContainSubstring("without a grace period"), HaveSuffix("ScheduledMachine default/desk has no Machine\n")))
}

func TestStopWithADrainTimeoutDoesNotShrinkADrainingPoolFurther(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	md := f.Deployment(f.Cluster("dev").Name, "workers", 3)
	base := f.Schedule(md, "base", environment.AlwaysOpen(), 1)
	peak := f.Schedule(md, "peak", environment.Window(f.Now.Add(-2*time.Hour), f.Now.Add(-time.Hour)), 3)
	for _, ago := range []time.Duration{90 * time.Minute, 50 * time.Minute, time.Minute} {
		now := f.Now.Add(-ago)
		sources, err := (&schedules.Evaluator{Reader: f.Client(), Now: now}).Sources(t.Context(), pool.Of(md))
		g.Expect(err).NotTo(HaveOccurred())
		in := pool.Of(md).Input(sources, now)
		in.ManagerDrains = true
		md.Annotations = sizing.Decide(in).Annotations()
	}
	for name, stage := range map[string]string{"drained": "Draining", "stays": "Counting"} {
		f.Objects = append(f.Objects, &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{
			Namespace: md.Namespace, Name: name, Labels: map[string]string{clusterv1.MachineDeploymentNameLabel: md.Name},
			Annotations: map[string]string{"5spot.finos.org/pool-shutdown": `{"stage": "` + stage + `"}`},
		}})
	}
	server := plugintest.LogInToFleet(t, f)

	_, _, err := plugin.ExecuteLine(t, remedy("ScheduledPool", base))
	g.Expect(err).To(MatchError(ContainSubstring("To end only their drain, run this command for scheduledpool/peak")))
	g.Expect(server.Find("scheduleoverrides", "", "")).To(BeEmpty())

	out, warnings, err := plugin.ExecuteLine(t, remedy("ScheduledPool", peak))
	t.Log(out, warnings)
	g.Expect(out, err).To(And(ContainSubstring("changes from 3 to 1"), ContainSubstring("Machine drained"), Not(ContainSubstring("Machine stays"))))
}
