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

package release_test

import (
	"fmt"
	"os"
	"regexp"
	"runtime"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
)

const pluginArchive = "kubectl-5spot-linux-" + runtime.GOARCH + ".tar.gz"

var _ = Describe("The draft", func() {
	It("creates its tag at the built commit when it is published", func() {
		commit := strings.TrimSpace(run(root, nil, "git rev-parse HEAD"))
		Expect(read(work.Path("draft", "arguments"))).To(And(
			HavePrefix("release create %s --draft --target %s ", version, commit),
			ContainSubstring("--repo "+repository),
			Not(ContainSubstring("--verify-tag"))))
	})

	It("names neither the registry nor the pages of the original owner", func() {
		// Binaries and SBOMs contain the Go module path, which is not a link.
		const addresses = `ghcr\.io/5spot|https?://github\.com/5spot`
		files, err := os.ReadDir(uploaded())
		Expect(err).NotTo(HaveOccurred())
		for _, file := range files {
			search := fmt.Sprintf("gzip --decompress --stdout --force %s | { grep --text --only-matching -iE '(%s).{0,80}' || (($? == 1)); }", file.Name(), addresses)
			Expect(run(uploaded(), nil, search)).To(BeEmpty(), file.Name())
		}
		Expect(read(work.Path("draft", "notes.md"))).NotTo(MatchRegexp(addresses))
	})

	It("links to the repository that published it", func() {
		Expect(read(uploaded(release.PluginFile))).To(ContainSubstring("uri: %s/releases/download/%s/%s", repositoryURL, version, pluginArchive))
		for _, alerts := range []string{"alerts-5spot.yaml", "alerts-aether.yaml"} {
			links := regexp.MustCompile(`https://github\.com\S*`).FindAllString(read(uploaded(alerts)), -1)
			Expect(links).To(HaveEach(HavePrefix("%s/blob/%s/docs/", repositoryURL, version)))
		}
		for _, spec := range image.Release() {
			Expect(labelsOf(releasedImage(spec.Name))).To(HaveKeyWithValue("org.opencontainers.image.source", repositoryURL))
		}
	})

	It("has checksums, and attests every file and image", func() {
		run(uploaded(), nil, "sha256sum --check --strict "+release.ChecksumsFile)
		subjects := strings.Split(strings.TrimSpace(run(uploaded(), nil, "sha256sum *")), "\n")
		Expect(subjects).To(ContainElement(HaveSuffix("headlamp-5spot.tar.gz")))
		for _, spec := range image.Release() {
			_, digest, _ := strings.Cut(releasedImage(spec.Name), "@sha256:")
			subjects = append(subjects, fmt.Sprintf("%s  %s/example-org/%s", digest, registryHost, spec.Name))
		}
		Expect(strings.Split(strings.TrimSpace(attested), "\n")).To(ConsistOf(subjects))
	})

	It("has SBOMs that list the dependencies and the installed Go", func() {
		installed := strings.TrimSpace(run(root, nil, "go env GOVERSION"))
		names := []string{"kubectl-5spot"}
		for _, spec := range image.Release() {
			names = append(names, spec.Name)
		}
		for _, name := range names {
			sbom := read(uploaded(name + "-linux-" + runtime.GOARCH + ".spdx.json"))
			Expect(regexp.MustCompile(`pkg:golang/[^"]+`).FindAllString(sbom, -1)).To(ContainElements(
				"pkg:golang/stdlib@"+strings.TrimPrefix(installed, "go"), HavePrefix("pkg:golang/k8s.io/client-go@")), name)
		}
		Expect(read(work.Path("draft", "notes.md"))).To(ContainSubstring("built with " + installed))
	})
})
