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

package aetherguard_test

import (
	"context"
	"path/filepath"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// In these specs, the real Kubernetes controllers create and replace Aether's Pods, and compute the disruption budget.
var _ = Describe("Ten Nodes that run the previous release of Aether", Ordered, expectations.Periodic, func() {
	const broken = "broken"
	var (
		nodes []*corev1.Node
		// While full is true, no new Pod starts.
		full   atomic.Bool
		agents = &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name}}
		guards = &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.GuardName}}
	)

	// install applies the manifests as the manager does, but without minReadySeconds. It checks that a second apply changes nothing.
	install := func(ctx context.Context, folder string) {
		GinkgoHelper()
		for _, o := range expectations.Kustomize(folder) {
			unstructured.RemoveNestedField(o.Object, "spec", "minReadySeconds")
			var generations []int64
			for range 2 {
				applied := o.DeepCopy()
				Expect(admin.Apply(ctx, client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner("manager"), client.ForceOwnership)).To(Succeed(), o.GetName())
				generations = append(generations, applied.GetGeneration())
			}
			Expect(generations[1]).To(Equal(generations[0]), o.GetName())
		}
	}
	rolledOut := func(ctx context.Context) func(Gomega) {
		return func(g Gomega) {
			ds, d := expectations.Get(ctx, admin, agents)(g), expectations.Get(ctx, admin, guards)(g)
			g.Expect([]int64{ds.Status.ObservedGeneration, d.Status.ObservedGeneration}).To(Equal([]int64{ds.Generation, d.Generation}))
			g.Expect([]int32{ds.Status.UpdatedNumberScheduled, ds.Status.NumberAvailable}).To(HaveEach(BeEquivalentTo(len(nodes))))
			g.Expect([]int32{d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.AvailableReplicas}).To(HaveEach(*d.Spec.Replicas))
		}
	}
	expectNoneClosed := func(ctx context.Context, r *replica) {
		GinkgoHelper()
		r.clock.Step(time.Hour)
		for _, node := range nodes {
			r.reconcile(ctx, node.Name)
			Expect(writes(node)).To(BeEmpty())
		}
	}
	pods := func(ctx context.Context, name string) func(Gomega) []corev1.Pod {
		return func(g Gomega) []corev1.Pod {
			list := &corev1.PodList{}
			g.Expect(admin.List(ctx, list, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: name})).To(Succeed())
			return list.Items
		}
	}

	BeforeAll(func(ctx SpecContext) {
		others, theirs := cluster, admin
		DeferCleanup(func() { cluster, admin = others, theirs })
		server, c := expectations.StartServer(controlplane.Options{
			Name: "rollout", Audit: true, SharedEtcd: cluster,
			// The Nodes send no heartbeats.
			ControllerManager: true, ControllerManagerArgs: []string{"--controllers=*,-node-lifecycle-controller"},
		})
		cluster, admin = server, c
		lasting, cancel := context.WithCancel(context.Background())
		DeferCleanup(cancel)
		expectations.SimulatePods(lasting, c, home, func(pod *corev1.Pod) bool { return pod.Spec.Containers[0].Image != broken && !full.Load() })
		expectations.Create(ctx, admin, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: home}})
		for range 10 {
			nodes = append(nodes, expectations.Node(ctx, admin))
		}
		sources := filepath.Join(GinkgoT().TempDir(), "released")
		Expect(released.Unpack(ctx, released.Latest, sources)).To(Succeed())
		install(ctx, filepath.Join(sources, "agent", "manifests", manifests.Base))
		Eventually(rolledOut(ctx)).Should(Succeed())
	})

	It("are not tainted by an upgrade, and only one is tainted by an update whose agents do not start", func(ctx SpecContext) {
		By("electing the new guard before all agents are replaced")
		install(ctx, "agent/manifests/"+manifests.Base)
		r := lead(ctx)
		Eventually(func(g Gomega) {
			r.clock.Step(10 * time.Second)
			rolledOut(ctx)(g)
		}).Should(Succeed())
		expectNoneClosed(ctx, r)

		By("rolling out agents that do not start")
		use := func(image string) {
			GinkgoHelper()
			expectations.Edit(ctx, admin, agents, func(ds *appsv1.DaemonSet) { ds.Spec.Template.Spec.Containers[0].Image = image })
		}
		image := agents.Spec.Template.Spec.Containers[0].Image
		use(broken)
		Eventually(pods(ctx, agent.Name)).Should(ContainElement(HaveField("Spec.Containers", ContainElement(HaveField("Image", broken)))))
		tainted := func(g Gomega) (names []string) {
			r.clock.Step(grace)
			for _, node := range nodes {
				r.reconcile(ctx, node.Name)
				if len(taints(ctx, node)(g)) > 0 {
					names = append(names, node.Name)
				}
			}
			return names
		}
		Eventually(tainted).Should(HaveLen(1))
		Consistently(tainted).Should(HaveLen(1))

		By("reverting the update")
		use(image)
		Eventually(rolledOut(ctx)).Should(Succeed())
	})

	It("can all be drained together, even if no replacement guard can start", func(ctx SpecContext) {
		install(ctx, "agent/manifests/"+manifests.Base)
		Eventually(rolledOut(ctx)).Should(Succeed())
		budget := &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.GuardName}}
		Eventually(expectations.Get(ctx, admin, budget)).Should(HaveField("Status.CurrentHealthy", BeEquivalentTo(2)))
		Eventually(pods(ctx, agent.GuardName)).Should(HaveLen(2))
		full.Store(true)
		DeferCleanup(func() { full.Store(false) })

		evict := func(pod corev1.Pod) {
			GinkgoHelper()
			eviction := &policyv1.Eviction{ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name}}
			Expect(admin.SubResource("eviction").Create(ctx, &pod, eviction)).To(Succeed())
			Eventually(expectations.Gone(ctx, admin, &pod)).Should(BeTrue())
		}
		for _, pod := range pods(ctx, agent.GuardName)(Default) {
			evict(pod)
		}
		By("running a guard that is not Ready")
		Eventually(pods(ctx, agent.GuardName)).Should(HaveLen(2))
		next := pods(ctx, agent.GuardName)(Default)[0]
		pending := client.MergeFrom(next.DeepCopy())
		next.Status.Phase = corev1.PodRunning
		Expect(admin.Status().Patch(ctx, &next, pending)).To(Succeed())
		evict(next)
	})
})
