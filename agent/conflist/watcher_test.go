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
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"
)

// A blocked watcher would stop the Keeper, and Pods would bypass the plugin unnoticed.
func TestWatcherDoesNotHangIfDirectoryKeepsBeingReplaced(t *testing.T) {
	path := filepath.Join(t.TempDir(), "net.d")
	watched := dirWatcher{path: path}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		defer watched.close()
		for range 3000 {
			_ = watched.watch() // The directory is missing half of the time.
			watched.wait(t.Context(), clock.RealClock{}, 100*time.Microsecond, 100*time.Microsecond)
		}
	}()
	deadline := time.After(30 * time.Second)
	for {
		_ = os.Mkdir(path, 0o755)
		_ = os.Rename(path, path+".old")
		_ = os.Remove(path + ".old")
		select {
		case <-ended:
			return
		case <-deadline:
			NewWithT(t).Expect(ended).To(BeClosed(), "the watch hangs")
		case <-time.After(100 * time.Microsecond):
		}
	}
}
