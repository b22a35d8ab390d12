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

package status

import (
	"strings"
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

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewCommand) })

func TestStatusFailsForANameWithoutARow(t *testing.T) {
	plugintest.LogInToFleet(t, plugintest.ThreeClusters())
	out, _, err := plugin.ExecuteLine(t, "status md/workers md/other")
	NewWithT(t).Expect(err).To(MatchError(HavePrefix("nothing found for md/other ")))
	NewWithT(t).Expect(out).To(ContainSubstring("md/workers"))
}

func TestStatusIsNotHealthyIfASelectionMatchesNothing(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Machine(f.Cluster("dev").Name, "batch", environment.AlwaysOpen(), true)
	f.Deployment(f.Cluster("unscheduled").Name, "workers", 3)
	plugintest.LogInToFleet(t, f)

	for args, want := range map[string]string{
		"dev":                   "true",
		"--cluster unscheduled": "true",
		"typo":                  "false",
		"cluster/typo":          "false",
		"--cluster typo":        "false",
		"dev typo":              "false",
		"-l env=typo":           "false",
		"-n typo":               "false",
	} {
		out, _, _ := plugin.ExecuteLine(t, "status -o jsonpath={.healthy} "+args) // Only a name without a row is an error.
		NewWithT(t).Expect(out).To(Equal(want), args)
	}
}

func TestStatusCountsAndListsThePoolsWithoutASchedule(t *testing.T) {
	plugintest.LogInToPartlyScheduledFleet(t)
	const count = `3 pools with 5 Machines have no schedule: 840 machine-hours in 7 days\.`
	for args, want := range map[string]string{
		"-A":                   `saved compared with always on.*\n` + count + ` For a list, add -o wide.\n$`,
		"-A -o wide":           `(?s)MACHINES\nteam-a +one +md/workers +3\nteam-a +one +md/system +1\nteam-b +one +md/workers +1\n\n.*` + count + `\n$`,
		"-A -o html":           count,
		"-A -l env=dev":        `^2 pools with 4 Machines have no schedule`,
		"-n team-b md/workers": `^CLUSTER +POOL WITHOUT A SCHEDULE +MACHINES\none +md/workers +1\n\n1 pool with 1 Machine has no schedule: 168 machine-hours in 7 days.\n$`,
		"-A -o jsonpath={.totals.unscheduledMachines},{.items[*].name},{.unscheduledPools[*].name}": `^5,scheduled,workers system workers$`,
	} {
		NewWithT(t).Expect(plugin.Execute(t, strings.Fields("status "+args)...)).To(MatchRegexp(want), args)
	}
}

func TestStatusExplainsWhyANamedControlPlaneIsNotScheduled(t *testing.T) {
	plugintest.LogInToPartlyScheduledFleet(t)
	g := NewWithT(t)
	g.Expect(plugin.Execute(t, "status", "-n", "team-b", "md/etcd")).To(Equal(
		"MachineDeployment etcd is not scheduled, because the label cluster.x-k8s.io/control-plane of its Machine template marks a control plane.\n"))
	g.Expect(plugin.Execute(t, "status", "-n", "team-b")).NotTo(ContainSubstring("etcd"))
}

func TestStatusKeepsItsExitCodeForPoolsWithoutASchedule(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Machine(f.Cluster("dev").Name, "batch", environment.AlwaysOpen(), true)
	f.Deployment("dev", "workers", 3)
	plugintest.LogInToFleet(t, f)
	g.Expect(plugin.Execute(t, "status", "--exit-code")).To(ContainSubstring("1 pool with 3 Machines has no schedule"))
	for _, names := range []string{"md/workers", "md/workers sm/batch"} {
		_, err := plugin.Execute(t, strings.Fields("status --exit-code "+names)...)
		g.Expect(err).To(MatchError(cli.ErrUnhealthy), names)
	}
}

func TestStatusFailsForAWarningOnlyOnRequest(t *testing.T) {
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Machine(f.Cluster("dev").Name, "good", environment.NeverOpen(), false)
	failed := f.Machine("dev", "failed", environment.NeverOpen(), false)
	failed.Status.LastFailedWindow = &v1alpha1.FailedWindow{Time: metav1.NewTime(f.Now), Reason: v1alpha1.NodeMissingReason, Message: "no route to host"}
	plugintest.LogInToFleet(t, f)

	for args, want := range map[string]OmegaMatcher{
		"--exit-code":              Succeed(),
		"--exit-code=Warning":      MatchError(cli.ErrUnhealthy),
		"--exit-code=Warning good": Succeed(),
		"--exit-code Warning":      MatchError(HaveSuffix("write --exit-code=Warning")),
		"-A --exit-code Warning":   MatchError(HaveSuffix("write --exit-code=Warning")),
		"--exit-code=Warn":         MatchError(ContainSubstring("use Problem or Warning")),
	} {
		_, _, err := plugin.ExecuteLine(t, "status "+args)
		NewWithT(t).Expect(err).To(want, args)
	}
}
