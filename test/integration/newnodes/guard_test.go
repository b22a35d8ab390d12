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

package newnodes_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// startGuard runs Aether's guard until the spec ends, as a control plane Node does while the workers sleep.
func startGuard() {
	GinkgoHelper()
	mgr, err := ctrl.NewManager(workload.Config(), ctrl.Options{Cache: guard.CacheOptions(), Metrics: metricsserver.Options{BindAddress: "0"}})
	Expect(err).NotTo(HaveOccurred())
	Expect((&guard.Reconciler{Clock: clock.RealClock{}}).SetupWithManager(ctx, mgr)).To(Succeed())

	running, stop := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(running) }()
	DeferCleanup(func() {
		stop()
		Expect(<-ended).To(Succeed())
	})
}

var _ = It("A running guard lets in a webhook that must admit the agent's Pod", func() {
	aether := installAether()
	startGuard()
	createDeployment("webhook", 1)
	webhook := addUnavailableWebhook(aether.daemonSet.Namespace)

	// While the manager is down, only the guard can taint the Node.
	node := expectations.NewNode(uniqueName("worker"))
	restart(func() {
		expectations.Create(ctx, workload.Client, node)
		Eventually(taintsOf(node.Name)).Should(ConsistOf(aether.taint()))
	})
	Eventually(taintsOf(node.Name)).Should(BeEmpty())
	Expect(annotationsOf(node.Name)(Default)).To(HaveKeyWithValue(v1alpha1.OpenForAnnotation, ContainSubstring("webhook")))
	expectations.Delete(ctx, workload.Client, node)

	By("waking a host")
	sm := createHost(simulated(`{"readyAfter":"3s"}`))
	Eventually(pods("webhook")).Should(allOn(sm.Name))

	expectations.Delete(ctx, workload.Client, webhook)
	Eventually(annotationsOf(sm.Name)).ShouldNot(HaveKey(v1alpha1.OpenForAnnotation))
	aether.start(sm.Name)
})
