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

// Package overview builds the output of `kubectl 5spot status`. It takes health from package diagnosis, and
// computes sizes and times with the same functions as the manager.
package overview

import (
	"cmp"
	"math"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/money"
)

// Report describes the fleet at one time. The times in its fields are in the zone of At.
type Report struct {
	At time.Time `json:"at"`
	// Healthy is false if no manager is running, a kind could not be listed, or an item has the health Problem or Unknown.
	// The command status also clears it if the selection, or one of its names, matches nothing.
	Healthy bool `json:"healthy"`
	// Manager explains why no manager seems to be running. It is usually empty.
	Manager string `json:"manager,omitempty"`
	// Forbidden names the kinds that the user may not list.
	Forbidden []string `json:"forbidden,omitempty"`
	Totals    Totals   `json:"totals"`
	// Items is grouped by Cluster. The least healthy Clusters, and their least healthy items, come first.
	Items []Item `json:"items"`
	// UnscheduledPools holds the pools that have no schedule, largest first. They do not affect Healthy.
	UnscheduledPools []UnscheduledPool `json:"unscheduledPools,omitempty"`
	// ControlPlanes holds the selected pools that cannot have a schedule. The message of each says why.
	ControlPlanes []Item `json:"-"`
	// Money is nil unless the user gave a price.
	Money *Money `json:"money,omitempty"`

	// zone is the time zone that all schedules share, or nil.
	zone *time.Location
}

// Money is the cost of the machine-hours in the next seven days.
type Money struct {
	Price money.Price  `json:"price"`
	Spent money.Amount `json:"spent"`
	Saved money.Amount `json:"saved"`
	// Unscheduled is the cost of the pools without a schedule, which Spent excludes.
	Unscheduled money.Amount `json:"unscheduled"`
}

// SetPrice adds money to the report, unless the price is zero.
func (r *Report) SetPrice(price money.Price) {
	if price == 0 {
		return
	}
	t := r.Totals
	r.Money = &Money{Price: price, Spent: price.Of(t.MachineHours), Saved: price.Of(t.SavedMachineHours), Unscheduled: price.Of(t.unscheduledHours())}
}

// IsEmpty reports whether the report has no item, and no kind that could not be listed.
func (r *Report) IsEmpty() bool { return len(r.Items)+len(r.Forbidden) == 0 }

// Worst returns the first of the least healthy selected items. It returns false if no item is selected.
func (r *Report) Worst(selects func(Item) bool) (worst Item, found bool) {
	for _, item := range r.Items {
		if selects(item) && (!found || item.Health > worst.Health) {
			worst = item
			found = true
		}
	}
	return worst, found
}

// Totals sums the ScheduledMachines and pools.
type Totals struct {
	WantedNodes int32 `json:"wantedNodes"`
	// ReadyNodes counts only wanted Nodes, so that the surplus of one pool does not hide the shortfall of another.
	ReadyNodes int32 `json:"readyNodes"`
	// MachineHours is the plan for the next seven days, at the autoscaler minimum and without grace periods.
	// SavedMachineHours is the time that it stays below the baseline. Items with the health Problem
	// or Unknown save nothing.
	MachineHours      float64 `json:"machineHours"`
	SavedMachineHours float64 `json:"savedMachineHours"`
	// UnscheduledPools and UnscheduledMachines count the pools without a schedule, which are in none of the other totals.
	UnscheduledPools    int32 `json:"unscheduledPools"`
	UnscheduledMachines int32 `json:"unscheduledMachines"`
}

// Item is one object in one Cluster. Cluster is empty for an object that belongs to none, such as a SharedSchedule.
type Item struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster,omitempty"`
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	health.Finding
	// Cause describes the Cluster or SharedSchedule whose fault explains the finding, if there is one.
	Cause string `json:"cause,omitempty"`
	// Note explains a state that is no fault, but that a user may not expect.
	Note string `json:"note,omitempty"`
	// Nodes is nil for kinds that do not create Machines.
	Nodes      *Nodes  `json:"nodes,omitempty"`
	NextChange *Change `json:"nextChange,omitempty"`
	// Schedules names the ScheduledPools of a pool, or the SharedSchedule of a ScheduledMachine, as TYPE/NAME.
	Schedules []string                        `json:"schedules,omitempty"`
	Overrides []v1alpha1.ScheduleOverrideSpec `json:"overrides,omitempty"`
	Bookings  []Booking                       `json:"bookings,omitempty"`
	// Pauses holds the pauses that `kubectl 5spot pause` has set on the object or on its ScheduledPools.
	Pauses []pause.Record `json:"pauses,omitempty"`

	// zone is the time zone of the schedule, or nil if there is none.
	zone *time.Location
	// week holds the current size and each later one. It is empty if the schedule could not be read.
	week []step
	// limit is the largest size that the schedules of a pool allow now, or nil.
	limit *int32
	// providerReports is true if the status quotes the infrastructure provider.
	providerReports bool
	// hasPoolItems is true for a ScheduledPool whose pools have their own items.
	hasPoolItems bool
	// onlyIfStale is true for a Booking that is shown only if its status is out of date.
	onlyIfStale bool
}

