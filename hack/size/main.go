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

// Command size fails if the product has more lines of Go than limit.txt allows, or far fewer. "make verify" runs it.
package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
)

const (
	limitFile = "hack/size/limit.txt"
	// slack is how far the limit may be above the size, so that removed lines cannot be spent unnoticed.
	slack = 100
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "size:", err)
		os.Exit(1)
	}
}

func run() error {
	size, err := countProduct()
	if err != nil {
		return err
	}
	text, err := os.ReadFile(limitFile)
	if err != nil {
		return err
	}
	limit, err := parseLimit(string(text))
	if err != nil {
		return err
	}
	fmt.Printf("The product has %d lines of Go. The limit is %d.\n", size, limit)
	return errors.Join(checkSize(size, limit), checkLastRaise())
}

func parseLimit(text string) (int, error) {
	limit, err := strconv.Atoi(strings.TrimSpace(text))
	if err != nil {
		return 0, fmt.Errorf("%s must contain only a number of lines: %w", limitFile, err)
	}
	return limit, nil
}

func checkSize(size, limit int) error {
	switch {
	case size > limit:
		return fmt.Errorf("the product is %d lines too large: remove code that your change replaces, "+
			"or raise the number in %s in a commit of its own that gives the reason", size-limit, limitFile)
	case limit > size+slack:
		return fmt.Errorf("the limit is %d lines above the size: lower the number in %s to at most %d", limit-size, limitFile, size+slack)
	}
	return nil
}

// checkLastRaise fails if the latest commit that changed the limit raised it without a reason, or together with other files.
func checkLastRaise() error {
	commit, err := git("log", "-1", "--format=%h", "--", limitFile)
	if err != nil || commit == "" {
		return err
	}
	before, wasSet := limitAt(commit + "^")
	after, _ := limitAt(commit)
	if !wasSet || after <= before {
		return nil
	}
	files, filesErr := git("show", "--name-only", "--format=", commit)
	reason, reasonErr := git("show", "--no-patch", "--format=%b", commit)
	if err := errors.Join(filesErr, reasonErr); err != nil {
		return err
	}
	if files != limitFile || reason == "" {
		return fmt.Errorf("commit %s raises the limit: change only %s in it, and give the reason in the body of its message", commit, limitFile)
	}
	return nil
}

// limitAt returns false if a commit has no limit, or is missing from a shallow clone.
func limitAt(commit string) (int, bool) {
	text, showErr := git("show", commit+":"+limitFile)
	limit, parseErr := parseLimit(text)
	return limit, showErr == nil && parseErr == nil
}

func git(arguments ...string) (string, error) {
	output, err := exec.Command("git", arguments...).Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w", strings.Join(arguments, " "), err)
	}
	return strings.TrimSpace(string(output)), nil
}
