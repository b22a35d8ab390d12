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

package report

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestStatusStopsCountingTheNodesOfAnUnreachableMachinePool(t *testing.T) {
	f := newFixture(t)
	mp := &clusterv1.MachinePool{ObjectMeta: f.md.ObjectMeta, Spec: clusterv1.MachinePoolSpec{ClusterName: f.cluster.Name, Replicas: f.md.Spec.Replicas}}
	mp.Status = clusterv1.MachinePoolStatus{Replicas: mp.Spec.Replicas, ReadyReplicas: mp.Spec.Replicas, NodeRefs: []corev1.ObjectReference{{Name: "a"}, {Name: "b"}}}
	f.sp.Spec.MachineDeployment, f.sp.Spec.MachinePool, f.others = "", mp.Name, append(f.others, mp)

	f.disconnected = true
	f.g.Expect(f.update()).To(HavePrefix("True/AtDesiredSize: 2 of 2"), "a manager that has not connected yet is no outage")
	f.cluster.Status.Initialization.ControlPlaneInitialized = new(true)
	f.cluster.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionFalse, LastTransitionTime: metav1.NewTime(f.now)},
	}
	f.g.Expect(f.update()).To(HavePrefix("Unknown/ClusterUnreachable: MachinePool office: Cluster fleet is unreachable"))
	f.g.Expect(*f.sp.Status.ReadyNodes).To(BeZero())
	f.now = f.now.Add(20 * time.Minute)
	f.g.Expect(f.update()).To(MatchRegexp("^False/NodeMissing: .*is unreachable"))
	f.g.Expect(f.warnings).To(ConsistOf(v1alpha1.NodeMissingReason))

	f.disconnected = false
	f.cluster.Status.Conditions = nil
	f.g.Expect(f.update()).To(HavePrefix("True/AtDesiredSize: 2 of 2"))
}

func TestStatusCountsTheNodesOfAClusterWithoutAControlPlane(t *testing.T) {
	f := newFixture(t)
	setCondition(f.cluster, clusterv1.ClusterControlPlaneMachinesReadyCondition, metav1.ConditionTrue, clusterv1.ClusterControlPlaneMachinesReadyNoReplicasReason, "")
	f.md.Status.ReadyReplicas = new(int32(0))
	for _, m := range f.machines {
		m.Spec.ProviderID = "host://" + m.Name
		setCondition(m, clusterv1.MachineReadyCondition, metav1.ConditionUnknown, clusterv1.MachineReadyUnknownReason, "Waiting for Cluster control plane")
		setCondition(m, clusterv1.MachineBootstrapConfigReadyCondition, metav1.ConditionTrue, "Ready", "")
		setCondition(m, clusterv1.MachineInfrastructureReadyCondition, metav1.ConditionTrue, "Ready", "")
	}
	join := func(name string, ready corev1.ConditionStatus) {
		f.nodes = append(f.nodes, corev1.Node{
			ObjectMeta: metav1.ObjectMeta{Name: name},
			Spec:       corev1.NodeSpec{ProviderID: "host://" + name},
			Status:     corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: ready}}},
		})
	}

	join("office-0", corev1.ConditionTrue)
	f.g.Expect(f.update()).To(MatchRegexp("^False/ScalingUp: .*1 of 2 Nodes.*no Node has the provider ID host://office-1"))
	join("office-1", corev1.ConditionFalse)
	f.g.Expect(f.update()).To(MatchRegexp("^False/ScalingUp: .*1 of 2 Nodes.*Node office-1 is not Ready"))
	f.disconnected = true
	f.g.Expect(f.update()).To(HavePrefix("False/ScalingUp"), "a lost connection is no recovery")

	f.disconnected = false
	f.nodes[1].Status.Conditions[0].Status = corev1.ConditionTrue
	f.g.Expect(f.update()).To(HavePrefix("True/AtDesiredSize: 2 of 2"))
	f.disconnected = true
	f.g.Expect(f.update()).To(HavePrefix("True/AtDesiredSize: 2 of 2"), "a manager that has not connected yet is no outage")

	f.disconnected = false
	f.nodes[1].Spec.Unschedulable = true
	f.g.Expect(f.update()).To(MatchRegexp("^False/NodeCordoned: .*1 of 2 Nodes"))
}
