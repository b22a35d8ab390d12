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

// Package workdir creates temporary directories for the certificates, data and logs of test processes.
//
// The process that creates a directory holds a lock on it, which the kernel releases when the process exits for
// any reason. New removes all unlocked directories, so killed tests need no other cleanup.
package workdir

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"syscall"
)

// prefix identifies the harness's directories in os.TempDir().
const prefix = "5spot-harness-"

// Dir is a temporary directory that is locked by the process that created it.
type Dir struct {
	path string
	lock *os.File

	closeOnce sync.Once
	closeErr  error
}

// New creates a directory whose name contains name, and removes the directories of processes that have exited.
func New(name string) (*Dir, error) { return newIn(os.TempDir(), name) }

func newIn(parent, name string) (*Dir, error) {
	sweep(parent)
	for range 10 {
		path, err := os.MkdirTemp(parent, prefix+name+"-")
		if err != nil {
			return nil, fmt.Errorf("creating a working directory for %s: %w", name, err)
		}
		lock, err := open(path)
		if errors.Is(err, ErrTaken) {
			// Sweep in another process claimed the directory before this process could lock it.
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("locking working directory %s: %w", path, err)
		}
		return &Dir{path: path, lock: lock}, nil
	}
	return nil, fmt.Errorf("creating a working directory for %s: another process removed it 10 times in a row", name)
}

// Path joins the directory's absolute path with elements.
func (d *Dir) Path(elements ...string) string {
	return filepath.Join(append([]string{d.path}, elements...)...)
}

// WriteFile writes a file with mode 0600 to the directory and returns its path.
func (d *Dir) WriteFile(name string, data []byte) (string, error) {
	path := d.Path(name)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		return "", fmt.Errorf("writing %s: %w", name, err)
	}
	return path, nil
}

// Close removes the directory. If ARTIFACTS is set, as in CI, it first copies the logs there. It is idempotent.
func (d *Dir) Close() error {
	d.closeOnce.Do(func() {
		d.closeErr = errors.Join(d.keepLogs(os.Getenv("ARTIFACTS")), os.RemoveAll(d.path), d.lock.Close())
	})
	return d.closeErr
}

func (d *Dir) keepLogs(artifacts string) error {
	if artifacts == "" {
		return nil
	}
	logs, err := filepath.Glob(d.Path("*.log"))
	if err != nil || len(logs) == 0 {
		return err
	}
	target := filepath.Join(artifacts, filepath.Base(d.path))
	if err := os.MkdirAll(target, 0o755); err != nil {
		return fmt.Errorf("keeping logs: %w", err)
	}
	for _, log := range logs {
		data, err := os.ReadFile(log)
		if err != nil {
			return fmt.Errorf("keeping logs: %w", err)
		}
		if err := os.WriteFile(filepath.Join(target, filepath.Base(log)), data, 0o644); err != nil {
			return fmt.Errorf("keeping logs: %w", err)
		}
	}
	return nil
}

// ErrTaken means that another process has locked or removed a file or directory.
var ErrTaken = errors.New("taken by another process")

// open opens and locks a directory.
func open(path string) (*os.File, error) {
	dir, err := os.Open(path)
	if errors.Is(err, os.ErrNotExist) {
		return nil, ErrTaken
	}
	if err != nil {
		return nil, err
	}
	if err := Own(dir); err != nil {
		_ = dir.Close()
		return nil, err
	}
	return dir, nil
}

// Own locks an open file or directory until it is closed or this process exits. It returns ErrTaken if the file is
// already locked, or was removed or replaced.
func Own(opened *os.File) error {
	if err := syscall.Flock(int(opened.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		if errors.Is(err, syscall.EWOULDBLOCK) {
			return ErrTaken
		}
		return err
	}
	locked, err := opened.Stat()
	if err != nil {
		return err
	}
	if current, err := os.Stat(opened.Name()); err != nil || !os.SameFile(locked, current) {
		return ErrTaken
	}
	return nil
}

// Sweep removes the directories of processes that have exited. It skips directories that are in use or belong to
// another user.
func Sweep() { sweep(os.TempDir()) }

func sweep(parent string) {
	paths, err := filepath.Glob(filepath.Join(parent, prefix+"*"))
	if err != nil {
		return
	}
	for _, path := range paths {
		lock, err := open(path)
		if err != nil {
			continue
		}
		abandoned := &Dir{path: path, lock: lock}
		_ = abandoned.Close() // This keeps the logs of a suite that has panicked or timed out.
	}
}
