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
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetmodel"
)

// shares holds the unusable share by the name of an object, or by its kind if the series has no name.
type shares map[string]float64

var unusableSeries = regexp.MustCompile(`^caap5spot_object_unusable_ratio.*"(\w+)",object_namespace`)

func (o *office) unusableShares() shares {
	found := shares{}
	for series, value := range o.scrape() {
		match := unusableSeries.FindStringSubmatch(series)
		if match != nil {
			found[match[1]] = value
		}
	}
	return found
}

func (o *office) cordonAll() {
	o.Cordoned.Insert(o.desk.Running[0].Name)
	for _, m := range o.workers.Running {
		o.Cordoned.Insert(m.Name)
	}
}

// selectNeighbor makes the ScheduledPool also select a new pool in the same Cluster.
func (o *office) selectNeighbor() *fleetmodel.Pool {
	neighbor := o.AddPool(o.cluster, "neighbor", 3)
	o.Delete(neighbor.Schedule)
	o.useSelector()
	return neighbor
}

func TestCollectorExportsTheUnexplainedShareOfUnusableNodes(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*office)
		at     string
		want   shares
	}{
		"only the cordons of a pool count": {(*office).cordonAll, "10:00", shares{"desk": 0, "workers": 1}},
		"a night is not judged":            {(*office).cordonAll, "20:00", shares{}},
		"a pause is not judged":            {func(o *office) { o.pause(o.desk.Object, o.workers.Schedule) }, "20:00", shares{}},
		"a user's scaling is no shortage":  {func(o *office) { o.ScaleByHand(o.workers, 1) }, "10:00", shares{"desk": 0, "workers": 0}},
		"a user's scaling does not explain the remaining Nodes": {func(o *office) {
			o.cordonAll()
			o.ScaleByHand(o.workers, 1)
		}, "10:00", shares{"desk": 0, "workers": 1}},
		"a schedule that is switched off lacks nothing": {func(o *office) {
			o.cordonAll()
			disabled := fleetmodel.OfficeHours()
			disabled.Enabled = new(false)
			o.setSchedules(disabled)
		}, "10:00", shares{"desk": 0, "workers": 0}},
		"a missed deadline explains only its own object": {func(o *office) {
			o.cordonAll()
			o.desk.JoinFails = true
			o.AddPool(o.cluster, "neighbor", 1).JoinFails = true
		}, "10:00", shares{"workers": 1}},
		"a selector explains only the Cluster of its problem": {func(o *office) {
			o.cordonAll()
			o.selectSecondCluster().JoinFails = true
		}, "10:00", shares{"desk": 0, "workers": 1}},
		"a missed deadline explains no other pool of its selector": {func(o *office) {
			o.cordonAll()
			o.selectNeighbor().JoinFails = true
		}, "10:00", shares{"desk": 0, "workers": 1}},
		"a missed deadline explains no failing Node of another pool of its selector": {func(o *office) {
			o.selectNeighbor().JoinFails = true
			o.runUntil("09:50")
			o.NotReady.Insert(o.workers.Running[0].Name, o.workers.Running[1].Name)
		}, "10:00", shares{"desk": 0, "workers": 2.0 / 3}},
		"a failed window explains no other pool of its selector": {func(o *office) {
			neighbor := o.selectNeighbor()
			neighbor.JoinFails = true
			o.runUntil("09:50")
			o.ScaleByHand(neighbor, 0)
			o.cordonAll()
		}, "10:00", shares{"desk": 0, "workers": 1}},
		"a symptom of a failing Node explains nothing": {func(o *office) {
			o.desk.JoinFails = true
			fleetmodel.SetCondition(o.desk.Object, v1alpha1.ReclaimArmedCondition, false, v1alpha1.ReclaimAgentNotReadyReason)
		}, "09:10", shares{"desk": 1, "workers": 0}},
		"without names, the unexplained objects of a kind count together": {func(o *office) {
			o.Collector.OmitObjectNames = true
			o.cordonAll()
			o.AddPool(o.cluster, "healthy", 1)
			o.AddPool(o.cluster, "dead", 5).JoinFails = true
		}, "10:00", shares{"ScheduledMachine": 0, "MachineDeployment": 0.75}},
		"without names, one schedule that is switched off does not judge the night": {func(o *office) {
			o.Collector.OmitObjectNames = true
			o.AddMachine(o.cluster, "off").Object.Spec.KillSwitch = true
		}, "20:00", shares{}},
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			o.runUntil("09:00")
			row.change(o)
			o.runUntil(row.at)
			o.g.Expect(o.unusableShares()).To(Equal(row.want))
		})
	}
}
