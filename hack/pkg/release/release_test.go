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
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/mod/semver"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
)

// options describes a release built from this checkout.
func options() release.Options {
	return release.Options{Root: "../../..", Version: "v0.1.0", Registry: "registry.example.com/team", Tag: "v0.1.0"}
}

func names(g Gomega, dir string) []string {
	entries, err := os.ReadDir(dir)
	g.Expect(err).NotTo(HaveOccurred())
	var all []string
	for _, entry := range entries {
		all = append(all, entry.Name())
	}
	return all
}

func TestWriteProducesClusterctlFiles(t *testing.T) {
	g, o, out := NewWithT(t), options(), filepath.Join(t.TempDir(), "out")
	root := t.TempDir()
	for _, file := range []string{"config", "metadata.yaml"} {
		from, err := filepath.Abs(filepath.Join(o.Root, file))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(os.Symlink(from, filepath.Join(root, file))).To(Succeed())
	}
	g.Expect(os.Mkdir(filepath.Join(root, "templates"), 0o755)).To(Succeed())
	for _, template := range []string{"cluster-template.yaml", "cluster-template-night.yaml", "clusterclass-quick.yaml", "dashboard.json", "alerts.yaml"} {
		g.Expect(os.WriteFile(filepath.Join(root, "templates", template), []byte(template), 0o600)).To(Succeed())
	}
	o.Root = root
	g.Expect(os.Mkdir(out, 0o755)).To(Succeed())
	g.Expect(os.WriteFile(filepath.Join(out, "cluster-template-old.yaml"), nil, 0o600)).To(Succeed())

	g.Expect(release.Write(out, o)).To(Succeed())
	g.Expect(names(g, out)).To(ConsistOf("addon-components.yaml", "install.yaml", "authorization-policies.yaml", "metadata.yaml",
		"take-over-policy.yaml", "take-over-policy-v1beta1.yaml", "cluster-template.yaml", "cluster-template-night.yaml", "clusterclass-quick.yaml"))
	g.Expect(os.ReadFile(filepath.Join(out, "install.yaml"))).NotTo(ContainSubstring("kind: MutatingAdmissionPolicy"))
	g.Expect(os.ReadFile(filepath.Join(out, "take-over-policy-v1beta1.yaml"))).To(MatchRegexp(
		"(?s)/v1beta1\nkind: MutatingAdmissionPolicy\n.*/v1beta1\nkind: MutatingAdmissionPolicyBinding\n.*/v1\nkind: ValidatingAdmissionPolicy\n"))
	g.Expect(os.ReadFile(filepath.Join(out, "clusterclass-quick.yaml"))).To(BeEquivalentTo("clusterclass-quick.yaml"))
	g.Expect(os.ReadFile(filepath.Join(out, "addon-components.yaml"))).To(ContainSubstring(
		"image: registry.example.com/team/cluster-api-addon-provider-5spot:v0.1.0\n"))
}

func TestWriteRejectsUninstallableVersion(t *testing.T) {
	g, o, out := NewWithT(t), options(), filepath.Join(t.TempDir(), "out")
	o.Version = "v7.3.0"
	g.Expect(release.Write(out, o)).To(MatchError("metadata.yaml has no release series for v7.3.0: add major 7, minor 3, and its Cluster API contract"))
	o.Version = "newest"
	g.Expect(release.Write(out, o)).To(MatchError(ContainSubstring(`"newest" is not a semantic version such as v0.1.0`)))
	g.Expect(out).NotTo(BeADirectory())
}

func TestNextVersionMatchesClusterctlSettings(t *testing.T) {
	g := NewWithT(t)
	data, err := os.ReadFile("../../../clusterctl-settings.json")
	g.Expect(err).NotTo(HaveOccurred())
	var settings struct {
		Name   string
		Config struct{ ComponentsFile, NextVersion string }
	}
	g.Expect(json.Unmarshal(data, &settings)).To(Succeed())
	g.Expect(settings.Name).To(Equal("addon-5spot"))
	g.Expect(settings.Config.ComponentsFile).To(Equal(release.ComponentsFile))
	g.Expect(settings.Config.NextVersion).To(Equal(release.NextVersion))
	o := options()
	o.Version = release.NextVersion
	g.Expect(release.Write(filepath.Join(t.TempDir(), "out"), o)).To(Succeed(), "metadata.yaml must list the release series")
}

func TestWriteRepositoryKeepsEarlierVersions(t *testing.T) {
	g, o, dir := NewWithT(t), options(), t.TempDir()
	var path string
	for _, o.Version = range []string{"v0.1.0", "v0.1.1"} {
		var err error
		path, err = release.WriteRepository(t.Context(), dir, o)
		g.Expect(err).NotTo(HaveOccurred())
	}
	g.Expect(names(g, filepath.Join(dir, "addon-5spot"))).To(ConsistOf("v0.1.0", "v0.1.1"))

	data, err := os.ReadFile(path)
	g.Expect(err).NotTo(HaveOccurred())
	var config struct {
		Providers []struct{ Name, Type, URL string }
	}
	g.Expect(yaml.Unmarshal(data, &config)).To(Succeed())
	g.Expect(config.Providers).To(HaveLen(4))
	capi, err := release.FindClusterAPI(t.Context(), o.Root)
	g.Expect(err).NotTo(HaveOccurred())
	for _, provider := range config.Providers {
		file := provider.URL[len("file://"):]
		components, err := os.ReadFile(file)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(filepath.Join(filepath.Dir(file), "metadata.yaml")).To(BeARegularFile())
		if provider.Name == "5spot" {
			g.Expect(file).To(HaveSuffix("/addon-5spot/v0.1.1/addon-components.yaml"))
			continue
		}
		// Cluster API's sources default to the image of its main branch, which must be replaced.
		g.Expect(components).To(And(
			MatchRegexp(`image: registry\.k8s\.io/cluster-api/\S+:%s\n`, capi.Version),
			ContainSubstring("imagePullPolicy: IfNotPresent")))
	}
}

// The documented installation with Cluster API Operator puts the files into one ConfigMap without compression. A
// ConfigMap has the same size limit as a Secret.
func TestFilesForClusterAPIOperatorFitInOneConfigMap(t *testing.T) {
	g := NewWithT(t)
	files, err := release.Files(options())
	g.Expect(err).NotTo(HaveOccurred())
	size := len(files[release.ComponentsFile]) + len(files["metadata.yaml"])
	g.Expect(size).To(BeNumerically("<", corev1.MaxSecretSize))
}

func TestNextReleaseSortsAboveTheDocumentedBuilds(t *testing.T) {
	g, o := NewWithT(t), options()
	versionsIn := func(page string) (versions []string) {
		text, err := os.ReadFile(filepath.Join(o.Root, "docs", page))
		g.Expect(err).NotTo(HaveOccurred())
		for _, match := range regexp.MustCompile(`VERSION=(v[0-9.]+)`).FindAllStringSubmatch(string(text), -1) {
			versions = append(versions, match[1])
		}
		g.Expect(versions).NotTo(BeEmpty(), page)
		return versions
	}
	o.Version = versionsIn("development/releasing.md")[0]
	g.Expect(release.Files(o)).Error().NotTo(HaveOccurred())
	for _, build := range slices.Concat([]string{release.NextVersion}, versionsIn("operations/upgrade.md"), versionsIn("installation.md")) {
		g.Expect(semver.Compare(o.Version, build)).To(Equal(1), "clusterctl would not upgrade %s to %s", build, o.Version)
	}
}
