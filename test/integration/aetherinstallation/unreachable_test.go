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
	"net/http"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

const unreachable = "Unknown/ClusterUnreachable"

var _ = Describe("An AetherInstallation with connection failures", expectations.Periodic, func() {
	It("is deleted at once if the workload cluster was never reachable", func() {
		never := register(one, "never")
		Expect(never.proxy.Close()).To(Succeed())
		i := install(never.object, "")
		Eventually(expectations.Message(ctx, env.Client, i, v1alpha1.AppliedCondition)).Should(ContainSubstring("Secret never-kubeconfig"))
		Expect(environment.Condition(i, v1alpha1.AppliedCondition)).To(Equal(unreachable))
		Expect(env.Client.Delete(ctx, i)).To(Succeed())
		Expect(expectations.Gone(ctx, env.Client, i)(Default)).To(BeTrue())
	})

	It("completes an interrupted install when the workload cluster is reachable again", func() {
		far := register(one, "interrupted")
		var down atomic.Bool
		endOutage := far.proxy.OnRequest(func(r *http.Request) fault.Action {
			if d := fault.Describe(r); d.Write() && d.Resource == "daemonsets" {
				down.Store(true)
			}
			if down.Load() {
				return fault.Drop
			}
			return fault.Pass
		})
		// Use new images, so that the install must write even if earlier specs left objects.
		i := install(far.object, quick+"images: {agent: another, guard: another}")
		Eventually(down.Load).Should(BeTrue(), dumpStatus(i))
		waitForCondition(i, unreachable)
		endOutage()
		waitForCondition(i, running)
	})

	It("corrects drift with the new kubeconfig right after a credential rotation", func() {
		far := register(one, "rotated")
		i := install(far.object, quick)
		waitForCondition(i, running)
		far.reconcileTwice(i)
		before := content(agents())(Default)
		proxy := expectations.Proxy(one.Config())
		kubeconfig, err := proxy.Kubeconfig()
		Expect(err).NotTo(HaveOccurred())
		// The manager reconnects with the new credentials at the next renewal of its Node watch, or at once if the renewal is rejected.
		far.proxy.OnRequest(func(r *http.Request) fault.Action {
			if d := fault.Describe(r); r.URL.Path == "/" || d.Resource == "nodes" && d.Verb == "watch" {
				return fault.Pass
			}
			return fault.Fail(http.StatusUnauthorized)
		})
		s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: secret.Name(far.object.Name, secret.Kubeconfig)}}
		expectations.Edit(ctx, env.Client, s, func(s *corev1.Secret) { s.Data[secret.KubeconfigDataName] = kubeconfig })
		var by atomic.Value
		proxy.OnRequest(func(r *http.Request) fault.Action {
			if d := fault.Describe(r); d.Write() {
				by.CompareAndSwap(nil, r.UserAgent())
			}
			return fault.Pass
		})
		changeImage()
		Eventually(content(agents())).Should(Equal(before), dumpStatus(i))
		Expect(by.Load()).To(ContainSubstring(" aetherinstallation "))
	})

	It("names the remedies if an unreachable workload cluster blocks the uninstall", func() {
		far := register(one, "dark")
		i := install(far.object, quick)
		waitForCondition(i, running)
		Expect(far.proxy.Close()).To(Succeed())
		Expect(env.Client.Delete(ctx, i)).To(Succeed())
		Eventually(expectations.Message(ctx, env.Client, i, v1alpha1.ReadyCondition)).Should(
			And(ContainSubstring("delete the Cluster"), ContainSubstring("deletionPolicy to Orphan")))
		Expect(environment.Condition(i, v1alpha1.ReadyCondition)).To(Equal(unreachable))
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan })
		Eventually(expectations.Gone(ctx, env.Client, i)).Should(BeTrue())
	})

	It("is deleted without an uninstall if its Cluster is deleted", func() {
		doomed := register(one, "doomed")
		i := install(doomed.object, quick)
		waitForCondition(i, running)
		doomed.reconcileTwice(i)
		By("deleting the AetherInstallation of an earlier Cluster with the same name")
		change(i, func(i *v1alpha1.AetherInstallation) {
			i.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
		})
		waitForCondition(i, "True/Paused", v1alpha1.PausedCondition)
		change(i, func(i *v1alpha1.AetherInstallation) { i.OwnerReferences[0].UID = "earlier" })
		Expect(env.Client.Delete(ctx, i)).To(Succeed())
		change(i, func(i *v1alpha1.AetherInstallation) { i.Annotations = nil })
		Eventually(expectations.Gone(ctx, env.Client, i)).Should(BeTrue(), dumpStatus(i))
		By("deleting the current Cluster")
		i = install(doomed.object, quick)
		waitForCondition(i, running)
		Expect(env.Client.Delete(ctx, doomed.object)).To(Succeed())
		Eventually(expectations.Gone(ctx, env.Client, i)).Should(BeTrue(), dumpStatus(i))
		Eventually(expectations.Gone(ctx, env.Client, doomed.object)).Should(BeTrue())
		Expect(doomed.takeWrites()).To(BeEmpty())
	})
})
