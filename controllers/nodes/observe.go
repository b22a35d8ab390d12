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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// observe reads the Machine's Node and its NodeGates from the caches. After an error, the snapshot has the Node if that
// was read.
func (k *Keeper) observe(ctx context.Context, in decide.Input) (s decide.Snapshot, err error) {
	s.Node, err = k.Find(in.Machine)
	if err != nil {
		return s, err
	}
	if s.Node == nil {
		s.Unlinked, s.SearchFailed = k.findUnlinked(in)
		return s, nil
	}

	mayBeReleased := taints.IsHeld(s.Node) && util.IsNodeReady(s.Node)
	if mayBeReleased {
		s.PendingGates, err = k.PendingGates(ctx, in.Cluster, s.Node)
		s.GatesProblem, err = availability.Split(err)
		if err != nil {
			return s, fmt.Errorf("%w: %w", workload.ErrManagementCluster, err)
		}
	}

	s.Restores, _ = k.restores.Get(s.Node.UID)
	s.Now = time.Now()
	return s, nil
}

// findUnlinked returns a Node without a providerID that appears to be the Machine's, or nil. A new Node need not be
// Ready, because its CNI can wait for the cloud controller manager too.
func (k *Keeper) findUnlinked(in decide.Input) (node *corev1.Node, failed bool) {
	isNamed := in.LastNodeRef != nil || in.Machine.Status.NodeRef.IsDefined()
	if isNamed {
		return nil, false
	}

	// An older Node that was reported for this Machine still counts if it is no longer Ready, because it can still have Pods.
	wasReported := decide.ReportsUnlinkedNode(in.Object) &&
		!conditions.GetLastTransitionTime(in.Object, v1alpha1.NodeTaintedCondition).Before(&in.Machine.CreationTimestamp)

	node, known := k.findByName(in, func(node *corev1.Node) bool {
		return wasReported || !isOlderThanMachine(node, in.Machine) || capi.BecameReadyAfter(node, in.Machine)
	})
	return node, !known
}

func isOlderThanMachine(node *corev1.Node, machine *clusterv1.Machine) bool {
	return machine == nil || node.CreationTimestamp.Before(&machine.CreationTimestamp)
}

// findByName returns a matching Node without a providerID that has the name of the Machine or its host, or nil.
// Cluster API cannot link such a Node to its Machine, so there is no nodeRef to follow.
// known is false if the workload cluster could not be read.
func (k *Keeper) findByName(in decide.Input, matches func(*corev1.Node) bool) (found *corev1.Node, known bool) {
	for _, candidate := range in.LikelyNodeNames() {
		node, err := k.Clusters.GetNode(client.ObjectKeyFromObject(in.Cluster), candidate)
		if err != nil {
			return nil, false
		}

		lacksProviderID := node != nil && node.Spec.ProviderID == ""
		if lacksProviderID && matches(node) {
			return node.DeepCopy(), true
		}
	}
	return nil, true
}
