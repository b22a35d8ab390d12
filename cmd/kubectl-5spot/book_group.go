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
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/bookings/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// groupLabel marks the Bookings that book has created with -l, --all or --running-machines. Its value is that of --name.
const groupLabel = "5spot.finos.org/booking-group"

// maxUnanswered is the number of Clusters in a row without a response after which book gives up. Each of them has
// taken a whole request timeout.
const maxUnanswered = 3

var errNotAttempted = errors.New("not attempted, because the management cluster is unreachable")

// bookGroup books each selected Cluster. The error names each Cluster that it could not book.
func (r *bookRun) bookGroup(ctx context.Context) error {
	namespace, scope := r.clusters.scope(r.namespace)
	clusters, err := r.clusters.resolve(ctx, r.snapshot, r.namespace)
	if err != nil {
		return err
	}
	if len(clusters) == 0 {
		return fmt.Errorf("no Cluster%s is selected, so nothing was booked: list them with `kubectl get clusters --all-namespaces --show-labels`", scope)
	}
	r.group = cmp.Or(r.name, "group-"+rand.String(5))
	if err := r.checkGroupIsOwn(ctx, namespace); err != nil {
		return err
	}

	var errs []error
	unanswered := 0
	mayHaveStored := false
	for _, cluster := range clusters {
		err := errNotAttempted
		if unanswered < maxUnanswered {
			err = r.bookCluster(ctx, cluster.key())
			unanswered++
			if !isUnreachable(err) {
				unanswered = 0
			}
		}
		mayHaveStored = mayHaveStored || len(r.booked) > 0 || isTemporary(err)
		if err != nil {
			errs = append(errs, fmt.Errorf("  %s: %w", cluster.describe(namespace), err))
		}
	}
	if mayHaveStored && r.dryRun == dryRunNone {
		r.printUndo()
	}
	if len(errs) == 0 {
		return nil
	}
	return fmt.Errorf("could not book %d of %d Clusters:\n%w", len(errs), len(clusters), errors.Join(errs...))
}

// bookCluster books the pools of a Cluster and, with --running-machines, its running ScheduledMachines and peaks.
func (r *bookRun) bookCluster(ctx context.Context, cluster client.ObjectKey) error {
	err := r.book(ctx, r.newBooking(cluster))
	if !r.runningMachines || isUnreachable(err) {
		return err
	}
	machines, machinesErr := r.newMachineBookings(ctx, cluster)
	peaks, peaksErr := r.newPeakBookings(ctx, cluster)
	if apierrors.IsForbidden(peaksErr) { // Booking a Cluster does not require permission to read its pools.
		fmt.Fprintf(r.cmd.ErrOrStderr(), "Warning: the peaks of Cluster %s are not booked: %s\n", cluster.Name, withoutControlCharacters(peaksErr.Error()))
		peaksErr = nil
	}
	errs := []error{err, machinesErr, peaksErr}
	for _, b := range slices.Concat(machines, peaks) {
		err := r.book(ctx, b)
		if err != nil {
			errs = append(errs, fmt.Errorf("booking/%s: %w", b.Name, err))
		}
		if isUnreachable(err) {
			break
		}
	}
	return errors.Join(errs...)
}

// newMachineBookings returns a Booking without times for each running ScheduledMachine of a Cluster. A ScheduledMachine
// that the group keeps running counts even while its Machine is being replaced, so that a repeated command extends it.
func (r *bookRun) newMachineBookings(ctx context.Context, cluster client.ObjectKey) ([]*v1alpha1.Booking, error) {
	machines, err := r.snapshot.List(ctx, scheduledMachineKind, cluster.Namespace, labels.Everything())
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
		if hasRunningMachine(sm) || r.isInEffect(ctx, b) {
			requests = append(requests, b)
		}
	}
	return requests, nil
}

// newPeakBookings returns a Booking without times for each peak that raises a pool of a Cluster.
func (r *bookRun) newPeakBookings(ctx context.Context, cluster client.ObjectKey) ([]*v1alpha1.Booking, error) {
	schedules, err := r.snapshot.List(ctx, scheduledPoolKind, cluster.Namespace, labels.Everything())
	if err != nil {
		return nil, err
	}
	var requests []*v1alpha1.Booking
	for _, o := range schedules {
		sp := o.(*v1alpha1.ScheduledPool)
		isPeak := sp.Spec.Outside == v1alpha1.PoolSize{}
		if !isPeak || cmp.Or(sp.Spec.ClusterName, cluster.Name) != cluster.Name {
			continue
		}
		b := r.newBooking(cluster)
		b.Name += "." + sp.Name
		b.Spec.ScheduledPool = sp.Name
		found, err := r.snapshot.TargetsWithout(ctx, b, r.now)
		if err != nil {
			return requests, err
		}
		isRaised := func(t *targets.Target) bool { return t.Decision.IsRaisedBy(sp.Name) || r.isInEffect(ctx, b) }
		if slices.ContainsFunc(found.Targets, isRaised) {
			requests = append(requests, b)
		}
	}
	return requests, nil
}

func hasRunningMachine(sm *v1alpha1.ScheduledMachine) bool {
	return sm.Status.MachineRef != nil && conditions.GetReason(sm, v1alpha1.MachineReadyCondition) != v1alpha1.MachineDeletingReason
}

// isInEffect reports whether the group is known to have a running Booking of the requested name.
func (r *bookRun) isInEffect(ctx context.Context, requested *v1alpha1.Booking) bool {
	existing, _ := r.readExisting(ctx, requested) // The Booking of the Cluster has reported a failure to read Bookings.
	return existing != nil && bookings.IsRunning(existing, r.now)
}

// checkGroupIsOwn returns an error if the command that deletes the group would also delete another user's Booking.
func (r *bookRun) checkGroupIsOwn(ctx context.Context, namespace string) error {
	members, err := r.snapshot.List(ctx, bookingKind, namespace, labels.SelectorFromSet(labels.Set{groupLabel: r.group}))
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
	scope := "-n " + r.namespace
	if r.clusters.allNamespaces {
		scope = "-A"
	}
	fmt.Fprintf(r.messages(), "To extend these Bookings, repeat the command with --name %s. To cancel them, run:\n", r.group)
	fmt.Fprintf(r.messages(), "  kubectl delete bookings %s -l %s=%s\n", scope, groupLabel, r.group)
}
