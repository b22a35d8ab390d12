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
	"context"
	"reflect"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

// Options selects a part of the fleet.
type Options struct {
	// Namespace and Cluster are empty to select all.
	Namespace, Cluster string
	// Selector applies to the labels of an object, merged with those of its Cluster and its ScheduledPool.
	Selector labels.Selector
	// Includes selects items by their names and schedules. If it is nil, it selects all.
	Includes func(Item) bool
	// CheckManager asks the caller of [Read] to call [Report.CheckManager] too.
	CheckManager bool
	Now          time.Time
}

// builder holds the objects from which a report is built. They must not be modified.
type builder struct {
	Options
	reader client.Reader
	report Report
	hosts  []*diagnosis.Hosts
	// unscheduled holds the pools that have a verdict but no schedule.
	unscheduled []pool.Pool
	unreachable sets.Set[client.ObjectKey]
	// bookingsHidden is true if the user may not list Bookings.
	bookingsHidden bool

	machines       v1alpha1.ScheduledMachineList
	scheduledPools v1alpha1.ScheduledPoolList
	shared         v1alpha1.SharedScheduleList
	bookings       v1alpha1.BookingList
	gates          v1alpha1.NodeGateList
	addons         v1alpha1.AetherAddonList
	installations  v1alpha1.AetherInstallationList
	deployments    clusterv1.MachineDeploymentList
	machinePools   clusterv1.MachinePoolList
	clusters       map[client.ObjectKey]*clusterv1.Cluster
}

// Read builds the report. It reads related objects one at a time, so c should answer from the lists that it has returned.
func Read(ctx context.Context, c client.Reader, options Options) (*Report, error) {
	b := &builder{Options: options, reader: c, report: Report{At: options.Now, Items: []Item{}}, unreachable: sets.New[client.ObjectKey]()}
	if err := b.list(ctx); err != nil {
		return nil, err
	}

	for i := range b.machines.Items {
		b.addMachine(ctx, &b.machines.Items[i])
	}

	b.addPools(ctx)
	for i := range b.shared.Items {
		b.addSharedSchedule(ctx, &b.shared.Items[i])
	}

	for i := range b.bookings.Items {
		b.addBooking(&b.bookings.Items[i])
	}

	for i := range b.gates.Items {
		b.addGate(&b.gates.Items[i])
	}

	for _, o := range b.addons.Items {
		b.add(newItem("AetherAddon", &o, ""), o.Labels)
	}

	for _, o := range b.installations.Items {
		b.add(newItem("AetherInstallation", &o, o.Name), o.Labels)
	}

	b.diagnose(ctx)
	b.report.localize()
	b.report.summarize()
	b.report.summarizeUnscheduled()
	return &b.report, nil
}

// list reads all kinds in parallel. Except for ScheduledMachines and Clusters, a kind without a CRD counts as empty.
func (b *builder) list(ctx context.Context) error {
	clusters := &clusterv1.ClusterList{}
	lists := []client.ObjectList{
		&b.machines, clusters, &b.scheduledPools, &b.deployments, &b.machinePools, &b.shared, &v1alpha1.ScheduleOverrideList{}, &b.bookings,
		&b.gates, &b.addons, &b.installations,
	}

	errs := make([]error, len(lists))
	parallel.Each(slices.All(lists), len(lists), func(i int, list client.ObjectList) {
		errs[i] = b.reader.List(ctx, list, client.InNamespace(b.Namespace), client.UnsafeDisableDeepCopy)
	})
	for i, err := range errs {
		switch {
		case apierrors.IsForbidden(err) && lists[i] == &b.bookings:
			b.bookingsHidden = true
		case apierrors.IsForbidden(err):
			b.report.Forbidden = append(b.report.Forbidden, strings.TrimSuffix(reflect.TypeOf(lists[i]).Elem().Name(), "List"))
		case meta.IsNoMatchError(err) && lists[i] != &b.machines && lists[i] != clusters:
		case err != nil:
			return err
		}
	}

	b.clusters = index.ByKey(clusters.Items)
	for key, cluster := range b.clusters {
		if capi.IsUnreachable(cluster) {
			b.unreachable.Insert(key)
		}
	}
	return nil
}

func newItem(kind string, o client.Object, cluster string) Item {
	item := Item{Namespace: o.GetNamespace(), Cluster: cluster, Kind: kind, Name: o.GetName()}
	item.addPause(o)
	return item
}

// add adds an item if the options select it with one of the sets of labels.
func (b *builder) add(item Item, labelSets ...labels.Set) {
	if b.selects(item, labelSets...) {
		b.report.Items = append(b.report.Items, item)
	}
}

