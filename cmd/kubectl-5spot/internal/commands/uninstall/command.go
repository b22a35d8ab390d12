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

package uninstall

import (
	"errors"
	"io"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// NewCommand returns the uninstall command.
func NewCommand(f cli.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "uninstall",
		Short: "Remove all schedules and gates, so that the provider can be deleted",
		Long: "Remove this provider's objects in all namespaces, and its annotations, labels, conditions and temporary taints from Cluster API's\n" +
			"objects and from Nodes. The command prints a plan and asks for confirmation. At the end, it prints the steps that\n" +
			"delete the provider itself.\n\n" +
			"Each pool gets its daytime size and autoscaler bounds, even if it is paused or stopped. No pool is scaled down.\n" +
			"The Machines of ScheduledMachines are drained and deleted, unless you pass --keep-machines.\n" +
			"Nodes that stay keep their nodeTaints, but new Nodes do not get them.\n\n" +
			"Nothing is changed while a setting needs the provider, Flux or Argo CD would recreate objects, or a needed Cluster is unreachable.\n" +
			"If the command is interrupted, run it again with the same flags. You need the permissions of a cluster administrator.",
		Example: `  # Show the plan, and what blocks it
  kubectl 5spot uninstall --dry-run

  # Keep the running Machines of ScheduledMachines
  kubectl 5spot uninstall --keep-machines

  # Continue without a Cluster that is unreachable, and do not ask
  kubectl 5spot uninstall --give-up team-a/edge-7 --yes`,
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
	}

	var options Options
	flags := cmd.Flags()
	yes := flags.BoolP("yes", "y", false, "Do not ask for confirmation")
	flags.BoolVar(&options.DryRun, "dry-run", false, "Print only the plan")
	flags.BoolVar(&options.KeepMachines, "keep-machines", false, "Keep the running Machines of ScheduledMachines")
	flags.StringSliceVar(&options.GiveUp, "give-up", nil, "Leave the Machines and Nodes of this Cluster as they are. Give its `NAMESPACE/NAME`, and repeat the flag for each Cluster")
	flags.BoolVar(&options.IgnoreGitOps, "ignore-gitops", false, "Do not check that the tools that apply this provider's objects are paused")
	flags.DurationVar(&options.Timeout, "timeout", 30*time.Minute, "Time after which the command stops waiting, and fails")

	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if cmd.Flag("namespace").Changed {
			return errors.New("uninstall always covers all namespaces: remove --namespace")
		}
		if err := cli.CheckDryRunAndTimeout(cli.DryRunNone, options.Timeout); err != nil {
			return err
		}
		cfg, err := f.ManagementConfig()
		if err != nil {
			return err
		}
		management, err := client.New(cfg, client.Options{Scheme: kinds.NewScheme()})
		if err != nil {
			return err
		}
		clusters := workload.Clusters{Secrets: management, Scheme: management.Scheme(), Controller: "kubectl-5spot"}
		run := &Command{Options: options, Management: management, Connect: clusters.Connect, Out: printableWriter{cmd.OutOrStdout()}, Progress: f.Progress(cmd)}
		if !*yes {
			run.Confirm = func() error { return confirmUninstall(cmd.InOrStdin(), cmd.ErrOrStderr(), cfg.Host) }
		}
		return run.Run(cmd.Context())
	}
	return cmd
}

// confirmUninstall returns nil if the user answers yes.
func confirmUninstall(in io.Reader, prompt io.Writer, server string) error {
	if !cli.CanAsk(in) {
		return errors.New("there is no terminal to ask for confirmation: review the plan, and pass --yes")
	}
	return cli.Confirm(in, prompt, "Uninstall from the management cluster at "+server+"?")
}

// printableWriter applies printable.Text to each write.
type printableWriter struct{ io.Writer }

func (w printableWriter) Write(text []byte) (int, error) {
	_, err := io.WriteString(w.Writer, printable.Text(string(text)))
	return len(text), err
}
