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

package scaling

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestOverdueDrainsAppliesOnlyToMachinesThatTheScheduleRemoved(t *testing.T) {
	g, f := NewWithT(t), newFixture(2, closed(ptr.To(pool.Exactly(2)), pool.Exactly(1))).withMachines("kept", "surplus")
	f.sources[0].DrainTimeout = ptr.To(10 * time.Minute)
	drain := func(m *clusterv1.Machine) {
		m.DeletionTimestamp, m.Status.Deletion = ptr.To(metav1.NewTime(f.now)), &clusterv1.MachineDeletionStatus{NodeDrainStartTime: metav1.NewTime(f.now)}
		conditions.Set(m, metav1.Condition{Type: clusterv1.MachineDeletingCondition, Status: metav1.ConditionTrue, Reason: clusterv1.MachineDeletingDrainingNodeReason})
	}
	overdueLater := func() []*clusterv1.Machine {
		overdue, _ := f.observe().overdueDrains(f.now.Add(time.Hour))
		return overdue
	}
	onlySurplus := HaveExactElements(HaveField("Name", "surplus"))
	f.settle()
	drain(&f.machines[1])
	overdue, deadlines := f.observe().overdueDrains(noon)
	g.Expect(overdue).To(BeEmpty())
	g.Expect(deadlines).To(HaveExactElements(noon.Add(10 * time.Minute)))

	f.now = noon.Add(time.Minute)
	drain(&f.withMachines("replacement").machines[0])
	g.Expect(overdueLater()).To(onlySurplus, "a rollout replaces the other Machine")

	f.transition(schedule.On)
	f.settle()
	g.Expect(overdueLater()).To(onlySurplus, "the window opens during the drain")

	*f.sources[0].DrainTimeout = 0
	g.Expect(overdueLater()).To(BeEmpty(), "0s waits forever")

	*f.sources[0].DrainTimeout, f.machines = time.Minute, []clusterv1.Machine{f.machines[0], f.machines[2]}
	g.Expect(overdueLater()).To(BeEmpty(), "only the rollout remains")
}
