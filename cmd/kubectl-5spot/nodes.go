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
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"
	"sigs.k8s.io/cluster-api/util"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func (p plugin) nodesCommand() *cobra.Command {
	var allNamespaces bool
	var output string
	cmd := &cobra.Command{
		Use:   "nodes",
		Short: "List the Nodes of ScheduledMachines and pools, with their taints grouped by owner",
		Long: "List the Nodes of ScheduledMachines, and of pools whose Cluster topology sets the nodeTaints or schedule variable.\n\n" +
			"Taints are grouped by owner: 5-Spot, an administrator, Cluster API, Aether or Kubernetes. A taint that conflicts\n" +
			"with a declared taint is marked (conflict). Run `kubectl 5spot explain` for details.",
		Example: `  # List Nodes with the keys of their taints
  kubectl 5spot nodes

  # Include all namespaces, and show taint values and effects
  kubectl 5spot nodes --all-namespaces -o wide`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 0 {
				return fmt.Errorf("the nodes command takes no arguments: for a single Node, run `kubectl 5spot explain %s`", args[0])
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			if output != "" && output != "wide" {
				return fmt.Errorf("unsupported output format %q: use -o wide, or omit the flag", output)
			}
			management, namespace, err := p.managementReader()
			if err != nil {
				return err
			}
			scope := " in namespace " + namespace
			if allNamespaces {
				namespace, scope = "", ""
			}
			found, err := management.Nodes(cmd.Context(), namespace)
			if err != nil {
				return err
			}
			if len(found) == 0 {
				fmt.Fprintf(cmd.ErrOrStderr(), "No Nodes found%s for ScheduledMachines, or for pools with the nodeTaints or schedule variable. "+
					"Run `kubectl get scheduledmachines --all-namespaces` to see when the next Machine starts.\n", scope)
				return nil
			}
			return errors.Join(printNodeTable(cmd.OutOrStdout(), found, output == "wide"), nodeReadErrors(found))
		},
	}
	cmd.Flags().BoolVarP(&allNamespaces, "all-namespaces", "A", false, "List the Nodes of Machines in all namespaces")
	cmd.Flags().StringVarP(&output, "output", "o", "", "Output format: wide also shows taint values and effects")
	return cmd
}

// ownerColumns lists the taint owners in the order of their table columns.
var ownerColumns = []taints.Owner{taints.Ours, taints.Admin, taints.ClusterAPI, taints.Aether, taints.System}

func printNodeTable(w io.Writer, found []explain.Situation, wide bool) error {
	tabs := printers.GetNewTabWriter(w)
	header := []string{"NAMESPACE", "NAME", "CLUSTER", "POOL", "NODE", "READY"}
	for _, owner := range ownerColumns {
		header = append(header, strings.ToUpper(string(owner)))
	}
	fmt.Fprintln(tabs, strings.Join(header, "\t"))
	for _, s := range found {
		row := []string{s.Machine.Namespace, s.Machine.Name, s.Machine.Spec.ClusterName, poolName(s), s.NodeName()}
		switch {
		case s.NodeProblem != nil:
			row = append(row, "Unknown")
		case s.Node == nil: // Cluster API deletes the Node before the Machine.
			row = append(row, "Gone")
		default:
			row = append(row, fmt.Sprint(util.IsNodeReady(s.Node)))
			row = append(row, taintCells(s, wide)...)
		}
		row = append(row, make([]string, len(header)-len(row))...) // Pad short rows to keep the following rows aligned.
		fmt.Fprintln(tabs, strings.Join(row, "\t"))
	}
	return tabs.Flush()
}

// poolName returns the value of the POOL column: the pool's name in the Cluster topology, "control plane", or "-"
// for a ScheduledMachine.
func poolName(s explain.Situation) string {
	switch {
	case s.Pool == nil:
		return "-"
	case s.Pool.Name == "":
		return "control plane"
	}
	return s.Pool.Name
}

// taintCells formats the taints of a Node as one table cell per owner.
func taintCells(s explain.Situation, wide bool) []string {
	conflicts := taints.For(s.Node, s.Declared().Taints).Conflicts
	texts := map[taints.Owner][]string{}
	for _, taint := range taints.Owners(s.Node) {
		text := taint.Key[strings.LastIndex(taint.Key, "/")+1:]
		if wide {
			text = taints.Format(taint.NodeTaint)
		}
		if slices.ContainsFunc(conflicts, func(c taints.Conflict) bool {
			return !c.Undeclared() && c.Key == taint.Key && c.Effect == taint.Effect
		}) {
			text += " (conflict)"
		}
		if !slices.Contains(texts[taint.Owner], text) { // List a key only once, even if it has several effects.
			texts[taint.Owner] = append(texts[taint.Owner], text)
		}
	}
	row := make([]string, 0, len(ownerColumns))
	for _, owner := range ownerColumns {
		row = append(row, cmp.Or(strings.Join(texts[owner], ", "), "-"))
	}
	return row
}

// nodeReadErrors joins the errors from reading Nodes, without repeating an error for the same Cluster.
func nodeReadErrors(found []explain.Situation) error {
	var errs []error
	seen := map[string]bool{}
	for _, s := range found {
		if s.NodeProblem == nil {
			continue
		}
		text := fmt.Sprintf("Cluster %s/%s: %v", s.Machine.Namespace, s.Machine.Spec.ClusterName, s.NodeProblem)
		if !seen[text] {
			seen[text] = true
			errs = append(errs, errors.New(text))
		}
	}
	return errors.Join(errs...)
}
