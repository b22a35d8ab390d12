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

package book

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// groupLabel marks the Bookings that book has created with -l, --all or --running-machines. Its value is that of --name.
const groupLabel = "5spot.finos.org/booking-group"

// bookGroup books each selected Cluster. The error names each Cluster that it could not book.
func (r *bookRun) bookGroup(ctx context.Context) error {
	namespace, scope := r.clusters.Scope(r.Namespace)
	clusters := r.Refs
	if len(clusters) == 0 {
		return fmt.Errorf("no Cluster%s is selected, so nothing was booked: list them with `kubectl get clusters --all-namespaces --show-labels`", scope)
	}

	r.group = cmp.Or(r.name, "group-"+rand.String(5))
	if err := r.checkGroupIsOwn(ctx, namespace); err != nil {
		return err
	}

	if err := r.checkTypedTimes(ctx); err != nil {
		return err
	}

	failures := groupFailures{}
	requests, err := r.prepareGroup(ctx, failures)
	if err != nil {
		return err
	}

	mayHaveStored := false
	store := func(request *bookingRequest) error { return r.store(ctx, request) }
	for request, err := range cli.WriteAll(r.progress, requests, store) {
		mayHaveStored = mayHaveStored || err == nil || cli.IsTemporary(err)
		switch {
		case err == nil:
			r.report(ctx, request)
		case errors.Is(err, cli.ErrNotAttempted):
			failures.add(request.requested, r.runningMachines, cli.ErrNotAttempted)
		default:
			failures.add(request.requested, r.runningMachines, err)
		}
	}

	if mayHaveStored && r.dryRun == cli.DryRunNone {
		r.printUndo()
	}

	var errs []error
	for _, cluster := range clusters {
		if err := failures[cluster.Key()]; err != nil {
			errs = append(errs, fmt.Errorf("  %s: %w", cluster.Describe(namespace), err))
		}
	}
	if len(errs) == 0 {
		return nil
	}
	return fmt.Errorf("could not book %d of %d Clusters:\n%w", len(errs), len(clusters), errors.Join(errs...))
}

// checkTypedTimes reads the time zones of the whole group, and returns an error unless --from and --until mean the same
// for all of its Bookings.
func (r *bookRun) checkTypedTimes(ctx context.Context) error {
	if !r.period.hasTypedTime() {
		return nil
	}

	for _, cluster := range r.Refs {
		requests, _, err := r.requestsFor(ctx, cluster.Key()) // Booking the Cluster reports the warnings and other errors.
		if cli.IsUnreachable(err) {
			return err
		}
		for _, b := range requests {
			found, err := r.Management.TargetsWithout(ctx, b, r.now)
			if cli.IsUnreachable(err) {
				return err
			}
			r.zones.AddTargets(found, err)
		}
	}

	for _, flag := range []struct{ name, text string }{{"--from", r.period.from}, {"--until", r.period.until}} {
		if flag.text == "" {
			continue
		}
		if _, err := r.zones.Instant(flag.text, r.now); err != nil {
			return fmt.Errorf("%s: %w", flag.name, err)
		}
	}
	return nil
}

// groupFailures holds the errors of each Cluster.
type groupFailures map[client.ObjectKey]error

// add adds the error of a Booking. withName is true if its Cluster can have several.
func (f groupFailures) add(b *v1alpha1.Booking, withName bool, err error) {
	if withName {
		err = fmt.Errorf("booking/%s: %w", b.Name, err)
	}
	cluster := client.ObjectKey{Namespace: b.Namespace, Name: b.Spec.ClusterName}
	f[cluster] = errors.Join(f[cluster], err)
}

// prepareGroup returns the requests for the pools of all Clusters and, with --running-machines, for their running
// ScheduledMachines and peaks. It fails only if the cluster is unreachable, and adds all other errors to failures.
func (r *bookRun) prepareGroup(ctx context.Context, failures groupFailures) ([]*bookingRequest, error) {
	var prepared []*bookingRequest
	for _, cluster := range r.Refs {
		requests, warnings, err := r.requestsFor(ctx, cluster.Key())
		for _, warning := range warnings {
			fmt.Fprintln(r.cmd.ErrOrStderr(), "Warning: "+printable.Text(warning))
		}
		failures[cluster.Key()] = err

		for _, b := range requests {
			request, err := r.prepare(ctx, b)
			if err != nil {
				failures.add(b, r.runningMachines, err)
				continue
			}
			prepared = append(prepared, request)
		}

		if cli.IsUnreachable(failures[cluster.Key()]) {
			return nil, fmt.Errorf("nothing was booked: %w", failures[cluster.Key()])
		}
	}
	return prepared, nil
}

