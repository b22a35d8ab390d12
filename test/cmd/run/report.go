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
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/rerun"
)

var errNothingRan = errors.New("no test has run: check the patterns in GOTEST_ARGS, and that the target runs the tests in PACKAGES")

// event is a line of go test -json output. See `go doc test2json`.
type event struct {
	Action, Package, Test, ImportPath, Output string
	Elapsed                                   float64
}

// progress tracks the packages of a test run.
type progress struct {
	out     io.Writer
	started time.Time
	// tags holds the build tags, separated by commas.
	tags string
	// running holds the output of the running packages, by package and test.
	running map[string]map[string][]string
	// done holds the last event of each finished package.
	done   []event
	failed []string
	quiet  bool
	// tests counts the top-level Go tests that ran, and specs the Ginkgo specs.
	tests, specs int
	// suites counts the Go tests that only run specs.
	suites int
}

// report prints a line for each finished package, and a status line if nothing was printed since the last tick. If
// tests failed, it returns an error that summarizes them. args are the arguments of go test.
func report(events io.Reader, out io.Writer, args []string, tick <-chan time.Time) error {
	p := &progress{out: out, started: time.Now(), tags: buildTags(args), running: map[string]map[string][]string{}}
	lines := make(chan []byte)
	go func() {
		defer close(lines)
		for reader := bufio.NewReader(events); ; {
			line, err := reader.ReadBytes('\n')
			if len(line) > 0 {
				lines <- line
			}
			if err != nil {
				return
			}
		}
	}()
	for {
		select {
		case <-tick:
			if p.quiet {
				p.printf("%s: %d packages done, running %s", time.Since(p.started).Round(time.Second), len(p.done), p.names())
			}
			p.quiet = true
		case line, more := <-lines:
			if !more {
				return p.end()
			}
			var e event
			if json.Unmarshal(line, &e) != nil {
				p.printf("%s", strings.TrimSpace(string(line))) // The go command's own messages are not JSON.
				continue
			}
			p.handleEvent(e)
		}
	}
}

// buildTags returns the build tags in the arguments of go test. As in go test, the last -tags flag applies.
func buildTags(args []string) string {
	for i, arg := range slices.Backward(args) {
		if tags, isFlag := strings.CutPrefix(arg, "-tags="); isFlag {
			return tags
		}
		if i > 0 && args[i-1] == "-tags" {
			return arg
		}
	}
	return ""
}

func (p *progress) printf(format string, args ...any) {
	_, _ = fmt.Fprintf(p.out, format+"\n", args...) // Failing to print progress must not fail the run.
	p.quiet = false
}

// names returns the base names of the running packages.
func (p *progress) names() string {
	var names []string
	for _, running := range slices.Sorted(maps.Keys(p.running)) {
		names = append(names, path.Base(running))
	}
	return strings.Join(names, ", ")
}

// specsRan matches the summary line of a Ginkgo suite.
var specsRan = regexp.MustCompile(`^Ran (\d+) of \d+ Specs`)

// count updates the numbers of finished Go tests and Ginkgo specs from an event.
func (p *progress) count(e event) {
	isTopLevel := e.Test != "" && !strings.Contains(e.Test, "/")
	hasRun := e.Action == "pass" || e.Action == "fail"
	if isTopLevel && hasRun {
		p.tests++
	}
	if match := specsRan.FindStringSubmatch(e.Output); match != nil {
		specs, _ := strconv.Atoi(match[1]) // The pattern matches only digits.
		p.specs += specs
		p.suites++
	}
}

func (p *progress) handleEvent(e event) {
	p.count(e)
	switch e.Action {
	case "start":
		p.running[e.Package] = map[string][]string{}
	case "build-output":
		p.printf("%s", strings.TrimRight(e.Output, "\n"))
	case "output":
		if outputs := p.running[e.Package]; outputs != nil {
			outputs[e.Test] = append(outputs[e.Test], e.Output)
		}
	case "pass", "skip":
		if e.Action == "skip" && e.Test != "" {
			p.printSkip(e)
		}
		if e.Test != "" {
			delete(p.running[e.Package], e.Test)
		} else {
			p.finish(e)
		}
	case "fail":
		if e.Test == "" {
			p.finish(e)
		}
	}
}

// printSkip names a test that has left itself out. Its last message is the reason.
func (p *progress) printSkip(e event) {
	var reason string
	for _, line := range p.running[e.Package][e.Test] {
		if messageStart.MatchString(line) {
			reason = strings.TrimSpace(messageStart.ReplaceAllString(line, ""))
		}
	}
	p.printf("skip\t%s\t%s: %s", e.Package, e.Test, reason)
}

// finish prints the result of a package and records its failures.
func (p *progress) finish(e event) {
	outputs := p.running[e.Package]
	delete(p.running, e.Package)
	p.done = append(p.done, e)
	if e.Action != "fail" {
		if own := outputs[""]; len(own) > 0 && !strings.Contains(own[len(own)-1], "no test files") {
			p.printf("%s", strings.TrimSpace(own[len(own)-1]))
		}
		return
	}
	p.printf("FAIL\t%s\t%.3fs", e.Package, e.Elapsed)
	for _, test := range slices.Sorted(maps.Keys(outputs)) {
		// Skip a parent test, because its subtests report the failure.
		if slices.ContainsFunc(slices.Collect(maps.Keys(outputs)), func(other string) bool { return strings.HasPrefix(other, test+"/") }) ||
			test == "" && len(outputs) > 1 {
			continue
		}
		p.printf("%s", strings.Join(outputs[test], ""))
		summary := excerpt(strings.Join(outputs[test], ""))
		if !strings.Contains(summary, rerun.Prefix) { // Ginkgo suites print their own command for each spec.
			summary += "\n" + rerun.Test(p.tags, e.Package, test)
		}
		p.failed = append(p.failed, summary)
	}
}

// messageStart matches the first line of a test log message or a panic.
var messageStart = regexp.MustCompile(`^\s*\w+\.go:\d+: |^panic: `)

// excerpt returns the end of a test's output for the failure summary. It always keeps the start of the last
// message, which has the location and the actual value. It also keeps each command that reruns a spec.
func excerpt(output string) string {
	const first, last = 8, 30
	lines := strings.Split(strings.TrimSpace(output), "\n")
	from, to := 0, max(len(lines)-last, 0)
	for i, line := range lines {
		if messageStart.MatchString(line) {
			from = i
		}
	}

	var kept []string
	for i, line := range lines {
		isStartOfMessage := from <= i && i < from+first
		switch {
		case isStartOfMessage || i >= to || strings.Contains(line, rerun.Prefix):
			kept = append(kept, line)
		case i == from+first:
			kept = append(kept, "        …")
		}
	}
	return strings.Join(kept, "\n")
}

// printSlowest lists the five packages that took longest.
func (p *progress) printSlowest() {
	slices.SortStableFunc(p.done, func(a, b event) int { return cmp.Compare(b.Elapsed, a.Elapsed) })
	p.printf("slowest packages:")
	for _, e := range p.done[:min(5, len(p.done))] {
		p.printf("%5.0f s  %s", e.Elapsed, e.Package)
	}
}

func (p *progress) end() error {
	p.printf("ran %d Go tests and %d Ginkgo specs in %s", p.tests, p.specs, time.Since(p.started).Round(time.Second))
	p.printSlowest()

	switch {
	case len(p.failed) > 0:
		return fmt.Errorf("\n=== failed\n%s", strings.Join(p.failed, "\n\n"))
	case p.tests == p.suites && p.specs == 0:
		return errNothingRan
	default:
		return nil
	}
}
