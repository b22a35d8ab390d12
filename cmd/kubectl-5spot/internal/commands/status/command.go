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

// Package status implements `kubectl 5spot status`, which shows the fleet with its problems first.
package status

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

var statusKinds = slices.Concat(kinds.Schedules, kinds.Groups, []schema.GroupVersionKind{kinds.NodeGate, kinds.Booking})

// NewCommand returns the status command.
func NewCommand(f cli.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "status [NAME... | TYPE/NAME...] [-A] [-l SELECTOR] [--cluster NAME]",
		Short: "Show what runs, what is wrong and what changes next, by Cluster",
		Long: "Show ScheduledMachines, scheduled pools, SharedSchedules, NodeGates and Aether by Cluster, with problems first.\n" +
			"The last line counts the pools that have no schedule, and -o wide lists them.\n\n" +
			"WANTED is the number of Nodes that should run now, and READY counts those that are Ready and schedulable.\n" +
			"OVERRIDE shows who has started, stopped or booked the Machines, and until when.\n\n" +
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

  # Also fail after a Warning, such as a failed window
  kubectl 5spot status --exit-code=Warning

  # Save the coming week as an HTML page
  kubectl 5spot status --all-namespaces -o html > fleet.html`,
	}

	flags, output := selection.AddFlags(f, cmd, statusKinds...), cli.AddOutputFlag(cmd, "html", "wide")
	cmd.Flag("all").Hidden = true
	cmd.Flag("cluster").Usage = "Show only the Cluster API Cluster with this `name`"
	exitCode := addExitCodeFlag(cmd)
	price := cli.AddPriceFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := exitCode.checkArguments(args); err != nil {
			return err
		}
		s, err := flags.ParseOrRedirect(cmd, args)
		if err != nil {
			return err
		}
		if len(s.Kinds) > 0 {
			return fmt.Errorf("status cannot select by type: remove %q, or specify TYPE/NAME without -l and -A", args[0])
		}
		host := onlyHost(s)
		management, namespace, err := f.Connect(cmd, s.AllNamespaces, live.Needs{Host: host, Manager: true})
		if err != nil {
			return err
		}
		namespace, scope := s.Scope(namespace)
		if s.Cluster != "" {
			scope = " in Cluster " + s.Cluster + scope
		}
		options := overview.Options{Namespace: namespace, Cluster: s.Cluster, Selector: s.Selector, Now: time.Now().Truncate(time.Second)}
		s.Refs, err = withClusterRows(cmd.Context(), s, management, options, cmd.ErrOrStderr())
		if err != nil {
			return err
		}
		options.Includes = s.IncludesItem
		options.CheckManager = true
		report, err := management.OverviewFor(cmd.Context(), host, options)
		if err != nil {
			return err
		}
		report.SetPrice(*price)
		foundNothing := report.IsEmpty() && len(report.UnscheduledPools) == 0
		controlPlanes := namedControlPlanes(s, report)
		if foundNothing && len(controlPlanes) == 0 {
			fmt.Fprintf(cmd.ErrOrStderr(), "No resources found%s.\n", scope)
		}

		shown := shownItems(s, report)
		if len(shown) == 0 || len(refsWithoutItem(s, shown)) > 0 { // A misspelled name must not look healthy.
			report.Healthy = false
		}

		switch w := cmd.OutOrStdout(); {
		case output.Structured():
			err = output.Print(w, report)
		case output.Format == "html":
			err = report.HTML(w)
		case !foundNothing:
			wide := output.Format == "wide"
			err = report.Text(w, overview.TextOptions{Namespaces: s.AllNamespaces, Wide: wide, UnscheduledPools: wide || len(s.Refs) > 0})
		}
		notes := cmd.OutOrStdout()
		if output.Structured() || output.Format == "html" {
			notes = cmd.ErrOrStderr()
		}
		for _, controlPlane := range controlPlanes {
			fmt.Fprintln(notes, controlPlane.Message+".")
		}
		for _, item := range report.Items {
			if item.Note != "" {
				fmt.Fprintln(notes, item.Note+".")
			}
		}
		if err == nil && len(report.Forbidden) == 0 {
			err = checkAllShown(cmd.Context(), s, management, report, namespace, scope)
		}
		if err == nil && exitCode.fails(s, report) {
			return cli.ErrUnhealthy
		}
		return err
	}
	return cmd
}

// onlyHost returns NAME if the only argument is sm/NAME. A name without a type also selects the rows of other kinds.
func onlyHost(s selection.Selection) string {
	if s.Host() == "" || s.Refs[0].Kind.Empty() {
		return ""
	}
	return s.Host()
}

// namedControlPlanes returns the pools of control planes that the arguments name.
func namedControlPlanes(s selection.Selection, report *overview.Report) []overview.Item {
	return slices.DeleteFunc(slices.Clone(report.ControlPlanes), func(p overview.Item) bool {
		return !slices.ContainsFunc(s.Refs, func(ref selection.Ref) bool { return ref.Kind != kinds.Cluster && ref.IncludesItem(p) })
	})
}

// refsWithoutItem returns the arguments that select none of the items.
func refsWithoutItem(s selection.Selection, items []overview.Item) []selection.Ref {
	return slices.DeleteFunc(slices.Clone(s.Refs), func(ref selection.Ref) bool { return slices.ContainsFunc(items, ref.IncludesItem) })
}

// shownItems returns the rows of a report, and the pools without a schedule that the arguments can name.
func shownItems(s selection.Selection, report *overview.Report) []overview.Item {
	shown := slices.Concat(report.Items, namedControlPlanes(s, report))
	for _, p := range report.UnscheduledPools {
		shown = append(shown, p.Item())
	}
	return shown
}

// withClusterRows returns the references of the selection, in which a name without a type refers to the Cluster of
// that name, unless it selects a row by itself.
func withClusterRows(ctx context.Context, s selection.Selection, management live.Reader, options overview.Options, warnings io.Writer) ([]selection.Ref, error) {
	if !slices.ContainsFunc(s.Refs, func(ref selection.Ref) bool { return ref.Kind.Empty() }) {
		return s.Refs, nil
	}

	report, err := management.Overview(ctx, options)
	if err != nil {
		return nil, err
	}

	shown := shownItems(s, report)
	refs := slices.Clone(s.Refs)
	for i, ref := range refs {
		asCluster := selection.Ref{Kind: kinds.Cluster, Name: ref.Name}
		isLeftOut := func(item overview.Item) bool { return asCluster.IncludesItem(item) && !ref.IncludesItem(item) }
		switch {
		case !ref.Kind.Empty() || !slices.ContainsFunc(shown, isLeftOut):
		case slices.ContainsFunc(shown, ref.IncludesItem):
			fmt.Fprintf(warnings, "Warning: %s is also the name of a Cluster. To show all of it, use %s\n", ref.Name, asCluster.Argument())
		default:
			refs[i] = asCluster
		}
	}
	return refs, nil
}

// checkAllShown returns an error for each argument without a row.
func checkAllShown(ctx context.Context, s selection.Selection, management live.Reader, report *overview.Report, namespace, scope string) error {
	var errs []error
	for _, ref := range refsWithoutItem(s, shownItems(s, report)) {
		ref.Namespace = namespace
		errs = append(errs, cmp.Or(selection.SuggestPools(ctx, management, ref), selection.NothingFound(ref, scope)))
	}
	return errors.Join(errs...)
}
