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
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// uncheckedNode adds a Ready and tainted Node, and the conditions that Cluster API sets without a control plane.
func uncheckedNode(o *observed) {
	o.cluster.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.ClusterControlPlaneMachinesReadyCondition, Status: metav1.ConditionTrue, Reason: clusterv1.NoReplicasReason},
	}
	o.machine.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionUnknown, Reason: clusterv1.MachineReadyUnknownReason},
		{Type: clusterv1.MachineBootstrapConfigReadyCondition, Status: metav1.ConditionTrue},
		{Type: clusterv1.MachineInfrastructureReadyCondition, Status: metav1.ConditionTrue},
	}
	conditions.Set(o.sm, newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionTrue, v1alpha1.TaintsAppliedReason, ""))
}

func TestNodeDecidesWhetherAMachineWithoutAControlPlaneHasStarted(t *testing.T) {
	node := func(reason string) change {
		return func(o *observed) {
			conditions.Set(o.sm, newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, reason, ""))
		}
	}
	for name, row := range map[string]struct {
		change change
		want   bool
	}{
		"the Node is Ready":          {func(*observed) {}, true},
		"the Node is not Ready":      {node(v1alpha1.NodeNotReadyReason), false},
		"there is no Node":           {node(v1alpha1.NoNodeYetReason), false},
		"the cluster is unreachable": {node(v1alpha1.ClusterUnreachableReason), false},
		"a readiness gate is closed": {func(o *observed) {
			o.machine.Spec.ReadinessGates = []clusterv1.MachineReadinessGate{{ConditionType: "Burnt"}}
		}, false},
		"the Cluster has a control plane": {func(o *observed) { o.cluster.Spec.ControlPlaneRef.Name = "workload" }, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			o := newObserved(schedule.On, running, uncheckedNode, row.change)
			g.Expect(o.hasUsableNode()).To(Equal(row.want))
			g.Expect(newStatusBuilder(o, step{}, nil).machineReadyCondition().Status == metav1.ConditionTrue).To(Equal(row.want))
		})
	}
}
