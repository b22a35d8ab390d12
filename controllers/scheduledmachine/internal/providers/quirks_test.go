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

package providers

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestProviderSecretNames(t *testing.T) {
	host := func(kind string, spec map[string]any) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{"kind": kind, "spec": spec}}
	}
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker"}}
	for _, row := range []struct {
		bootstrap      string
		infrastructure *unstructured.Unstructured
		data, userData string
	}{
		{"KubeadmConfig", host("DockerMachine", nil), "worker", ""},
		{"TalosConfig", host("Metal3Machine", nil), "worker-bootstrap-data", ""},
		{"KubeadmConfig", host("KubevirtMachine", nil), "worker", "worker-userdata"},
		{"KubeadmConfig", host("KubevirtMachine", map[string]any{"infraClusterSecretRef": map[string]any{"name": "other"}}), "worker", ""},
	} {
		t.Run(row.bootstrap+" on "+row.infrastructure.GetKind(), func(t *testing.T) {
			g := NewWithT(t)
			kind := schema.GroupKind{Kind: row.bootstrap}
			g.Expect(BootstrapSecretName(sm, kind)).To(Equal(row.data))
			g.Expect(UserDataSecretName(sm, kind, row.infrastructure)).To(Equal(row.userData))
		})
	}
}
