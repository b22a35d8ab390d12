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

// Package memlimit gives the Go runtime the memory limit of its container.
package memlimit

import (
	"io/fs"
	"math"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
)

// runtimePercent leaves room for the memory that the runtime does not count, such as the binary and socket buffers.
const runtimePercent = 85

// limitFiles are the files in which cgroup v2 and cgroup v1 show a container its limit.
var limitFiles = []string{"sys/fs/cgroup/memory.max", "sys/fs/cgroup/memory/memory.limit_in_bytes"}

// Apply makes the garbage collector run more often as the process nears its container's limit, unless GOMEMLIMIT is set.
func Apply() {
	if limit, found := runtimeLimit(os.Getenv("GOMEMLIMIT"), os.DirFS("/")); found {
		debug.SetMemoryLimit(limit)
	}
}

// runtimeLimit returns false if the user has set a limit for the runtime, or the container has none.
func runtimeLimit(ofUser string, root fs.FS) (bytes int64, found bool) {
	if ofUser != "" {
		return 0, false
	}

	for _, name := range limitFiles {
		text, err := fs.ReadFile(root, name)
		if err != nil {
			continue
		}
		// Without a limit, cgroup v2 shows "max", and cgroup v1 a number near the largest integer.
		limit, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
		if err == nil && limit > 0 && limit < math.MaxInt64/100 {
			return limit * runtimePercent / 100, true
		}
	}
	return 0, false
}
