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
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewStartCommand, NewStopCommand, NewResumeCommand) })

func pluginWithClock(now clock.WithTicker) plugintest.Plugin {
	return func() *cobra.Command {
		return cli.NewRoot(func(f cli.Factory) *cobra.Command {
			f.Clock = now
			return NewStopCommand(f)
		})
	}
}

func TestOverrideCommandsDecideAgainIfAnotherUserWritesFirst(t *testing.T) {
	for _, hasOverride := range []bool{false, true} {
		g := NewWithT(t)
		f, desk := plugintest.SleepingCluster()
		desk.Spec.Schedule = fleetfixture.Weekdays("09:00", "18:00")
		if hasOverride {
			f.Start(desk, -time.Hour)
		}
		inThreeWeeks := f.Now.Add(21 * 24 * time.Hour)

		server := plugintest.LogInToFleet(t, f)
		stop := environment.Override(desk, v1alpha1.OverrideStopped, inThreeWeeks)
		server.PutBeforeNextWrite(stop)
		g.Expect(plugin.Execute(t, "stop", "desk")).To(HavePrefix("desk: unchanged, already off"))
		g.Expect(server.Find("scheduleoverrides", "", "")).To(ConsistOf(stop))

		plugintest.LogInToFleet(t, f).PutBeforeNextWrite(environment.Override(desk, v1alpha1.OverrideStarted, inThreeWeeks))
		g.Expect(plugin.Execute(t, "start", "desk", "--for", "1h")).To(ContainSubstring("this replaces a longer override"))

		plugintest.LogInToFleet(t, f).PutBeforeNextWrite(environment.Override(desk, v1alpha1.OverrideReclaimed, time.Time{}))
		_, err := plugin.Execute(t, "start", "desk", "--for", "1h")
		g.Expect(err).To(MatchError(ContainSubstring("the host was reclaimed")))
	}
}

func TestStartTakesOverTheOverrideOfADeletedScheduledMachine(t *testing.T) {
	f, desk := plugintest.SleepingCluster()
	desk.UID = "new"
	f.Start(desk, time.Hour).OwnerReferences = []metav1.OwnerReference{
		{APIVersion: v1alpha1.GroupVersion.String(), Kind: "ScheduledMachine", Name: desk.Name, UID: "deleted"},
	}
	plugintest.LogInToFleet(t, f)
	out, _, err := plugin.ExecuteLine(t, "start desk --for 2h -o jsonpath={..ownerReferences[*].uid}")
	NewWithT(t).Expect(out, err).To(Equal("new"))
}

func TestStopGivesAllObjectsTheSameEndIfThatTimePassesMeanwhile(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Date(2027, time.January, 5, 9, 13, 41, 0, time.UTC)}
	f.Cluster("dev")
	for _, name := range []string{"a", "b", "c"} {
		f.Machine("dev", name, environment.AlwaysOpen(), true)
	}

	now := clocktesting.NewFakeClock(f.Now)
	plugintest.LogInToFleet(t, f).BeforeWrite = func(http.ResponseWriter, *http.Request) bool {
		now.Step(time.Minute)
		return true
	}

	out, _, err := pluginWithClock(now).ExecuteLine(t, "stop --all --until 09:14 -o jsonpath={.items[*].spec.until}")
	NewWithT(t).Expect(strings.Fields(out), err).To(And(HaveLen(3), HaveEach("2027-01-05T09:14:00Z")))
}

// followSharedSchedule returns the ScheduledMachine desk, and the SharedSchedule nights that it follows.
func followSharedSchedule() (*fleetfixture.Fleet, *v1alpha1.SharedSchedule) {
	f, desk := plugintest.SleepingCluster()
	nights := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: desk.Namespace, Name: "nights"}, Spec: fleetfixture.Weekdays("20:00", "06:00")}
	desk.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: nights.Name}}
	f.Objects = append(f.Objects, nights)
	return f, nights
}

func TestResumeKnowsItsOwnEarlierChangeOnlyIfThatSucceeded(t *testing.T) {
	g := NewWithT(t)
	f, nights := followSharedSchedule()
	f.Start(nights, time.Hour)

	plugintest.LogInToFleet(t, f)
	g.Expect(plugin.Execute(t, "resume", "sharedschedule/nights", "sm/desk")).To(ContainSubstring("sm/desk: following the schedule"))

	plugintest.LogInToFleet(t, f).BeforeWrite = func(w http.ResponseWriter, _ *http.Request) bool {
		plugintest.Respond(w, apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("may not delete")))
		return false
	}
	out, err := plugin.Execute(t, "resume", "sharedschedule/nights", "sm/desk")
	g.Expect(err).To(MatchError(ContainSubstring("may not delete")))
	g.Expect(out).To(ContainSubstring("sm/desk: the referenced SharedSchedule still has an override"))
}

