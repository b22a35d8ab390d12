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

package memlimit

import (
	"testing"
	"testing/fstest"
)

func TestRuntimeLimitIsMostOfTheContainersLimit(t *testing.T) {
	const v2, v1 = "sys/fs/cgroup/memory.max", "sys/fs/cgroup/memory/memory.limit_in_bytes"
	for name, row := range map[string]struct {
		ofUser, file, text string
		want               int64
	}{
		"cgroup v2":                 {"", v2, "1000000\n", 850000},
		"cgroup v1":                 {"", v1, "1000000\n", 850000},
		"cgroup v2 without a limit": {"", v2, "max\n", 0},
		"cgroup v1 without a limit": {"", v1, "9223372036854771712\n", 0},
		"no cgroup":                 {"", "other", "1000000\n", 0},
		"GOMEMLIMIT is set":         {"off", v2, "1000000\n", 0},
	} {
		got, found := runtimeLimit(row.ofUser, fstest.MapFS{row.file: {Data: []byte(row.text)}})
		if got != row.want || found != (row.want > 0) {
			t.Errorf("%s: got %d, %t, want %d", name, got, found, row.want)
		}
	}
}
