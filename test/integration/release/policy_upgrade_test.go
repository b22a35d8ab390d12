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
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// Server-side apply keeps the match conditions and variables that only another field manager has written.
func TestInstallFileReplacesThePoliciesThatAnotherInstallerApplied(t *testing.T) {
	g := NewWithT(t)
	ctx := t.Context()
	dir := t.TempDir()
	root, err := binaries.Repository()
	g.Expect(err).NotTo(HaveOccurred())
	core, err := release.FindClusterAPI(ctx, root)
	g.Expect(err).NotTo(HaveOccurred())
	bin, err := binaries.Ensure(ctx, os.Stderr, binaries.Kubectl)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(release.Write(dir, release.Options{Root: root, Version: release.NextVersion, Registry: "registry.example.com/team", Tag: "build-1"})).To(Succeed())
	_, admin, kubeconfig := startManagementCluster(t, core)
	kubectl := func(args ...string) {
		t.Helper()
		out, err := exec.CommandContext(ctx, bin.Path(binaries.Kubectl), append(args, "--kubeconfig="+kubeconfig, "--cache-dir="+dir)...).CombinedOutput()
		g.Expect(err).NotTo(HaveOccurred(), string(out))
	}

	kubectl("apply", "--server-side", "-f", filepath.Join(dir, release.InstallFile))
	fresh := &admissionregistrationv1.ValidatingAdmissionPolicyList{}
	g.Expect(admin.List(ctx, fresh)).To(Succeed())
	g.Expect(fresh.Items).NotTo(BeEmpty())

	versions, err := released.Versions()
	g.Expect(err).NotTo(HaveOccurred())
	// Upgrade from v0.1.2 last, so that the final requests test the replacement of its outdated match condition for NodeGates.
	versions = slices.DeleteFunc(versions, func(version string) bool { return version == "v0.1.2" })
	versions = append(versions, "v0.1.2")
	for _, version := range versions {
		t.Log("Upgrading from", version)
		sources := filepath.Join(dir, version)
		g.Expect(released.Unpack(ctx, version, sources)).To(Succeed())
		g.Expect(os.WriteFile(filepath.Join(sources, "kustomization.yaml"), []byte("namePrefix: caap5spot-\nresources: [config/admission]"), 0o600)).To(Succeed())
		g.Expect(admin.DeleteAllOf(ctx, &admissionregistrationv1.ValidatingAdmissionPolicy{})).To(Succeed())
		kubectl("apply", "--server-side", "--force-conflicts", "--field-manager=clusterctl", "-k", sources)
		kubectl("apply", "--server-side", "--force-conflicts", "-f", filepath.Join(dir, release.InstallFile))

		for _, shipped := range fresh.Items {
			installed := &admissionregistrationv1.ValidatingAdmissionPolicy{}
			g.Expect(admin.Get(ctx, client.ObjectKeyFromObject(&shipped), installed)).To(Succeed())
			g.Expect(installed.Spec.MatchConditions).To(ConsistOf(shipped.Spec.MatchConditions), shipped.Name)
			// v0.1.1 leaves variables behind. They are never evaluated, because no validation refers to them.
			g.Expect(installed.Spec.Variables).To(ContainElements(shipped.Spec.Variables), shipped.Name)
		}
	}
	kubectl("wait", "--for=condition=Established", "crds", "--all")
	kubectl("create", "-f", "testdata/privileged.yaml")
	kubectl("delete", "-f", "testdata/privileged.yaml")
}
