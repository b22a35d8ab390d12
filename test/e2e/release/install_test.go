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

package release_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/github"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/management"
)

// pollInterval is long, because each poll starts a program.
const pollInterval = 2 * time.Second

const objects = `
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata: {name: batch}
spec:
  clusterName: ` + management.Workload + `
  schedule: {timezone: UTC, daysOfWeek: [mon-sun], hoursOfDay: ["0-23"]}
  bootstrapSpec: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfig, spec: {}}
  infrastructureSpec: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: HostMachine, spec: {}}
  nodeTaints: [{key: workload, value: batch, effect: NoSchedule}]
---
apiVersion: 5spot.finos.org/v1alpha1
kind: AetherAddon
metadata: {name: aether}
spec:
  clusterSelector: {}
  guard: {replicas: 1, tolerations: [{key: workload, operator: Exists}]}
`

// user is a shell in an empty home directory, with clusterctl, kubectl and the management cluster's kubeconfig.
type user struct {
	home string
	env  []string
}

func (u user) run(script string) string {
	GinkgoHelper()
	return run(u.home, u.env, script)
}

func (u user) try(script string) (string, error) { return try(u.home, u.env, script) }

func (u user) write(name, text string) {
	GinkgoHelper()
	file := filepath.Join(u.home, name)
	Expect(os.MkdirAll(filepath.Dir(file), 0o755)).To(Succeed())
	Expect(os.WriteFile(file, []byte(text), 0o600)).To(Succeed())
}

// expectPods waits until all Pods in a namespace are ready, and their image references are exactly the given ones.
func (u user) expectPods(kubectl, namespace string, references ...string) {
	GinkgoHelper()
	var want []string
	for _, reference := range references {
		want = append(want, reference+" true")
	}
	const format = `{range .items[*]}{.spec.containers[0].image} {.status.containerStatuses[0].ready}{"\n"}{end}`
	Eventually(func() ([]string, error) {
		out, err := u.try(fmt.Sprintf("%s --namespace %s get pods -o jsonpath='%s' | sort -u", kubectl, namespace, format))
		return strings.Split(strings.TrimSpace(out), "\n"), err
	}).WithPolling(pollInterval).Should(ConsistOf(want))
}

// startCluster starts a management cluster with Cluster API and a workload cluster, and serves the draft release from a
// fake GitHub.
func startCluster() user {
	GinkgoHelper()
	cluster, err := management.Start(ctx, management.Options{Name: "management", Network: network, Registry: registry, Out: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(cluster.Stop()).To(Succeed()) })
	kubeconfig, err := cluster.WriteKubeconfig("admin.kubeconfig", cluster.Config())
	Expect(err).NotTo(HaveOccurred())
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Clusterctl, binaries.Kubectl)
	Expect(err).NotTo(HaveOccurred())
	core, err := release.FindClusterAPI(ctx, root)
	Expect(err).NotTo(HaveOccurred())
	site, err := github.Start(work.Path(),
		github.Repository{Name: github.ClusterAPI, Versions: []string{core.Version}, Dir: core.Dir},
		github.Repository{Name: repository, Versions: []string{version}, Dir: uploaded()})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(site.Close)

	u := user{home: work.Path("home")}
	Expect(os.Mkdir(u.home, 0o755)).To(Succeed())
	path := []string{u.home, filepath.Dir(bin.Path(binaries.Kubectl)), filepath.Dir(bin.Path(binaries.Clusterctl)), "/usr/bin", "/bin"}
	u.env = append([]string{
		"HOME=" + u.home, "PATH=" + strings.Join(path, ":"), "KUBECONFIG=" + kubeconfig,
		"NO_PROXY=" + network.Address(), "CLUSTERCTL_DISABLE_VERSIONCHECK=true",
	}, site.Env...)

	local, err := release.WriteRepository(ctx, work.Path("repository"), release.Options{Root: root, Version: version, Registry: images.Host, Tag: "unused"})
	Expect(err).NotTo(HaveOccurred())
	u.run("clusterctl init --control-plane - --wait-providers --config " + local)
	Expect(os.RemoveAll(filepath.Dir(local))).To(Succeed())

	serving, cancel := context.WithCancel(ctx)
	ready, ended := make(chan struct{}), make(chan error, 1)
	go func() { ended <- cluster.ServeMachines(serving, func() { close(ready) }) }()
	DeferCleanup(func() {
		cancel()
		Expect(<-ended).To(Succeed())
	})
	Eventually(ready).Should(BeClosed())
	return u
}

