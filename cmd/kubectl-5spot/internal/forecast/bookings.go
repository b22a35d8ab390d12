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

package forecast

import (
	"cmp"
	"maps"
	"slices"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// bookedHour means that only some of the Clusters of a calendar run, because they are booked.
const bookedHour Hour = "booked"

// SeeBookings adds the Bookings of the schedule. err is the error from reading them. Call it after [Preview.SeePools].
// If the calendar stands for several Clusters, it marks the booked hours, but its periods and totals omit them.
func (p *Preview) SeeBookings(all []*v1alpha1.Booking, err error) {
	if err != nil {
		p.Unseen = cmp.Or(p.Unseen, "Bookings: "+err.Error())
		return
	}

	p.Bookings = bookings.Describe(all, p.At.Location())
	switch {
	case len(all) == 0:
	case p.hasSeveralClusters():
		p.markBookedHours(all)
	default:
		p.planInputs.Bookings = all
		plan, _ := schedule.NewPlan(p.planInputs, nil) // The schedule has already been validated.
		p.fillCalendar(plan, len(p.Days))
	}
}

// hasSeveralClusters reports whether the schedule applies to several Clusters, or may do so.
func (p *Preview) hasSeveralClusters() bool {
	if len(p.Pools) == 0 {
		return p.Cluster == ""
	}
	return slices.ContainsFunc(p.Pools, func(c PoolChange) bool { return c.Cluster != p.Pools[0].Cluster })
}

// markBookedHours marks the hours that Bookings add to the calendar, and names the booked Clusters of each day.
func (p *Preview) markBookedHours(all []*v1alpha1.Booking) {
	ofCluster := map[string][]*v1alpha1.Booking{}
	for _, b := range all {
		ofCluster[b.Spec.ClusterName] = append(ofCluster[b.Spec.ClusterName], b)
	}

	clustersOfDay := make([][]string, len(p.Days))
	for _, cluster := range slices.Sorted(maps.Keys(ofCluster)) {
		booked := p.planInputs
		booked.Bookings = ofCluster[cluster]
		plan, _ := schedule.NewPlan(booked, nil) // The schedule has already been validated.
		for i := range p.Days {
			if p.Days[i].markAddedHours(plan) {
				clustersOfDay[i] = append(clustersOfDay[i], cluster)
			}
		}
	}
	for i, clusters := range clustersOfDay {
		if len(clusters) == 0 {
			continue
		}
		day := &p.Days[i]
		if day.Exceptions != "" {
			day.Exceptions += "; "
		}
		day.Exceptions += "booked: " + status.JoinTruncated(clusters)
	}
}

// markAddedHours marks the hours that a plan with Bookings adds to the day, and reports whether it adds any time.
func (d *Day) markAddedHours(booked *schedule.Plan) bool {
	on := activeSpans(booked, d.Start, d.End)
	if totalDuration(on) <= totalDuration(d.On) {
		return false
	}

	regular := classifyHours(d.Start, d.End, d.On)
	for i, hour := range classifyHours(d.Start, d.End, on) {
		if hour != regular[i] {
			d.Hours[i] = bookedHour
		}
	}
	return true
}

func (p *Preview) showsBookedHours() bool {
	return slices.ContainsFunc(p.Days, func(d Day) bool { return slices.Contains(d.Hours[:], bookedHour) })
}

// BookingsTitle returns the heading of the list of Bookings.
func (p *Preview) BookingsTitle() string {
	if len(p.planInputs.Bookings) == 0 {
		return "Bookings of single Clusters, in addition to the calendar"
	}
	return "Bookings"
}