func TestResumeNeverLetsAnObjectFollowTheOverrideThatItAlsoRemoves(t *testing.T) {
	g := NewWithT(t)
	f, nights := followSharedSchedule()
	f.Start(nights, time.Hour)
	server := plugintest.LogInToFleet(t, f)
	g.Expect(plugin.Execute(t, "stop", "desk", "--for", "2h")).Error().NotTo(HaveOccurred())

	written := make(chan string, 2)
	server.BeforeWrite = func(_ http.ResponseWriter, r *http.Request) bool {
		written <- r.URL.Path
		return true
	}
	out, err := plugin.Execute(t, "resume", "sm/desk", "sharedschedule/nights")
	g.Expect(out, err).To(And(ContainSubstring("sm/desk: following the schedule"), Not(ContainSubstring("override"))))
	g.Expect(written).To(Receive(ContainSubstring("/nights")))
	g.Expect(written).To(Receive(ContainSubstring("/desk")))
}

func TestResumeKeepsTheOverrideOfAnObjectIfThatOfItsSharedScheduleStays(t *testing.T) {
	g := NewWithT(t)
	f, nights := followSharedSchedule()
	f.Start(nights, time.Hour)
	server := plugintest.LogInToFleet(t, f)
	g.Expect(plugin.Execute(t, "stop", "desk", "--for", "2h")).Error().NotTo(HaveOccurred())

	server.BeforeWrite = func(w http.ResponseWriter, r *http.Request) bool {
		isShared := strings.Contains(r.URL.Path, "/nights")
		if isShared {
			plugintest.Respond(w, apierrors.NewInternalError(errors.New("etcdserver: request timed out")))
		}
		return !isShared
	}
	_, err := plugin.Execute(t, "resume", "sm/desk", "sharedschedule/nights")
	g.Expect(err).To(MatchError(ContainSubstring("sm/desk: its override was kept, because the change of SharedSchedule nights has failed")))
	g.Expect(server.Find("scheduleoverrides", "", "")).To(HaveLen(2))

	out, err := plugin.Execute(t, "stop", "sm/desk", "sharedschedule/nights", "--for", "3h")
	g.Expect(err).To(HaveOccurred())
	g.Expect(out).To(HavePrefix("sm/desk: off until "), "a new override does not depend on the SharedSchedule")
}

func TestStopDoesNotPresentItsChangeOfASharedScheduleAsAnEarlierState(t *testing.T) {
	for _, line := range []string{"stop sm/desk sharedschedule/nights", "stop sm/desk sharedschedule/nights --for 1h"} {
		f, _ := followSharedSchedule()
		plugintest.LogInToFleet(t, f)
		out, _, err := plugin.ExecuteLine(t, line)
		NewWithT(t).Expect(out, err).To(And(ContainSubstring("sm/desk: off until "), Not(ContainSubstring("Previously"))), line)
	}
}

func TestStopReportsAndAwaitsAnObjectOnceIfItsSharedScheduleIsAlsoNamed(t *testing.T) {
	for _, names := range []string{"sm/desk sharedschedule/nights", "sharedschedule/nights sm/desk"} {
		g := NewWithT(t)
		f, _ := followSharedSchedule()
		plugintest.LogInToFleet(t, f)
		out, warnings, err := plugin.ExecuteLine(t, "stop --for 1h --wait "+names)
		g.Expect(warnings, err).To(BeEmpty())
		g.Expect(out).NotTo(ContainSubstring("ScheduledMachine desk is"))
		g.Expect(strings.Count(out, "has no Machine")).To(Equal(1), out)
	}
}

func TestStopChangesAnObjectOnceIfItIsNamedWithAndWithoutItsType(t *testing.T) {
	g := NewWithT(t)
	f, desk := plugintest.SleepingCluster()
	plugintest.LogInToFleet(t, f)
	out, err := plugin.Execute(t, "stop", desk.Name, "sm/"+desk.Name, "--for", "1h")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(strings.Count(out, "sm/"+desk.Name+": ")).To(Equal(1), out)
}

func TestResumeKeepsAReclaimThatFollowsItsRead(t *testing.T) {
	f, desk := plugintest.SleepingCluster()
	f.Start(desk, time.Hour)
	server := plugintest.LogInToFleet(t, f)
	reclaim := environment.Override(desk, v1alpha1.OverrideReclaimed, time.Time{})
	server.PutBeforeNextWrite(reclaim)

	NewWithT(t).Expect(plugin.Execute(t, "resume", "desk")).Error().To(MatchError(ContainSubstring("just set it to Reclaimed")))
	NewWithT(t).Expect(server.Find("scheduleoverrides", "", "")).To(ConsistOf(reclaim))
}

func TestStopAndResumePrintTheRemovedOverrideAndThenAnEmptyList(t *testing.T) {
	for _, command := range []string{"stop", "resume"} {
		g := NewWithT(t)
		f := &fleetfixture.Fleet{Now: time.Now()}
		f.Start(f.Machine(f.Cluster("dev").Name, "desk", v1alpha1.Schedule{OnDemand: true}, false), time.Hour)
		plugintest.LogInToFleet(t, f)

		line := command + " desk -o jsonpath={.kind},{.items},{.metadata.deletionTimestamp}"
		out, _, err := plugin.ExecuteLine(t, line)
		g.Expect(out, err).To(MatchRegexp(`^ScheduleOverride,,\d+`), command)
		out, _, err = plugin.ExecuteLine(t, line)
		g.Expect(out, err).To(Equal("List,[],"), command)
	}
}
