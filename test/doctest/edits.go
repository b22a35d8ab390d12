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

package doctest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

var diffBlock = regexp.MustCompile("(?s)```diff\n# (\\S+\\.yaml)\n(.*?)```")

// ApplyEdit applies the diff block under a second-level heading to a file in dir. The block starts with a comment
// that names the file, such as "# name.yaml".
func ApplyEdit(name, heading, dir string) error {
	section, err := sectionText(name, heading)
	if err != nil {
		return err
	}
	block := diffBlock.FindStringSubmatch(section)
	if block == nil {
		return fmt.Errorf("section %q of %s has no diff block", heading, name)
	}
	file := filepath.Join(dir, block[1])
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	before := diffWithout(block[2], '+')
	if strings.Count(string(text), before) != 1 {
		return fmt.Errorf("the diff in section %q of %s must match %s exactly once", heading, name, block[1])
	}
	edited := strings.Replace(string(text), before, diffWithout(block[2], '-'), 1)
	return os.WriteFile(file, []byte(edited), 0o600)
}

// diffWithout returns one side of a diff, by omitting the lines that have the marker of the other side.
func diffWithout(diff string, marker byte) string {
	var side strings.Builder
	for line := range strings.Lines(diff) {
		if line[0] != marker {
			side.WriteString(line[1:])
		}
	}
	return side.String()
}
