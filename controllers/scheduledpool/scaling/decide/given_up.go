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
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// The Pods that a drain deletes after its timeout are lost before their Machine is removed, and even if it then stays.

func (m Member) hasGivenUpPods() bool {
	return m.Stage.HasBegunToDrain() && len(shutdown.DrainOf(m.Machine).Stop.GivenUp) > 0
}

// membersThatGaveUpPods returns the Machines whose running drain has deleted Pods, sorted by name.
func (o *Observed) membersThatGaveUpPods() []Member {
	members := slices.DeleteFunc(o.Members(), func(m Member) bool { return !m.hasGivenUpPods() })
	slices.SortFunc(members, compareByName)
	return members
}

// pendingLossOfDrains returns an Unknown condition if a running drain has given up Pods, and otherwise nil. The condition
// keeps that loss if the drain is cancelled, or starts again after a pause.
func (o *Observed) pendingLossOfDrains() *metav1.Condition {
	members := o.membersThatGaveUpPods()
	if len(members) == 0 {
		return nil
	}

	first := members[0].Machine
	failed := windowFailed(shutdown.DrainOf(first).LossOfGivenUpPods(first).Failure)
	failed.Status = metav1.ConditionUnknown
	return failed
}

// LossOfAbandonedDrain returns the Pods that a drain has given up, if the step cancels that drain or starts it again. No
// scale-down will then report them.
func (d Step) LossOfAbandonedDrain(m Member) shutdown.Loss {
	continues := d.Shutdowns[m.Machine.Name].Stage.HasBegunToDrain() && !slices.Contains(d.NewDrains, m.Machine.Name)
	if continues || !m.hasGivenUpPods() {
		return shutdown.Loss{}
	}
	return shutdown.DrainOf(m.Machine).LossOfGivenUpPods(m.Machine)
}
