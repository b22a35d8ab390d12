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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewStartCommand, NewStopCommand, NewResumeCommand) })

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
