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

package fleet

import (
	"context"
	"fmt"
	"hash/maphash"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

// cacheSyncTimeout limits how long a sample waits for the cache to sync.
const cacheSyncTimeout = 5 * time.Second

var filteredObjects = prometheus.NewDesc("caap5spot_watch_filter_objects",
	"Number of ScheduledMachines, ScheduledPools, SharedSchedules, NodeGates and AetherAddons that --watch-filter has included or excluded.", []string{"state"}, nil)

// snapshot holds the objects of one sample. They are shared with the cache and must not be modified. The slices hold
// only objects that match the watch filter. The maps resolve references, so they hold all objects.
type snapshot struct {
	diagnosis.Fleet
	pools []pool.Pool

	clusters            map[client.ObjectKey]cluster
	scheduledPoolByName map[client.ObjectKey]*v1alpha1.ScheduledPool
	reportsOf           map[*v1alpha1.ScheduledPool]report.Reports
	machineByOwner      map[types.UID]*clusterv1.Machine

	filter string
	// total counts the objects of the kinds that users create, before the filter.
	total int
	// revision changes with the objects that a schedule can depend on.
	revision uint64
	// bookingRevisions changes with the Bookings of each Cluster. They change often, and affect no other Cluster.
	bookingRevisions map[client.ObjectKey]uint64
	// incomplete is true if Machines or Clusters are unavailable, so that machine time cannot be measured.
	incomplete bool
}

// read lists each kind once. An unavailable kind has no objects, which caap5spot_api_state reports.
func (c *Collector) read(ctx context.Context) (*snapshot, error) {
	ctx, cancel := context.WithTimeout(ctx, cacheSyncTimeout)
	defer cancel()
	var (
		scheduled    v1alpha1.ScheduledMachineList
		schedules    v1alpha1.ScheduledPoolList
		shared       v1alpha1.SharedScheduleList
		overrides    v1alpha1.ScheduleOverrideList
		bookingList  v1alpha1.BookingList
		gates        v1alpha1.NodeGateList
		addons       v1alpha1.AetherAddonList
		installed    v1alpha1.AetherInstallationList
		clusterList  clusterv1.ClusterList
		machines     clusterv1.MachineList
		deployments  clusterv1.MachineDeploymentList
		machinePools clusterv1.MachinePoolList
	)
	lists := []client.ObjectList{&scheduled, &schedules, &shared, &overrides, &bookingList, &addons, &installed, &clusterList, &machines, &deployments, &machinePools}
	if feature.Gates.Enabled(feature.NodeGates) {
		lists = append(lists, &gates)
	}

	s := &snapshot{filter: c.WatchFilterValue}
	for _, list := range lists {
		err := c.Reader.List(ctx, list, client.UnsafeDisableDeepCopy)
		if availability.Ignore(err) != nil && !meta.IsNoMatchError(err) {
			return nil, fmt.Errorf("reading a %T from the cache: %w", list, err)
		}
		s.incomplete = s.incomplete || (err != nil && (list == &machines || list == &clusterList))
	}

	s.Now = c.Clock.Now()
	s.total = len(scheduled.Items) + len(schedules.Items) + len(shared.Items) + len(gates.Items) + len(addons.Items)
	s.revision = revisionOf(schedules.Items) + revisionOf(shared.Items) + revisionOf(overrides.Items) + revisionOf(clusterList.Items)
	s.bookingRevisions = revisionsByCluster(bookingList.Items)
	s.clusters = c.probe(clusterList.Items)
	s.machineByOwner = byOwner(machines.Items)
	s.scheduledPoolByName = index.ByKey(schedules.Items)
	s.reportsOf = readReports(schedules.Items)
	sharedByName := index.ByKey(shared.Items)
	s.SharedSchedule = func(key client.ObjectKey) *v1alpha1.SharedSchedule { return sharedByName[key] }
	s.Cluster = func(key client.ObjectKey) *clusterv1.Cluster { return s.clusters[key].object }
	s.Unreachable = sets.New[client.ObjectKey]()
	for key, state := range s.clusters {
		if state.isUnreachable() {
			s.Unreachable.Insert(key)
		}
	}

	s.ScheduledMachines = watched(scheduled.Items, s.filter)
	s.ScheduledPools = watched(schedules.Items, s.filter)
	s.SharedSchedules = watched(shared.Items, s.filter)
	s.Gates = watched(gates.Items, s.filter)
	s.Addons = watched(addons.Items, s.filter)
	s.Installations = watched(installed.Items, s.filter)
	s.Machines = watched(machines.Items, s.filter)
	s.Bookings = s.failedBookings(bookingList.Items)
	s.pools = append(pool.OfItems(watched(deployments.Items, s.filter)), pool.OfItems(watched(machinePools.Items, s.filter))...)
	return s, nil
}

// failedBookings returns the Bookings whose problems no target is sure to report. The Booking of a Cluster that never sleeps has no
// target either, but is Ready.
func (s *snapshot) failedBookings(all []v1alpha1.Booking) (failed []v1alpha1.Booking) {
	for i := range all {
		b := &all[i]
		cluster := s.Cluster(client.ObjectKey{Namespace: b.Namespace, Name: b.Spec.ClusterName})
		isWatched := cluster == nil || index.Ours(cluster, s.filter)
		needsCorrection := diagnosis.HasNoTarget(b) && conditions.IsFalse(b, v1alpha1.ReadyCondition)
		wasMissed := schedule.MissedBooking(b) != nil
		if isWatched && (needsCorrection || wasMissed) {
			failed = append(failed, *b)
		}
	}
	return failed
}

func (s *snapshot) filterMetrics() []prometheus.Metric {
	included := len(s.ScheduledMachines) + len(s.ScheduledPools) + len(s.SharedSchedules) + len(s.Gates) + len(s.Addons)
	return []prometheus.Metric{gauge(filteredObjects, float64(included), "included"), gauge(filteredObjects, float64(s.total-included), "excluded")}
}

func watched[T any, P object.PointerTo[T]](all []T, filter string) (matching []T) {
	if filter == "" {
		return all
	}
	for i := range all {
		if index.Ours(P(&all[i]), filter) {
			matching = append(matching, all[i])
		}
	}
	return matching
}

func byOwner(all []clusterv1.Machine) map[types.UID]*clusterv1.Machine {
	found := map[types.UID]*clusterv1.Machine{}
	for i := range all {
		if owner := metav1.GetControllerOfNoCopy(&all[i]); owner != nil && owner.Kind == machineKind {
			found[owner.UID] = &all[i]
		}
	}
	return found
}

func readReports(all []v1alpha1.ScheduledPool) map[*v1alpha1.ScheduledPool]report.Reports {
	reports := make(map[*v1alpha1.ScheduledPool]report.Reports, len(all))
	for i := range all {
		reports[&all[i]] = report.ReportsOf(&all[i])
	}
	return reports
}

var revisionSeed = maphash.MakeSeed()

// revisionOf returns a hash that ignores the order and the status of the objects.
func revisionOf[T any, P object.PointerTo[T]](all []T) (sum uint64) {
	type version struct {
		uid        types.UID
		generation int64
		paused     bool
	}
	for i := range all {
		o := P(&all[i])
		sum += maphash.Comparable(revisionSeed, version{o.GetUID(), o.GetGeneration(), annotations.HasPaused(o)})
	}
	return sum
}

func revisionsByCluster(all []v1alpha1.Booking) map[client.ObjectKey]uint64 {
	revisions := map[client.ObjectKey]uint64{}
	for i := range all {
		cluster := client.ObjectKey{Namespace: all[i].Namespace, Name: all[i].Spec.ClusterName}
		revisions[cluster] += revisionOf(all[i : i+1])
	}
	return revisions
}
