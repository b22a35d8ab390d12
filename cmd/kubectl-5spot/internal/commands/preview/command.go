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

// Package preview implements `kubectl 5spot preview`, which shows the calendar of a schedule.
package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/clustertaints"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/manifest"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/nextclosing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/shell"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/tolerations"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// NewCommand returns the preview command.
func NewCommand(f cli.Factory) *cobra.Command {
	var files []string
	run := &previewRun{started: f.Clock.Now(), taintTargets: map[*forecast.Preview][]tolerations.Target{}}
	cmd := &cobra.Command{
		Use:   "preview [-f FILE] [NAME... | TYPE/NAME... | [TYPE] -l SELECTOR | [TYPE] --all]",
		Short: "Show the calendar, sizes and savings of a schedule, even before you apply it",
		Long: "Show a calendar of when a Cluster, a pool or a ScheduledMachine will run, in the schedule's time zone.\n" +
			"The calendar adds the times in UTC if they fit in 80 columns, and always with -o html.\n\n" +
			"NAME is a ScheduledMachine, or else a ScheduledPool, or else a Cluster. cluster/NAME, md/NAME and mp/NAME select\n" +
			"all schedules of a Cluster or pool. For a ScheduledPool, the preview adds sizes and machine-hours. For a\n" +
			"ScheduledMachine, it adds the objects that it creates, its taints, and any conflicts with those on its Node.\n" +
			"For both, it names the DaemonSets and the Pods that do not tolerate a declared taint, and foresees the next closing.\n\n" +
			"With -f, preview a manifest without applying it. For a SharedSchedule, this lists the pools and ScheduledMachines\n" +
			"that would change now. It also works without a cluster; the output then lists the checks that were skipped.\n" +
			"The calendar includes the Bookings in the files. The fields inside bootstrapSpec and infrastructureSpec are\n" +
			"checked only after you apply the manifest, in the ObjectsValid condition.",
		Example: `  # Show when a Cluster runs
  kubectl 5spot preview dev-1

  # Preview a manifest before applying it
  kubectl 5spot preview -f machine.yaml

  # Show which pools an edit of shared hours would start or stop
  kubectl 5spot preview -f office-hours.yaml

  # Include a SharedSchedule from another file
  kubectl 5spot preview -f machine.yaml -f holidays.yaml

  # Preview a ScheduledPool in each namespace in which it matches a pool
  kubectl 5spot preview -f nightly.yaml --all-namespaces

  # Show what it would save on all pools that have no schedule, at 0.12 per machine-hour
  kubectl 5spot preview -f nightly.yaml --all-namespaces --unscheduled --price 0.12

  # Get the totals of all ScheduledMachines and ScheduledPools as JSON
  kubectl 5spot preview sm,sp --all-namespaces -o json

  # Save four weeks around a daylight saving time change as an HTML page
  kubectl 5spot preview batch-worker --at 2026-10-12 --weeks 4 -o html > calendar.html`,
	}

	flags, output := selection.AddFlags(f, cmd, slices.Concat(kinds.Schedules, kinds.Groups)...), cli.AddOutputFlag(cmd, "html", "text")
	cmd.Flag("output").Usage += " (default text)"
	manifest.AddFilenameFlag(cmd, &files)
	price := cli.AddPriceFlag(cmd)
	cmd.Flags().StringVar(&run.at, "at", "", "Start of the preview in the schedule's time zone, such as 2026-12-24, monday, 22:00 or 2026-12-24T18:00 (default now)")
	cmd.Flags().IntVar(&run.weeks, "weeks", 2, "Number of weeks to show in the calendar")
	cmd.Flags().BoolVar(&run.onlyUnscheduled, "unscheduled", false, "Preview the ScheduledPool of -f on the pools that have no schedule, instead of the pools that it selects. Its poolSelector still applies")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if run.weeks < 1 || run.weeks > forecast.MaxWeeks {
			return fmt.Errorf("--weeks must be from 1 to %d, not %d", forecast.MaxWeeks, run.weeks)
		}
		if err := checkAt(run.at, run.started); err != nil {
			return err
		}
		if len(files) > 0 { // The arguments then name manifests.
			flags.Kinds = kinds.Schedules
		}
		s, err := flags.Parse(args)
		switch {
		case err != nil:
			return suggestFilenameFlag(err, args)
		case len(files) > 0 && s.Cluster != "":
			return errors.New("--cluster cannot be combined with -f: remove one of the flags")
		case len(files) > 0:
			err = previewFiles(f, cmd, run, files, s)
		case run.onlyUnscheduled:
			return errors.New("--unscheduled needs a schedule to try: pass the manifest of a ScheduledPool with -f")
		case s.Empty():
			return errors.New("specify a Cluster or a schedule, or a manifest file with -f")
		default:
			err = suggestFilenameFlag(previewLive(f, cmd, run, &s), args)
		}
		run.addUntolerated(cmd.Context())
		closings := run.addClosings(cmd.Context())
		for _, result := range run.results {
			result.SeePrice(*price)
		}
		if output.Structured() {
			return cli.PrintResults(output, cmd.OutOrStdout(), run.results, s.Single() || s.Empty(), err)
		}
		return errors.Join(err, printPreviews(cmd.OutOrStdout(), run.results, closings, output.Format == "html"))
	}
	return cmd
}

