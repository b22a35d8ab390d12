//go:build integration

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

package aetherinstallation_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// quick makes agents available as soon as they are Ready, and makes their Pods terminate at once.
const quick = `
patches:
- {target: {kind: DaemonSet}, patch: '[{"op": "remove", "path": "/spec/minReadySeconds"}]'}
- {target: {group: apps}, patch: '[{"op": "replace", "path": "/spec/template/spec/terminationGracePeriodSeconds", "value": 0}]'}
`

// running is the Ready condition of a healthy AetherInstallation.
const running = "True/Running"

// install creates an AetherInstallation with a spec in YAML. Aether stays in the workload cluster after the test, because adopting
// it is faster than installing it again.
func install(c *clusterv1.Cluster, spec string) *v1alpha1.AetherInstallation {
	GinkgoHelper()
	i := &v1alpha1.AetherInstallation{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: c.Name},
		Spec:       v1alpha1.AetherInstallationSpec{ClusterName: c.Name, AddonName: "fleet", Release: manifests.Release()},
	}
	Expect(yaml.UnmarshalStrict([]byte(spec), &i.Spec.AetherSpec)).To(Succeed())
	Expect(env.Client.Create(ctx, i)).To(Succeed())
	DeferCleanup(func() {
		err := environment.Edit(ctx, env.Client, i, func(i *v1alpha1.AetherInstallation) {
			i.Annotations, i.Spec.DeletionPolicy = nil, v1alpha1.DeletionPolicyOrphan
		})
		Expect(client.IgnoreNotFound(err)).To(Succeed())
		expectations.Delete(ctx, env.Client, i)
	})
	return i
}

// remove deletes an AetherInstallation, and uninstalls Aether.
func remove(i *v1alpha1.AetherInstallation) {
	GinkgoHelper()
	Expect(env.Client.Delete(ctx, i)).To(Succeed())
	Eventually(expectations.Gone(ctx, env.Client, i)).Should(BeTrue(), dumpStatus(i))
}

// change edits an AetherInstallation as its AetherAddon does.
func change(i *v1alpha1.AetherInstallation, change func(*v1alpha1.AetherInstallation)) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, i, change)
}

// waitForCondition waits until a condition has the given "Status/Reason". The condition type defaults to Ready.
func waitForCondition(i *v1alpha1.AetherInstallation, is string, conditionType ...string) {
	GinkgoHelper()
	Eventually(expectations.Condition(ctx, env.Client, i, append(conditionType, v1alpha1.ReadyCondition)[0])).Should(Equal(is), dumpStatus(i))
}

// dumpStatus returns the whole status, for a failure message.
func dumpStatus(i *v1alpha1.AetherInstallation) func() string {
	return func() string {
		text, err := yaml.Marshal(i.Status)
		Expect(err).NotTo(HaveOccurred())
		return string(text)
	}
}

// reconcileTwice triggers two reconciles of a Ready AetherInstallation, and returns the result of takeRequests.
func (c *cluster) reconcileTwice(i *v1alpha1.AetherInstallation) []string {
	GinkgoHelper()
	for _, policy := range []v1alpha1.DeletionPolicy{v1alpha1.DeletionPolicyOrphan, v1alpha1.DeletionPolicyDelete} {
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.DeletionPolicy = policy })
		waitForCondition(i, running)
	}
	return c.takeRequests()
}

func agents() *appsv1.DaemonSet {
	return &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name}}
}

func guard() *appsv1.Deployment {
	return &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.GuardName}}
}

// rendered returns the objects that install Aether with the default spec.
func rendered() []*unstructured.Unstructured {
	GinkgoHelper()
	all, err := aether.NewRenderer(manifests.Files, manifests.ReleaseFor, manifests.Source, manifests.Version, nil).Install(v1alpha1.AetherSpec{})
	Expect(err).NotTo(HaveOccurred())
	return all
}

// guardState returns the objects that a running guard creates.
func guardState() []client.Object {
	return []client.Object{
		&corev1.ConfigMap{ObjectMeta: guard().ObjectMeta},
		&coordinationv1.Lease{ObjectMeta: guard().ObjectMeta},
	}
}

// remainingObjects lists Aether's objects that exist in a workload cluster, except for the Namespace.
func remainingObjects(w *environment.Workload) []string {
	GinkgoHelper()
	all := append(guardState(), &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: "aether"}})
	for _, o := range rendered() {
		all = append(all, o)
	}
	var found []string
	for _, o := range all {
		kind, err := w.Client.GroupVersionKindFor(o)
		Expect(err).NotTo(HaveOccurred())
		if kind.Kind != "Namespace" && !expectations.Gone(ctx, w.Client, o)(Default) {
			found = append(found, kind.Kind+" "+client.ObjectKeyFromObject(o).String())
		}
	}
	return found
}
