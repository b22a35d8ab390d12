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

// Package release_test checks how clusterctl and kubectl process and install the release files.
package release_test

import (
	"bytes"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	framework "sigs.k8s.io/cluster-api/test/framework/clusterctl"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// repository is a clusterctl repository with one version of the provider.
type repository struct{ dir, config string }

func newRepository(t *testing.T) repository {
	t.Helper()
	root, err := binaries.Repository()
	if err != nil {
		t.Fatal(err)
	}
	r := repository{dir: t.TempDir()}
	r.config, err = release.WriteRepository(t.Context(), r.dir, release.Options{Root: root, Version: "v0.1.0", Registry: manifests.Registry, Tag: "v0.1.0"})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// generate runs `clusterctl generate provider`.
func (r repository) generate(t *testing.T, args ...string) []byte {
	t.Helper()
	bin, err := binaries.Ensure(t.Context(), os.Stderr, binaries.Clusterctl)
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), bin.Path(binaries.Clusterctl), append([]string{"generate", "provider", "--addon", "5spot", "--config", r.config}, args...)...)
	cmd.Env = append(os.Environ(), "XDG_CONFIG_HOME="+r.dir)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %s", err, &stderr)
	}
	return out
}

// typed decodes manifests into typed objects by kind and name, which ignores the empty fields that clusterctl adds. The objects of
// cert-manager stay unstructured.
func typed(g Gomega, manifests []byte) map[string]client.Object {
	scheme := controllers.NewScheme()
	all := map[string]client.Object{}
	for decoder := utilyaml.NewYAMLOrJSONDecoder(bytes.NewReader(manifests), 4096); ; {
		raw := &unstructured.Unstructured{}
		err := decoder.Decode(raw)
		if errors.Is(err, io.EOF) {
			return all
		}
		g.Expect(err).NotTo(HaveOccurred())
		if raw.GroupVersionKind().Group == "cert-manager.io" {
			all[raw.GetKind()+"/"+raw.GetName()] = raw
			continue
		}
		object, err := scheme.New(raw.GroupVersionKind())
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(raw.Object, object, true)).To(Succeed())
		all[raw.GetKind()+"/"+raw.GetName()] = object.(client.Object)
	}
}

func TestClusterctlChangesNothingButVariablesLabelsAndNamespaces(t *testing.T) {
	g, r := NewWithT(t), newRepository(t)
	source, err := os.ReadFile(filepath.Join(r.dir, "addon-5spot", "v0.1.0", release.ComponentsFile))
	g.Expect(err).NotTo(HaveOccurred())
	// Substitute only the provider's variables. The dollar signs in the regular expressions of policies and CRDs must stay.
	source = regexp.MustCompile(`\$\{CAAP5SPOT_[A-Z_]+:=([^}]*)\}`).ReplaceAll(source, []byte("$1"))
	written, made := typed(g, source), typed(g, r.generate(t))
	g.Expect(made).To(HaveLen(len(written)))

	for id, object := range made {
		g.Expect(written).To(HaveKey(id))
		labels := object.GetLabels()
		g.Expect(labels).To(HaveKeyWithValue(clusterctlv1.ClusterctlLabel, ""), id)
		if _, own := written[id].GetLabels()[clusterctlv1.ClusterctlLabel]; !own {
			delete(labels, clusterctlv1.ClusterctlLabel)
			object.SetLabels(labels)
		}
		switch object.GetObjectKind().GroupVersionKind().Kind {
		case "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding":
			// clusterctl sets a namespace on these cluster-scoped objects, which the API server drops.
			g.Expect(object.GetNamespace()).To(Equal(config.Namespace), id)
			object.SetNamespace("")
		}
		g.Expect(object).To(Equal(written[id]), id)
	}
}

func TestE2EFrameworkAcceptsDocumentedConfiguration(t *testing.T) {
	g := NewWithT(t)
	RegisterTestingT(t) // The framework uses the global Gomega.
	page, err := doctest.Read("docs/development/e2e-framework.md")
	g.Expect(err).NotTo(HaveOccurred())
	tests := &framework.E2EConfig{}
	g.Expect(yaml.UnmarshalStrict([]byte(page.Manifests["e2e.yaml"]), tests)).To(Succeed())
	g.Expect(tests.AddonProviders()).To(Equal([]string{"5spot"}))

	root, err := binaries.Repository()
	g.Expect(err).NotTo(HaveOccurred())
	dir := t.TempDir()
	g.Expect(release.Write(filepath.Join(dir, "bin", "release"), release.Options{
		Root: root, Version: release.NextVersion, Registry: manifests.Registry, Tag: release.DevelopmentTag,
	})).To(Succeed())
	tests.Defaults()
	tests.AbsPaths(dir)
	r := repository{dir: dir, config: framework.CreateRepository(t.Context(), framework.CreateRepositoryInput{
		RepositoryFolder: filepath.Join(dir, "repository"), E2EConfig: tests,
	})}
	g.Expect(string(r.generate(t))).To(ContainSubstring("image: " + tests.Images[0].Name))
}

func TestVariablesSetFlags(t *testing.T) {
	g, r := NewWithT(t), newRepository(t)
	for name, value := range map[string]string{
		"CAAP5SPOT_LOGLEVEL":                       "5",
		"CAAP5SPOT_DIAGNOSTICS_ADDRESS":            ":9999",
		"CAAP5SPOT_INSECURE_DIAGNOSTICS":           "true",
		"CAAP5SPOT_SCHEDULEDMACHINE_CONCURRENCY":   "41",
		"CAAP5SPOT_NODETAINTS_CONCURRENCY":         "21",
		"CAAP5SPOT_AETHERADDON_CONCURRENCY":        "11",
		"CAAP5SPOT_AETHERINSTALLATION_CONCURRENCY": "22",
		"CAAP5SPOT_CLUSTERCACHE_CONCURRENCY":       "101",
		"CAAP5SPOT_METRICS_OMIT_OBJECT_NAMES":      "true",
		"CAAP5SPOT_POOL_SETTLING_TIME":             "3m",
		"CAAP5SPOT_FEATURE_GATES":                  "AllAlpha=true,AllBeta=true",
	} {
		t.Setenv(name, value)
	}
	deployment := typed(g, r.generate(t))["Deployment/caap5spot-controller-manager"].(*appsv1.Deployment)
	g.Expect(deployment.Spec.Template.Spec.Containers[0].Args).To(ConsistOf(
		"--leader-elect", "--retain-authorization-policies", "--v=5", "--diagnostics-address=:9999", "--insecure-diagnostics=true",
		"--scheduledmachine-concurrency=41", "--nodetaints-concurrency=21", "--aetheraddon-concurrency=11", "--aetherinstallation-concurrency=22", "--clustercache-concurrency=101", "--metrics-omit-object-names=true", "--pool-settling-time=3m",
		"--feature-gates=AllAlpha=true,AllBeta=true"))
}

// `clusterctl init --list-images` also reads the components without values for their variables, so they must be valid that way too.
func TestDescriptionNamesVariablesAndImage(t *testing.T) {
	g, r := NewWithT(t), newRepository(t)
	g.Expect(string(r.generate(t, "--describe"))).To(And(
		ContainSubstring("ghcr.io/5spot/cluster-api-addon-provider-5spot:v0.1.0"),
		ContainSubstring("CAAP5SPOT_FEATURE_GATES"), ContainSubstring("caap5spot-system")))
}
