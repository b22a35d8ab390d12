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

package cli

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
)

// The values of --dry-run, as in kubectl.
const (
	DryRunNone   = "none"
	DryRunClient = "client"
	DryRunServer = "server"
)

var dryRunModes = []string{DryRunNone, DryRunClient, DryRunServer}

// DryRunSuffixes follow the first line of a command's result.
var DryRunSuffixes = map[string]string{DryRunClient: " (dry run)", DryRunServer: " (server dry run)"}

// AddDryRunFlag adds --dry-run to a command.
func AddDryRunFlag(cmd *cobra.Command, mode *string) {
	cmd.Flags().StringVar(mode, "dry-run", DryRunNone, "Show the result without changing anything: none, client or server. With server, the API server also checks the request")
	cmd.Flag("dry-run").NoOptDefVal = DryRunClient
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("dry-run", cobra.FixedCompletions(dryRunModes, cobra.ShellCompDirectiveNoFileComp)))
}

// CheckDryRun checks the value of --dry-run.
func CheckDryRun(mode string) error {
	if !slices.Contains(dryRunModes, mode) {
		return fmt.Errorf("invalid --dry-run value %q: use none, client or server", mode)
	}
	return nil
}

// CheckDryRunAndTimeout checks the flags of a command that changes an object, and can wait for the result.
func CheckDryRunAndTimeout(mode string, timeout time.Duration) error {
	if timeout <= 0 {
		return errors.New("--timeout must be greater than zero, such as 10m")
	}
	return CheckDryRun(mode)
}
