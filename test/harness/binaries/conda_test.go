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

package binaries

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/timeouts"
)

func TestFetchFromCondaLeavesNothingBehindIfItFails(t *testing.T) {
	g, tools, bin := NewWithT(t), t.TempDir(), t.TempDir()
	t.Setenv("PATH", tools)
	var out bytes.Buffer
	fetchFromConda(t.Context(), &out, filepath.Join(bin, "conda"))
	g.Expect(out.String()).To(HavePrefix("micromamba is not on the PATH"))

	g.Expect(os.WriteFile(filepath.Join(tools, "micromamba"), []byte("#!/bin/sh\necho offline\nexit 1\n"), 0o755)).To(Succeed())
	fetchFromConda(t.Context(), &out, filepath.Join(bin, "conda"))
	g.Expect(out.String()).To(HaveSuffix("cannot use conda-forge: micromamba: exit status 1: offline\n"))
	g.Expect(os.ReadDir(bin)).To(BeEmpty())
}

func TestCondaDirYieldsToThePinnedBinaries(t *testing.T) {
	g, from := NewWithT(t), source{target: t.TempDir()}
	g.Expect(from.condaDir("")).NotTo(BeEmpty())
	g.Expect(from.condaDir(Build)).To(BeEmpty())
	g.Expect(from.condaDir(Download)).To(BeEmpty())
	for _, name := range condaBinaries {
		g.Expect(os.WriteFile(from.path(name), nil, 0o755)).To(Succeed())
	}
	g.Expect(from.condaDir("")).To(BeEmpty())
	g.Expect(from.condaDir(Conda)).NotTo(BeEmpty())
}

// fakeMicromamba creates the servers in the directory that follows --prefix.
const fakeMicromamba = `#!/bin/sh
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin" && cd "$2/bin" && touch etcd kube-apiserver kube-controller-manager kubectl && chmod +x *
`

func TestPrepareUsesCondaInsteadOfBuildingIfTheDownloadFails(t *testing.T) {
	g := NewWithT(t)
	tools := t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(tools, "micromamba"), []byte(fakeMicromamba), 0o755)).To(Succeed())
	t.Setenv("PATH", tools+":"+os.Getenv("PATH"))
	mirror := httptest.NewServer(http.NotFoundHandler())
	defer mirror.Close()
	released := releases{files: map[Name]file{Etcd: {address: mirror.URL}}, stall: timeouts.Unit, all: timeouts.Unit}
	dir := Dir{conda: filepath.Join(t.TempDir(), "conda")}
	dir.pinned = source{target: t.TempDir(), assets: dir.conda, programs: map[Name]string{Etcd: "./missing"}, progressInterval: progressInterval}

	var out bytes.Buffer
	g.Expect(dir.prepare(t.Context(), &out, released, []Name{Etcd})).To(Succeed())
	g.Expect(out.String()).To(MatchRegexp(`^cannot download etcd: .*404.*\nfetching .* from conda-forge\n`))
	g.Expect(dir.Path(Etcd)).To(Equal(filepath.Join(dir.conda, "etcd")))
	g.Expect(dir.Versions()).To(Equal(condaVersions))
}

func TestLocateOffersCondaToTestsButNotToRealNodes(t *testing.T) {
	g := NewWithT(t)
	t.Setenv(assetsVariable, "")
	for name, wantConda := range map[Name]bool{Demo: true, Run: true, Kubelet: false} {
		dir, err := locate(Conda, []Name{KubeAPIServer, name})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(dir.conda != "").To(Equal(wantConda), string(name))
	}
}
