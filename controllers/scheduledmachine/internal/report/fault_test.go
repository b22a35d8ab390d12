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

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func TestFaultOfMachineNamesTheFirstStepThatFailed(t *testing.T) {
	ofMachine := func(conditionType string, is metav1.ConditionStatus, message string) Change {
		return func(o *state.Snapshot) { conditions.Set(o.Machine, newCondition(conditionType, is, "Any", message)) }
	}
	ofNode := func(conditionType string, is metav1.ConditionStatus, reason, message string) Change {
		return func(o *state.Snapshot) {
			o.Machine.Status.NodeRef.Name = "pc-7"
			conditions.Set(o.ScheduledMachine, newCondition(conditionType, is, reason, message))
		}
	}
	const isFalse, isTrue = metav1.ConditionFalse, metav1.ConditionTrue
	tainted := ofNode(v1alpha1.NodeTaintedCondition, isTrue, v1alpha1.TaintsAppliedReason, "")
	ready := ofMachine(clusterv1.MachineReadyCondition, isTrue, "")
	unlinked := func(o *state.Snapshot) {
		conditions.Set(o.ScheduledMachine, newCondition(v1alpha1.NodeTaintedCondition, isFalse, v1alpha1.NoNodeYetReason, "Node pc-7 has no providerID"))
	}
	for want, changes := range map[string][]Change{
		"NotReady: .*no bootstrap data.*no token":  {Provisioning, ofMachine(clusterv1.MachineBootstrapConfigReadyCondition, isFalse, "no token")},
		"NotReady: .*not provisioned.*no capacity": {Provisioning, ofMachine(clusterv1.MachineInfrastructureReadyCondition, isFalse, "no capacity")},
		"NotReady: Node pc-7 has no.*no match":     {Provisioning, unlinked, ofMachine(clusterv1.MachineInfrastructureReadyCondition, isFalse, "no match")},
		"NoNodeYet: The host has not joined":       {Running},
		"NoNodeYet: Node pc-7 has no providerID":   {Running, unlinked},
		"NodeNotReady: Node pc-7 is not Ready":     {Running, ofNode(v1alpha1.NodeTaintedCondition, isFalse, v1alpha1.NodeNotReadyReason, "")},
		"ClusterUnreachable: .*Cluster workload":   {Running, ofNode(v1alpha1.NodeTaintedCondition, isFalse, v1alpha1.ClusterUnreachableReason, "")},
		"NotReady: .*DiskPressure":                 {Running, tainted, ofMachine(clusterv1.MachineReadyCondition, isFalse, "DiskPressure")},
		"StartupTaint: the taint":                  {Running, tainted, ready, ofNode(v1alpha1.NodeGatedCondition, isTrue, v1alpha1.NodeHasStartupTaintReason, "the taint")},
	} {
		cause := faultOfMachine(NewSnapshot(schedule.On, changes...), "")
		NewWithT(t).Expect(cause.Reason + ": " + cause.Message).To(MatchRegexp("^" + want))
	}
	const quote = "HostMachine worker reports no capacity"
	NewWithT(t).Expect(faultOfMachine(NewSnapshot(schedule.On, Provisioning), quote)).To(Equal(status.NewProblem(v1alpha1.MachineNotReadyReason, quote)))
}

func TestFaultOfMachineJudgesTheNodeInAClusterWithoutAControlPlane(t *testing.T) {
	g := NewWithT(t)
	o := NewSnapshot(schedule.On, Running, UncheckedNode)
	o.Machine.Status.Initialization.BootstrapDataSecretCreated = new(true)
	o.ScheduledMachine.Status.NodeRef = &v1alpha1.NodeReference{Name: "pc-7"} // Cluster API sets the nodeRef of the Machine late.
	g.Expect(faultOfMachine(o, "")).To(BeNil())

	conditions.Set(o.ScheduledMachine, newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, v1alpha1.NodeNotReadyReason, ""))
	g.Expect(faultOfMachine(o, "").Message).To(HavePrefix("Node pc-7 is not Ready"))

	conditions.Set(o.ScheduledMachine, newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionUnknown, v1alpha1.NoNodeYetReason, ""))
	g.Expect(faultOfMachine(o, "").Message).To(HavePrefix("The host has not joined"))
}
