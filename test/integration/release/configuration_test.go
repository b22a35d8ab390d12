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
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/github"
)

var (
	// howToFindConfiguration captures the text to look for, the command that prints it, and the file to create otherwise.
	howToFindConfiguration = regexp.MustCompile("look for `(.+)` in the output of `(.+)`. If you have none, create `~/(.+)`")
	documentedProvider     = regexp.MustCompile("(?m)^providers:\n([^`]*file://[^`]*)")
)

// usersConfiguration has a variable, image overrides and a provider. It ends with the list that the user extends.
const usersConfiguration = `CLUSTER_TOPOLOGY: "true"
images:
  all: {repository: mirror.example.com/all}
  addon-5spot: {repository: registry.example.com/team}
providers:
- {name: cluster-api, type: CoreProvider, url: "file://%s/cluster-api/latest/core-components.yaml"}
`

func TestInstallationPageKeepsTheUsersClusterctlConfiguration(t *testing.T) {
	g, checkout := NewWithT(t), t.TempDir()
	root, err := binaries.Repository()
	g.Expect(err).NotTo(HaveOccurred())
	bin, err := binaries.Ensure(t.Context(), os.Stderr, binaries.Clusterctl)
	g.Expect(err).NotTo(HaveOccurred())

	built := filepath.Join(checkout, "bin", "repository")
	options := release.Options{Root: root, Version: release.NextVersion, Registry: "registry.example.com/team", Tag: "build-1"}
	_, err = release.WriteRepository(t.Context(), built, options)
	g.Expect(err).NotTo(HaveOccurred())

	for name, existingFile := range map[string]string{
		"in .cluster-api":         ".cluster-api/clusterctl.yaml",
		"in .config":              ".config/cluster-api/clusterctl.yaml",
		"without a configuration": "",
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			user := clusterctlUser{t: t, home: t.TempDir(), checkout: checkout, clusterctl: bin.Path(binaries.Clusterctl)}
			if existingFile != "" {
				user.write(filepath.Join(user.home, existingFile), fmt.Sprintf(usersConfiguration, built))
			}

			user.addProviderAsDocumented()

			g.Expect(user.run("clusterctl generate provider --addon 5spot --describe")).To(ContainSubstring("%s/%s:%s", options.Registry, release.ImageName, options.Tag))
			if existingFile == "" {
				return
			}

			// Without the user's entry, the last command would download Cluster API.
			g.Expect(user.run("clusterctl config repositories")).To(ContainSubstring(built))
			g.Expect(user.run("clusterctl generate provider --core cluster-api")).To(And(
				ContainSubstring("ClusterTopology=true"),
				ContainSubstring("image: mirror.example.com/all/")))
		})
	}
}

func TestInstallationPageInstallsWithTheUsersVariablesAndImages(t *testing.T) {
	g, ctx, checkout := NewWithT(t), t.Context(), t.TempDir()
	root, err := binaries.Repository()
	g.Expect(err).NotTo(HaveOccurred())
	bin, err := binaries.Ensure(ctx, os.Stderr, binaries.Clusterctl)
	g.Expect(err).NotTo(HaveOccurred())
	options := release.Options{Root: root, Version: release.NextVersion, Registry: "registry.example.com/team", Tag: "build-1"}
	_, err = release.WriteRepository(ctx, filepath.Join(checkout, "bin", "repository"), options)
	g.Expect(err).NotTo(HaveOccurred())

	core, err := release.FindClusterAPI(ctx, root)
	g.Expect(err).NotTo(HaveOccurred())
	_, management, kubeconfig := startManagementCluster(t, core)
	site, err := github.Start(t.TempDir(), github.Repository{Name: github.ClusterAPI, Versions: []string{installedCoreVersion, core.Version}, Dir: core.Dir})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(site.Close)

	user := clusterctlUser{t: t, home: t.TempDir(), checkout: checkout, clusterctl: bin.Path(binaries.Clusterctl)}
	user.env = append([]string{"KUBECONFIG=" + kubeconfig}, site.Env...)
	user.write(filepath.Join(user.home, ".cluster-api", "clusterctl.yaml"), `CAAP5SPOT_DIAGNOSTICS_ADDRESS: ":9999"
images:
  all: {repository: mirror.example.com/all}
providers:
`)

	user.addProviderAsDocumented()
	steps, err := doctest.Scripts("docs/installation.md", "Install with clusterctl")
	g.Expect(err).NotTo(HaveOccurred())
	install, _, _ := strings.Cut(steps[1], "\n") // The next command waits for a Pod, which needs a Node.
	user.run(install)

	manager := &appsv1.Deployment{}
	g.Expect(management.Get(ctx, client.ObjectKey{Namespace: config.Namespace, Name: "caap5spot-controller-manager"}, manager)).To(Succeed())
	g.Expect(manager.Spec.Template.Spec.Containers[0]).To(And(
		HaveField("Args", ContainElement("--diagnostics-address=:9999")),
		HaveField("Image", HavePrefix("mirror.example.com/all/"))))
}

