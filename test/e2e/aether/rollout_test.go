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

package aether_test

import (
	"bytes"
	"os"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// loadReleasedAgent loads the agent image of the latest release on both nodes, and returns its name.
func loadReleasedAgent() string {
	GinkgoHelper()
	sources := filepath.Join(GinkgoT().TempDir(), "released")
	Expect(released.Unpack(ctx, released.Latest, sources)).To(Succeed())
	images, err := released.Images(ctx, GinkgoWriter, sources)
	Expect(err).NotTo(HaveOccurred())
	archive, err := os.ReadFile(images[agent.Name].File)
	Expect(err).NotTo(HaveOccurred())
	for _, n := range []*nodes.Node{one, two} {
		Expect(n.RunWithInput(ctx, bytes.NewReader(archive), "ctr", "--namespace", "k8s.io", "images", "import", "-")).Error().NotTo(HaveOccurred())
	}
	return images[agent.Name].Tag.String()
}

// rollOutWhilePodsStart changes the agents' image, and starts one Pod after another on a node until the rollout ends.
// Each Pod must be attached, and the agents must be replaced within the guard's grace period.
func rollOutWhilePodsStart(image string, n *nodes.Node) {
	GinkgoHelper()
	Eventually(rolledOut).Should(Succeed())
	Eventually(isGated(n)).Should(BeFalse())
	began := time.Now()
	agents := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name}}
	expectations.Edit(ctx, aether.Client, agents, func(ds *appsv1.DaemonSet) {
		ds.Spec.Template.Spec.InitContainers[0].Image = image
		ds.Spec.Template.Spec.Containers[0].Image = image
	})

	started := 0
	Eventually(func(g Gomega) {
		pod := startAttachedPod(n)
		Expect(aether.Client.Delete(ctx, pod)).To(Succeed())
		started++
		rolledOut(g)
	}).Should(Succeed())
	AddReportEntry("Pods during the rollout of "+image, started)
	Expect(since(began, n)).NotTo(ContainElement(HaveField("Spec.Taints", ContainElement(Satisfy(gate.Aether.Matches)))))
}
