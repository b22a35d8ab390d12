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

package risks

import (
	"fmt"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// noticeRisk explains why a Node may be removed without its notice.
func noticeRisk(o *decide.Observed) string {
	if len(o.Target.Notices()) == 0 {
		return ""
	}

	partial := slices.ContainsFunc(o.Scheduled.Removals, func(r sizing.ScaleDownNotice) bool { return r.Remaining > 0 })
	keepsNodes := partial || !closesCompletely(o)
	mp, isMachinePool := o.Pool.Object.(*clusterv1.MachinePool)
	lacksMachines := isMachinePool && len(o.Machines) == 0
	switch {
	case isMachinePool && keepsNodes:
		return "The provider chooses which instances of a MachinePool to remove, so shutdownNotice applies only to a scale-down to 0: use a separate pool for the Nodes that stay"
	case lacksMachines && len(mp.Status.NodeRefs) > 0:
		return "The MachinePool has no Machines, so its Nodes get no shutdown notice: enable MachinePool Machines in the provider, or remove shutdownNotice"
	case partial && o.Pool.IsRollingOut(o.Machines):
		return "During the rollout, Cluster API may remove Nodes that have no shutdown notice: finish the rollout first, or extend the window"
	}

	for _, m := range o.Members() {
		isChosen := len(m.Notices) > 0 || m.Stage == shutdown.Counting
		needsNotice := len(o.Scheduled.Removals) > 0 && isChosen
		if needsNotice && m.Problem != "" {
			return fmt.Sprintf("The Node of Machine %s cannot be given its shutdown notice: %s", m.Machine.Name, m.Problem)
		}
	}
	return ""
}
