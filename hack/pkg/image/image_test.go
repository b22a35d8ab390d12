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

package image

import (
	"archive/tar"
	"context"
	"errors"
	"io"
	"log"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

var (
	amd64 = v1.Platform{OS: "linux", Architecture: "amd64"}
	arm64 = v1.Platform{OS: "linux", Architecture: "arm64"}
	// pause is the smallest image.
	pause  = Test()[0]
	source = Source{Dir: "../../..", Version: "v1.2.3", Revision: "0123abc", Repository: "Example-Org/fork"}
)

func built(t *testing.T, spec Spec, platform v1.Platform) v1.Image {
	t.Helper()
	img, err := Build(t.Context(), spec, source, platform)
	if err != nil {
		t.Fatal(err)
	}
	return img
}

// pauses builds the pause image once for each architecture.
var pauses = map[string]func() (v1.Image, error){}

func init() {
	for _, platform := range []v1.Platform{amd64, arm64} {
		pauses[platform.Architecture] = sync.OnceValues(func() (v1.Image, error) { return Build(context.Background(), pause, source, platform) })
	}
}

func TestTwoBuildsGiveTheSameDigest(t *testing.T) {
	g := NewWithT(t)
	first, err := pauses["arm64"]()
	g.Expect(err).NotTo(HaveOccurred())
	// The image must not depend on the path of the temporary directory.
	t.Setenv("TMPDIR", t.TempDir())
	digest, err := built(t, pause, arm64).Digest()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(first.Digest()).To(Equal(digest))
}

func TestBuildSetsConfigAndLabels(t *testing.T) {
	g := NewWithT(t)
	img, err := pauses["arm64"]()
	g.Expect(err).NotTo(HaveOccurred())
	config, err := img.ConfigFile()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(config.OS + "/" + config.Architecture).To(Equal("linux/arm64"))
	g.Expect(config.Config.Entrypoint).To(Equal([]string{"/pause"}))
	g.Expect(config.Config.User).To(Equal("65532:65532"))
	g.Expect(config.Created.Time).To(BeTemporally("==", time.Unix(0, 0)))
	g.Expect(config.Config.Labels).To(Equal(map[string]string{
		"org.opencontainers.image.title":       "pause",
		"org.opencontainers.image.description": "Pod sandbox for test nodes",
		"org.opencontainers.image.source":      "https://github.com/Example-Org/fork",
		"org.opencontainers.image.licenses":    "Apache-2.0",
		"org.opencontainers.image.vendor":      "5-Spot",
		"org.opencontainers.image.version":     "v1.2.3",
		"org.opencontainers.image.revision":    "0123abc",
	}))
}

// extract writes the files of an image to a directory, and returns their names.
func extract(t *testing.T, img v1.Image, dir string) []string {
	t.Helper()
	files := mutate.Extract(img)
	defer func() { _ = files.Close() }()
	var names []string
	for archive := tar.NewReader(files); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return names
		}
		if err != nil {
			t.Fatal(err)
		}
		names = append(names, header.Name)
		if header.Typeflag != tar.TypeReg {
			continue
		}
		data, err := io.ReadAll(archive)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, filepath.Base(header.Name)), data, header.FileInfo().Mode()); err != nil {
			t.Fatal(err)
		}
	}
}

func TestSandboxRunsUntilSignaled(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	img, err := pauses[hostArchitecture(t)]()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(extract(t, img, dir)).To(Equal([]string{"pause", "licenses", "licenses/LICENSE", "licenses/THIRD-PARTY-LICENSES"}))
	cmd := exec.Command(filepath.Join(dir, "pause"))
	g.Expect(cmd.Start()).To(Succeed())
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	g.Consistently(ended, "300ms").ShouldNot(Receive())
	g.Expect(cmd.Process.Signal(syscall.SIGCHLD)).To(Succeed())
	g.Consistently(ended, "100ms").ShouldNot(Receive())
	g.Expect(cmd.Process.Signal(syscall.SIGTERM)).To(Succeed())
	g.Eventually(ended, timeouts.Unit).Should(Receive(BeNil()))
}

