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

// Package nodes implements `kubectl 5spot nodes`, which lists Nodes and their taints.
package nodes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/clustertaints"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/distinct"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// NewCommand returns the nodes command.
func NewCommand(f cli.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "nodes [NAME... | -l SELECTOR]",
		Short: "List the Nodes of ScheduledMachines and pools, with their taints grouped by owner",
		Long: "List the Nodes of ScheduledMachines and ScheduledPools, of pools whose Cluster topology sets the\n" +
			"nodeTaints or schedule variable, and of pools that list the pending taint in their taints.\n\n" +
			"Taints are grouped by owner: 5-Spot, an administrator, Cluster API, Aether or Kubernetes. A taint that conflicts\n" +
			"with a declared taint is marked (conflict). Run `kubectl 5spot explain` for details. The taints of NodeGates\n" +
			"are listed under ADMIN. READY is Gone if the Node was deleted before its Machine, and Unknown if it cannot be read.\n\n" +
			"The column NODE appears if a Node's name differs from its Machine's, and the column of an owner other than 5-Spot\n" +
			"if that owner has a taint. -o wide always shows them, and --no-headers shows all columns.\n\n" +
			"NAME is a Machine or Node, or else a ScheduledPool. sp/NAME, md/NAME, mp/NAME and cluster/NAME select all their Nodes.\n" +
			"-l matches the labels of the Node, its Machine and its ScheduledMachine.",
		Example: `  # List Nodes with short taint keys, such as gpu for nvidia.com/gpu
  kubectl 5spot nodes

  # Include all namespaces, and show whole taints with their values and effects
  kubectl 5spot nodes --all-namespaces -o wide`,
	}

	flags, output := selection.AddFlags(f, cmd, kinds.ScheduledMachine, kinds.Machine, kinds.Node, kinds.ScheduledPool, kinds.Cluster, kinds.MachineDeployment, kinds.MachinePool), cli.AddOutputFlag(cmd, "wide")
	cmd.Flag("all").Hidden = true // It is the default.
	cmd.Flag("cluster").Usage = "Show only the Cluster API Cluster with this `name`"
	noHeaders := cmd.Flags().Bool("no-headers", false, "Omit the header of the table")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		s, err := flags.Parse(args)
		if err != nil {
			return err
		}
		management, namespace, err := f.Connect(cmd, s.AllNamespaces, live.Needs{})
		if err != nil {
			return err
		}
		namespace, scope := s.Scope(namespace)
		management.Prefetch(cmd.Context(), namespace, kinds.Machine)
		found, err := management.Nodes(cmd.Context(), namespace)
		if err != nil {
			return err
		}
		if s.Cluster != "" {
			scope = " in Cluster " + s.Cluster + scope
			found = slices.DeleteFunc(found, func(node situation.Situation) bool { return node.Machine.Spec.ClusterName != s.Cluster })
		}
		s.Refs = fallBackToScheduledPools(s.Refs, found)
		found = slices.DeleteFunc(found, func(node situation.Situation) bool { return !s.MatchesNode(node) })
		for i := range found {
			if err := clustertaints.Add(cmd.Context(), management, &found[i]); err != nil {
				return err
			}
		}
		err = nodeReadErrors(found)
		for _, ref := range s.Refs {
			if !slices.ContainsFunc(found, selection.Selection{Refs: []selection.Ref{ref}}.MatchesNode) {
				ref.Namespace = namespace
				err = errors.Join(err, noNodeFound(cmd.Context(), management, ref, scope))
			}
		}
		switch {
		case output.Structured():
			return cli.PrintResults(output, cmd.OutOrStdout(), nodeReports(found), s.Single() && s.Refs[0].Kind != kinds.ScheduledPool, err)
		case len(found) > 0:
			options := tableOptions{namespaces: s.AllNamespaces, noHeaders: *noHeaders, wide: output.Format == "wide"}
			return errors.Join(printNodeTable(cmd.OutOrStdout(), nodeReports(found), options), err)
		case *flags.LabelSelector != "":
			fmt.Fprintf(cmd.ErrOrStderr(), "No Nodes found%s with the labels %s.\n", scope, s.Selector)
		case err == nil:
			fmt.Fprintf(cmd.ErrOrStderr(), "No Nodes found%s for ScheduledMachines, or for pools with a schedule, the nodeTaints variable or the pending taint. "+
				"Run `kubectl get scheduledmachines --all-namespaces` to see when the next Machine starts.\n", scope)
		}
		return err
	}
	return cmd
}

