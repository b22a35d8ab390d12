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
	"cmp"
	"slices"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// SeeBookings adds the Bookings of the schedule. err is the error from reading them. Call it after [Preview.SeePools].
// The calendar includes the Bookings unless it stands for several Clusters, each of which has its own.
func (p *Preview) SeeBookings(all []*v1alpha1.Booking, err error) {
	if err != nil {
		p.Unseen = cmp.Or(p.Unseen, "Bookings: "+err.Error())
		return
	}
	p.Bookings = bookings.Describe(all, p.At.Location())
	hasSeveralClusters := slices.ContainsFunc(p.Pools, func(c PoolChange) bool { return c.Cluster != p.Pools[0].Cluster })
	if len(all) == 0 || hasSeveralClusters {
		return
	}
	p.planInputs.Bookings = all
	plan, _ := schedule.NewPlan(p.planInputs, nil) // The schedule has already been validated.
	p.fillCalendar(plan, len(p.Days))
}

// BookingsTitle returns the heading of the list of Bookings.
func (p *Preview) BookingsTitle() string {
	if len(p.planInputs.Bookings) == 0 {
		return "Bookings of single Clusters, in addition to the calendar"
	}
	return "Bookings"
}