// Nodes compares the scheduled Nodes with the Ready ones. Max exceeds Wanted if the autoscaler may add Nodes.
type Nodes struct {
	Wanted int32 `json:"wanted"`
	Max    int32 `json:"max"`
	Ready  int32 `json:"ready"`
	// Baseline is the number of hosts that would run without a schedule.
	Baseline int32 `json:"baseline"`
}

// Change is a coming change of size.
type Change struct {
	At time.Time `json:"at"`
	// To is a size such as "3" or "2-20". For a SharedSchedule, it is "on" or "off".
	To string `json:"to"`
	// Edit is true if the cause is an edit that waits for the settling time.
	Edit bool `json:"edit,omitempty"`
}

// step is a size that lasts until the next step.
type step struct {
	from     time.Time
	min, max int32
	// saved is the number of hosts that the schedule keeps off.
	saved int32
}

const week = 7 * 24 * time.Hour

// addStep records the size from a time on, and the first change.
func (i *Item) addStep(s step, edit bool) {
	if n := len(i.week); n > 0 {
		if last := i.week[n-1]; last.min == s.min && last.max == s.max {
			return
		}
		now := i.week[0].from
		if i.NextChange == nil {
			i.NextChange = &Change{At: s.from.In(now.Location()), To: sizing.Range(s.min, s.max).String(), Edit: edit}
		}
		if s.from.Sub(now) >= week {
			return
		}
	}
	i.week = append(i.week, s)
}

func (i *Item) addOverride(now time.Time, candidates ...*v1alpha1.ScheduleOverride) {
	first := slices.IndexFunc(candidates, func(o *v1alpha1.ScheduleOverride) bool {
		return schedule.ActiveOverride(now, o) != nil
	})
	if first < 0 {
		return
	}
	spec := candidates[first].Spec
	if spec.Until.Time = spec.Until.In(now.Location()); !slices.Contains(i.Overrides, spec) {
		i.Overrides = append(i.Overrides, spec)
	}
}

func (i Item) clusterKey() client.ObjectKey {
	return client.ObjectKey{Namespace: i.Namespace, Name: i.Cluster}
}

// summarize sorts the items and computes the totals.
func (r *Report) summarize() {
	worst := map[client.ObjectKey]health.Health{}
	r.Healthy = len(r.Forbidden) == 0
	for _, item := range r.Items {
		if item.NeedsAttention() {
			worst[item.clusterKey()] = max(worst[item.clusterKey()], item.Health)
		}
		r.Healthy = r.Healthy && item.Health < health.Unknown
		r.Totals.add(item, r.At.Add(week))
	}

	r.Totals.MachineHours = math.Round(r.Totals.MachineHours)
	r.Totals.SavedMachineHours = math.Round(r.Totals.SavedMachineHours)
	slices.SortFunc(r.Items, func(a, b Item) int {
		const last = "~" // Sorts after every name.
		return cmp.Or(cmp.Compare(worst[b.clusterKey()], worst[a.clusterKey()]), cmp.Compare(a.Namespace, b.Namespace),
			cmp.Compare(cmp.Or(a.Cluster, last), cmp.Or(b.Cluster, last)), cmp.Compare(b.Health, a.Health), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	})
}

func (t *Totals) add(item Item, end time.Time) {
	if n := item.Nodes; n != nil {
		t.WantedNodes += n.Wanted
		t.ReadyNodes += min(n.Ready, n.Wanted)
	}
	for _, s := range slices.Backward(item.week) {
		hours := end.Sub(s.from).Hours()
		t.MachineHours += float64(s.min) * hours
		if item.Health < health.Unknown {
			t.SavedMachineHours += float64(s.saved) * hours
		}
		end = s.from
	}
}