// noNodeFound returns the error for an argument that selects no Node.
func noNodeFound(ctx context.Context, management live.Reader, ref selection.Ref, scope string) error {
	if ref.Kind.Empty() {
		if hint := selection.SuggestType(ctx, management, ref, kinds.Groups); hint != nil {
			return hint
		}
	}
	if hint := selection.SuggestPools(ctx, management, ref); hint != nil {
		return hint
	}
	return fmt.Errorf("no Node found for %s%s: run `kubectl 5spot explain %s` to find out why", ref.Name, scope, ref.Argument())
}

// fallBackToScheduledPools makes each name without a type refer to a ScheduledPool if only that has Nodes.
func fallBackToScheduledPools(refs []selection.Ref, nodes []situation.Situation) []selection.Ref {
	refs = slices.Clone(refs)
	for i, ref := range refs {
		asPool := selection.Ref{Kind: kinds.ScheduledPool, Name: ref.Name}
		namesNode := slices.ContainsFunc(nodes, selection.Selection{Refs: []selection.Ref{ref}}.MatchesNode)
		if ref.Kind.Empty() && !namesNode && slices.ContainsFunc(nodes, asPool.ContainsNode) {
			refs[i] = asPool
		}
	}
	return refs
}

// nodeReport is one row of the table, and one item of the JSON output.
type nodeReport struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Cluster   string `json:"cluster"`
	Pool      string `json:"pool,omitempty"`
	Node      string `json:"node"`
	// Ready is nil if the Node was deleted, or if Error explains why it could not be read.
	Ready  *bool         `json:"ready,omitempty"`
	Error  string        `json:"error,omitempty"`
	Taints []taintReport `json:"taints,omitempty"`
}

type taintReport struct {
	v1alpha1.NodeTaint
	Owner taints.Owner `json:"owner"`
	// Conflict is true if the taint prevents a declared taint from being applied.
	Conflict bool `json:"conflict,omitempty"`
}

func nodeReports(found []situation.Situation) []nodeReport {
	var reports []nodeReport
	for _, s := range found {
		report := nodeReport{Namespace: s.Machine.Namespace, Name: s.Machine.Name, Cluster: s.Machine.Spec.ClusterName, Node: s.NodeName()}
		if s.Pool != nil && s.ScheduledMachine == nil {
			report.Pool = cmp.Or(s.Pool.Name, "control plane")
		}
		switch {
		case s.NodeProblem != nil:
			report.Error = s.NodeProblem.Error()
		case s.Node != nil:
			report.Ready = new(util.IsNodeReady(s.Node))
			report.Taints = taintReports(s)
		}
		reports = append(reports, report)
	}
	return reports
}

func taintReports(s situation.Situation) []taintReport {
	var reports []taintReport
	declared := s.Declared().Taints
	conflicts := taints.For(s.Node, declared).Conflicts
	if templates.RecordedOn(s.Machine).Pool == "" { // A ScheduledMachine may override the taints of its pool.
		_, clashes := taints.Merge(declared, ptr.Deref(s.Pool, situation.Pool{}).Taints)
		conflicts = append(conflicts, clashes...)
	}

	for _, taint := range taints.Owners(s.Node) {
		conflict := slices.ContainsFunc(conflicts, func(c taints.Conflict) bool {
			return !c.Undeclared() && c.Key == taint.Key && c.Effect == taint.Effect
		})
		reports = append(reports, taintReport{NodeTaint: taint.NodeTaint, Owner: taint.Owner, Conflict: conflict})
	}
	return reports
}

