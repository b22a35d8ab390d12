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

// folder tells when something happens in a folder, or in one that takes its place.
type dirWatcher struct {
	path string
	// programs is another that tells as well, if it is there: CRI-O chooses anew when one of them comes or goes.
	binDir  string
	watcher *fsnotify.Watcher
	// lost has a value when the watcher had an error: that events were lost, for instance.
	failed chan struct{}
}

// watch has to be called before each look: the path may lead to another folder by now.
func (w *dirWatcher) watch() error {
	if w.watcher == nil {
		watcher, err := fsnotify.NewWatcher()
		if err != nil {
			return err
		}
		w.watcher, w.failed = watcher, make(chan struct{}, 1)
		// Nobody else may keep the watcher waiting: it holds a lock while it tells of some
		// errors, and Add takes the same.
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
	// Only the parent is sure to tell that a folder was replaced: one that is mounted
	// somewhere, as into a container, lives on.
	return errors.Join(w.watcher.Add(filepath.Dir(w.path)), w.watcher.Add(w.path))
}

// wait returns a pause after something happened, or after limit, or when ctx ends.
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

// temporary says whether a file is one of those that renameio writes, we among others,
// before they take their place. An attempt of ours that fails must not lead to the next.
func isTempFile(path string) bool {
	match, err := filepath.Match(".*.conflist[0-9]*", filepath.Base(path))
	return err == nil && match
}

func (w *dirWatcher) close() {
	if w.watcher != nil {
		_ = w.watcher.Close()
	}
}
