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

package override

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/printers"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/nextclosing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// overrideRun is one execution of start, stop or resume.
type overrideRun struct {
	cmd       *cobra.Command
	decide    decideFunc
	selection selection.Selection
	output    *cli.OutputFlag
	messages  io.Writer
	progress  cli.Progress
	dryRun    string
	// now is the present for all objects. Otherwise, --until 09:14 would mean tomorrow for those whose turn comes later.
	now time.Time

	// overrides collects the objects for -o, and goals collects the states that --wait waits for.
	overrides []*v1alpha1.ScheduleOverride
	goals     []goal

	// pending holds the overrides that the command has changed since management has read them.
	management live.Reader
	pending    live.Pending
	// shared holds each selected SharedSchedule, and whether its change has succeeded.
	shared map[client.ObjectKey]bool
	// planned holds the changes that have not been written yet, and unreported those whose result has not been printed.
	planned, unreported []*objectChange
	// changed holds the objects whose change has succeeded.
	changed []client.Object
	// writeErrs collects the errors of the writes.
	writeErrs []error
}

// objectChange is the change of one object.
type objectChange struct {
	target overrideTarget
	change overrideChange
	// givenUp describes the Pods that --drain-timeout puts at risk.
	givenUp []string
	// written is the result of [overrideRun.write].
	written *v1alpha1.ScheduleOverride
}

// applyAll changes the overrides of the selected objects, and prints the results.
func (r *overrideRun) applyAll(found selection.Resolved) error {
	r.shared = map[client.ObjectKey]bool{}
	found.Refs = sharedSchedulesFirst(found.Refs)
	err := found.ForEach(r.cmd, &r.selection, r.plan)
	r.writePlanned()
	r.report()
	r.printClosings()
	return errors.Join(err, errors.Join(slices.Compact(r.writeErrs)...))
}

// plan reads one object, and chooses its change. That choice depends on the override of its SharedSchedule, so plan first
// writes the changes of the SharedSchedules.
func (r *overrideRun) plan(ref selection.Ref) error {
	hasPlannedShared := len(r.planned) > 0 && r.planned[0].target.Ref.Kind == kinds.SharedSchedule
	if ref.Kind == kinds.SharedSchedule {
		r.shared[ref.Key()] = false
	} else if hasPlannedShared {
		r.writePlanned()
	}

	ctx := r.cmd.Context()
	target, err := findTarget(ctx, r.management.After(r.pending), ref)
	if err != nil {
		return err
	}

	target.bySelector = !r.selection.Names(ref)
	target.isBeingStopped = r.cmd.Name() == "stop"
	target.readPools(ctx, r.management, r.pending, r.now)
	target.readBookings(ctx, r.management, r.now)
	change, err := r.decideAfterShared(target)
	if err != nil {
		return fmt.Errorf("%s: %w", r.label(target.Ref), err)
	}

	r.planned = append(r.planned, &objectChange{target: target, change: change, givenUp: r.describeGivenUpPods(ctx, target, change.override)})
	return nil
}

func (r *overrideRun) writePlanned() {
	for applied, err := range cli.WriteAll(r.progress, r.planned, r.writeOrDecideAgain) {
		if err == nil {
			err = r.record(applied)
		}
		r.writeErrs = append(r.writeErrs, err)
	}
	r.planned = nil
}

// record notes the result of a write.
func (r *overrideRun) record(applied *objectChange) error {
	override := applied.written
	key := inputs.OverrideKey(applied.target.Object)
	r.pending.Overrides[key] = override
	if applied.change.override == nil {
		r.pending.Overrides[key] = nil
	}
	if applied.target.Ref.Kind == kinds.SharedSchedule {
		r.shared[applied.target.Ref.Key()] = true
	}

	r.changed = append(r.changed, applied.target.Object)
	r.unreported = append(r.unreported, applied)
	if r.unreported[0].target.Ref.Kind == kinds.ScheduledMachine { // The results of other kinds can depend on the remaining objects.
		r.report()
	}
	if override == nil {
		return nil
	}

	override.SetGroupVersionKind(kinds.ScheduleOverride)
	override.ManagedFields = nil
	r.overrides = append(r.overrides, override)
	if r.output.Format == "name" {
		return (&printers.NamePrinter{}).PrintObj(override, r.cmd.OutOrStdout())
	}
	return nil
}