// ownerColumns lists the taint owners in the order of their table columns.
var ownerColumns = []taints.Owner{taints.Ours, taints.Admin, taints.ClusterAPI, taints.Aether, taints.System}

// tableOptions selects the optional parts of the table.
type tableOptions struct {
	namespaces, noHeaders bool
	// wide shows whole taints, and keeps the columns that add nothing.
	wide bool
}

func printNodeTable(w io.Writer, reports []nodeReport, options tableOptions) error {
	header := []string{"NAMESPACE", "NAME", "CLUSTER", "POOL", "NODE", "READY"}
	for _, owner := range ownerColumns {
		header = append(header, ownerHeader(owner))
	}

	var rows [][]string
	if !options.noHeaders {
		rows = append(rows, header)
	}
	for _, r := range reports {
		row := nodeCells(r, options.wide)
		rows = append(rows, append(row, make([]string, len(header)-len(row))...)) // Pad short rows to keep the following rows aligned.
	}

	hidden := hiddenColumns(reports, options)
	tabs := printers.GetNewTabWriter(w)
	for _, row := range rows {
		var cells []string
		for i, cell := range row {
			if !hidden[header[i]] {
				cells = append(cells, cell)
			}
		}
		fmt.Fprintln(tabs, strings.Join(cells, "\t"))
	}
	return tabs.Flush()
}

func ownerHeader(owner taints.Owner) string { return strings.ToUpper(string(owner)) }

// hiddenColumns reports by header which columns to leave out, because generated names already make the table wide.
func hiddenColumns(reports []nodeReport, options tableOptions) map[string]bool {
	if options.noHeaders {
		return nil // Without a header, a reader or a script identifies a column only by its position.
	}

	hidden := map[string]bool{"NAMESPACE": !options.namespaces}
	if options.wide {
		return hidden
	}

	hidden["NODE"] = !slices.ContainsFunc(reports, func(r nodeReport) bool { return r.Node != r.Name })
	for _, owner := range ownerColumns {
		hidden[ownerHeader(owner)] = owner != taints.Ours
	}
	for _, r := range reports {
		for _, taint := range r.Taints {
			hidden[ownerHeader(taint.Owner)] = false
		}
	}
	return hidden
}

// nodeCells formats a Node as a row. If the Node could not be read, the row ends before the taints.
func nodeCells(r nodeReport, wide bool) []string {
	row := []string{r.Namespace, r.Name, r.Cluster, cmp.Or(r.Pool, "-"), r.Node}
	switch {
	case r.Error != "":
		return append(row, "Unknown")
	case r.Ready == nil: // Cluster API deletes the Node before the Machine.
		return append(row, "Gone")
	}
	return slices.Concat(row, []string{fmt.Sprint(*r.Ready)}, taintCells(r.Taints, wide))
}

// taintCells formats the taints of a Node as one table cell per owner.
func taintCells(reports []taintReport, wide bool) []string {
	texts := map[taints.Owner][]string{}
	for _, taint := range reports {
		text := taint.Key[strings.LastIndex(taint.Key, "/")+1:]
		if wide {
			text = taints.Format(taint.NodeTaint)
		}
		if taint.Conflict {
			text += " (conflict)"
		}
		texts[taint.Owner] = append(texts[taint.Owner], text)
	}

	row := make([]string, 0, len(ownerColumns))
	for _, owner := range ownerColumns {
		listed := distinct.Values(texts[owner]) // List a key only once, even if it has several effects.
		row = append(row, cmp.Or(strings.Join(listed, ", "), "-"))
	}
	return row
}

// nodeReadErrors joins the errors from reading Nodes, without repeating an error for the same Cluster.
func nodeReadErrors(found []situation.Situation) error {
	var texts []string
	for _, s := range found {
		if s.NodeProblem != nil {
			texts = append(texts, fmt.Sprintf("Cluster %s/%s: %v", s.Machine.Namespace, s.Machine.Spec.ClusterName, s.NodeProblem))
		}
	}
	return errors.Join(lists.Map(distinct.Values(texts), errors.New)...)
}
