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

package pages

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/pflag"
)

// flagRow is a flag and its default in the reference, which leaves the zero of any type out.
var flagRow = regexp.MustCompile("(?m)^\\| `--([^`]+)` \\| `?([^`|]*)`? \\|")

// CheckFlags tells which flags that the reference has for a command are gone, or have another default.
// make verify holds the reference against what was released, but only after it has built all programs.
func CheckFlags(command string, flags *pflag.FlagSet) error {
	const reference = "docs/reference/flags.md"
	text, err := content(reference)
	if err != nil {
		return err
	}
	_, table, found := strings.Cut(string(text), "\n## "+command+"\n")
	if !found {
		return fmt.Errorf("%s has no %s: run make generate", reference, command)
	}
	table, _, _ = strings.Cut(table, "\n## ")
	for _, row := range flagRow.FindAllStringSubmatch(table, -1) {
		flag, defaults := flags.Lookup(row[1]), []string{row[2]}
		if row[2] == "" {
			defaults = []string{"", "false", "0", "0s", "[]"}
		}
		switch {
		case flag == nil:
			err = errors.Join(err, fmt.Errorf("%s has no --%s, which %s has", command, row[1], reference))
		case flag.DefValue == "" && strings.HasSuffix(flag.Usage, "(default "+row[2]+")"): // The command fills it in, and says so.
		case !slices.Contains(defaults, flag.DefValue):
			err = errors.Join(err, fmt.Errorf("--%s of %s is %q by default, and %q in %s", row[1], command, flag.DefValue, row[2], reference))
		}
	}
	return err
}
