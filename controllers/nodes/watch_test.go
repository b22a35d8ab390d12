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
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
)

func TestCreatedInTaintedPoolAcceptsAMachineLongBeforeItsProviderID(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	plain := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Name: "plain"}}
	tainted := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Name: "tainted", Annotations: map[string]string{}}}
	initial.Declaration{Taints: []v1alpha1.NodeTaint{{Key: "team", Effect: "NoSchedule"}}}.RecordIn(tainted.Annotations, time.Now())
	r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(plain, tainted).Build()}

	for name, want := range map[string]bool{plain.Name: false, tainted.Name: true} {
		machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{clusterv1.MachineDeploymentNameLabel: name}}}
		g.Expect(r.createdInTaintedPool(t.Context()).Create(event.CreateEvent{Object: machine})).To(Equal(want), name)
	}
}
