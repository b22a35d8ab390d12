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
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// stoppedReasons mean that a user keeps the Machines off.
var stoppedReasons = []string{v1alpha1.OverriddenOffReason, v1alpha1.KillSwitchReason, v1alpha1.ReclaimedReason}

// waitForBookings waits until the Nodes of each awaited Booking are usable, and the status shows that. It
// updates each Booking to the state that it has read last.
func (r *bookRun) waitForBookings(ctx context.Context) error {
	deadline := time.Now().Add(r.timeout)
	var waits []*bookingWait
	for _, b := range r.awaited {
		waits = append(waits, &bookingWait{key: client.ObjectKeyFromObject(b), deadline: deadline, progress: "the manager has not reported on the Booking"})
	}

	errs := cli.WaitForEach(ctx, r.progress.Out, deadline, r.Management, waits, func(current live.Reader, w *bookingWait) (string, error) {
		if done, err := w.poll(ctx, current); done || err != nil {
			return "", err
		}
		return fmt.Sprintf("Booking %s: %s", w.key, w.progress), nil
	})
	for i, b := range r.awaited {
		if waits[i].last != nil {
			waits[i].last.DeepCopyInto(b)
		}

		switch {
		case errs[i] == nil:
			fmt.Fprintln(r.messages, r.subject(b)+printable.Text(waits[i].progress))
		case cli.IsTimeout(errs[i]):
			errs[i] = fmt.Errorf("%stimed out after %s waiting until Booking %s is Ready; it remains in effect. Last status: %s", r.prefix(b), r.timeout, b.Name, waits[i].progress)
		default:
			errs[i] = fmt.Errorf("%s%w", r.prefix(b), errs[i])
		}
	}
	if err := errors.Join(errs...); err != nil || len(r.awaited) == 0 {
		return err
	}

	// The Nodes are usable, so a status that stays behind does not fail the command.
	_ = cli.Wait(ctx, r.progress.Out, instants.Earliest(deadline, time.Now().Add(diagnosis.Allowance)), func() ([]string, error) {
		if isCurrent, err := r.hasCurrentStatus(ctx); isCurrent || err != nil {
			return nil, err
		}
		return []string{"the status of the booked schedules"}, nil
	})
	return nil
}

// hasCurrentStatus reports whether the status of the booked objects has caught up with their Bookings, which count the
// Nodes directly.
func (r *bookRun) hasCurrentStatus(ctx context.Context) (bool, error) {
	namespace, _ := r.clusters.Scope(r.Namespace)
	report, err := r.Management.Refresh().Overview(ctx, overview.Options{Namespace: namespace, Includes: r.awaits, Now: time.Now()})
	if err != nil {
		return false, err
	}
	isPending := func(item overview.Item) bool { return item.Reason == diagnosis.PendingReason }
	return !slices.ContainsFunc(report.Items, isPending), nil
}

// awaits reports whether an awaited Booking applies to a row of the status.
func (r *bookRun) awaits(item overview.Item) bool {
	return slices.ContainsFunc(r.awaited, func(b *v1alpha1.Booking) bool {
		return b.Namespace == item.Namespace && selection.Ref{Kind: kinds.Booking, Name: b.Name}.IncludesItem(item)
	})
}

// bookingWait is the wait for one Booking.
type bookingWait struct {
	key      client.ObjectKey
	deadline time.Time
	// progress is the last message.
	progress string
	// last is nil until the Booking has been read.
	last *v1alpha1.Booking
}

// poll reports whether the wait is over. It returns an error if waiting cannot help.
func (w *bookingWait) poll(ctx context.Context, management live.Reader) (bool, error) {
	o, err := management.Get(ctx, kinds.Booking, w.key)
	if cli.IsTemporary(err) {
		w.progress = err.Error()
		return false, nil
	}
	if err != nil {
		return false, err
	}

	b := o.(*v1alpha1.Booking)
	w.last = b
	ready := conditions.Get(b, v1alpha1.ReadyCondition)
	if ready == nil || ready.ObservedGeneration != b.Generation {
		return false, nil
	}

	isNews := w.progress != ready.Message // The message of a stop has its end.
	w.progress = ready.Message

	isStalled := conditions.IsTrue(b, v1alpha1.StalledCondition)
	isStopped := slices.Contains(stoppedReasons, ready.Reason)
	switch {
	case ready.Status == metav1.ConditionTrue:
		return true, nil
	case ready.Reason == v1alpha1.BookingEndedReason || ready.Reason == v1alpha1.PoolScaledByOthersReason || isStalled:
		return false, fmt.Errorf("the Nodes of Booking %s are not usable (%s): %s", b.Name, ready.Reason, ready.Message)
	case isStopped && isNews && w.staysStopped(ctx, management, b):
		return false, fmt.Errorf("the Nodes of Booking %s cannot start before the timeout (%s): %s. "+
			"The Booking remains in effect: ask an administrator to end the stop, or try again after it", b.Name, ready.Reason, strings.TrimSuffix(ready.Message, "."))
	default:
		return false, nil
	}
}

// staysStopped reports whether a target of a Booking is still stopped at the deadline, or at the end of the Booking.
func (w *bookingWait) staysStopped(ctx context.Context, management live.Reader, b *v1alpha1.Booking) bool {
	found, err := management.TargetsWith(ctx, b, time.Now())
	if err != nil { // The end of the stop is unknown, so waiting may help.
		return false
	}
	last := instants.Earliest(w.deadline, b.Spec.Until.Add(-time.Second))
	return slices.ContainsFunc(found.Targets, func(t *targets.Target) bool {
		obstacle := t.ObstacleAt(last)
		return obstacle != nil && slices.Contains(stoppedReasons, obstacle.Reason)
	})
}
