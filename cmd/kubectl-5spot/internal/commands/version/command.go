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

// Package version implements `kubectl 5spot version`, which prints the version of the plugin.
package version

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// NewCommand returns the version command.
func NewCommand(cli.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:               "version",
		Short:             "Print the version of the plugin",
		Example:           "  kubectl 5spot version -o json",
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
	}

	output := cli.AddOutputFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if output.Structured() {
			return output.Print(cmd.OutOrStdout(), map[string]string{"version": version.Get().Version, "timezoneRules": timezone.Version()})
		}
		fmt.Fprint(cmd.OutOrStdout(), version.Line(cmd.Root().DisplayName()))
		return nil
	}
	return cmd
}
