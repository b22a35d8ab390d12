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

// Package process starts child processes that never outlive their parent.
//
// A leaked etcd or API server disturbs later tests, and a panic, a test timeout or SIGKILL can skip any cleanup
// code. On Linux, each child therefore gets SIGKILL when its parent dies (PR_SET_PDEATHSIG). The kernel treats the
// forking thread as the parent, and Go can terminate threads, so all children are forked from one goroutine that
// stays locked to its thread.
//
// On Linux, each child also has its own process group. Ctrl-C then reaches only the parent, which stops the
// children in order. Signals are sent to the whole group.
package process

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// DefaultStopTimeout is the default for Spec.StopTimeout.
const DefaultStopTimeout = 10 * time.Second

// tailSize is how many bytes of a log are shown in errors.
const tailSize = 4 << 10

// Spec describes a process to start.
type Spec struct {
	// Name identifies the process in errors and names its log file.
	Name string
	// Path is the executable.
	Path string
	// Args holds the arguments, without the executable's name.
	Args []string
	// Env holds KEY=VALUE entries added to this process's environment.
	Env []string
	// Dir is the working directory. It defaults to the current directory.
	Dir string
	// LogDir is an existing directory. Standard output and standard error are appended to <Name>.log in it.
	LogDir string
	// StopTimeout is the time between SIGTERM and SIGKILL. It defaults to DefaultStopTimeout.
	StopTimeout time.Duration
}

// Process is a running or exited child process.
type Process struct {
	spec     Spec
	cmd      *exec.Cmd
	stopping atomic.Bool
	done     chan struct{}
	err      error // set before done is closed
}

// Start starts a process, and calls Stop when ctx is done.
func Start(ctx context.Context, spec Spec) (*Process, error) {
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("starting %s: %w", spec.Name, err)
	}
	if spec.StopTimeout == 0 {
		spec.StopTimeout = DefaultStopTimeout
	}
	log, err := os.OpenFile(logPath(spec), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	if err != nil {
		return nil, fmt.Errorf("starting %s: opening its log: %w", spec.Name, err)
	}
	// The child has its own descriptor of the log once it runs.
	defer func() { _ = log.Close() }()

	cmd := exec.Command(spec.Path, spec.Args...)
	cmd.Env = append(os.Environ(), spec.Env...)
	cmd.Dir = spec.Dir
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = attributes()
	if err := onForkThread(cmd.Start); err != nil {
		return nil, fmt.Errorf("starting %s: %w", spec.Name, err)
	}

	p := &Process{spec: spec, cmd: cmd, done: make(chan struct{})}
	go p.reap()
	detach := context.AfterFunc(ctx, func() { _ = p.Stop() })
	go func() {
		<-p.done
		detach()
	}()
	return p, nil
}

// Pid is the process's id.
func (p *Process) Pid() int { return p.cmd.Process.Pid }

// Name is the name given in the Spec.
func (p *Process) Name() string { return p.spec.Name }

// Done is closed once the process has ended and was reaped.
func (p *Process) Done() <-chan struct{} { return p.done }

// Err returns an error with the end of the log if the process has failed. It returns nil while the process runs,
// after exit code 0, and after Stop or Kill.
func (p *Process) Err() error {
	select {
	case <-p.done:
		return p.err
	default:
		return nil
	}
}

// Stop sends SIGTERM, then SIGKILL after StopTimeout, and waits for the process to exit. It does nothing if the
// process has already exited.
func (p *Process) Stop() error {
	p.stopping.Store(true)
	if err := p.send(syscall.SIGTERM); err != nil {
		return err
	}
	timer := time.NewTimer(p.spec.StopTimeout)
	defer timer.Stop()
	select {
	case <-p.done:
		return nil
	case <-timer.C:
		return p.Kill()
	}
}

// Kill sends SIGKILL and waits for the process to exit. It does nothing if the process has already exited.
func (p *Process) Kill() error {
	p.stopping.Store(true)
	if err := p.send(syscall.SIGKILL); err != nil {
		return err
	}
	<-p.done
	return nil
}

// Signal sends a signal, such as SIGSTOP to freeze the process or SIGCONT to resume it.
func (p *Process) Signal(signal syscall.Signal) error { return p.send(signal) }

func (p *Process) send(signal syscall.Signal) error {
	select {
	case <-p.done:
		return nil
	default:
	}
	if err := signalChild(p.Pid(), signal); err != nil && !errors.Is(err, syscall.ESRCH) {
		return fmt.Errorf("sending %s to %s (pid %d): %w", signal, p.spec.Name, p.Pid(), err)
	}
	return nil
}

// LogPath returns the path of the process's log file.
func (p *Process) LogPath() string { return logPath(p.spec) }

// LogTail returns the last whole lines of the log, 4 KiB at most.
func (p *Process) LogTail() string {
	log, err := os.Open(p.LogPath())
	if err != nil {
		return fmt.Sprintf("(no log: %v)", err)
	}
	defer func() { _ = log.Close() }()
	cut := false
	if info, err := log.Stat(); err == nil && info.Size() > tailSize {
		_, err := log.Seek(-tailSize, io.SeekEnd)
		cut = err == nil
	}
	data, err := io.ReadAll(io.LimitReader(log, tailSize))
	if err != nil {
		return fmt.Sprintf("(no log: %v)", err)
	}
	tail := string(data)
	if cut {
		if _, rest, found := strings.Cut(tail, "\n"); found {
			tail = rest
		}
	}
	return strings.TrimRight(tail, "\n")
}

func (p *Process) reap() {
	err := p.cmd.Wait()
	sweepGroup(p.Pid())
	if err != nil && !p.stopping.Load() {
		p.err = fmt.Errorf("%s (pid %d) exited: %w; %send of its log:\n%s", p.spec.Name, p.Pid(), err, p.crashMessage(), p.LogTail())
	}
	close(p.done)
}

// fatal matches the start of a Go panic, a runtime error or a fatal klog message.
var fatal = regexp.MustCompile(`(?m)^(panic: |fatal error: |F\d{4} )`)

// crashMessage returns the last panic or fatal error in the log, or "" if there is none. LogTail would only show the
// goroutine stacks that follow it.
func (p *Process) crashMessage() string {
	log, err := os.ReadFile(p.LogPath())
	found := fatal.FindAllIndex(log, -1)
	if err != nil || len(found) == 0 {
		return ""
	}
	message := log[found[len(found)-1][0]:]
	return fmt.Sprintf("crash message:\n%s\n", strings.ToValidUTF8(string(message[:min(len(message), tailSize)]), ""))
}

func logPath(spec Spec) string { return filepath.Join(spec.LogDir, spec.Name+".log") }

// forks returns the work queue of the goroutine that forks all children. The goroutine stays locked to its thread
// forever, because the thread's exit would kill the children.
var forks = sync.OnceValue(func() chan<- func() {
	work := make(chan func())
	go func() {
		runtime.LockOSThread()
		for f := range work {
			f()
		}
	}()
	return work
})

func onForkThread(start func() error) error {
	result := make(chan error, 1)
	forks() <- func() { result <- start() }
	return <-result
}
