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

package ownership

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// HowToShrinkByHand describes the steps that remove Machines without a schedule. Lowering the replicas first would leave the drain
// to Cluster API, which cannot cancel it for the next window.
const HowToShrinkByHand = "drain the surplus Nodes, annotate their Machines with " + clusterv1.DeleteMachineAnnotation + ", and only then lower the replicas"

// DescribeExcess explains the replicas above the scheduled size of a pool, and how to remove them. It returns "" if there are none.
func DescribeExcess(p pool.Pool, d sizing.Decision) string {
	if d.Excess() == 0 {
		return ""
	}

	problem := fmt.Sprintf("set the replicas to %d, above the scheduled size of %s", d.Replicas, d.Wanted)
	tools := Of(p).OfReplicas().where(Owner.appliesManifest)
	if len(tools) == 0 || d.TakenOver || !d.Target.HasScheduledPool() {
		return fmt.Sprintf("a user or another controller %s. If the Machines are no longer needed, %s", problem, howToRemoveExcess(p, d))
	}

	takeOver := Claims{TakeOverPolicyMissing: d.TakesOver()}.howToTakeOver()
	return fmt.Sprintf("field manager %s %s, and will do so again: %s. Then %s", tools, problem, takeOver, howToRemoveExcess(p, d))
}

// appliesManifest reports whether the owner is a tool that sets its fields again at each apply, on the server or the client side.
func (o Owner) appliesManifest() bool {
	appliesOnClientSide := len(Owners{o}.OfAnnotations(corev1.LastAppliedConfigAnnotation)) > 0
	return o.isTool() || appliesOnClientSide || o.Manager == helmManager
}

// howToRemoveExcess prefers a stop, after which the manager drains the Nodes. Stopping an active schedule would end its window,
// and the ClusterClass variable has no override.
func howToRemoveExcess(p pool.Pool, d sizing.Decision) string {
	if d.Target.Active {
		return HowToShrinkByHand
	}

	for _, s := range d.Target.Sources {
		if s.Name != "" && schedule.IsScheduleReason(s.State.Reason) {
			return fmt.Sprintf("run `kubectl 5spot stop sp/%s -n %s --excess`", s.Name, p.GetNamespace())
		}
	}
	return HowToShrinkByHand
}
