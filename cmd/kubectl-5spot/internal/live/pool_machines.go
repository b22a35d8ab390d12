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

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints/registration"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// addScheduledPoolMachines adds the Machines of the pools that ScheduledPools scale to the Machines in situations. It
// adds none if the user may not list those objects, or if the provider is too old to have the CRD.
func (r Reader) addScheduledPoolMachines(ctx context.Context, namespace string, situations []situation.Situation) ([]situation.Situation, error) {
	scaled, err := r.listScheduledPoolMachines(ctx, namespace)
	if err != nil && !meta.IsNoMatchError(err) {
		return nil, wrapReadError("the Machines of ScheduledPools", err)
	}

	known := map[client.ObjectKey]*situation.Pool{}
	for _, s := range situations {
		known[client.ObjectKeyFromObject(s.Machine)] = s.Pool
	}

	for _, s := range scaled {
		key := client.ObjectKeyFromObject(s.Machine)
		if p := known[key]; p != nil { // A ClusterClass variable also applies to the Machine.
			p.Replicas = s.Pool.Replicas
			p.Timezone = cmp.Or(p.Timezone, s.Pool.Timezone)
			p.ScheduledTaints = s.Pool.ScheduledTaints
			p.TaintedBy = s.Pool.TaintedBy
			p.ScheduledBy = s.Pool.ScheduledBy
			continue
		}
		situations = append(situations, s)
	}
	return situations, nil
}

// addMachinesWithPendingTaint adds the Machines to which a worker MachineDeployment has given the pending taint, unless
// situations has them. The manager releases their Nodes, even if nothing else applies to the pool.
func (r Reader) addMachinesWithPendingTaint(ctx context.Context, namespace string, situations []situation.Situation) ([]situation.Situation, error) {
	machines := &clusterv1.MachineList{}
	if err := r.management.List(ctx, machines, client.InNamespace(namespace), client.HasLabels{clusterv1.MachineDeploymentNameLabel}); err != nil {
		return nil, wrapReadError("Machines", err)
	}

	known := sets.New[client.ObjectKey]()
	for _, s := range situations {
		known.Insert(client.ObjectKeyFromObject(s.Machine))
	}

	for i := range machines.Items {
		m := &machines.Items[i]
		isWorkerOfPool := !pool.MarksControlPlane(m.Labels) && !index.OfScheduledMachine(m)
		if !isWorkerOfPool || !registration.IsInMachineTaints(m.Spec.Taints) || known.Has(client.ObjectKeyFromObject(m)) {
			continue
		}
		name := cmp.Or(m.Labels[clusterv1.ClusterTopologyMachineDeploymentNameLabel], m.Labels[clusterv1.MachineDeploymentNameLabel])
		situations = append(situations, situation.Situation{Machine: m, Pool: &situation.Pool{Pool: variables.Pool{Kind: variables.MachineDeployment, Name: name}}})
	}
	return situations, nil
}

// listScheduledPoolMachines lists each kind once, however many ScheduledPools there are.
func (r Reader) listScheduledPoolMachines(ctx context.Context, namespace string) ([]situation.Situation, error) {
	candidates, err := r.listOrWarn(ctx, kinds.ScheduledPool, namespace)
	if err != nil || len(candidates) == 0 {
		return nil, err
	}

	pools, err := r.listPools(ctx, namespace)
	if err != nil {
		return nil, err
	}

	machines := &clusterv1.MachineList{}
	if err := r.management.List(ctx, machines, client.InNamespace(namespace)); err != nil {
		return nil, err
	}

	var situations []situation.Situation
	for _, p := range pools {
		schedules, err := matchingSchedules(ctx, r.management, candidates, p)
		if err != nil {
			return nil, err
		}
		if len(schedules) == 0 {
			continue
		}
		described := &situation.Pool{
			Pool:     variables.Pool{Kind: p.Kind(), Name: cmp.Or(p.TopologyName(), p.GetName())},
			Timezone: cmp.Or(r.sharedTimezone(ctx, schedules[0]), schedules[0].Spec.Schedule.Timezone),
			Replicas: conditions.Get(p, pool.ReplicasScheduledCondition),
		}
		stored, _ := p.Taints() // The manager replaces an invalid annotation.
		described.ScheduledTaints = stored.All()
		for _, sp := range schedules {
			if described.ScheduledBy = append(described.ScheduledBy, sp.Name); len(sp.Spec.NodeTaints) > 0 {
				described.TaintedBy = append(described.TaintedBy, sp.Name)
			}
		}
		for i := range machines.Items {
			if m := &machines.Items[i]; pool.HasMember(p, m) {
				situations = append(situations, situation.Situation{Machine: m, Pool: described})
			}
		}
	}
	return situations, nil
}

// matchingSchedules returns the ScheduledPools that select a pool. A clusterSelector does not match a Cluster that the
// user may not read.
func matchingSchedules(ctx context.Context, clusters client.Reader, candidates []client.Object, p pool.Pool) ([]*v1alpha1.ScheduledPool, error) {
	var matching []*v1alpha1.ScheduledPool
	for _, o := range candidates {
		sp := o.(*v1alpha1.ScheduledPool)
		matches, err := schedules.Matches(ctx, clusters, sp, p)
		if err != nil && !apierrors.IsForbidden(err) {
			return nil, err
		}
		if matches {
			matching = append(matching, sp)
		}
	}
	return matching, nil
}

// listPools returns the MachineDeployments and MachinePools. It omits a kind that the user may not list.
func (r Reader) listPools(ctx context.Context, namespace string) (pools []pool.Pool, err error) {
	for _, kind := range []schema.GroupVersionKind{kinds.MachineDeployment, kinds.MachinePool} {
		objects, err := r.listOrWarn(ctx, kind, namespace)
		if err != nil {
			return nil, err
		}
		for _, o := range objects {
			pools = append(pools, pool.Of(o))
		}
	}
	return pools, nil
}

// listOrWarn lists a kind that is needed to find the Machines of pools. If the user may not list it, listOrWarn warns
// and returns no objects.
func (r Reader) listOrWarn(ctx context.Context, kind schema.GroupVersionKind, namespace string) ([]client.Object, error) {
	objects, err := listing.Objects(ctx, r.management, kind, client.InNamespace(namespace))
	if !apierrors.IsForbidden(err) {
		return objects, err
	}
	r.warn("you may not list " + kind.Kind + "s, so Machines and Nodes of scheduled pools may be missing: ask for that RBAC permission")
	return nil, nil
}
