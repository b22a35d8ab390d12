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
	"context"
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
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// bookRun is one execution of the book command.
type bookRun struct {
	*bookOptions
	cmd      *cobra.Command
	messages io.Writer
	progress cli.Progress
	clusters selection.Selection
	// spec holds the fields that all Bookings of the run share.
	spec v1alpha1.BookingSpec
	now  time.Time

	// Resolved holds the Clusters to book.
	selection.Resolved
	// zones holds the time zones of all booked schedules, if the user has typed a time.
	zones scheduled.Zones
	// group is the value of [groupLabel]. It is empty if the run creates only one Booking.
	group string

	// booked collects the Bookings for -o, and awaited collects those that --wait waits for.
	booked, awaited []*v1alpha1.Booking
}

// bookingRequest is the request for one Cluster.
type bookingRequest struct {
	requested *v1alpha1.Booking
	// expected is the Booking that results from the request, unless another command writes first.
	expected *v1alpha1.Booking
	// stored is the result of [bookRun.store].
	stored *v1alpha1.Booking
	// before holds the targets without the Booking, and plan has the time zone of the request.
	before targets.Result
	plan   *schedule.Plan
}

func (r *bookRun) execute(ctx context.Context) (err error) {
	if r.isGroup(r.clusters) {
		err = r.bookGroup(ctx)
	} else {
		err = r.book(ctx, r.newBooking(r.Refs[0].Key()))
	}

	if r.output.Format == "name" { // A script needs the names to cancel the Bookings, even if it is interrupted during the wait.
		err = errors.Join(err, r.printNames())
	}
	if r.wait && r.dryRun == cli.DryRunNone {
		err = errors.Join(err, r.waitForBookings(ctx))
	}
	if r.output.Structured() {
		return cli.PrintResults(r.output, r.cmd.OutOrStdout(), r.printableBookings(), !r.isGroup(r.clusters), err)
	}
	return err
}

// book adds the times to a Booking, stores it, and prints the result.
func (r *bookRun) book(ctx context.Context, requested *v1alpha1.Booking) error {
	request, err := r.prepare(ctx, requested)
	if err != nil {
		return err
	}

	store := func(request *bookingRequest) error { return r.store(ctx, request) }
	for stored, err := range cli.WriteAll(r.progress, []*bookingRequest{request}, store) {
		if err != nil {
			return err
		}
		r.report(ctx, stored)
	}
	return nil
}

// store writes the Booking of a request.
func (r *bookRun) store(ctx context.Context, request *bookingRequest) (err error) {
	switch r.dryRun {
	case cli.DryRunClient:
		request.stored = request.expected
	case cli.DryRunServer:
		request.stored, err = r.Management.DryRun().Book(ctx, request.requested)
	default:
		request.stored, err = r.Management.Book(ctx, request.requested)
	}
	return err
}

// newBooking returns the Booking of a Cluster without its times.
func (r *bookRun) newBooking(cluster client.ObjectKey) *v1alpha1.Booking {
	b := &v1alpha1.Booking{Spec: r.spec}
	b.Namespace = cluster.Namespace
	b.Spec.ClusterName = cluster.Name
	switch {
	case r.group != "":
		b.Name = r.group + "-" + cluster.Name
		b.Labels = map[string]string{groupLabel: r.group}
	case r.name != "":
		b.Name = r.name
	default:
		b.GenerateName = cluster.Name + "-"
	}
	return b
}

// prepare adds the times to a requested Booking, and checks the result.
func (r *bookRun) prepare(ctx context.Context, requested *v1alpha1.Booking) (*bookingRequest, error) {
	existing, err := r.readExisting(ctx, requested)
	if err != nil {
		return nil, err
	}

	// The times depend on the time zone of the booked schedule, which can be that of the existing Booking.
	expected, err := applyRequest(existing, requested, r.now)
	if err != nil {
		return nil, err
	}

	before, unreadable := r.Management.TargetsWithout(ctx, expected, r.now)
	if unreadable != nil && !apierrors.IsForbidden(unreadable) {
		return nil, unreadable
	}
	if before.Mismatch != nil && !before.IsUnscheduled(expected) {
		return nil, r.explainMismatch(ctx, expected, before)
	}

	zones := &scheduled.Zones{}
	if r.period.hasTypedTime() {
		zones = &r.zones
	}
	zones.AddTargets(before, unreadable)

	plan := zones.Plan()
	period := r.period
	if existing != nil && existing.Spec.Until.After(r.now) {
		period.extended = existing
	}

	from, until, err := period.resolve(zones, r.now)
	if err != nil {
		return nil, err
	}

	requested.Spec.From = metav1.NewTime(from)
	requested.Spec.Until = metav1.NewTime(until)
	expected, err = applyRequest(existing, requested, r.now)
	if err != nil {
		return nil, err
	}

	start := expected.Spec.From.Time
	if r.wait && start.After(r.now.Add(r.timeout)) {
		return nil, fmt.Errorf("--wait would time out before the Booking starts %s: omit --wait, or increase --timeout", plan.When(start))
	}
	return &bookingRequest{requested: requested, expected: expected, before: before, plan: plan}, nil
}

