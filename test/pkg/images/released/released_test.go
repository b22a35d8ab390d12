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

package released

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// git runs a Git command with a test identity, and returns its output.
func git(g Gomega, dir string, args ...string) string {
	cmd := exec.Command("git", append([]string{"-c", "user.name=test", "-c", "user.email=test@example.com", "-C", dir}, args...)...)
	out, err := cmd.CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(out))
	return strings.TrimSpace(string(out))
}

func TestVersionsStartWithTheLatest(t *testing.T) {
	g := NewWithT(t)
	versions, err := Versions()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(versions).To(ContainElement("v0.1.0"))
	g.Expect(versions[0]).To(Equal(Latest))
}

// The steps from the latest release are in the changelog.
func TestEachOlderStepNamesAnOlderReleaseAndItsMoment(t *testing.T) {
	g := NewWithT(t)
	versions, err := Versions()
	g.Expect(err).NotTo(HaveOccurred())
	text, err := os.ReadFile(filepath.Join("../../../..", Page))
	g.Expect(err).NotTo(HaveOccurred())
	_, steps, hasTable := strings.Cut(string(text), "| Your release | When | If you have | Do this |\n|---|---|---|---|\n")
	g.Expect(hasTable).To(BeTrue())

	for row := range strings.Lines(steps) {
		cells := strings.Split(strings.TrimPrefix(row, "| "), " | ")
		g.Expect(cells).To(HaveLen(4), row)
		g.Expect(strings.TrimPrefix(cells[0], "Up to ")).To(BeElementOf(versions[1:]), row)
		g.Expect(cells[1]).To(BeElementOf("Before", "After", "Scripts"), row)
	}
}

func TestUnpackRejectsAnUnknownVersion(t *testing.T) {
	NewWithT(t).Expect(Unpack(t.Context(), "v0.0.1", t.TempDir())).To(MatchError(ContainSubstring(`has no release "v0.0.1"`)))
}

func TestUnpackReadsSourcesFromGitHistory(t *testing.T) {
	g, full, dir := NewWithT(t), t.TempDir(), t.TempDir()
	git(g, full, "init", "--quiet")
	commit := func(content string) string {
		g.Expect(os.WriteFile(filepath.Join(full, "file"), []byte(content), 0o600)).To(Succeed())
		git(g, full, "add", "file")
		git(g, full, "commit", "--quiet", "--message="+content)
		return git(g, full, "rev-parse", "HEAD")
	}
	released := commit("released")
	commit("newest")

	g.Expect(unpack(t.Context(), full, released, filepath.Join(dir, "sources"))).To(Succeed())
	g.Expect(os.ReadFile(filepath.Join(dir, "sources", "file"))).To(BeEquivalentTo("released"))
	g.Expect(filepath.Join(dir, "sources.tar")).NotTo(BeAnExistingFile())

	shallow := filepath.Join(dir, "shallow")
	git(g, dir, "clone", "--quiet", "--depth=1", "file://"+full, shallow)
	g.Expect(unpack(t.Context(), shallow, released, filepath.Join(dir, "none"))).To(MatchError(
		ContainSubstring("commit " + released[:7] + " is not in the history of this checkout; run `git fetch --unshallow`")))
	g.Expect(filepath.Join(dir, "none")).NotTo(BeADirectory())
	git(g, shallow, "fetch", "--quiet", "--unshallow")
	g.Expect(unpack(t.Context(), shallow, released, filepath.Join(dir, "fetched"))).To(Succeed())
}
