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
	"context"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/timezone"
)

// Options selects a part of the fleet.
type Options struct {
	// Namespace and Cluster are empty to select all.
	Namespace, Cluster string
	// Selector applies to the labels of an object, merged with those of its Cluster and its ScheduledPool.
	Selector labels.Selector
	Now      time.Time
}

// builder holds the objects from which a report is built. They must not be modified.
type builder struct {
	Options
	reader client.Reader
	report Report

	machines       v1alpha1.ScheduledMachineList
	scheduledPools v1alpha1.ScheduledPoolList
	shared         v1alpha1.SharedScheduleList
	gates          v1alpha1.NodeGateList
	addons         v1alpha1.AetherAddonList
	installations  v1alpha1.AetherInstallationList
	deployments    clusterv1.MachineDeploymentList
	machinePools   clusterv1.MachinePoolList
	clusters       map[client.ObjectKey]*clusterv1.Cluster
}

// Read builds the report. It reads related objects one at a time, so c should answer from the lists that it has returned.
func Read(ctx context.Context, c client.Reader, options Options) (*Report, error) {
	b := &builder{Options: options, reader: c, report: Report{At: options.Now, Items: []Item{}}}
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
	for i := range b.gates.Items {
		b.addGate(&b.gates.Items[i])
	}
	b.addAether()
	b.report.summarize()
	return &b.report, nil
}

// list reads all kinds in parallel. Except for ScheduledMachines and Clusters, a kind without a CRD counts as empty.
func (b *builder) list(ctx context.Context) error {
	clusters := &clusterv1.ClusterList{}
	lists := []client.ObjectList{
		&b.machines, clusters, &b.scheduledPools, &b.deployments, &b.machinePools, &b.shared, &v1alpha1.ScheduleOverrideList{}, &b.gates, &b.addons, &b.installations,
	}
	errs := make([]error, len(lists))
	var group sync.WaitGroup
	for i, list := range lists {
		group.Go(func() {
			errs[i] = b.reader.List(ctx, list, client.InNamespace(b.Namespace), client.UnsafeDisableDeepCopy)
		})
	}
	group.Wait()
	for i, err := range errs {
		switch {
		case apierrors.IsForbidden(err):
			b.report.Forbidden = append(b.report.Forbidden, strings.TrimSuffix(reflect.TypeOf(lists[i]).Elem().Name(), "List"))
		case meta.IsNoMatchError(err) && lists[i] != &b.machines && lists[i] != clusters:
		case err != nil:
			return err
		}
	}
	b.clusters = map[client.ObjectKey]*clusterv1.Cluster{}
	for i := range clusters.Items {
		b.clusters[client.ObjectKeyFromObject(&clusters.Items[i])] = &clusters.Items[i]
	}
	return nil
}

func newItem(kind string, o client.Object, cluster string) Item {
	return Item{Namespace: o.GetNamespace(), Cluster: cluster, Kind: kind, Name: o.GetName()}
}

// add adds an item if the options select it with one of the sets of labels.
func (b *builder) add(item Item, labelSets ...labels.Set) {
	var inherited labels.Set
	if cluster := b.clusters[item.clusterKey()]; cluster != nil {
		inherited = cluster.Labels
	}
	matches := func(set labels.Set) bool {
		return b.Selector == nil || b.Selector.Matches(labels.Merge(inherited, set))
	}
	if (b.Cluster == "" || b.Cluster == item.Cluster) && slices.ContainsFunc(labelSets, matches) {
		item.Message = timezone.ConvertTimestamps(item.Message, b.Now.Location())
		b.report.Items = append(b.report.Items, item)
	}
}

func unreadable(err error) Finding {
	return Finding{Unknown, unreadableReason, "The schedule cannot be evaluated: " + err.Error()}
}
