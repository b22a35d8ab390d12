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
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/parent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// RestoredHost is an infrastructure object that has a provider ID, but was restored without its Machine. For example,
// Velero omits a Machine that is being drained, but keeps its objects. The host may or may not still exist.
type RestoredHost struct {
	*unstructured.Unstructured
	ProviderID string
}

// IsRestored reports whether a bootstrap or infrastructure object comes from a backup, which drops owner references.
func (s Snapshot) IsRestored(obj *unstructured.Unstructured) bool {
	return obj != nil && !parent.Owns(s.ScheduledMachine, obj) && !IsDeleting(obj)
}

// KeepsRestoredHost reports whether a restored host is left alone. Deleting its objects could stop the host without a
// drain, and with a Machine the provider could start a new host outside the schedule. A reclaim and the deletion of the
// Cluster skip the drain anyway. A Cluster that has never been seen may still be restored.
func (s Snapshot) KeepsRestoredHost() bool {
	isRestoredButNotWanted := s.Host.Restored != nil && s.Want != schedule.On
	if !isRestoredButNotWanted || s.IsReclaimed() {
		return false
	}

	awaitsCluster := s.Cluster == nil && !HadCluster(s.ScheduledMachine)
	return s.ClusterStays() || awaitsCluster
}

// AdoptsRestoredHost reports whether the Machine of an open window should get the restored host, even if the spec has
// changed since the backup.
func (s Snapshot) AdoptsRestoredHost() bool {
	needsMachine := s.Machine == nil && s.Want == schedule.On
	return needsMachine && s.Host.Restored != nil
}
