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
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

// mirror serves release files on loopback.
func mirror(t *testing.T, files map[string][]byte) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		content, found := files[r.URL.Path]
		if !found {
			http.NotFound(w, r)
			return
		}
		_, _ = w.Write(content)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func sumOf(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}

// fetched downloads the missing binaries, and returns their contents and the printed output.
func fetched(t *testing.T, from releases, missing ...Name) (map[Name]string, string) {
	t.Helper()
	from.connect, from.all, from.progressInterval = 10*time.Second, time.Minute, time.Hour
	if from.stall == 0 {
		from.stall = 10 * time.Second
	}
	target := t.TempDir()
	var out lines
	from.fetch(t.Context(), &out, t.TempDir(), target, missing)
	got := map[Name]string{}
	for _, name := range missing {
		if path := filepath.Join(target, string(name)); executable(path) {
			data, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			got[name] = string(data)
		}
	}
	return got, out.String()
}

func TestFetchDownloadsReleasedBinaries(t *testing.T) {
	g := NewWithT(t)
	var archive bytes.Buffer
	zipped := gzip.NewWriter(&archive)
	files := tar.NewWriter(zipped)
	for name, content := range map[string]string{"etcd-v3/README.md": "no", "etcd-v3/etcd": "an etcd"} {
		g.Expect(files.WriteHeader(&tar.Header{Name: name, Size: int64(len(content)), Typeflag: tar.TypeReg})).To(Succeed())
		_, err := files.Write([]byte(content))
		g.Expect(err).NotTo(HaveOccurred())
	}
	g.Expect(files.Close()).To(Succeed())
	g.Expect(zipped.Close()).To(Succeed())

	address := mirror(t, map[string][]byte{"/etcd.tar.gz": archive.Bytes(), "/kubectl": []byte("a kubectl"), "/kubelet": []byte("another")})
	got, output := fetched(t, releases{files: map[Name]file{
		Etcd:      {address: address + "/etcd.tar.gz", sum: sumOf(archive.Bytes())},
		Kubectl:   {address: address + "/kubectl", sum: sumOf([]byte("a kubectl"))},
		Kubelet:   {address: address + "/kubelet", sum: sumOf([]byte("a kubelet"))},
		KubeProxy: {address: address + "/kube-proxy", sum: sumOf([]byte("a proxy"))},
	}}, Etcd, Kubectl, Kubelet, KubeProxy, CAPICore)
	g.Expect(got).To(Equal(map[Name]string{Etcd: "an etcd", Kubectl: "a kubectl"}))
	g.Expect(output).To(MatchRegexp(`^fetched etcd in \d+ s
fetched kubectl in \d+ s
cannot download kubelet: checksum mismatch for http://\S+/kubelet: SHA-256 is [0-9a-f]{64}, expected [0-9a-f]{64} from hack/binaries/SHA256SUMS
cannot download kube-proxy: http://\S+/kube-proxy returned 404 Not Found
$`))
}

func TestFetchReportsAnUnreachableHostOnce(t *testing.T) {
	g := NewWithT(t)
	closed := httptest.NewServer(nil)
	closed.Close()
	got, output := fetched(t, releases{files: map[Name]file{
		Etcd: {address: closed.URL + "/etcd"}, Kubectl: {address: closed.URL + "/kubectl"},
	}}, Etcd, Kubectl)
	g.Expect(got).To(BeEmpty())
	g.Expect(output).To(MatchRegexp(`^cannot download etcd, kubectl: 127\.0\.0\.1:\d+: .*connection refused\n$`))
}

func TestFetchAbortsAStalledDownload(t *testing.T) {
	g := NewWithT(t)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = w.Write([]byte("a part"))
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	}))
	t.Cleanup(server.Close)
	got, output := fetched(t, releases{stall: 200 * time.Millisecond, files: map[Name]file{Kubectl: {address: server.URL + "/kubectl"}}}, Kubectl)
	g.Expect(got).To(BeEmpty())
	g.Expect(output).To(MatchRegexp(`^cannot download kubectl: fetching http://\S+/kubectl: no data received for 200ms\n$`))
}

func TestChecksumsMatchThePinnedVersions(t *testing.T) {
	g := NewWithT(t)
	root, err := Repository()
	g.Expect(err).NotTo(HaveOccurred())
	sums, err := checksums(filepath.Join(root, sumsFile))
	g.Expect(err).NotTo(HaveOccurred())
	var released []string
	for _, architecture := range []string{"amd64", "arm64"} {
		paths, err := releasedPaths(root, "linux", architecture)
		g.Expect(err).NotTo(HaveOccurred())
		for _, path := range paths {
			released = append(released, path)
		}
	}
	var listed []string
	for path := range sums {
		listed = append(listed, path)
	}
	g.Expect(listed).To(ConsistOf(released), "put the checksums of the versions in hack/binaries/go.mod into "+sumsFile)
}

func TestReleasesOfSelectsDownloadURLs(t *testing.T) {
	g := NewWithT(t)
	root, err := Repository()
	g.Expect(err).NotTo(HaveOccurred())
	none, err := releasesOf(root, Build)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(none.files).To(BeEmpty())
	mirrored, err := releasesOf(root, "http://127.0.0.1:1/servers/")
	g.Expect(err).NotTo(HaveOccurred())
	paths, err := releasedPaths(root, runtime.GOOS, runtime.GOARCH)
	g.Expect(err).NotTo(HaveOccurred())
	for name, path := range paths {
		g.Expect(mirrored.files[name].address).To(Equal("http://127.0.0.1:1/servers/" + path))
	}
	for _, wrong := range []string{"released", "ftp://mirror", "http://"} {
		_, err = releasesOf(root, wrong)
		g.Expect(err).To(MatchError(ContainSubstring("use build, conda, download, or the URL of a mirror")), wrong)
	}
}