func hostArchitecture(t *testing.T) string {
	t.Helper()
	out, err := exec.Command("go", "env", "GOHOSTARCH").Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(out))
}

func TestBuildAddsSeveralBinariesWithParentDirectories(t *testing.T) {
	g := NewWithT(t)
	spec := pause
	spec.Binaries = []Binary{{Package: "./test/pkg/images/pause", Path: "/opt/bin/one"}, {Package: "./test/pkg/images/pause", Path: "/opt/bin/two"}}
	img := built(t, spec, amd64)
	g.Expect(extract(t, img, t.TempDir())).To(HaveExactElements("opt", "opt/bin", "opt/bin/one", "opt/bin/two", HavePrefix("licenses"), HavePrefix("licenses"), HavePrefix("licenses")))
	config, err := img.ConfigFile()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(config.Config.Entrypoint).To(Equal([]string{"/opt/bin/one"}))
}

func TestBuildUsesPrebuiltBinary(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	file := filepath.Join(t.TempDir(), "there-already")
	g.Expect(os.WriteFile(file, []byte("a program"), 0o600)).To(Succeed())
	spec := pause
	spec.Binaries = []Binary{{File: file, Path: "/manager"}}
	g.Expect(extract(t, built(t, spec, amd64), dir)).To(Equal([]string{"manager"}))
	g.Expect(os.ReadFile(filepath.Join(dir, "manager"))).To(BeEquivalentTo("a program"))
}

func TestBuildReportsCauseOfFailure(t *testing.T) {
	g := NewWithT(t)
	spec := pause
	spec.Binaries = []Binary{{Package: "./no/such/command", Path: "/none"}}
	_, err := Build(t.Context(), spec, source, amd64)
	g.Expect(err).To(MatchError(And(ContainSubstring("image pause for linux/amd64: building ./no/such/command"), ContainSubstring("no/such/command"))))
	_, err = Build(t.Context(), Spec{Name: "empty"}, source, amd64)
	g.Expect(err).To(MatchError("image empty: no binary"))
}

func TestTarLayoutAndRegistryHoldTheSameImage(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	order := []v1.Platform{amd64, arm64}
	images := map[string]v1.Image{}
	for _, platform := range order {
		var err error
		images[platform.String()], err = pauses[platform.Architecture]()
		g.Expect(err).NotTo(HaveOccurred())
	}
	want, err := images[amd64.String()].ConfigName()
	g.Expect(err).NotTo(HaveOccurred())
	server := httptest.NewServer(registry.New(registry.Logger(log.New(io.Discard, "", 0))))
	t.Cleanup(server.Close)
	tag, err := name.NewTag(strings.TrimPrefix(server.URL, "http://") + "/5spot/pause:v1.2.3")
	g.Expect(err).NotTo(HaveOccurred())

	file := filepath.Join(dir, "deep", "pause-amd64.tar")
	g.Expect(WriteTar(file, tag, images[amd64.String()])).To(Succeed())
	fromTar, err := tarball.ImageFromPath(file, &tag)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(fromTar.ConfigName()).To(Equal(want))
	g.Expect(file + ".part").NotTo(BeAnExistingFile())

	index := Index(images, order)
	digest, err := index.Digest()
	g.Expect(err).NotTo(HaveOccurred())
	folder := filepath.Join(dir, "pause")
	for range 2 { // The second write replaces the first.
		g.Expect(WriteLayout(folder, index)).To(Succeed())
	}
	written, err := layout.ImageIndexFromPath(folder)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(written.Digest()).To(Equal(digest))

	pushed, err := Push(t.Context(), tag, index)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(pushed).To(Equal(tag.String() + "@" + digest.String()))
	pulled, err := remote.Image(tag, remote.WithPlatform(amd64))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(pulled.ConfigName()).To(Equal(want))

	server.Close()
	_, err = Push(t.Context(), tag, index)
	g.Expect(err).To(MatchError(ContainSubstring("pushing " + tag.String())))
}
