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
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

// fleetKinds are the kinds that most commands read. Machines are left out, because they are many and large.
var fleetKinds = slices.Concat(kinds.Schedules, kinds.Groups, []schema.GroupVersionKind{
	kinds.ScheduleOverride, kinds.Booking, kinds.NodeGate, kinds.AetherAddon, kinds.AetherInstallation,
})

// snapshot holds the results that a Reader computes only once.
type snapshot struct {
	lists *listing.Client
	// workloads holds the client of each Cluster, and machines holds the managed Machines of each namespace.
	workloads memo.Cache[client.ObjectKey, *listing.Client]
	machines  memo.Cache[string, []situation.Situation]
	// firstNodes holds the first Node of each Cluster whose agents were read.
	firstNodes memo.Cache[client.ObjectKey, string]
	agents     memo.Cache[agentsKey, agentObjects]
	// policies holds whether the admission policy for takeOver is in effect in a namespace.
	policies memo.Cache[string, bool]
}

// Refresh returns a Reader that reads the objects again, as a wait or a retry after a conflict must.
func (r Reader) Refresh() Reader {
	r.snapshot = &snapshot{lists: listing.NewClient(r.direct, r.namespace)}
	r.management = r.snapshot.lists
	return r
}

// Load starts to list the kinds that most commands read, concurrently. It returns an error only if the cluster is
// unreachable.
func (r Reader) Load(ctx context.Context) error {
	// After a failure, the lists would repeat the discovery one after the other, and each would wait for its timeout.
	_, err := r.direct.RESTMapper().RESTMapping(kinds.ScheduledMachine.GroupKind(), kinds.ScheduledMachine.Version)
	if isConnectionError(err) {
		return wrapReadError("the API groups", err)
	}
	if err == nil {
		r.Prefetch(ctx, r.namespace, fleetKinds...)
	}
	return nil
}

// Prefetch starts to list further kinds concurrently.
func (r Reader) Prefetch(ctx context.Context, namespace string, kinds ...schema.GroupVersionKind) {
	r.snapshot.lists.Prefetch(ctx, namespace, kinds...)
}
