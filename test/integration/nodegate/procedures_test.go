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
	"os/exec"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// documentedSteps returns a function for each command in a section of the how-to guide.
func documentedSteps(heading string, node *corev1.Node) (steps []func()) {
	GinkgoHelper()
	section, err := doctest.ReadSection("docs/api/nodegate.md", heading)
	Expect(err).NotTo(HaveOccurred())
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl)
	Expect(err).NotTo(HaveOccurred())
	managementConfig, err := env.Management.WriteKubeconfig("user", env.Management.Config())
	Expect(err).NotTo(HaveOccurred())
	workloadConfig, err := workload.WriteKubeconfig("user", workload.Config())
	Expect(err).NotTo(HaveOccurred())
	names := strings.NewReplacer("WORKLOAD_KUBECONFIG", workloadConfig, "NODE", node.Name, "my-cluster", workload.Cluster.Name,
		"readiness.k8s.io/flannel-not-ready", nodeGate.Spec.Taint.Key, "flannel", nodeGate.Name)
	for _, documented := range section.Commands {
		steps = append(steps, func() {
			GinkgoHelper()
			command := exec.CommandContext(ctx, bin.Path(binaries.Kubectl), strings.Fields(names.Replace(documented.Line))[1:]...)
			if !strings.Contains(documented.Line, "WORKLOAD_KUBECONFIG") {
				command.Args = append(command.Args, "--namespace", environment.Namespace)
			}
			command.Env = []string{"KUBECONFIG=" + managementConfig, "HOME=" + GinkgoT().TempDir()}
			out, err := command.CombinedOutput()
			Expect(err).NotTo(HaveOccurred(), "%s\n%s", documented.Line, out)
		})
	}
	return steps
}

var _ = Describe("The documented procedure", expectations.Periodic, func() {
	It("releases one Node, and gates it again", func() {
		node, other := join(addTaint), joinGated()
		steps := documentedSteps("Release one Node", node)
		steps[0]()
		Eventually(advancing(statusStep, gatedNodes)).Should(ConsistOf(HaveField("Name", other.Name)))
		startPod(other)
		steps[1]()
		Eventually(advancing(gracePeriod, gated(node))).Should(BeTrue())
	})

	It("releases all Nodes of one Cluster, and turns the gate on again", func() {
		steps := documentedSteps("Release all Nodes of one Cluster", join(addTaint))
		steps[1]()
		editGate("True/Active", func(s *v1alpha1.NodeGateSpec) {
			s.ClusterSelector.MatchLabels = map[string]string{"gate-" + nodeGate.Name: "enabled"}
		})
		node := joinGated()
		steps[0]()
		Eventually(ready(nodeGate)).Should(Equal("True/NoClustersSelected"))
		Expect(gatedNodes(Default)).To(BeEmpty())
		Expect(expectations.Get(ctx, workload.Client, node)(Default).Annotations).To(BeEmpty())
		steps[1]()
		Eventually(ready(nodeGate)).Should(Equal("True/Active"))
		joinGated()
	})

	It("releases a Node while the manager is down, until the manager returns", func() {
		node := joinGated()
		restartManager(documentedSteps("While the management cluster is down", node)[0], func() { Expect(gated(node)(Default)).To(BeFalse()) })
		Eventually(gated(node)).Should(BeTrue())
	})
})
