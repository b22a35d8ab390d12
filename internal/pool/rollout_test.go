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
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

var notUpToDate = metav1.Condition{Type: clusterv1.MachineUpToDateCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineNotUpToDateReason}

func TestIsRollingOutRequiresAMachineThatIsReplacedOrUpdated(t *testing.T) {
	suffix := metav1.Condition{
		Type: clusterv1.MachineUpToDateCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineUpToDateUpdatingReason,
		Message: "* Node.status.nodeInfo.kubeletVersion v1.36.3+k0s, v1.36.3 required",
	}
	updating := metav1.Condition{Type: clusterv1.MachineUpdatingCondition, Status: metav1.ConditionTrue}
	md := &clusterv1.MachineDeployment{Spec: clusterv1.MachineDeploymentSpec{Replicas: new(int32(1))}}
	md.Status.Conditions = []metav1.Condition{{Type: clusterv1.RollingOutCondition, Status: metav1.ConditionTrue}}
	machinePool := &clusterv1.MachinePool{Spec: clusterv1.MachinePoolSpec{Replicas: md.Spec.Replicas}}
	for name, row := range map[string]struct {
		pool       Pool
		conditions []metav1.Condition
		want       bool
		surplus    int32
	}{
		"the template has changed":          {Of(md), []metav1.Condition{notUpToDate}, true, 0},
		"a Machine is updated in place":     {Of(md), []metav1.Condition{suffix, updating}, true, 0},
		"a kubelet's version has a suffix":  {Of(md), []metav1.Condition{suffix}, false, 1},
		"a MachinePool removes its Machine": {Of(machinePool), []metav1.Condition{notUpToDate}, false, 1},
	} {
		g := NewWithT(t)
		machines := []clusterv1.Machine{{}, {Status: clusterv1.MachineStatus{Conditions: row.conditions}}}
		g.Expect(row.pool.IsRollingOut(machines)).To(Equal(row.want), name)
		g.Expect(row.pool.surplus(machines, 0)).To(Equal(row.surplus), name)
	}
}
