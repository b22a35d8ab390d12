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

package aetherinstallation

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func ofRelease(release, namespace, name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: namespace, Name: name,
		Labels:      map[string]string{managedByLabel: helm, partOfLabel: "aether"},
		Annotations: map[string]string{helmReleaseAnnotation: release},
	}
}

func meshAgent(namespace, name string) *appsv1.DaemonSet {
	ds := &appsv1.DaemonSet{ObjectMeta: ofRelease("mesh", namespace, name)}
	ds.Spec.Template.Labels = map[string]string{agent.NameLabel: agent.Name}
	ds.Spec.Template.Spec = corev1.PodSpec{ServiceAccountName: name, Containers: []corev1.Container{{Name: "agent", Image: "mesh"}}}
	return ds
}

// fromBase returns the objects of the kustomize base, with the given label added to each.
func fromBase(g Gomega, label, value string) (objects []client.Object) {
	for _, o := range renderWithDirs(g, usual) {
		o = o.DeepCopy()
		o.SetAnnotations(nil)
		g.Expect(unstructured.SetNestedField(o.Object, value, "metadata", "labels", label)).To(Succeed())
		objects = append(objects, o)
	}
	return objects
}

func TestFindConflictAdoptsOnlyTheKustomizeBase(t *testing.T) {
	base := fromBase(NewWithT(t), "team", "network")
	baseWithoutAgent := fromBase(NewWithT(t), "team", "network")
	baseWithoutAgent[indexOf(renderWithDirs(NewWithT(t), usual), agentsID)].SetName("other")
	labelled := &corev1.ServiceAccount{ObjectMeta: ofRelease("mesh", agent.Namespace, agent.Name)}
	labelled.Labels[memberLabel] = applySetID
	for name, row := range map[string]struct {
		existing []client.Object
		conflict string
	}{
		"an empty cluster":             {},
		"the Namespace of a chart":     {existing: []client.Object{&corev1.Namespace{ObjectMeta: ofRelease("secrets", "", agent.Namespace)}}},
		"the kustomize base":           {existing: base},
		"the base, installed by Helm":  {existing: fromBase(NewWithT(t), managedByLabel, helm)},
		"the base with a second agent": {baseWithoutAgent, "DaemonSet aether-system/other is another Aether agent"},
		"the mesh": {
			[]client.Object{meshAgent(agent.Namespace, agent.Name)},
			"DaemonSet aether-system/aether-agent is another Aether agent, which belongs to Helm release mesh. ",
		},
		"the mesh under another name": {[]client.Object{meshAgent("mesh", "mesh-aether-agent")}, "DaemonSet mesh/mesh-aether-agent is another Aether agent"},
		"the mesh's ServiceAccount, which an earlier release has labelled": {
			[]client.Object{labelled},
			"ServiceAccount aether-system/aether-agent already exists and belongs to Helm release mesh. ",
		},
		"a user's ClusterRole": {[]client.Object{&rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: agent.Name}}}, "ClusterRole aether-agent already exists"},
		"a user's ConfigMap": {
			[]client.Object{&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: parentKey.Namespace, Name: parentKey.Name}}},
			"ConfigMap aether-system/aether already exists",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			live := fake.NewClientBuilder().WithObjects(row.existing...).Build()
			inv, err := readInventory(t.Context(), live, false)
			g.Expect(err).NotTo(HaveOccurred())
			agents, err := readAgents(t.Context(), live)
			g.Expect(err).NotTo(HaveOccurred())
			s := &scope{installation: &v1alpha1.AetherInstallation{}}
			conflict, err := s.findConflict(t.Context(), live, inv, agents, renderWithDirs(g, usual))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(conflict).To(HavePrefix(row.conflict))
			g.Expect(conflict == "").To(Equal(row.conflict == ""), conflict)
		})
	}
}

func TestUninstallRunsNoCleanupBesideAnotherAgent(t *testing.T) {
	uninstall, err := renderer.Uninstall(v1alpha1.AetherSpec{})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for name, row := range map[string]struct {
		existing []client.Object
		outcome  syncOutcome
	}{
		"it waits while both agents exist":           {append(fromBase(NewWithT(t), memberLabel, applySetID), meshAgent("mesh", "agent")), syncBlocked},
		"it skips the Nodes of a replaced agent too": {[]client.Object{meshAgent(agent.Namespace, agent.Name)}, syncComplete},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			live := fake.NewClientBuilder().WithObjects(row.existing...).Build()
			inv, err := readInventory(t.Context(), live, false)
			g.Expect(err).NotTo(HaveOccurred())
			s := &scope{installation: &v1alpha1.AetherInstallation{}, state: newClusterState(), deleting: true}
			s.installation.Status.ReadyGeneration = 1
			result, err := (&Reconciler{}).syncLive(t.Context(), s, live, inv, uninstall)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(result.outcome).To(Equal(row.outcome))
			g.Expect(result.foreignAgent != nil).To(Equal(row.outcome == syncComplete))
			g.Expect(getParent(t.Context(), live)).To(BeNil(), "nothing was applied")
		})
	}
}

func TestMustKeepTheObjectsThatOthersOwnOrUse(t *testing.T) {
	const helmLabel = `{"f:metadata": {"f:labels": {"f:app.kubernetes.io/managed-by": {}}}}`
	mesh := meshAgent(agent.Namespace, agent.Name)
	role := rbacv1.SchemeGroupVersion.WithKind("Role")
	for name, row := range map[string]struct {
		kind         schema.GroupVersionKind
		helmLabel    bool
		manager      string
		foreignAgent *appsv1.DaemonSet
		keep         bool
	}{
		"the Namespace":                            {kind: namespaceKind, keep: true},
		"an object of a chart":                     {kind: serviceAccountKind, helmLabel: true, manager: "helm", keep: true},
		"an object that a patch labels":            {kind: serviceAccountKind, helmLabel: true, manager: v1alpha1.AetherFieldManager},
		"an adopted agent from a chart":            {kind: daemonSetKind, helmLabel: true, manager: "helm"},
		"an object that a user has edited":         {kind: role, manager: "kubectl"},
		"a user's object beside another agent":     {kind: role, manager: "kubectl", foreignAgent: mesh, keep: true},
		"the manager's object beside the mesh":     {kind: role, manager: v1alpha1.AetherFieldManager, foreignAgent: mesh},
		"the ServiceAccount that the mesh runs as": {kind: serviceAccountKind, manager: v1alpha1.AetherFieldManager, foreignAgent: mesh, keep: true},
	} {
		o := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name}}
		o.SetGroupVersionKind(row.kind)
		o.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: row.manager, FieldsV1: metav1.NewFieldsV1(helmLabel)}}
		if row.helmLabel {
			o.Labels = map[string]string{managedByLabel: helm}
		}
		NewWithT(t).Expect(mustKeep(o, row.foreignAgent)).To(Equal(row.keep), name)
	}
}
