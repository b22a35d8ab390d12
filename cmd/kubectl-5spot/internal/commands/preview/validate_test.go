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
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

// edited writes the manifest of batch-worker to a file, with one text replaced by another.
func edited(t *testing.T, old, text string) string {
	t.Helper()
	g, file := NewWithT(t), plugintest.BatchWorkerFile(t)
	content, err := os.ReadFile(file)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(strings.Count(string(content), old)).To(Equal(1), old)
	return plugintest.WriteFile(t, strings.Replace(string(content), old, text, 1))
}

func TestPreviewRejectsInvalidManifests(t *testing.T) {
	const hours, value, name, timeout = `hoursOfDay: ["9-17"]`, "value: batch", "name: batch-worker", "gracefulShutdownTimeout: 5m"
	for _, row := range []struct{ old, text, error string }{
		{hours, "hoursOfDay: [8-10, 9]", `spec.schedule.hoursOfDay[1]: Invalid value: 9: must be a string; put it in quotes: "9"`},
		{hours, "hoursOfDay: 9-17", `spec.schedule.hoursOfDay: Invalid value: "9-17": must be a list: ["9-17"]`},
		{hours, "hoursOfDay: {from: 9}", `spec.schedule.hoursOfDay: Invalid value: {"from":9}: must be of type array: "object"`},
		{hours, "hoursOfDay: [" + strings.Repeat("9-17, ", 51) + "]", "spec.schedule.hoursOfDay: Too many: 51: must have at most 50 items"},
		{hours, hours + "\n    exceptionsFrom: holidays", `spec.schedule.exceptionsFrom: Invalid value: "holidays": must be a list: [{name: holidays}]`},
		{hours, hours + "\n    exceptionsFrom: [holidays]", `spec.schedule.exceptionsFrom[0]: Invalid value: "holidays": must be an object: {name: holidays}`},
		{hours, "ref: office-hours", `spec.schedule.ref: Invalid value: "office-hours": must be an object: {name: office-hours}`},
		{hours, `windows: [{days: [mon], start: 1320, end: "06:00"}]`, `spec.schedule.windows[0].start: Invalid value: 1320: must be a time in quotes: "22:00"`},
		{hours, `windows: [{days: [mon], start: "06:00", end: 9}]`, `spec.schedule.windows[0].end: Invalid value: 9: must be a time in quotes: "09:00"`},
		{hours, `windows: [{repeat: monthly}]`, `spec.schedule.windows[0].repeat: Invalid value: "monthly": must be an object, such as`},
		{hours, `windows: [{repeat: {daysOfMonth: 15}}]`, `repeat.daysOfMonth: Invalid value: 15: use a list of numbers without quotes`},
		{hours, `windows: [{repeat: {nthOfMonth: [last]}}]`, `or [-1] for the last one of the month`},
		{hours, `exceptions: [{repeat: {months: [12]}}]`, `repeat.months[0]: Invalid value: 12: use a list of month names`},
		{hours, `cron: "0 9 * * 1-5"`, `unknown field "spec.schedule.cron": schedules have no cron syntax; use windows`},
		{timeout, `gracefulShutdownTimeout: ""`, `spec.gracefulShutdownTimeout: Invalid value: "": must be a duration`},
		{timeout, `startEarly: ""`, `spec.startEarly: Invalid value: "": must be auto, or a duration`},
		{"5spot.finos.org/v1alpha1", "5spot.finos.org/v1beta1", "`kubectl 5spot convert -f FILE`"},
		{value, "value: yes", `spec.nodeTaints[0].value: Invalid value: true: must be a string; put the value in quotes, such as "true"`},
		{timeout, "version: 1.36", `spec.version: Invalid value: 1.36: must be a string; put the value in quotes, such as "1.36"`},
		{timeout, `killSwitch: "false"`, `spec.killSwitch: Invalid value: "false": must not be a string; remove the quotes: false`},
		{timeout, "killSwitch: never", `spec.killSwitch: Invalid value: "never": must be of type boolean: "string"`},
		{timeout, "priority: 4294967306", "spec.priority: Invalid value: should be less than or equal to 255"},
		{timeout, "gracefulShutdownTimeout: 5", "spec.gracefulShutdownTimeout: Invalid value: 5: must include a unit, such as 5m for minutes"},
		{timeout, "startEarly: 10", "spec.startEarly: Invalid value: 10: must include a unit, such as 10m for minutes"},
		{timeout, "gracefulShutdownTimeout: 5 minutes", `spec.gracefulShutdownTimeout: Invalid value: "5 minutes": must be a duration of at most 24h in hours, minutes and seconds`},
		{"kind: DevMachine\n    spec: {backend: {docker: {}}}", "kind: DevMachine", "spec.infrastructureSpec.spec: Required value"},
		{name, "name: 7", "metadata.name of type string: put the value in quotes"},
		{name, "labels: {example.com/team: 7}", "metadata.labels of type string: put the value in quotes"},
		{name, "labels: {a: b}", "metadata.name: Required value"},
		{name, "name: Batch-Worker", `metadata.name: Invalid value: "Batch-Worker": a lowercase RFC 1123 subdomain must consist of lower case`},
		{name, "name: " + strings.Repeat("a", 64), "metadata.name: Too long: may not be more than 63 bytes"},
		{"5spot.finos.org/v1alpha1", "5spot.finos.org/v1", `apiVersion: Unsupported value: "5spot.finos.org/v1": supported values: "5spot.finos.org/v1alpha1"`},
	} {
		t.Run(row.text[:min(len(row.text), 40)], func(t *testing.T) {
			_, err := plugin.ExecuteOffline(t, "preview", "-f", edited(t, row.old, row.text))
			NewWithT(t).Expect(err).To(MatchError(ContainSubstring(row.error)))
		})
	}
	_, err := plugin.ExecuteOffline(t, "preview", "-f", edited(t, value, "value: null"))
	NewWithT(t).Expect(err).NotTo(HaveOccurred(), "the API server drops null")
}

