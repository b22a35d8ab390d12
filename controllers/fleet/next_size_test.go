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

package fleet_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetmodel"
)

var nextSizeSeries = regexp.MustCompile(`^caap5spot_object_next_size_timestamp_seconds{cluster_name="dev",direction="(\w+)",kind="\w+",(?:name="(\w+)",)?object_namespace="team",size="(.+)"}$`)

// nextSizes formats each series of the next size as "workers down to 0 at Mon 18:00".
func (o *office) nextSizes() (all []string) {
	for name, value := range o.scrape() {
		m := nextSizeSeries.FindStringSubmatch(name)
		if m != nil {
			at := time.Unix(int64(value), 0).UTC().Format("Mon 15:04")
			all = append(all, strings.TrimSpace(m[2]+" "+m[1]+" to "+m[3]+" at "+at))
		}
	}
	return all
}

// bookUntil books the named ScheduledMachine, or the Cluster's pools if the name is empty, until the given hour on
// Monday.
func (o *office) bookUntil(hour time.Duration, scheduledMachine string) {
	o.Apply(&v1alpha1.Booking{ObjectMeta: fleetmodel.Named("late" + scheduledMachine), Spec: v1alpha1.BookingSpec{
		ClusterName: o.cluster.Name, ScheduledMachine: scheduledMachine,
		From: metav1.NewTime(o.Clock.Now()), Until: metav1.NewTime(fleetmodel.Monday.Add(hour * time.Hour)),
	}})
}

func TestNextSizeFollowsSchedulesBookingsAndOverrides(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*office)
		want   []string
	}{
		"the window is open": {func(*office) {}, []string{"desk down to 0 at Mon 18:00", "workers down to 0 at Mon 18:00"}},
		"the grace period has begun": {
			func(o *office) { o.runUntil("18:05") }, []string{"desk up to 1 at Tue 07:45", "workers up to 3 at Tue 07:45"},
		},
		"Bookings outlast the window": {func(o *office) {
			o.bookUntil(21, "")
			o.bookUntil(22, "desk")
		}, []string{"desk down to 0 at Mon 22:00", "workers down to 0 at Mon 21:00"}},
		"overrides outlast the window": {(*office).startByOverride, []string{"desk down to 0 at Mon 19:00", "workers down to 0 at Mon 19:00"}},
		"the pool has autoscaler bounds at night": {func(o *office) {
			o.workers.Schedule.Spec.Outside = v1alpha1.PoolSize{Min: new(int32(0)), Max: new(int32(2))}
			o.Apply(o.workers.Schedule)
		}, []string{"desk down to 0 at Mon 18:00", "workers down to 0-2 at Mon 18:00"}},
		"the pool has only the variable": {(*office).useVariable, []string{"desk down to 0 at Mon 18:00", "workers down to 0 at Mon 18:00"}},
		"both are paused":                {func(o *office) { o.pause(o.desk.Object, o.workers.Schedule) }, nil},
		"both are disabled": {func(o *office) {
			disabled := fleetmodel.OfficeHours()
			disabled.Enabled = new(false)
			o.setSchedules(disabled)
		}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			o.runUntil("15:00")
			row.change(o)
			o.g.Expect(o.Reconcile()).To(Succeed())
			o.g.Expect(o.nextSizes()).To(ConsistOf(row.want))
		})
	}
}

func TestNextSizeWithoutObjectNamesIsTheEarliestOfEachKind(t *testing.T) {
	o := newOffice(t)
	o.Collector.OmitObjectNames = true
	o.Delete(o.desk.Object)
	early := o.AddPool(o.cluster, "early", 2).Schedule
	early.Spec.Schedule.Windows[0].End = "16:00"
	o.Apply(early)
	o.runUntil("09:00")
	o.g.Expect(o.nextSizes()).To(ConsistOf("down to 0 at Mon 16:00"))
}
