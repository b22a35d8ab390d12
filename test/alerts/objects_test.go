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

package alerts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
)

// Cluster API has a script that merges all labeled ConfigMaps into one kube-state-metrics configuration.
func TestKubeStateMetricsConfigMergesWithClusterAPIs(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	capi, err := release.FindClusterAPI(t.Context(), "../..")
	g.Expect(err).NotTo(HaveOccurred())
	var want []any
	for name, path := range map[string]string{
		"5spot.yaml": "../../templates/metrics/kube-state-metrics.yaml",
		"capi.yaml":  filepath.Join(capi.Dir, "core/config/metrics/crd-metrics-config.yaml"),
	} {
		data, err := os.ReadFile(path)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(os.WriteFile(filepath.Join(dir, name), data, 0o600)).To(Succeed())
		own := resources(g, data)
		g.Expect(own).NotTo(BeEmpty())
		want = append(want, own...)
	}

	data, err := os.ReadFile(filepath.Join(capi.Dir, "hack/observability/kube-state-metrics/crd-sidecar-cm.yaml"))
	g.Expect(err).NotTo(HaveOccurred())
	script, merged := &corev1.ConfigMap{}, filepath.Join(t.TempDir(), "made")
	g.Expect(yaml.Unmarshal(data, script)).To(Succeed())
	text := strings.NewReplacer(`SOURCE_DIR="/tmp"`, "SOURCE_DIR="+dir, `"/etc/config/crd-metrics-config.yaml"`, merged).Replace(script.Data["compile.sh"])
	out, err := exec.CommandContext(t.Context(), "sh", "-c", text).CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(out))
	data, err = os.ReadFile(merged)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(resources(g, data)).To(ConsistOf(want...))
}

func resources(g Gomega, configuration []byte) []any {
	var read struct{ Spec struct{ Resources []any } }
	g.Expect(yaml.Unmarshal(configuration, &read)).To(Succeed())
	return read.Spec.Resources
}

func TestKubeStateMetricsConfigAndItsDocumentedRBACCoverEveryKind(t *testing.T) {
	g := NewWithT(t)
	read := func(path string) []byte {
		data, err := os.ReadFile(path)
		g.Expect(err).NotTo(HaveOccurred())
		return data
	}
	configured, page := resources(g, read("../../templates/metrics/kube-state-metrics.yaml")), string(read("../../docs/monitoring.md"))
	paths, err := filepath.Glob("../../config/crd/bases/*.yaml")
	g.Expect(paths, err).To(HaveLen(len(configured)))
	for _, path := range paths {
		var crd struct {
			Spec struct{ Names struct{ Kind, Plural string } }
		}
		g.Expect(yaml.Unmarshal(read(path), &crd)).To(Succeed())
		g.Expect(configured).To(ContainElement(HaveKeyWithValue("groupVersionKind", HaveKeyWithValue("kind", crd.Spec.Names.Kind))))
		g.Expect(page).To(MatchRegexp(`resources: \[.*` + crd.Spec.Names.Plural))
	}
}
