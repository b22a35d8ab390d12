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
	"context"
	"encoding/base64"
	"net/url"
	"os"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/test/framework"
	"sigs.k8s.io/cluster-api/test/framework/clusterctl"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var _ = Describe("Cluster API's end-to-end framework", func() {
	It("creates, scales, upgrades and deletes a Cluster whose pools have taints", func() {
		soon := []any{2 * time.Minute, 100 * time.Millisecond}
		namespace, folder := newNamespace(), GinkgoT().TempDir()
		proxy := managementProxy(folder)
		workload, err := controlplane.Start(ctx, controlplane.Options{Name: "framework", SharedEtcd: env.Management, Out: GinkgoWriter})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(workload.Stop)
		config := repository(folder)

		By("creating it from the host provider's template and ClusterClass")
		result := &clusterctl.ApplyClusterTemplateAndWaitResult{}
		clusterctl.ApplyClusterTemplateAndWait(ctx, clusterctl.ApplyClusterTemplateAndWaitInput{
			ClusterProxy: proxy,
			ConfigCluster: clusterctl.ConfigClusterInput{
				LogFolder: folder, ClusterctlConfigPath: config, KubeconfigPath: proxy.GetKubeconfigPath(),
				InfrastructureProvider: provider + ":" + version, Namespace: namespace, ClusterName: "mine", KubernetesVersion: "v1.36.3",
				ControlPlaneMachineCount: ptr.To[int64](1), WorkerMachineCount: ptr.To[int64](2), ClusterctlVariables: endpointVariables(workload),
			},
			WaitForClusterIntervals: soon, WaitForControlPlaneIntervals: soon, WaitForMachineDeployments: soon, WaitForMachinePools: soon,
			ControlPlaneWaiters: clusterctl.ControlPlaneWaiters{
				WaitForControlPlaneInitialized:   waitForClusterCondition(clusterv1.ClusterControlPlaneInitializedCondition),
				WaitForControlPlaneMachinesReady: waitForClusterCondition(clusterv1.ClusterTopologyReconciledCondition),
			},
		}, result)
		Expect(result.MachineDeployments).To(HaveLen(2))
		expectTaints(proxy, result)

		By("scaling its first pool")
		framework.ScaleAndWaitMachineDeploymentTopology(ctx, framework.ScaleAndWaitMachineDeploymentTopologyInput{
			ClusterProxy: proxy, Cluster: result.Cluster, Replicas: 3, WaitForMachineDeployments: soon,
		})
		expectTaints(proxy, result)

		By("upgrading it")
		expectations.EditTopology(ctx, env.Client, result.Cluster, func(t *clusterv1.Topology) { t.Version = "v1.37.0" })
		for _, pool := range result.MachineDeployments {
			Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(pool), pool)).To(Succeed())
			framework.WaitForMachineDeploymentMachinesToBeUpgraded(ctx, framework.WaitForMachineDeploymentMachinesToBeUpgradedInput{
				Lister: proxy.GetClient(), Cluster: result.Cluster, MachineCount: int(*pool.Spec.Replicas),
				KubernetesUpgradeVersion: "v1.37.0", MachineDeployment: *pool,
			}, soon...)
		}
		expectTaints(proxy, result)

		By("adding a Machine by schedule")
		scheduled := environment.ScheduledMachine("mine", "scheduled", environment.Taints("shift=night:NoSchedule"))
		scheduled.Namespace = namespace
		Expect(proxy.GetClient().Create(ctx, scheduled)).To(Succeed())
		Eventually(func(g Gomega) {
			g.Expect(proxy.GetClient().Get(ctx, client.ObjectKeyFromObject(scheduled), scheduled)).To(Succeed())
			g.Expect(conditions.IsTrue(scheduled, v1alpha1.NodeTaintedCondition)).To(BeTrue(), "%v", scheduled.Status.Conditions)
		}, soon...).Should(Succeed())

		By("deleting it")
		framework.DeleteCluster(ctx, framework.DeleteClusterInput{Deleter: proxy.GetClient(), Cluster: result.Cluster})
		framework.WaitForClusterDeleted(ctx, framework.WaitForClusterDeletedInput{
			ClusterProxy: proxy, ClusterctlConfigPath: config, Cluster: result.Cluster, ArtifactFolder: folder,
		}, soon...)
		Eventually(proxy.GetClient().Get).WithArguments(ctx, client.ObjectKeyFromObject(scheduled), scheduled).Should(MatchError(apierrors.IsNotFound, "IsNotFound"))
	})
})

// The host provider's name and version in the clusterctl repository.
const (
	provider = "host"
	version  = "v0.1.0"
)

