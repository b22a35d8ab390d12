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

package leftnodes

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// DeleteLastNode deletes the Node in a ScheduledMachine's status if it still exists after the Machine was deleted. Cluster API tries to delete
// the Node for only 10 seconds, so an outage of the workload cluster can leave it behind. The next host with the same name
// would then fail to join, or never get Pods.
//
// The result is Done if the caller can forget the Node, even if the Node was kept because its host may still run.
// If the user must delete the Node, problem says so.
func (c Closer) DeleteLastNode(ctx context.Context, sm *v1alpha1.ScheduledMachine, cluster *clusterv1.Cluster) (problem string, result workload.Result) {
	ref := sm.Status.NodeRef
	if ref == nil || ref.UID == "" {
		return "", workload.Result{Outcome: workload.Done}
	}

	result = c.Nodes.Do(ctx, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(sm)}, cluster, func(ctx context.Context) error {
		node, err := c.Nodes.Get(client.ObjectKeyFromObject(cluster), ref.Name)
		if node == nil || string(node.UID) != ref.UID || node.Annotations[clusterv1.MachineAnnotation] != sm.Name {
			return err
		}

		err = c.deleteLinked(ctx, sm, node)
		if apierrors.IsForbidden(err) { // A missing permission to delete Nodes must not block the next Machine.
			problem = fmt.Sprintf("There is no Machine. Node %s of the previous Machine could not be deleted and must be removed manually: %v", ref.Name, err)
			return nil
		}
		return err
	})
	return problem, result
}

// DeletePredecessorNodes deletes the Nodes that a deleted ScheduledMachine of the same name left behind, for
// example because the workload cluster was down. Call it before the first Machine is created, which could
// otherwise take over a cordoned Node. The finalizer of a terminating sm also calls it, to delete sm's own last Node.
// It keeps the other Nodes that are in service, and any Node whose host may still run or whose Machine exists.
func (c Closer) DeletePredecessorNodes(ctx context.Context, sm *v1alpha1.ScheduledMachine) error {
	cluster := client.ObjectKey{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}
	c.Nodes.Clusters.AwaitConnection(ctx, cluster)                        // This can be the first use of the Cluster.
	linked, _ := c.Nodes.Clusters.LookupNodes(cluster, []string{sm.Name}) // An unreadable cluster must not block the Machine.

	ctx = workload.WithRequestTimeout(ctx)
	for i := range linked {
		if !isOrphanCandidate(&linked[i], sm) {
			continue
		}
		// A missing permission to delete Nodes must not block the Machine. A cordon is reported later.
		if err := c.deleteLinked(ctx, sm, &linked[i]); err != nil && !apierrors.IsForbidden(err) {
			return fmt.Errorf("cleaning up after an earlier Machine with this name: %w", err)
		}
	}
	return nil
}

// deleteLinked deletes a Node that Cluster API has annotated with the name of sm, if its Machine is gone and its host has stopped.
func (c Closer) deleteLinked(ctx context.Context, sm *v1alpha1.ScheduledMachine, node *corev1.Node) error {
	cluster := client.ObjectKey{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}
	return c.Nodes.Clusters.Do(ctx, cluster, func(live client.Client) error {
		_, err := c.deleteNode(ctx, live, sm, &leftbehind.Machines{Reader: c.APIReader, Cluster: cluster}, leftbehind.LastNode(node, c.Deletions.EndOf(cluster, sm.Name)))
		return err
	})
}

// isOrphanCandidate reports whether a Node belonged to sm, or an earlier ScheduledMachine of that name, and is out of
// service. A working Node is never deleted, because its Machine may be about to be restored from a backup. The
// exception is the last Node of a terminating ScheduledMachine, whose host may have stopped only seconds ago.
func isOrphanCandidate(node *corev1.Node, sm *v1alpha1.ScheduledMachine) bool {
	hadSameOwner := node.Annotations[clusterv1.MachineAnnotation] == sm.Name &&
		node.Annotations[clusterv1.ClusterNamespaceAnnotation] == sm.Namespace &&
		node.Annotations[clusterv1.OwnerKindAnnotation] == "ScheduledMachine"
	if !hadSameOwner {
		return false
	}

	isInStatus := sm.Status.NodeRef != nil && sm.Status.NodeRef.UID == string(node.UID)
	isLastNode := isInStatus && !sm.DeletionTimestamp.IsZero()
	// A Node that is tainted as left behind was seen running without a Machine, and may only have missed some heartbeats.
	hasStopped := !util.IsNodeReady(node) && !taints.IsLeftBehind(node)
	isOutOfService := node.Spec.Unschedulable || hasStopped
	return isLastNode || isOutOfService
}
