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

package topologytaints

import (
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
)

// readSources reads the pool of a Machine and its ScheduledPools. The caller adds the Cluster.
func (r *Reconciler) readSources(ctx context.Context, machine *clusterv1.Machine) (declared.Sources, error) {
	s := declared.Sources{Member: machine, IgnoreVariable: r.IgnoreVariable}
	if index.OfScheduledMachine(machine) {
		return s, nil
	}

	p, found, err := pool.OfMember(ctx, r.Client, machine)
	if found {
		s.Pool = p
		s.Schedules, err = schedules.Schedules(ctx, pool.Indexed(r.Client), p)
	}

	// Without the CRD of ScheduledPools, a pool that cannot be read declares no taints, so they can still be removed.
	s.IsPoolUnknown = !found && isPoolMember(machine) && availability.IsInstalled(r.Client, &v1alpha1.ScheduledPool{})
	return s, availability.Ignore(err)
}