// checkAt checks the syntax of --at once, instead of for each object.
func checkAt(text string, now time.Time) error {
	if text == "" {
		return nil
	}
	if _, err := new(scheduled.Zones).Instant(text, now); err != nil {
		return fmt.Errorf("--at: %w", err)
	}
	return nil
}

// suggestFilenameFlag adds the remedy to an error if an argument is named like a manifest.
func suggestFilenameFlag(err error, args []string) error {
	for _, arg := range args {
		isManifest := slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(arg))
		if err != nil && isManifest {
			return fmt.Errorf("%w\nTo preview a file, run `kubectl 5spot preview -f %s`", err, shell.Quote(arg))
		}
	}
	return err
}

func printPreviews(w io.Writer, results []*forecast.Preview, closings []nextclosing.Report, html bool) error {
	switch {
	case html && len(results) > 1:
		return fmt.Errorf("-o html shows one object, but %d are selected: specify the name of one, such as %s, or use `kubectl 5spot status -o html`", len(results), results[0].Name)
	case html && len(results) == 1:
		return results[0].HTML(w)
	}

	forecast.WriteAll(w, results, useColor(w))
	nextclosing.Print(w, closings)
	if total := forecast.Total(results); total != "" {
		fmt.Fprintf(w, "\n%s\n", total)
	}
	return nil
}

// useColor reports whether w is a terminal and NO_COLOR is not set. See https://no-color.org.
func useColor(w io.Writer) bool {
	file, ok := w.(*os.File)
	return ok && os.Getenv("NO_COLOR") == "" && term.IsTerminal(int(file.Fd()))
}

func previewLive(f cli.Factory, cmd *cobra.Command, run *previewRun, s *selection.Selection) error {
	run.shared = schedule.Shared{}
	s.ReadOnly = true
	s.Needs = live.Needs{Host: s.Host(), Templates: true}
	found, err := selection.Resolve(f, cmd, s)
	if err != nil {
		return err
	}

	run.management = found.Management
	found.PrefetchHosts(cmd.Context())
	return found.ForEach(cmd, s, func(ref selection.Ref) error {
		object, err := run.management.Get(cmd.Context(), cmp.Or(ref.Kind, kinds.ScheduledMachine), ref.Key())
		if err != nil {
			return err
		}
		run.clusterErr = nil
		return run.add(cmd.Context(), object)
	})
}

