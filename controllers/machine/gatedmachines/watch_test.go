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

package gatedmachines

import (
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodes/nodegate"
)

func TestMayNeedConditionIsFalseOnlyWithoutAnyGate(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	prod := metav1.ObjectMeta{Namespace: "team", Name: "prod"}
	machine := &clusterv1.Machine{ObjectMeta: prod, Spec: clusterv1.MachineSpec{ClusterName: prod.Name}}
	mayNeedCondition := func(objects ...client.Object) bool {
		r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build(), Gates: &nodegate.Reconciler{}}
		return r.mayNeedCondition(t.Context(), machine)
	}
	g.Expect(mayNeedCondition(&v1alpha1.NodeGate{ObjectMeta: prod})).To(BeFalse(), "there is no Node")

	machine.Status.NodeRef.Name = "node"
	g.Expect(mayNeedCondition()).To(BeFalse())
	g.Expect(mayNeedCondition(&v1alpha1.NodeGate{ObjectMeta: prod})).To(BeTrue())
	g.Expect(mayNeedCondition(&v1alpha1.AetherInstallation{ObjectMeta: prod})).To(BeTrue())

	machine.Spec.ReadinessGates = []clusterv1.MachineReadinessGate{{ConditionType: v1alpha1.NodeGatedCondition}}
	g.Expect(mayNeedCondition()).To(BeTrue(), "the Machine waits for the condition")

	machine.Spec.ReadinessGates = nil
	machine.Status.Conditions = []metav1.Condition{{Type: v1alpha1.NodeGatedCondition}}
	g.Expect(mayNeedCondition()).To(BeTrue(), "the condition of a deleted gate must be removed")
}
