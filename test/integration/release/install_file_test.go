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

package release_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/policyfiles"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// `make test-compat` also runs this test against the oldest supported API server.
func TestInstallFileKeepsAuthorizationAfterRemoval(t *testing.T) {
	g, ctx, dir := NewWithT(t), t.Context(), t.TempDir()
	g.SetDefaultEventuallyTimeout(timeouts.Suite)
	g.SetDefaultEventuallyPollingInterval(200 * time.Millisecond)
	root, err := binaries.Repository()
	g.Expect(err).NotTo(HaveOccurred())
	core, err := release.FindClusterAPI(ctx, root)
	g.Expect(err).NotTo(HaveOccurred())
	bin, err := binaries.Ensure(ctx, os.Stderr, binaries.Kubectl, binaries.Manager)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(release.Write(dir, release.Options{Root: root, Version: release.NextVersion, Registry: "registry.example.com/team", Tag: "build-1"})).To(Succeed())
	cluster, admin, kubeconfig := startManagementCluster(t, core)
	kubectl := func(args ...string) (string, error) {
		out, err := exec.CommandContext(ctx, bin.Path(binaries.Kubectl), append(args, "--kubeconfig="+kubeconfig, "--cache-dir="+dir)...).CombinedOutput()
		return string(out), err
	}
	mustKubectl := func(args ...string) {
		t.Helper()
		out, err := kubectl(args...)
		g.Expect(err).NotTo(HaveOccurred(), out)
	}

	mustKubectl("apply", "--server-side", "-f", filepath.Join(dir, release.PoliciesFile))
	const gatePolicy = "validatingadmissionpolicy/caap5spot-system-nodegate-authorization-retained"
	mustKubectl("patch", gatePolicy, "-p", `{"spec": {"matchConditions": [{"name": "spec-changes", "expression": "false"}]}}`)
	mustKubectl("apply", "-f", filepath.Join(dir, release.InstallFile))
	mustKubectl("wait", "--for=condition=Established", "crds", "--all")

	t.Log("The manager starts with the Deployment's arguments and permissions, and adopts the retained policies.")
	deployment := &appsv1.Deployment{}
	g.Expect(admin.Get(ctx, client.ObjectKey{Namespace: config.Namespace, Name: "caap5spot-controller-manager"}, deployment)).To(Succeed())
	pod := deployment.Spec.Template.Spec
	account, err := cluster.ConfigFor("system:serviceaccount:" + config.Namespace + ":" + pod.ServiceAccountName)
	g.Expect(err).NotTo(HaveOccurred())
	accountFile, err := cluster.WriteKubeconfig("manager.kubeconfig", account)
	g.Expect(err).NotTo(HaveOccurred())
	manager, err := process.Start(ctx, process.Spec{Name: "manager", Path: bin.Path(binaries.Manager), LogDir: dir, Args: append(pod.Containers[0].Args,
		"--kubeconfig="+accountFile, "--leader-elect-namespace="+config.Namespace, "--health-addr=0", "--diagnostics-address=0")})
	g.Expect(err).NotTo(HaveOccurred())
	for _, retained := range policyfiles.Copies() {
		g.Eventually(func() (client.Object, error) {
			return retained, admin.Get(ctx, client.ObjectKeyFromObject(retained), retained)
		}).
			Should(HaveField("OwnerReferences", ConsistOf(HaveField("Kind", "CustomResourceDefinition"))), manager.LogTail)
	}
	g.Eventually(kubectl).WithArguments("get", gatePolicy, "-o", "jsonpath={.spec.matchConditions[?(@.name=='spec-changes')].expression}").Should(ContainSubstring("ownerReferences"))
	g.Expect(manager.Stop()).To(Succeed())

	t.Log("Without the installed policies, the retained ones reject a user who may only write this provider's kinds.")
	const objects = "testdata/privileged.yaml"
	mustKubectl("create", "--dry-run=server", "-f", objects)
	mustKubectl("create", "role", "team", "--verb=create", "--resource=scheduledmachines,scheduledpools,nodegates")
	mustKubectl("create", "rolebinding", "team", "--role=team", "--user=team")
	for _, installed := range config.AdmissionPolicy() {
		g.Expect(admin.Delete(ctx, installed)).To(Succeed())
	}
	g.Eventually(func(g Gomega) {
		out, err := kubectl("create", "--dry-run=server", "--as=team", "-f", objects)
		g.Expect(err).To(HaveOccurred())
		for _, kind := range []string{"scheduledmachine", "scheduledpool", "nodegate"} {
			g.Expect(out).To(MatchRegexp(`%s-authorization-retained' denied request: .*user team may not`, kind))
		}
	}).Should(Succeed())
}

func TestManagerNamesTheVersionsThatItNeeds(t *testing.T) {
	g := NewWithT(t)
	bin, err := binaries.Ensure(t.Context(), os.Stderr, binaries.Manager)
	g.Expect(err).NotTo(HaveOccurred())
	cluster, err := controlplane.Start(context.WithoutCancel(t.Context()), controlplane.Options{ExtraArgs: controlplane.WithoutAdmissionPolicies(), Out: t.Output()})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(cluster.Stop()).To(Succeed()) })
	kubeconfig, err := cluster.WriteKubeconfig("admin.kubeconfig", cluster.Config())
	g.Expect(err).NotTo(HaveOccurred())

	out, err := exec.CommandContext(t.Context(), bin.Path(binaries.Manager), "--kubeconfig="+kubeconfig, "--health-addr=0", "--diagnostics-address=0").CombinedOutput()
	g.Expect(err).To(HaveOccurred())
	g.Expect(string(out)).To(And(ContainSubstring("Cluster API 1.12 or later"), ContainSubstring("Kubernetes 1.31 or later")))
}
