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
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func TestUnreadyMachineGivesTheRemedyForADeletedNode(t *testing.T) {
	m := clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "a"}}
	m.Status.Conditions = []metav1.Condition{{
		Type: clusterv1.MachineNodeReadyCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineNodeDeletedReason, Message: "Node a has been deleted",
	}}
	NewWithT(t).Expect(unreadyMachine([]clusterv1.Machine{m})).To(Equal("Machine a: Node a has been deleted. Delete the Machine to replace it"))
}

func TestDescribeObstaclePrefersAMissingTemplateToANewControlPlane(t *testing.T) {
	const start = "Scaling up from 0 to 2 replicas:\n* Blocked because "
	NewWithT(t).Expect(describeObstacle([]string{
		start + `KubeadmControlPlane default/a is provisioning ("ControlPlaneIsStable" preflight check failed)`,
		start + "VSphereMachineTemplate does not exist",
	})).To(Equal("Scaling up from 0 to 2 replicas: Blocked because VSphereMachineTemplate does not exist. Create the template, or correct the reference in the pool"))
}

func TestShortfallCountsTheReadyMachinesWhileThePoolsStatusLags(t *testing.T) {
	md := &clusterv1.MachineDeployment{Spec: clusterv1.MachineDeploymentSpec{Replicas: new(int32(3))}}
	machines := make([]clusterv1.Machine, 1)
	machines[0].SetConditions([]metav1.Condition{{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue}})
	scheme := runtime.NewScheme()
	g := NewWithT(t)
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())

	progress, err := Of(md).ProgressOf(t.Context(), fake.NewClientBuilder().WithScheme(scheme).Build(), machines)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(progress.Shortfall).To(HavePrefix("1 of 3 Nodes are Ready"))
}
