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
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// UnscheduledPool is a pool of workers that has no schedule.
type UnscheduledPool struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	// Machines is the pool's spec.replicas.
	Machines int32 `json:"machines"`
}

// Item returns the fields by which arguments and options select the pool.
func (p UnscheduledPool) Item() Item {
	return Item{Namespace: p.Namespace, Cluster: p.Cluster, Kind: p.Kind, Name: p.Name}
}

// addUnscheduledPool adds a pool that no schedule matches, unless it is being deleted. It also gets an item if the
// manager reports that its taints fail, that a Node is held too long, or that it ignores the schedule variable.
func (b *builder) addUnscheduledPool(p pool.Pool) {
	cluster := b.clusters[p.ClusterKey()]
	losesCluster := cluster != nil && !cluster.DeletionTimestamp.IsZero()
	if losesCluster || !p.GetDeletionTimestamp().IsZero() {
		return
	}

	item := newItem(p.Kind(), p, p.ClusterName())
	_, hasVerdict := p.Verdict()
	if hasVerdict {
		b.unscheduled = append(b.unscheduled, p)
		b.add(item, p.GetLabels())
	}
	if p.IsControlPlane() {
		item.Message = pool.DescribeControlPlanes(p)
		if b.selects(item, p.GetLabels()) {
			b.report.ControlPlanes = append(b.report.ControlPlanes, item)
		}
		return
	}

	found := UnscheduledPool{Namespace: p.GetNamespace(), Cluster: p.ClusterName(), Kind: p.Kind(), Name: p.GetName(), Machines: p.Replicas()}
	if b.selects(found.Item(), labels.Set(p.GetLabels())) {
		b.report.UnscheduledPools = append(b.report.UnscheduledPools, found)
	}
}

// summarizeUnscheduled sorts the pools without a schedule, largest first, and adds them to the totals.
func (r *Report) summarizeUnscheduled() {
	slices.SortFunc(r.UnscheduledPools, func(a, b UnscheduledPool) int {
		return cmp.Or(cmp.Compare(b.Machines, a.Machines), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster),
			cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	})
	for _, p := range r.UnscheduledPools {
		r.Totals.UnscheduledPools++
		r.Totals.UnscheduledMachines += p.Machines
	}
}

// unscheduledHours returns the machine-hours of the pools without a schedule in the coming week.
func (t Totals) unscheduledHours() float64 { return float64(t.UnscheduledMachines) * week.Hours() }

// describeUnscheduled returns a line such as "3 pools with 5 Machines have no schedule: 840 machine-hours in 7 days."
func (r *Report) describeUnscheduled() string {
	t := r.Totals
	machines := status.Count(t.UnscheduledMachines, "Machine")

	subject := fmt.Sprintf("%d pools with %s have", t.UnscheduledPools, machines)
	if t.UnscheduledPools == 1 {
		subject = "1 pool with " + machines + " has"
	}

	var cost string
	if r.Money != nil {
		cost = ", which cost " + r.Money.Unscheduled.String()
	}
	return fmt.Sprintf("%s no schedule: %.0f machine-hours in 7 days%s.", subject, t.unscheduledHours(), cost)
}
