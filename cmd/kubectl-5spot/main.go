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

// Command kubectl-5spot implements the `kubectl 5spot` plugin. It previews schedules, explains the state of
// Machines and taints, and temporarily starts or stops ScheduledMachines.
package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // Registers the same auth providers as kubectl, such as oidc.
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/book"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/convert"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/holidays"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/override"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/preview"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/uninstall"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/version"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

func main() {
	log.SetLogger(logr.Discard()) // Keep controller-runtime logs out of the command's output.
	root := newCommand()
	root.SetArgs(commandArgs(os.Args))
	// Keep the default signal handling so that Ctrl-C exits immediately. There is nothing to clean up, and some
	// blocking calls ignore context cancellation.
	if err := root.Execute(); errors.Is(err, cli.ErrUnhealthy) {
		os.Exit(cli.ExitUnhealthy) // The output has the details.
	} else if err != nil {
		fmt.Fprintln(os.Stderr, "error:", printable.Text(err.Error()))
		os.Exit(1)
	}
}

func newCommand() *cobra.Command {
	// The commands are sorted by name, because the suggestions for a misspelled one have this order.
	root := cli.NewRoot(
		book.NewCommand,
		convert.NewCommand,
		explain.NewCommand,
		holidays.NewCommand,
		nodes.NewCommand,
		pause.NewPauseCommand,
		preview.NewCommand,
		override.NewResumeCommand,
		override.NewStartCommand,
		status.NewCommand,
		override.NewStopCommand,
		uninstall.NewCommand,
		pause.NewUnpauseCommand,
		version.NewCommand,
	)
	root.Short = "Preview, troubleshoot, book, start, stop and pause ScheduledMachines and ScheduledPools"
	root.Long = "Preview when ScheduledMachines and ScheduledPools run, explain the state of their Machines and taints,\nand book, start, stop or pause them temporarily.\n\n" +
		"The plugin uses your own RBAC permissions. Select the management cluster with the same flags as in kubectl."
	root.Example = "  kubectl 5spot status --all-namespaces\n  kubectl 5spot preview -f machine.yaml\n  kubectl 5spot explain dev-1\n  kubectl 5spot nodes --all-namespaces\n" +
		"  kubectl 5spot book dev-1 --for 3h\n  kubectl 5spot start batch-worker --until 22:00"
	return root
}

// completionProgram is the executable that kubectl runs to complete the arguments of the plugin. Users install it as a
// link to the plugin.
const completionProgram = "kubectl_complete-5spot"

// commandArgs returns the arguments for the root command, given the process's arguments.
func commandArgs(argv []string) []string {
	if strings.TrimSuffix(filepath.Base(argv[0]), ".exe") == completionProgram {
		return append([]string{cobra.ShellCompRequestCmd}, argv[1:]...)
	}
	return argv[1:]
}
