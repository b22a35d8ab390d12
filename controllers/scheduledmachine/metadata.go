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

package scheduledmachine

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// ensureMetadata adds the finalizer and removes the Cluster owner reference that earlier releases set, in
// one request. The finalizer is only added once the Cluster exists, because nothing is created before
// then.
//
// The Cluster must not own the ScheduledMachine, because Argo CD does not prune objects that have an owner
// (see GetManagedLiveObjs in
// https://github.com/argoproj/gitops-engine/blob/b89b0871b414/pkg/cache/cluster.go). Instead, this function
// deletes the ScheduledMachine once its Cluster has been deleted. The move-hierarchy label on the CRD makes
// `clusterctl move` include the ScheduledMachine and the objects it owns.
func (r *Reconciler) ensureMetadata(ctx context.Context, o observed) (written bool, err error) {
	if isDeleting(o.sm) {
		return false, nil
	}
	if o.cluster == nil {
		return r.deleteIfClusterGone(ctx, o.sm)
	}
	clusterRecorded := hadCluster(o.sm) // Keep the Cluster as an owner until status.clusterRef records the Cluster.
	isLegacyOwner := func(owner metav1.OwnerReference) bool { return clusterRecorded && owner.UID == o.cluster.UID }
	if controllerutil.ContainsFinalizer(o.sm, v1alpha1.ScheduledMachineFinalizer) && !slices.ContainsFunc(o.sm.OwnerReferences, isLegacyOwner) {
		return false, nil
	}
	if _, err = status.Metadata(ctx, r.Client, o.sm.DeepCopy(), func(sm *v1alpha1.ScheduledMachine) {
		controllerutil.AddFinalizer(sm, v1alpha1.ScheduledMachineFinalizer)
		sm.OwnerReferences = slices.DeleteFunc(sm.OwnerReferences, isLegacyOwner)
	}); err != nil {
		return false, status.AsProblem(v1alpha1.CreateFailedReason, fmt.Errorf("updating the finalizers and owners of the ScheduledMachine: %w", err))
	}
	return true, nil
}

// hadCluster reports whether status records that the Cluster existed during the lifetime of this
// ScheduledMachine. A status that was copied by a move or restore has a different UID and does not count.
// Otherwise, a ScheduledMachine that is restored before its Cluster would be deleted.
func hadCluster(sm *v1alpha1.ScheduledMachine) bool {
	return ptr.Equal(sm.Status.ClusterRef, clusterReference(sm))
}

// clusterReference returns the value of status.clusterRef for a ScheduledMachine whose Cluster exists.
func clusterReference(sm *v1alpha1.ScheduledMachine) *v1alpha1.ClusterReference {
	return &v1alpha1.ClusterReference{Name: sm.Spec.ClusterName, ScheduledMachineUID: string(sm.UID)}
}
