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

package nodegate_test

import (
	"regexp"
	"strconv"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// openWatches returns the number of Pod and DaemonSet watches that the workload cluster's API server is serving.
func openWatches(g Gomega) (total int) {
	text, err := kubernetes.NewForConfigOrDie(workload.Config()).RESTClient().Get().AbsPath("/metrics").DoRaw(ctx)
	g.Expect(err).NotTo(HaveOccurred())
	for _, match := range regexp.MustCompile(`apiserver_longrunning_requests\{.*resource="(?:pods|daemonsets)".*\} (\d+)`).FindAllSubmatch(text, -1) {
		n, err := strconv.Atoi(string(match[1]))
		g.Expect(err).NotTo(HaveOccurred())
		total += n
	}
	return total
}

var _ = Describe("A NodeGate that leaves a Cluster", func() {
	It("removes its taint and stops its watches when the Cluster is deselected", func() {
		joinGated()
		join(addTaint)
		watches := openWatches(Default)
		editGate("True/NoClustersSelected", func(s *v1alpha1.NodeGateSpec) {
			s.ClusterSelector.MatchLabels = map[string]string{"gate": nodeGate.Name}
		})
		Expect(gatedNodes(Default)).To(BeEmpty())
		Expect(nodeGate.Finalizers).To(BeEmpty())
		Eventually(openWatches).Should(BeNumerically("<=", watches-2))

		By("selecting the Cluster again")
		expectations.Edit(ctx, env.Client, workload.Cluster, func(c *clusterv1.Cluster) { metav1.SetMetaDataLabel(&c.ObjectMeta, "gate", nodeGate.Name) })
		Eventually(ready(nodeGate)).Should(Equal("True/Active"))
		joinGated()
	})

	It("is not deleted until its taint is removed, and reports why", func() {
		allow := rejectWrites(joinGated().Name)
		Expect(env.Client.Delete(ctx, nodeGate)).To(Succeed())
		Eventually(problems).Should(ContainElement(HaveField("Message", HavePrefix("The taint could not be removed"))))
		allow()
		Eventually(advancing(statusStep, expectations.Gone(ctx, env.Client, nodeGate))).Should(BeTrue())
		Expect(gatedNodes(Default)).To(BeEmpty())
	})

	It("finishes the removal if the manager is killed halfway", expectations.Periodic, func() {
		joinGated()
		allow := rejectWrites(joinGated().Name)
		restartManager(func() {
			Expect(env.Client.Delete(ctx, nodeGate)).To(Succeed())
			manager, err := env.StartManagerProcess(ctx, nil)
			Expect(err).NotTo(HaveOccurred())
			Eventually(gatedNodes).Should(HaveLen(1))
			Expect(manager.Kill()).To(Succeed())
			allow()
		})
		Eventually(expectations.Gone(ctx, env.Client, nodeGate)).Should(BeTrue())
		Expect(gatedNodes(Default)).To(BeEmpty())
	})

	It("hands its taints over to a newer gate with the same key", func() {
		node, newer := joinGated(), environment.NodeGate(daemonSet)
		newer.Name += "-renamed"
		Eventually(ready(createGate(newer))).Should(Equal("False/TaintKeyInUse"))
		expectations.Delete(ctx, env.Client, nodeGate)
		Eventually(ready(newer)).Should(Equal("True/Active"))
		Expect(writes(node)()).To(HaveLen(1))
		startPod(node)
	})
})
