//go:build e2e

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

package clusterctl_test

import (
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/management"
)

// managerPod returns the only Pod of a provider's manager that is not terminating.
func managerPod(on *management.Cluster, provider string) *corev1.Pod {
	GinkgoHelper()
	pods := &corev1.PodList{}
	Expect(on.Client.List(ctx, pods, client.MatchingLabels{clusterv1.ProviderNameLabel: provider})).To(Succeed())
	pods.Items = slices.DeleteFunc(pods.Items, func(p corev1.Pod) bool { return !p.DeletionTimestamp.IsZero() })
	Expect(pods.Items).To(HaveLen(1))
	return &pods.Items[0]
}

var _ = Describe("clusterctl", Ordered, func() {
	It("installs the provider beside Cluster API", func() {
		clusterctl(source, "init", "--core", "cluster-api", "--addon", "5spot", "--bootstrap", "-", "--control-plane", "-", "--wait-providers")
		for _, provider := range []string{"cluster-api", config.ProviderName} {
			Expect(managerPod(source, provider).Status.Phase).To(Equal(corev1.PodRunning), provider)
			// A container can be reported as not ready for a moment after its Deployment has become available.
			Eventually(func() []corev1.ContainerStatus { return managerPod(source, provider).Status.ContainerStatuses }).
				Should(ConsistOf(And(HaveField("Ready", true), HaveField("RestartCount", BeZero()))), provider)
		}
	})

	It("installs reachable webhook and metrics endpoints", func() {
		invalid := &clusterv1.Cluster{
			ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "invalid"},
			Spec: clusterv1.ClusterSpec{Topology: clusterv1.Topology{
				ClassRef: clusterv1.ClusterClassRef{Name: "class"}, Version: "latest",
			}},
		}
		Eventually(func() error { return source.Client.Create(ctx, invalid) }).Should(MatchError(And(
			ContainSubstring("admission webhook"), ContainSubstring("must be a valid semantic version"))))

		for _, provider := range []string{"cluster-api", config.ProviderName} {
			address := managerPod(source, provider).Status.PodIP + ":8443"
			Eventually(metrics(address, false)).Should(HavePrefix("401"), provider)
			Eventually(metrics(address, true)).Should(And(HavePrefix("200"), ContainSubstring("controller_runtime_reconcile_total")), provider)
		}
	})

	It("installs a manager that creates Machines and taints their Nodes", func() {
		startHostProvider(source)
		addCluster()
		declared := map[string]string{machine: taint, leaving: leavingTaint}
		for name, taint := range declared {
			Expect(source.Client.Create(ctx, environment.ScheduledMachine(cluster, name, environment.Taints(taint), onRealNode))).To(Succeed())
		}
		declared[poolNode(source)] = poolTaint
		for node, taint := range declared {
			Eventually(expectations.NodeTaints(ctx, workloadClient, node)).Should(ContainElement(taint))
		}
		Eventually(condition(source, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
	})

	It("installs a manager that deploys its own version of Aether", func() {
		Expect(source.Client.Create(ctx, aetherAddon())).To(Succeed())
		Eventually(aetherState(source)).Should(Equal("True/Running"))
		Expect(agentImage()).To(HaveSuffix(":" + releasedVersion))
		for _, node := range []string{machine, leaving, poolNode(source)} {
			Eventually(expectations.NodeTaints(ctx, workloadClient, node)).ShouldNot(ContainElement(HavePrefix(gate.TaintKey)))
		}
	})

	It("shows the Machine below its Cluster", func() {
		Expect(clusterctl(source, "describe", "cluster", cluster)).To(MatchRegexp(`Machine %s/%s, .* Ready `, environment.Namespace, machine))
	})

	It("upgrades the provider without disrupting Machines or Nodes", upgrade)

	It("rolls the provider back without disrupting Machines or Nodes", rollBack)

	It("produces a tainted Node with the commands in docs/development/local-clusters.md and docs/kind.md", func() {
		stop := serveMachines(target)
		followLocalClusters(target)
		run(target, "kubectl", "delete", "scheduledmachine", "batch-worker")
		run(target, "kubectl", "delete", "cluster", management.Workload)
		stop()
		Eventually(func() []unstructured.Unstructured { return objects(target) }).Should(BeEmpty())
	})

	It("completes a drain that began before the upgrade", func() {
		Eventually(expectations.Get(ctx, source.Client, scheduledMachine(leaving))).Should(HaveField("Status.Phase", v1alpha1.PhaseInactive))
	})

	It("moves all objects to another management cluster during a window, without disrupting the Node", func() {
		startHostProvider(target)
		before, nodeBefore, host, aetherBefore := objects(source), node(), providerID(source), aetherUIDs()
		seen, began := watchNodes(), time.Now()
		clusterctl(source, "move", "--to-kubeconfig", kubeconfig(target))
		Expect(objects(source)).To(BeEmpty())
		Expect(objects(target)).To(HaveLen(len(before)))

		By("checking that the target cluster reconciles")
		Eventually(condition(target, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
		Expect(scheduled(target).Status.Phase).To(Equal(v1alpha1.PhaseActive))
		Expect(owners(objects(target))).To(Equal(owners(before)))
		Expect(providerID(target)).To(Equal(host))
		Expect(environment.Edit(ctx, target.Client, scheduled(target), environment.Taints(taint, "moved:NoSchedule"))).To(Succeed())
		// The new manager removes returned:NoSchedule, which shows that the ownership of taints survived the move.
		Eventually(seen).Should(HaveKeyWithValue(machine, []string{taint + " returned:NoSchedule", taint + " moved:NoSchedule"}))

		By("checking that nothing was created or deleted twice")
		Eventually(agentImage).Should(HaveSuffix(":" + release.DevelopmentTag))
		Eventually(aetherState(target)).Should(Equal("True/Running"))
		aetherNow := aetherUIDs()
		for object, uid := range aetherBefore {
			Expect(aetherNow).To(HaveKeyWithValue(object, uid))
		}
		Expect(node().UID).To(Equal(nodeBefore.UID))
		Expect(seen()).To(Equal(map[string][]string{
			machine: {taint + " returned:NoSchedule", taint + " moved:NoSchedule"}, poolNode(target): {poolTaint},
		}))
		Consistently(func() int { return len(objects(source)) }).Should(BeZero())
		Expect(workload.Audit(func(e controlplane.AuditEvent) bool {
			return e.Received.After(began) && e.Resource == "nodes" && e.Subresource == "" && strings.HasPrefix(e.Verb, "delete")
		})).To(BeEmpty())
		for _, on := range []*management.Cluster{source, target} {
			Expect(on.Audit(func(e controlplane.AuditEvent) bool {
				return e.Write() && e.Received.After(began) && e.Resource == "machines" && strings.HasPrefix(e.Verb, "delete") && strings.Contains(e.User, "serviceaccount")
			})).To(BeEmpty())
		}
		Expect(target.Audit(func(e controlplane.AuditEvent) bool {
			return e.Write() && e.Received.After(began) && e.Resource == "machines" && e.Verb == "create"
		})).To(HaveLen(2), "clusterctl creates each Machine once")
	})

	It("installs a manager that applies the nodeTaints variable with default feature gates", func() {
		expectations.EditTopology(ctx, target.Client, shop(), expectations.Pool(pool,
			expectations.Override(variables.NodeTaints, "[{key: team, value: a, effect: PreferNoSchedule}]")))
		Eventually(expectations.NodeTaints(ctx, workloadClient, poolNode(target))).Should(Equal([]string{"team=a:PreferNoSchedule"}))
	})

	It("deletes the provider and keeps the user's objects", func() {
		before := identities(objects(target))
		Expect(try(target, "clusterctl", "delete", "--addon", "5spot", "--include-crd", "--config", configuration)).Error().To(MatchError(ContainSubstring("found existing objects")))
		expectAuthorizationDuring(target, func() { clusterctl(target, "delete", "--addon", "5spot") })
		left := run(target, "kubectl", "get", "--all-namespaces", "-o", "name", "-l", clusterv1.ProviderNameLabel+"="+config.ProviderName,
			"namespaces,customresourcedefinitions,clusterroles,clusterrolebindings,validatingadmissionpolicies,validatingadmissionpolicybindings,validatingwebhookconfigurations,deployments,serviceaccounts,roles,rolebindings")
		Expect(strings.Fields(left)).To(HaveEach(Or(HavePrefix("namespace/"), HavePrefix("customresourcedefinition."), HaveSuffix("-retained"))))
		Expect(identities(objects(target))).To(Equal(before))
		Expect(environment.TaintTexts(node())).To(ContainElement(taint))
	})

	It("can be replaced by kubectl apply of the plain release file", func() {
		run(target, "kubectl", "apply", "--server-side", "--force-conflicts", "-f", work.Path("repository", config.ProviderName, nextVersion, release.InstallFile))
		run(target, "kubectl", "rollout", "status", "--timeout=3m", "--namespace="+config.Namespace, "deployment/caap5spot-controller-manager")
		expectations.Edit(ctx, target.Client, scheduled(target), environment.Taints(taint, "reinstalled:NoSchedule"))
		Eventually(expectations.NodeTaints(ctx, workloadClient, machine)).Should(ContainElement("reinstalled:NoSchedule"))
	})
})

// metrics returns a function that reads the HTTP status and the metrics of a Pod, with or without a token.
func metrics(address string, withToken bool) func() (string, error) {
	GinkgoHelper()
	cfg := &rest.Config{Host: "https://" + address, Dial: source.Node.Dial, TLSClientConfig: rest.TLSClientConfig{Insecure: true}}
	if withToken {
		kubeconfig, err := source.ServiceAccountKubeconfig(ctx, "prometheus")
		Expect(err).NotTo(HaveOccurred())
		admin, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
		Expect(err).NotTo(HaveOccurred())
		cfg.BearerToken = admin.BearerToken
	}
	c, err := rest.HTTPClientFor(cfg)
	Expect(err).NotTo(HaveOccurred())
	return func() (string, error) {
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, cfg.Host+"/metrics", nil)
		if err != nil {
			return "", err
		}
		response, err := c.Do(request)
		if err != nil {
			return "", err
		}
		body, err := io.ReadAll(response.Body)
		return response.Status + "\n" + string(body), errors.Join(err, response.Body.Close())
	}
}
