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

package kubectl_test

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
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("In the Cluster of the demo,", Ordered, expectations.Periodic, func() {
	BeforeAll(func() {
		_, err := env.Register(ctx, "workload-1", workload.Config())
		Expect(err).NotTo(HaveOccurred())
		// The demo leaves these pools behind.
		Expect(env.AddMachineTemplates(ctx, "workers", infrav1.HostMachineSpec{})).To(Succeed())
		workers := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", "workers", "workers", 1))
		DeferCleanup(func() { expectations.Delete(ctx, env.Client, workers) })
		gpu, err := env.AddEmptyPool(ctx, "workload-1", "gpu", infrav1.HostMachineSpec{})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(func() { expectations.Delete(ctx, env.Client, gpu) })
	})

	It("the manifest of the README runs a Node with the label and the taint of the pool, without kubeadm and without a Warning", func() {
		readme, err := doctest.Read("README.md")
		Expect(err).NotTo(HaveOccurred())
		folder := GinkgoT().TempDir()
		Expect(readme.Save(folder)).To(Succeed())
		enter("kubectl apply -f gpu-nights.yaml", folder, management, "created")
		DeferCleanup(func() { mustKubectl("delete", "scheduledmachine", "gpu-nights") })
		mustKubectl("5spot", "start", "gpu-nights", "--for", "1h", "--wait")
		Eventually(func() string { return mustKubectl("5spot", "explain", "gpu-nights") }).Should(And(
			HavePrefix("OK."), ContainSubstring("follows MachineDeployment gpu"), ContainSubstring("has 1 of 1 declared taint"), Not(ContainSubstring("does not get"))))
		node := expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "gpu-nights"}})
		Eventually(node).Should(HaveField("Labels", HaveKeyWithValue("node.cluster.x-k8s.io/pool", "gpu")))
		Expect(expectations.TaintsOf(node(Default))).To(ConsistOf("nvidia.com/gpu:NoSchedule", "example.com/nights-only:PreferNoSchedule"))
		Expect(mustKubectl("get", "events", "--field-selector=type=Warning,involvedObject.kind=ScheduledMachine,involvedObject.name=gpu-nights", "-o", "name")).To(BeEmpty())
	})

	It("the commands of the quick start produce the documented output", func() {
		page, err := doctest.Read("docs/quick-start.md")
		Expect(err).NotTo(HaveOccurred())
		Expect(page.Commands[0].Line).To(Equal("make demo"), "make demo has its own test")
		for _, command := range page.Commands[1:] {
			enter(command.Line, "../../..", management, command.Pattern())
		}
	})

	It("the manifest with which a page begins becomes Ready", func() {
		manifests, err := doctest.FirstManifests()
		Expect(err).NotTo(HaveOccurred())
		file := filepath.Join(GinkgoT().TempDir(), "first.yaml")
		for _, page := range slices.Sorted(maps.Keys(manifests)) {
			By(page)
			Expect(os.WriteFile(file, []byte(manifests[page]), 0o600)).To(Succeed())
			mustKubectl("apply", "-f", file)
			mustKubectl("wait", "-f", file, "--for=condition=Ready", "--timeout=2m")
			mustKubectl("delete", "-f", file)
		}
	})

	It("the commands that try a ScheduledMachine start its host", func() {
		page, err := doctest.Read("docs/api/scheduledmachine.md")
		Expect(err).NotTo(HaveOccurred())
		folder := GinkgoT().TempDir()
		Expect(page.Save(folder)).To(Succeed())
		apply, start, explain := page.Commands[0], page.Commands[1], page.Commands[2]
		enter(apply.Line, folder, management, "created")
		DeferCleanup(func() { mustKubectl("delete", "scheduledmachine", "night-worker") })
		enter(start.Line, folder, management, "night-worker is Ready")
		enter(explain.Line, folder, management, `^OK\.`)
	})
})
