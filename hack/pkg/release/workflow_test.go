//go:build extended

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

package release_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

func TestWorkflowsPinActionsByHash(t *testing.T) {
	g := NewWithT(t)
	files, err := filepath.Glob("../../../.github/workflows/*")
	g.Expect(err).NotTo(HaveOccurred())
	var actions []string
	for _, file := range files {
		text, err := os.ReadFile(file)
		g.Expect(err).NotTo(HaveOccurred())
		actions = append(actions, regexp.MustCompile(`uses: [^.].*`).FindAllString(string(text), -1)...)
	}
	g.Expect(actions).To(HaveEach(MatchRegexp(`@[0-9a-f]{40} # v\d+\.\d+\.\d+$`)))
}

func TestReleaseWorkflowWaitsForUpgradesButForNoRandomSearch(t *testing.T) {
	g := NewWithT(t)
	text, err := os.ReadFile("../../../.github/workflows/release.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	var workflow struct {
		Jobs map[string]struct {
			Needs any
			With  struct{ Parts string }
		}
	}
	g.Expect(yaml.Unmarshal(text, &workflow)).To(Succeed())
	g.Expect(workflow.Jobs["release"].Needs).To(ConsistOf("ci", "periodic"))
	parts := strings.Fields(workflow.Jobs["periodic"].With.Parts)
	g.Expect(parts).To(ContainElements("recovery", "e2e", "compat"))
	g.Expect(parts).NotTo(ContainElement(BeElementOf("schedules", "sequences", "failed-windows", "fuzz")))
}

func TestOnlyItsOwnWorkflowRunsTheSearchWithKnownFailures(t *testing.T) {
	g := NewWithT(t)
	cmd := exec.CommandContext(t.Context(), "make", "--no-print-directory", "list-parts")
	cmd.Dir = options().Root
	cmd.Env = []string{"PATH=" + os.Getenv("PATH")} // A make target that runs this test may have set PARTS.
	parts, err := cmd.Output()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(strings.Fields(string(parts))).To(And(ContainElement("sequences"), Not(ContainElement("failed-windows"))))

	workflow, err := os.ReadFile("../../../.github/workflows/failed-windows.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(workflow)).To(And(ContainSubstring("cron:"), ContainSubstring("command: make test-failed-windows")))
}

func TestMakeTakesTheRegistryFromTheRepository(t *testing.T) {
	g := NewWithT(t)
	cmd := exec.CommandContext(t.Context(), "make", "--dry-run", "images", "release-upload", "REPOSITORY=Example-Org/fork", "VERSION=v0.2.0-rc.1")
	cmd.Dir = options().Root
	out, err := cmd.CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(out))
	g.Expect(string(out)).To(ContainSubstring("--registry=ghcr.io/example-org --tag=v0.2.0-rc.1 --github-repository=Example-Org/fork"))
	g.Expect(string(out)).To(ContainSubstring("--repo Example-Org/fork --prerelease"))
}
