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
	"bytes"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestPreviewShowsCalendarObjectsAndTaintsWithoutACluster(t *testing.T) {
	const want = `default/batch-worker, Cluster my-cluster
Thu 2026-10-22 10:00 CEST: active until Thu 2026-10-22 18:00 CEST (Europe/Berlin): in daysOfWeek mon-fri with hoursOfDay 9-17.

                0     6     12    18      Europe/Berlin  UTC
Thu 2026-10-22  ·········█████████······  09:00-18:00    07:00-16:00
Fri 2026-10-23  ·········█████████······  09:00-18:00    07:00-16:00
Sat 2026-10-24  ························
Sun 2026-10-25  ························
                clock change (DST): 03:00 CEST becomes 02:00 CET
Mon 2026-10-26  ·········█████████······  09:00-18:00    08:00-17:00
Tue 2026-10-27  ·········█████████······  09:00-18:00    08:00-17:00
Wed 2026-10-28  ·········█████████······  09:00-18:00    08:00-17:00

Thu 2026-10-29  ·········█████████······  09:00-18:00    08:00-17:00
Fri 2026-10-30  ·········█████████······  09:00-18:00    08:00-17:00
Sat 2026-10-31  ························
Sun 2026-11-01  ························
Mon 2026-11-02  ·········█████████······  09:00-18:00    08:00-17:00
Tue 2026-11-03  ·········█████████······  09:00-18:00    08:00-17:00
Wed 2026-11-04  ·········█████████······  09:00-18:00    08:00-17:00

█ on  ▒ on for part of the hour  · off

Objects created for each window
  DevMachine batch-worker, from spec.infrastructureSpec
  KubeadmConfig batch-worker, from spec.bootstrapSpec
  Machine batch-worker
  The Node is drained 5m after the window closes. These objects are then deleted.
  The drain lasts at most 5m. The remaining Pods are then stopped, and the host is deleted within a minute, unless a volume is still attached.

Taints of each new Node
  workload=batch:NoSchedule will be added by 5-Spot once the Node is Ready.
`
	g := NewWithT(t)
	out, err := plugin.ExecuteOffline(t, "preview", "-f", plugintest.BatchWorkerFile(t), "--at", "2026-10-22T10:00")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(HavePrefix(want), ContainSubstring(
		"\nNot checked\n  current cluster state: the management cluster cannot be reached; check --context and --kubeconfig")))
}

func TestPreviewOfTheExampleTurnsDevelopmentClustersOffAtNight(t *testing.T) {
	g := NewWithT(t)
	example, err := doctest.Read("examples/scheduledpool-dev-clusters.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	pool := example.Manifests["scheduledpool-dev-clusters.yaml"]
	g.Expect(pool).To(ContainSubstring("takeOver: true"), "a chart may write the pools")
	out, err := plugin.ExecuteOffline(t, "preview", "-f", plugintest.WriteFile(t, pool), "--at", "2026-10-22T10:00", "--weeks", "1")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(
		ContainSubstring("active until Thu 2026-10-22 18:00 CEST"),
		ContainSubstring("the Clusters with the labels env=dev\n  On: the size that it had before the scale-down\n  Off: 0 Machines\n"),
		ContainSubstring("7 days: on for 50 h")))
}

func TestPreviewPrintsJSONHTMLAndText(t *testing.T) {
	g, file := NewWithT(t), plugintest.BatchWorkerFile(t)
	out, err := plugin.ExecuteOffline(t, "preview", "-f", file, "-o", "json")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(HavePrefix("{"), ContainSubstring(`"timezone": "Europe/Berlin"`)))
	out, err = plugin.ExecuteOffline(t, "preview", "-f", file, "-o", "html")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(HavePrefix("<!doctype html>"))
	out, err = plugin.ExecuteOffline(t, "preview", "-f", "../../../../../examples/scheduledmachine-batch-nights.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(ContainSubstring("The Node is drained when it becomes idle during shutdown or 4h after the window closes, whichever comes first"))
}

func TestUseColorRequiresTerminal(t *testing.T) {
	g := NewWithT(t)
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { _ = terminal.Close() }()
	file, err := os.Create(filepath.Join(t.TempDir(), "out"))
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { _ = file.Close() }()

	t.Setenv("NO_COLOR", "")
	g.Expect(useColor(terminal)).To(BeTrue())
	g.Expect(useColor(file)).To(BeFalse())
	g.Expect(useColor(&bytes.Buffer{})).To(BeFalse())
	t.Setenv("NO_COLOR", "1")
	g.Expect(useColor(terminal)).To(BeFalse())
}

func TestPreviewPrintsMoneyWithoutACluster(t *testing.T) {
	for file, want := range map[string]string{
		plugintest.WriteFile(t, plugintest.NightlyManifest): "216.00 saved for each Machine that is removed\n",
		"../../../../../examples/scheduledpool.yaml":        "1431.66 to 1507.66 spent, 1852.34 to 1928.34 saved\n",
		plugintest.BatchWorkerFile(t):                       "90.84 spent, 245.16 saved\n",
	} {
		out, err := plugin.ExecuteOffline(t, "preview", "-f", file, "--at", "2026-12-21", "--weeks", "1", "--price", "2")
		NewWithT(t).Expect(out, err).To(HaveSuffix("\nAt 2.00 per machine-hour: " + want))
	}
}
