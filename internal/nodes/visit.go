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

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Visit gives a controller that does not manage taints access to the Node of d.Machine, with the same watch,
// timeout and concurrency limit as [Keeper.Keep]. visit receives an uncached client and the cached Node, or nil if
// the Node does not exist. It is not called if the request has to wait. If the workload cluster is unreachable,
// Visit returns a message for users. d.Object is not modified.
func (k *Keeper) Visit(ctx context.Context, req reconcile.Request, d Declaration,
	visit func(context.Context, client.Client, *corev1.Node) error,
) (result ctrl.Result, unreachable string, err error) {
	d.Object = d.Object.DeepCopyObject().(status.Object)
	result, err = k.withCluster(ctx, req, &d, func(ctx context.Context, d *Declaration) (ctrl.Result, error) {
		conditions.Delete(d.Object, v1alpha1.NodeTaintedCondition)
		node, result, err := k.getCachedNode(ctx, d)
		if node == nil && !d.Seen {
			return result, err
		}
		if err := k.Clusters.Do(ctx, d.clusterKey(), func(live client.Client) error { return visit(ctx, live, node) }); err != nil {
			return k.handleRequestError(ctx, d, err)
		}
		return ctrl.Result{}, nil
	})
	if c := conditions.Get(d.Object, v1alpha1.NodeTaintedCondition); c != nil && c.Reason == v1alpha1.ClusterUnreachableReason {
		unreachable = c.Message
	}
	return result, unreachable, err
}
