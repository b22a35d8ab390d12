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
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"
)

// event is what go test -json prints; see `go doc test2json`.
type event struct {
	Action, Package, Test, ImportPath, Output string
	Elapsed                                   float64
}

// progress is what is known of the packages.
type progress struct {
	out     io.Writer
	started time.Time
	// running are the packages whose tests run, with what each test of theirs has printed.
	running map[string]map[string][]string
	done    int
	failed  []string
	quiet   bool
}

// tell prints a line for each package, and at each tick without one how things stand. It ends
// with what failed, and returns an error where anything did.
func tell(events io.Reader, out io.Writer, tick <-chan time.Time) error {
	p := &progress{out: out, started: time.Now(), running: map[string]map[string][]string{}}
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
				p.say("%s: %d packages done, running %s", time.Since(p.started).Round(time.Second), p.done, p.names())
			}
			p.quiet = true
		case line, more := <-lines:
			if !more {
				return p.end()
			}
			var e event
			if json.Unmarshal(line, &e) != nil {
				p.say("%s", strings.TrimSpace(string(line))) // What go itself has to say.
				continue
			}
			p.take(e)
		}
	}
}

func (p *progress) say(format string, args ...any) {
	_, _ = fmt.Fprintf(p.out, format+"\n", args...) // Who does not listen is told nothing.
	p.quiet = false
}

// names are the last elements of the paths of what runs.
func (p *progress) names() string {
	var names []string
	for _, running := range slices.Sorted(maps.Keys(p.running)) {
		names = append(names, path.Base(running))
	}
	return strings.Join(names, ", ")
}

func (p *progress) take(e event) {
	switch e.Action {
	case "start":
		p.running[e.Package] = map[string][]string{}
	case "build-output":
		p.say("%s", strings.TrimRight(e.Output, "\n"))
	case "output":
		if outputs := p.running[e.Package]; outputs != nil {
			outputs[e.Test] = append(outputs[e.Test], e.Output)
		}
	case "pass", "skip":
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

// finish tells what has become of a package.
func (p *progress) finish(e event) {
	outputs := p.running[e.Package]
	delete(p.running, e.Package)
	p.done++
	if e.Action != "fail" {
		if own := outputs[""]; len(own) > 0 && !strings.Contains(own[len(own)-1], "no test files") {
			p.say("%s", strings.TrimSpace(own[len(own)-1]))
		}
		return
	}
	p.say("FAIL\t%s\t%.3fs", e.Package, e.Elapsed)
	for _, test := range slices.Sorted(maps.Keys(outputs)) {
		// A test that has others in it is told by these.
		if slices.ContainsFunc(slices.Collect(maps.Keys(outputs)), func(other string) bool { return strings.HasPrefix(other, test+"/") }) ||
			test == "" && len(outputs) > 1 {
			continue
		}
		p.say("%s", strings.Join(outputs[test], ""))
		told := excerpt(strings.Join(outputs[test], ""))
		if !strings.Contains(told, "Alone: ") { // Suites say it of each spec.
			told += "\nAlone: go test " + e.Package
			if test != "" {
				told += " -run '^" + strings.ReplaceAll(test, "/", "$/^") + "$'"
			}
		}
		p.failed = append(p.failed, told)
	}
}

// opening is the first line of what a test logs, or of a panic.
var opening = regexp.MustCompile(`^\s*\w+\.go:\d+: |^panic: `)

// excerpt is what is told again of all that a test printed: its end. The last message, however
// long, keeps its beginning, which says where it failed and what was there.
func excerpt(output string) string {
	const first, last = 8, 30
	lines := strings.Split(strings.TrimSpace(output), "\n")
	from, to := 0, max(len(lines)-last, 0)
	for i, line := range lines {
		if opening.MatchString(line) {
			from = i
		}
	}
	if from+first < to {
		lines = slices.Replace(lines, from+first, to, "        …")
	}
	return strings.Join(lines[min(from, to):], "\n")
}

func (p *progress) end() error {
	if len(p.failed) == 0 {
		return nil
	}
	return fmt.Errorf("\n=== failed\n%s", strings.Join(p.failed, "\n\n"))
}
