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

package conformance_test

import (
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
)

// expectRejection expects the command to fail before its first step.
func expectRejection(session *gexec.Session, message string) {
	GinkgoHelper()
	Eventually(session).Should(gexec.Exit(1))
	Expect(session.Err).To(gbytes.Say("%s", message))
	Expect(session).NotTo(gbytes.Say("Step 1"))
}

func writeKubeconfig(name string, config *rest.Config) string {
	GinkgoHelper()
	path, err := env.Management.WriteKubeconfig(name, config)
	Expect(err).NotTo(HaveOccurred())
	return path
}

var _ = Describe("The command", func() {
	It("does not use the default kubeconfig", func() {
		session := start(filepath.Join(root, "bin/conformance"), "--namespace", environment.Namespace, "--machine-deployment", "empty")
		expectRejection(session, "--kubeconfig is required")
	})

	DescribeTable("rejects a bad flag",
		func(flag, message string) { expectRejection(startCommand("empty", flag), message) },
		Entry(nil, "--kubeconfig=missing", "--kubeconfig missing: cannot read it as a kubeconfig"),
		Entry(nil, "--kubeconfig=Makefile", "--kubeconfig Makefile: cannot read it as a kubeconfig"),
		Entry(nil, "--workload-kubeconfig=missing", "--workload-kubeconfig missing: cannot read it"),
		Entry(nil, "--context=other", `the file has no context "other"`),
		Entry(nil, "--machine-deployment=", "--machine-deployment is required"),
		Entry(nil, "--machine-deployment=other", "has no MachineDeployment other: choose one from"),
		Entry(nil, "--timeout=0s", "--timeout must be positive"),
		Entry(nil, "--cluster=dev", "not defined: -cluster: list the flags with ARGS=--help"),
		Entry(nil, "workers", `unexpected argument "workers"`),
	)

	It("names the cluster that is unreachable", func() {
		port, err := ports.Reserve()
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(func() error { return ports.Release(port) })
		config := env.Management.Config()
		config.Host = "https://" + port.Address()
		unreachable := writeKubeconfig("unreachable.kubeconfig", config)

		expectRejection(startCommand("empty", "--kubeconfig", unreachable), "cannot reach the management cluster")
		expectRejection(startCommand("empty", "--workload-kubeconfig", unreachable), "cannot read the Nodes of Cluster dev")
	})

	It("rejects a cluster without Cluster API", func() {
		path := writeKubeconfig("workload.kubeconfig", workload.Config())
		expectRejection(startCommand("empty", "--kubeconfig", path), "the cluster has no kind MachineDeployment")
	})

	DescribeTable("rejects a pool",
		func(change func(*clusterv1.MachineTemplateSpec), message string) {
			addPool("unfit", "hosts", 0, func(pool *clusterv1.MachineDeployment) { change(&pool.Spec.Template) })
			expectRejection(startCommand("unfit"), message)
		},
		Entry("whose template is missing", func(t *clusterv1.MachineTemplateSpec) {
			t.Spec.InfrastructureRef.Name = "missing"
		}, "cannot use MachineDeployment unfit: reading HostMachineTemplate missing"),
		Entry("without a bootstrap template", func(t *clusterv1.MachineTemplateSpec) {
			t.Spec.Bootstrap = clusterv1.Bootstrap{DataSecretName: ptr.To("data")}
		}, "spec.template.spec.bootstrap.configRef is not set"),
		Entry("that runs a control plane", func(t *clusterv1.MachineTemplateSpec) {
			t.Labels = map[string]string{"rke.cattle.io/etcd-role": "true"}
		}, "runs a control plane"),
	)

	everyCluster := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
		{Key: "production", Operator: metav1.LabelSelectorOpDoesNotExist},
	}}
	DescribeTable("rejects a ScheduledPool that would match its pool, until the remedy is applied",
		func(spec v1alpha1.ScheduledPoolSpec, field string, selectorOf func(*v1alpha1.ScheduledPool) *metav1.LabelSelector) {
			spec.Schedule = environment.NeverOpen()
			spec.Inside = &v1alpha1.PoolSize{Replicas: ptr.To[int32](5)}
			broad := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "broad"}, Spec: spec}
			createForSpec(broad)
			expectRejection(startCommand("empty"), "ScheduledPool broad would also scale .*{key: "+runLabel+", operator: DoesNotExist} to its spec."+field)

			Expect(environment.Edit(ctx, env.Client, broad, func(sp *v1alpha1.ScheduledPool) {
				selectorOf(sp).MatchExpressions = []metav1.LabelSelectorRequirement{{Key: runLabel, Operator: metav1.LabelSelectorOpDoesNotExist}}
			})).To(Succeed())
			// Bookings are checked next, so this error shows that the ScheduledPool is accepted.
			createForSpec(environment.Booking(clusterName, "evening", time.Now().Add(time.Hour), time.Now().Add(2*time.Hour)))
			expectRejection(startCommand("empty"), "the Booking evening would keep the pool of this test awake")
		},
		Entry("by an empty selector", v1alpha1.ScheduledPoolSpec{ClusterName: clusterName, Selector: &metav1.LabelSelector{}}, "selector",
			func(sp *v1alpha1.ScheduledPool) *metav1.LabelSelector { return sp.Spec.Selector }),
		Entry("by its Cluster", v1alpha1.ScheduledPoolSpec{ClusterSelector: everyCluster}, "poolSelector",
			func(sp *v1alpha1.ScheduledPool) *metav1.LabelSelector {
				sp.Spec.PoolSelector = &metav1.LabelSelector{}
				return sp.Spec.PoolSelector
			}),
	)
})
