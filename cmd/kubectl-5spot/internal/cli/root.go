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
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/klog/v2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
)

// NewRoot returns a root command that has the standard kubectl flags, and the given subcommands.
func NewRoot(commands ...func(Factory) *cobra.Command) *cobra.Command {
	root := &cobra.Command{
		Use:               "kubectl-5spot",
		Annotations:       map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl 5spot"},
		Version:           version.Get().Version,
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
		PersistentPreRunE: checkSingleValues,
		// main prints the error, so cobra must not print it as well.
		SilenceErrors: true,
		SilenceUsage:  true,
	}

	f := NewFactory(root.PersistentFlags())
	root.PersistentFlags().VisitAll(func(flag *pflag.Flag) {
		flag.Hidden = !slices.Contains([]string{"context", "kubeconfig", "namespace"}, flag.Name) // `kubectl options` documents the hidden flags.
	})
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		return fmt.Errorf("%w: see `%s --help`", err, cmd.CommandPath())
	})
	for _, newSubcommand := range commands {
		cmd := newSubcommand(f)
		addVerbosityFlag(cmd) // On the root command, -v is short for --version.
		recordSingleValues(cmd.Flags())
		root.AddCommand(cmd)
	}

	recordSingleValues(root.PersistentFlags())
	f.completeGlobalFlags(root)
	return root
}

// maxVerbosity is the highest log level without response bodies, which would include kubeconfig Secrets.
const maxVerbosity = 7

// addVerbosityFlag adds kubectl's -v.
func addVerbosityFlag(cmd *cobra.Command) {
	cmd.Flags().FuncP("v", "v", "Log `level`; 6 logs each API request", func(value string) error {
		level, err := strconv.Atoi(value)
		if err != nil {
			return errors.New("use a number, such as 6")
		}
		return new(klog.Level).Set(strconv.Itoa(min(level, maxVerbosity))) // Set changes the global level.
	})
}
