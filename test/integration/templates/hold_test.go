//go:build periodic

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

package templates_test

import (
	"path/filepath"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = DescribeTable("The holdUntilTainted patch changes only the pools that opt in", func(file string) {
	template, namespace := filepath.Join(ours, file), newNamespace()
	_, required := settings(template)
	objects := generate(template, namespace, required)
	ensureClasses(template, objects)
	cluster := &clusterv1.Cluster{}
	Expect(runtime.DefaultUnstructuredConverter.FromUnstructured(objects[0].Object, cluster)).To(Succeed())
	// md-0 has taints but does not set holdUntilTainted, like a pool that predates that variable.
	expectations.Variable(variables.NodeTaints, "[{key: team, effect: NoSchedule}]")(&cluster.Spec.Topology)
	expectations.Pool("scheduled", expectations.Override(variables.HoldUntilTainted, "true"))(&cluster.Spec.Topology)
	plain, held := expectations.MachineDeployment(ctx, env.Client, cluster, "md-0"), expectations.MachineDeployment(ctx, env.Client, cluster, "scheduled")

	By("creating the Cluster from the class without the patch")
	class := &clusterv1.ClusterClass{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: cluster.Spec.Topology.ClassRef.Name}}
	shipped := slices.Clone(expectations.Get(ctx, env.Client, class)(Default).Spec.Patches)
	expectations.Edit(ctx, env.Client, class, func(c *clusterv1.ClusterClass) {
		c.Spec.Patches = slices.DeleteFunc(c.Spec.Patches, func(p clusterv1.ClusterClassPatch) bool { return p.Name == variables.HoldUntilTainted })
	})
	Eventually(expectations.Condition(ctx, env.Client, class, clusterv1.ClusterClassVariablesReadyCondition)).Should(HavePrefix("True/"))
	Expect(env.Client.Create(ctx, cluster)).To(Succeed())
	Eventually(registrationTaints(held)).Should(BeEmpty())
	Eventually(registrationTaints(plain)).Should(BeEmpty())
	plainSpec := plain(Default).Spec.Template.Spec

	By("adding the patch")
	expectations.Edit(ctx, env.Client, class, func(c *clusterv1.ClusterClass) { c.Spec.Patches = shipped })
	Eventually(registrationTaints(held)).Should(ConsistOf(map[string]any{"key": v1alpha1.PendingTaint, "effect": "NoSchedule"}))
	Eventually(held).Should(HaveField("Annotations", HaveKeyWithValue("capacity.cluster-autoscaler.kubernetes.io/taints", "workload=batch:NoSchedule")),
		"with default feature gates, the autoscaler's annotation has only the permanent taints")
	heldSpec := held(Default).Spec.Template.Spec

	By("removing nodeTaints, and turning the default off explicitly")
	expectations.EditTopology(ctx, env.Client, cluster,
		expectations.Variable(variables.NodeTaints, ""), expectations.Variable(variables.HoldUntilTainted, "false"),
		expectations.Pool("scheduled", expectations.Override(variables.NodeTaints, "")))
	Eventually(expectations.Condition(ctx, env.Client, cluster, clusterv1.ClusterTopologyReconciledCondition)).Should(HavePrefix("True/"))
	Expect(plain(Default).Spec.Template.Spec).To(Equal(plainSpec), "no rollout")
	Expect(held(Default).Spec.Template.Spec).To(Equal(heldSpec), "no rollout")
},
	Entry("Docker", "cluster-template-clusterclass.yaml"),
	Entry("AWS", "cluster-template-clusterclass-aws.yaml"),
)

// registrationTaints reads the taints with which kubeadm registers a MachineDeployment's Nodes.
func registrationTaints(pool func(Gomega) *clusterv1.MachineDeployment) func(Gomega) []any {
	return func(g Gomega) []any {
		md, template := pool(g), &unstructured.Unstructured{}
		ref := md.Spec.Template.Spec.Bootstrap.ConfigRef
		template.SetGroupVersionKind(bootstrapv1.GroupVersion.WithKind(ref.Kind))
		g.Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: md.Namespace, Name: ref.Name}, template)).To(Succeed())
		taints, _, err := unstructured.NestedSlice(template.Object, "spec", "template", "spec", "joinConfiguration", "nodeRegistration", "taints")
		g.Expect(err).NotTo(HaveOccurred())
		return taints
	}
}
