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

package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overview"
)

// errUnhealthy makes the plugin exit with exitUnhealthy, so that scripts can tell it from a failure of the command.
var errUnhealthy = errors.New("the fleet has a problem, or a part of it could not be checked")

const exitUnhealthy = 2

func (p plugin) statusCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "status [-A] [-l SELECTOR] [--cluster NAME]",
		Short: "Show what runs, what is wrong and what changes next, by Cluster",
		Long: "Show ScheduledMachines, scheduled pools, SharedSchedules, NodeGates and Aether by Cluster, with problems first.\n\n" +
			"-l matches the labels of an object, its Cluster and its ScheduledPools. Times are in your local time zone.",
		Example: `  # Show the whole fleet
  kubectl 5spot status --all-namespaces

  # Fail a script if a Cluster has a problem
  kubectl 5spot status --cluster my-cluster --exit-code

  # Save the coming week as an HTML page
  kubectl 5spot status --all-namespaces -o html > fleet.html`,
		Args: cobra.NoArgs,
	}
	flags, output := p.addSelectionFlags(cmd), addOutputFlag(cmd, "html", "wide")
	cmd.Flag("all").Hidden, cmd.ValidArgsFunction = true, cobra.NoFileCompletions
	// This flag hides kubectl's --cluster, which selects an entry of the kubeconfig.
	cluster := cmd.Flags().String("cluster", "", "Show only the Cluster API Cluster with this `name`")
	exitCode := cmd.Flags().Bool("exit-code", false, "Exit with status 2 if there is a problem, if something could not be checked, or if nothing is selected")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		s, err := flags.parse(nil)
		if err != nil {
			return err
		}
		management, namespace, err := p.managementReader()
		if err != nil {
			return err
		}
		namespace, scope := s.scope(namespace)
		report, err := management.Overview(cmd.Context(), overview.Options{Namespace: namespace, Cluster: *cluster, Selector: s.selector, Now: time.Now().Truncate(time.Second)})
		if err != nil {
			return err
		}
		empty := len(report.Items)+len(report.Forbidden) == 0
		if empty {
			fmt.Fprintf(cmd.ErrOrStderr(), "No resources found%s.\n", scope)
		}
		switch w := cmd.OutOrStdout(); {
		case output.structured():
			err = output.print(w, report)
		case output.format == "html":
			err = report.HTML(w)
		case !empty:
			err = report.Text(w, s.allNamespaces, output.format == "wide")
		}
		if err == nil && *exitCode && (empty || !report.Healthy) {
			return errUnhealthy
		}
		return err
	}
	return cmd
}