func previewFiles(f cli.Factory, cmd *cobra.Command, run *previewRun, files []string, s selection.Selection) error {
	var namespace string
	run.management, namespace, run.clusterErr = f.ManagementReader(s.AllNamespaces)
	run.management = run.management.WithWarnings(cmd.ErrOrStderr())
	m, err := manifest.Read(cmd, files, cmp.Or(*f.Namespace, namespace, metav1.NamespaceDefault))
	if err != nil {
		return err
	}

	run.files = m
	run.shared = m.Shared
	var invalidBookings error
	run.bookings, invalidBookings = m.DecodeBookings()
	run.management = run.management.WithBookings(run.bookings)
	if run.clusterErr == nil {
		run.clusterErr = run.management.Load(cmd.Context(), live.Needs{})
	}
	if run.onlyUnscheduled {
		found, err := m.Find(s, *f.Namespace != "")
		if err != nil {
			return err
		}
		return errors.Join(invalidBookings, run.previewUnscheduled(cmd, m, found, s.AllNamespaces))
	}
	if s.AllNamespaces {
		err := run.read(func() error { return run.placeInAllNamespaces(cmd.Context(), m) })
		if err != nil && run.clusterErr == nil { // Otherwise each preview reports the error.
			cmd.PrintErrf("Warning: manifests without a namespace are previewed only in namespace %s: %v\n", m.Namespace, err)
		}
	}

	// A ScheduledPool that is not selected still affects the pools. Only a selected one reports its errors.
	all := m.Matching(selection.Selection{Selector: labels.Everything(), Kinds: []schema.GroupVersionKind{kinds.ScheduledPool}})
	for _, document := range all {
		if object, err := m.Decode(document); err == nil {
			run.unapplied = append(run.unapplied, object.(*v1alpha1.ScheduledPool))
		}
	}

	found, err := m.Find(s, *f.Namespace != "")
	errs := []error{invalidBookings, err}
	for _, document := range found {
		object, err := m.Decode(document)
		if err == nil {
			err = run.add(cmd.Context(), object)
		}
		errs = append(errs, err)
	}

	run.warnAboutEditedShared(cmd.Context(), cmd.ErrOrStderr(), m, found)
	if len(run.results) > 0 && s.Empty() {
		run.warnAboutUnusedBookings(cmd.ErrOrStderr(), m.Source)
	}
	return errors.Join(errs...)
}

// previewRun is one execution of the preview command.
type previewRun struct {
	at    string
	weeks int
	// started is the present for all objects, so that their previews can be equal.
	started time.Time
	// files is nil unless the previewed objects are manifests.
	files *manifest.Set
	// onlyUnscheduled limits the previews to the pools in unscheduled.
	onlyUnscheduled bool
	unscheduled     []overview.UnscheduledPool

	management live.Reader
	// clusterErr is set if the cluster is not configured or is unreachable. No further requests are sent then.
	clusterErr error
	// shared holds the SharedSchedules that have been read. Those from files take precedence over those in the cluster.
	shared schedule.Shared
	// unapplied holds the ScheduledPools from files.
	unapplied []*v1alpha1.ScheduledPool
	// bookings holds the Bookings from files, and shownBookings holds the Bookings that any result includes.
	bookings, shownBookings []*v1alpha1.Booking

	results []*forecast.Preview
	// objects holds the object of each result.
	objects []client.Object
	// taintTargets holds the Nodes of each result, which are checked together at the end.
	taintTargets map[*forecast.Preview][]tolerations.Target
}

// read calls a function that reads from the cluster, unless the cluster is known to be unavailable.
func (r *previewRun) read(fromCluster func() error) error {
	if r.clusterErr != nil {
		return r.clusterErr
	}
	err := fromCluster()
	if cli.IsUnreachable(err) {
		r.clusterErr = err
	}
	return err
}

// add previews an object, using all related objects that the user can read from the cluster.
func (r *previewRun) add(ctx context.Context, object client.Object) (err error) {
	var result *forecast.Preview
	switch o := object.(type) {
	case *v1alpha1.ScheduledMachine:
		result, err = r.previewMachine(ctx, o)
	case *v1alpha1.ScheduledPool:
		result, err = r.previewPool(ctx, o)
	case *v1alpha1.SharedSchedule:
		result, err = r.previewShared(ctx, o)
	}

	if err == nil {
		r.results, r.objects = append(r.results, result), append(r.objects, object)
	}
	return err
}

