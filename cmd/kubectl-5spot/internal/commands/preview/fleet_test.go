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
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestPreviewTriesAManifestOnTheWholeFleet(t *testing.T) {
	plugintest.LogInToPartlyScheduledFleet(t)
	const pools = `jsonpath={range .items[*]}{.namespace}:{.pools[*].name}={.pools[*].savedMachineHours.min};{end}`
	placed := strings.Replace(plugintest.NightlyManifest, "name: nightly}", "name: nightly, namespace: team-b}", 1)
	for _, row := range []struct{ manifest, args, want string }{
		{plugintest.NightlyManifest, "-A", "team-a:workers=324;"},
		{strings.Replace(plugintest.NightlyManifest, "env: dev", "env: test", 1), "-A", environment.Namespace + ":scheduled=0;team-b:workers=108;"},
		{strings.Replace(plugintest.NightlyManifest, "env: dev", "env: none", 1), "-A", environment.Namespace + ":=;"},
		{plugintest.NightlyManifest, "-A --unscheduled", "team-a:workers=324;team-b:workers=108;"},
		{plugintest.NightlyManifest, "--all -n team-b --unscheduled", "team-b:workers=108;"},
		{placed, "-A --unscheduled", "team-b:workers=108;"},
	} {
		args := append(plugintest.Arguments("preview --weeks 1 -f "+plugintest.WriteFile(t, row.manifest)+" "+row.args), "-o", pools)
		NewWithT(t).Expect(plugin.Execute(t, args...)).To(MatchRegexp(`^(Warning: MachineDeployment etcd .*\n)?`+row.want+`$`), row.args)
	}
	g, file := NewWithT(t), plugintest.WriteFile(t, plugintest.NightlyManifest)
	g.Expect(plugin.Execute(t, "preview", "--weeks", "1", "-f", file, "-A", "--unscheduled")).To(HaveSuffix("compared with 672 if always on. Saved: 432\n"))
	g.Expect(plugin.Execute(t, "preview", "-f", file, "--unscheduled")).To(HavePrefix("No pools without a schedule found in namespace "))
}

func TestPreviewRejectsUnscheduledWithoutOneScheduledPoolAndACluster(t *testing.T) {
	for args, want := range map[string]string{
		"sp/nightly":                                                "pass the manifest of a ScheduledPool with -f",
		"-f " + plugintest.BatchWorkerFile(t):                       "needs exactly one ScheduledPool",
		"-f ../../../../../examples/scheduledpool.yaml":             "needs exactly one ScheduledPool",
		"-f " + plugintest.WriteFile(t, plugintest.NightlyManifest): "cannot find the pools without a schedule: the management cluster cannot be reached",
	} {
		NewWithT(t).Expect(plugin.ExecuteOffline(t, plugintest.Arguments("preview --unscheduled "+args)...)).Error().To(MatchError(ContainSubstring(want)))
	}
}
