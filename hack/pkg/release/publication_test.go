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
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
)

func TestCheckAcceptsOnlyNewVersionsThatClusterctlCanInstall(t *testing.T) {
	g, o := NewWithT(t), options()
	metadata, err := os.ReadFile(filepath.Join(o.Root, "metadata.yaml"))
	g.Expect(err).NotTo(HaveOccurred())
	o.Root = t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(o.Root, "metadata.yaml"), metadata, 0o600)).To(Succeed())
	git := exec.CommandContext(t.Context(), "bash", "-ec", "git init --quiet; git tag v0.2.0 $(git hash-object -w metadata.yaml)")
	git.Dir = o.Root
	out, err := git.CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(out))

	for _, o.Version = range []string{"v0.2.1", "v0.2.1-rc.1"} {
		g.Expect(release.Check(t.Context(), o)).To(Succeed())
	}
	for version, message := range map[string]string{
		"0.2.1":        "must have the form v0.2.0",
		"v0.2":         "must have the form v0.2.0",
		"v0.2.1+build": "must have the form v0.2.0",
		"v7.3.0":       "metadata.yaml has no release series for v7.3.0",
		"v0.2.0":       "the tag v0.2.0 already exists",
	} {
		o.Version = version
		g.Expect(release.Check(t.Context(), o)).To(MatchError(ContainSubstring(message)), version)
	}
}

func TestReadDigestsRejectsImagesOfAnotherBuild(t *testing.T) {
	g, o, dir := NewWithT(t), options(), t.TempDir()
	g.Expect(release.ReadDigests(dir, o)).Error().To(MatchError(ContainSubstring("run `make images ARGS=--push`")))

	var list strings.Builder
	for _, spec := range image.Release() {
		list.WriteString("registry.example.com/team/" + spec.Name + ":v0.1.0@sha256:" + spec.Name + "\n")
	}
	g.Expect(os.WriteFile(filepath.Join(dir, image.PushedFile), []byte(list.String()), 0o600)).To(Succeed())
	g.Expect(release.ReadDigests(dir, o)).To(And(HaveLen(3), HaveKeyWithValue("aether-guard", "sha256:aether-guard")))

	o.Tag = "v0.1.1"
	g.Expect(release.ReadDigests(dir, o)).Error().To(MatchError(ContainSubstring(":v0.1.1 was not pushed")))
}
