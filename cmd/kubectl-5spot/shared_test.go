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
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestPreviewReadsSharedSchedulesFromTheSameFile(t *testing.T) {
	g := NewWithT(t)
	const example = "../../examples/sharedschedule.yaml"
	out, err := run(t, "preview", "-f", example, "--at", "2026-12-24T15:00", "--weeks", "1")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(
		ContainSubstring("Thu 2026-12-24 15:00 CET: inactive until Wed 2026-12-30 00:00 CET (Europe/Berlin): exceptions[0] \"Christmas Eve\" forces 2026-12-24 14:00 to 24:00 off (SharedSchedule holidays)."),
		ContainSubstring("Thu 2026-12-24  ·········█████··········  09:00-14:00"),
		ContainSubstring("\nExceptions\n  exceptions[0] \"Christmas Eve\" forces 2026-12-24 14:00 to 24:00 off (SharedSchedule holidays)\n"+
			"  exceptions[1] \"Winter break\" forces 2026-12-25 to 2027-01-01 off (SharedSchedule holidays)\n  exceptions[0] \"Year-end run\" forces 2026-12-30 on\n"),
		Not(ContainSubstring("omits the exceptions")),
	))
	out, err = run(t, "preview", "-f", example, "-o", "html")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(ContainSubstring("<title>shared: schedule preview</title>"))

	content, err := os.ReadFile(example)
	g.Expect(err).NotTo(HaveOccurred())
	documents := strings.Split(string(content), "\n---\n")
	preview := func(documents ...string) (string, error) {
		return run(t, "preview", "-f", written(t, documents...), "--at", "2026-12-24T15:00")
	}
	out, err = preview(documents[1:]...)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(
		ContainSubstring("\nThe calendar omits the exceptions of SharedSchedule default/holidays, which could not be read from the cluster. To include the exceptions, pass the SharedSchedule's manifest with -f.\n"),
		ContainSubstring("Thu 2026-12-24  ·········█████████······  09:00-18:00"),
		ContainSubstring("\nNot checked\n")))
	_, err = preview(documents[2])
	g.Expect(err).To(MatchError(And(
		ContainSubstring("SharedSchedule default/office-hours could not be read from the cluster; pass the SharedSchedule's manifest with -f instead"),
		ContainSubstring("check --context and --kubeconfig"))))

	// Each may have a file of its own, in any order.
	out, err = run(t, "preview", "--at", "2026-12-24T15:00", "-f", written(t, documents[2]), "-f", written(t, documents[0]), "-f", written(t, documents[1]))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(And(ContainSubstring("Thu 2026-12-24  ·········█████··········  09:00-14:00"), Not(ContainSubstring("omits the exceptions"))))

	_, err = preview(documents[0], strings.Replace(documents[1], "mon-fri", "Mon-Fri", 1), documents[2])
	g.Expect(err).To(MatchError(ContainSubstring("spec.daysOfWeek[0]: Invalid value: \"Mon-Fri\": valid days are mon, tue")))
}

func TestPreviewShowsUnreferencedSharedSchedule(t *testing.T) {
	const example = "../../examples/sharedschedule.yaml"
	content, err := os.ReadFile(example)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	documents := strings.Split(string(content), "\n---\n")
	alone, both := written(t, documents[1]), written(t, documents[:2]...)
	for args, says := range map[string]string{
		"-f " + alone:                                    "Thu 2026-12-24  ·········█████████······  09:00-18:00",
		"-f " + both + " office-hours":                   "Thu 2026-12-24  ·········█████··········  09:00-14:00",
		"-f " + example + " sharedschedule/office-hours": "Thu 2026-12-24  ·········█████··········  09:00-14:00",
	} {
		t.Run(args, func(t *testing.T) {
			g := NewWithT(t)
			out, err := run(t, append([]string{"preview", "--at", "2026-12-24"}, strings.Fields(args)...)...)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(out).To(And(HavePrefix("default/office-hours, SharedSchedule\n"), ContainSubstring(says), ContainSubstring("\nNot checked\n"),
				Not(ContainSubstring("Objects created")), Not(ContainSubstring("Taints"))))
		})
	}
	NewWithT(t).Expect(run(t, "preview", "-f", both, "-o", "jsonpath={.items[*].name}")).To(Equal("holidays office-hours"))
	_, err = run(t, "preview", "-f", both, "sm/office-hours")
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("has no ScheduledMachine named office-hours")))

	logIn(t, management(t))
	out, err := execute(t, "preview", "sharedschedule/nights", "--at", "2026-12-24")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(out).To(And(HavePrefix("default/nights, SharedSchedule\n"), ContainSubstring("Thu 2026-12-24  ██████················██  00:00-06:00, 22:00-24:00\n")))
}
