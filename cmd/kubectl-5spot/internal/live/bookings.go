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

package live

import (
	"context"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// TargetsWithout returns the targets of a Booking as they would be if it did not exist.
func (r Reader) TargetsWithout(ctx context.Context, b *v1alpha1.Booking, now time.Time) (targets.Result, error) {
	return findTargets(ctx, replacedBooking{Reader: r.management, name: b.Name}, b, now)
}

// TargetsWith returns the targets of a Booking as they would be if it were stored. If the Booking would exceed the
// limit of its Cluster, the result is a mismatch.
func (r Reader) TargetsWith(ctx context.Context, b *v1alpha1.Booking, now time.Time) (targets.Result, error) {
	c := replacedBooking{Reader: r.management, name: b.Name, replacement: b}
	set, err := bookings.Read(ctx, c, client.ObjectKey{Namespace: b.Namespace, Name: b.Spec.ClusterName})
	if err != nil {
		return targets.Result{}, wrapReadError("Bookings", err)
	}
	if slices.ContainsFunc(set.BeyondLimit, func(other *v1alpha1.Booking) bool { return other.Name == b.Name }) {
		return targets.Result{Mismatch: &sizing.Obstacle{Reason: v1alpha1.BookingLimitExceededReason, Message: bookings.DescribeLimit(b.Spec.ClusterName)}}, nil
	}
	return findTargets(ctx, c, b, now)
}

func findTargets(ctx context.Context, c client.Reader, b *v1alpha1.Booking, now time.Time) (targets.Result, error) {
	found, err := targets.Find(ctx, &schedules.Evaluator{Reader: pool.Indexed(c), Now: now}, b)
	return found, wrapReadError("the schedules of Cluster "+b.Spec.ClusterName, err)
}

// replacedBooking reads a namespace as if the Booking of one name were replaced or, without a replacement, deleted.
type replacedBooking struct {
	client.Reader
	name        string
	replacement *v1alpha1.Booking
}

// List implements [client.Reader].
func (c replacedBooking) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	err := c.Reader.List(ctx, list, options...)
	all, isBookings := list.(*v1alpha1.BookingList)
	if !isBookings || (err != nil && !apierrors.IsForbidden(err)) {
		return err
	}
	all.Items = slices.DeleteFunc(all.Items, func(b v1alpha1.Booking) bool { return b.Name == c.name })
	if c.replacement != nil {
		all.Items = append(all.Items, *c.replacement)
	}
	return nil
}

// Book creates a Booking, or extends the user's Booking of the same name as [bookings.Repeat] describes. It returns
// the stored object.
func (r Reader) Book(ctx context.Context, desired *v1alpha1.Booking) (*v1alpha1.Booking, error) {
	var stored *v1alpha1.Booking
	err := retry.OnError(retry.DefaultBackoff, status.IsStaleWrite, func() (err error) {
		stored, err = r.createOrUpdateBooking(ctx, desired)
		r = r.Refresh()
		return err
	})
	if err != nil {
		return nil, err
	}
	return stored, nil
}

func (r Reader) createOrUpdateBooking(ctx context.Context, desired *v1alpha1.Booking) (*v1alpha1.Booking, error) {
	existing := &v1alpha1.Booking{}
	if desired.Name != "" {
		if err := r.management.Get(ctx, client.ObjectKeyFromObject(desired), existing); client.IgnoreNotFound(err) != nil {
			return nil, wrapReadError("Booking "+desired.Name, err)
		}
	}
	if existing.Name == "" {
		created := desired.DeepCopy()
		return created, r.wrapWriteError("Booking", desired, r.management.Create(ctx, created))
	}

	updated, err := bookings.Repeat(existing, desired.Spec, time.Now())
	if err != nil {
		return nil, err
	}
	return updated, r.wrapWriteError("Booking", desired, r.management.Update(ctx, updated))
}

// BookingsOf returns the running and upcoming Bookings of a ScheduledMachine, a ScheduledPool or a pool. It returns
// an error if the user may not list Bookings.
func (r Reader) BookingsOf(ctx context.Context, o client.Object, now time.Time) ([]*v1alpha1.Booking, error) {
	list := &v1alpha1.BookingList{}
	err := r.management.List(ctx, list, client.InNamespace(o.GetNamespace()), client.UnsafeDisableDeepCopy)
	if meta.IsNoMatchError(err) {
		return nil, nil
	}
	if err != nil || len(list.Items) == 0 {
		return nil, err
	}

	c := pool.Indexed(r.management)
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		all, err := bookings.OfMachine(ctx, c, o)
		return bookings.Remaining(all, now), err
	case *v1alpha1.ScheduledPool:
		return bookingsOfScheduledPool(ctx, pool.Indexed(afterApply{r.management, Pending{ScheduledPools: []*v1alpha1.ScheduledPool{o}}}), o, now)
	default:
		decision, err := (&schedules.Evaluator{Reader: c, Now: now}).Decide(ctx, pool.Of(o))
		return decision.Bookings(), err
	}
}

func bookingsOfScheduledPool(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool, now time.Time) ([]*v1alpha1.Booking, error) {
	pools, err := schedules.List(ctx, c, sp)
	if err != nil {
		return nil, err
	}

	evaluator := &schedules.Evaluator{Reader: c, Now: now}
	var all []*v1alpha1.Booking
	for _, p := range pools {
		sources, err := evaluator.Sources(ctx, p)
		if err != nil {
			return nil, err
		}
		for _, s := range sources {
			if s.Name == sp.Name {
				all = append(all, s.Bookings()...)
			}
		}
	}
	return bookings.Remaining(all, now), nil
}

// WithBookings returns a Reader that reads the cluster as if the given Bookings had been applied.
func (r Reader) WithBookings(unapplied []*v1alpha1.Booking) Reader {
	if len(unapplied) > 0 {
		r.direct = appliedBookings{Client: r.direct, bookings: unapplied}
	}
	return r.Refresh()
}

// appliedBookings adds Bookings to those of the cluster, and replaces those of the same name.
type appliedBookings struct {
	client.Client
	bookings []*v1alpha1.Booking
}

// List implements [client.Reader] for requests that select only a namespace.
func (c appliedBookings) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	err := c.Client.List(ctx, list, options...)
	all, isBookings := list.(*v1alpha1.BookingList)
	if !isBookings || (err != nil && !meta.IsNoMatchError(err)) {
		return err
	}

	namespace := (&client.ListOptions{}).ApplyOptions(options).Namespace
	for _, b := range c.bookings {
		if namespace != "" && namespace != b.Namespace {
			continue
		}
		all.Items = slices.DeleteFunc(all.Items, func(stored v1alpha1.Booking) bool { return stored.Namespace == b.Namespace && stored.Name == b.Name })
		all.Items = append(all.Items, *b.DeepCopy())
	}
	return nil
}
