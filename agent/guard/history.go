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

package guard

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
)

// historySyncInterval is how often unsaved Node UIDs are written to the ConfigMap. Batching avoids
// one write per Node when Aether is installed in a large cluster.
const historySyncInterval = 5 * time.Second

// syncHistory saves the list of Nodes that have had a Ready agent to the ConfigMap, omitting deleted Nodes.
func (r *Reconciler) syncHistory(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, reconcileTimeout)
	defer cancel()

	nodes := &corev1.NodeList{}
	if err := r.client.List(ctx, nodes); err != nil {
		return fmt.Errorf("listing Nodes: %w", err)
	}
	return r.replica.History.Sync(ctx, r.live, r.client, nodes.Items)
}

// runHistorySync saves the list of Nodes that have had a Ready agent whenever the list has grown, until
// ctx is canceled. It runs in its own goroutine, so that a failing ConfigMap write never delays tainting a
// Node.
func (r *Reconciler) runHistorySync(ctx context.Context, q queue) {
	const notSynced = -1
	syncedSize := notSynced
	elected := r.elected
	ticker := r.Clock.NewTicker(historySyncInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-elected:
			// The previous leader may have stored more Nodes after this replica read the ConfigMap.
			syncedSize = notSynced
			elected = nil // The channel stays closed, so stop selecting it.
		case <-ticker.C(): // Check whether the list has grown.
		}

		size := r.replica.History.Size()
		if size == syncedSize {
			continue
		}
		if err := r.syncHistory(ctx); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to store which Nodes have had a Ready agent; will retry")
		} else {
			syncedSize = size
		}

		if r.replica.History.Size() > size {
			// The ConfigMap listed more Nodes that once had a Ready agent. Re-evaluate, because those Nodes must be
			// tainted if their agent is now missing.
			r.enqueueAllNodes(ctx, q)
		}
	}
}
