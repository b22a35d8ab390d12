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
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/google/renameio/v2"
	"golang.org/x/sys/unix"
)

// ErrChanged says that somebody else wrote a file since it was read.
var ErrChanged = errors.New("somebody else changed it meanwhile")

// lateness is the time from a writer's open call to its write, with much to spare.
const lateWriteDelay = 10 * time.Millisecond

// replace puts data where a file holds old, and keeps its mode and owner. Of a symbolic
// link the file that it leads to is replaced.
//
// The two files change places, so that the former one is still there to be looked at: a
// rename would lose what somebody wrote after the last look, and bring back a file that
// was removed.
func replace(path string, old, data []byte) (err error) {
	target, err := filepath.EvalSymlinks(path)
	if err != nil {
		return err
	}
	info, err := os.Stat(target)
	if err != nil {
		return err
	}
	defer func() { err = Named(target, err) }()
	// The temporary file has to be in the runtime's folder, whatever path leads to:
	// containerd overlooks files that are moved there from elsewhere (cniNetConfSyncer).
	t, err := renameio.NewPendingFile(target,
		renameio.WithTempDir(filepath.Dir(path)), renameio.WithStaticPermissions(info.Mode().Perm()))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, t.Cleanup()) }()
	if _, err := t.Write(data); err != nil {
		return err
	}
	owner := info.Sys().(*syscall.Stat_t)
	if err := t.Chown(int(owner.Uid), int(owner.Gid)); err != nil {
		return fmt.Errorf("keeping its owner: %w", err)
	}
	if err := t.Sync(); err != nil {
		return err
	}

	if current, err := os.ReadFile(target); err != nil {
		return err
	} else if !bytes.Equal(current, old) {
		return ErrChanged
	}
	switch err := exchange(t.Name(), target); {
	case errors.Is(err, unix.EINVAL): // The filesystem cannot do it: NFS, older ZFS.
		return t.CloseAtomicallyReplace()
	case err != nil:
		return err
	}
	// The second look is for those who had the former file open, and write into it now.
	for _, wait := range []time.Duration{0, lateWriteDelay} {
		time.Sleep(wait)
		replaced, err := os.ReadFile(t.Name())
		if err != nil {
			return err
		}
		if !bytes.Equal(replaced, old) {
			return undoExchange(t, target)
		}
	}
	return nil
}

// Named has the error of a write name the file that was to be written. That of the temporary one is
// another at each attempt, and what is told once would be told each time.
func Named(path string, err error) error {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		pathErr.Path = path
	}
	if linkErr, ok := errors.AsType[*os.LinkError](err); ok {
		linkErr.Old = path
	}
	return err
}

// giveBack ends an exchange with a file that was newer than we knew. If what comes out is
// not what had been put there, somebody has written yet another, and that goes back too.
func undoExchange(pending *renameio.PendingFile, target string) error {
	expected, err := pending.Stat()
	if err != nil {
		return err
	}
	for {
		newer, err := os.Lstat(pending.Name())
		if err != nil {
			return err
		}
		if err := exchange(pending.Name(), target); err != nil {
			return err
		}
		swappedOut, err := os.Lstat(pending.Name())
		if err != nil {
			return err
		}
		if os.SameFile(swappedOut, expected) {
			return ErrChanged
		}
		expected = newer
	}
}

// exchange is a variable for tests, which write between the last look and this.
var exchange = func(a, b string) error {
	return os.NewSyscallError("renameat2", unix.Renameat2(unix.AT_FDCWD, a, unix.AT_FDCWD, b, unix.RENAME_EXCHANGE))
}
