//go:build extended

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

package infrastructure_test

import (
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/kubeconfig"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
	hostcontrolplanev1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/controlplane/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("A Cluster", func() {
	It("waits for its kubeconfig Secret, and for an endpoint", func() {
		meta := metav1.ObjectMeta{Namespace: environment.Namespace, Name: "waits"}
		hostCluster := &infrav1.HostCluster{ObjectMeta: meta}
		controlPlane := &hostcontrolplanev1.HostControlPlane{ObjectMeta: meta, Spec: hostcontrolplanev1.HostControlPlaneSpec{Version: "v1.36.3"}}
		waiting := &clusterv1.Cluster{ObjectMeta: meta, Spec: clusterv1.ClusterSpec{
			InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: "HostCluster", Name: "waits"},
			ControlPlaneRef:   clusterv1.ContractVersionedObjectReference{APIGroup: hostcontrolplanev1.GroupVersion.Group, Kind: "HostControlPlane", Name: "waits"},
		}}
		for _, o := range []client.Object{hostCluster, controlPlane, waiting} {
			Expect(env.Client.Create(ctx, o)).To(Succeed())
		}
		Eventually(expectations.Condition(ctx, env.Client, hostCluster, clusterv1.ReadyCondition)).Should(Equal("False/" + infrav1.WaitingForControlPlaneEndpointReason))
		Eventually(expectations.Condition(ctx, env.Client, controlPlane, clusterv1.AvailableCondition)).Should(Equal("False/" + hostcontrolplanev1.WaitingForKubeconfigReason))
		Expect(controlPlane.Status.Initialization.ControlPlaneInitialized).To(BeNil())

		data, err := env.Management.Kubeconfig(workload.Config())
		Expect(err).NotTo(HaveOccurred())
		expectations.Create(ctx, env.Client, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: meta.Namespace, Name: "waits-kubeconfig", Labels: map[string]string{clusterv1.ClusterNameLabel: "waits"}},
			Data:       map[string][]byte{"value": data},
		})
		Eventually(expectations.Condition(ctx, env.Client, controlPlane, clusterv1.AvailableCondition)).Should(HavePrefix("True/"))
		Expect(controlPlane.Status).To(And(HaveField("ExternalManagedControlPlane", HaveValue(BeTrue())), HaveField("Version", "v1.36.3")))

		By("setting the endpoint in the Cluster")
		expectations.Edit(ctx, env.Client, waiting, func(c *clusterv1.Cluster) {
			c.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "127.0.0.1", Port: 6443}
		})
		Eventually(expectations.Get(ctx, env.Client, waiting)).Should(HaveField("Status.Initialization", And(
			HaveField("InfrastructureProvisioned", HaveValue(BeTrue())), HaveField("ControlPlaneInitialized", HaveValue(BeTrue())))))

		expectations.Delete(ctx, env.Client, waiting)
		for _, o := range []client.Object{hostCluster, controlPlane} {
			Expect(expectations.Gone(ctx, env.Client, o)(Default)).To(BeTrue(), "%T", o)
		}
	})
})

func TestNewClusterRejectsKubeconfigWithoutEndpoint(t *testing.T) {
	for server, because := range map[string]string{
		"https://127.0.0.1":             "should be https://HOST:PORT",
		"https://127.0.0.1:99999999999": "the port of the kubeconfig's server",
	} {
		g := NewWithT(t)
		data, err := kubeconfig.FromConfig("refused", &rest.Config{Host: server})
		g.Expect(err).NotTo(HaveOccurred())
		_, err = infrastructure.NewCluster(t.Context(), nil, infrastructure.ClusterOptions{Name: "refused", Kubeconfig: data})
		g.Expect(err).To(MatchError(ContainSubstring(because)))
	}
}
