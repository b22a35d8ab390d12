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

package conflist

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/containernetworking/cni/libcni"
	"github.com/fsnotify/fsnotify"
	. "github.com/onsi/gomega"
	"golang.org/x/sys/unix"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

const (
	plain   = `{"name":"n","plugins":[{"type":"bridge"}]}`
	chained = `{"name":"n","plugins":[{"type":"bridge"},` + ours + `]}`
	// newer replaces plain when a test simulates a write by another process.
	newer = `{"name":"newer","plugins":[{"type":"bridge"}]}`
)

func chain(data []byte) ([]byte, error) { return Chain(data, []byte(ours)) }

// newConfDir creates a directory with a configuration that lacks the plugin.
func newConfDir(t *testing.T) (dir, path string) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "net.d")
	NewWithT(t).Expect(os.Mkdir(dir, 0o755)).To(Succeed())
	path = filepath.Join(dir, "10-n.conflist")
	write(t, path, plain)
	return dir, path
}

// names lists the files in a directory.
func names(t *testing.T, dir string) []string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	var list []string
	for _, entry := range entries {
		list = append(list, entry.Name())
	}
	return list
}

// stat returns the file metadata that a write changes and a read does not.
func stat(t *testing.T, path string) *syscall.Stat_t {
	t.Helper()
	info, err := os.Lstat(path)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	stat := info.Sys().(*syscall.Stat_t)
	stat.Atim = syscall.Timespec{}
	return stat
}

func TestEditKeepsModeAndOwner(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	uid, gid := 1234, 2345
	if err := os.Chown(path, uid, gid); err != nil {
		t.Log("the file keeps its owner, because this process may not change it:", err)
		uid, gid = int(stat(t, path).Uid), int(stat(t, path).Gid)
	}
	g.Expect(os.Chmod(path, 0o462)).To(Succeed())
	g.Expect(Edit(path, chain)).To(BeTrue())
	g.Expect(content(t, path)).To(Equal(chained))
	after := stat(t, path)
	g.Expect([]int{int(after.Uid), int(after.Gid), int(after.Mode & 0o7777)}).To(Equal([]int{uid, gid, 0o462}))
	g.Expect(names(t, dir)).To(ConsistOf("10-n.conflist"))

	g.Expect(Edit(path, chain)).To(BeFalse())
	g.Expect(stat(t, path)).To(Equal(after), "the second edit must not write")
}

// containerd reloads when a file in the directory is written, renamed or removed, but not when one is created.
func TestEditFollowsSymlinksAndTriggersRuntimeReload(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	target := filepath.Join(t.TempDir(), "real")
	g.Expect(os.Rename(path, target)).To(Succeed())
	g.Expect(os.Symlink(target, path)).To(Succeed())
	events := watch(t, dir)
	g.Expect(Edit(path, chain)).To(BeTrue())
	g.Eventually(events, timeouts.Unit).Should(Receive(HaveField("Op", fsnotify.Rename)), "the runtime needs an event after the target has changed")
	g.Expect(os.Readlink(path)).To(Equal(target))
	g.Expect(content(t, target)).To(Equal(chained))
	g.Expect(names(t, dir)).To(ConsistOf("10-n.conflist"))
	g.Expect(names(t, filepath.Dir(target))).To(ConsistOf("real"))

	g.Expect(os.Remove(target)).To(Succeed())
	_, err := Edit(path, chain)
	g.Expect(err).To(MatchError(fs.ErrNotExist), "a dangling symlink")
	g.Expect(target).NotTo(BeAnExistingFile())
}

// watch returns the file events of a directory, as the container runtime receives them.
func watch(t *testing.T, dir string) <-chan fsnotify.Event {
	t.Helper()
	g := NewWithT(t)
	watcher, err := fsnotify.NewBufferedWatcher(100)
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(watcher.Close()).To(Succeed()) })
	g.Expect(watcher.Add(dir)).To(Succeed())
	return watcher.Events
}

func TestEditLeavesSinglePluginConfigUnchanged(t *testing.T) {
	g := NewWithT(t)
	path := filepath.Join(t.TempDir(), "10-n.conf")
	write(t, path, plain) // The content is a conflist, but the runtime looks at the extension.
	_, err := Edit(path, chain)
	g.Expect(err).To(MatchError(ErrNotList))
	g.Expect(content(t, path)).To(Equal(plain))
}

// asReadOnlyUser runs f as the user nobody if the tests run as root, because root ignores file permissions.
func asReadOnlyUser(f func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		runtime.LockOSThread() // The thread ends with the goroutine.
		_ = syscall.Setfsuid(65534)
		f()
	}()
	<-done
}

