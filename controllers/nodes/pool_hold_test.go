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

package nodes

import (
	"testing"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

func TestExpectsHoldOnlyForNewWorkers(t *testing.T) {
	g, cluster, machine, workers := NewWithT(t), &clusterv1.Cluster{}, &clusterv1.Machine{}, variables.Pool{Kind: variables.MachineDeployment}
	g.Expect(expectsHold(cluster, workers, machine)).To(BeFalse(), "the variable is not set")
	cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{{Name: variables.HoldUntilTainted, Value: apiextensionsv1.JSON{Raw: []byte("true")}}}
	g.Expect(expectsHold(cluster, workers, machine)).To(BeTrue())
	g.Expect(expectsHold(cluster, variables.Pool{Kind: variables.ControlPlane}, machine)).To(BeFalse())

	machine.Status.NodeRef.Name = "node"
	g.Expect(expectsHold(cluster, workers, machine)).To(BeFalse(), "the Node is older than the variable")
	machine.Status.Conditions = []metav1.Condition{{Type: v1alpha1.NodeTaintedCondition, Reason: v1alpha1.NoNodeYetReason}}
	g.Expect(expectsHold(cluster, workers, machine)).To(BeTrue(), "the Node has just registered")
	machine.Status.Conditions[0].Reason = v1alpha1.TaintsAppliedReason
	g.Expect(expectsHold(cluster, workers, machine)).To(BeFalse())
	machine.Status.Conditions = append(machine.Status.Conditions, metav1.Condition{Type: v1alpha1.NodeHeldCondition, Status: metav1.ConditionFalse})
	g.Expect(expectsHold(cluster, workers, machine)).To(BeTrue(), "the warning must stay")
}
