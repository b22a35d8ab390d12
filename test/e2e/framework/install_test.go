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

// Package framework_test has Cluster API's e2e framework install this provider as docs/development/e2e-framework.md
// describes, in a management cluster with a real node.
package framework_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/cluster-api/test/framework"
	"sigs.k8s.io/cluster-api/test/framework/clusterctl"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/management"
)

func TestFramework(t *testing.T) { expectations.Run(t, "Cluster API's e2e framework") }

// otherProviders are the entries that a provider's configuration already has. The argument is Cluster API's version.
const otherProviders = `providers:
- name: cluster-api
  type: CoreProvider
  versions: [{name: %[1]s, type: url, value: capi/cluster-api/%[1]s/core-components.yaml}]
  files: [{sourcePath: capi/cluster-api/%[1]s/metadata.yaml}]
- {name: kubeadm, type: BootstrapProvider}
- {name: kubeadm, type: ControlPlaneProvider}
- {name: unused, type: InfrastructureProvider}
`

// none makes clusterctl install no provider of a type.
var none = []string{"-"}

var _ = It("installs the provider from the documented configuration, and collects its logs and metrics", func(setup SpecContext) {
	ctx, detach := expectations.SuiteContext(setup)
	defer detach()
	dir := GinkgoT().TempDir()
	e2eConfig := clusterctl.LoadE2EConfig(ctx, clusterctl.LoadE2EConfigInput{ConfigPath: writeConfiguration(ctx, dir)})
	repository := clusterctl.CreateRepository(ctx, clusterctl.CreateRepositoryInput{E2EConfig: e2eConfig, RepositoryFolder: filepath.Join(dir, "repository")})
	keepCertManager(repository)
	proxy := startManagementCluster(ctx)

	watching, stop := context.WithCancel(ctx)
	defer stop()
	clusterctl.InitManagementClusterAndWatchControllerLogs(watching, clusterctl.InitManagementClusterAndWatchControllerLogsInput{
		ClusterProxy: proxy, ClusterctlConfigPath: repository, LogFolder: dir,
		BootstrapProviders: none, ControlPlaneProviders: none, InfrastructureProviders: none,
		AddonProviders: e2eConfig.AddonProviders(),
	}, "4m", "1s")

	Eventually(collected(dir, "logs", "manager.log")).Should(ContainSubstring("scheduledmachine"))
	// The framework fails a suite if this counter is above zero, but skips a manager whose metrics it cannot read.
	Eventually(collected(dir, "metrics", "metrics.txt")).Should(ContainSubstring(`controller_runtime_reconcile_panics_total{controller="scheduledmachine"} 0`))
})

// writeConfiguration writes the documented e2e configuration and the files that it names, and returns its path.
func writeConfiguration(ctx context.Context, dir string) string {
	GinkgoHelper()
	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	options := release.Options{Root: root, Version: release.NextVersion, Registry: manifests.Registry, Tag: release.DevelopmentTag}
	Expect(release.Write(filepath.Join(dir, "bin", "release"), options)).To(Succeed())
	Expect(release.WriteRepository(ctx, filepath.Join(dir, "capi"), options)).Error().NotTo(HaveOccurred())
	capi, err := release.FindClusterAPI(ctx, root)
	Expect(err).NotTo(HaveOccurred())

	page, err := doctest.Read("docs/development/e2e-framework.md")
	Expect(err).NotTo(HaveOccurred())
	text := strings.Replace(page.Manifests["e2e.yaml"], "providers:\n", fmt.Sprintf(otherProviders, capi.Version), 1)
	path := filepath.Join(dir, "e2e.yaml")
	Expect(os.WriteFile(path, []byte(text), 0o600)).To(Succeed())
	return path
}

// keepCertManager makes clusterctl wait for the cluster's stand-in for cert-manager, instead of downloading the real one.
func keepCertManager(clusterctlConfig string) {
	GinkgoHelper()
	text, err := os.ReadFile(clusterctlConfig)
	Expect(err).NotTo(HaveOccurred())
	Expect(os.WriteFile(clusterctlConfig, append(text, "cert-manager: {externallyProvisioned: 'true'}\n"...), 0o600)).To(Succeed())
}

// startManagementCluster starts a cluster whose registry has the images of Cluster API and of this tree.
func startManagementCluster(ctx context.Context) framework.ClusterProxy {
	GinkgoHelper()
	network, err := nodes.NewNetwork(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(network.Close)
	registry, err := management.ServeImages(ctx, network.Address(), GinkgoWriter, "")
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(registry.Close)
	cluster, err := management.Start(ctx, management.Options{Name: "framework", Network: network, Registry: registry, Out: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(cluster.Stop)
	kubeconfig, err := cluster.WriteKubeconfig("admin.kubeconfig", cluster.Config())
	Expect(err).NotTo(HaveOccurred())
	scheme := runtime.NewScheme()
	framework.TryAddDefaultSchemes(scheme)
	return framework.NewClusterProxy("framework", kubeconfig, scheme)
}

// collected returns a function that reads a file that the framework writes for the manager's Pod.
func collected(dir, subject, name string) func(Gomega) ([]byte, error) {
	return func(g Gomega) ([]byte, error) {
		files, err := filepath.Glob(filepath.Join(dir, subject, config.Namespace, "*", "*", name))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(files).To(HaveLen(1), name)
		return os.ReadFile(files[0])
	}
}
