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

package install

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/go-logr/logr/testr"
	"github.com/google/renameio/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

const (
	plain   = "{\n  \"name\": \"n\",\n  \"plugins\": [\n    {\"type\": \"bridge\"}\n  ]\n}\n"
	chained = "{\n  \"name\": \"n\",\n  \"plugins\": [\n    {\"type\": \"bridge\"},\n    {\"type\":\"aether-cni\"}\n  ]\n}\n"
)

// bridge is the content of an unrelated plugin binary.
const bridge = "a plugin of others"

// node has the CNI directories of a node, and a plugin to install.
type node struct {
	*WithT
	t *testing.T
	Options
}

func newNode(t *testing.T) node {
	t.Helper()
	dir := t.TempDir()
	n := node{NewWithT(t), t, Options{
		Plugin:  filepath.Join(dir, "image-aether-cni"),
		StandIn: filepath.Join(dir, "image-cni-install"),
		BinDir:  filepath.Join(dir, "bin"),
		ConfDir: filepath.Join(dir, "net.d"),
		Log:     testr.New(t),
	}}
	n.Expect(os.Mkdir(n.BinDir, 0o755)).To(Succeed())
	n.Expect(os.Mkdir(n.ConfDir, 0o755)).To(Succeed())
	n.write(n.Plugin, "version 1")
	n.write(n.StandIn, passThroughPlugin)
	n.write(filepath.Join(n.BinDir, "bridge"), bridge)
	return n
}

func (n node) conf(name string) string { return filepath.Join(n.ConfDir, name) }

func (n node) binary() string { return filepath.Join(n.BinDir, "aether-cni") }

func (n node) write(path, text string) {
	n.t.Helper()
	n.Expect(os.WriteFile(path, []byte(text), 0o644)).To(Succeed())
}

// uninstall runs Uninstall with a fake clock, so that it does not wait.
func (n node) uninstall() (err error) {
	synctest.Test(n.t, func(*testing.T) { err = Uninstall(n.Options) })
	return err
}

// files returns the content of both directories by file name. It omits the bridge plugin, and checks that it is unchanged.
func (n node) files() map[string]string {
	n.t.Helper()
	files := map[string]string{}
	for _, dir := range []string{n.BinDir, n.ConfDir} {
		entries, err := os.ReadDir(dir)
		n.Expect(err).NotTo(HaveOccurred())
		for _, entry := range entries {
			data, err := os.ReadFile(filepath.Join(dir, entry.Name()))
			n.Expect(err).NotTo(HaveOccurred())
			files[entry.Name()] = string(data)
		}
	}
	n.Expect(files).To(HaveKeyWithValue("bridge", bridge))
	delete(files, "bridge")
	return files
}

// stats returns the file metadata that a write would change.
func (n node) stats(paths ...string) []syscall.Stat_t {
	n.t.Helper()
	var stats []syscall.Stat_t
	for _, path := range paths {
		info, err := os.Lstat(path)
		n.Expect(err).NotTo(HaveOccurred())
		stat := *info.Sys().(*syscall.Stat_t)
		stat.Atim = syscall.Timespec{}
		stats = append(stats, stat)
	}
	return stats
}

func TestInstallCopiesAndChainsThePlugin(t *testing.T) {
	t.Run("install twice", func(t *testing.T) {
		n := newNode(t)
		n.write(n.conf("10-n.conflist"), plain)
		want := map[string]string{
			"aether-cni":        "version 1",
			".aether-cni-entry": `{"type":"aether-cni"}`,
			"10-n.conflist":     chained,
		}
		n.Expect(Install(n.Options)).To(Succeed())
		n.Expect(n.files()).To(Equal(want))
		all := []string{n.binary(), n.conf(".aether-cni-entry"), n.conf("10-n.conflist"), n.BinDir, n.ConfDir}
		before := n.stats(all...)
		n.Expect(before[0].Mode & 0o7777).To(BeEquivalentTo(0o755))

		n.Expect(Install(n.Options)).To(Succeed())
		n.Expect(n.files()).To(Equal(want))
		n.Expect(n.stats(all...)).To(Equal(before), "the second install must not write to any file or directory")
	})
}

