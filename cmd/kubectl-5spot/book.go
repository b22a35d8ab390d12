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
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/cli-runtime/pkg/printers"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// bookOptions holds the flags of the book command.
type bookOptions struct {
	period                 bookingPeriod
	name, reason, schedule string
	dryRun                 string
	wait                   bool
	timeout                time.Duration
	output                 *outputFlag
}

func (p plugin) bookCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "book CLUSTER [--from TIME] (--until TIME | --for DURATION)",
		Short: "Keep the scheduled pools of one Cluster running for a period, now or later",
		Long: "Keep the scheduled pools of one Cluster running for a period of at most 31 days, by creating a Booking.\n" +
			"Bookings only add hours: if several users book a Cluster, it runs until the last Booking ends. Other Clusters\n" +
			"with the same schedule are not affected.\n\n" +
			"To stay longer, repeat the command with the same --name. That never moves or shortens a running Booking.\n" +
			"Times are in the time zone of the booked schedule, or in UTC if you may not read it.\n" +
			"To cancel, run `kubectl delete booking NAME`.",
		Example: `  # Use the Cluster for three hours, and wait until its Nodes are Ready
  kubectl 5spot book dev-1 --for 3h --wait

  # Book next Saturday
  kubectl 5spot book dev-1 --from 'saturday 09:00' --until 17:00 --reason "load test"

  # Book only one ScheduledPool. Repeating the command extends the Booking
  kubectl 5spot book dev-1 --schedule sp/gpu --for 2h --name training`,
		ValidArgsFunction: p.completeCluster,
	}
	o := &bookOptions{output: addOutputFlag(cmd, "name")}
	flags := cmd.Flags()
	flags.StringVar(&o.period.from, "from", "", "Start of the Booking, such as 18:00, 'saturday 09:00' or 2027-01-09T08:00. By default, it applies at once")
	flags.StringVar(&o.period.until, "until", "", "End of the Booking, in the same formats. A time of day or a weekday means its first occurrence after the start")
	flags.Func("for", "Length of the Booking as a `duration`, such as 2h, 1h30m or 2d", func(text string) (err error) {
		o.period.duration, err = parseOverrideDuration(text)
		return err
	})
	flags.StringVar(&o.schedule, "schedule", "", "Book only this schedule of the Cluster: sp/NAME for a ScheduledPool, or sm/NAME for a ScheduledMachine")
	flags.StringVar(&o.name, "name", "", "Name of the Booking. If you have a Booking of this name, it is extended. By default, a name is generated")
	flags.StringVar(&o.reason, "reason", "", "Reason to show to other users")
	flags.BoolVar(&o.wait, "wait", false, "Wait until the booked Nodes are usable")
	flags.DurationVar(&o.timeout, "timeout", 30*time.Minute, "Time after which --wait fails")
	addDryRunFlag(cmd, &o.dryRun)

	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		b, err := o.newBooking(args)
		if err != nil {
			return err
		}
		management, namespace, err := p.managementReader()
		if err != nil {
			return err
		}
		b.Namespace = namespace
		return o.run(cmd, management, b)
	}
	return cmd
}

// newBooking checks the arguments and flags, and returns a Booking without its times and user.
func (o *bookOptions) newBooking(args []string) (*v1alpha1.Booking, error) {
	if len(args) != 1 {
		return nil, errors.New("specify one Cluster: list them with `kubectl get clusters`")
	}
	clusters, err := parseObjectRefs(args, clusterKind)
	switch {
	case err != nil:
		return nil, fmt.Errorf("%q is not the name of a Cluster. To book one schedule, use CLUSTER --schedule sp/NAME or sm/NAME", args[0])
	case o.name != "" && len(validation.IsDNS1123Subdomain(o.name)) > 0:
		return nil, fmt.Errorf("invalid --name %q: use at most 253 lower-case letters, digits, '-' or '.', such as ci-1234", o.name)
	}
	if err := cmp.Or(o.period.check(), checkDryRunAndTimeout(o.dryRun, o.timeout)); err != nil {
		return nil, err
	}

	cluster := clusters[0].name
	b := &v1alpha1.Booking{ObjectMeta: metav1.ObjectMeta{Name: o.name}, Spec: v1alpha1.BookingSpec{ClusterName: cluster, Reason: o.reason}}
	if o.name == "" {
		b.GenerateName = cluster + "-"
	}
	if o.schedule == "" {
		return b, nil
	}
	refs, err := parseObjectRefs([]string{o.schedule}, scheduledPoolKind, scheduledMachineKind)
	switch {
	case err != nil || refs[0].kind.Empty():
		return nil, fmt.Errorf("invalid --schedule %q: use sp/NAME for a ScheduledPool, or sm/NAME for a ScheduledMachine", o.schedule)
	case refs[0].kind == scheduledPoolKind:
		b.Spec.ScheduledPool = refs[0].name
	default:
		b.Spec.ScheduledMachine = refs[0].name
	}
	return b, nil
}

