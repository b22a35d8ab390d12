//go:build e2e && periodic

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

// Package release_test rehearses a release by another owner, and installs it as a user who has no checkout.
package release_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

const (
	repository = "Example-Org/capi-schedules"
	// version is never released, so a checkout has no such tag.
	version       = release.NextVersion
	repositoryURL = "https://github.com/" + repository
)

// fakeGH replaces `gh release create`. It records its arguments and the notes, and copies the files to upload.
const fakeGH = `#!/usr/bin/env bash
set -eu
echo "$*" > "$DRAFT/arguments"
while (($# > 0)); do
  if [ "$1" = --notes-file ]; then
    cp "$2" "$DRAFT/notes.md"
    shift
  elif [ -f "$1" ]; then
    cp "$1" "$DRAFT/files"
  fi
  shift
done
`

var (
	ctx  context.Context
	root string
	work *workdir.Dir

	network  *nodes.Network
	registry *images.Registry
	// registryHost is the loopback address of the registry that replaces ghcr.io.
	registryHost string
	// attested holds the checksums that the workflow passes to its attestation step.
	attested string
)

func TestRelease(t *testing.T) { expectations.Run(t, "A rehearsed release") }

var _ = BeforeSuite(func(setup SpecContext) {
	var begun func() bool
	ctx, begun = expectations.SuiteContext(setup)
	defer begun()

	var err error
	root, err = binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	work, err = workdir.New("release")
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(work.Close()).To(Succeed()) })
	network, err = nodes.NewNetwork(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(network.Close()).To(Succeed()) })

	// The registry starts without this provider's images.
	sandbox, err := images.Build(ctx)
	Expect(err).NotTo(HaveOccurred())
	clusterAPI, err := images.BuildClusterAPI(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	registry, err = images.Serve(ctx, network.Address(), slices.Concat(sandbox, clusterAPI))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(registry.Close()).To(Succeed()) })
	registryHost, err = registry.ListenOnLoopback(ctx)
	Expect(err).NotTo(HaveOccurred())

	runWorkflow()
})

// runWorkflow runs the commands of the workflow's job "release", except the check that needs internet access.
func runWorkflow() {
	GinkgoHelper()
	var workflow struct {
		Env  map[string]string
		Jobs map[string]struct {
			Steps []struct {
				Run  string
				With map[string]any
			}
		}
	}
	Expect(yaml.Unmarshal([]byte(read(filepath.Join(root, ".github/workflows/release.yaml"))), &workflow)).To(Succeed())
	for _, dir := range []string{"tools", "draft/files"} {
		Expect(os.MkdirAll(work.Path(dir), 0o755)).To(Succeed())
	}
	Expect(os.WriteFile(work.Path("tools", "gh"), []byte(fakeGH), 0o755)).To(Succeed())

	env := append(os.Environ(), "PATH="+work.Path("tools")+":"+os.Getenv("PATH"), "DRAFT="+work.Path("draft"),
		// Variables in MAKEFLAGS override both the Makefile and the caller's environment.
		"MAKEFLAGS=BIN="+work.Path("bin")+" REGISTRY_HOST="+registryHost+" PLATFORMS=linux/"+runtime.GOARCH)
	env = slices.DeleteFunc(env, func(variable string) bool { return strings.HasPrefix(variable, "REGISTRY=") })
	expressions := strings.NewReplacer("${{ inputs.version }}", version, "${{ github.repository }}", repository)
	for name, value := range workflow.Env {
		env = append(env, name+"="+expressions.Replace(value))
	}
	for _, step := range workflow.Jobs["release"].Steps {
		if subjects, attests := step.With["subject-checksums"].(string); attests {
			attested = read(work.Path(subjects))
		}
		if step.Run != "" && step.Run != "make vulncheck" {
			run(root, env, step.Run)
		}
	}
}

// run runs a script that must succeed, and returns its output.
func run(dir string, env []string, script string) string {
	GinkgoHelper()
	out, err := try(dir, env, script)
	Expect(err).NotTo(HaveOccurred(), "$ %s\n%s", script, out)
	return out
}

func try(dir string, env []string, script string) (string, error) {
	cmd := exec.CommandContext(ctx, "bash", "-e", "-o", "pipefail", "-c", script)
	cmd.Dir = dir
	cmd.Env = env
	out, err := cmd.CombinedOutput()
	GinkgoWriter.Printf("$ %s\n%s", script, out)
	return string(out), err
}

func read(file string) string {
	GinkgoHelper()
	data, err := os.ReadFile(file)
	Expect(err).NotTo(HaveOccurred())
	return string(data)
}

// uploaded returns the path of a file of the draft. Without a name, it returns their directory.
func uploaded(name ...string) string {
	return filepath.Join(work.Path("draft", "files"), filepath.Join(name...))
}

// releasedImage returns the reference that the release lists for an image.
func releasedImage(name string) string {
	GinkgoHelper()
	references := strings.Fields(read(uploaded(release.ImagesFile)))
	var found string
	Expect(references).To(ContainElement(MatchRegexp(`^%s/example-org/%s:%s@sha256:[0-9a-f]{64}$`, registryHost, name, version), &found))
	return found
}
