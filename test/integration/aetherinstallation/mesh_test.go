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
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// The label that every release puts on the objects that it applies.
const (
	memberLabel = "applyset.kubernetes.io/part-of"
	applySetID  = "applyset-lTw01XAwlABq1_yJqy2253iOy0wb80fl9Gm-QhaSmpk-v1"
)

// installMesh creates the objects of the Aether service mesh's chart whose names collide with this provider's objects.
// It also creates a Secret and a Pending Pod in the mesh's Namespace.
func installMesh(helm client.Client) []client.Object {
	GinkgoHelper()
	ofChart := map[string]string{"app.kubernetes.io/managed-by": "Helm"}
	selector := map[string]string{agent.NameLabel: agent.Name, "app.kubernetes.io/instance": "aether"}
	pod := corev1.PodSpec{
		ServiceAccountName: agent.Name,
		Tolerations:        []corev1.Toleration{{Key: gate.TaintKey, Operator: corev1.TolerationOpExists, Effect: gate.TaintEffect}},
		Containers:         []corev1.Container{{Name: "agent", Image: "example.org/agent"}},
	}
	ds := agents()
	ds.Spec.Selector = &metav1.LabelSelector{MatchLabels: selector}
	ds.Spec.Template = corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: selector}, Spec: pod}
	all := []client.Object{
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{
			Name: agent.Namespace, Labels: labels.Merge(ofChart, labels.Set{"pod-security.kubernetes.io/enforce": "privileged"}),
		}},
		&corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name, Labels: ofChart}},
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: "registry"}},
		&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: "starting", Labels: selector}, Spec: pod},
		ds,
	}
	for _, o := range all {
		Expect(helm.Create(ctx, o.DeepCopyObject().(client.Object))).To(Succeed())
	}
	return all
}

// failAsAnEarlierRelease creates the objects that an earlier release applied before it failed on the mesh's existing
// DaemonSet.
func failAsAnEarlierRelease(workload client.Client) {
	GinkgoHelper()
	asManager := client.WithFieldOwner(workload, v1alpha1.AetherFieldManager)
	Expect(asManager.Create(ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{
		Namespace: agent.Namespace, Name: "aether", Labels: map[string]string{"applyset.kubernetes.io/id": applySetID},
	}})).To(Succeed())
	for _, o := range rendered() {
		if !slices.Contains([]string{"DaemonSet", "Deployment"}, o.GetKind()) {
			o.SetLabels(labels.Merge(o.GetLabels(), labels.Set{memberLabel: applySetID}))
			Expect(asManager.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.ForceOwnership)).To(Succeed())
		}
	}
}

var _ = It("An AetherInstallation beside the Aether service mesh names the owner, and leaves the mesh intact", func() {
	workload, err := env.AddWorkload(ctx, "mesh-server", controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
	meshed := register(workload, "mesh")
	mesh := installMesh(client.WithFieldOwner(workload.Client, "helm"))
	node := expectations.Node(ctx, workload.Client, gate.TaintKey+"=true:NoSchedule")

	i := install(meshed.object, "{}")
	waitForCondition(i, "False/"+v1alpha1.OwnedByOthersReason, v1alpha1.AppliedCondition)
	message := conditions.GetMessage(i, v1alpha1.AppliedCondition)
	Expect(message).To(HavePrefix("DaemonSet aether-system/aether-agent is another Aether agent, which belongs to field manager helm, in a Namespace of Helm. "))
	Eventually(expectations.Events(ctx, env.Client, i, v1alpha1.InstallationFailedEvent)).Should(ConsistOf(message))
	remove(i)
	Expect(meshed.takeWrites()).To(BeEmpty())
	Eventually(expectations.Events(ctx, env.Client, i, v1alpha1.RemovedEvent)).Should(ConsistOf(HaveSuffix("aether-agent and its taints were not changed")))

	By("removing an installation whose earlier release has labelled the mesh's objects")
	failAsAnEarlierRelease(workload.Client)
	i = install(meshed.object, "{}")
	waitForCondition(i, "False/"+v1alpha1.OwnedByOthersReason, v1alpha1.AppliedCondition)
	Expect(meshed.takeWrites()).To(BeEmpty())
	remove(i)
	Expect(remainingObjects(workload)).To(ConsistOf("ServiceAccount aether-system/aether-agent", "DaemonSet aether-system/aether-agent"))
	for _, o := range mesh {
		Expect(workload.Client.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
		Expect(o.GetDeletionTimestamp()).To(BeNil(), o.GetName())
		Expect(o.GetLabels()).NotTo(HaveKey(memberLabel))
	}
	Expect(gate.Tainted(expectations.Get(ctx, workload.Client, node)(Default))).To(BeTrue())
})
