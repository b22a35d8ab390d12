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
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overview"
)

// errUnhealthy makes the plugin exit with exitUnhealthy, so that scripts can tell it from a failure of the command.
var errUnhealthy = errors.New("the fleet has a problem, or a part of it could not be checked")

const exitUnhealthy = 2

var statusKinds = slices.Concat(scheduleKinds, groupKinds, []schema.GroupVersionKind{nodeGateKind, bookingKind})

func (p plugin) statusCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "status [NAME... | TYPE/NAME...] [-A] [-l SELECTOR] [--cluster NAME]",
		Short: "Show what runs, what is wrong and what changes next, by Cluster",
		Long: "Show ScheduledMachines, scheduled pools, SharedSchedules, NodeGates and Aether by Cluster, with problems first.\n" +
			"The last line counts the pools that have no schedule, and -o wide lists them.\n\n" +
			"NAME is a row or a ScheduledPool, or else a Cluster. -l matches the labels of an object, its Cluster and its\n" +
			"ScheduledPools. Times are in the time zone of each schedule.",
		Example: `  # Show the whole fleet
  kubectl 5spot status --all-namespaces

  # Show one Cluster
  kubectl 5spot status dev-1

  # Show one pool, and the pools of a ScheduledPool
  kubectl 5spot status md/workers sp/office

  # Fail a script if a Cluster has a problem
  kubectl 5spot status --cluster my-cluster --exit-code

  # Save the coming week as an HTML page
  kubectl 5spot status --all-namespaces -o html > fleet.html`,
	}
	flags, output := p.addSelectionFlags(cmd, statusKinds...), addOutputFlag(cmd, "html", "wide")
	cmd.Flag("all").Hidden = true
	// This flag hides kubectl's --cluster, which selects an entry of the kubeconfig.
	cluster := cmd.Flags().String("cluster", "", "Show only the Cluster API Cluster with this `name`")
	exitCode := cmd.Flags().Bool("exit-code", false, "Exit with status 2 if there is a problem, if something could not be checked, or if nothing is selected")
	price := addPriceFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		s, err := flags.parse(args)
		if err != nil {
			return err
		}
		if len(s.kinds) > 0 {
			return fmt.Errorf("status cannot select by type: remove %q, or specify TYPE/NAME without -l and -A", args[0])
		}
		management, namespace, err := p.managementReader()
		if err != nil {
			return err
		}
		namespace, scope := s.scope(namespace)
		if *cluster != "" {
			scope = " in Cluster " + *cluster + scope
		}
		management = management.Snapshot(s.allNamespaces)
		options := overview.Options{Namespace: namespace, Cluster: *cluster, Selector: s.selector, Now: time.Now().Truncate(time.Second)}
		s.refs, err = s.withClusterRows(cmd.Context(), management, options, cmd.ErrOrStderr())
		if err != nil {
			return err
		}
		options.Includes = s.includesItem
		options.CheckManager = true
		report, err := management.Overview(cmd.Context(), options)
		if err != nil {
			return err
		}
		report.SetPrice(*price)
		foundNothing := report.IsEmpty() && len(report.UnscheduledPools) == 0
		controlPlanes := s.namedControlPlanes(report)
		if foundNothing && len(controlPlanes) == 0 {
			fmt.Fprintf(cmd.ErrOrStderr(), "No resources found%s.\n", scope)
		}
		switch w := cmd.OutOrStdout(); {
		case output.structured():
			err = output.print(w, report)
		case output.format == "html":
			err = report.HTML(w)
		case !foundNothing:
			wide := output.format == "wide"
			err = report.Text(w, overview.TextOptions{Namespaces: s.allNamespaces, Wide: wide, UnscheduledPools: wide || len(s.refs) > 0})
		}
		notes := cmd.OutOrStdout()
		if output.structured() || output.format == "html" {
			notes = cmd.ErrOrStderr()
		}
		for _, p := range controlPlanes {
			fmt.Fprintln(notes, p.Message+".")
		}
		if err == nil && len(report.Forbidden) == 0 {
			err = s.checkAllShown(report, scope)
		}
		if err == nil && *exitCode && (report.IsEmpty() || !report.Healthy || len(s.refsWithoutItem(report.Items)) > 0) {
			return errUnhealthy
		}
		return err
	}
	return cmd
}

