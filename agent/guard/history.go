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
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
)

const (
	// historyDataKey is the ConfigMap key that lists the Node UIDs, one per line.
	historyDataKey = "nodesWithPastReadyAgent"
	// historySyncInterval is how often unsaved Node UIDs are written to the ConfigMap. Batching avoids
	// one write per Node when Aether is installed in a large cluster.
	historySyncInterval = 5 * time.Second
)

// historyConfigMap names the ConfigMap that lists which Nodes have had a Ready agent. Node annotations are
// not used for this, because they would need more write access to Nodes and would remain after an
// uninstall.
var historyConfigMap = client.ObjectKey{Namespace: agent.Namespace, Name: agent.GuardName}

// readyHistory is the set of Nodes that are older than the agent DaemonSet and have had a Ready agent.
// The guard does not taint such an older Node until it is in this set, so the set must survive a restart
// of all replicas. It is safe for concurrent use.
type readyHistory struct {
	mu   sync.Mutex
	uids sets.Set[string]
}

func (h *readyHistory) has(uid types.UID) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.uids.Has(string(uid))
}

func (h *readyHistory) add(uids ...string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.uids == nil {
		h.uids = sets.New[string]()
	}
	h.uids.Insert(uids...)
}

// size returns the number of Nodes that are known to have had a Ready agent. The in-memory set never
// shrinks, so a different size means that Nodes were added.
func (h *readyHistory) size() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.uids.Len()
}

// loadHistory adds the Node UIDs in the ConfigMap to the in-memory history. It returns the ConfigMap,
// which is empty if it does not exist yet.
func (r *Reconciler) loadHistory(ctx context.Context) (*corev1.ConfigMap, error) {
	stored := &corev1.ConfigMap{}
	if err := r.live.Get(ctx, historyConfigMap, stored); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading ConfigMap %s: %w", historyConfigMap, err)
	}
	r.history.add(strings.Fields(stored.Data[historyDataKey])...)
	return stored, nil
}

// syncHistory saves the list of Nodes that have had a Ready agent to the ConfigMap, omitting deleted
// Nodes. It merges in the stored list first, so that guard replicas do not overwrite each other's
// additions.
func (r *Reconciler) syncHistory(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, reconcileTimeout)
	defer cancel()
	return retry.OnConflict(retry.DefaultBackoff, func() error {
		stored, err := r.loadHistory(ctx)
		if err != nil {
			return err
		}

		nodes := &corev1.NodeList{}
		if err := r.client.List(ctx, nodes); err != nil {
			return fmt.Errorf("listing Nodes: %w", err)
		}

		uids := sets.New[string]()
		for i := range nodes.Items {
			uid := nodes.Items[i].UID
			if r.history.has(uid) {
				uids.Insert(string(uid))
			}
		}

		data := strings.Join(sets.List(uids), "\n")
		if data == stored.Data[historyDataKey] {
			return nil
		}

		// Use server-side apply, so that RBAC can limit the guard to this one ConfigMap. resourceNames cannot
		// restrict a plain create request.
		desired := corev1ac.ConfigMap(historyConfigMap.Name, historyConfigMap.Namespace).
			WithResourceVersion(stored.ResourceVersion).
			WithData(map[string]string{historyDataKey: data})
		if err := r.client.Apply(ctx, desired, client.FieldOwner(agent.GuardName), client.ForceOwnership); err != nil {
			return fmt.Errorf("writing ConfigMap %s: %w", historyConfigMap, err)
		}
		return nil
	})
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

		size := r.history.size()
		if size == syncedSize {
			continue
		}
		if err := r.syncHistory(ctx); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to store which Nodes have had a Ready agent; will retry")
		} else {
			syncedSize = size
		}

		if r.history.size() > size {
			// The ConfigMap listed more Nodes that once had a Ready agent. Re-evaluate, because those Nodes must be
			// tainted if their agent is now missing.
			r.enqueueAllNodes(ctx, q)
		}
	}
}
