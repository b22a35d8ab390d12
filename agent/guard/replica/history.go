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

package replica

import (
	"context"
	"fmt"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
)

// historyDataKey is the ConfigMap key that lists the Node UIDs, one per line.
const historyDataKey = "nodesWithPastReadyAgent"

// historyConfigMap names the ConfigMap that lists which Nodes have had a Ready agent. Node annotations are
// not used for this, because they would need more write access to Nodes and would remain after an
// uninstall.
var historyConfigMap = client.ObjectKey{Namespace: agent.Namespace, Name: agent.GuardName}

// History is the set of Nodes that are older than the agent DaemonSet and have had a Ready agent.
// The guard does not taint such an older Node until it is in this set, so the set must survive a restart
// of all replicas. It is safe for concurrent use.
type History struct {
	mu   sync.Mutex
	uids sets.Set[string]
}

func (h *History) has(uid types.UID) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.uids.Has(string(uid))
}

func (h *History) add(uids ...string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.uids == nil {
		h.uids = sets.New[string]()
	}
	h.uids.Insert(uids...)
}

// Size returns the number of Nodes that are known to have had a Ready agent. The in-memory set never
// shrinks, so a different size means that Nodes were added.
func (h *History) Size() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.uids.Len()
}

// Load adds the Node UIDs in the ConfigMap to the in-memory history.
func (h *History) Load(ctx context.Context, live client.Reader) error {
	_, err := h.load(ctx, live)
	return err
}

// load is like Load, and returns the ConfigMap, which is empty if it does not exist yet.
func (h *History) load(ctx context.Context, live client.Reader) (*corev1.ConfigMap, error) {
	stored := &corev1.ConfigMap{}
	if err := live.Get(ctx, historyConfigMap, stored); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading ConfigMap %s: %w", historyConfigMap, err)
	}
	h.add(strings.Fields(stored.Data[historyDataKey])...)
	return stored, nil
}

// Sync saves those of the cluster's Nodes that have had a Ready agent to the ConfigMap. It merges in the stored list
// first, so that replicas do not overwrite each other's additions.
func (h *History) Sync(ctx context.Context, live client.Reader, writer client.Writer, nodes []corev1.Node) error {
	return retry.OnConflict(retry.DefaultBackoff, func() error {
		stored, err := h.load(ctx, live)
		if err != nil {
			return err
		}

		uids := sets.New[string]()
		for i := range nodes {
			if h.has(nodes[i].UID) {
				uids.Insert(string(nodes[i].UID))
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
		if err := writer.Apply(ctx, desired, client.FieldOwner(agent.GuardName), client.ForceOwnership); err != nil {
			return fmt.Errorf("writing ConfigMap %s: %w", historyConfigMap, err)
		}
		return nil
	})
}
