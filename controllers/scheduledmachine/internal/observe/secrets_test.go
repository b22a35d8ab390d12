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

package observe

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
)

func TestOwnsSecret(t *testing.T) {
	const group = "bootstrap.cluster.x-k8s.io/v1beta2"
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Name: "worker", UID: "1"}, Spec: ValidSpec()}
	sm.Spec.ClusterName = "prod"
	sm.Spec.BootstrapSpec = &v1alpha1.EmbeddedObject{APIVersion: group, Kind: "KubeadmConfig"}
	sm.Status.BootstrapRef = &v1alpha1.ObjectReference{APIVersion: group, Kind: "TalosConfig"}
	owner := func(kind, name string) []metav1.OwnerReference {
		return []metav1.OwnerReference{{APIVersion: group, Kind: kind, Name: name, UID: "gone"}}
	}
	for name, row := range map[string]struct {
		owners  []metav1.OwnerReference
		kind    corev1.SecretType
		cluster string
		key     string
		left    bool
	}{
		"owned by the previous bootstrap object":           {owner("KubeadmConfig", "worker"), clusterv1.ClusterSecretType, "prod", "value", true},
		"owned by a bootstrap object of the previous kind": {owner("TalosConfig", "worker"), corev1.SecretTypeOpaque, "prod", "value", true},
		"owned by another bootstrap object":                {owner("KubeadmConfig", "other"), clusterv1.ClusterSecretType, "prod", "value", false},
		"owned by another kind":                            {owner("KubeadmControlPlane", "worker"), clusterv1.ClusterSecretType, "prod", "value", false},
		"restored without owners":                          {nil, clusterv1.ClusterSecretType, "prod", "value", true},
		"restored for another Cluster":                     {nil, clusterv1.ClusterSecretType, "test", "value", false},
		"a user's certificate":                             {nil, clusterv1.ClusterSecretType, "prod", "tls.crt", false},
		"a user's opaque Secret":                           {nil, corev1.SecretTypeOpaque, "prod", "value", false},
	} {
		t.Run(name, func(t *testing.T) {
			secret := &corev1.Secret{Type: row.kind, Data: map[string][]byte{row.key: nil}}
			secret.OwnerReferences, secret.Labels = row.owners, map[string]string{clusterv1.ClusterNameLabel: row.cluster}
			NewWithT(t).Expect(ownsSecret(state.Snapshot{ScheduledMachine: sm, Sources: providers.Sources(sm.Spec)}, secret)).To(Equal(row.left))
		})
	}
}
