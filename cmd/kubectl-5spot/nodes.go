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
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/cli-runtime/pkg/printers"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/labels/format"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func (p plugin) nodesCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "nodes [NAME... | -l SELECTOR]",
		Short: "List the Nodes of ScheduledMachines and pools, with their taints grouped by owner",
		Long: "List the Nodes of ScheduledMachines and ScheduledPools, and of pools whose Cluster topology sets the\n" +
			"nodeTaints or schedule variable.\n\n" +
			"Taints are grouped by owner: 5-Spot, an administrator, Cluster API, Aether or Kubernetes. A taint that conflicts\n" +
			"with a declared taint is marked (conflict). Run `kubectl 5spot explain` for details. The taints of NodeGates\n" +
			"are listed under ADMIN. READY is Gone if the Node was deleted before its Machine, and Unknown if it cannot be read.\n\n" +
			"NAME is a Machine or Node, or else a ScheduledPool. sp/NAME, md/NAME, mp/NAME and cluster/NAME select all their Nodes.\n" +
			"-l matches the labels of the Node, its Machine and its ScheduledMachine.",
		Example: `  # List Nodes with short taint keys, such as gpu for nvidia.com/gpu
  kubectl 5spot nodes

  # Include all namespaces, and show whole taints with their values and effects
  kubectl 5spot nodes --all-namespaces -o wide`,
	}
	flags, output := p.addSelectionFlags(cmd, scheduledMachineKind, machineKind, nodeKind, scheduledPoolKind, clusterKind, machineDeploymentKind, machinePoolKind), addOutputFlag(cmd, "wide")
	cmd.Flag("all").Hidden = true // It is the default.
	noHeaders := cmd.Flags().Bool("no-headers", false, "Omit the header of the table")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		s, err := flags.parse(args)
		if err != nil {
			return err
		}
		management, namespace, err := p.managementReader()
		if err != nil {
			return err
		}
		namespace, scope := s.scope(namespace)
		management = management.Snapshot(s.allNamespaces)
		found, err := management.WithWarnings(cmd.ErrOrStderr()).Nodes(cmd.Context(), namespace)
		if err != nil {
			return err
		}
		s.refs = fallBackToScheduledPools(s.refs, found)
		found = slices.DeleteFunc(found, func(node explain.Situation) bool { return !s.matchesNode(node) })
		for i := range found {
			if err := addInheritedTaints(cmd.Context(), management, &found[i]); err != nil {
				return err
			}
		}
		err = nodeReadErrors(found)
		for _, ref := range s.refs {
			if !slices.ContainsFunc(found, selection{refs: []objectRef{ref}}.matchesNode) {
				ref.namespace = namespace
				err = errors.Join(err, noNodeFound(cmd.Context(), management, ref, scope))
			}
		}
		switch {
		case output.structured():
			return printResults(output, cmd.OutOrStdout(), nodeReports(found), s.single() && s.refs[0].kind != scheduledPoolKind, err)
		case len(found) > 0:
			return errors.Join(printNodeTable(cmd.OutOrStdout(), found, output.format == "wide", !*noHeaders), err)
		case *flags.LabelSelector != "":
			fmt.Fprintf(cmd.ErrOrStderr(), "No Nodes found%s with the labels %s.\n", scope, s.selector)
		case err == nil:
			fmt.Fprintf(cmd.ErrOrStderr(), "No Nodes found%s for ScheduledMachines, or for pools with a schedule or the nodeTaints variable. "+
				"Run `kubectl get scheduledmachines --all-namespaces` to see when the next Machine starts.\n", scope)
		}
		return err
	}
	return cmd
}

// noNodeFound returns the error for an argument that selects no Node.
func noNodeFound(ctx context.Context, management live.Reader, ref objectRef, scope string) error {
	if ref.kind.Empty() {
		if hint := suggestType(ctx, management, ref, groupKinds); hint != nil {
			return hint
		}
	}
	return fmt.Errorf("no Node found for %s%s: run `kubectl 5spot explain %s` to find out why", ref.name, scope, ref.argument())
}

