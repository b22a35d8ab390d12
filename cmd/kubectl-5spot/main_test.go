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

package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

// nowhere is a server that refuses every connection.
const nowhere = "http://127.0.0.1:1"

// written is a new file of YAML documents.
func written(t *testing.T, documents ...string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "written.yaml")
	NewWithT(t).Expect(os.WriteFile(file, []byte(strings.Join(documents, "\n---\n")), 0o600)).To(Succeed())
	return file
}

// logIn makes a server the management cluster.
func logIn(t *testing.T, server string) {
	t.Helper()
	content := fmt.Sprintf(`{clusters: [{name: a, cluster: {server: %q}}], contexts: [{name: a, context: {cluster: a}}], current-context: a}`, server)
	t.Setenv("KUBECONFIG", written(t, content))
}

// run runs a command of somebody whose cluster is down.
func run(t *testing.T, args ...string) (string, error) {
	t.Helper()
	logIn(t, nowhere)
	return execute(t, args...)
}

// execute runs a command of somebody who is logged in.
func execute(t *testing.T, args ...string) (string, error) {
	t.Helper()
	cmd := newCommand()
	var out bytes.Buffer
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	cmd.SetArgs(args)
	err := cmd.ExecuteContext(t.Context())
	return out.String(), err
}

func TestCommandsHaveValidExamples(t *testing.T) {
	root := newCommand()
	for _, cmd := range append([]*cobra.Command{root}, root.Commands()...) {
		t.Run(cmd.Name(), func(t *testing.T) {
			g := NewWithT(t)
			examples := regexp.MustCompile(`(?m)^  kubectl 5spot (.*?)( > .*)?$`).FindAllStringSubmatch(cmd.Example, -1)
			g.Expect(examples).NotTo(BeEmpty())
			for _, example := range examples {
				found, args, err := newCommand().Find(strings.Fields(example[1]))
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(found.ParseFlags(args)).To(Succeed(), example[0])
				g.Expect(found.ValidateArgs(found.Flags().Args())).To(Succeed(), example[0])
			}
		})
	}
}

func TestFlagsMatchReference(t *testing.T) {
	root := newCommand()
	root.InitDefaultVersionFlag()
	for _, cmd := range append([]*cobra.Command{root}, root.Commands()...) {
		cmd.InitDefaultHelpFlag()
		NewWithT(t).Expect(doctest.CheckFlags(cmd.CommandPath(), cmd.LocalFlags())).To(Succeed())
	}
}

// manifest writes the documented ScheduledMachine batch-worker to a file.
func manifest(t *testing.T) string {
	t.Helper()
	page, err := doctest.Read("docs/development/local-clusters.md")
	folder := t.TempDir()
	if err == nil {
		err = page.Save(folder)
	}
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(folder, "batch-worker.yaml")
}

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
  They are deleted 5m after the window closes.

Taints of each new Node
  workload=batch:NoSchedule will be added by 5-Spot once the Node is Ready.
  startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending:NoSchedule keeps Pods off the Node until it has all declared taints (holdUntilTainted).
