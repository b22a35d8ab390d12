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

package scheduledmachine

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// A restore from backup drops owner references.
func TestOwnershipWithoutOwnerReferences(t *testing.T) {
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}}
	sm.Spec.ClusterName = "prod"
	owner := func(group, kind string, uid types.UID, controller bool) metav1.OwnerReference {
		return metav1.OwnerReference{APIVersion: group + "/v1", Kind: kind, Name: "worker", UID: uid, Controller: ptr.To(controller)}
	}
	type owners = []metav1.OwnerReference
	labelled := func(cluster, sm string) map[string]string {
		return map[string]string{clusterv1.ClusterNameLabel: cluster, v1alpha1.ScheduledMachineLabel: sm}
	}
	for name, row := range map[string]struct {
		labels map[string]string
		owners owners
		// whether it is ours as a Machine, and as the child of a Machine with the UID 2
		machine, child bool
	}{
		"no owner":                              {labelled("prod", "worker"), nil, true, true},
		"the Cluster adopted it":                {labelled("prod", "worker"), owners{owner("cluster.x-k8s.io", "Cluster", "3", false)}, true, true},
		"controlled by the Machine":             {labelled("prod", "worker"), owners{owner("cluster.x-k8s.io", "Machine", "2", true)}, false, true},
		"controlled by a MachineSet":            {labelled("prod", "worker"), owners{owner("cluster.x-k8s.io", "MachineSet", "4", true)}, false, false},
		"owned by an earlier ScheduledMachine":  {labelled("prod", "worker"), owners{owner("5spot.finos.org", "ScheduledMachine", "0", false)}, false, false},
		"labelled for another ScheduledMachine": {labelled("prod", "other"), nil, false, false},
		"labelled for another Cluster":          {labelled("test", "worker"), nil, false, false},
		"no labels":                             {nil, nil, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "worker", Labels: row.labels, OwnerReferences: row.owners}}
			g.Expect(ownsMachine(sm, machine)).To(BeFalse(), "what it names is not ours")
			machine.Spec.InfrastructureRef.Name, machine.Spec.Bootstrap.ConfigRef.Name = "worker", "worker"
			g.Expect(ownsMachine(sm, machine)).To(Equal(row.machine))

			o := observed{sm: sm, machine: &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{UID: "2"}}}
			child := &metav1.ObjectMeta{Name: "worker", Labels: row.labels, OwnerReferences: row.owners}
			g.Expect(o.ownsChild(child)).To(Equal(name == "controlled by the Machine"), "without a source hash, only the Machine proves ownership")
			child.Annotations = map[string]string{v1alpha1.SourceHashAnnotation: "0"}
			g.Expect(o.ownsChild(child)).To(Equal(row.child))
		})
	}
}

// Deleting the infrastructure of a Machine that another owner has taken over would stop it without a
// drain.
func TestOwnsChildExcludesChildrenOfForeignMachine(t *testing.T) {
	g, o := NewWithT(t), newObserved(schedule.Off)
	taken := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "worker", UID: "2"}}
	host := &metav1.ObjectMeta{Name: "worker", OwnerReferences: []metav1.OwnerReference{
		ownerReference(o.sm, scheduledMachineKind), *metav1.NewControllerRef(taken, clusterv1.GroupVersion.WithKind("Machine")),
	}}
	g.Expect(o.ownsChild(host)).To(BeTrue())
	o.nameConflict = taken
	g.Expect(o.ownsChild(host)).To(BeFalse())
}

func TestOwnsSecret(t *testing.T) {
	const group = "bootstrap.cluster.x-k8s.io/v1beta2"
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Name: "worker", UID: "1"}, Spec: validSpec()}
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
			NewWithT(t).Expect(observed{sm: sm, sources: providers.Sources(sm.Spec)}.ownsSecret(secret)).To(Equal(row.left))
		})
	}
}
