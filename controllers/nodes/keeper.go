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

package nodes

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodes/leftnodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
)

// Keeper reads and writes the Nodes of workload clusters.
type Keeper struct {
	workload.Nodes
	// APIReader reads from the management cluster without the cache. It is used before writes that stale data would
	// make unsafe.
	APIReader client.Reader
	// StatusCache is shared by the controllers that write the status of the same objects.
	StatusCache *status.WriteCache
	// Recorder emits Events.
	Recorder record.EventRecorder
	// Deletions shows whether a Node has stopped with its Machine. The controller fills it.
	Deletions leftbehind.MachineDeletions
	// PendingGates returns the names of the NodeGates that may still have to taint a new Node.
	PendingGates func(context.Context, *clusterv1.Cluster, *corev1.Node) ([]string, error)

	// restores is kept in memory, so the counts start over when the manager restarts.
	restores memo.Expiring[types.UID, decide.Restores]
	// earlyPods is kept in memory too. After a restart, the Nodes' late-taints annotations show which checks remain.
	earlyPods memo.Expiring[types.UID, earlyPodCheck]
	evictor   eviction.Evictor
	pods      nodepods.Lister
	reads     closing.SharedReads
	// lacksAether holds the Clusters in which a read has just found no Aether.
	lacksAether memo.Expiring[client.ObjectKey, bool]
}

// Closer returns a Closer that uses the clients of the Keeper.
func (k *Keeper) Closer() leftnodes.Closer {
	return leftnodes.Closer{Nodes: &k.Nodes, APIReader: k.APIReader, Recorder: k.Recorder, Deletions: &k.Deletions}
}

// continueShutdown patches the Node and updates it in the snapshot, and then counts its work if the input asks for it.
func (k *Keeper) continueShutdown(ctx context.Context, req reconcile.Request, in decide.Input, s decide.Snapshot) (r report.Shutdown) {
	const maxPatches = 2 // One is for the cordon, and one for the rest. A webhook can undo either.
	r.Outcome = workload.Done
	for i := 0; i < maxPatches && r.Outcome == workload.Done; i++ {
		patch := decide.For(in, s).Patch
		if patch == nil {
			break
		}

		r.Result = k.DoLive(ctx, req, in.Cluster, func(ctx context.Context, live client.Client) error {
			written, err := k.write(ctx, live, in, decide.Decision{Patch: patch})
			if errors.Is(err, taints.ErrNodeGone) {
				return taints.ErrStale // The cache is about to show that.
			}
			if err == nil {
				*patch.Before = *written // It is the snapshot's own copy.
			}
			return err
		})
	}

	if r.Outcome != workload.Done || !in.CountsWork {
		return r
	}
	return k.countWork(ctx, req, in, s)
}