func TestReleaseNotesFindTheClusterctlConfigurationAsTheInstallationPageDoes(t *testing.T) {
	g := NewWithT(t)
	page, err := os.ReadFile("../../../docs/installation.md")
	g.Expect(err).NotTo(HaveOccurred())

	instruction := howToFindConfiguration.Find(page)
	g.Expect(instruction).NotTo(BeEmpty())
	g.Expect(os.ReadFile("../../../hack/pkg/release/notes.md.tmpl")).To(ContainSubstring(string(instruction)))
}

// clusterctlUser runs commands in a checkout, with a temporary home directory.
type clusterctlUser struct {
	t                          *testing.T
	home, checkout, clusterctl string
	env                        []string
}

func (u clusterctlUser) run(script string) string {
	u.t.Helper()
	shell := exec.CommandContext(u.t.Context(), "bash", "-ec", script)
	shell.Dir = u.checkout
	shell.Env = append([]string{
		"HOME=" + u.home,
		"PATH=" + filepath.Dir(u.clusterctl) + string(os.PathListSeparator) + os.Getenv("PATH"),
		"CLUSTERCTL_DISABLE_VERSIONCHECK=true",
	}, u.env...)

	out, err := shell.CombinedOutput()
	NewWithT(u.t).Expect(err).NotTo(HaveOccurred(), string(out))
	return string(out)
}

func (u clusterctlUser) write(file, text string) {
	u.t.Helper()
	g := NewWithT(u.t)
	g.Expect(os.MkdirAll(filepath.Dir(file), 0o700)).To(Succeed())
	g.Expect(os.WriteFile(file, []byte(text), 0o600)).To(Succeed())
}

// addProviderAsDocumented copies the build, and adds its entry to the file that the installation page leads to.
func (u clusterctlUser) addProviderAsDocumented() {
	g := NewWithT(u.t)
	copyFiles, err := doctest.Scripts("docs/installation.md", "Add the provider to your clusterctl configuration")
	g.Expect(err).NotTo(HaveOccurred())
	u.run(copyFiles[0])

	page, err := os.ReadFile("../../../docs/installation.md")
	g.Expect(err).NotTo(HaveOccurred())
	provider := documentedProvider.FindStringSubmatch(string(page))
	g.Expect(provider).NotTo(BeEmpty())
	list, entry := provider[0], provider[1]

	instruction := howToFindConfiguration.FindStringSubmatch(string(page))
	g.Expect(instruction).NotTo(BeEmpty())
	marker, command, newFile := instruction[1], instruction[2], instruction[3]

	_, rest, hasFile := strings.Cut(u.run(command), marker+` file="`)
	if !hasFile {
		u.write(filepath.Join(u.home, newFile), list)
		return
	}

	file, _, _ := strings.Cut(rest, `"`)
	existing, err := os.ReadFile(file)
	g.Expect(err).NotTo(HaveOccurred())
	u.write(file, string(existing)+entry)
}
