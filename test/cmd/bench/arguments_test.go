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
	"io"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestParseArgumentsRunsABenchmarkForEachReleasedName(t *testing.T) {
	const released = `bookings clusters empty-fleet fleet gate-clusters gate-reboots gates guard machine-cost manypools
		manyselector manyspread metrics nodes open pool-cost pools ready reboots schedule selector shared silent spread
		starts status taints webhook windows`
	g := NewWithT(t)
	for name := range strings.FieldsSeq(released) {
		var warnings strings.Builder
		chosen, err := parseArguments([]string{name, "--" + name + "=3"}, &warnings)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(chosen).To(HaveLen(1), name)
		g.Expect(chosen[0].size).To(Equal(3), name)
		if chosen[0].name != name {
			g.Expect(warnings.String()).To(ContainSubstring("%s has been deprecated, running %s", name, chosen[0].name))
		}
	}
}

func TestParseArgumentsLetsADeprecatedFlagOnlyShortenItsOwnRun(t *testing.T) {
	g := NewWithT(t)
	for arguments, want := range map[string]string{
		"gates --gates=5000":               "fleet=100",
		"windows open":                     "machine-cost=200",
		"machine-cost windows --windows=0": "machine-cost=200",
		"taints windows --windows=0":       "taints=60",
	} {
		chosen, err := parseArguments(strings.Fields(arguments), io.Discard)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(chosen).To(HaveLen(1), arguments)
		g.Expect(fmt.Sprintf("%s=%d", chosen[0].name, chosen[0].size)).To(Equal(want), arguments)
	}
	g.Expect(parseArguments([]string{"--windows=0"}, io.Discard)).To(HaveLen(len(benchmarks)))
}
