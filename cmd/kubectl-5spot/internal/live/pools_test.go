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

package live

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Times are shown in the schedule's time zone, whether a Machine is found by its own name or by its Node's.
func TestNamedReturnsSharedScheduleTimezone(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{corev1.AddToScheme, clusterv1.AddToScheme, v1alpha1.AddToScheme} {
		g.Expect(add(scheme)).To(Succeed())
	}
	key := client.ObjectKey{Namespace: "team", Name: "worker"}
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, UID: "1"}}
	sm.Spec.Schedule.Timezone, sm.Spec.Schedule.Ref = "UTC", &v1alpha1.ScheduleReference{Name: "office-hours"}
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{
		Namespace: key.Namespace, Name: key.Name, Labels: map[string]string{v1alpha1.ScheduledMachineLabel: key.Name},
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(sm, v1alpha1.GroupVersion.WithKind("ScheduledMachine"))},
	}}
	machine.Status.NodeRef.Name = "ip-10-0-42-17"
	shared := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: "office-hours"}}
	shared.Spec.Timezone = "Europe/Berlin"
	r := NewReader(fake.NewClientBuilder().WithScheme(scheme).WithObjects(sm, machine, shared).Build(), "")

	found, err := r.Named(t.Context(), client.ObjectKey{Namespace: key.Namespace, Name: "ip-10-0-42-17"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(found).To(HaveLen(1))
	g.Expect(found[0].Timezone).To(Equal("Europe/Berlin"))
}
