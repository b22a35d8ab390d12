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

package uninstall

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/pages"
)

// workloadCluster is the result of reading the Nodes of a Cluster.
type workloadCluster struct {
	cluster *clusterv1.Cluster
	client  client.Client
	// nodes holds only the Nodes that have an annotation, label or taint of this provider.
	nodes []*corev1.Node
	err   error
}

// readWorkloads reads the Nodes of all Clusters that are not skipped. Every Cluster counts, because only its Nodes show
// whether an earlier schedule or gate has left something there.
func (c *Command) readWorkloads(ctx context.Context, f *fleet, skipped sets.Set[client.ObjectKey]) (all []*workloadCluster) {
	for _, cluster := range f.sortedClusters() {
		if !skipped.Has(clusterOf(cluster)) {
			all = append(all, &workloadCluster{cluster: cluster})
		}
	}

	parallel.Each(slices.All(all), parallelRequests, func(_ int, w *workloadCluster) {
		w.err = c.readNodes(ctx, w)
		if w.err != nil { // The user may be repairing the kubeconfig.
			c.clients.Forget(clusterOf(w.cluster))
		}
	})
	return slices.DeleteFunc(all, func(w *workloadCluster) bool { return w.err != nil && !capi.ShouldAnswer(w.cluster) })
}

// scheduledClusters returns the Clusters that have a schedule, a gate or the stored size of a pool.
func (p *plan) scheduledClusters() sets.Set[client.ObjectKey] {
	keys := p.clustersOfPoolsAndGates()
	for _, sm := range p.scheduledMachines {
		keys.Insert(clusterOf(sm))
	}
	return keys
}

func (p *plan) clustersOfPoolsAndGates() sets.Set[client.ObjectKey] {
	keys := sets.New[client.ObjectKey]()
	for _, planned := range p.sizes {
		keys.Insert(planned.pool.ClusterKey())
	}
	for _, gate := range p.gates {
		keys.Insert(gatedClusters(gate)...)
	}
	return keys
}

// findUnchecked returns the Clusters that the command cannot reach and does not need. It needs a Cluster to clean the
// Nodes that stay, and if nothing else shows that the other Nodes can be drained.
func (p *plan) findUnchecked() sets.Set[client.ObjectKey] {
	needed := p.clustersOfPoolsAndGates()
	deleted := sets.New(p.deletedMachines()...)
	for _, machine := range p.machines {
		if hasScheduledMachineLabel(machine) && !deleted.Has(machine) { // An earlier run may have deleted its ScheduledMachine.
			needed.Insert(clusterOf(machine))
		}
	}

	for _, sm := range p.scheduledMachines {
		isConnected := conditions.IsTrue(p.clusters[clusterOf(sm)], clusterv1.ClusterRemoteConnectionProbeCondition)
		if !isConnected || reportsOutage(sm) {
			needed.Insert(clusterOf(sm))
		}
	}

	unchecked := sets.New[client.ObjectKey]()
	for _, w := range p.workloads {
		if w.err != nil && !needed.Has(clusterOf(w.cluster)) {
			unchecked.Insert(clusterOf(w.cluster))
		}
	}
	return unchecked
}

// reportsOutage reports whether the manager has last seen the Cluster of a ScheduledMachine as unreachable.
func reportsOutage(sm *v1alpha1.ScheduledMachine) bool {
	return conditions.GetReason(sm, v1alpha1.NodeTaintedCondition) == v1alpha1.ClusterUnreachableReason
}

func (c *Command) readNodes(ctx context.Context, w *workloadCluster) (err error) {
	key := clusterOf(w.cluster)
	w.client, err = c.clients.Get(key, func() (client.Client, error) { return c.Connect(ctx, key) })
	if err != nil {
		return err
	}

	for page, err := range pages.List[corev1.NodeList](ctx, w.client) {
		if err != nil {
			return err
		}
		for i := range page.Items {
			if isMarked(&page.Items[i]) {
				w.nodes = append(w.nodes, page.Items[i].DeepCopy())
			}
		}
	}
	return nil
}

// machineOfNode returns the Machine of a Node in a Cluster, or nil.
func (f *fleet) machineOfNode(cluster *clusterv1.Cluster, node *corev1.Node) *clusterv1.Machine {
	name, isLinked := node.Annotations[clusterv1.MachineAnnotation]
	if !isLinked && node.Spec.ProviderID == "" { // The manager also drains a Node that only its name links to a Machine.
		for _, machine := range f.sortedMachines() {
			if clusterOf(machine) == clusterOf(cluster) && capi.LinkOf(machine, node) >= capi.SameName {
				return machine
			}
		}
	}
	return f.machines[client.ObjectKey{Namespace: cluster.Namespace, Name: name}]
}

func (f *fleet) sortedClusters() []*clusterv1.Cluster {
	return sortedByKey(slices.Collect(maps.Values(f.clusters)))
}

func (f *fleet) sortedMachines() []*clusterv1.Machine {
	return sortedByKey(slices.Collect(maps.Values(f.machines)))
}

// findClusters returns the keys of the Clusters that the user has named. A name without a namespace must be unique.
func (f *fleet) findClusters(names []string) (sets.Set[client.ObjectKey], error) {
	keys := sets.New[client.ObjectKey]()
	for _, name := range names {
		var matches []string
		for _, cluster := range f.sortedClusters() {
			key := clusterOf(cluster)
			if name == key.String() || name == key.Name {
				keys.Insert(key)
				matches = append(matches, key.String())
			}
		}
		switch {
		case len(matches) == 0:
			return nil, fmt.Errorf("--give-up: there is no Cluster %q: use NAMESPACE/NAME", name)
		case len(matches) > 1:
			return nil, fmt.Errorf("--give-up: several Clusters have the name %s: use %s", name, strings.Join(matches, " or "))
		}
	}
	return keys, nil
}
