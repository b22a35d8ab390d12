//go:build e2e && periodic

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

// Package bypassed_test tests on a real node that the manager evicts or reports the Pods that run without Aether.
package bypassed_test

import (
	"os"
	"strings"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

func TestBypassed(t *testing.T) { expectations.Run(t, "Pods without Aether on real nodes") }

// The patch waitForPermit keeps the agent from starting until the directory permit exists. A reboot removes the directory.
const (
	permit        = "/run/agent-may-start"
	waitForPermit = `
- {op: add, path: /spec/template/spec/volumes/-, value: {name: permit, hostPath: {path: ` + permit + `, type: Directory}}}
- {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: permit, mountPath: /permit}}
`
)

func runAfterRestarts(restarts int32) OmegaMatcher {
	return HaveField("Status.ContainerStatuses", ConsistOf(And(HaveField("Ready", true), HaveField("RestartCount", restarts))))
}

var _ = It("An AetherInstallation names the Pods that restart before a late agent, until they are recreated", func() {
	ctx, env := expectations.Start(environment.Options{Shared: true, CoreUnlimited: true})
	workload, err := cluster.StartWithFlannel(ctx, controlplane.Options{Name: "late", Out: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(workload.Stop)
	registered, err := env.Register(ctx, "late", workload.Config())
	Expect(err).NotTo(HaveOccurred())
	expectations.StartManager(env, environment.ManagerOptions{})
	node, err := workload.AddNode(ctx, "one")
	Expect(err).NotTo(HaveOccurred())
	Expect(node.WaitForBoot(ctx)).To(Succeed())
	Expect(os.Mkdir(node.Path(permit), 0o700)).To(Succeed())

	addon := &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: registered.Namespace, Name: "aether"}}
	addon.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan
	addon.Spec.Patches = []v1alpha1.Patch{{Target: &v1alpha1.PatchTarget{Kind: "DaemonSet"}, Patch: waitForPermit}}
	expectations.Create(ctx, env.Client, addon)
	installation := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Namespace: registered.Namespace, Name: registered.Name}}
	verdict := func(g Gomega) v1alpha1.Verdict {
		return expectations.Get(ctx, env.Client, installation)(g).Status.Verdict
	}
	gauge := expectations.Metric("caap5spot_aether_bypassed_pods")
	Eventually(verdict).Should(HaveField("Severity", v1alpha1.SeverityOK))

	startPod := func(name string, tolerations ...corev1.Toleration) *corev1.Pod {
		GinkgoHelper()
		pod := cluster.PodFor(node.Name())
		pod.Name = name
		pod.Spec.Tolerations = tolerations
		Expect(workload.Client.Create(ctx, pod)).To(Succeed())
		Eventually(expectations.Get(ctx, workload.Client, pod)).Should(runAfterRestarts(0))
		return pod
	}
	db := startPod("db")
	web := startPod("web")
	tolerating := startPod("tolerating", corev1.Toleration{Operator: corev1.TolerationOpExists})

	By("rebooting the node, whose agent starts only after the Pods")
	Expect(node.Reboot(ctx)).To(Succeed())
	for _, pod := range []*corev1.Pod{db, web, tolerating} {
		Eventually(expectations.Get(ctx, workload.Client, pod)).Should(runAfterRestarts(1))
	}
	Expect(os.Mkdir(node.Path(permit), 0o700)).To(Succeed())
	nameBoth := MatchRegexp(`^2 Pod\(s\) run without Aether.*: default/db, default/web\. `)
	Eventually(verdict).Should(And(HaveField("Severity", v1alpha1.SeverityWarning), HaveField("Message", nameBoth)))
	Eventually(expectations.Events(ctx, env.Client, installation, aether.PodsBypassedReason)).Should(ConsistOf(nameBoth))
	Expect(gauge(Default)).To(BeEquivalentTo(2))
	Eventually(expectations.Condition(ctx, env.Client, installation, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.RunningReason))

	By("listing the Pods with the documented command")
	scripts, err := doctest.Scripts("docs/api/aetheraddon.md", "Pods that run without Aether")
	Expect(err).NotTo(HaveOccurred())
	command := strings.TrimSpace(scripts[0])
	Expect(verdict(Default).Message).To(ContainSubstring(command))
	expectations.Shell(ctx, workload.ControlPlane, GinkgoT().TempDir())(command + " | grep ': default/db, default/tolerating, default/web$'")

	By("recreating the Pods, which the provider has not restarted")
	for i, pod := range []*corev1.Pod{db, web} {
		Expect(expectations.Get(ctx, workload.Client, pod)(Default)).To(runAfterRestarts(1))
		expectations.Delete(ctx, workload.Client, pod)
		startPod(pod.Name)
		Eventually(gauge).Should(BeEquivalentTo(1 - i))
	}
	Eventually(verdict).Should(HaveField("Severity", v1alpha1.SeverityOK))
})
