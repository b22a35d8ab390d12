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

package process

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// Usage is the CPU and memory usage of a process, as reported in /proc.
type Usage struct {
	CPU time.Duration
	// Resident and Peak are the current and maximum resident memory, in bytes.
	Resident, Peak int64
}

// tick is the unit of CPU times in /proc: USER_HZ, 100 on every architecture.
const tick = 10 * time.Millisecond

// UsageOf reads the usage of a process.
func UsageOf(pid int) (Usage, error) {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return Usage{}, err
	}
	var u Usage
	// The second field, the name in parentheses, may hold spaces.
	fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
	for _, field := range fields[11:13] { // utime, stime
		ticks, err := strconv.ParseInt(field, 10, 64)
		if err != nil {
			return Usage{}, fmt.Errorf("reading the CPU time of process %d: %w", pid, err)
		}
		u.CPU += time.Duration(ticks) * tick
	}
	status, err := ReadStatus(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return Usage{}, err
	}
	for name, bytes := range map[string]*int64{"VmRSS": &u.Resident, "VmHWM": &u.Peak} {
		// A zombie process has no memory fields.
		if n, _ := fmt.Sscanf(status[name], "%d kB", bytes); n == 1 {
			*bytes <<= 10
		}
	}
	return u, nil
}

// ReadStatus parses a file such as /proc/1/status into a map from field name to value.
func ReadStatus(file string) (map[string]string, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	fields := map[string]string{}
	for line := range strings.Lines(string(data)) {
		name, value, _ := strings.Cut(line, ":")
		fields[name] = strings.TrimSpace(value)
	}
	return fields, nil
}
