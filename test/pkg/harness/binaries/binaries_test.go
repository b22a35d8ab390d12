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
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/fstest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// lines is a buffer that is safe for concurrent use.
type lines struct {
	mu     sync.Mutex
	buffer bytes.Buffer
}

func (l *lines) Write(data []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.buffer.Write(data)
}

func (l *lines) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.buffer.String()
}

// tiny returns a module with four programs. Two have the same base name: one prints its version, and one prints
// "another". The third does nothing, and the fourth does not compile.
func tiny(t *testing.T) source {
	t.Helper()
	module := t.TempDir()
	for name, content := range map[string]string{
		"go.mod":            "module example.org/tiny\n\ngo 1.26.0\n",
		"good/main.go":      "package main\n\nvar version string\n\nfunc main() { print(version) }\n",
		"other/v2/main.go":  "package main\n\nfunc main() {}\n",
		"also/good/main.go": "package main\n\nfunc main() { print(\"another\") }\n",
		"broken/main.go":    "package main\n\nfunc main() { undefinedName() }\n",
	} {
		path := filepath.Join(module, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return source{
		module: module,
		target: filepath.Join(t.TempDir(), "bin", "v1"),
		assets: os.Getenv(assetsVariable),
		programs: map[Name]string{
			Etcd:          "example.org/tiny/good",
			KubeAPIServer: "example.org/tiny/other/v2",
			Kubeadm:       "example.org/tiny/also/good",
			Kubectl:       "example.org/tiny/broken",
		},
		ldflags:          "-X main.version=v1.2.3",
		progressInterval: time.Hour,
	}
}

func TestEnsureBuildsOnceForConcurrentCallers(t *testing.T) {
	g := NewWithT(t)
	t.Setenv(assetsVariable, "")
	from := tiny(t)
	outputs := make([]lines, 4)
	errs := make([]error, len(outputs))
	var group sync.WaitGroup
	for i := range outputs {
		group.Go(func() { errs[i] = from.ensure(t.Context(), &outputs[i], []Name{Etcd, KubeAPIServer, Etcd}) })
	}
	group.Wait()
	g.Expect(errors.Join(errs...)).NotTo(HaveOccurred())
	all := ""
	for i := range outputs {
		all += outputs[i].String()
	}
	g.Expect(strings.Count(all, "\n")).To(Equal(2), all)
	g.Expect(all).To(MatchRegexp(`^building etcd, kube-apiserver \(first run only; cached in .*\)\nbuilt etcd, kube-apiserver in \d+ s\n$`))

	var quiet lines
	g.Expect(from.ensure(t.Context(), &quiet, []Name{Etcd})).To(Succeed())
	g.Expect(quiet.String()).To(BeEmpty(), "nothing is printed if nothing is built")
	output, err := exec.Command(from.path(Etcd)).CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(output)).To(Equal("v1.2.3"))
	left, err := os.ReadDir(from.target)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(left).To(HaveLen(3), "only the two programs and the lock file remain")
}

func TestEnsureRebuildsChangedSources(t *testing.T) {
	g := NewWithT(t)
	from := tiny(t)
	from.mutable = true
	build := func() os.FileInfo {
		var out lines
		g.Expect(from.ensure(t.Context(), &out, []Name{Etcd})).To(Succeed())
		g.Expect(out.String()).To(BeEmpty(), "a quick build prints no progress")
		built, err := os.Stat(from.path(Etcd))
		g.Expect(err).NotTo(HaveOccurred())
		return built
	}
	first := build()
	g.Expect(os.SameFile(first, build())).To(BeTrue(), "an up-to-date binary is not replaced")
	from.ldflags = "-X main.version=v1.2.4"
	g.Expect(os.SameFile(first, build())).To(BeFalse())
}

func TestEnsureEarlierBuildsOnce(t *testing.T) {
	g := NewWithT(t)
	target := filepath.Join(t.TempDir(), "released")
	none := errors.New("there is no history")
	_, err := EnsureEarlier(t.Context(), io.Discard, target, func(context.Context, string) error { return none })
	g.Expect(err).To(MatchError(none))

	unpacked := 0
	for range 2 {
		path, err := EnsureEarlier(t.Context(), io.Discard, target, func(_ context.Context, dir string) error {
			unpacked++
			return os.CopyFS(dir, fstest.MapFS{
				"go.mod":  {Data: []byte("module " + own("").programs[Manager] + "\n\ngo 1.26.0\n"), Mode: 0o644},
				"main.go": {Data: []byte("package main\n\nfunc main() { print(\"earlier\") }\n"), Mode: 0o644},
			})
		})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(exec.Command(path).CombinedOutput()).To(BeEquivalentTo("earlier"))
	}
	g.Expect(unpacked).To(Equal(1))
}

func TestEnsureBuildsPackagesWithTheSameName(t *testing.T) {
	g := NewWithT(t)
	t.Setenv(assetsVariable, "")
	from := tiny(t)
	g.Expect(from.ensure(t.Context(), io.Discard, []Name{Etcd, KubeAPIServer, Kubeadm})).To(Succeed())
	for name, prints := range map[Name]string{Etcd: "v1.2.3", KubeAPIServer: "", Kubeadm: "another"} {
		output, err := exec.Command(from.path(name)).CombinedOutput()
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(string(output)).To(Equal(prints))
	}
}

func TestEnsureReportsBuildErrors(t *testing.T) {
	g := NewWithT(t)
	t.Setenv(assetsVariable, "")
	from := tiny(t)
	err := from.ensure(t.Context(), io.Discard, []Name{Kubectl})
	g.Expect(err).To(MatchError(MatchRegexp(`^building kubectl: *\n# example.org/tiny/broken\n.*undefined: undefinedName$`)))
	g.Expect(filepath.Join(from.target, "kubectl")).NotTo(BeAnExistingFile())
	g.Expect(from.ensure(t.Context(), io.Discard, []Name{"kubelet"})).To(MatchError(ContainSubstring(`unknown binary "kubelet"`)))
}

func TestEnsurePrefersPrebuiltAssets(t *testing.T) {
	g := NewWithT(t)
	assets := t.TempDir()
	t.Setenv(assetsVariable, assets)
	held := filepath.Join(assets, "kubectl")
	g.Expect(os.WriteFile(held, []byte("#!/bin/sh\n"), 0o755)).To(Succeed())
	// A file that is not executable is ignored.
	g.Expect(os.WriteFile(filepath.Join(assets, "etcd"), nil, 0o644)).To(Succeed())
	from := tiny(t)
	var out lines
	g.Expect(from.ensure(t.Context(), &out, []Name{Kubectl, Etcd})).To(Succeed())
	g.Expect(from.path(Kubectl)).To(Equal(held))
	g.Expect(from.path(Etcd)).To(Equal(filepath.Join(from.target, "etcd")))
	g.Expect(out.String()).NotTo(ContainSubstring("kubectl"))
}

// slowGo puts a fake "go" on the PATH. It starts a child, records the child's PID and never exits.
func slowGo(t *testing.T) (childPid func() int) {
	t.Helper()
	dir := t.TempDir()
	pidFile := filepath.Join(dir, "pid")
	script := "#!/bin/sh\nsleep 1000 &\necho $! > " + pidFile + ".new && mv " + pidFile + ".new " + pidFile + "\nwait\n"
	if err := os.WriteFile(filepath.Join(dir, "go"), []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	return func() int {
		data, err := os.ReadFile(pidFile)
		if err != nil {
			return 0
		}
		pid, err := strconv.Atoi(strings.TrimSpace(string(data)))
		if err != nil {
			t.Fatal(err)
		}
		return pid
	}
}

func TestEnsureKillsTheBuildOnCancel(t *testing.T) {
	g := NewWithT(t)
	t.Setenv(assetsVariable, "")
	child := slowGo(t)
	from := tiny(t)
	from.progressInterval = 20 * time.Millisecond
	ctx, cancel := context.WithCancel(t.Context())
	var out, waiting lines
	done := make(chan error, 2)
	go func() {
		done <- from.ensure(ctx, &out, []Name{Etcd})
	}()
	g.Eventually(child, timeouts.Unit).ShouldNot(BeZero())
	g.Eventually(out.String, timeouts.Unit).Should(ContainSubstring("building etcd: nothing to compile yet, 0 s so far"))
	go func() {
		done <- from.ensure(ctx, &waiting, []Name{Etcd})
	}()
	g.Eventually(waiting.String, timeouts.Unit).Should(ContainSubstring("waiting for another process's build"))

	cancel()
	for range 2 {
		g.Eventually(done, timeouts.Unit).Should(Receive(MatchError(context.Canceled)))
	}
	g.Eventually(func() error { return syscall.Kill(child(), 0) }, timeouts.Unit).Should(MatchError(syscall.ESRCH))
}

func TestPinnedVersions(t *testing.T) {
	g := NewWithT(t)
	root, err := Repository()
	g.Expect(err).NotTo(HaveOccurred())
	from, err := pinned(root)
	g.Expect(err).NotTo(HaveOccurred())
	for _, name := range All() {
		g.Expect(from.programs).To(HaveKey(name))
	}
	g.Expect(from.programs).To(HaveLen(len(All())))
	g.Expect(filepath.Base(from.target)).To(MatchRegexp(`^kubernetes-v1\.\d+\.\d+-etcd-v3\.\d+\.\d+-capi-v1\.\d+\.\d+-\w+-\w+$`))
	module, err := ModuleDir()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(from.module).To(Equal(module))
	g.Expect(from.target).To(HavePrefix(filepath.Dir(filepath.Dir(module)) + "/bin/"))
}

func TestVersionFlags(t *testing.T) {
	NewWithT(t).Expect(versionFlags("a/version", "v1.36.3")).To(Equal(
		" -X a/version.gitVersion=v1.36.3 -X a/version.gitMajor=1 -X a/version.gitMinor=36"))
}
