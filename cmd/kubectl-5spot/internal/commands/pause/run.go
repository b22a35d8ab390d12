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

package pause

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// pauseRun is one execution of pause or unpause.
type pauseRun struct {
	cmd           *cobra.Command
	progress      cli.Progress
	dryRun        string
	allNamespaces bool
	objects       []*pausable

	management live.Reader
	namespace  string
}

// pauseChange is the decision about one object.
type pauseChange struct {
	// updated is the object to store, or nil if it stays as it is.
	updated          client.Object
	summary, warning string
	// previous is the pause whose description completes the summary, or nil.
	previous *pause.Record
}

const otherPause = "unchanged, because another user or tool has set the annotation " + clusterv1.PausedAnnotation

const pausedPoolWarning = "the pool itself is paused, so scaling by you or the autoscaler, rollouts, and the deletion of the pool or its Cluster also wait"

// decidePause keeps the pauses of others, so that their reasons are not lost and unpause does not end those of other tools.
func decidePause(o client.Object, record pause.Record) pauseChange {
	existing := pause.Of(o)
	switch {
	case existing == nil && annotations.HasPaused(o):
		return pauseChange{summary: otherPause, warning: "Flux ends a pause that was set with kubectl, so check that this one lasts"}
	case existing != nil && existing.By != record.By:
		return pauseChange{summary: "unchanged, already paused", previous: existing}
	case existing != nil:
		record.Reason = cmp.Or(record.Reason, existing.Reason)
	}

	updated := o.DeepCopyObject().(client.Object)
	pause.Set(updated, record)
	change := pauseChange{updated: updated, summary: "paused"}
	switch o.(type) {
	case *clusterv1.MachineDeployment, *clusterv1.MachinePool:
		change.warning = pausedPoolWarning
	}
	return change
}

func decideUnpause(o client.Object) pauseChange {
	existing := pause.Of(o)
	switch {
	case existing == nil && annotations.HasPaused(o):
		return pauseChange{summary: otherPause}
	case existing == nil:
		return pauseChange{summary: "unchanged, not paused"}
	}
	return pauseChange{updated: withoutPause(o), summary: "ended the pause", previous: existing}
}

func withoutPause(o client.Object) client.Object {
	unpaused := o.DeepCopyObject().(client.Object)
	pause.Clear(unpaused)
	return unpaused
}

func (r *pauseRun) pause(ctx context.Context, reason string) error {
	user, err := r.management.UserName(ctx)
	if err != nil {
		return err
	}
	record := pause.Record{By: user, Reason: reason, Since: metav1.Now()}
	err = r.changeAll(ctx, r.objects, func(o client.Object) pauseChange { return decidePause(o, record) })
	if err == nil && r.dryRun == cli.DryRunNone {
		r.print("A pause does not expire. To end it, run `kubectl 5spot unpause` with the same selection.")
	}
	return err
}

func (r *pauseRun) unpause(ctx context.Context) error {
	paused := slices.DeleteFunc(slices.Clone(r.objects), func(p *pausable) bool { return !annotations.HasPaused(p.object) })
	if len(paused) == 0 {
		r.print("Nothing was changed, because none of the selected objects has a pause of its own.")
		return nil
	}

	ending := slices.DeleteFunc(slices.Clone(paused), func(p *pausable) bool { return pause.Of(p.object) == nil })
	effects, err := predictUnpause(ctx, r.management.Client(), ending, time.Now())
	switch {
	case apierrors.IsForbidden(err): // A user who may pause must be able to unpause.
		fmt.Fprintln(r.cmd.ErrOrStderr(), "Warning: the effect on the Machines cannot be shown: "+printable.Text(err.Error()))
	case err != nil:
		return fmt.Errorf("nothing was unpaused, because the effect on the Machines cannot be shown: %w", err)
	default:
		r.printEffects(effects)
	}
	return r.changeAll(ctx, paused, decideUnpause)
}

func (r *pauseRun) printEffects(effects []unpauseEffect) {
	var removed, started int32
	for _, e := range effects {
		removed += max(-e.machines, 0)
		started += max(e.machines, 0)
	}
	r.print(fmt.Sprintf("Machines that the schedules will remove: %d. Machines that they will start: %d.", removed, started))
	for _, e := range effects {
		r.print("  " + r.prefix(e.namespace) + e.message)
	}
}

// changeAll carries out a decision for each object. It continues after an error, unless the cluster is unreachable.
func (r *pauseRun) changeAll(ctx context.Context, objects []*pausable, decide func(client.Object) pauseChange) error {
	write := func(p *pausable) (err error) {
		p.change, err = r.change(ctx, p, decide)
		if cli.IsTemporary(err) {
			err = fmt.Errorf("the management cluster did not confirm the change, so repeat the command: %w", err)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", r.label(p), err)
		}
		return nil
	}

	var errs []error
	for p, err := range cli.WriteAll(r.progress, objects, write) {
		if err == nil {
			r.report(ctx, p)
		}
		errs = append(errs, err)
	}
	return errors.Join(slices.Compact(errs)...)
}

// change carries out a decision for one object. It decides again if the object has changed since it was read.
func (r *pauseRun) change(ctx context.Context, p *pausable, decide func(client.Object) pauseChange) (change pauseChange, err error) {
	current := p.object
	err = retry.OnConflict(retry.DefaultBackoff, func() error {
		change = decide(current)
		if change.updated == nil || r.dryRun == cli.DryRunClient {
			return nil
		}
		patch := client.MergeFromWithOptions(current, client.MergeFromWithOptimisticLock{})
		err := r.management.Client().Patch(ctx, change.updated, patch, client.FieldOwner(pause.FieldManager))
		if !apierrors.IsConflict(err) {
			return err
		}
		var readErr error
		current, readErr = r.management.Refresh().Get(ctx, p.ref.Kind, p.ref.Key())
		return cmp.Or(readErr, err)
	})
	return change, err
}

func (r *pauseRun) report(ctx context.Context, p *pausable) {
	label, change := r.label(p), p.change
	if change.previous != nil {
		change.summary += " " + change.previous.Describe(r.management.ZoneOf(ctx, p.object))
	}
	r.print(label + ": " + change.summary + cli.DryRunSuffixes[r.dryRun])
	if change.warning != "" {
		fmt.Fprintf(r.cmd.ErrOrStderr(), "Warning: %s: %s\n", label, change.warning)
	}
}

func (r *pauseRun) label(p *pausable) string { return r.prefix(p.ref.Namespace) + p.ref.Argument() }

// prefix returns the start of a line about an object. It has the namespace unless that is the selected one.
func (r *pauseRun) prefix(namespace string) string {
	if r.allNamespaces || namespace != r.namespace {
		return namespace + ": "
	}
	return ""
}

func (r *pauseRun) print(line string) {
	fmt.Fprintln(r.cmd.OutOrStdout(), printable.Text(line))
}
