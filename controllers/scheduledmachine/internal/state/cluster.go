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

package state

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// HadCluster reports whether status records that the Cluster existed during the lifetime of this
// ScheduledMachine. A status that was copied by a move or restore has a different UID and does not count.
// Otherwise, a ScheduledMachine that is restored before its Cluster would be deleted.
func HadCluster(sm *v1alpha1.ScheduledMachine) bool {
	return ptr.Equal(sm.Status.ClusterRef, ClusterReference(sm))
}

// ClusterReference returns the value of status.clusterRef for a ScheduledMachine whose Cluster exists.
func ClusterReference(sm *v1alpha1.ScheduledMachine) *v1alpha1.ClusterReference {
	return &v1alpha1.ClusterReference{Name: sm.Spec.ClusterName, ScheduledMachineUID: string(sm.UID)}
}

// ClusterStays reports whether the Cluster exists and is not being deleted.
func (s Snapshot) ClusterStays() bool { return s.Cluster != nil && !IsDeleting(s.Cluster) }

// IsForegroundDeletion reports whether the Cluster is being deleted with foreground propagation. The
// garbage collector then deletes its dependents first, without waiting for Cluster API's lifecycle hooks.
// A dependent with a second owner, such as a scheduled Machine, only loses its owner reference to the
// Cluster.
func IsForegroundDeletion(cluster *clusterv1.Cluster) bool {
	return slices.Contains(cluster.Finalizers, metav1.FinalizerDeleteDependents)
}
