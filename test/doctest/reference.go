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

// Rows returns the first columns of the tables of a reference page. Each key is "table ID: first cell", and the value
// holds the remaining cells. The ID of a table is its second-level heading, unless a table-id comment precedes the
// table. That comment lets a heading change without changing the keys that hack/compatibility compares.
// If the ID ends in COMMAND, a row stands for one row of each command that its last cell lists.
func Rows(text string, columns int) map[string]string {
	rows, tableID := map[string]string{}, ""
	for line := range strings.Lines(text) {
		if title, found := strings.CutPrefix(line, "## "); found {
			tableID = strings.TrimSpace(title)
		} else if id, found := strings.CutPrefix(line, "<!-- table-id: "); found {
			tableID = strings.TrimSuffix(id, " -->\n")
		} else if strings.HasPrefix(line, "| `") {
			cells := strings.Split(strings.ReplaceAll(line[len("| "):], "`", ""), " | ")
			value := strings.TrimSpace(strings.Join(cells[1:columns], " "))
			program, isShared := strings.CutSuffix(tableID, "COMMAND")
			if !isShared {
				rows[tableID+": "+cells[0]] = value
				continue
			}
			for command := range strings.SplitSeq(strings.TrimRight(cells[len(cells)-1], " |\n"), ", ") {
				rows[program+command+": "+cells[0]] = value
			}
		}
	}
	return rows
}

// CheckFlags returns an error if a flag in docs/reference/flags.md is missing from the command or has a
// different default. It catches breaking changes in unit tests, without waiting for `make verify` to build every
// binary.
func CheckFlags(command string, flags *pflag.FlagSet) error {
	text, err := readFile("docs/reference/flags.md")
	if err != nil {
		return err
	}

	rows, seen := Rows(string(text), 2), false
	for _, row := range slices.Sorted(maps.Keys(rows)) {
		name, matches := strings.CutPrefix(row, command+": --")
		if !matches {
			continue
		}
		seen = true
		switch flag, documented := flags.Lookup(name), rows[row]; {
		case flag == nil:
			err = errors.Join(err, fmt.Errorf("%s is missing the flag --%s, which docs/reference/flags.md lists", command, name))
		case flag.DefValue == "" && strings.HasSuffix(flag.Usage, "(default "+documented+")"): // The default is computed at run time.
		case documented == "" && slices.Contains([]string{"false", "0", "0s", "[]"}, flag.DefValue): // The reference omits zero values.
		case documented != flag.DefValue:
			err = errors.Join(err, fmt.Errorf("--%s of %s defaults to %q, but docs/reference/flags.md lists %q", name, command, flag.DefValue, documented))
		}
	}
	if err == nil && !seen {
		return fmt.Errorf("docs/reference/flags.md lists no flags for %s; run make generate", command)
	}
	return err
}
