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
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// observe reads the Machine's Node and its NodeGates from the caches. After an error, the snapshot has the Node if that
// was read.
func (k *Keeper) observe(ctx context.Context, in decide.Input) (s decide.Snapshot, err error) {
	match, err := k.find(ctx, in)
	s.Node, s.Likely = match.AtLeast(capi.Certain), match.AtLeast(capi.Likely)
	hasHost := in.Machine.Spec.ProviderID != "" || in.Machine.Status.NodeRef.IsDefined()
	switch {
	case err != nil && hasHost:
		return s, err
	case s.Node == nil:
		s.Unlinked, s.SearchFailed = unlinkedNode(in, match.Node), err != nil
		return s, nil
	}

	mayBeReleased := in.Scope.HasDeclaredTaints() && taints.IsHeld(s.Node) && util.IsNodeReady(s.Node)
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

// find returns the cached Node, or reads it again if the input asks for that.
func (k *Keeper) find(ctx context.Context, in decide.Input) (workload.Match, error) {
	match, err := k.Find(in.Machine)
	if match.Node == nil || !in.NeedsFreshNode {
		return match, err
	}

	err = k.Clusters.Do(ctx, client.ObjectKeyFromObject(in.Cluster), func(live client.Client) (err error) {
		match.Node, err = object.Find[corev1.Node](ctx, live, client.ObjectKeyFromObject(match.Node))
		return err
	})
	return match, err
}

// unlinkedNode returns the found Node if the status must say that it lacks a providerID, and otherwise nil. A new Node need
// not be Ready, because its CNI can wait for the cloud controller manager too.
func unlinkedNode(in decide.Input, node *corev1.Node) *corev1.Node {
	if node == nil || node.Spec.ProviderID != "" || in.LastNodeRef != nil {
		return nil
	}

	// An older Node that was reported for this Machine still counts if it is no longer Ready, because it can still have Pods.
	wasReported := decide.ReportsUnlinkedNode(in.Object) &&
		!conditions.GetLastTransitionTime(in.Object, v1alpha1.NodeTaintedCondition).Before(&in.Machine.CreationTimestamp)
	isOfLastWindow := node.CreationTimestamp.Before(&in.Machine.CreationTimestamp) && !capi.BecameReadyAfter(node, in.Machine)
	if isOfLastWindow && !wasReported {
		return nil
	}
	return node
}