// managementProxy gives the framework access to the management cluster.
func managementProxy(folder string) framework.ClusterProxy {
	GinkgoHelper()
	kubeconfig, err := env.Management.Kubeconfig(env.Management.Config())
	Expect(err).NotTo(HaveOccurred())
	path := filepath.Join(folder, "kubeconfig")
	Expect(os.WriteFile(path, kubeconfig, 0o600)).To(Succeed())
	scheme := runtime.NewScheme()
	framework.TryAddDefaultSchemes(scheme)
	Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	proxy := framework.NewClusterProxy("management", path, scheme)
	DeferCleanup(func(ctx context.Context) { proxy.Dispose(ctx) })
	return proxy
}

// repository creates a clusterctl repository with the host provider's templates, and returns the path of its configuration.
func repository(folder string) string {
	GinkgoHelper()
	release := filepath.Join(folder, "infrastructure-"+provider, version)
	Expect(os.CopyFS(release, os.DirFS(hosts))).To(Succeed())
	config, err := yaml.Marshal(map[string]any{
		"providers": []map[string]string{{
			"name": provider, "type": "InfrastructureProvider", "url": "file://" + filepath.Join(release, "infrastructure-components.yaml"),
		}},
	})
	Expect(err).NotTo(HaveOccurred())
	path := filepath.Join(folder, "clusterctl.yaml")
	Expect(os.WriteFile(path, config, 0o600)).To(Succeed())
	return path
}

// endpointVariables returns the template variables that point the host provider to an API server.
func endpointVariables(workload *controlplane.ControlPlane) map[string]string {
	GinkgoHelper()
	kubeconfig, err := env.Management.Kubeconfig(workload.Config())
	Expect(err).NotTo(HaveOccurred())
	server, err := url.Parse(workload.Config().Host)
	Expect(err).NotTo(HaveOccurred())
	return map[string]string{
		"HOST_KUBECONFIG": base64.StdEncoding.EncodeToString(kubeconfig), "HOST_ADDRESS": server.Hostname(), "HOST_PORT": server.Port(),
	}
}

// expectTaints expects on each Node the taints that the template declares for its pool.
func expectTaints(proxy framework.ClusterProxy, cluster *clusterctl.ApplyClusterTemplateAndWaitResult) {
	GinkgoHelper()
	workload := proxy.GetWorkloadCluster(ctx, cluster.Cluster.Namespace, cluster.Cluster.Name)
	defer workload.Dispose(ctx) // This deletes its kubeconfig file.
	nodes := workload.GetClient()
	for _, pool := range cluster.MachineDeployments {
		want := map[string]string{"md-0": "tier=standard:PreferNoSchedule", "batch": "workload=batch:NoSchedule"}[pool.Labels[clusterv1.ClusterTopologyMachineDeploymentNameLabel]]
		Eventually(func(g Gomega) {
			machines := framework.GetMachinesByMachineDeployments(ctx, framework.GetMachinesByMachineDeploymentsInput{
				Lister: proxy.GetClient(), ClusterName: cluster.Cluster.Name, Namespace: cluster.Cluster.Namespace, MachineDeployment: *pool,
			})
			g.Expect(machines).NotTo(BeEmpty())
			for i := range machines {
				node := &corev1.Node{}
				g.Expect(nodes.Get(ctx, client.ObjectKey{Name: machines[i].Status.NodeRef.Name}, node)).To(Succeed())
				// Allow other taints, because no kube-controller-manager runs here to remove Kubernetes' own.
				g.Expect(environment.TaintTexts(node)).To(ContainElement(want))
			}
		}).Should(Succeed())
	}
}

// waitForClusterCondition waits for a condition of the Cluster. The framework's own functions wait only for kubeadm control planes.
func waitForClusterCondition(condition string) func(context.Context, clusterctl.ApplyCustomClusterTemplateAndWaitInput, *clusterctl.ApplyCustomClusterTemplateAndWaitResult) {
	return func(ctx context.Context, input clusterctl.ApplyCustomClusterTemplateAndWaitInput, result *clusterctl.ApplyCustomClusterTemplateAndWaitResult) {
		Eventually(func(g Gomega) {
			g.Expect(input.ClusterProxy.GetClient().Get(ctx, client.ObjectKeyFromObject(result.Cluster), result.Cluster)).To(Succeed())
			g.Expect(conditions.IsTrue(result.Cluster, condition)).To(BeTrue(), "%v", result.Cluster.Status.Conditions)
		}, input.WaitForControlPlaneIntervals...).Should(Succeed())
	}
}
