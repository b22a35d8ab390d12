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

package leftbehind

import (
	"sync"
	"time"

	"k8s.io/utils/lru"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
)

// StopTime is how long the Node of a deleted host can appear to be running. Kubernetes notices after 50 seconds by default.
const StopTime = 2 * time.Minute

// MachineDeletions remembers when deleted Machines last existed, which no object records. After a restart, their Nodes are
// therefore reported instead of deleted. It is safe for concurrent use, and the zero value is ready to use.
type MachineDeletions struct {
	create   sync.Once
	lastSeen *lru.Cache
}

func (d *MachineDeletions) times() *lru.Cache {
	d.create.Do(func() { d.lastSeen = lru.New(maxHosts) })
	return d.lastSeen
}

// Record stores that a terminating Machine still existed at the given real time.
func (d *MachineDeletions) Record(cluster client.ObjectKey, machine string, at time.Time) {
	d.times().Add(nameInCluster{cluster, machine}, at)
}

// Watch returns a predicate that accepts all events of Machines, and records those of terminating Machines.
func (d *MachineDeletions) Watch() predicate.Predicate {
	record := func(o client.Object) bool {
		machine := o.(*clusterv1.Machine)
		if !machine.DeletionTimestamp.IsZero() {
			d.Record(capi.ClusterKey(machine), machine.Name, time.Now())
		}
		return true
	}

	events := predicate.NewPredicateFuncs(record)
	// A deletion that the watch has missed can be much older than its event.
	events.DeleteFunc = func(e event.DeleteEvent) bool { return e.DeleteStateUnknown || record(e.Object) }
	return events
}

// EndOf returns the zero time if the deletion of a Machine was not seen. d may be nil.
func (d *MachineDeletions) EndOf(cluster client.ObjectKey, machine string) time.Time {
	if d == nil {
		return time.Time{}
	}
	value, _ := d.times().Get(nameInCluster{cluster, machine})
	end, _ := value.(time.Time)
	return end
}
