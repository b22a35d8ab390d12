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
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestCommandsPrintMoneyOnlyWithAPrice(t *testing.T) {
	logInToPartlyScheduledFleet(t)
	nightly := "preview --weeks 1 -f " + written(t, nightlyManifest)
	for command, want := range map[string]string{
		"status -A":                   `\nAt 0.50 per machine-hour: 588.00 spent, 0.00 saved.\n3 pools .* 840 machine-hours in 7 days, which cost 420.00\.`,
		"status -A -o html":           `At 0.50 per machine-hour: 588.00 spent`,
		"status -A -o json":           `"money": {\s+"price": 0.5,\s+"spent": 588,\s+"saved": 0,\s+"unscheduled": 420\s`,
		nightly + " -A":               `off for 108 h\nAt 0.50 per machine-hour: 90.00 spent, 162.00 saved\n$`,
		nightly + " -A -o html":       `<p>At 0.50 per machine-hour: 90.00 spent, 162.00 saved</p>`,
		nightly + " -A -o yaml":       `money:\s+price: 0.5\s+saved:\s+max: 162\s+min: 162\s+spent:`,
		nightly + " -A --unscheduled": `Saved: 432\nAt 0.50 per machine-hour: 120.00 spent, 216.00 saved\n$`,
	} {
		g := NewWithT(t)
		g.Expect(execute(t, strings.Fields(command+" --price 0.5")...)).To(MatchRegexp(want), command)
		g.Expect(execute(t, strings.Fields(command)...)).NotTo(MatchRegexp("money|spent|cost"), command)
	}
}

func TestPreviewPrintsMoneyWithoutACluster(t *testing.T) {
	for file, want := range map[string]string{
		written(t, nightlyManifest):         "216.00 saved for each Machine that is removed\n",
		"../../examples/scheduledpool.yaml": "1431.66 to 1507.66 spent, 1852.34 to 1928.34 saved\n",
		manifest(t):                         "90.84 spent, 245.16 saved\n",
	} {
		out, err := run(t, "preview", "-f", file, "--at", "2026-12-21", "--weeks", "1", "--price", "2")
		NewWithT(t).Expect(out, err).To(HaveSuffix("\nAt 2.00 per machine-hour: " + want))
	}
}

func TestCommandsRejectAPriceWithACurrency(t *testing.T) {
	for _, command := range []string{"preview", "status"} {
		NewWithT(t).Expect(run(t, command, "--price", "$1")).Error().To(MatchError(ContainSubstring(`"--price" flag: use a number above zero`)))
	}
}