// includesItem reports whether the arguments select a row of the report. Without arguments, they select all rows.
func (s selection) includesItem(item overview.Item) bool {
	return len(s.refs) == 0 || slices.ContainsFunc(s.refs, func(ref objectRef) bool { return ref.includesItem(item) })
}

// includesItem reports whether the reference is to the object of a row, its Cluster, or one of its ScheduledPools or
// Bookings.
func (ref objectRef) includesItem(item overview.Item) bool {
	asPool := objectRef{kind: scheduledPoolKind, name: ref.name}
	switch {
	case ref.kind == clusterKind:
		return item.Cluster == ref.name
	case ref.matchesKind(scheduledPoolKind) && slices.Contains(item.Schedules, asPool.argument()):
		return true
	case ref.kind == bookingKind && slices.ContainsFunc(item.Bookings, func(b overview.Booking) bool { return b.Name == ref.name }):
		return true
	default:
		return item.Name == ref.name && (ref.kind.Empty() || ref.kind.Kind == item.Kind)
	}
}

// namedControlPlanes returns the pools of control planes that the arguments name.
func (s selection) namedControlPlanes(report *overview.Report) []overview.Item {
	return slices.DeleteFunc(slices.Clone(report.ControlPlanes), func(p overview.Item) bool {
		return !slices.ContainsFunc(s.refs, func(ref objectRef) bool { return ref.kind != clusterKind && ref.includesItem(p) })
	})
}

// refsWithoutItem returns the arguments that select none of the items.
func (s selection) refsWithoutItem(items []overview.Item) []objectRef {
	return slices.DeleteFunc(slices.Clone(s.refs), func(ref objectRef) bool { return slices.ContainsFunc(items, ref.includesItem) })
}

// shownItems returns the rows of a report, and the pools without a schedule that the arguments can name.
func (s selection) shownItems(report *overview.Report) []overview.Item {
	shown := slices.Concat(report.Items, s.namedControlPlanes(report))
	for _, p := range report.UnscheduledPools {
		shown = append(shown, p.Item())
	}
	return shown
}

// withClusterRows returns the references of the selection, in which a name without a type refers to the Cluster of
// that name, unless it selects a row by itself.
func (s selection) withClusterRows(ctx context.Context, management live.Reader, options overview.Options, warnings io.Writer) ([]objectRef, error) {
	if !slices.ContainsFunc(s.refs, func(ref objectRef) bool { return ref.kind.Empty() }) {
		return s.refs, nil
	}
	report, err := management.Overview(ctx, options)
	if err != nil {
		return nil, err
	}
	shown := s.shownItems(report)
	refs := slices.Clone(s.refs)
	for i, ref := range refs {
		asCluster := objectRef{kind: clusterKind, name: ref.name}
		isLeftOut := func(item overview.Item) bool { return asCluster.includesItem(item) && !ref.includesItem(item) }
		switch {
		case !ref.kind.Empty(), !slices.ContainsFunc(shown, isLeftOut):
		case slices.ContainsFunc(shown, ref.includesItem):
			fmt.Fprintf(warnings, "Warning: %s is also the name of a Cluster. To show all of it, use %s\n", ref.name, asCluster.argument())
		default:
			refs[i] = asCluster
		}
	}
	return refs, nil
}

// checkAllShown returns an error for each argument without a row, so that a misspelled name does not look healthy.
func (s selection) checkAllShown(report *overview.Report, scope string) error {
	var errs []error
	for _, ref := range s.refsWithoutItem(s.shownItems(report)) {
		errs = append(errs, nothingFound(ref, scope))
	}
	return errors.Join(errs...)
}
