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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func officePool() Pool {
	return Of(&clusterv1.MachineDeployment{
		ObjectMeta: metav1.ObjectMeta{Name: "fleet-office-x7k2p", Annotations: map[string]string{}, Labels: map[string]string{
			clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "office", "tier": "dev",
		}},
		Spec: clusterv1.MachineDeploymentSpec{ClusterName: "fleet"},
	})
}

func tier(value string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{"tier": value}}
}

func TestMatchesSelectsPoolsByNameOrLabelsInOneNamespace(t *testing.T) {
	for want, specs := range map[bool][]v1alpha1.ScheduledPoolSpec{
		true: {
			{ClusterName: "fleet", MachineDeployment: "fleet-office-x7k2p"},
			{ClusterName: "fleet", MachineDeployment: "office"},
			{ClusterName: "fleet", Selector: &metav1.LabelSelector{}},
			{Selector: tier("dev")},
		},
		false: {
			{ClusterName: "other", MachineDeployment: "office"},
			{ClusterName: "fleet", MachinePool: "office"},
			{ClusterName: "other", Selector: tier("dev")},
			{ClusterName: "fleet"},
			{Selector: tier("prod")},
			{Selector: tier("not valid")},
		},
	} {
		for _, spec := range specs {
			g, sp := NewWithT(t), &v1alpha1.ScheduledPool{Spec: spec}
			g.Expect(Matches(t.Context(), nil, sp, officePool())).To(Equal(want), "%+v", spec)
			sp.Namespace = "other"
			g.Expect(Matches(t.Context(), nil, sp, officePool())).To(BeFalse())
		}
	}
}

func TestSourcesReportsAnInvalidSelectorOnlyForScheduledPools(t *testing.T) {
	g, scheme, p := NewWithT(t), runtime.NewScheme(), officePool()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "nights"}, Spec: v1alpha1.ScheduledPoolSpec{Selector: tier("not valid")}}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(sp).Build()
	g.Expect((&Evaluator{Reader: c}).Sources(t.Context(), p)).To(BeEmpty())
	p.GetAnnotations()[RecordAnnotation] = "0"
	g.Expect((&Evaluator{Reader: c}).Sources(t.Context(), p)).To(HaveExactElements(HaveField("Problem", ContainSubstring("spec.selector"))))
}

func TestReadyReplicasOfAMachinePoolCountsOnlyNodes(t *testing.T) {
	mp := &clusterv1.MachinePool{Status: clusterv1.MachinePoolStatus{ReadyReplicas: ptr.To[int32](2), NodeRefs: []corev1.ObjectReference{{Name: "a"}}}}
	NewWithT(t).Expect(Of(mp).ReadyReplicas()).To(BeEquivalentTo(1))
}
