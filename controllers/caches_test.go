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

package controllers

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestTrimManagedFieldsKeepsOnlyEntriesInUse(t *testing.T) {
	ours, status, others := metav1.ManagedFieldsEntry{Manager: v1alpha1.FieldManager},
		metav1.ManagedFieldsEntry{Manager: v1alpha1.FieldManager, Subresource: "status"}, metav1.ManagedFieldsEntry{Manager: "kubectl"}
	for name, row := range map[string]struct {
		o    client.Object
		kept []metav1.ManagedFieldsEntry
	}{
		"a Machine":           {&clusterv1.Machine{}, []metav1.ManagedFieldsEntry{ours}},
		"a MachineDeployment": {&clusterv1.MachineDeployment{}, []metav1.ManagedFieldsEntry{others, ours, status}},
		"a MachinePool":       {&clusterv1.MachinePool{}, []metav1.ManagedFieldsEntry{others, ours, status}},
		"another object":      {&v1alpha1.ScheduledMachine{}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			row.o.SetManagedFields([]metav1.ManagedFieldsEntry{others, ours, status})
			kept, err := trimManagedFields(row.o)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(kept.(client.Object).GetManagedFields()).To(Equal(row.kept))
		})
	}
}

func TestTrimSecretKeepsOnlyKubeconfigs(t *testing.T) {
	for name, entries := range map[string]int{"prod-kubeconfig": 1, "prod-ca": 0} {
		stored := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name}, Data: map[string][]byte{"value": nil}}
		NewWithT(t).Expect(trimSecret(stored)).To(HaveField("Data", HaveLen(entries)), name)
	}
}
