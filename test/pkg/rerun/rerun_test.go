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

package rerun

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestTestRepeatsTheCommandThatStartedTheRun(t *testing.T) {
	const test, pattern = "TestA/one", `-run '^TestA\z/^one\z'`
	for name, row := range map[string]struct{ target, servers, test, want string }{
		"go test":           {"", "", test, "go test -tags=e2e ./internal/a " + pattern},
		"make":              {"test-unit", "", test, `make test-unit PACKAGES=./internal/a GOTEST_ARGS="` + pattern + `"`},
		"a whole package":   {"test", "", "", "make test PACKAGES=./internal/a"},
		"selected servers":  {"test", "conda", "", "make test PACKAGES=./internal/a SERVERS=conda"},
		"a mirror's secret": {"test", "https://user:secret@mirror.example.com", "", "make test PACKAGES=./internal/a"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv(targetVariable, row.target)
			t.Setenv("SERVERS", row.servers)
			NewWithT(t).Expect(Test("e2e", module+"/internal/a", row.test)).To(Equal(Prefix + row.want))
		})
	}
}

func TestSpecSelectsOnlyThatSpecAfterTheShellAndMakeHaveReadTheCommand(t *testing.T) {
	const text = "A pool's `size` (in \"$HOME\") isn't #1, 100% or é! \\ [a|b]*"
	g, dir := NewWithT(t), t.TempDir()
	t.Setenv(targetVariable, "test")
	t.Setenv("MAKEFLAGS", "")
	g.Expect(os.WriteFile(filepath.Join(dir, "Makefile"), []byte("test:\n\t@printf %s $(GOTEST_ARGS) > flags\n"), 0o600)).To(Succeed())
	focusOf := func(line string) string {
		command := exec.CommandContext(t.Context(), "bash", "-c", strings.TrimPrefix(line, Prefix))
		command.Dir = dir
		g.Expect(command.CombinedOutput()).Error().NotTo(HaveOccurred())
		flags, err := os.ReadFile(filepath.Join(dir, "flags"))
		g.Expect(err).NotTo(HaveOccurred())
		return strings.TrimPrefix(string(flags), "-ginkgo.focus=")
	}

	spec := focusOf(Spec("", "./a", "Pools", text))
	g.Expect("Pools " + text).To(MatchRegexp(spec))
	g.Expect("Pools " + text + " twice").NotTo(MatchRegexp(spec))
	g.Expect("Pools Paused: " + text).NotTo(MatchRegexp(spec))

	container := focusOf(Container("", "./a", "Pools", text))
	g.Expect("Pools " + text + " twice").To(MatchRegexp(container))
	g.Expect("Pools Paused: " + text + " twice").NotTo(MatchRegexp(container))
}
