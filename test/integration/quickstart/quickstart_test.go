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

package quickstart_test

import (
	"maps"
	"os"
	"path/filepath"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("In the Cluster of the demo,", Ordered, expectations.Periodic, func() {
	It("the manifest of the README runs a Node with the label and the taint of the pool, without a Warning", func() {
		readme, err := doctest.Read("README.md")
		Expect(err).NotTo(HaveOccurred())
		Expect(readme.Save(directory)).To(Succeed())
		enter("kubectl apply -f gpu-nights.yaml", "created")
		DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachine gpu-nights") })
		admin.Runs("kubectl 5spot start gpu-nights --for 1h --wait")
		Eventually(func() string { return admin.Runs("kubectl 5spot explain gpu-nights") }).Should(And(
			HavePrefix("OK."), ContainSubstring("follows MachineDeployment gpu"), ContainSubstring("has 1 of 1 declared taint"), Not(ContainSubstring("does not get"))))
		node := expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "gpu-nights"}})
		Eventually(node).Should(HaveField("Labels", HaveKeyWithValue("node.cluster.x-k8s.io/pool", "gpu")))
		Expect(expectations.TaintsOf(node(Default))).To(ConsistOf("nvidia.com/gpu:NoSchedule", "example.com/nights-only:PreferNoSchedule"))
		Expect(warningsAbout("gpu-nights")).To(BeEmpty())
	})

	It("the commands of the quick start produce the documented output", func() {
		page, err := doctest.Read("docs/quick-start.md")
		Expect(err).NotTo(HaveOccurred())
		Expect(page.Commands[0].Line).To(Equal("make demo"), "make demo has its own test")
		for _, command := range page.Commands[1:] {
			enter(command.Line, command.Pattern())
		}
		Expect(warningsAbout("gpu-nights")).To(BeEmpty())
	})

	It("the manifest with which a page begins becomes Ready", func() {
		manifests, err := doctest.FirstManifests()
		Expect(err).NotTo(HaveOccurred())
		file := filepath.Join(directory, "first.yaml")
		for _, page := range slices.Sorted(maps.Keys(manifests)) {
			By(page)
			Expect(os.WriteFile(file, []byte(manifests[page]), 0o600)).To(Succeed())
			admin.Runs("kubectl apply -f first.yaml")
			admin.Runs("kubectl wait -f first.yaml --for=condition=Ready --timeout=2m")
			admin.Runs("kubectl delete -f first.yaml")
		}
	})

	It("the example with an always active schedule starts its host without a Warning", func() {
		admin.Runs("kubectl apply -f examples/scheduledmachine-first.yaml")
		DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachine first") })

		admin.Runs("kubectl wait scheduledmachine/first --for=condition=NodeTainted --timeout=2m")
		enter("kubectl 5spot explain first", `^OK\.`)
		Expect(warningsAbout("first")).To(BeEmpty())
	})
})
