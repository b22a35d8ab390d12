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
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"

	"k8s.io/klog/v2"
	"k8s.io/klog/v2/textlogger"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// controllerLog is the log of the controllers in this process. The manager has no Pod, so the file replaces
// kubectl logs.
type controllerLog struct {
	dir  *workdir.Dir
	file *os.File
	// tail is printed if a step times out.
	tail logTail
}

// captureLogs writes the controller logs to a temporary file. If verbose is set, it also prints them.
func captureLogs(verbose bool) (*controllerLog, error) {
	dir, err := workdir.New("demo")
	if err != nil {
		return nil, err
	}
	file, err := os.Create(dir.Path("manager.log"))
	if err != nil {
		return nil, errors.Join(fmt.Errorf("creating the manager's log: %w", err), dir.Close())
	}
	log := &controllerLog{dir: dir, file: file}
	outputs := []io.Writer{&log.tail, file}
	if verbose {
		outputs = append(outputs, os.Stderr)
	}
	logger := textlogger.NewLogger(textlogger.NewConfig(textlogger.Output(io.MultiWriter(outputs...))))
	ctrl.SetLogger(logger)
	klog.SetLogger(logger)
	return log, nil
}

// contains reports whether the file has the text.
func (l *controllerLog) contains(text string) (bool, error) {
	data, err := os.ReadFile(l.file.Name())
	return strings.Contains(string(data), text), err
}

// remove closes and deletes the file.
func (l *controllerLog) remove() error {
	return errors.Join(l.file.Close(), l.dir.Close())
}

// logTail keeps the last lines of a log.
type logTail struct {
	mu    sync.Mutex
	lines []string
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
