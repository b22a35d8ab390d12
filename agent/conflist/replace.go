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
)

// ErrChanged means that another process wrote a file after it was read.
var ErrChanged = errors.New("another process modified the file concurrently")

// lateWriteDelay is a generous estimate of the time between another process opening a file and writing
// to it.
const lateWriteDelay = 10 * time.Millisecond

// replace atomically replaces a file's contents with data if they still equal old. It preserves the
// file's mode and owner. If path is a symlink, its target is replaced.
//
// The new and the old file are swapped, so that the old one can still be checked for concurrent
// writes. A plain rename would lose such writes, and would recreate a file that was just deleted.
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
	// Create the temporary file in the configuration directory, even if path links elsewhere.
	// containerd's cniNetConfSyncer ignores files that are moved in from another directory.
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
		return fmt.Errorf("preserving the file's owner: %w", err)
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
	case errors.Is(err, syscall.EINVAL): // NFS and older ZFS versions do not support RENAME_EXCHANGE.
		return t.CloseAtomicallyReplace()
	case err != nil:
		return err
	}

	// Check twice, to catch a process that opened the old file before the swap and writes to it
	// afterwards.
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

// Named replaces the temporary file name in a write error with path. Temporary names differ on every
// attempt, which would defeat the deduplication of log lines and Events.
func Named(path string, err error) error {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		pathErr.Path = path
	}
	if linkErr, ok := errors.AsType[*os.LinkError](err); ok {
		linkErr.Old = path
	}
	return err
}

// undoExchange swaps back a file that another process modified concurrently, and returns ErrChanged.
// If the target was replaced again in the meantime, it keeps swapping until the newest file is in
// place.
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

// exchange atomically swaps two files. It is a variable so that tests can inject a concurrent write.
var exchange = exchangeFiles