var _ = Describe("A user without a checkout", Ordered, func() {
	const (
		configFile      = ".cluster-api/clusterctl.yaml"
		workloadKubectl = "kubectl --kubeconfig workload"
	)
	var u user

	BeforeAll(func() { u = startCluster() })

	It("installs the provider with the commands in the notes", func() {
		notes := doctest.Parse("notes.md", read(work.Path("draft", "notes.md")))
		u.write(configFile, notes.Manifests["clusterctl.yaml"])
		Expect(notes.Commands[:3]).To(HaveExactElements(
			HaveField("Line", HavePrefix("clusterctl init ")),
			HaveField("Line", HavePrefix("kubectl apply ")),
			HaveField("Line", fmt.Sprintf("kubectl krew install --manifest-url=%s/releases/download/%s/%s", repositoryURL, version, release.PluginFile))))
		u.run(notes.Commands[0].Line)
		Expect(u.run(notes.Commands[1].Line)).To(ContainSubstring("mutatingadmissionpolicy"))
		u.expectPods("kubectl", config.Namespace, releasedImage(release.ImageName))
		Expect(u.run("clusterctl upgrade plan")).To(MatchRegexp("addon-5spot .* %s", version))
	})

	It("sees a ScheduledMachine and the taints of its Node with the plugin from its archive", func() {
		u.run("tar -xzf " + uploaded(pluginArchive))
		Expect(u.run("kubectl 5spot --version")).To(ContainSubstring(version))
		u.write("objects.yaml", objects)
		u.run("kubectl apply -f objects.yaml")
		Eventually(u.try).WithArguments("kubectl 5spot status").WithPolling(pollInterval).Should(MatchRegexp(`sm/batch +OK +1 +1 `))
		Eventually(u.try).WithArguments("kubectl 5spot nodes -o wide").WithPolling(pollInterval).Should(MatchRegexp(`batch +true +workload=batch:NoSchedule `))
		u.run("clusterctl get kubeconfig " + management.Workload + " > workload")
		Expect(u.run(workloadKubectl + " describe nodes")).To(ContainSubstring("workload=batch:NoSchedule"))
	})

	It("gets Aether's images by digest", func() {
		u.expectPods(workloadKubectl, agent.Namespace, releasedImage(agent.Name), releasedImage(agent.GuardName))
	})

	It("installs from an air-gapped mirror as the installation page describes", func() {
		const (
			heading    = "Install in an air-gapped site"
			documented = "registry.example.com/team"
			mirror     = images.Host + "/mirror"
		)
		mirrored := map[string]string{}
		for _, spec := range image.Release() {
			reference := releasedImage(spec.Name)
			mirrored[spec.Name] = strings.Replace(reference, registryHost+"/example-org", mirror, 1)
		}
		scripts, err := doctest.Scripts("docs/installation.md", heading)
		Expect(err).NotTo(HaveOccurred())
		u.installSkopeo()
		u.run("cp " + uploaded(release.ImagesFile) + " .")
		u.run(strings.ReplaceAll(scripts[0], documented, registryHost+"/mirror"))
		u.run(fmt.Sprintf("mkdir -p repository/addon-5spot && cp -r %s repository/addon-5spot/%s", uploaded(), version))
		_, section, _ := strings.Cut(read(filepath.Join(root, "docs/installation.md")), "\n## "+heading+"\n")
		configuration := regexp.MustCompile("(?m)^ +providers:\n[^`]*").FindString(section)
		u.write(configFile, strings.ReplaceAll(configuration, documented, mirror))

		u.run("clusterctl delete --addon 5spot && clusterctl init --addon 5spot --wait-providers")
		u.expectPods("kubectl", config.Namespace, mirrored[release.ImageName])
		u.expectPods(workloadKubectl, agent.Namespace, mirrored[agent.Name], mirrored[agent.GuardName])
	})
})
