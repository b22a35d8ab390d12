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
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/github"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/issuer"
)

// installedCoreVersion differs from the Cluster API version in go.mod, so the local repository does not have it.
const installedCoreVersion = "v1.14.0"

func TestReadmeInstallsOnClusterWithAnotherCoreVersion(t *testing.T) {
	g, ctx, checkout := NewWithT(t), t.Context(), t.TempDir()
	root, err := binaries.Repository()
	g.Expect(err).NotTo(HaveOccurred())
	core, err := release.FindClusterAPI(ctx, root)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(core.Version).NotTo(Equal(installedCoreVersion))
	bin, err := binaries.Ensure(ctx, os.Stderr, binaries.Clusterctl, binaries.Kubectl)
	g.Expect(err).NotTo(HaveOccurred())
	_, management, kubeconfig := startManagementCluster(t, core)

	install, err := doctest.ReadSection("README.md", "Install")
	g.Expect(err).NotTo(HaveOccurred())
	options := release.Options{Root: root, Version: release.NextVersion, Registry: "registry.example.com/team", Tag: "build-1"}
	g.Expect(install.Commands).To(HaveExactElements(
		HaveField("Line", ContainSubstring("local-repository REGISTRY=%s TAG=%s ", options.Registry, options.Tag)),
		HaveField("Line", HavePrefix("clusterctl init ")),
	))
	policy, err := doctest.ReadSection("docs/installation.md", "Add the policy for takeOver")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(policy.Commands).To(HaveExactElements(
		HaveField("Line", And(HavePrefix("kubectl apply "), HaveSuffix("/"+release.TakeOverFile))),
	))
	_, err = release.WriteRepository(ctx, filepath.Join(checkout, "bin", "repository"), options)
	g.Expect(err).NotTo(HaveOccurred())

	site, err := github.Start(t.TempDir(), github.Repository{Name: github.ClusterAPI, Versions: []string{installedCoreVersion, core.Version}, Dir: core.Dir})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(site.Close)

	cmd := exec.CommandContext(ctx, bin.Path(binaries.Clusterctl), strings.Fields(install.Commands[1].Line)[1:]...)
	cmd.Dir = checkout
	cmd.Env = append([]string{
		"KUBECONFIG=" + kubeconfig, "HOME=" + t.TempDir(),
		"PATH=" + filepath.Dir(cmd.Path) + string(os.PathListSeparator) + os.Getenv("PATH"),
	}, site.Env...)
	out, err := cmd.CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(out))

	applyLine := policy.Commands[0].Line
	isBeta, err := environment.HasBetaMutatingPolicies(management)
	g.Expect(err).NotTo(HaveOccurred())
	if isBeta { // The page names this file for Kubernetes 1.34 and 1.35.
		applyLine = strings.Replace(applyLine, release.TakeOverFile, release.TakeOverBetaFile, 1)
	}
	apply := exec.CommandContext(ctx, bin.Path(binaries.Kubectl), strings.Fields(applyLine)[1:]...)
	apply.Dir, apply.Env = cmd.Dir, cmd.Env
	out, err = apply.CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(out))

	manager := &appsv1.Deployment{}
	g.Expect(management.Get(ctx, client.ObjectKey{Namespace: config.Namespace, Name: "caap5spot-controller-manager"}, manager)).To(Succeed())
	g.Expect(manager.Spec.Template.Spec.Containers[0].Image).To(Equal(options.Registry + "/" + release.ImageName + ":" + options.Tag))
	inventory := &clusterctlv1.ProviderList{}
	g.Expect(management.List(ctx, inventory)).To(Succeed())
	g.Expect(inventory.Items).To(ConsistOf(
		And(HaveField("ProviderName", "cluster-api"), HaveField("Version", installedCoreVersion)),
		And(HaveField("ProviderName", "5spot"), HaveField("Version", release.NextVersion)),
	))

	expectUpgradeNeedsTheDocumentedConfiguration(g, root, func(script string) (string, error) {
		shell := exec.CommandContext(ctx, "bash", "-ec", script)
		shell.Dir, shell.Env = cmd.Dir, cmd.Env
		out, err := shell.CombinedOutput()
		return string(out), err
	})
}

// expectUpgradeNeedsTheDocumentedConfiguration checks that `clusterctl upgrade plan` fails as the troubleshooting
// page says, until the user has followed the installation page.
func expectUpgradeNeedsTheDocumentedConfiguration(g Gomega, root string, run func(script string) (string, error)) {
	const plan = "\nCLUSTERCTL_DISABLE_VERSIONCHECK=true clusterctl upgrade plan"
	expectFailure := func(script, message string) {
		out, err := run(script + plan)
		g.Expect(err).To(HaveOccurred(), out)
		g.Expect(out).To(ContainSubstring(message))
		g.Expect(os.ReadFile(filepath.Join(root, "docs/troubleshooting.md"))).To(ContainSubstring(message))
	}
	expectFailure("", "failed to get configuration for the AddonProvider with name 5spot")

	page, err := os.ReadFile(filepath.Join(root, "docs/installation.md"))
	g.Expect(err).NotTo(HaveOccurred())
	entry := documentedProvider.Find(page)
	expectFailure(fmt.Sprintf("mkdir -p ~/.cluster-api; echo '%s' > ~/.cluster-api/clusterctl.yaml", entry), "failed to list release directories")

	copyFiles, err := doctest.Scripts("docs/installation.md", "Add the provider to your clusterctl configuration")
	g.Expect(err).NotTo(HaveOccurred())
	out, err := run(copyFiles[0] + "rm -r bin" + plan)
	g.Expect(err).NotTo(HaveOccurred(), out)
	g.Expect(out).To(MatchRegexp("addon-5spot .* %s", release.NextVersion))
	g.Expect(os.ReadFile(filepath.Join(root, "docs/operations/upgrade.md"))).NotTo(ContainSubstring("--config"), "the flag hides the user's other providers")
}

// startManagementCluster starts an API server whose clusterctl inventory lists Cluster API at installedCoreVersion.
// It returns the server, a client and the path of a kubeconfig.
func startManagementCluster(t *testing.T, core release.ClusterAPI) (*controlplane.ControlPlane, client.Client, string) {
	t.Helper()
	g, ctx := NewWithT(t), context.WithoutCancel(t.Context()) // The cleanup functions stop the servers.
	cluster, err := controlplane.Start(ctx, controlplane.Options{Name: "management", MutatingPolicies: true, Out: t.Output()})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(cluster.Stop()).To(Succeed()) })
	stopIssuer, err := issuer.Start(ctx, cluster)
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(stopIssuer()).To(Succeed()) })
	g.Expect(capi.Install(ctx, cluster.Config())).To(Succeed())
	g.Expect(crds.InstallFiles(ctx, cluster.Config(), filepath.Join(core.Dir, "cmd/clusterctl/config/manifest/clusterctl-api.yaml"))).To(Succeed())

	scheme := controllers.NewScheme()
	g.Expect(clusterctlv1.AddToScheme(scheme)).To(Succeed())
	c, err := client.New(cluster.Config(), client.Options{Scheme: scheme})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(c.Create(ctx, &clusterctlv1.Provider{
		ObjectMeta:   metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "cluster-api"},
		ProviderName: "cluster-api", Type: string(clusterctlv1.CoreProviderType), Version: installedCoreVersion,
	})).To(Succeed())
	kubeconfig, err := cluster.WriteKubeconfig("admin.kubeconfig", cluster.Config())
	g.Expect(err).NotTo(HaveOccurred())
	return cluster, c, kubeconfig
}
