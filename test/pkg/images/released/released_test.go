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

// sectionsOf returns the second-level headings of a page.
func sectionsOf(g Gomega, page string) (sections []string) {
	text, err := os.ReadFile(filepath.Join("../../../..", page))
	g.Expect(err).NotTo(HaveOccurred())

	for line := range strings.Lines(string(text)) {
		heading, isSection := strings.CutPrefix(line, "## ")
		if isSection {
			sections = append(sections, strings.TrimSpace(heading))
		}
	}
	return sections
}

func TestVersionsStartWithTheLatestAndEachHasASection(t *testing.T) {
	g := NewWithT(t)
	versions, err := Versions()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(versions).To(ContainElement("v0.1.0"))
	g.Expect(versions[0]).To(Equal(Latest))
	g.Expect(sectionsOf(g, "CHANGELOG.md")).To(Equal(append([]string{"Next release"}, versions...)))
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
