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
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// uncordonRecheck is the delay before the reconcile that follows an uncordon, in case no Node event triggers one.
const uncordonRecheck = time.Second

// nodeOfCancelledDrain returns the Machine's Node if it has the cordon of a drain that no longer runs, and otherwise nil.
func (r *Reconciler) nodeOfCancelledDrain(objects inputs.Objects) *corev1.Node {
	if objects.Machine == nil || needsCordon(objects.Machine) {
		return nil
	}

	ref := objects.ScheduledMachine.Status.NodeRef
	var names []string
	switch {
	case ref != nil:
		names = []string{ref.Name}
	case !objects.Machine.Status.NodeRef.IsDefined(): // Only its name links a Node without a provider ID to the Machine.
		names = capi.LikelyNodeNames(objects.Machine)
	}

	for _, name := range names {
		node, known := r.Nodes.Cached(client.ObjectKeyFromObject(objects.Cluster), name)
		isOfMachine := known && (ref != nil || node.Spec.ProviderID == "")
		if isOfMachine && shutdown.HasDrainCordon(node) {
			return node
		}
	}
	return nil
}

func needsCordon(machine *clusterv1.Machine) bool {
	return !machine.DeletionTimestamp.IsZero() || !shutdown.DrainOf(machine).Started.IsZero()
}

// uncordon removes the cordon of a cancelled drain. It first reads the Machine from the API server, because the cordon
// of a new drain can reach the cache before the annotation of the Machine does.
func (r *Reconciler) uncordon(ctx context.Context, req ctrl.Request, objects inputs.Objects, node *corev1.Node) workload.Result {
	result := r.Nodes.Do(ctx, req, objects.Cluster, func(ctx context.Context) error {
		machine := &clusterv1.Machine{}
		err := r.Nodes.APIReader.Get(ctx, client.ObjectKeyFromObject(objects.Machine), machine)
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("%w: %w", workload.ErrManagementCluster, err)
		}
		if machine.UID != objects.Machine.UID || needsCordon(machine) {
			return nil
		}
		ctrl.LoggerFrom(ctx).Info("Uncordoning the Node, because its drain was cancelled", "Node", klog.KObj(node))
		return r.Nodes.Clusters.Do(ctx, client.ObjectKeyFromObject(objects.Cluster), func(live client.Client) error {
			return shutdown.Uncordon(ctx, live, node)
		})
	})
	if result.Outcome == workload.Done {
		result.RetryAfter = uncordonRecheck
	}
	return result
}