func (o *bookOptions) run(cmd *cobra.Command, management live.Reader, requested *v1alpha1.Booking) error {
	ctx := cmd.Context()
	now := time.Now().Truncate(time.Second) // Bookings store whole seconds.
	user, err := management.UserName(ctx)
	if err != nil {
		return err
	}
	requested.Spec.By = user
	existing, err := readBooking(ctx, management, requested)
	if err != nil {
		return err
	}
	// The times depend on the time zone of the booked schedule, which can be that of the existing Booking.
	b, err := applyRequest(existing, requested, now)
	if err != nil {
		return err
	}
	snapshot := management.Snapshot(false)
	before, unreadable := snapshot.TargetsWithout(ctx, b, now)
	if unreadable != nil && !apierrors.IsForbidden(unreadable) {
		return unreadable
	}
	if before.Mismatch != nil {
		return errors.New(before.Mismatch.Message)
	}

	plan := planForTimes(before)
	period := o.period
	if existing != nil && existing.Spec.Until.After(now) {
		period.extended = existing
	}
	from, until, err := period.resolve(plan, now)
	if err != nil {
		return err
	}
	requested.Spec.From = metav1.NewTime(from)
	requested.Spec.Until = metav1.NewTime(until)
	b, err = applyRequest(existing, requested, now)
	if err != nil {
		return err
	}
	if o.wait && b.Spec.From.After(now.Add(o.timeout)) {
		return fmt.Errorf("--wait would time out before the Booking starts %s: omit --wait, or increase --timeout", plan.When(b.Spec.From.Time))
	}
	switch o.dryRun {
	case dryRunServer:
		b, err = management.DryRun().Book(ctx, requested)
	case dryRunNone:
		b, err = management.Book(ctx, requested)
	}
	if err != nil {
		return err
	}

	messages := cmd.OutOrStdout()
	if o.output.format != "" {
		messages = cmd.ErrOrStderr()
	}
	fmt.Fprintln(messages, describeBookedPeriod(b, plan, now)+dryRunSuffixes[o.dryRun])
	for _, warning := range describeKeptPeriod(requested, b, now) {
		fmt.Fprintln(cmd.ErrOrStderr(), "Warning: "+warning)
	}
	after, err := snapshot.TargetsWith(ctx, b, now)
	if err != nil {
		fmt.Fprintf(cmd.ErrOrStderr(), "Warning: the booked pools cannot be shown: %s\n", withoutControlCharacters(err.Error()))
	} else {
		printBookingEffects(messages, cmd.ErrOrStderr(), b, before, after, now)
	}
	if err := o.print(cmd.OutOrStdout(), b); err != nil {
		return err
	}
	if !o.wait || o.dryRun != dryRunNone {
		return nil
	}
	return waitForBooking(ctx, messages, management, b, o.timeout)
}

// readBooking returns the stored Booking that has the requested name, or nil.
func readBooking(ctx context.Context, management live.Reader, requested *v1alpha1.Booking) (*v1alpha1.Booking, error) {
	if requested.Name == "" {
		return nil, nil
	}
	o, err := management.Get(ctx, bookingKind, client.ObjectKeyFromObject(requested))
	switch {
	case isNotFound(err):
		return nil, nil
	case err != nil:
		return nil, err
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

// print writes the Booking in the format of -o.
func (o *bookOptions) print(w io.Writer, b *v1alpha1.Booking) error {
	b.SetGroupVersionKind(bookingKind)
	b.ManagedFields = nil
	switch {
	case o.output.format == "name":
		return (&printers.NamePrinter{}).PrintObj(b, w)
	case o.output.structured():
		return o.output.print(w, b)
	default:
		return nil
	}
}

// waitForBooking waits until a Booking is Ready. It fails early if the Booking has ended or is stalled.
func waitForBooking(ctx context.Context, w io.Writer, management live.Reader, b *v1alpha1.Booking, timeout time.Duration) error {
	progress := "the manager has not reported on the Booking"
	err := wait.PollUntilContextTimeout(ctx, time.Second, timeout, true, func(context.Context) (bool, error) {
		o, err := management.Get(ctx, bookingKind, client.ObjectKeyFromObject(b))
		if isUnreachable(err) {
			progress = err.Error()
			return false, nil
		}
		if err != nil {
			return false, err
		}
		current := o.(*v1alpha1.Booking)
		ready := conditions.Get(current, v1alpha1.ReadyCondition)
		if ready == nil || ready.ObservedGeneration != current.Generation {
			return false, nil
		}
		progress = ready.Message
		if ready.Reason == v1alpha1.BookingEndedReason || conditions.IsTrue(current, v1alpha1.StalledCondition) {
			return false, fmt.Errorf("the Nodes of Booking %s are not usable (%s): %s", b.Name, ready.Reason, ready.Message)
		}
		return ready.Status == metav1.ConditionTrue, nil
	})
	if wait.Interrupted(err) {
		return fmt.Errorf("timed out after %s waiting until Booking %s is Ready; it remains in effect. Last status: %s", timeout, b.Name, progress)
	}
	if err == nil {
		fmt.Fprintln(w, withoutControlCharacters(progress))
	}
	return err
}
