//go:build e2e && periodic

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

package bypassed_test

import (
	"os"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var _ = It("The Pods of a StatefulSet that start before the agent end up with Aether, and Pods from before the installation stay", func() {
	ctx, env := expectations.Start(environment.Options{Shared: true, CoreUnlimited: true})
	workload, err := cluster.Start(ctx, controlplane.Options{Name: "overtaken", Out: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(workload.Stop)
	registered, err := env.Register(ctx, "overtaken", workload.Config())
	Expect(err).NotTo(HaveOccurred())
	expectations.StartManager(env, environment.ManagerOptions{})
	node, err := workload.AddNode(ctx, "one", cluster.WithTaints())
	Expect(err).NotTo(HaveOccurred())
	Expect(node.WaitForBoot(ctx)).To(Succeed())

	pods := func(app string) func(Gomega) []corev1.Pod {
		return func(g Gomega) []corev1.Pod {
			list := &corev1.PodList{}
			g.Expect(workload.Client.List(ctx, list, client.MatchingLabels{"app": app})).To(Succeed())
			return list.Items
		}
	}
	startStatefulSet := func(app string, replicas int32) []corev1.Pod {
		GinkgoHelper()
		labels := map[string]string{"app": app}
		Expect(workload.Client.Create(ctx, &appsv1.StatefulSet{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: app},
			Spec: appsv1.StatefulSetSpec{
				Replicas: &replicas, PodManagementPolicy: appsv1.ParallelPodManagement, Selector: &metav1.LabelSelector{MatchLabels: labels},
				Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: cluster.PodFor(node.Name()).Spec},
			},
		})).To(Succeed())
		Eventually(pods(app)).Should(And(HaveLen(int(replicas)), HaveEach(runAfterRestarts(0))))
		return pods(app)(Default)
	}
	haveAether := WithTransform(func(pod corev1.Pod) (bool, error) { return cluster.Attached(&pod, node) }, BeTrue())

	older := startStatefulSet("older", 1)

	By("installing Aether, whose agent cannot start yet")
	addon := &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: registered.Namespace, Name: "aether"}}
	addon.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan
	addon.Spec.Patches = []v1alpha1.Patch{{Target: &v1alpha1.PatchTarget{Kind: "DaemonSet"}, Patch: waitForPermit}}
	expectations.Create(ctx, env.Client, addon)
	installation := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Namespace: registered.Namespace, Name: registered.Name}}
	Eventually(expectations.Condition(ctx, env.Client, installation, v1alpha1.GuardReadyCondition)).Should(HavePrefix("True"))
	Expect(startStatefulSet("db", 4)).To(HaveEach(Not(haveAether)))

	By("letting the agent start")
	Expect(os.Mkdir(node.Path(permit), 0o700)).To(Succeed())
	Eventually(pods("db")).Should(And(HaveLen(4), HaveEach(And(haveAether, runAfterRestarts(0)))))
	Eventually(expectations.Events(ctx, env.Client, installation, v1alpha1.EarlyPodEvictedEvent)).Should(HaveLen(4))
	Eventually(expectations.Message(ctx, env.Client, installation, aether.PodsBypassedCondition)).Should(MatchRegexp(`^1 Pod\(s\) run without Aether.*: default/older-0\. `))
	Expect(pods("older")(Default)).To(ConsistOf(HaveField("UID", older[0].UID)))
})