// fallBackToScheduledPools makes each name without a type refer to a ScheduledPool if only that has Nodes.
func fallBackToScheduledPools(refs []objectRef, nodes []explain.Situation) []objectRef {
	refs = slices.Clone(refs)
	for i, ref := range refs {
		asPool := objectRef{kind: scheduledPoolKind, name: ref.name}
		namesNode := slices.ContainsFunc(nodes, selection{refs: []objectRef{ref}}.matchesNode)
		if ref.kind.Empty() && !namesNode && slices.ContainsFunc(nodes, asPool.containsNode) {
			refs[i] = asPool
		}
	}
	return refs
}

// containsNode reports whether the reference is to the Node's Cluster, its pool or one of its ScheduledPools.
func (ref objectRef) containsNode(node explain.Situation) bool {
	switch ref.kind {
	case scheduledPoolKind:
		return node.Pool != nil && slices.Contains(node.Pool.ScheduledBy, ref.name)
	case clusterKind:
		return node.Machine.Spec.ClusterName == ref.name
	case machineDeploymentKind:
		return format.MustEqualValue(ref.name, node.Machine.Labels[clusterv1.MachineDeploymentNameLabel])
	case machinePoolKind:
		return format.MustEqualValue(ref.name, node.Machine.Labels[clusterv1.MachinePoolNameLabel])
	}
	return false
}

// matchesNode reports whether the selection includes a Node, or an object to which the Node belongs.
func (s selection) matchesNode(node explain.Situation) bool {
	if slices.ContainsFunc(s.refs, func(ref objectRef) bool { return ref.containsNode(node) }) {
		return true
	}
	merged := nodeLabels(node)
	return s.matches(nodeKind, node.NodeName(), merged) || s.matches(machineKind, node.Machine.Name, merged) ||
		node.ScheduledMachine != nil && s.matches(scheduledMachineKind, node.ScheduledMachine.Name, merged)
}

// nodeLabels merges the labels of a ScheduledMachine, its Machine and its Node. Later objects take precedence.
func nodeLabels(s explain.Situation) labels.Set {
	merged := labels.Set(s.Machine.Labels)
	if s.ScheduledMachine != nil {
		merged = labels.Merge(s.ScheduledMachine.Labels, merged)
	}
	if s.Node != nil {
		merged = labels.Merge(merged, s.Node.Labels)
	}
	return merged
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

func nodeReports(found []explain.Situation) []nodeReport {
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
			report.Ready, report.Taints = new(util.IsNodeReady(s.Node)), taintReports(s)
		}
		reports = append(reports, report)
	}
	return reports
}

func taintReports(s explain.Situation) []taintReport {
	var reports []taintReport
	declared := s.Declared().Taints
	_, clashes := taints.Merge(declared, ptr.Deref(s.Pool, explain.Pool{}).Taints)
	conflicts := slices.Concat(taints.For(s.Node, declared).Conflicts, clashes)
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

func printNodeTable(w io.Writer, found []explain.Situation, wide, withHeader bool) error {
	tabs := printers.GetNewTabWriter(w)
	header := []string{"NAMESPACE", "NAME", "CLUSTER", "POOL", "NODE", "READY"}
	for _, owner := range ownerColumns {
		header = append(header, strings.ToUpper(string(owner)))
	}
	if withHeader {
		fmt.Fprintln(tabs, strings.Join(header, "\t"))
	}
	for _, r := range nodeReports(found) {
		row := []string{r.Namespace, r.Name, r.Cluster, cmp.Or(r.Pool, "-"), r.Node}
		switch {
		case r.Error != "":
			row = append(row, "Unknown")
		case r.Ready == nil: // Cluster API deletes the Node before the Machine.
			row = append(row, "Gone")
		default:
			row = append(row, fmt.Sprint(*r.Ready))
			row = append(row, taintCells(r.Taints, wide)...)
		}
		row = append(row, make([]string, len(header)-len(row))...) // Pad short rows to keep the following rows aligned.
		fmt.Fprintln(tabs, strings.Join(row, "\t"))
	}
	return tabs.Flush()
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