// report prints the result of each unreported change, given all changes so far, and collects the goals.
func (r *overrideRun) report() {
	suffix := cli.DryRunSuffixes[r.dryRun]
	for _, a := range r.unreported {
		a.target.dropChangedMembers(r.pending)
		a.target.readPools(r.cmd.Context(), r.management, r.pending, r.now)
		label, effects := r.label(a.target.Ref), a.target.effectsOf(a.change, r.now)
		r.goals = append(r.goals, effects.goals...)
		fmt.Fprintf(r.messages, "%s: %s%s\n", label, printable.Text(a.change.summary), suffix)
		for _, line := range slices.Concat(effects.details, a.change.details, a.givenUp) {
			fmt.Fprintf(r.messages, "  %s\n", printable.Text(line))
		}
		for _, warning := range slices.Concat(effects.warnings, a.change.warnings) {
			fmt.Fprintf(r.cmd.ErrOrStderr(), "Warning: %s: %s\n", label, printable.Text(warning))
		}
	}
	r.unreported = nil
}

// printClosings foresees the closings that follow a dry run of stop.
func (r *overrideRun) printClosings() {
	if r.cmd.Name() == "stop" && r.dryRun != cli.DryRunNone {
		nextclosing.Print(r.messages, r.management.After(r.pending).Foresee(r.cmd.Context(), [][]client.Object{r.changed}, r.now).ByCluster)
	}
}

// label returns the name of an object in the output. It adds the kind and the namespace if names can be ambiguous.
func (r *overrideRun) label(ref selection.Ref) string {
	label := ref.Name
	if r.selection.NeedsKinds() {
		label = ref.Argument()
	}
	if r.selection.AllNamespaces {
		label = ref.Namespace + "/" + label
	}
	return label
}

// writeOrDecideAgain is like [overrideRun.write]. If another user has written the override since it was read, the decision
// and its warnings are outdated, so it reads that override and replaces them.
func (r *overrideRun) writeOrDecideAgain(a *objectChange) error {
	management, isRetry := r.management, false
	isOutdated := func(err error) bool { return a.change.override != nil && status.IsStaleWrite(err) }
	err := retry.OnError(retry.DefaultBackoff, isOutdated, func() (err error) {
		if isRetry {
			management = management.Refresh()
			if a.target.Override, err = management.OverrideOf(r.cmd.Context(), a.target.Object); err != nil {
				return err
			}
			if a.change, err = r.decideAfterShared(a.target); err != nil {
				return err
			}
		}

		isRetry = true
		a.written, err = r.write(management, a.target, a.change)
		return err
	})
	if err != nil {
		return fmt.Errorf("%s: %w", r.label(a.target.Ref), err)
	}
	return nil
}

// write carries out a change. It returns the target's override, which has a deletion timestamp if it was removed, or
// nil if there is none.
func (r *overrideRun) write(management live.Reader, target overrideTarget, change overrideChange) (*v1alpha1.ScheduleOverride, error) {
	ctx := r.cmd.Context()
	if r.dryRun == cli.DryRunServer {
		management = management.DryRun()
	}

	switch {
	case change.override == target.Override:
		return target.Override, nil
	case change.override != nil && r.dryRun == cli.DryRunClient:
		return management.NewOverride(ctx, target.Object, change.override.Spec)
	case change.override != nil:
		override, err := management.ReplaceOverride(ctx, target.Object, target.Override, change.override.Spec)
		if apierrors.IsForbidden(err) && change.override.Spec.State == v1alpha1.OverrideStarted {
			return nil, fmt.Errorf("%w. If you may book the Cluster, run `kubectl 5spot book CLUSTER` instead", err)
		}
		return override, err
	}

	removed := target.Override.DeepCopy()
	removed.DeletionTimestamp = new(metav1.Now())
	if r.dryRun == cli.DryRunClient {
		return removed, nil
	}
	return removed, management.RemoveOverride(ctx, target.Override)
}