`
	g := NewWithT(t)
	out, err := run(t, "preview", "-f", manifest(t), "--at", "2026-10-22T10:00")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(HavePrefix(want), ContainSubstring(
		"\nNot checked\n  current cluster state: the management cluster cannot be reached; check --context and --kubeconfig")))
}

func TestPreviewOfTheReadmeTurnsDevelopmentClustersOffAtNight(t *testing.T) {
	g := NewWithT(t)
	readme, err := doctest.Read("README.md")
	g.Expect(err).NotTo(HaveOccurred())
	pool := readme.Manifests["dev-clusters.yaml"]
	g.Expect(pool).To(ContainSubstring("takeOver: true"), "a chart may write the pools")
	out, err := run(t, "preview", "-f", written(t, pool), "--at", "2026-10-22T10:00", "--weeks", "1")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(
		ContainSubstring("active until Thu 2026-10-22 18:00 CEST"),
		ContainSubstring("the Clusters with the labels env=dev\n  On: the size that it had before the scale-down\n  Off: 0 Machines\n"),
		ContainSubstring("7 days: on for 50 h")))
}

func TestPreviewPrintsJSONHTMLAndText(t *testing.T) {
	g, file := NewWithT(t), manifest(t)
	out, err := run(t, "preview", "-f", file, "-o", "json")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(HavePrefix("{"), ContainSubstring(`"timezone": "Europe/Berlin"`)))
	out, err = run(t, "preview", "-f", file, "-o", "html")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(HavePrefix("<!doctype html>"))
	out, err = run(t, "preview", "-f", "../../examples/scheduledmachine-batch-nights.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(ContainSubstring("They are deleted when the Node becomes idle during shutdown or 4h after the window closes, whichever comes first"))
}

func TestErrorsNameTheRemedy(t *testing.T) {
	file := manifest(t)
	one, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	two := written(t, string(one), strings.ReplaceAll(string(one), "name: batch-worker", "name: other"))
	twice := written(t, string(one), string(one))
	everywhere := written(t, string(one), strings.ReplaceAll(string(one), "namespace: default", "namespace: team-a"))
	typo := written(t, strings.ReplaceAll(string(one), "hoursOfDay", "hours"))
	for _, row := range []struct {
		args  string
		error string
	}{
		{"preview", "specify a Cluster or a schedule, or a manifest file with -f"},
		{"explain", "specify a Cluster, a schedule, a Machine or a Node"},
		{"preview -f " + two + " -o html", "-o html shows one object, but 2 are selected: specify the name of one, such as batch-worker"},
		{"preview -f " + file + " -n team-b", `its namespace "default" does not match -n team-b: omit -n`},
		{"preview -f " + twice, "has 2 ScheduledMachines named batch-worker: select a namespace with -n, or rename one"},
		{"preview -f " + twice + " batch-worker", "has 2 ScheduledMachines named batch-worker: "},
		{"preview -f " + everywhere + " -n team-b", "has 2 ScheduledMachines named batch-worker: "},
		{"preview -f " + file + " other", "has no ScheduledMachine, ScheduledPool or SharedSchedule named other: specify a file that contains one"},
		{"preview -f " + typo, `unknown field "spec.schedule.hours"`},
		{"preview x -o xml", "use html, json, text, yaml, jsonpath=TEMPLATE or go-template=TEMPLATE"},
		{"nodes -o html", "use json, wide, yaml, "},
		{"explain a -l team=a", `"a" cannot be combined with -l, --all or -A`},
		{"explain --all -l team=a", "specify either -l or --all, not both"},
		{"explain -l =", `invalid label selector "="`},
		{"stop -A", "specify a schedule, cluster/NAME, -l or --all"},
		{"stop x --dry-run=yes", "use none, client or server"},
		{"stop x --for 0s", "use a duration of at least 1s"},
		{"stop x --until=", "specify an end time"},
		{"start x", "specify an end time, such as --until 22:00 or --for 2h"},
		{"start x --for 1h --until 22:00", "specify either --until or --for, not both"},
		{"resume x y z", "skipped the remaining 2 of 3 objects"},
		{"start x --till 22:00", "unknown flag: --till: see `kubectl 5spot start --help`"},
		{"start --for 1h", "specify a schedule"},
		{"stop pod/a", `"pod/a" is not a valid argument for this command: use NAME, or sm/NAME for a ScheduledMachine`},
		{"holidays", "specify one iCalendar file, or - for standard input"},
		{"holidays " + file, file + ": not an iCalendar file"},
		{"holidays holidays/testdata/public.ics --name Public", `--name "Public": a lowercase RFC 1123 subdomain must consist of lower case`},
		{"start x --for 2h", "check --context and --kubeconfig"},
		{"explain x", "check --context and --kubeconfig"},
		{"nodes", "check --context and --kubeconfig"},
	} {
		t.Run(row.args, func(t *testing.T) {
			_, err := run(t, strings.Fields(row.args)...)
			NewWithT(t).Expect(err).To(MatchError(ContainSubstring(row.error)))
		})
	}
	_, err = run(t, "preview", "-f", two, "other")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	out, err := run(t, "preview", "-f", everywhere, "-n", "team-a")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(out).To(HavePrefix("team-a/batch-worker, "))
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
