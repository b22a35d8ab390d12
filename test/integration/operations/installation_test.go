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

package operations_test

import (
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/policyfiles"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/issuer"
)

// startIssuer stands in for cert-manager.
func startIssuer() {
	GinkgoHelper()
	// Keep the issuer from replacing the CA of Cluster API's webhooks.
	run("kubectl annotate crds,mutatingwebhookconfigurations,validatingwebhookconfigurations --all cert-manager.io/inject-ca-from-")
	stopIssuer, err := issuer.Start(ctx, env.Management)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stopIssuer)
}

// install writes the release files to a directory, and applies them. No Node runs the manager's Deployment.
func install(releaseDir string) {
	GinkgoHelper()
	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	Expect(release.Write(filepath.Join(dir, releaseDir), release.Options{Root: root, Version: release.NextVersion, Registry: "registry.example.com/team", Tag: "build-1"})).To(Succeed())
	startIssuer()
	run("kubectl apply --server-side --force-conflicts -f " + filepath.Join(releaseDir, release.InstallFile))
}

var _ = It("The manager loses write access to admission policies, and the retained policies stay", expectations.Periodic, func() {
	start(environment.Options{})
	install("bin/repository/addon-5spot/VERSION")
	cfg, err := env.ManagerConfig()
	Expect(err).NotTo(HaveOccurred())
	asManager := expectations.Client(cfg)
	Expect(asManager.Delete(ctx, policyfiles.Copies()[0], client.DryRunAll)).To(expectations.BeNotFound)

	run(strings.Join(scripts("security.md", "Write access to admission policies"), "\n"))
	for _, retained := range policyfiles.Copies() {
		Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(retained), retained)).To(Succeed())
		Eventually(func() error {
			return asManager.Patch(ctx, retained, client.RawPatch(types.MergePatchType, []byte("{}")), client.DryRunAll)
		}).Should(Satisfy(apierrors.IsForbidden))
	}
})
