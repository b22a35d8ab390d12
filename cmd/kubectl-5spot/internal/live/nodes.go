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

package live

import (
	"cmp"
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
)

// Nodes returns the Machines that have a Node, together with that Node. It includes the Machines of
// ScheduledMachines and ScheduledPools, Machines to which the ClusterClass variable nodeTaints or schedule applies, and
// those of a MachineDeployment with the pending taint. An empty namespace means all namespaces.
func (r Reader) Nodes(ctx context.Context, namespace string) ([]situation.Situation, error) {
	return r.listMachines(ctx, namespace, func(s situation.Situation) bool { return s.NodeName() != "" })
}

// listMachines returns the Machines for which the include function returns true, with their Nodes. The
// result is sorted by namespace and name.
func (r Reader) listMachines(ctx context.Context, namespace string, include func(situation.Situation) bool) ([]situation.Situation, error) {
	all, err := r.snapshot.machines.Get(namespace, func() ([]situation.Situation, error) { return r.readMachines(ctx, namespace) })
	included := slices.DeleteFunc(slices.Clone(all), func(s situation.Situation) bool { return !include(s) })
	r.readNodes(ctx, included)
	return included, err
}

// readMachines returns the managed Machines without their Nodes.
func (r Reader) readMachines(ctx context.Context, namespace string) ([]situation.Situation, error) {
	scheduled, err := r.listScheduledMachines(ctx, namespace)
	if err != nil {
		return nil, err
	}

	pooled, err := r.listPoolMachines(ctx, namespace)
	if err == nil {
		pooled, err = r.addScheduledPoolMachines(ctx, namespace, pooled)
	}
	if err == nil {
		pooled, err = r.addMachinesWithPendingTaint(ctx, namespace, pooled)
	}
	if err != nil {
		return nil, err
	}

	situations := slices.Concat(scheduled, pooled)
	slices.SortFunc(situations, func(a, b situation.Situation) int {
		return cmp.Or(cmp.Compare(a.Machine.Namespace, b.Machine.Namespace), cmp.Compare(a.Machine.Name, b.Machine.Name))
	})
	return situations, nil
}

// listScheduledMachines returns the ScheduledMachines that currently have a Machine.
func (r Reader) listScheduledMachines(ctx context.Context, namespace string) ([]situation.Situation, error) {
	sms, machines := &v1alpha1.ScheduledMachineList{}, &clusterv1.MachineList{}
	if err := r.management.List(ctx, sms, client.InNamespace(namespace)); err != nil {
		return nil, wrapReadError("ScheduledMachines", err)
	}
	if err := r.management.List(ctx, machines, client.InNamespace(namespace), client.HasLabels{v1alpha1.ScheduledMachineLabel}); err != nil {
		return nil, wrapReadError("Machines", err)
	}

	machinesByKey := index.ByKey(machines.Items)
	var situations []situation.Situation
	for i := range sms.Items {
		if machine := machinesByKey[client.ObjectKeyFromObject(&sms.Items[i])]; machine != nil {
			situations = append(situations, situation.Situation{ScheduledMachine: &sms.Items[i], Machine: machine})
		}
	}
	return situations, nil
}

// readNodes reads the Node of each Machine in situations. It stores the Node in the Node field, or the
// read error in NodeProblem.
func (r Reader) readNodes(ctx context.Context, situations []situation.Situation) {
	clusters := map[client.ObjectKey][]*situation.Situation{}
	for i := range situations {
		if s := &situations[i]; s.NodeName() != "" {
			clusters[capi.ClusterKey(s.Machine)] = append(clusters[capi.ClusterKey(s.Machine)], s)
		}
	}
	parallel.Each(maps.All(clusters), maxConcurrentClusters, func(cluster client.ObjectKey, members []*situation.Situation) {
		workload, err := r.workloadClient(ctx, cluster)
		if err == nil && len(members) > 1 {
			workload.Prefetch(ctx, metav1.NamespaceAll, kinds.Node)
		}
		for _, s := range members {
			s.NodeProblem = err
			if err == nil {
				s.Node, s.NodeProblem = object.Find[corev1.Node](ctx, workload, client.ObjectKey{Name: s.NodeName()})
			}
		}
	})
}