func (r *previewRun) previewMachine(ctx context.Context, sm *v1alpha1.ScheduledMachine) (*forecast.Preview, error) {
	var current situation.Situation
	currentErr := r.read(func() (err error) {
		current, err = r.management.Situation(ctx, client.ObjectKeyFromObject(sm))
		return err
	})
	sharedErr := r.read(func() error { return r.management.Shared(ctx, sm, r.shared) })
	objects := inputs.Objects{ScheduledMachine: sm, Shared: r.shared}
	inheritErr := r.read(func() (err error) {
		objects.Cluster, err = clustertaints.ReadCluster(ctx, r.management, sm)
		return err
	})
	pool, poolErr := r.readPool(ctx, sm, objects.Cluster, current.Machine)
	current.Pool = r.readPoolTaints(ctx, sm, objects.Cluster, current)
	if current.Pool != nil {
		objects.Cluster = nil // The taints of the pool replace those of the Cluster.
	}

	filled := sm.DeepCopy()
	filled.Spec = pool.Fill(filled.Spec)
	objects.ScheduledMachine = filled
	result, err := forecast.New(objects, sharedErr, r.started, r.at, r.weeks)
	if err != nil {
		return nil, err
	}

	booked := r.fileBookingsOfMachine(sm, result.From)
	// A user who may not read Machines can often read the overrides.
	if r.clusterErr == nil && (currentErr == nil || apierrors.IsForbidden(currentErr)) {
		notes := r.management.Missing(ctx, filled)
		if current.Override, current.SharedOverride, err = r.management.Overridden(ctx, sm, r.shared); err != nil {
			notes = append(notes, fmt.Sprintf("ScheduleOverrides could not be read, so the calendar may be inaccurate: %v.", err))
		}
		result.See(current, notes)
		booked = r.readBookings(ctx, result, sm, booked)
		r.taintTargets[result] = []tolerations.Target{r.machineTarget(ctx, sm, current)}
	}

	pool.addTo(result)
	r.showBookings(result, booked)
	if err := cmp.Or(currentErr, inheritErr, poolErr); err != nil {
		result.Unseen = fmt.Sprintf("current cluster state: %v", err)
	}
	return result, nil
}

func (r *previewRun) previewPool(ctx context.Context, sp *v1alpha1.ScheduledPool) (*forecast.Preview, error) {
	objects := inputs.PoolObjects{ScheduledPool: sp, Shared: r.shared}
	readErr := r.read(func() (err error) {
		objects, err = r.management.PoolInputs(ctx, sp, r.shared)
		return err
	})
	if r.clusterErr == nil && sp.Spec.StartEarly == v1alpha1.StartEarlyAuto { // A manifest lacks the measured startup times.
		if stored, err := r.management.Get(ctx, kinds.ScheduledPool, client.ObjectKeyFromObject(sp)); err == nil {
			sp.Status = stored.(*v1alpha1.ScheduledPool).Status
		}
	}

	result, err := forecast.Pool(objects, readErr, r.started, r.at, r.weeks)
	if err != nil {
		return nil, err
	}

	var changes []forecast.PoolChange
	readErr = r.read(func() (err error) {
		changes, err = r.management.PoolChanges(ctx, sp, live.Pending{ScheduledPools: r.unapplied, Shared: r.shared}, r.started)
		return err
	})
	changes = r.withoutScheduledPools(sp.Namespace, changes)
	if readErr != nil {
		objects.ClusterBookings = r.fileBookingsOfCluster(sp.Namespace, sp.Spec.ClusterName)
		result.SeeManifests(objects, r.unapplied)
	}

	result.SeePools(changes, readErr, func() []string { return r.management.PoolNames(ctx, sp.Namespace, sp.Spec.ClusterName) })
	booked := r.fileBookingsOfPool(objects, result.From)
	if len(changes) > 0 {
		booked = r.readBookings(ctx, result, sp, booked)
		r.taintTargets[result] = r.poolTargets(ctx, sp, changes)
	}

	r.showBookings(result, booked)
	return result, nil
}
