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

package doctest_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/cluster-api/test/infrastructure/kind"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
)

// forEachMatch calls expect for every match of a pattern in the pages, examples and templates.
func forEachMatch(t *testing.T, pattern string, expect func(g Gomega, found []string, file string)) {
	t.Helper()
	g, tried := NewWithT(t), 0
	for _, folder := range []string{"README.md", "CHANGELOG.md", "docs/*.md", "docs/*/*.md", "examples/*.yaml", "templates/*.yaml"} {
		files, err := filepath.Glob("../../" + folder)
		g.Expect(err).NotTo(HaveOccurred())
		for _, file := range files {
			text, err := os.ReadFile(file)
			g.Expect(err).NotTo(HaveOccurred())
			for _, found := range regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1) {
				expect(g, found, file)
				tried++
			}
		}
	}
	g.Expect(tried).To(BeNumerically(">", 3))
}

// The Docker provider pulls the kind image for a Machine's exact version, and not every version has an image.
func TestDocumentedVersionsHaveAnImageForDocker(t *testing.T) {
	forEachMatch(t, `(?:[vV]ersion:?|Kubernetes|such as) (v1\.[0-9]+\.[0-9]+)`, func(g Gomega, found []string, file string) {
		g.Expect(kind.GetKubernetesVersions()).To(ContainElement(found[1]), file)
	})
}

// clusterctl has no default Kubernetes version, and its default of zero workers overrides the template's
// default.
func TestDocumentedClustersHaveWorkers(t *testing.T) {
	forEachMatch(t, "clusterctl generate cluster .*--from [^ ]*cluster-template[^`|\n]*", func(g Gomega, found []string, file string) {
		if !strings.Contains(found[0], "--list-variables") {
			g.Expect(found[0]).To(And(ContainSubstring("--kubernetes-version v"), MatchRegexp("--worker-machine-count [1-9]")), file)
		}
	})
}

// The ScheduledMachine CRD does not validate embedded objects, so they are checked against their providers'
// CRDs.
func TestDocumentedObjectsOfProvidersAreAccepted(t *testing.T) {
	g := NewWithT(t)
	definitions := map[string]*apiextensionsv1.CustomResourceDefinition{}
	for _, of := range []struct{ requiredBy, module, folder string }{
		{"../..", "sigs.k8s.io/cluster-api", "bootstrap/kubeadm/config/crd/bases"},
		{"../..", "sigs.k8s.io/cluster-api/test", "infrastructure/docker/config/crd/bases"},
		{"../../hack/providers", "sigs.k8s.io/cluster-api-provider-aws/v2", "config/crd/bases"},
	} {
		_, dir, err := release.FindModule(t.Context(), of.requiredBy, of.module)
		g.Expect(err).NotTo(HaveOccurred())
		all, err := crds.ReadFiles(filepath.Join(dir, of.folder))
		g.Expect(err).NotTo(HaveOccurred())
		for _, crd := range all {
			definitions[crd.Spec.Names.Kind] = crd
		}
	}
	tried := map[string]bool{}
	validate := func(g Gomega, text, file string) {
		type embedded struct{ BootstrapSpec, InfrastructureSpec *v1alpha1.EmbeddedObject }
		for manifest := range strings.SplitSeq(text, "\n---\n") {
			var whole struct {
				embedded
				Spec embedded
			}
			if yaml.Unmarshal([]byte(manifest), &whole) != nil {
				continue // The block is not part of a ScheduledMachine.
			}
			for _, o := range []*v1alpha1.EmbeddedObject{whole.BootstrapSpec, whole.InfrastructureSpec, whole.Spec.BootstrapSpec, whole.Spec.InfrastructureSpec} {
				if o == nil || definitions[o.Kind] == nil {
					continue
				}
				object, spec := map[string]any{}, map[string]any{}
				g.Expect(json.Unmarshal(o.Spec.Raw, &spec)).To(Succeed(), file)
				if len(spec) > 0 { // The manager omits an empty spec.
					object["spec"] = spec
				}
				g.Expect(validationErrors(g, definitions[o.Kind], o.APIVersion, object)).To(BeEmpty(), file)
				tried[o.Kind] = true
			}
		}
	}
	forEachMatch(t, "(?s)```yaml\n(.*?)```", func(g Gomega, found []string, file string) { validate(g, found[1], file) })
	examples, err := filepath.Glob("../../examples/providers/*.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	for _, file := range examples {
		text, err := os.ReadFile(file)
		g.Expect(err).NotTo(HaveOccurred())
		validate(g, string(text), file)
	}
	g.Expect(tried).To(And(HaveKey("KubeadmConfig"), HaveKey("AWSMachine"), HaveKey("DevMachine")))
}

