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

package status

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// ListNodesFunc returns the Nodes of a Cluster, which must not be modified. known is false if they cannot be read.
type ListNodesFunc func(cluster client.ObjectKey) (nodes []corev1.Node, known bool)

// indexOf returns nil if the Nodes cannot be read. All pools of a Cluster share the result until a Node changes.
func (r *Reconciler) indexOf(cluster client.ObjectKey) leftbehind.PoolIndex {
	index, _ := r.nodeIndexes.Get(cluster, func() (leftbehind.PoolIndex, error) {
		nodes, known := r.ListNodes(cluster)
		if !known {
			r.nodeIndexes.Forget(cluster)
			return nil, nil
		}
		return leftbehind.IndexByPool(nodes, r.hosts.Of(cluster)), nil
	})
	return index
}

// findLeftNodes adds the Nodes without a Machine to the observation, and returns the next value of status.knownHosts.
func (r *Reconciler) findLeftNodes(ctx context.Context, seen report.Observation) ([]v1alpha1.KnownHost, error) {
	stored := seen.ScheduledPool.Status.KnownHosts
	for cluster := range r.hosts.Restore(stored, seen.HostPools()) {
		r.nodeIndexes.Forget(cluster)
	}

	clusterAPI := handover.ClusterAPI{Client: r.Client, APIReader: r.Closer.APIReader}
	if err := seen.FindNodesWithoutMachine(ctx, r.Client, r.indexOf, clusterAPI.IsKnownToDrain); err != nil {
		return nil, err
	}
	return r.hosts.Record(stored, seen.HostPools()), nil
}

// closeLeftNodes keeps new Pods off the Nodes that have registered again without a Machine, and deletes the dead ones. It
// updates the observation, so that the status reports only the Nodes that remain.
func (r *Reconciler) closeLeftNodes(ctx context.Context, seen report.Observation) (result ctrl.Result, err error) {
	for key, found := range seen.LeftBehind() {
		result = util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: leftbehind.RecheckAfter(found)})
		cluster, readErr := inputs.ReadCluster(ctx, r.Client, key.Namespace, key.Name)
		if cluster == nil {
			err = errors.Join(err, readErr)
			continue
		}
		remaining, written := r.Closer.Update(ctx, seen.ScheduledPool, cluster, found)
		seen.SetLeftBehind(key, remaining)
		result = util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: written.RetryAfter})
		err = errors.Join(err, written.Err)
	}
	return result, err
}
