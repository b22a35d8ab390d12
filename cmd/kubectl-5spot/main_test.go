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
	"os"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(newCommand)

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

func TestErrorsNameTheRemedy(t *testing.T) {
	file := plugintest.BatchWorkerFile(t)
	one, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	two := plugintest.WriteFile(t, string(one), strings.ReplaceAll(string(one), "name: batch-worker", "name: other"))
	twice := plugintest.WriteFile(t, string(one), string(one))
	everywhere := plugintest.WriteFile(t, string(one), strings.ReplaceAll(string(one), "namespace: default", "namespace: team-a"))
	typo := plugintest.WriteFile(t, strings.ReplaceAll(string(one), "hoursOfDay", "hours"))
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
		{"stop x --until=", "--until is empty"},
		{"start x", "specify an end time, such as --until 22:00 or --for 2h"},
		{"start x --for 1h --until 22:00", "specify either --until or --for, not both"},
		{"resume x y z", "check --context and --kubeconfig"},
		{"start x --till 22:00", "unknown flag: --till: see `kubectl 5spot start --help`"},
		{"start --for 1h", "specify a schedule"},
		{"stop pod/a", `"pod/a" is not a valid argument for this command: use NAME, or sm/NAME for a ScheduledMachine`},
		{"holidays", "specify one iCalendar file, or - for standard input"},
		{"holidays " + file, file + ": not an iCalendar file"},
		{"holidays internal/commands/holidays/testdata/public.ics --name Public", `--name "Public": a lowercase RFC 1123 subdomain must consist of lower case`},
		{"start x --for 2h", "check --context and --kubeconfig"},
		{"explain x", "check --context and --kubeconfig"},
		{"nodes", "check --context and --kubeconfig"},
	} {
		t.Run(row.args, func(t *testing.T) {
			_, err := plugin.ExecuteOffline(t, plugintest.Arguments(row.args)...)
			NewWithT(t).Expect(err).To(MatchError(ContainSubstring(row.error)))
		})
	}
	_, err = plugin.ExecuteOffline(t, "preview", "-f", two, "other")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	out, err := plugin.ExecuteOffline(t, "preview", "-f", everywhere, "-n", "team-a")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(out).To(HavePrefix("team-a/batch-worker, "))
}