func TestPreviewConvertsATaintThatIsWrittenAsForKubectl(t *testing.T) {
	const entry, list = "write each taint as an object, such as ", "must be a list of objects, such as "
	for _, row := range []struct{ written, advice, fixed string }{
		{"[gpu=a100:NoSchedule]", entry, `{key: "gpu", value: "a100", effect: NoSchedule}`},
		{"[example.com/lent=true:NoExecute]", entry, `{key: "example.com/lent", value: "true", effect: NoExecute}`},
		{"[gpu:PreferNoSchedule]", entry, `{key: "gpu", effect: PreferNoSchedule}`},
		{"[gpu=:NoSchedule]", entry, `{key: "gpu", effect: NoSchedule}`},
		{"[gpu=1]", entry, `{key: "gpu", value: "1", effect: NoSchedule}`},
		{"gpu=a100:NoSchedule", list, `[{key: "gpu", value: "a100", effect: NoSchedule}]`},
		{`"a=b:NoSchedule, c:NoExecute"`, list, `[{key: "a", value: "b", effect: NoSchedule}, {key: "c", effect: NoExecute}]`},
	} {
		for kind, spec := range map[string]string{
			"ScheduledMachine": "templatesFrom: {machineDeployment: gpu}",
			"ScheduledPool":    "machineDeployment: gpu, outside: {replicas: 0}, nodeDrainTimeout: 10m",
		} {
			t.Run(kind+" "+row.written, func(t *testing.T) {
				preview := func(taints string) error {
					file := plugintest.WriteFile(t, "apiVersion: 5spot.finos.org/v1alpha1\nkind: "+kind+"\nmetadata: {name: a}\n"+
						"spec: {clusterName: c, schedule: {onDemand: true}, "+spec+", nodeTaints: "+taints+"}")
					_, err := plugin.ExecuteOffline(t, "preview", "-f", file)
					return err
				}
				g, fixed := NewWithT(t), row.fixed
				g.Expect(preview(row.written)).To(MatchError(HaveSuffix(row.advice + fixed)))
				if row.advice == entry {
					fixed = "[" + fixed + "]"
				}
				g.Expect(preview(fixed)).To(Succeed())
			})
		}
	}
}

// Each entry is invalid too, so any check that visited the entries would add an error.
func TestPreviewRejectsALongListWithoutCheckingItsEntries(t *testing.T) {
	entries := func(n int) string { return "[" + strings.Repeat("7, ", n) + "]" }
	for _, row := range []struct{ kind, spec, error string }{
		{"ScheduledMachine", "nodeTaints: " + entries(50_000), `spec.nodeTaints: Too many: 50000`},
		{"ScheduledPool", "shutdownNotice: " + entries(500), `spec.shutdownNotice: Too many: 500`},
		{"SharedSchedule", "windows: [{days: " + entries(500) + "}]", `spec.windows\[0\].days: Too many: 500`},
	} {
		t.Run(row.kind, func(t *testing.T) {
			file := plugintest.WriteFile(t, "apiVersion: 5spot.finos.org/v1alpha1\nkind: "+row.kind+"\nmetadata: {name: a}\nspec: {"+row.spec+"}")
			plugintest.LogInToFleet(t, plugintest.ThreeClusters())
			_, err := plugin.Execute(t, "preview", "-f", file)
			NewWithT(t).Expect(err).To(MatchError(MatchRegexp(`yaml: ` + row.error + `: must have at most \d+ items$`)))
		})
	}
}

func TestPreviewWarnsIfClusterWouldRejectManifest(t *testing.T) {
	for _, row := range []struct{ old, text, note string }{
		{"clusterName: my-cluster", "clusterName: other", "The manifest cannot be applied: spec.clusterName is my-cluster and cannot be changed."},
		{"infrastructure.cluster.x-k8s.io/v1beta2", "infrastructure.cluster.x-k8s.io/v1",
			"DevMachine is not served as infrastructure.cluster.x-k8s.io/v1: no Machine is created until you change apiVersion to infrastructure.cluster.x-k8s.io/v1beta2"},
	} {
		t.Run(row.text, func(t *testing.T) {
			g, file := NewWithT(t), edited(t, row.old, row.text)
			plugintest.LogIn(t, plugintest.ServeBatchWorker(t))
			out, err := plugin.Execute(t, "preview", "-f", file)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(out).To(ContainSubstring("\n" + row.note))
			out, err = plugin.Execute(t, "preview", "-f", plugintest.BatchWorkerFile(t))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(out).NotTo(ContainSubstring(row.note))
		})
	}
}
