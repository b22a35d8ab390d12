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

func TestReportListsFailuresWithRerunCommands(t *testing.T) {
	t.Setenv("TEST_TARGET", "")
	g := NewWithT(t)
	var out strings.Builder
	err := report(strings.NewReader(`{"Action":"start","Package":"m/good"}
{"Action":"output","Package":"m/good","Output":"ok  \tm/good\t0.1s\n"}
{"Action":"pass","Package":"m/good"}
{"Action":"start","Package":"m/bad"}
{"Action":"output","Package":"m/bad","Test":"TestA","Output":"=== RUN TestA\n"}
{"Action":"output","Package":"m/bad","Test":"TestA/one_of_two","Output":"    a_test.go:7: expected 1, was 2\n"}
{"Action":"fail","Package":"m/bad","Test":"TestA/one_of_two"}
{"Action":"fail","Package":"m/bad","Test":"TestA"}
{"Action":"output","Package":"m/bad","Output":"FAIL\n"}
{"Action":"fail","Package":"m/bad","Elapsed":1}
`), &out, []string{"-tags=integration,extended", "-p", "4"}, nil)
	g.Expect(out.String()).To(HavePrefix("ok  \tm/good\t0.1s\nFAIL\tm/bad\t1.000s\n"))
	g.Expect(err).To(MatchError(HaveSuffix("a_test.go:7: expected 1, was 2\nRerun: go test -tags=integration,extended m/bad -run '^TestA\\z/^one_of_two\\z'")))
}

func TestBuildTagsReturnsTheLastTags(t *testing.T) {
	g := NewWithT(t)
	g.Expect(buildTags([]string{"./..."})).To(BeEmpty())
	g.Expect(buildTags([]string{"-tags=integration", "-tags", "e2e", "./..."})).To(Equal("e2e"))
}

func TestReportCountsTheTestsAndSpecsThatRan(t *testing.T) {
	g := NewWithT(t)
	var out strings.Builder
	g.Expect(report(strings.NewReader(`{"Action":"output","Package":"m/a","Test":"TestA","Output":"Ran 12 of 30 Specs in 1.000 seconds\n"}
{"Action":"pass","Package":"m/a","Test":"TestA"}
{"Action":"pass","Package":"m/a"}
{"Action":"output","Package":"m/b","Test":"TestB","Output":"Ran 3 of 3 Specs in 1.000 seconds\n"}
{"Action":"pass","Package":"m/b","Test":"TestB/subtest"}
{"Action":"pass","Package":"m/b","Test":"TestB"}
{"Action":"skip","Package":"m/b","Test":"TestC"}
`), &out, nil, nil)).To(Succeed())
	g.Expect(out.String()).To(HavePrefix("skip\tm/b\tTestC: \nran 2 Go tests and 15 Ginkgo specs in "))
}

func TestReportNamesASkippedTestAndItsReason(t *testing.T) {
	g := NewWithT(t)
	var out strings.Builder
	err := report(strings.NewReader(`{"Action":"start","Package":"m/a"}
{"Action":"output","Package":"m/a","Test":"TestA","Output":"    a_test.go:7: this process may not mount\n"}
{"Action":"output","Package":"m/a","Test":"TestA","Output":"--- SKIP: TestA (0.00s)\n"}
{"Action":"skip","Package":"m/a","Test":"TestA"}
`), &out, nil, nil)
	g.Expect(err).To(MatchError(errNothingRan))
	g.Expect(out.String()).To(HavePrefix("skip\tm/a\tTestA: this process may not mount\n"))
}

func TestReportNoticesAFocusThatMatchesNoSpec(t *testing.T) {
	NewWithT(t).Expect(report(strings.NewReader(`{"Action":"output","Package":"m/a","Test":"TestA","Output":"Ran 0 of 30 Specs in 0.001 seconds\n"}
{"Action":"pass","Package":"m/a","Test":"TestA"}
{"Action":"pass","Package":"m/a"}
`), &strings.Builder{}, nil, nil)).To(MatchError(errNothingRan))
}

func TestExcerptKeepsTheStartAndEndOfALongFailure(t *testing.T) {
	g := NewWithT(t)
	for _, beginning := range []string{"    a_test.go:7: \nExpected <len:40>\n", "panic: nil map\n"} {
		for fields := range 100 {
			summary := excerpt(strings.Repeat("    a_test.go:5: fine\n", 50) + beginning + strings.Repeat("field\n", fields) + "to have length 36\n")
			g.Expect(summary).To(And(ContainSubstring(beginning), HaveSuffix("to have length 36")))
			g.Expect(strings.Count(summary, "\n")).To(BeNumerically("<", 40))
		}
	}
}

func TestReportListsTheFiveSlowestPackages(t *testing.T) {
	g := NewWithT(t)
	var events, out strings.Builder
	for _, seconds := range []int{3, 1, 6, 2, 5, 4} {
		fmt.Fprintf(&events, `{"Action":"pass","Package":"m/p%d","Test":"TestA"}`+"\n", seconds)
		fmt.Fprintf(&events, `{"Action":"pass","Package":"m/p%d","Elapsed":%[1]d}`+"\n", seconds)
	}
	g.Expect(report(strings.NewReader(events.String()), &out, nil, nil)).To(Succeed())
	g.Expect(out.String()).To(HaveSuffix("slowest packages:\n    6 s  m/p6\n    5 s  m/p5\n    4 s  m/p4\n    3 s  m/p3\n    2 s  m/p2\n"))
}

func TestExcerptKeepsTheCommandOfEachFailedSpec(t *testing.T) {
	output := "    run.go:7: \n" + strings.Repeat(strings.Repeat("field\n", 50)+"Rerun: make test\n", 3)
	NewWithT(t).Expect(strings.Count(excerpt(output), "Rerun: make test")).To(Equal(3))
}

func TestDescribeLogsNamesTheirDirectory(t *testing.T) {
	t.Setenv("ARTIFACTS", "/logs")
	NewWithT(t).Expect(describeLogs()).To(HaveSuffix("logs are in /logs"))
}