func TestInstallReplacesRunningPluginBinary(t *testing.T) {
	n := newNode(t)
	sleep, err := exec.LookPath("sleep")
	n.Expect(err).NotTo(HaveOccurred())
	old := n.Options
	old.Plugin = sleep
	n.Expect(Install(old)).To(Succeed())
	running := exec.Command(n.binary(), "60")
	n.Expect(running.Start()).To(Succeed())
	defer func() {
		_ = running.Process.Kill()
		_ = running.Wait()
	}()
	n.Expect(os.WriteFile(n.binary(), nil, 0o755)).To(MatchError(syscall.ETXTBSY), "the binary must be running")

	n.Expect(Install(n.Options)).To(Succeed())
	n.Expect(n.files()).To(HaveKeyWithValue("aether-cni", "version 1"))
}

// The process was killed while it wrote the plugin.
func TestInstallRecoversFromInterruptedInstall(t *testing.T) {
	n := newNode(t)
	for _, f := range []file{{path: n.binary()}, {path: n.conf(".aether-cni-entry")}} {
		for range 2 {
			_, err := renameio.NewPendingFile(f.path, renameio.WithTempDir(filepath.Dir(f.path)))
			n.Expect(err).NotTo(HaveOccurred())
		}
	}
	n.Expect(n.files()).To(HaveLen(4))
	n.Expect(Install(n.Options)).To(Succeed())
	n.Expect(n.files()).To(HaveLen(2))

	_, err := renameio.NewPendingFile(n.binary(), renameio.WithTempDir(n.BinDir))
	n.Expect(err).NotTo(HaveOccurred())
	n.Expect(n.uninstall()).To(Succeed())
	n.Expect(n.files()).To(BeEmpty())
}

func TestInstallSucceedsWithoutChainableConfig(t *testing.T) {
	for name, files := range map[string]map[string]string{
		"no configuration yet":          {},
		"malformed":                     {"10-n.conflist": "{"},
		"a single plugin":               {"10-n.conf": `{"name":"n","type":"bridge"}`, "20-n.conflist": plain},
		"binaries in another directory": {"10-n.conflist": strings.Replace(plain, "bridge", "flannel", 1)},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNode(t)
			for name, text := range files {
				n.write(n.conf(name), text)
			}
			n.Expect(Install(n.Options)).To(Succeed())
			want := map[string]string{"aether-cni": "version 1", ".aether-cni-entry": entry}
			for name, text := range files {
				want[name] = text
			}
			n.Expect(n.files()).To(Equal(want))
		})
	}
}

func TestInstallChainsPluginInDropInDirectory(t *testing.T) {
	n := newNode(t)
	folder := n.conf("n")
	n.Expect(os.Mkdir(folder, 0o755)).To(Succeed())
	n.write(n.conf("10-n.conflist"), `{"cniVersion":"1.1.0","name":"n"}`)
	n.write(filepath.Join(folder, "10-bridge.conf"), `{"type":"bridge"}`)
	n.Expect(Install(n.Options)).To(Succeed())
	n.Expect((&conflist.Keeper{Dir: n.ConfDir, Bin: n.BinDir}).Ready()).To(Succeed())
	n.Expect(n.uninstall()).To(Succeed())
	n.Expect(os.ReadDir(folder)).To(HaveLen(1))
	n.Expect(n.binary()).NotTo(BeAnExistingFile())
}