// requestsFor returns the Bookings of a Cluster without their times. After an error, some may be missing.
func (r *bookRun) requestsFor(ctx context.Context, cluster client.ObjectKey) (requests []*v1alpha1.Booking, warnings []string, err error) {
	allPools := r.newBooking(cluster)
	if !r.runningMachines {
		return []*v1alpha1.Booking{allPools}, nil, nil
	}

	machines, machinesErr := r.newMachineBookings(ctx, cluster)
	schedules, warnings, schedulesErr := r.newScheduleBookings(ctx, cluster)
	if apierrors.IsForbidden(schedulesErr) && !r.onlyRunning { // Booking a Cluster does not require permission to read its pools.
		warnings = append(warnings, fmt.Sprintf("the peaks of Cluster %s are not booked: %v", cluster.Name, schedulesErr))
		schedulesErr = nil
	}

	leaving := r.leavingMachines(ctx, cluster)
	if len(leaving) > 0 {
		warnings = append(warnings, fmt.Sprintf("these Machines of Cluster %s are already being deleted, so a Booking cannot keep them: %s",
			cluster.Name, status.JoinTruncated(leaving)))
	}

	requests = slices.Concat(machines, schedules)
	needsAllPools, poolsErr := r.needsBookingOfAllPools(ctx, allPools, len(requests) > 0)
	if needsAllPools {
		requests = slices.Insert(requests, 0, allPools)
	}

	err = errors.Join(machinesErr, cmp.Or(schedulesErr, poolsErr))
	if len(requests) == 0 && err == nil {
		warnings = append(warnings, fmt.Sprintf("no schedule of Cluster %s is running, so nothing was booked. To wake its pools, omit --only-running", cluster.Name))
	}
	return requests, warnings, err
}

// leavingMachines names the Machines of a Cluster's ScheduledMachines and scheduled pools whose removal cannot be
// cancelled. It omits those that it cannot read, because a Booking does not need them.
func (r *bookRun) leavingMachines(ctx context.Context, cluster client.ObjectKey) []string {
	var names []string
	machines, _ := r.Management.List(ctx, kinds.ScheduledMachine, cluster.Namespace, labels.Everything())
	for _, o := range machines {
		sm := o.(*v1alpha1.ScheduledMachine)
		if sm.Spec.ClusterName == cluster.Name && sm.Status.MachineRef != nil && !scheduled.HasRunningMachine(sm) {
			names = append(names, sm.Name)
		}
	}

	for _, kind := range []schema.GroupVersionKind{kinds.MachineDeployment, kinds.MachinePool} {
		pools, _ := r.Management.List(ctx, kind, cluster.Namespace, labels.Everything())
		for _, o := range pools {
			p := pool.Of(o)
			if p.ClusterName() != cluster.Name || !p.WasScheduled() {
				continue
			}
			key, value := p.MemberLabel()
			members, _ := r.Management.List(ctx, kinds.Machine, cluster.Namespace, labels.Set{key: value}.AsSelector())
			for _, machine := range members {
				if !machine.GetDeletionTimestamp().IsZero() {
					names = append(names, machine.GetName())
				}
			}
		}
	}
	return names
}

// needsBookingOfAllPools reports whether the group needs the Booking that names no schedule. With --only-running, that is
// the case only for the ClusterClass variable, which has no name.
func (r *bookRun) needsBookingOfAllPools(ctx context.Context, b *v1alpha1.Booking, hasOthers bool) (bool, error) {
	found, err := r.Management.TargetsWithout(ctx, b, r.now)
	switch {
	case found.IsUnscheduled(b):
		return !hasOthers && !r.onlyRunning, nil
	case !r.onlyRunning || found.Mismatch != nil || r.isInEffect(ctx, b): // Storing the Booking reports any error.
		return true, nil
	case err != nil:
		return false, err
	}

	var unnamed, asleep targets.Result
	for _, t := range found.Targets {
		if runsBy(t, "") {
			unnamed.Targets = append(unnamed.Targets, t)
		}
		wouldStart := func(s sizing.Source) bool { return s.IsBookedBy(b.Spec) && !runsBy(t, s.Name) }
		if slices.ContainsFunc(t.Decision.Target.Sources, wouldStart) {
			asleep.Targets = append(asleep.Targets, t)
		}
	}

	if len(unnamed.Targets) > 0 && len(asleep.Targets) > 0 {
		return false, fmt.Errorf("cannot book the ClusterClass variable of %s without waking %s: to accept that, use --running-machines instead",
			unnamed.Names(), asleep.Names())
	}
	return len(unnamed.Targets) > 0, nil
}

// runsBy reports whether the named schedule of a pool is active, or was the last to end before a scale-down that has yet
// to happen. A grace period, a pause, the settling time or a stopped manager can delay it.
func runsBy(t *targets.Target, name string) bool {
	d := t.Decision
	hasSurplus := t.Pool.State().Replicas > d.Remaining()
	willShrink := d.GracePeriod != nil || (hasSurplus && (d.Due || d.Waiting))
	return d.IsRaisedBy(name) || slices.ContainsFunc(d.Target.Sources, func(s sizing.Source) bool {
		endedLater := func(other sizing.Source) bool {
			return other.State.Wants != schedule.On && other.State.Since.After(s.State.Since)
		}
		isEnding := willShrink && !s.OnlyRaises && !slices.ContainsFunc(d.Target.Sources, endedLater)
		return s.Name == name && (s.State.Wants == schedule.On || isEnding)
	})
}

