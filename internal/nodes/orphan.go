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
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// DeleteLeftNode sees to it that the Node of a Machine that is gone is gone as well. Cluster API deletes it, but
// tries for ten seconds at most: where the workload cluster was silent then, the Node is left, and the
// next host of its name could not join, or would never be given a Pod. Until that is settled NodeRef
// names it.
func (k *Keeper) DeleteLeftNode(ctx context.Context, req reconcile.Request, d *Declaration) (ctrl.Result, error) {
	if d.NodeRef == nil || d.NodeRef.UID == "" {
		d.NoNode("There is no Machine")
		return ctrl.Result{}, nil
	}
	return k.withCluster(ctx, req, d, k.deleteNode)
}

func (k *Keeper) deleteNode(ctx context.Context, d *Declaration) (ctrl.Result, error) {
	err := k.Clusters.Do(ctx, d.clusterKey(), func(live client.Client) error {
		node := &corev1.Node{}
		if err := live.Get(ctx, client.ObjectKey{Name: d.NodeRef.Name}, node); err != nil {
			return err
		}
		if string(node.UID) != d.NodeRef.UID || node.Annotations[clusterv1.MachineAnnotation] != d.Object.GetName() {
			return nil // It is another's.
		}
		// The Machine may merely have lost its owner.
		switch err := k.APIReader.Get(ctx, client.ObjectKeyFromObject(d.Object), &clusterv1.Machine{}); {
		case err == nil:
			return nil
		case !apierrors.IsNotFound(err):
			return fmt.Errorf("%w: %w", errManagementCluster, err)
		}
		ctrl.LoggerFrom(ctx).Info("Deleting the Node that the last Machine left", "Node", node.Name)
		uid := types.UID(d.NodeRef.UID)
		return live.Delete(ctx, node, client.Preconditions{UID: &uid})
	})
	switch {
	case apierrors.IsForbidden(err): // Without that right Machines are made all the same.
		d.NoNode(fmt.Sprintf("There is no Machine. Its Node %s is left: %v", d.NodeRef.Name, err))
	case client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err):
		return k.handleRequestError(ctx, d, fmt.Errorf("deleting Node %s, which the last Machine left: %w", d.NodeRef.Name, err))
	default:
		d.NoNode("There is no Machine")
	}
	return ctrl.Result{}, nil
}