// explainMismatch returns the error for a Booking that matches nothing, for example because it names a ScheduledMachine
// in place of a Cluster.
func (r *bookRun) explainMismatch(ctx context.Context, b *v1alpha1.Booking, found targets.Result) error {
	key := client.ObjectKey{Namespace: b.Namespace, Name: b.Spec.ClusterName}
	_, err := r.Management.Get(ctx, kinds.ScheduledMachine, key)
	if err == nil && found.Mismatch.Reason == v1alpha1.ClusterNotFoundReason {
		return fmt.Errorf("%s is a ScheduledMachine, not a Cluster: run `kubectl 5spot start sm/%[1]s -n %s --for 1h`, "+
			"or book its Cluster with --schedule sm/%[1]s", key.Name, key.Namespace)
	}
	return errors.New(found.Mismatch.Message)
}

// readExisting returns the stored Booking that has the requested name, or nil.
func (r *bookRun) readExisting(ctx context.Context, requested *v1alpha1.Booking) (*v1alpha1.Booking, error) {
	if requested.Name == "" {
		return nil, nil
	}

	o, err := r.Management.Get(ctx, kinds.Booking, client.ObjectKeyFromObject(requested))
	switch {
	case cli.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, err
	case r.group != "" && o.GetLabels()[groupLabel] != r.group: // Deleting the group would not undo an extension.
		return nil, fmt.Errorf("--name: Booking %s was created by another command: choose another name", requested.Name)
	default:
		return o.(*v1alpha1.Booking), nil
	}
}

// applyRequest returns the Booking that results from a request. existing may be nil.
func applyRequest(existing, requested *v1alpha1.Booking, now time.Time) (*v1alpha1.Booking, error) {
	if existing == nil {
		return requested, nil
	}
	return bookings.Repeat(existing, requested.Spec, now)
}

// report collects a stored Booking, and prints its period and its effects.
func (r *bookRun) report(ctx context.Context, request *bookingRequest) {
	b := request.stored
	r.booked = append(r.booked, b)
	if !request.before.IsUnscheduled(b) {
		r.awaited = append(r.awaited, b)
	}

	after, unreadable := r.Management.TargetsWith(ctx, b, r.now)
	r.warn(b, describeCoveringNotices(after, bookings.StartAfter(b, r.now))...)
	fmt.Fprintln(r.messages, r.prefix(b)+describeBookedPeriod(b, request.plan, r.now)+cli.DryRunSuffixes[r.dryRun])
	excludedDay := r.period.describeExcludedDay(request.plan, request.requested.Spec.Until.Time)
	if excludedDay != "" && b.Spec.Until.Equal(&request.requested.Spec.Until) {
		fmt.Fprintln(r.messages, "  "+excludedDay)
	}

	r.warn(b, describeKeptPeriod(request.requested, b, r.now)...)
	if unreadable != nil {
		r.warn(b, "the booked pools cannot be shown: "+unreadable.Error())
		return
	}

	before := request.before
	if slices.ContainsFunc(after.Targets, lacksExceptions) { // A forecast omits such a schedule while it is inactive.
		start := bookings.StartAfter(b, r.now)
		before, _ = r.Management.TargetsWithout(ctx, b, start) // The same objects were read above.
		after, _ = r.Management.TargetsWith(ctx, b, start)
	}

	effects, warnings := describeBookingEffects(b, before, after, r.now)
	for _, line := range effects {
		fmt.Fprintln(r.messages, "  "+line)
	}
	r.warn(b, warnings...)
}

// prefix returns the start of a line that names a Booking. It has the namespace if names can be ambiguous.
func (r *bookRun) prefix(b *v1alpha1.Booking) string {
	if r.clusters.AllNamespaces {
		return b.Namespace + ": "
	}
	return ""
}

// subject returns the start of a message that does not name its Booking. It is empty if the run has only one.
func (r *bookRun) subject(b *v1alpha1.Booking) string {
	if r.group == "" {
		return ""
	}
	return r.prefix(b) + "booking/" + b.Name + ": "
}

func (r *bookRun) warn(b *v1alpha1.Booking, warnings ...string) {
	for _, warning := range warnings {
		fmt.Fprintln(r.cmd.ErrOrStderr(), "Warning: "+r.subject(b)+printable.Text(warning))
	}
}

// printableBookings prepares the Bookings for -o.
func (r *bookRun) printableBookings() []*v1alpha1.Booking {
	for _, b := range r.booked {
		b.SetGroupVersionKind(kinds.Booking)
		b.ManagedFields = nil
	}
	return r.booked
}

func (r *bookRun) printNames() (err error) {
	for _, b := range r.printableBookings() {
		err = errors.Join(err, (&printers.NamePrinter{}).PrintObj(b, r.cmd.OutOrStdout()))
	}
	return err
}
