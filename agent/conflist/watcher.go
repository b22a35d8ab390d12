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
	"context"
	"errors"
	"path/filepath"
	"time"

	"github.com/fsnotify/fsnotify"
	"k8s.io/utils/clock"
)

// dirWatcher watches a directory for changes, including the replacement of the directory itself.
type dirWatcher struct {
	path string
	// binDir is the CNI binary directory, which is also watched if it exists. CRI-O selects its
	// configuration again whenever a binary is added or removed.
	binDir  string
	watcher *fsnotify.Watcher
	// failed is signaled when the watcher reports an error, such as lost events.
	failed chan struct{}
}

// watch starts or renews the watches. Call it before each read of the directory, because the directory
// may have been replaced.
func (w *dirWatcher) watch() error {
	if w.watcher == nil {
		watcher, err := fsnotify.NewWatcher()
		if err != nil {
			return err
		}
		w.watcher = watcher
		w.failed = make(chan struct{}, 1)
		// Drain errors in a separate goroutine to avoid a deadlock: fsnotify holds a lock while it
		// sends some errors, and Add needs the same lock.
		go func() {
			for range watcher.Errors {
				select {
				case w.failed <- struct{}{}:
				default:
				}
			}
		}()
	}
	if !Missing(w.binDir) {
		if err := w.watcher.Add(w.binDir); err != nil {
			return err
		}
	}
	// Watch the parent to detect a replaced directory. A directory that is mounted elsewhere, for
	// example in a container, emits no event when it is deleted.
	return errors.Join(w.watcher.Add(filepath.Dir(w.path)), w.watcher.Add(w.path))
}

// wait blocks until debounce has passed since the first change, until timeout has passed without a
// change, or until ctx is done.
func (w *dirWatcher) wait(ctx context.Context, clock clock.Clock, timeout, debounce time.Duration) {
	var events <-chan fsnotify.Event
	if w.watcher != nil {
		events = w.watcher.Events
	}

	deadline := clock.NewTimer(timeout)
	defer func() { deadline.Stop() }()
	for debouncing := false; ; {
		select {
		case <-ctx.Done():
			return
		case <-deadline.C():
			return
		case event := <-events:
			if debouncing || isTempFile(event.Name) {
				continue
			}
		case <-w.failed:
			if debouncing {
				continue
			}
		}
		deadline.Stop()
		deadline, debouncing = clock.NewTimer(debounce), true
	}
}

// isTempFile reports whether path is a temporary file that renameio creates for a configuration list.
// The watcher ignores these files, so that a failed write does not trigger its own retry.
func isTempFile(path string) bool {
	match, err := filepath.Match(".*.conflist[0-9]*", filepath.Base(path))
	return err == nil && match
}

func (w *dirWatcher) close() {
	if w.watcher != nil {
		_ = w.watcher.Close()
	}
}
