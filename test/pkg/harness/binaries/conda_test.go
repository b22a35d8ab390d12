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

package binaries

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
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
	for _, name := range essentials {
		g.Expect(os.WriteFile(from.path(name), nil, 0o755)).To(Succeed())
	}
	g.Expect(from.condaDir("")).To(BeEmpty())
	g.Expect(from.condaDir(Conda)).NotTo(BeEmpty())
}

// fakeMicromamba creates the servers in the directory that follows --prefix.
const fakeMicromamba = `#!/bin/sh
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin" && cd "$2/bin" && touch etcd kube-apiserver kube-controller-manager kube-scheduler kubectl
case "$*" in *kubernetes-node=*) touch kubelet kube-proxy kubeadm ;; esac
chmod +x *
`

// prepareOffline runs prepare in a setup in which downloads and builds fail, and only a fake micromamba works. The
// binaries in cached already exist in their pinned versions. It returns the location of the binaries and the printed
// output.
func prepareOffline(t *testing.T, cached []Name, names ...Name) (Dir, string, error) {
	t.Helper()
	g := NewWithT(t)
	tools := t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(tools, "micromamba"), []byte(fakeMicromamba), 0o755)).To(Succeed())
	t.Setenv("PATH", tools+":"+os.Getenv("PATH"))
	mirror := httptest.NewServer(http.NotFoundHandler())
	defer mirror.Close()
	released := releases{files: map[Name]file{Etcd: {address: mirror.URL}}, stall: timeouts.Unit, all: timeouts.Unit}
	dir := Dir{conda: filepath.Join(t.TempDir(), "conda")}
	dir.pinned = source{module: t.TempDir(), target: t.TempDir(), assets: dir.conda, programs: map[Name]string{}, progressInterval: progressInterval}
	for _, name := range names {
		dir.pinned.programs[name] = "./missing"
	}
	for _, name := range cached {
		g.Expect(os.WriteFile(dir.pinned.path(name), nil, 0o755)).To(Succeed())
	}
	var out bytes.Buffer
	err := dir.prepare(t.Context(), &out, released, names)
	return dir, out.String(), err
}

func TestPrepareUsesCondaInsteadOfBuildingIfTheDownloadFails(t *testing.T) {
	g := NewWithT(t)
	names := []Name{Etcd, KubeScheduler, Kubelet, KubeProxy, Kubeadm}
	dir, out, err := prepareOffline(t, []Name{Kubelet}, names...)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(out).To(MatchRegexp(`^cannot download etcd: .*404.*\nfetching .* from conda-forge\n`))
	for _, name := range names {
		g.Expect(dir.Path(name)).To(Equal(filepath.Join(dir.conda, string(name))))
	}
	g.Expect(dir.Versions()).To(Equal(condaVersions))
}

func TestPrepareBuildsTheKubeletIfTheServersArePinned(t *testing.T) {
	g := NewWithT(t)
	dir, out, err := prepareOffline(t, essentials, KubeAPIServer, Kubelet)
	g.Expect(err).To(MatchError(ContainSubstring("kubelet")))
	g.Expect(out).NotTo(ContainSubstring("conda-forge"))
	g.Expect(dir.conda).NotTo(BeADirectory())
}