// newMachineBookings returns a Booking without times for each running ScheduledMachine of a Cluster. A ScheduledMachine
// that the group keeps running counts even while its Machine is being replaced, so that a repeated command extends it.
func (r *bookRun) newMachineBookings(ctx context.Context, cluster client.ObjectKey) ([]*v1alpha1.Booking, error) {
	machines, err := r.Management.List(ctx, kinds.ScheduledMachine, cluster.Namespace, labels.Everything())
	if err != nil {
		return nil, err
	}

	var requests []*v1alpha1.Booking
	for _, o := range machines {
		sm := o.(*v1alpha1.ScheduledMachine)
		if sm.Spec.ClusterName != cluster.Name || !sm.DeletionTimestamp.IsZero() {
			continue
		}
		b := r.newBooking(cluster)
		b.Name = r.group + "." + sm.Name
		b.Spec.ScheduledMachine = sm.Name
		if scheduled.HasRunningMachine(sm) || r.isInEffect(ctx, b) {
			requests = append(requests, b)
		}
	}
	return requests, nil
}

// newScheduleBookings returns a Booking without times for each running peak of a Cluster or, with --only-running, for each
// running ScheduledPool.
func (r *bookRun) newScheduleBookings(ctx context.Context, cluster client.ObjectKey) (requests []*v1alpha1.Booking, warnings []string, err error) {
	schedules, err := r.Management.List(ctx, kinds.ScheduledPool, cluster.Namespace, labels.Everything())
	if err != nil {
		return nil, nil, err
	}

	for _, o := range schedules {
		sp := o.(*v1alpha1.ScheduledPool)
		isPeak := sp.Spec.Outside == v1alpha1.PoolSize{}
		isBookedByName := isPeak || r.onlyRunning
		if !isBookedByName || cmp.Or(sp.Spec.ClusterName, cluster.Name) != cluster.Name {
			continue
		}
		b := r.newBooking(cluster)
		b.Name += "." + sp.Name
		b.Spec.ScheduledPool = sp.Name
		found, err := r.Management.TargetsWithout(ctx, b, r.now)
		if err != nil {
			return requests, warnings, err
		}
		if found.ShrinksInWindow {
			warnings = append(warnings, describeUnbookable(sp))
		}
		isRunning := func(t *targets.Target) bool { return runsBy(t, sp.Name) || r.isInEffect(ctx, b) }
		if slices.ContainsFunc(found.Targets, isRunning) {
			requests = append(requests, b)
		}
	}
	return requests, warnings, nil
}

// describeUnbookable returns the warning about a ScheduledPool that is smaller inside its windows.
func describeUnbookable(sp *v1alpha1.ScheduledPool) string {
	problem := fmt.Sprintf("ScheduledPool %s cannot be booked, because it is smaller inside its windows. ", sp.Name)
	if scheduled.PoolTarget(inputs.PoolObjects{ScheduledPool: sp}).Paused {
		return problem + "It keeps its Machines only until its pause ends"
	}
	return problem + fmt.Sprintf("To keep its Machines, run `kubectl 5spot pause sp/%s -n %s`", sp.Name, sp.Namespace)
}

// isInEffect reports whether the group is known to have a running Booking of the requested name.
func (r *bookRun) isInEffect(ctx context.Context, requested *v1alpha1.Booking) bool {
	existing, _ := r.readExisting(ctx, requested) // Storing a Booking reports a failure to read Bookings.
	return existing != nil && bookings.IsRunning(existing, r.now)
}

// checkGroupIsOwn returns an error if the command that deletes the group would also delete another user's Booking.
func (r *bookRun) checkGroupIsOwn(ctx context.Context, namespace string) error {
	members, err := r.Management.List(ctx, kinds.Booking, namespace, labels.SelectorFromSet(labels.Set{groupLabel: r.group}))
	if err != nil && !apierrors.IsForbidden(err) {
		return err
	}

	for _, o := range members {
		b := o.(*v1alpha1.Booking)
		if b.Spec.By != r.spec.By {
			return fmt.Errorf("--name: %s uses %s for Booking %s in namespace %s: choose another name", b.Spec.By, r.group, b.Name, b.Namespace)
		}
	}
	return nil
}

func (r *bookRun) printUndo() {
	scope := "-n " + r.Namespace
	if r.clusters.AllNamespaces {
		scope = "-A"
	}
	fmt.Fprintf(r.messages, "To extend these Bookings, repeat the command with --name %s. To cancel them, run:\n", r.group)
	fmt.Fprintf(r.messages, "  kubectl delete bookings %s -l %s=%s\n", scope, groupLabel, r.group)
}