// Reading such a file could exceed the container's memory limit of 128 MiB.
func TestInstallDoesNotReadOversizedConfig(t *testing.T) {
	n := newNode(t)
	huge := n.conf("00-huge.conflist")
	n.write(huge, "")
	n.Expect(os.Truncate(huge, 100<<20)).To(Succeed())
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	n.Expect(Install(n.Options)).To(Succeed())
	n.Expect((&conflist.Keeper{Dir: n.ConfDir}).Ready()).To(MatchError(And(ContainSubstring(huge), ContainSubstring("more than 2 MiB"))))
	n.Expect(n.uninstall()).To(Succeed())
	runtime.ReadMemStats(&after)
	n.Expect(after.TotalAlloc - before.TotalAlloc).To(BeNumerically("<", 10<<20))
	n.Expect(n.binary()).NotTo(BeAnExistingFile())
}

func TestInstallFailsIfPathsAreUnusable(t *testing.T) {
	n := newNode(t)
	n.Expect(os.Remove(n.Plugin)).To(Succeed())
	n.Expect(Install(n.Options)).To(MatchError(fs.ErrNotExist))
	n.Expect(n.files()).To(BeEmpty())
	n.write(n.Plugin, "version 1")
	n.Expect(os.Remove(n.ConfDir)).To(Succeed())
	n.Expect(Install(n.Options)).To(MatchError(fs.ErrNotExist))
	n.Expect(n.ConfDir).NotTo(BeADirectory())
	n.Expect(os.Remove(n.binary())).To(Succeed())
	n.Expect(os.Mkdir(n.binary(), 0o755)).To(Succeed())
	failed := Install(n.Options)
	n.Expect(failed).To(HaveOccurred(), "a directory has the name of the binary")
	n.Expect(Install(n.Options)).To(MatchError(failed.Error()), "the message must be stable, because each new message is logged")
	n.Expect(withReadOnlyHint(&fs.PathError{Op: "open", Path: n.binary(), Err: syscall.EROFS})).To(MatchError(HaveSuffix("read-only file system; set cniBinDir and cniConfDir to the directories that the container runtime uses")))
}

func TestUninstallRemovesPluginAndEntry(t *testing.T) {
	t.Run("uninstall", func(t *testing.T) {
		n := newNode(t)
		others := map[string]string{
			"10-n.conflist": plain,
			"20-m.conflist": strings.Replace(plain, `"n"`, `"m"`, 1),
			"30-l.conf":     `{"name":"l","type":"bridge"}`,
		}
		// Each file in turn sorts first, and gets the entry.
		for _, name := range []string{"30-l.conf", "20-m.conflist", "10-n.conflist"} {
			n.write(n.conf(name), others[name])
			n.Expect(Install(n.Options)).To(Succeed())
		}
		n.Expect(n.files()["20-m.conflist"]).To(ContainSubstring("aether-cni"))
		n.Expect(n.files()["10-n.conflist"]).To(Equal(chained))

		n.Expect(n.uninstall()).To(Succeed())
		n.Expect(n.files()).To(Equal(others))
		before := n.stats(n.conf("10-n.conflist"), n.ConfDir, n.BinDir)
		n.Expect(n.uninstall()).To(Succeed(), "a second uninstall succeeds")
		n.Expect(n.stats(n.conf("10-n.conflist"), n.ConfDir, n.BinDir)).To(Equal(before))

		n.Expect(os.RemoveAll(n.ConfDir)).To(Succeed())
		n.Expect(os.RemoveAll(n.BinDir)).To(Succeed())
		n.Expect(n.uninstall()).To(Succeed(), "an uninstall succeeds if the directories are missing")
	})
}

// The container that removes the startup taint starts only after the uninstall succeeds.
func TestUninstallIgnoresUnrelatedBrokenFiles(t *testing.T) {
	n := newNode(t)
	n.write(n.conf("10-n.conflist"), plain)
	n.Expect(Install(n.Options)).To(Succeed())
	others := map[string]string{"00-broken.conflist": "{", "01-empty.conflist": "", "02-none.conflist": `{"name":"n","plugins":[]}`}
	for name, text := range others {
		n.write(n.conf(name), text)
	}
	n.Expect(os.Symlink("nowhere", n.conf("05-link.conflist"))).To(Succeed())
	n.Expect(n.uninstall()).To(Succeed(), "invalid files without the entry are ignored")
	n.Expect(os.Remove(n.conf("05-link.conflist"))).To(Succeed())
	others["10-n.conflist"] = plain
	n.Expect(n.files()).To(Equal(others))
}

