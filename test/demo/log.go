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

package main

import (
	"strings"
	"sync"

	"k8s.io/klog/v2"
	"k8s.io/klog/v2/textlogger"
	ctrl "sigs.k8s.io/controller-runtime"
)

// logTail keeps the last lines logged by the controllers in this process.
type logTail struct {
	mu    sync.Mutex
	lines []string
}

// captureLogs keeps controller logs out of the demo's output unless verbose is set. The last lines are
// printed if a step times out.
func captureLogs(verbose bool) *logTail {
	captured := &logTail{}
	if verbose {
		ctrl.SetLogger(klog.Background())
		return captured
	}
	logger := textlogger.NewLogger(textlogger.NewConfig(textlogger.Output(captured)))
	ctrl.SetLogger(logger)
	klog.SetLogger(logger)
	return captured
}

func (t *logTail) Write(line []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lines = append(t.lines, string(line))
	t.lines = t.lines[max(0, len(t.lines)-20):]
	return len(line), nil
}

func (t *logTail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return strings.TrimSpace(strings.Join(t.lines, ""))
}
