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
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"
)

// Rows reads the tables of a page in docs/reference. Under "heading: first column" stand the other
// columns, of so many; those after them are for people.
func Rows(page string, columns int) (map[string]string, error) {
	text, err := content("docs/reference/" + page)
	rows, heading := map[string]string{}, ""
	for line := range strings.Lines(string(text)) {
		if title, found := strings.CutPrefix(line, "## "); found {
			heading = strings.TrimSpace(title)
		} else if strings.HasPrefix(line, "| `") {
			cells := strings.Split(strings.ReplaceAll(line[len("| "):], "`", ""), " | ")[:columns]
			rows[heading+": "+cells[0]] = strings.TrimSpace(strings.Join(cells[1:], " "))
		}
	}
	return rows, err
}

// CheckFlags tells which flags that the reference has for a command are gone, or have another default.
// make verify holds the reference against what was released, but only after it has built all programs.
func CheckFlags(command string, flags *pflag.FlagSet) error {
	rows, err := Rows("flags.md", 2)
	seen := false
	for _, row := range slices.Sorted(maps.Keys(rows)) {
		name, ours := strings.CutPrefix(row, command+": --")
		if !ours {
			continue
		}
		seen = true
		switch flag, told := flags.Lookup(name), rows[row]; {
		case flag == nil:
			err = errors.Join(err, fmt.Errorf("%s has no --%s, which docs/reference/flags.md has", command, name))
		case flag.DefValue == "" && strings.HasSuffix(flag.Usage, "(default "+told+")"): // The command fills it in, and says so.
		case told == "" && slices.Contains([]string{"false", "0", "0s", "[]"}, flag.DefValue): // The reference leaves zeros out.
		case told != flag.DefValue:
			err = errors.Join(err, fmt.Errorf("--%s of %s is %q by default, and %q in docs/reference/flags.md", name, command, flag.DefValue, told))
		}
	}
	if err == nil && !seen {
		return fmt.Errorf("docs/reference/flags.md has no flags of %s: run make generate", command)
	}
	return err
}
