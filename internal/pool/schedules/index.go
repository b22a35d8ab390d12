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

package schedules

import (
	"context"
	"fmt"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// scopeOf returns a key for the pools that a ScheduledPool can match: one named pool or, with a selector, the
// pools of a Cluster or of the namespace.
func scopeOf(sp *v1alpha1.ScheduledPool) string {
	switch spec := sp.Spec; {
	case spec.MachineDeployment != "":
		return namedScope(spec.ClusterName, variables.MachineDeployment, spec.MachineDeployment)
	case spec.MachinePool != "":
		return namedScope(spec.ClusterName, variables.MachinePool, spec.MachinePool)
	default:
		return selectorScope(spec.ClusterName)
	}
}

func namedScope(cluster, kind, name string) string { return cluster + "/" + kind + "/" + name }

func selectorScope(cluster string) string { return cluster + "/*" }

// clusterNameKey is the index key of the ScheduledPools with the given spec.clusterName, which may be empty.
func clusterNameKey(cluster string) string { return cluster + "/" }

// scopes returns the keys of all scopes that contain the pool.
func scopes(p pool.Pool) []string {
	scopes := []string{selectorScope(""), selectorScope(p.ClusterName()), namedScope(p.ClusterName(), p.Kind(), p.GetName())}
	if name := p.TopologyName(); name != "" && name != p.GetName() {
		scopes = append(scopes, namedScope(p.ClusterName(), p.Kind(), name))
	}
	return scopes
}

func isInScope(sp *v1alpha1.ScheduledPool, p pool.Pool) bool {
	return sp.Namespace == p.GetNamespace() && slices.Contains(scopes(p), scopeOf(sp))
}

// AddIndexes registers the indexes that [pool.Indexed] needs with the manager's cache.
func AddIndexes(ctx context.Context, indexer client.FieldIndexer) error {
	for _, o := range []client.Object{
		&v1alpha1.ScheduledPool{}, &v1alpha1.Booking{}, &clusterv1.MachineDeployment{}, &clusterv1.MachinePool{}, &clusterv1.MachineSet{}, &clusterv1.Machine{},
	} {
		if err := indexer.IndexField(ctx, o, pool.IndexName, IndexKeys); err != nil {
			return fmt.Errorf("indexing %T by pool: %w", o, err)
		}
	}
	return nil
}

// IndexKeys returns the keys of an object in the index [pool.IndexName].
func IndexKeys(o client.Object) (keys []string) {
	switch o := o.(type) {
	case *v1alpha1.ScheduledPool:
		return []string{scopeOf(o), clusterNameKey(o.Spec.ClusterName)}
	case *v1alpha1.Booking:
		return bookings.IndexKeys(o)
	case *clusterv1.MachineDeployment, *clusterv1.MachinePool:
		return scopes(pool.Of(o))
	}

	for _, label := range []string{clusterv1.MachineDeploymentNameLabel, clusterv1.MachinePoolNameLabel} {
		if name := o.GetLabels()[label]; name != "" {
			keys = append(keys, name)
		}
	}
	return keys
}
