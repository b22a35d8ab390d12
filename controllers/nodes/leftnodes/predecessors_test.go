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

package leftnodes

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func TestIsOrphanCandidate(t *testing.T) {
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker"}}
	for name, row := range map[string]struct {
		change func(*corev1.Node)
		want   bool
	}{
		"cordoned":  {func(*corev1.Node) {}, true},
		"not Ready": {func(n *corev1.Node) { n.Spec.Unschedulable, n.Status.Conditions = false, nil }, true},
		"not Ready after it ran without a Machine": {func(n *corev1.Node) {
			n.Spec.Unschedulable, n.Status.Conditions = false, nil
			taints.CloseLeftBehind(n)
		}, false},
		"in service":        {func(n *corev1.Node) { n.Spec.Unschedulable = false }, false},
		"another Machine":   {func(n *corev1.Node) { n.Annotations[clusterv1.MachineAnnotation] = "other" }, false},
		"another namespace": {func(n *corev1.Node) { n.Annotations[clusterv1.ClusterNamespaceAnnotation] = "other" }, false},
		"another owner":     {func(n *corev1.Node) { n.Annotations[clusterv1.OwnerKindAnnotation] = "MachineSet" }, false},
	} {
		node := &corev1.Node{Spec: corev1.NodeSpec{Unschedulable: true}}
		node.Annotations = map[string]string{
			clusterv1.MachineAnnotation: "worker", clusterv1.ClusterNamespaceAnnotation: "team", clusterv1.OwnerKindAnnotation: "ScheduledMachine",
		}
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
		row.change(node)
		NewWithT(t).Expect(isOrphanCandidate(node, sm)).To(Equal(row.want), name)
	}
}

func TestIsOrphanCandidateIncludesAReadyNodeOnlyIfItsScheduledMachineIsDeleted(t *testing.T) {
	g := NewWithT(t)
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker"}}
	sm.Status.NodeRef = &v1alpha1.NodeReference{Name: "node", UID: "1"}
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{UID: "1", Annotations: map[string]string{
		clusterv1.MachineAnnotation: "worker", clusterv1.ClusterNamespaceAnnotation: "team", clusterv1.OwnerKindAnnotation: "ScheduledMachine",
	}}}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	g.Expect(isOrphanCandidate(node, sm)).To(BeFalse())
	sm.DeletionTimestamp = new(metav1.Now())
	g.Expect(isOrphanCandidate(node, sm)).To(BeTrue())
}
