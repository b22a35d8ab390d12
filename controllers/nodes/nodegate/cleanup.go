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

package nodegate

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodes/sweep"
)

// cleanUp removes the taint and the records of a gate that no longer runs from all Nodes, and records the result.
// If an AetherInstallation manages the key, its agents and its guard take over the taints.
func (c *gatedCluster) cleanUp(ctx context.Context, g selection) error {
	remove := func(node *corev1.Node) {
		switch {
		case g.aetherConflict != "":
		case !g.Spec.DryRun:
			g.key().RemoveTaint(node)
		case g.key().TaintedByNodeGate(node):
			g.key().RemoveOwnTaint(node)
		}
		g.key().RemoveRecord(node)
	}

	err := c.withClient(ctx, func(live client.Client) error { return sweep.UpdateAll(ctx, live, fieldManager, remove) })
	c.recordCleanup(g.UID, err)
	if err != nil {
		return fmt.Errorf("removing the taint of NodeGate %s: %w", g.Name, err)
	}

	ctrl.LoggerFrom(ctx).Info("Removed the NodeGate from all Nodes", "NodeGate", klog.KRef(g.Namespace, g.Name), "taint", g.key())
	return nil
}

func (c *gatedCluster) recordCleanup(uid types.UID, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.cleanups[uid] = err
}

// cleanupResult reports whether a gate has no taints left in the cluster, or why the last attempt to remove them
// failed. c may be nil.
func (c *gatedCluster) cleanupResult(uid types.UID) (done bool, err error) {
	if c == nil {
		return false, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	err, tried := c.cleanups[uid]
	return tried && err == nil, err
}

// pruneCleanups forgets the results for all gates except those that still list the Cluster.
func (c *gatedCluster) pruneCleanups(listing []selection) {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.cleanups, func(uid types.UID, _ error) bool {
		return !slices.ContainsFunc(listing, func(g selection) bool { return g.UID == uid })
	})
}
