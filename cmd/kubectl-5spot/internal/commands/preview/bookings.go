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

package preview

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// fileBookingsOfCluster returns the Bookings from files that name a Cluster.
func (r *previewRun) fileBookingsOfCluster(namespace, cluster string) []*v1alpha1.Booking {
	return r.fileBookings(namespace, func(spec v1alpha1.BookingSpec) bool { return spec.ClusterName == cluster })
}

// fileBookingsOfMachine returns the Bookings from files that name a ScheduledMachine, and end after a time.
func (r *previewRun) fileBookingsOfMachine(sm *v1alpha1.ScheduledMachine, from time.Time) []*v1alpha1.Booking {
	return bookings.Remaining(r.fileBookings(sm.Namespace, func(spec v1alpha1.BookingSpec) bool {
		return spec.ClusterName == sm.Spec.ClusterName && spec.ScheduledMachine == sm.Name
	}), from)
}

// fileBookingsOfPool returns the Bookings from files that are windows of a ScheduledPool, and end after a time. If the
// ScheduledPool selects its Clusters by label, it assumes that each booked Cluster matches.
func (r *previewRun) fileBookingsOfPool(objects inputs.PoolObjects, from time.Time) []*v1alpha1.Booking {
	sp := objects.ScheduledPool
	plan, errs := objects.Plan()
	source := (&schedules.Evaluator{Now: from}).Add(objects, plan, errs)
	return bookings.Remaining(r.fileBookings(sp.Namespace, func(spec v1alpha1.BookingSpec) bool {
		hasCluster := sp.Spec.ClusterName == "" || sp.Spec.ClusterName == spec.ClusterName
		return hasCluster && source.IsBookedBy(spec)
	}), from)
}

func (r *previewRun) fileBookings(namespace string, matches func(v1alpha1.BookingSpec) bool) []*v1alpha1.Booking {
	return slices.DeleteFunc(slices.Clone(r.bookings), func(b *v1alpha1.Booking) bool { return b.Namespace != namespace || !matches(b.Spec) })
}

// readBookings returns the Bookings of a schedule, as if those from files had been applied. If they cannot be read, it
// notes that in the result and returns the fallback.
func (r *previewRun) readBookings(ctx context.Context, result *forecast.Preview, o client.Object, fallback []*v1alpha1.Booking) []*v1alpha1.Booking {
	all, err := r.management.BookingsOf(ctx, o, r.started)
	if err != nil {
		result.SeeBookings(nil, err)
		return fallback
	}
	return all
}

func (r *previewRun) showBookings(result *forecast.Preview, all []*v1alpha1.Booking) {
	result.SeeBookings(all, nil)
	r.shownBookings = append(r.shownBookings, all...)
}

// warnAboutUnusedBookings names each Booking from files that no result includes.
func (r *previewRun) warnAboutUnusedBookings(w io.Writer, source string) {
	for _, b := range r.bookings {
		isShown := slices.ContainsFunc(r.shownBookings, func(shown *v1alpha1.Booking) bool { return shown.Namespace == b.Namespace && shown.Name == b.Name })
		if !isShown {
			fmt.Fprintf(w, "Warning: Booking %s in %s adds no hours to the previewed schedules: check its namespace, Cluster, schedule and end\n", b.Name, source)
		}
	}
}
