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
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

// Snapshot returns a Reader for a command that reads many objects. It lists each kind once, in each namespace or
// across all of them, and does not see later changes. Do not use it to change overrides.
func (r Reader) Snapshot(allNamespaces bool) Reader {
	if r.snapshot == nil {
		r.snapshot = &snapshot{direct: r.management}
		r.management = listing.NewClient(r.management, allNamespaces)
	}
	return r
}

// Direct returns a Reader that sends every read to the API server, even if r is a snapshot.
func (r Reader) Direct() Reader {
	if r.snapshot != nil {
		r.management = r.snapshot.direct
		r.snapshot = nil
	}
	return r
}

// snapshot holds the results that a Reader from [Reader.Snapshot] computes only once.
type snapshot struct {
	direct client.Client
	// workloads holds the client of each Cluster, and machines holds the managed Machines of each namespace.
	workloads  memo.Cache[client.ObjectKey, client.Client]
	machines   memo.Cache[string, []situation.Situation]
	agents     memo.Cache[agentsKey, agentObjects]
	daemonSets memo.Cache[client.ObjectKey, []*appsv1.DaemonSet]
}
