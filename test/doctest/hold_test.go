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
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints/registration"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

var (
	yamlBlock       = regexp.MustCompile("(?s)```yaml\n(.*?)```")
	reservingEffect = regexp.MustCompile(`\bNo(Schedule|Execute)\b`)
)

// yamlDocuments returns the documents of a YAML file, or of all YAML blocks of a page.
func yamlDocuments(g Gomega, file string) (documents []string) {
	text, err := os.ReadFile(file)
	g.Expect(err).NotTo(HaveOccurred())
	if filepath.Ext(file) == ".yaml" {
		return strings.Split(string(text), "\n---\n")
	}
	for _, block := range yamlBlock.FindAllStringSubmatch(string(text), -1) {
		documents = append(documents, strings.Split(block[1], "\n---\n")...)
	}
	return documents
}

func hasPendingTaint(value any) bool {
	return strings.Contains(fmt.Sprint(value), v1alpha1.PendingTaint)
}

// variablesByName returns the values in a list of topology variables.
func variablesByName(list []any) map[string]any {
	values := map[string]any{}
	for _, item := range list {
		if variable, ok := item.(map[string]any); ok {
			values[fmt.Sprint(variable["name"])] = variable["value"]
		}
	}
	return values
}

// setsHold reports whether holdUntilTainted is on. A pool that does not override it inherits the Cluster's variable.
func setsHold(settings map[string]any, manifest any) bool {
	if holds, isSet := settings["holdUntilTainted"].(bool); isSet {
		return holds
	}
	cluster, _ := manifest.(map[string]any)
	variables, _, _ := unstructured.NestedSlice(cluster, "spec", "topology", "variables")
	holds, _ := variablesByName(variables)["holdUntilTainted"].(bool)
	return holds
}

// reservations returns each spec, and each list of topology variables, whose nodeTaints keep Pods off a Node.
func reservations(value any) (found []map[string]any) {
	var settings map[string]any
	switch value := value.(type) {
	case map[string]any:
		settings = value
		for _, field := range value {
			found = append(found, reservations(field)...)
		}
	case []any:
		settings = variablesByName(value)
		for _, item := range value {
			found = append(found, reservations(item)...)
		}
	}
	// Some bootstrap configurations also have a field nodeTaints, in which they set the pending taint.
	taints := settings["nodeTaints"]
	if reservingEffect.MatchString(fmt.Sprint(taints)) && !hasPendingTaint(taints) {
		found = append(found, settings)
	}
	return found
}

// getsPendingTaint reports whether the manager adds the pending taint to a bootstrap object, or to a template's clone.
func getsPendingTaint(kind, spec any) bool {
	config := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	config.SetAPIVersion("bootstrap.cluster.x-k8s.io/v1beta2")
	config.SetKind(strings.TrimSuffix(fmt.Sprint(kind), "Template"))
	isHeld, err := registration.AddPendingTaint(config)
	return isHeld && err == nil
}

// bootstrapLacksPendingTaint reports whether a spec's bootstrap configuration should set the pending taint but does
// not. It looks for a referenced template in the given documents.
func bootstrapLacksPendingTaint(spec map[string]any, documents []string) bool {
	if embedded, ok := spec["bootstrapSpec"].(map[string]any); ok {
		return !getsPendingTaint(embedded["kind"], embedded["spec"]) && !hasPendingTaint(embedded)
	}
	ref, ok := spec["bootstrapRef"].(map[string]any)
	if spec["clusterName"] == "workload-2" { // The pools of this Cluster have the patches of the example class.
		ref = map[string]any{"kind": "ClusterClass", "name": "example"}
	} else if !ok || getsPendingTaint(ref["kind"], nil) {
		return false
	}
	return !slices.ContainsFunc(documents, func(document string) bool {
		template := &unstructured.Unstructured{}
		isReferenced := yaml.Unmarshal([]byte(document), template) == nil && template.GetKind() == ref["kind"] && template.GetName() == ref["name"]
		return isReferenced && hasPendingTaint(template.Object)
	})
}

// Otherwise, each Node of such a manifest gets the Warning PendingTaintMissing.
func TestManifestsThatSetHoldUntilTaintedRegisterTheirNodesWithThePendingTaint(t *testing.T) {
	g := NewWithT(t)
	files, err := filepath.Glob("../../templates/*.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	pages, err := doctest.All()
	g.Expect(err).NotTo(HaveOccurred())
	for _, page := range pages {
		files = append(files, "../../"+page.Name)
	}
	var all []string
	for _, file := range files {
		all = append(all, yamlDocuments(g, file)...)
	}

	var held, notHeld []string
	for _, file := range files {
		for _, document := range yamlDocuments(g, file) {
			if !strings.Contains(document, "nodeTaints") {
				continue
			}
			var manifest any
			g.Expect(yaml.Unmarshal([]byte(document), &manifest)).To(Succeed(), file)
			for _, spec := range reservations(manifest) {
				switch {
				case !setsHold(spec, manifest):
				case bootstrapLacksPendingTaint(spec, all):
					notHeld = append(notHeld, file)
				default:
					held = append(held, file)
				}
			}
		}
	}
	g.Expect(notHeld).To(BeEmpty(), "register the Node with the pending taint, or remove holdUntilTainted")
	g.Expect(held).To(ContainElements("../../examples/providers/talos.yaml", "../../"+lendHosts))
	g.Expect(held).NotTo(ContainElement(HavePrefix("../../templates/")), "a template cannot know whether the CNI tolerates the pending taint")
}
