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
	"io/fs"
	"os"
	"regexp"
	"strings"
)

var (
	notProduct = regexp.MustCompile(`_test\.go$|^(hack|test)/|zz_gen|testdata`)
	// skippedBlock matches a block comment, such as the license, and a list of imports.
	skippedBlock = regexp.MustCompile(`(?sm)^\s*/\*.*?\*/|^import \(.*?^\)`)
	skippedLine  = regexp.MustCompile(`^(\s*$|\s*//|package |import )`)
)

// countProduct counts the lines in the working tree, including files that are not committed yet. It omits tests,
// tools and generated code.
func countProduct() (total int, err error) {
	names, err := git("ls-files", "--cached", "--others", "--exclude-standard", "--", "*.go")
	if err != nil {
		return 0, err
	}
	for name := range strings.SplitSeq(names, "\n") {
		if notProduct.MatchString(name) {
			continue
		}
		source, err := os.ReadFile(name)
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // Git lists a deleted file until the deletion is staged.
			return 0, err
		}
		total += countLines(string(source))
	}
	return total, nil
}

// countLines omits comments, imports, the package clause and blank lines.
func countLines(source string) (count int) {
	for line := range strings.Lines(skippedBlock.ReplaceAllString(source, "")) {
		if !skippedLine.MatchString(line) {
			count++
		}
	}
	return count
}
