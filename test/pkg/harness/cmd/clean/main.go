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

// Command clean runs a command and fails if it leaks processes, network interfaces, named namespaces, mounts,
// cgroups, nftables rules or harness directories. It ignores resources that existed before or that another run is
// using.
//
//	go run ./test/pkg/harness/cmd/clean go test -tags=e2e ./test/e2e
package main

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"
)

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: clean COMMAND [ARGUMENT...]")
		os.Exit(2)
	}
	// Survive Ctrl-C to check for leaks after the command has cleaned up. Do not use signal.Ignore, which the
	// command would inherit.
	signal.Notify(make(chan os.Signal, 1), os.Interrupt, syscall.SIGTERM)
	mark := fmt.Sprintf("CLEAN_RUN=%d", os.Getpid())
	before := find(mark)
	cmd := exec.Command(os.Args[1], os.Args[2:]...)
	cmd.Env = append(os.Environ(), mark)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	err := cmd.Run()
	left := leftovers(before, mark)
	for _, what := range left {
		fmt.Fprintln(os.Stderr, "leaked resource:", what)
	}
	var exited *exec.ExitError
	switch {
	case errors.As(err, &exited):
		os.Exit(max(exited.ExitCode(), 1))
	case err != nil:
		fmt.Fprintln(os.Stderr, "clean:", err)
		os.Exit(1)
	case len(left) > 0:
		os.Exit(1)
	}
	fmt.Println("no leaked resources found")
}

// cleanupTimeout is how long to wait for resources to disappear. The kernel removes a namespace's devices some time
// after its last process exits.
const cleanupTimeout = 10 * time.Second

func leftovers(before map[string]bool, mark string) []string {
	for deadline := time.Now().Add(cleanupTimeout); ; time.Sleep(200 * time.Millisecond) {
		after := find(mark)
		maps.DeleteFunc(after, func(what string, _ bool) bool { return before[what] })
		if len(after) == 0 || time.Now().After(deadline) {
			return slices.Sorted(maps.Keys(after))
		}
	}
}

// tempDirPrefix is the name prefix of the harness's temporary directories.
const tempDirPrefix = "5spot-harness-"

// find returns a description of each existing resource that the harness might have created. It identifies
// processes by mark in their environment. Containers lack the mark, but cannot outlive their node.
func find(mark string) map[string]bool {
	found := map[string]bool{}
	processes, err := filepath.Glob("/proc/[0-9]*")
	if err != nil {
		panic(err) // Glob only fails for a malformed pattern.
	}
	for _, dir := range processes {
		// Namespaces need no separate check, because only a process or a mount keeps one alive.
		environ, err := os.ReadFile(dir + "/environ")
		if err == nil && bytes.Contains(environ, []byte(mark+"\x00")) {
			comm, _ := os.ReadFile(dir + "/comm")
			found[fmt.Sprintf("process %s, %s", filepath.Base(dir), strings.TrimSpace(string(comm)))] = true
		}
	}
	for _, pattern := range []string{
		"/sys/class/net/5spot*", "/sys/fs/cgroup/5spot-harness-*", "/sys/fs/cgroup/*/5spot-harness-*",
		filepath.Join(os.TempDir(), tempDirPrefix+"*"), "/run/netns/*",
		filepath.Join(os.TempDir(), "kubelet-*"), "/usr/libexec/kubernetes",
	} {
		paths, err := filepath.Glob(pattern)
		if err != nil {
			panic(err) // Glob only fails for a malformed pattern.
		}
		for _, path := range paths {
			if !inUse(path) {
				found[path] = true
			}
		}
	}
	for _, mount := range lines("/proc/self/mountinfo") {
		found["mount "+mount] = true
	}
	if rules, err := exec.Command("nft", "--stateless", "list", "ruleset").Output(); err == nil {
		for rule := range strings.Lines(string(rules)) {
			if rule = strings.TrimSpace(rule); rule != "" {
				found["nftables: "+rule] = true
			}
		}
	}
	return found
}

// networkResourceName matches the names of bridges, interfaces and cgroups, and captures their network number.
var networkResourceName = regexp.MustCompile(`^5spot(?:-harness-)?(\d+)(?:-\d+)?$`)

// inUse reports whether a running process owns a resource, by holding the network's socket or the directory's
// lock. If the owner itself has leaked, find reports it as a process.
func inUse(path string) bool {
	if match := networkResourceName.FindStringSubmatch(filepath.Base(path)); match != nil {
		return slices.ContainsFunc(lines("/proc/net/unix"), func(socket string) bool {
			return strings.HasSuffix(socket, " @5spot-harness-network-"+match[1])
		})
	}
	dir, err := os.Open(path)
	if err != nil {
		return false
	}
	defer func() { _ = dir.Close() }()
	return errors.Is(syscall.Flock(int(dir.Fd()), syscall.LOCK_SH|syscall.LOCK_NB), syscall.EWOULDBLOCK)
}

func lines(file string) []string {
	f, err := os.Open(file)
	if err != nil {
		return nil
	}
	defer func() { _ = f.Close() }()
	var all []string
	for scanner := bufio.NewScanner(f); scanner.Scan(); {
		all = append(all, scanner.Text())
	}
	return all
}
