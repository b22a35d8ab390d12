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

// Package rerun writes the command that runs one failed test again.
package rerun

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
)

// Prefix starts each line that has such a command.
const Prefix = "Rerun: "

// targetVariable is the environment variable in which a test target of make passes its own name.
const targetVariable = "TEST_TARGET"

const module = "github.com/5spot/cluster-api-addon-provider-5spot"

// special matches the characters that a regular expression, make or a shell could interpret.
var special = regexp.MustCompile(`[^\w ,:/=-]`)

// Test returns the line for a Go test or subtest, or for the whole package if test is empty.
// tags are the build tags, separated by commas.
func Test(tags, importPath, test string) string {
	dir := strings.Replace(importPath, module, ".", 1)
	if test == "" {
		return line(tags, dir, "")
	}

	var levels []string
	for name := range strings.SplitSeq(test, "/") {
		levels = append(levels, exactly(name))
	}
	return line(tags, dir, "-run '"+strings.Join(levels, "/")+"'")
}

// Spec returns the line for the Ginkgo spec with the given full text, or for the whole suite if that text is empty.
func Spec(tags, dir, suite, fullText string) string {
	if fullText == "" {
		return line(tags, dir, "")
	}
	return line(tags, dir, "-ginkgo.focus='"+exactly(suite+" "+fullText)+"'")
}

// Container returns the line for all specs of a top-level Ginkgo container.
func Container(tags, dir, suite, text string) string {
	return line(tags, dir, "-ginkgo.focus='"+startingWith(suite+" "+text+" ")+"'")
}

func startingWith(text string) string { return "^" + special.ReplaceAllString(text, ".") }

// exactly ends the pattern with \z, because make would expand a dollar sign.
func exactly(text string) string { return startingWith(text) + `\z` }

// line repeats the command that started the tests, because make and a plain go test compile with different flags.
func line(tags, dir, flags string) string {
	target := os.Getenv(targetVariable)
	if target == "" {
		return strings.TrimSpace(fmt.Sprintf("%sgo test -tags=%s %s %s", Prefix, tags, dir, flags))
	}

	command := fmt.Sprintf("%smake %s PACKAGES=%s", Prefix, target, dir)
	if flags != "" {
		command += ` GOTEST_ARGS="` + flags + `"`
	}

	// The URL of a mirror can have a password, and its servers are already cached.
	servers := os.Getenv("SERVERS")
	if slices.Contains([]string{"build", "conda", "download"}, servers) {
		command += " SERVERS=" + servers
	}
	return command
}
