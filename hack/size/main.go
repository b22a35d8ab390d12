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
	return checkSize(size, limit)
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
			"or raise the number in %s and give the reason in the commit message", size-limit, limitFile)
	case limit > size+slack:
		return fmt.Errorf("the limit is %d lines above the size: lower the number in %s to at most %d", limit-size, limitFile, size+slack)
	}
	return nil
}

func git(arguments ...string) (string, error) {
	output, err := exec.Command("git", arguments...).Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w", strings.Join(arguments, " "), err)
	}
	return strings.TrimSpace(string(output)), nil
}
