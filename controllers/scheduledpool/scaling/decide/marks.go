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

package decide

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// A MachineSet deletes the Machines with the delete-machine annotation first, in the order of their names. It does not
// distinguish the manager's marks from those of a user or the autoscaler.

func (m Member) isMarked() bool {
	return metav1.HasAnnotation(m.Machine.ObjectMeta, clusterv1.DeleteMachineAnnotation)
}

func compareByName(a, b Member) int { return cmp.Compare(a.Machine.Name, b.Machine.Name) }

// compareMarked puts first the one of two marked Machines that Cluster API would delete first.
func compareMarked(a, b Member) int {
	if !a.isMarked() || !b.isMarked() {
		return 0
	}
	return compareByName(a, b)
}

// firstUndrainedMark returns the first marked Machine that is not drained, or "". Cluster API would delete it in place of
// any drained Machine with a later name. Marked members must be sorted by name.
func firstUndrainedMark(members []Member) string {
	i := slices.IndexFunc(members, func(m Member) bool { return m.isMarked() && m.Stage != shutdown.Removing && !m.isDrained() })
	if i < 0 {
		return ""
	}
	return members[i].Machine.Name
}
