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

func TestListFailuresCopiesTheOutputAndAddsACommandForEachFailure(t *testing.T) {
	const passed = "ok  \tm/good\t0.1s\n"
	const failed = "--- FAIL: TestA (0.00s)\n    --- FAIL: TestA/one (0.00s)\n--- FAIL: TestB (0.00s)\nFAIL\nFAIL\tm/bad\t1s\n" +
		"--- FAIL: TestSuite (9.00s)\n        Rerun: the suite's command\nFAIL\tm/suite\t9s\n" +
		"FAIL\tm/broken [build failed]\nFAIL\n"
	t.Setenv("TEST_TARGET", "test-unit")
	t.Setenv("SERVERS", "")
	g := NewWithT(t)

	var out strings.Builder
	g.Expect(listFailures(strings.NewReader(passed), &out)).To(Succeed())
	g.Expect(out.String()).To(Equal(passed))

	out.Reset()
	g.Expect(listFailures(strings.NewReader(passed+failed), &out)).To(Succeed())
	g.Expect(out.String()).To(Equal(passed + failed + `
=== failed
Rerun: make test-unit PACKAGES=m/bad GOTEST_ARGS="-run '^TestA\z/^one\z'"
Rerun: make test-unit PACKAGES=m/bad GOTEST_ARGS="-run '^TestB\z'"
Rerun: the suite's command
Rerun: make test-unit PACKAGES=m/broken
`))
}
