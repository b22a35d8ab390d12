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
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestStartAndStopSelectTheSchedulesOfAClusterOrPool(t *testing.T) {
	plugintest.LogInToFleet(t, plugintest.ThreeClusters())
	const sm, sp = v1alpha1.ScheduledMachineOverrideSuffix, v1alpha1.ScheduledPoolOverrideSuffix
	for args, want := range map[string][]string{
		"md/workers":                   {"office" + sp},
		"mp/spot":                      {"gpu" + sp},
		"cluster/ci":                   {"gpu" + sm, "office" + sp, "gpu" + sp},
		"sp --all --cluster ci":        {"office" + sp, "gpu" + sp},
		"md --all":                     {"office" + sp, "development" + sp},
		"cluster/dev-1 md/dev-2-md":    {"development" + sp},
		"cluster/dev-1 sp/development": {"development" + sp},
		"office":                       {"office" + sp},
		"gpu":                          {"gpu" + sm},
		"--all":                        {"gpu" + sm},
	} {
		for _, command := range []string{"start ", "stop "} {
			t.Run(command+args, func(t *testing.T) {
				out, _, err := plugin.ExecuteLine(t, command+args+" --for 1h --dry-run -o name")
				names := strings.Fields(strings.ReplaceAll(out, "scheduleoverride.5spot.finos.org/", ""))
				NewWithT(t).Expect(names, err).To(Equal(want))
			})
		}
	}
}

func TestOverrideCommandsChangeNothingIfAGroupCannotBeSelectedExactly(t *testing.T) {
	plugintest.LogInToFleet(t, plugintest.ThreeClusters())
	const shared = "ScheduledPool development also scales MachineDeployment dev-2-md of Cluster dev-2: .* specify sp/development"
	for line, want := range map[string]string{
		"start cluster/dev-1 --for 1h":  shared + ".*`kubectl 5spot book dev-1 ",
		"stop md/workers md/dev-1-md":   shared + "$",
		"stop sp --all --cluster dev-1": shared + "$",
		"resume cluster/dev-1":          shared + "$",
		"stop md/system":                "^no ScheduledMachine or ScheduledPool applies to MachineDeployment system ",
		"stop cluster/other":            "^no ScheduledMachine or ScheduledPool applies to Cluster other ",
		"stop md/other":                 "^there is no MachineDeployment other ",
		"stop sm/office":                "^there is no ScheduledMachine office ",
		"stop --all --cluster other":    "belongs to Cluster other",
		"stop office --cluster ci":      "specify cluster/ci instead",
	} {
		t.Run(line, func(t *testing.T) {
			g := NewWithT(t)
			out, _, err := plugin.ExecuteLine(t, line+" --dry-run")
			g.Expect(err).To(MatchError(MatchRegexp(want)))
			g.Expect(out).To(BeEmpty())
		})
	}
}

func TestStopNamesThePoolsThatItLeavesOut(t *testing.T) {
	f := plugintest.ThreeClusters()
	f.Deployment("ci", "by-variable", 1).Annotations = map[string]string{sizing.RecordAnnotation: "1"}
	plugintest.LogInToFleet(t, f)
	for args, want := range map[string]OmegaMatcher{
		"--all":       ContainSubstring("leaves out ScheduledPool office, ScheduledPool gpu, ScheduledPool development. "),
		"cluster/ci":  ContainSubstring("MachineDeployment by-variable is left out"),
		"sm --all":    BeEmpty(),
		"sm,sp --all": ContainSubstring("without a ScheduledPool are left out: MachineDeployment by-variable. "),
	} {
		t.Run(args, func(t *testing.T) {
			_, warnings, err := plugin.ExecuteLine(t, "stop --for 1h --dry-run "+args)
			NewWithT(t).Expect(warnings, err).To(want)
		})
	}
}

func TestStopFailsAndNamesThePoolsIfItLeavesOutEverything(t *testing.T) {
	g := NewWithT(t)
	plugintest.LogInToFleet(t, plugintest.ThreeClusters())
	_, warnings, err := plugin.ExecuteLine(t, "stop --for 1h --all --cluster dev-1")
	g.Expect(warnings).To(ContainSubstring("leaves out ScheduledPool development. "))
	g.Expect(err).To(MatchError(HavePrefix("no schedule in namespace default is selected")))
}

func TestStopNamesNoPoolsToAUserWhoMayNotListScheduledPools(t *testing.T) {
	f := plugintest.ThreeClusters()
	f.Deployment("ci", "scheduled", 1).Annotations = map[string]string{sizing.RecordAnnotation: "1"}
	plugintest.LogInToFleet(t, f).Unreadable = "scheduledpools"
	_, warnings, err := plugin.ExecuteLine(t, "stop --all --for 1h")
	NewWithT(t).Expect(warnings, err).To(BeEmpty())
}

func TestResumeOfAClusterKeepsAReclaim(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	sm := f.Machine(f.Cluster("ci").Name, "desk", environment.AlwaysOpen(), false)
	f.Start(sm, time.Hour).Spec.State = v1alpha1.OverrideReclaimed
	plugintest.LogInToFleet(t, f)
	const ended = "no longer marked as reclaimed"
	g.Expect(plugin.Execute(t, "resume", "cluster/ci", "--dry-run")).To(And(HavePrefix("sm/desk: "), Not(ContainSubstring(ended))))
	g.Expect(plugin.Execute(t, "resume", "desk", "--dry-run")).To(ContainSubstring(ended))
}
