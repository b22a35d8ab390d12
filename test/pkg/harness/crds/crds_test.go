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

package crds_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
)

func manifest(kind, plural string) string {
	return fmt.Sprintf(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: %[2]s.example.org
spec:
  group: example.org
  scope: Cluster
  names: {kind: %[1]s, plural: %[2]s}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object}}
  - name: v0
    served: false
    storage: false
    schema: {openAPIV3Schema: {type: object}}
`, kind, plural)
}

func write(t *testing.T, path, content string) string {
	t.Helper()
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestReadFiles(t *testing.T) {
	dir := t.TempDir()
	write(t, filepath.Join(dir, "two.yaml"), "---\n"+manifest("One", "ones")+"---\napiVersion: v1\nkind: Namespace\nmetadata: {name: n}\n---\n"+manifest("Two", "twos"))
	write(t, filepath.Join(dir, "notes.txt"), "not YAML: [")
	three := write(t, filepath.Join(t.TempDir(), "three.yaml"), manifest("Three", "threes"))

	g := NewWithT(t)
	found, err := crds.ReadFiles(dir, three)
	g.Expect(err).NotTo(HaveOccurred())
	var names []string
	for _, crd := range found {
		names = append(names, crd.Name)
	}
	g.Expect(names).To(Equal([]string{"ones.example.org", "twos.example.org", "threes.example.org"}))

	_, err = crds.ReadFiles(filepath.Join(dir, "missing"))
	g.Expect(err).To(MatchError(os.ErrNotExist))
	_, err = crds.ReadFiles(t.TempDir())
	g.Expect(err).To(MatchError(ContainSubstring("no CRDs found in")))
	misspelt := write(t, filepath.Join(t.TempDir(), "misspelt.yaml"), manifest("Four", "fours")+"  scoop: Cluster\n")
	_, err = crds.ReadFiles(misspelt)
	g.Expect(err).To(MatchError(And(ContainSubstring("misspelt.yaml"), ContainSubstring("scoop"))))
}
