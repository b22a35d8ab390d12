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

package status

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// exitCodeFlag is the value of --exit-code.
type exitCodeFlag struct {
	isSet, failsOnWarning bool
}

func addExitCodeFlag(cmd *cobra.Command) *exitCodeFlag {
	f := &exitCodeFlag{}
	cmd.Flags().Func("exit-code", "Exit with status 2 if there is a problem, if something could not be checked, or if nothing is selected. "+
		"With the `severity` Warning, as in --exit-code=Warning, a Warning counts too", f.set)
	cmd.Flag("exit-code").NoOptDefVal = "Problem"
	return f
}

func (f *exitCodeFlag) set(value string) error {
	switch strings.ToLower(value) {
	case "problem", "true":
		*f = exitCodeFlag{isSet: true}
	case "warning":
		*f = exitCodeFlag{isSet: true, failsOnWarning: true}
	case "false":
		*f = exitCodeFlag{}
	default:
		return errors.New("use Problem or Warning")
	}
	return nil
}

// checkArguments returns an error if an argument is a severity that a space has separated from the flag. The name of an
// object has no capitals, so a row named warning stays selectable.
func (f *exitCodeFlag) checkArguments(args []string) error {
	for _, arg := range args {
		if f.isSet && (arg == "Warning" || arg == "Problem") {
			return fmt.Errorf("%s is read as a name, because a space separates it from --exit-code: write --exit-code=%[1]s", arg)
		}
	}
	return nil
}

// fails reports whether the command should exit with [cli.ExitUnhealthy].
func (f *exitCodeFlag) fails(s selection.Selection, report *overview.Report) bool {
	if !f.isSet {
		return false
	}

	isIncomplete := report.IsEmpty() || len(refsWithoutItem(s, report.Items)) > 0
	if isIncomplete || !report.Healthy {
		return true
	}

	isWarning := func(item overview.Item) bool { return item.Health == health.Warning }
	return f.failsOnWarning && slices.ContainsFunc(report.Items, isWarning)
}
