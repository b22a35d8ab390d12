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

// Package bookings reads and validates the Bookings of a Cluster, for the manager and the kubectl plugin.
package bookings

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// Limit is the largest number of Bookings that apply to one Cluster. Bookings that have ended or match
// nothing do not count.
const Limit = 1000

// IndexName is the name of the cache index whose keys [IndexKeys] returns. Package pool registers it, and uses the
// same name for other kinds.
const IndexName = "5spot.pool"

// IndexKeys returns the keys under which a Booking is found. An ended or terminating Booking has none, so it costs
// readers nothing.
func IndexKeys(b *v1alpha1.Booking) []string {
	switch {
	case !isOpen(b):
		return nil
	case b.Spec.ScheduledMachine != "":
		return []string{b.Spec.ClusterName, machineKey(b.Spec.ClusterName, b.Spec.ScheduledMachine)}
	default:
		return []string{b.Spec.ClusterName}
	}
}

func machineKey(cluster, name string) string { return cluster + "/" + name }

// isOpen reports whether a Booking is not being deleted, and the manager has not reported its end. A Booking that the
// manager has missed stays open, so that its schedules can report that window.
func isOpen(b *v1alpha1.Booking) bool {
	ready := meta.FindStatusCondition(b.Status.Conditions, v1alpha1.ReadyCondition)
	ended := ready != nil && ready.Reason == v1alpha1.BookingEndedReason && b.Status.ObservedGeneration == b.Generation
	wasMissed := schedule.MissedBooking(b) != nil
	return (!ended || wasMissed) && b.DeletionTimestamp.IsZero()
}

// Set holds the Bookings of one Cluster whose end the manager has not reported. They share memory with the reader's
// cache, and must not be modified.
type Set struct {
	// Accepted holds the Bookings that apply.
	Accepted []*v1alpha1.Booking
	// BeyondLimit holds the Bookings that match nothing, and then those that start last among the ones not in use.
	BeyondLimit []*v1alpha1.Booking
	Invalid     []*v1alpha1.Booking
}

// Read returns the Bookings of a Cluster. If the CRD is not installed, there are none.
//
// There are also none if the API server denies the request, so that the plugin works with the Roles of earlier
// releases. The manager's cache reports a missing permission with another error, which Read returns.
func Read(ctx context.Context, c client.Reader, cluster client.ObjectKey) (Set, error) {
	all, err := list(ctx, c, cluster.Namespace, cluster.Name)
	return newSet(all), err
}

func newSet(all []*v1alpha1.Booking) Set {
	slices.SortFunc(all, compareStart)
	if len(all) > Limit {
		slices.SortStableFunc(all, func(a, b *v1alpha1.Booking) int { return cmp.Compare(claimOf(a), claimOf(b)) })
	}

	var set Set
	for _, b := range all {
		switch {
		case len(Validate(b)) > 0:
			set.Invalid = append(set.Invalid, b)
		case len(set.Accepted) < Limit:
			set.Accepted = append(set.Accepted, b)
		default:
			set.BeyondLimit = append(set.BeyondLimit, b)
		}
	}
	return set
}

// claim orders the Bookings of a Cluster that has more than the limit.
type claim int

const (
	// inUse means that the Nodes are usable or starting. The start alone does not protect such a Booking, because a user
	// can move the start of an older one.
	inUse claim = iota
	waiting
	// unmatched Bookings take no place from another one.
	unmatched
)

func claimOf(b *v1alpha1.Booking) claim {
	ready := meta.FindStatusCondition(b.Status.Conditions, v1alpha1.ReadyCondition)
	switch {
	case ready == nil:
		return waiting
	case ready.Reason == v1alpha1.BookingNothingMatchesReason || ready.Reason == v1alpha1.BookingEndedReason:
		return unmatched
	case ready.Status == metav1.ConditionTrue || ready.Reason == v1alpha1.BookingStartingReason:
		return inUse
	default:
		return waiting
	}
}

// compareStart orders Bookings by the time at which they take effect, and then by name.
func compareStart(a, b *v1alpha1.Booking) int {
	return cmp.Or(cmp.Compare(effectiveStart(a), effectiveStart(b)), strings.Compare(a.Name, b.Name))
}

func effectiveStart(b *v1alpha1.Booking) int64 {
	return max(b.Spec.From.Unix(), b.CreationTimestamp.Unix())
}

// StartAfter returns the start of a Booking, or now if it has begun.
func StartAfter(b *v1alpha1.Booking, now time.Time) time.Time {
	return instants.Latest(now, b.Spec.From.Time)
}

// OfMachine returns the accepted Bookings that name a ScheduledMachine and its Cluster.
func OfMachine(ctx context.Context, c client.Reader, sm *v1alpha1.ScheduledMachine) ([]*v1alpha1.Booking, error) {
	// Most ScheduledMachines have no Booking, and need not read those of the whole Cluster.
	named, err := list(ctx, c, sm.Namespace, machineKey(sm.Spec.ClusterName, sm.Name))
	if err != nil || len(named) == 0 {
		return nil, err
	}

	all, err := list(ctx, c, sm.Namespace, sm.Spec.ClusterName)
	if err != nil {
		return nil, err
	}
	if len(all) <= Limit { // The other Bookings take no place from these, so they need no validation.
		return newSet(named).Accepted, nil
	}
	return slices.DeleteFunc(newSet(all).Accepted, func(b *v1alpha1.Booking) bool { return b.Spec.ScheduledMachine != sm.Name }), nil
}

// list returns the Bookings that have an index key. If the reader lacks the index, it lists the whole namespace.
func list(ctx context.Context, c client.Reader, namespace, key string) ([]*v1alpha1.Booking, error) {
	options := []client.ListOption{client.InNamespace(namespace), client.UnsafeDisableDeepCopy}
	if availability.HasIndex(c, &v1alpha1.Booking{}, IndexName) {
		options = append(options, client.MatchingFields{IndexName: key})
	}

	all := &v1alpha1.BookingList{}
	err := c.List(ctx, all, options...)
	if meta.IsNoMatchError(err) || apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("listing Bookings: %w", err)
	}

	var found []*v1alpha1.Booking
	for i := range all.Items {
		b := &all.Items[i]
		if slices.Contains(IndexKeys(b), key) {
			found = append(found, b)
		}
	}
	return found, nil
}
