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

package workdir

import "os"

// maxSocketParent is the length of the longest TMPDIR in which NewForSockets creates its directory. The path of a
// socket can have only 107 bytes, so 31 bytes remain for a path inside a directory from ForSockets.
const maxSocketParent = 40

// NewForSockets creates a directory whose path is short enough for Unix sockets. It uses /tmp if TMPDIR is too long.
func NewForSockets() (*Dir, error) {
	parent := os.TempDir()
	if len(parent) > maxSocketParent {
		parent = "/tmp"
	}
	return newIn(parent, "sockets")
}

// Test is the part of a Go test or a Ginkgo spec that ForSockets uses.
type Test interface {
	Helper()
	Cleanup(func())
	Fatal(args ...any)
}

// ForSockets returns the path of a directory for Unix sockets, and removes it after the test. Use it instead of
// t.TempDir, whose path includes the name of the test.
func ForSockets(t Test) string {
	t.Helper()
	dir, err := NewForSockets()
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := dir.Close(); err != nil {
			t.Fatal(err)
		}
	})

	// This process locks dir, and the Aether agent must be able to lock the directory of its socket.
	unlocked := dir.Path("s")
	if err := os.Mkdir(unlocked, 0o700); err != nil {
		t.Fatal(err)
	}
	return unlocked
}
