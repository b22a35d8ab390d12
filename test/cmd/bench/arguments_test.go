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
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestParseArgumentsSelectsBenchmarksWithTheirSizes(t *testing.T) {
	g := NewWithT(t)
	for arguments, want := range map[string]string{
		"fleet":                  "fleet=100",
		"fleet fleet --fleet=3":  "fleet=3",
		"taints --fleet=3":       "taints=60",
		"taints fleet --fleet=0": "taints=60",
	} {
		chosen, err := parseArguments(strings.Fields(arguments))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(chosen).To(HaveLen(1), arguments)
		g.Expect(fmt.Sprintf("%s=%d", chosen[0].name, chosen[0].size)).To(Equal(want), arguments)
	}
	g.Expect(parseArguments([]string{"--fleet=0"})).To(HaveLen(len(benchmarks) - 1))
}

func TestParseArgumentsListsTheBenchmarksForAnUnknownName(t *testing.T) {
	_, err := parseArguments([]string{"flet"})
	NewWithT(t).Expect(err).To(MatchError(MatchRegexp(`unknown benchmark "flet"; choose from .*fleet`)))
}
