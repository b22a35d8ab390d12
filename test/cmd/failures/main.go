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

// Command failures copies the output of go test, and ends it with a command that reruns each failed test. The targets
// test-unit and test-race use it instead of the command run.
package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/rerun"
)

var (
	failedTest     = regexp.MustCompile(`^\s*--- FAIL: (\S+)`)
	packageSummary = regexp.MustCompile(`^(ok  |FAIL)\t(\S+)`)
)

func main() {
	signal.Ignore(os.Interrupt) // After Ctrl-C, the tests still write while they clean up.
	if err := listFailures(os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "failures:", err)
		os.Exit(1)
	}
}

func listFailures(in io.Reader, out io.Writer) error {
	lines := bufio.NewScanner(io.TeeReader(in, out))
	lines.Buffer(nil, 1<<30)

	var commands []string
	var current failures
	for lines.Scan() {
		summary := packageSummary.FindStringSubmatch(lines.Text())
		if summary == nil {
			current.read(lines.Text())
			continue
		}

		if summary[1] == "FAIL" {
			commands = append(commands, current.commands(summary[2])...)
		}
		current = failures{}
	}
	if lines.Err() != nil || len(commands) == 0 {
		return lines.Err()
	}

	_, err := fmt.Fprintf(out, "\n=== failed\n%s\n", strings.Join(commands, "\n"))
	return err
}

// failures holds the failed tests of one package.
type failures struct {
	tests []string
	// ofSpecs holds the commands that a Ginkgo suite has printed.
	ofSpecs []string
}

func (f *failures) read(line string) {
	test := failedTest.FindStringSubmatch(line)
	switch {
	case test != nil:
		isParent := func(name string) bool { return strings.HasPrefix(test[1], name+"/") }
		f.tests = append(slices.DeleteFunc(f.tests, isParent), test[1])
	case strings.HasPrefix(strings.TrimSpace(line), rerun.Prefix):
		f.ofSpecs = append(f.ofSpecs, strings.TrimSpace(line))
	}
}

func (f *failures) commands(importPath string) []string {
	if len(f.ofSpecs) > 0 {
		return f.ofSpecs
	}
	if len(f.tests) == 0 { // The package has not compiled, or has timed out.
		return []string{rerun.Test("", importPath, "")}
	}

	var commands []string
	for _, test := range f.tests {
		commands = append(commands, rerun.Test("", importPath, test))
	}
	return commands
}
