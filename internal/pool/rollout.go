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

package pool

import (
	"cmp"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
)

// IsRollingOut reports whether Cluster API is replacing or updating any of the pool's Machines. The RollingOut condition
// does not show that, because it is also True if a kubelet only reports another version, such as v1.36.3+k0s.
// Cluster API does not report the rollouts of a MachinePool, and calls each of its terminating Machines outdated.
func (p Pool) IsRollingOut(machines []clusterv1.Machine) bool {
	return !p.IsMachinePool() && slices.ContainsFunc(machines, func(m clusterv1.Machine) bool { return IsOutdated(&m) })
}

// IsOutdated reports whether a rollout replaces the Machine of a MachineDeployment, or is updating it in place. After
// rollout.after, that also applies to a Machine of the current template.
func IsOutdated(m *clusterv1.Machine) bool {
	isReplaced := conditions.GetReason(m, clusterv1.MachineUpToDateCondition) == clusterv1.MachineNotUpToDateReason
	return isReplaced || conditions.IsTrue(m, clusterv1.MachineUpdatingCondition)
}

// arrivalOf returns the time at which a Ready Machine first became Ready. A change long after its Node joined is the end of a
// reboot, which does not change the phase.
func arrivalOf(m *clusterv1.Machine) time.Time {
	ready := conditions.GetLastTransitionTime(m, clusterv1.MachineReadyCondition).Time
	joined := cmp.Or(m.Status.LastUpdated.Time, ready) // This is the start of the phase Running.
	if ready.Sub(joined) > outcome.ProgressDeadline {
		return joined
	}
	return ready
}
