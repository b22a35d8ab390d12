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

package preview

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewCommand) })

func TestPreviewScheduledPool(t *testing.T) {
	const pool = `
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata: {name: office}
spec:
  clusterName: fleet
  machineDeployment: workers
  schedule: {daysOfWeek: [mon-fri], hoursOfDay: ["9-17"]}
  outside: {replicas: 0}
  gracefulShutdownTimeout: 1h
`
	g := NewWithT(t)
	g.Expect(plugin.ExecuteOffline(t, "preview", "-f", plugintest.WriteFile(t, pool))).Error().To(MatchError(ContainSubstring("spec.nodeDrainTimeout")))
	for fields, want := range map[string]string{
		"inside: {replicas: 2}":                           "On: 2 Machines\n  Off: 0 Machines\n  Machine-hours: 200, compared with 672 if always on\n  Machine-hours saved: 472\n",
		"inside: {replicas: 2}\n  shutdownWhenIdle: true": "Machine-hours: 180 to 200, compared with 672 if always on\n  Machine-hours saved: 472 to 492\n",
		"inside: {min: 1, max: 10}":                       "Machine-hours: 100 to 1000, compared with 336 to 3360 if always on\n  Machine-hours saved: 236 to 2360\n",
		"":                                                "On: the size that it had before the scale-down\n  Off: 0 Machines\n  Machine-hours saved: 236 for each Machine that is removed\n",
		"shutdownWhenIdle: true":                          "Machine-hours saved: 236 to 246 for each",
	} {
		file := plugintest.WriteFile(t, pool+"  nodeDrainTimeout: 10m\n  "+fields)
		g.Expect(plugin.ExecuteOffline(t, "preview", "-f", file)).To(And(HavePrefix("default/office, ScheduledPool for Cluster fleet\n"), ContainSubstring(want)))
		g.Expect(plugin.ExecuteOffline(t, "preview", "-f", file, "sp/office", "-o", "html")).To(ContainSubstring("<h2>Size of MachineDeployment workers</h2>"))
	}
}

func TestPreviewNamesExceptionsAndWarnsAboutThem(t *testing.T) {
	g, file := NewWithT(t), plugintest.WriteFile(t, `
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata: {name: holidays}
spec: {exceptions: [{name: Ascension Day, from: "2027-05-06", active: false}]}`, `
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata: {name: nights}
spec: {windows: [{days: [mon-fri], start: "22:00", end: "06:00"}], exceptionsFrom: [{name: holidays}]}`)
	show := func(name, format string) (string, error) {
		return plugin.ExecuteOffline(t, "preview", "-f", file, name, "--at", "2027-05-03", "-o", format)
	}
	g.Expect(show("holidays", "text")).To(And(MatchRegexp(`\nThu 2027-05-06  ·{24}  Ascension Day\n`), Not(ContainSubstring("never active"))))
	g.Expect(show("nights", "html")).To(ContainSubstring(`<div class="exception">Ascension Day</div>`))
	g.Expect(show("nights", "jsonpath={.notes}")).To(ContainSubstring("2027-05-06"))
}

func TestPreviewWarnsAboutMisspelledKind(t *testing.T) {
	misspelled := plugintest.WriteFile(t, "apiVersion: 5spot.finos.org/v1alpha1\nkind: Sharedschedule\nmetadata: {name: a}")
	NewWithT(t).Expect(plugin.ExecuteOffline(t, "preview", "-f", plugintest.BatchWorkerFile(t), "-f", misspelled)).To(ContainSubstring(`this provider has no kind "Sharedschedule"`))
}

func TestPreviewCombinesTheScheduledPoolsOfAFile(t *testing.T) {
	g := NewWithT(t)
	out, err := plugin.ExecuteOffline(t, "preview", "-f", "../../../../../examples/scheduledpool.yaml", "--at", "2026-12-21", "--weeks", "1")
	g.Expect(err).NotTo(HaveOccurred())
	// 3 Machines run for 120 h, and 7 more for 50 h 50 min. Grace periods add at most 5*7 + 3 = 38 machine-hours.
	g.Expect(strings.Count(out, "Machine-hours: 716 to 754, compared with 1680")).To(Equal(2), out)
	g.Expect(out).To(HaveSuffix("Total machine-hours: 716 to 754, compared with 1680 if always on. Saved: 926 to 964\n"))
}

