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

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

func TestReadOnlyCommandsAcceptTheNameOfACluster(t *testing.T) {
	logInToFleet(t, threeClusters())
	for _, command := range []string{"status", "explain", "preview"} {
		for cluster, want := range map[string]int{"ci": 3, "dev-1": 1} {
			t.Run(command+" "+cluster, func(t *testing.T) {
				g := NewWithT(t)
				const names = " -o jsonpath={.items[*].name}"
				typed, _, err := executeLine(t, command+" cluster/"+cluster+names)
				g.Expect(strings.Fields(typed), err).To(HaveLen(want))
				bare, warnings, err := executeLine(t, command+" "+cluster+names)
				g.Expect(bare, warnings, err).To(Equal(typed))
			})
		}
	}
}

func TestTheNameOfAScheduleTakesPrecedenceOverThatOfACluster(t *testing.T) {
	f := threeClusters()
	f.Machine("ci", "dev-1", environment.AlwaysOpen(), true)
	logInToFleet(t, f)
	for line, want := range map[string]string{
		"explain dev-1 -o jsonpath={.kind}":         "^ScheduledMachine$",
		"preview dev-1 -o jsonpath={.kind}":         "^ScheduledMachine$",
		"status dev-1 -o jsonpath={.items[*].kind}": "^ScheduledMachineWarning: .* use cluster/dev-1\n$",
	} {
		out, warnings, err := executeLine(t, line)
		NewWithT(t).Expect(out+warnings, err).To(MatchRegexp(want), line)
	}
}

func TestCommandsSayWhatToTypeForTheNameOfAnotherKind(t *testing.T) {
	logInToFleet(t, threeClusters())
	const cluster, deployment = "dev-1 is a Cluster: use cluster/dev-1", "workers is a MachineDeployment: use md/workers"
	const nothing = "nothing found for typo in namespace default: list the names with `kubectl 5spot status -A -o wide`"
	for line, want := range map[string]string{
		"start dev-1 --for 1h": cluster,
		"stop dev-1":           cluster,
		"resume dev-1":         cluster,
		"nodes dev-1":          cluster,
		"stop workers":         deployment,
		"explain workers":      deployment,
		"preview spot":         "spot is a MachinePool: use mp/spot",
		"status typo":          nothing,
		"explain typo":         nothing,
		"stop typo":            nothing,
	} {
		_, _, err := executeLine(t, line)
		NewWithT(t).Expect(err).To(MatchError(want), line)
	}
}
