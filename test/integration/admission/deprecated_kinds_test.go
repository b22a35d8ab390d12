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

package admission

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("A ScheduledMachine with deprecated provider kinds", func() {
	It("is accepted with a warning that names the replacement", func(ctx context.Context) {
		c, warned := expectations.ClientWithWarnings(cluster.Config())
		warningsFor := func(spec string) func(Gomega) []string {
			return func(g Gomega) []string {
				*warned = nil
				g.Expect(try(ctx, c, with(spec))).To(Succeed())
				return *warned
			}
		}
		const kubeadm = "{bootstrapSpec: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfig}}"
		// In a Cluster with a DockerCluster, a DevMachine neither starts nor can be deleted.
		const needsDevCluster = "keep it while the Cluster has a DockerCluster, because a DevMachine needs a DevCluster. In a new Cluster with a DevCluster, "
		for spec, remedy := range map[string]string{
			kubeadm: "use bootstrap.cluster.x-k8s.io/v1beta2, with the fields of that version",
			"{infrastructureSpec: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DevMachine}}":    "use infrastructure.cluster.x-k8s.io/v1beta2",
			"{infrastructureSpec: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachine}}": needsDevCluster + "use a DevMachine of",
			template("infrastructure", "infrastructure.cluster.x-k8s.io", "DockerMachineTemplate", "small"):    needsDevCluster + "use a DevMachineTemplate",
		} {
			Eventually(warningsFor(spec)).Should(ConsistOf(ContainSubstring(remedy)), spec)
		}
		for _, spec := range []string{
			"{}",
			// v1beta1 is the latest version of k0smotron's kinds.
			"{bootstrapSpec: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: K0sWorkerConfig}}",
			"{infrastructureSpec: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: RemoteMachine}}",
		} {
			Expect(warningsFor(spec)(Default)).To(BeEmpty(), spec)
		}

		By("editing an unrelated field")
		stored := expectations.Create(ctx, c, with(kubeadm))
		*warned = nil
		expectations.Edit(ctx, c, stored, func(o *unstructured.Unstructured) { o.SetLabels(map[string]string{"team": "batch"}) })
		Expect(*warned).To(BeEmpty())
	})
})