// hostManifest is a ScheduledMachine of the Cluster ci, with a placeholder for its number.
const hostManifest = `
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata: {name: host-%d, namespace: default}
spec:
  clusterName: ci
  schedule: {daysOfWeek: [mon-fri], hoursOfDay: ["9-17"]}
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: HostConfigTemplate, name: hosts}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: HostMachineTemplate, name: hosts}
  nodeTaints: [{key: workload, value: batch, effect: NoSchedule}]
`

func TestPreviewOfManyHostsSendsNoRequestForEachHost(t *testing.T) {
	f := &fleetfixture.Fleet{}
	cluster := f.Cluster("ci")
	var hosts []string
	for i := range 300 {
		hosts = append(hosts, fmt.Sprintf(hostManifest, i))
		sm := &v1alpha1.ScheduledMachine{}
		NewWithT(t).Expect(yaml.Unmarshal([]byte(hosts[i]), sm)).To(Succeed())
		f.Objects = append(f.Objects, sm)
	}
	for name, argument := range map[string]string{"a file": "--filename=" + plugintest.WriteFile(t, hosts...), "a Cluster": "cluster/ci", "a selector": "--all"} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := plugintest.LogInToFleet(t, f)
			server.AddWorkload(t, cluster)
			g.Expect(plugin.Execute(t, "preview", argument)).To(And(
				HavePrefix("300 ScheduledMachines "), ContainSubstring("There is no HostMachineTemplate hosts"), Not(ContainSubstring("Not checked"))))
			g.Expect(len(server.Requests())).To(BeNumerically("<=", 30), "%q", server.Requests())
		})
	}
}

func TestPreviewReportsProblemsWithTheTaintsOfTheCluster(t *testing.T) {
	for key, want := range map[string]string{
		"workload":        `Conflict: Taint workload:NoSchedule has the value "batch" in spec.nodeTaints but "" in the Cluster's`,
		"kubernetes.io/a": "No taints are applied until you fix Cluster ci: variable nodeTaints",
	} {
		variable := clusterv1.ClusterVariable{Name: "nodeTaints"}
		variable.Value.Raw = fmt.Appendf(nil, `[{"key": %q, "effect": "NoSchedule"}]`, key)
		f := &fleetfixture.Fleet{}
		f.Cluster("ci").Spec.Topology.Variables = []clusterv1.ClusterVariable{variable}
		plugintest.LogInToFleet(t, f)
		NewWithT(t).Expect(plugin.Execute(t, "preview", "-f", plugintest.WriteFile(t, fmt.Sprintf(hostManifest, 1)))).To(ContainSubstring(want))
	}
}

func TestPreviewToleratesTimeoutsOnRelatedObjects(t *testing.T) {
	for silent, says := range map[string]string{
		"machines/batch-worker": "\nNot checked\n  current cluster state: the request to the management cluster timed out",
		"clusters/my-cluster":   "\nNot checked\n  current cluster state: the taints that the Node inherits from its Cluster are unknown: the request to the management cluster timed out",

		"infrastructure.cluster.x-k8s.io/v1beta2": "\nSome prerequisites of the Machine could not be checked: the request to the management cluster timed out",
	} {
		t.Run(silent, func(t *testing.T) {
			g := NewWithT(t)
			plugintest.LogIn(t, plugintest.ServeBatchWorker(t, "/"+silent))
			out, err := plugin.Execute(t, "preview", "batch-worker", "--request-timeout=1s")
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(out).To(And(ContainSubstring("█ on"), ContainSubstring(says)))
		})
	}
}

func TestPreviewRejectsAnInvalidFlagOnceBeforeItReadsFiles(t *testing.T) {
	for flag, want := range map[string]string{"--weeks=54": "--weeks must be from 1 to 53, not 54", "--at=soon": `--at: "soon" is not a valid time`} {
		_, err := plugin.ExecuteOffline(t, "preview", "-f", "missing.yaml", flag)
		NewWithT(t).Expect(err).To(MatchError(HavePrefix(want)))
	}
}
