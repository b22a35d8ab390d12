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

package bypassed_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

var _ = It("An AetherInstallation without a Ready agent names the cause, and can be withdrawn", func() {
	ctx, env := expectations.Start(environment.Options{Shared: true, CoreUnlimited: true})
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Plugin)
	Expect(err).NotTo(HaveOccurred())
	workload, err := cluster.Start(ctx, controlplane.Options{Name: "failed", Out: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(workload.Stop)
	registered, err := env.Register(ctx, "failed", workload.Config())
	Expect(err).NotTo(HaveOccurred())
	expectations.StartManager(env, environment.ManagerOptions{})
	node, err := workload.AddNode(ctx, "one")
	Expect(err).NotTo(HaveOccurred())
	Expect(node.WaitForBoot(ctx)).To(Succeed())
	DeferCleanup(cluster.KeepRewriting(ctx, node.Path(nodes.CNIConfig)))
	Eventually(expectations.NodeTaints(ctx, workload.Client, node.Name())).Should(HaveLen(1))

	began := time.Now()
	addon := expectations.Create(ctx, env.Client, &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: registered.Namespace, Name: "aether"}})
	installation := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Namespace: registered.Namespace, Name: registered.Name}}
	Eventually(expectations.Get(ctx, env.Client, installation)).Should(HaveField("Status.Verdict", And(
		HaveField("Severity", v1alpha1.SeverityWarning),
		HaveField("Message", MatchRegexp("stay gated.*delete the AetherAddon.*cni.exclusive=false")),
	)))
	AddReportEntry("from the AetherAddon to the Warning", time.Since(began))
	shell := expectations.Shell(ctx, env.Management, GinkgoT().TempDir())
	shell("grep -C 20 cni.exclusive=false <(" + bin.Path(binaries.Plugin) + " status -n " + registered.Namespace + ")")

	expectations.Delete(ctx, env.Client, addon)
	Eventually(expectations.NodeTaints(ctx, workload.Client, node.Name())).Should(BeEmpty())
})
