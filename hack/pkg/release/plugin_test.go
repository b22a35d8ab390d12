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
	"bytes"
	"crypto/sha256"
	"debug/macho"
	"debug/pe"
	"encoding/hex"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
)

// plugin is an entry of krew's manifest.
type plugin struct {
	Selector         struct{ MatchLabels map[string]string }
	URI, SHA256, Bin string
}

func TestWritePluginMatchesKrewManifest(t *testing.T) {
	g, o, dir := NewWithT(t), options(), t.TempDir()
	g.Expect(release.WritePlugin(t.Context(), t.Output(), dir, o, v1.Platform{OS: "linux", Architecture: runtime.GOARCH})).To(Succeed())
	archive := "kubectl-5spot-linux-" + runtime.GOARCH + ".tar.gz"
	g.Expect(names(g, dir)).To(ConsistOf(archive, "krew-5spot.yaml"))

	data, err := os.ReadFile(filepath.Join(dir, "krew-5spot.yaml"))
	g.Expect(err).NotTo(HaveOccurred())
	var manifest struct {
		Metadata struct{ Name string }
		Spec     struct {
			Version   string
			Platforms []plugin
		}
	}
	g.Expect(yaml.Unmarshal(data, &manifest)).To(Succeed())
	g.Expect(manifest.Metadata.Name).To(Equal("5spot"))
	g.Expect(manifest.Spec.Version).To(Equal("v0.1.0"))
	g.Expect(manifest.Spec.Platforms).To(HaveLen(1))
	platform := manifest.Spec.Platforms[0]
	g.Expect(platform.Selector.MatchLabels).To(Equal(map[string]string{"os": "linux", "arch": runtime.GOARCH}))
	g.Expect(platform.URI).To(HaveSuffix("/releases/download/v0.1.0/" + archive))
	packed, err := os.ReadFile(filepath.Join(dir, archive))
	g.Expect(err).NotTo(HaveOccurred())
	sum := sha256.Sum256(packed)
	g.Expect(platform.SHA256).To(Equal(hex.EncodeToString(sum[:])))

	out, err := exec.CommandContext(t.Context(), "tar", "-xzf", filepath.Join(dir, archive), "-C", dir).CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(out))
	g.Expect(filepath.Join(dir, "LICENSE")).To(BeARegularFile())
	g.Expect(os.ReadFile(filepath.Join(dir, "THIRD-PARTY-LICENSES"))).To(ContainSubstring("github.com/spf13/cobra@"))
	out, err = exec.CommandContext(t.Context(), filepath.Join(dir, platform.Bin), "--version").CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(out))
	g.Expect(string(out)).To(Equal("kubectl 5spot version v0.1.0\n"))
}

// An empty main package is enough to check the binary formats, and is fast to cross-compile.
func TestWritePluginBuildsForWindowsAndMacOS(t *testing.T) {
	g, o, dir := NewWithT(t), options(), t.TempDir()
	o.Root = t.TempDir()
	for name, text := range map[string]string{
		"go.mod": "module tiny", "LICENSE": "", "cmd/kubectl-5spot/main.go": "package main\nfunc main() {}",
	} {
		file := filepath.Join(o.Root, name)
		g.Expect(os.MkdirAll(filepath.Dir(file), 0o755)).To(Succeed())
		g.Expect(os.WriteFile(file, []byte(text), 0o600)).To(Succeed())
	}
	g.Expect(release.PluginPlatforms).To(ContainElements(v1.Platform{OS: "windows", Architecture: "amd64"}, v1.Platform{OS: "darwin", Architecture: "arm64"}))
	var progress bytes.Buffer
	g.Expect(release.WritePlugin(t.Context(), &progress, dir, o, v1.Platform{OS: "windows", Architecture: "amd64"}, v1.Platform{OS: "darwin", Architecture: "arm64"})).To(Succeed())
	g.Expect(progress.String()).To(Equal("building kubectl-5spot for windows/amd64 (1 of 2)\nbuilding kubectl-5spot for darwin/arm64 (2 of 2)\n"))
	data, err := os.ReadFile(filepath.Join(dir, "krew-5spot.yaml"))
	g.Expect(err).NotTo(HaveOccurred())
	var manifest struct{ Spec struct{ Platforms []plugin } }
	g.Expect(yaml.Unmarshal(data, &manifest)).To(Succeed())
	g.Expect(manifest.Spec.Platforms).To(HaveLen(2))
	for _, p := range manifest.Spec.Platforms {
		out, err := exec.CommandContext(t.Context(), "tar", "-xzf", filepath.Join(dir, filepath.Base(p.URI)), "-C", dir, p.Bin).CombinedOutput()
		g.Expect(err).NotTo(HaveOccurred(), string(out))
	}
	windows, err := pe.Open(filepath.Join(dir, "kubectl-5spot.exe"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(windows.Close()).To(Succeed())

	mac, err := macho.Open(filepath.Join(dir, "kubectl-5spot"))
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { _ = mac.Close() }()
	const uuid = 0x1b // LC_UUID
	var commands []uint32
	for _, load := range mac.Loads {
		commands = append(commands, mac.ByteOrder.Uint32(load.Raw()))
	}
	g.Expect(commands).To(ContainElement(uint32(uuid)))
}