func validationErrors(g Gomega, crd *apiextensionsv1.CustomResourceDefinition, apiVersion string, object map[string]any) field.ErrorList {
	for _, version := range crd.Spec.Versions {
		if crd.Spec.Group+"/"+version.Name != apiVersion {
			continue
		}
		schema := &apiextensions.JSONSchemaProps{}
		g.Expect(apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(version.Schema.OpenAPIV3Schema, schema, nil)).To(Succeed())
		validator, _, err := validation.NewSchemaValidator(schema)
		g.Expect(err).NotTo(HaveOccurred())
		return validation.ValidateCustomResource(nil, object, validator)
	}
	return field.ErrorList{field.NotFound(field.NewPath("apiVersion"), apiVersion)}
}

func TestProviderPageShowsOnlyCodeThatTestsRun(t *testing.T) {
	g := NewWithT(t)
	page, err := os.ReadFile("../../docs/development/e2e-framework.md")
	g.Expect(err).NotTo(HaveOccurred())
	sources := []string{"../e2e/providers/specs_test.go", "../conformance/example/schedule_test.go"}
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(string(page), -1)
	g.Expect(blocks).To(HaveLen(len(sources)))
	for i, source := range sources {
		g.Expect(os.ReadFile(source)).To(ContainSubstring("\n"+blocks[i][1]), source)
	}
}

// A provider that imports the conformance spec would inherit the required versions of these modules.
func TestConformanceModuleRequiresNeitherThisModuleNorClusterAPI(t *testing.T) {
	g := NewWithT(t)
	file, err := os.ReadFile("../conformance/go.mod")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(file)).NotTo(MatchRegexp(`(cluster-api|controller-runtime)\S* v[0-9]`))
}

func TestPagesLinkToPluginBeforeUsingIt(t *testing.T) {
	installed := regexp.MustCompile(`kubectl\.md|make plugin|#install-the-kubectl-plugin`)
	forEachMatch(t, "(?s)^(.*?[`$] ?kubectl 5spot .*?)\n", func(g Gomega, found []string, file string) {
		g.Expect(installed.MatchString(found[1])).To(BeTrue(), "%s: link to docs/reference/kubectl.md before the first command", file)
	})
}

func TestKindConfigurationMountsDockerSocket(t *testing.T) {
	g := NewWithT(t)
	page, err := doctest.Read("docs/kind.md")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(page.Commands).To(ContainElement(HaveField("Line", "kind create cluster --config kind.yaml")))
	g.Expect(page.Manifests["kind.yaml"]).To(ContainSubstring("hostPath: /var/run/docker.sock, containerPath: /var/run/docker.sock"))
}

func TestRowsExpandsTheRowOfAFlagThatCommandsShare(t *testing.T) {
	const page = "## lamp\n| `--watts` | `60` | Power. |\n<!-- table-id: lamp COMMAND -->\n| `--after` | `1s` | Delay. | on, off |\n"
	NewWithT(t).Expect(doctest.Rows(page, 2)).To(Equal(map[string]string{"lamp: --watts": "60", "lamp on: --after": "1s", "lamp off: --after": "1s"}))
}