// A plugin binary must stay while a configuration names it. Otherwise, the runtime cannot delete Pods.
func TestUninstallReportsFilesItCannotClean(t *testing.T) {
	n := newNode(t)
	const alone = `{"name":"n","plugins":[{"type":"aether-cni"}]}`
	const half = `{"name":"m","plugins":[{"type":"bridge"},{"type":"aether-cni"}`
	n.write(n.conf("05-alone.conflist"), alone)
	n.write(n.conf("10-n.conflist"), chained)
	n.Expect(Install(n.Options)).To(Succeed())
	n.Expect(n.uninstall()).To(And(MatchError(ErrNamed), MatchError(conflist.ErrOnlyOurs)))
	n.Expect(n.files()).To(Equal(map[string]string{"aether-cni": passThroughPlugin, "05-alone.conflist": alone, "10-n.conflist": plain}))

	n.Expect(os.Remove(n.conf("05-alone.conflist"))).To(Succeed())
	n.write(n.conf("00-broken.conflist"), half)
	n.Expect(n.uninstall()).To(And(MatchError(ErrNamed), MatchError(conflist.ErrMalformed)))
	n.Expect(n.files()).To(Equal(map[string]string{"aether-cni": passThroughPlugin, "00-broken.conflist": half, "10-n.conflist": plain}))

	n.write(n.conf("00-broken.conflist"), half+"]}")
	n.Expect(n.uninstall()).To(Succeed(), "the uninstall succeeds once the file is fixed")
	n.Expect(n.files()).To(Equal(map[string]string{"00-broken.conflist": `{"name":"m","plugins":[{"type":"bridge"}]}`, "10-n.conflist": plain}))
}

// A read-only directory, as on GKE, is still cleaned as a previous directory after the user has configured another one.
func TestUninstallToleratesReadOnlyPreviousDirectory(t *testing.T) {
	n, dir := newNode(t), t.TempDir()
	var mountErr, err error
	var thread sync.WaitGroup
	thread.Go(func() {
		runtime.LockOSThread() // The thread and its mount namespace end with the goroutine.
		if mountErr = mountReadOnly(dir); mountErr == nil {
			err = errors.Join(removeFile(n.Options, filepath.Join(dir, "aether-cni")), n.installStandIn([]agent.Folders{{Bin: dir}}))
		}
	})
	thread.Wait()

	if errors.Is(mountErr, os.ErrPermission) {
		t.Skip("this process may not mount:", mountErr)
	}
	n.Expect(errors.Join(mountErr, err)).To(Succeed())
}

// mountReadOnly mounts an empty, read-only file system that only the calling thread sees.
func mountReadOnly(dir string) error {
	if err := syscall.Unshare(syscall.CLONE_NEWNS); err != nil {
		return err
	}
	if err := syscall.Mount("", "/", "", syscall.MS_REC|syscall.MS_PRIVATE, ""); err != nil {
		return err
	}
	return syscall.Mount("none", dir, "tmpfs", syscall.MS_RDONLY, "")
}

func TestInstallDoesNotDuplicateADropInEntry(t *testing.T) {
	n := newNode(t)
	n.write(n.conf("10-n.conflist"), plain)
	n.Expect(os.Mkdir(n.conf("n"), 0o755)).To(Succeed())
	n.write(n.conf("n/20-portmap.conf"), `{"type":"portmap"}`)
	n.write(n.conf("n/zz-aether-cni.conf"), entry)
	n.Expect(Install(n.Options)).To(Succeed())
	n.Expect(os.ReadFile(n.conf("10-n.conflist"))).To(BeEquivalentTo(plain))
}
