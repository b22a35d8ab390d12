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
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// addScheduledPoolMachines adds the Machines of the pools that ScheduledPools scale to the Machines in situations. It
// adds none if the user may not list those objects, or if the provider is too old to have the CRD.
func (r Reader) addScheduledPoolMachines(ctx context.Context, namespace string, situations []explain.Situation) ([]explain.Situation, error) {
	scaled, err := r.listScheduledPoolMachines(ctx, namespace)
	if err != nil && !apierrors.IsForbidden(err) && !meta.IsNoMatchError(err) {
		return nil, wrapReadError("the Machines of ScheduledPools", err)
	}
	known := map[client.ObjectKey]*explain.Pool{}
	for _, s := range situations {
		known[client.ObjectKeyFromObject(s.Machine)] = s.Pool
	}
	for _, s := range scaled {
		key := client.ObjectKeyFromObject(s.Machine)
		if p := known[key]; p != nil { // A ClusterClass variable or another ScheduledPool also applies to the Machine.
			p.Replicas, p.Timezone = s.Pool.Replicas, cmp.Or(p.Timezone, s.Pool.Timezone)
			continue
		}
		known[key], situations = s.Pool, append(situations, s)
	}
	return situations, nil
}

func (r Reader) listScheduledPoolMachines(ctx context.Context, namespace string) ([]explain.Situation, error) {
	list := &v1alpha1.ScheduledPoolList{}
	if err := r.management.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return nil, err
	}
	var situations []explain.Situation
	for _, sp := range list.Items {
		pools, err := pool.List(ctx, r.management, &sp)
		if err != nil {
			return nil, err
		}
		zone := cmp.Or(r.sharedTimezone(ctx, &sp), sp.Spec.Schedule.Timezone)
		for _, p := range pools {
			machines, err := p.Machines(ctx, r.management)
			if err != nil {
				return nil, err
			}
			described := &explain.Pool{
				Pool:     variables.Pool{Kind: p.Kind(), Name: cmp.Or(p.TopologyName(), p.GetName())},
				Timezone: zone, Replicas: conditions.Get(p, pool.ReplicasScheduledCondition),
			}
			for i := range machines {
				situations = append(situations, explain.Situation{Machine: &machines[i], Pool: described})
			}
		}
	}
	return situations, nil
}