func TestEditFailsInReadOnlyDirectory(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	g.Expect(os.Chmod(dir, 0o555)).To(Succeed())
	defer func() { g.Expect(os.Chmod(dir, 0o755)).To(Succeed()) }()
	g.Expect(os.Chmod(filepath.Join(dir, "..", ".."), 0o755)).To(Succeed(), "the read-only user needs access to the parent directory")
	var err error
	asReadOnlyUser(func() { _, err = Edit(path, chain) })
	g.Expect(err).To(MatchError(fs.ErrPermission))
	g.Expect(err).To(MatchError("writing "+path+": open "+path+": permission denied"), "the message must be stable, because each new message is logged")
	g.Expect(content(t, path)).To(Equal(plain))
}

// beforeExchange calls f before each exchange of files, with the number of the exchange.
func beforeExchange(t *testing.T, f func(n int) error) {
	t.Helper()
	actual, n := exchange, 0
	exchange = func(a, b string) error {
		n++
		if err := f(n); err != nil {
			return err
		}
		return actual(a, b)
	}
	t.Cleanup(func() { exchange = actual })
}

func TestEditKeepsConcurrentChanges(t *testing.T) {
	// Each write happens after Edit's last check of the file.
	for _, row := range []struct {
		name   string
		others func(path string, n int) error
		want   string
	}{
		{"the file is replaced", func(path string, n int) error {
			if n > 1 {
				return nil
			}
			return errors.Join(os.WriteFile(path+".tmp", []byte(newer), 0o644), os.Rename(path+".tmp", path))
		}, newer},
		{"the file is written in place", func(path string, n int) error {
			if n > 1 {
				return nil
			}
			return os.WriteFile(path, []byte(newer), 0o644)
		}, newer},
		{"three writers, one after the other", func(path string, n int) error {
			if n > 3 {
				return nil
			}
			return errors.Join(os.WriteFile(path+".tmp", fmt.Appendf(nil, "%d", n), 0o644), os.Rename(path+".tmp", path))
		}, "3"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			dir, path := newConfDir(t)
			beforeExchange(t, func(n int) error { return row.others(path, n) })
			_, err := Edit(path, chain)
			g.Expect(err).To(MatchError(ErrChanged))
			g.Expect(content(t, path)).To(Equal(row.want))
			g.Expect(names(t, dir)).To(ConsistOf("10-n.conflist"))
		})
	}
	t.Run("the file is removed", func(t *testing.T) {
		g := NewWithT(t)
		dir, path := newConfDir(t)
		beforeExchange(t, func(int) error { return os.Remove(path) })
		_, err := Edit(path, chain)
		g.Expect(err).To(MatchError(fs.ErrNotExist))
		g.Expect(names(t, dir)).To(BeEmpty())
	})
}

func TestEditWorksWithoutRenameExchange(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	beforeExchange(t, func(int) error { return os.NewSyscallError("renameat2", unix.EINVAL) })
	g.Expect(Edit(path, chain)).To(BeTrue())
	g.Expect(content(t, path)).To(Equal(chained))
	g.Expect(names(t, dir)).To(ConsistOf("10-n.conflist"))
}

func TestEditNeverRevertsARacingWrite(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	now, ended := make(chan int64, 1), make(chan error)
	var written atomic.Int64
	go func() {
		var err error
		random := rand.New(rand.NewPCG(1, 2))
		for n := range now {
			time.Sleep(time.Duration(random.IntN(50)) * time.Microsecond)
			text := fmt.Sprintf(`{"name":"%d","plugins":[{"type":"bridge"}]}`, n)
			err = errors.Join(err, os.WriteFile(path+".tmp", []byte(text), 0o644), os.Rename(path+".tmp", path))
			written.Store(n)
		}
		ended <- err
	}()
	version := int64(0)
	next := func() {
		if written.Load() == version { // The writer has caught up, so request the next version.
			version++
			now <- version
		}
	}
	beforeExchange(t, func(int) error { next(); return nil })
	write(t, path, `{"name":"0","plugins":[{"type":"bridge"}]}`)
	for version < 100 {
		changed, err := Edit(path, chain)
		if err != nil {
			g.Expect(err).To(MatchError(ErrChanged))
		}
		if !changed { // Edit chained the new version before the writer counted it.
			next()
		}
		newest := written.Load()
		list, err := libcni.NetworkConfFromFile(path)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(strconv.Atoi(list.Name)).To(BeNumerically(">=", newest))
	}
	close(now)
	g.Expect(<-ended).To(Succeed())
	g.Expect(names(t, dir)).To(ConsistOf("10-n.conflist"))
}
