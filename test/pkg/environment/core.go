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

package environment

import (
	"io"
	"os"
	"strings"
)

// coreLog is the path of the log of Cluster API's core manager in the most recently started environment.
var coreLog string

// maxCoreLogLines is the maximum number of log lines that TailCoreLog returns.
const maxCoreLogLines = 200

// TailCoreLog returns a function that reads the last lines that Cluster API's core manager has logged about the test
// namespace since this call. They often explain a timeout, and the log is deleted when the manager stops.
func TailCoreLog() (tail func() string) {
	var offset int64 // Stays 0 if the core manager has not started yet.
	if log, err := os.Stat(coreLog); err == nil {
		offset = log.Size()
	}
	return func() string {
		log, err := os.Open(coreLog)
		if err != nil {
			return ""
		}
		defer func() { _ = log.Close() }()
		_, _ = log.Seek(offset, io.SeekStart)
		tail, _ := io.ReadAll(log) // The log is only a diagnostic aid, so ignore read errors.
		var lines []string
		for line := range strings.Lines(string(tail)) {
			if strings.Contains(line, Namespace) {
				lines = append(lines, line)
			}
		}
		return strings.Join(lines[max(len(lines)-maxCoreLogLines, 0):], "")
	}
}
