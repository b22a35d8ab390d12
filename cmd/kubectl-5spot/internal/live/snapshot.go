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

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// snapshot holds the results that a Reader computes only once.
type snapshot struct {
	lists *listing.Client
	// workloads holds the client of each Cluster, and machines holds the managed Machines of each namespace.
	workloads memo.Cache[client.ObjectKey, *listing.Client]
	machines  memo.Cache[string, []situation.Situation]
	pods      memo.Cache[podsKey, podList]
	// firstNodes holds the first Node of each Cluster whose agents were read.
	firstNodes memo.Cache[client.ObjectKey, string]
	agents     memo.Cache[agentsKey, agentObjects]
	// policies holds whether the admission policy for takeOver is in effect in a namespace.
	policies memo.Cache[string, bool]
	// manager holds the result of [Reader.readManager].
	manager memo.Cache[struct{}, overview.Manager]
}

// Refresh returns a Reader that reads the objects again, as a wait or a retry after a conflict must.
func (r Reader) Refresh() Reader {
	r.snapshot = &snapshot{lists: listing.NewClient(r.direct, r.namespace)}
	r.management = r.snapshot.lists
	return r
}

// Prefetch starts to list further kinds concurrently.
func (r Reader) Prefetch(ctx context.Context, namespace string, kinds ...schema.GroupVersionKind) {
	r.snapshot.lists.Prefetch(ctx, namespace, kinds...)
}
