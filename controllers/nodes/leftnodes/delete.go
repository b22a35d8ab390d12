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
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Reasons of Events about Nodes without a Machine.
const (
	// NodeDeletedEvent: the manager deleted the Node of a deleted Machine, because Cluster API had left it. A
	// ScheduledPool gets this Event too.
	NodeDeletedEvent = "NodeDeleted"
)

// maxDeletions keeps one operation on a workload cluster within its timeout. Each deletion starts another search.
const maxDeletions = 10

// errPauseNotCached means that the Cluster is paused, although the cache does not show that yet.
var errPauseNotCached = errors.New("the cached objects are out of date")

// deleteDead deletes the Nodes that need it, and stores the results in found. It returns no error if the workload cluster
// rejects a deletion, because restricted credentials need not allow it. The status then reports the Node.
func (c Closer) deleteDead(ctx context.Context, live client.Client, owner client.Object, machines *leftbehind.Machines, found []leftbehind.Node) (err error) {
	attempts := 0
	for i, node := range found {
		if !node.NeedsDeletion() || attempts == maxDeletions {
			continue
		}
		attempts++

		found[i], err = c.deleteNode(ctx, live, owner, machines, node)
		var rejection *apierrors.StatusError
		switch {
		case err == nil || errors.Is(err, taints.ErrStale): // The next search decides again.
		case errors.As(err, &rejection) && !apierrors.IsUnauthorized(err) && !errors.Is(err, workload.ErrManagementCluster):
			found[i].DeletionFailure = "The workload cluster rejected the request: " + rejection.Error()
		default:
			return err
		}
	}
	return nil
}

// deleteNode is the only function that deletes a Node. It first repeats the decision without the caches.
func (c Closer) deleteNode(ctx context.Context, live client.Client, owner client.Object, machines *leftbehind.Machines, cached leftbehind.Node) (leftbehind.Node, error) {
	current, node, err := machines.Confirm(ctx, live, cached)
	if err != nil || !current.NeedsDeletion() {
		return current, err
	}
	if err := c.confirmNoMove(ctx, machines.Cluster); err != nil {
		return current, fmt.Errorf("%w: %w", workload.ErrManagementCluster, err)
	}

	// A kubelet that starts again keeps the UID of its Node, and changes only the resourceVersion.
	err = live.Delete(ctx, node, client.Preconditions{UID: &node.UID, ResourceVersion: &node.ResourceVersion})
	switch {
	case apierrors.IsNotFound(err):
		return leftbehind.Gone, nil
	case apierrors.IsConflict(err):
		return current, taints.ErrStale
	case err != nil:
		return current, fmt.Errorf("deleting Node %s: %w", node.Name, err)
	}

	ctrl.LoggerFrom(ctx).Info("Deleted the Node of a deleted Machine", "Node", klog.KObj(node), "Machine", klog.KRef(owner.GetNamespace(), current.Machine))
	c.Recorder.Eventf(owner, corev1.EventTypeNormal, NodeDeletedEvent, "Deleted Node %s, which Cluster API did not delete with Machine %s", node.Name, current.Machine)
	return leftbehind.Gone, nil
}

// confirmNoMove returns an error if the Cluster is paused or gone. `clusterctl move` deletes Machines whose hosts keep
// running, and the cache can show that before it shows the pause.
func (c Closer) confirmNoMove(ctx context.Context, key client.ObjectKey) error {
	cluster := &clusterv1.Cluster{}
	if err := c.APIReader.Get(ctx, key, cluster); err != nil {
		return err
	}
	if pause.Forbids(pause.Lifecycle, cluster) {
		return errPauseNotCached
	}
	return nil
}
