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

package overview

import (
	"cmp"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// This file chooses the time zones of the text and the page. As in all commands, a time is in the zone of its schedule.

// zoneOfPool returns the time zone of the first valid schedule of a pool, or nil.
func zoneOfPool(d sizing.Decision) *time.Location {
	for _, s := range d.Schedules() {
		if s.Plan() != nil && s.Problem == "" {
			return s.Plan().Zone()
		}
	}
	return nil
}

// localize chooses the zone of the report, and converts the timestamps in the messages.
func (r *Report) localize() {
	r.zone = sharedZone(r.Items)
	for i := range r.Items {
		item := &r.Items[i]
		item.Message = timezone.ConvertTimestamps(item.Message, r.zoneOf(*item))
		item.Cause = timezone.ConvertTimestamps(item.Cause, r.Zone())
	}
}

// sharedZone returns the time zone that the schedules of all Nodes have in common, or nil.
func sharedZone(items []Item) (shared *time.Location) {
	for _, item := range items {
		switch {
		case item.Nodes == nil || item.zone == nil:
		case shared == nil:
			shared = item.zone
		case shared.String() != item.zone.String():
			return nil
		}
	}
	return shared
}

// Zone returns the time zone of the schedules, or that of At if they have several.
func (r *Report) Zone() *time.Location { return cmp.Or(r.zone, r.At.Location()) }

func (r *Report) zoneOf(i Item) *time.Location { return cmp.Or(i.zone, r.Zone()) }

// when formats a time of an item with the name of its zone, and with its date if the weekday would be ambiguous.
func (r *Report) when(i Item, t time.Time) string {
	t = t.In(r.zoneOf(i))
	if t.Sub(r.At) >= week-24*time.Hour {
		return t.Format("2006-01-02 15:04 MST")
	}
	return t.Format("Mon 15:04 MST")
}