func (b *builder) selects(item Item, labelSets ...labels.Set) bool {
	if b.Includes != nil && !b.Includes(item) {
		return false
	}

	var inherited labels.Set
	if cluster := b.clusters[item.clusterKey()]; cluster != nil {
		inherited = cluster.Labels
	}

	matches := func(set labels.Set) bool {
		return b.Selector == nil || b.Selector.Matches(labels.Merge(inherited, set))
	}
	return (b.Cluster == "" || b.Cluster == item.Cluster) && slices.ContainsFunc(labelSets, matches)
}

// addGate adds one item for each Cluster of a NodeGate, or a single one if it has none.
func (b *builder) addGate(g *v1alpha1.NodeGate) {
	clusters := sets.New[string]()
	for key, cluster := range b.clusters {
		if gate.AffectsCluster(g, cluster) {
			clusters.Insert(key.Name)
		}
	}

	for _, p := range g.Status.Problems {
		clusters.Insert(p.Cluster)
	}

	if len(clusters) == 0 {
		clusters.Insert("")
	}
	for cluster := range clusters {
		b.add(newItem("NodeGate", g, cluster), g.Labels)
	}
}

// diagnose gives each item its verdict, and drops those that repeat other items.
func (b *builder) diagnose(ctx context.Context) {
	result := diagnosis.Diagnose(&diagnosis.Fleet{
		Now: b.Now, ScheduledMachines: b.machines.Items, ScheduledPools: b.scheduledPools.Items, SharedSchedules: b.shared.Items,
		Gates: b.gates.Items, Addons: b.addons.Items, Installations: b.installations.Items, Unreachable: b.unreachable,
		UnscheduledPools: b.unscheduled, Bookings: b.bookings.Items,
		Cluster: resolver[clusterv1.Cluster](ctx, b.reader), SharedSchedule: resolver[v1alpha1.SharedSchedule](ctx, b.reader),
	}, b.hosts)
	items := b.report.Items[:0]
	for _, item := range b.report.Items {
		verdict := result.Verdict(diagnosis.Subject{Kind: item.Kind, Namespace: item.Namespace, Name: item.Name, ClusterName: item.Cluster})
		if item.isRedundant(verdict) {
			continue
		}

		item.setVerdict(verdict, staleBooking(item, result))
		items = append(items, item)
	}
	b.report.Items = items
}

// isRedundant reports whether other items already show what a verdict says: those of a ScheduledPool's or a Booking's pools.
func (item *Item) isRedundant(verdict diagnosis.Verdict) bool {
	switch {
	case verdict.Covered:
		return true
	case item.hasPoolItems:
		return !verdict.NeedsAttention()
	case item.onlyIfStale:
		return verdict.Reason != diagnosis.StaleReason
	default:
		return false
	}
}

// setVerdict replaces what the item has found from the schedule alone. That finding stays only if it needs attention, or if
// the manager has published none.
func (item *Item) setVerdict(verdict diagnosis.Verdict, ofBooking health.Finding) {
	finding := verdict.Finding
	if !verdict.Published || item.NeedsAttention() {
		finding.Raise(item.Finding)
	}
	finding.Raise(ofBooking)

	if item.Nodes != nil {
		item.Nodes.Ready = ptr.Deref(verdict.ReadyNodes, item.Nodes.Ready)
	}
	if item.limit != nil { // The item is a pool that follows its schedules.
		size := describeSize(*item.Nodes, *item.limit)
		if !verdict.Published {
			finding.Raise(size)
		}
		finding.Message = cmp.Or(finding.Message, size.Message)
	}

	item.Finding = finding
	item.Cause = verdict.Cause
	item.providerReports = verdict.ProviderReports
}

// resolver returns a function that reads an object, or returns nil if it does not exist. An object that the user may
// not read is returned empty, so that it is blamed for nothing.
func resolver[T any](ctx context.Context, c client.Reader) func(client.ObjectKey) *T {
	known := map[client.ObjectKey]*T{}
	return func(key client.ObjectKey) *T {
		o, found := known[key]
		if !found && key.Name != "" {
			o = new(T)
			if err := c.Get(ctx, key, any(o).(client.Object)); apierrors.IsNotFound(err) {
				o = nil
			}
			known[key] = o
		}
		return o
	}
}

const unreadableReason = "Unreadable"

func unreadable(err error) health.Finding {
	return health.Unknown.Because(unreadableReason, "The schedule cannot be evaluated: "+err.Error())
}
