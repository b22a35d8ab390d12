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

package manifest

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	"golang.org/x/text/encoding/unicode"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestReadObjectsAcceptsTheInputsOfKubectl(t *testing.T) {
	const content = "apiVersion: v1\r\nkind: List\r\nitems: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}]"
	g, cmd, dir := NewWithT(t), &cobra.Command{}, filepath.Dir(plugintest.WriteFile(t, content))
	g.Expect(os.WriteFile(filepath.Join(dir, "README.md"), []byte("not a manifest"), 0o600)).To(Succeed())
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(content)
	g.Expect(err).NotTo(HaveOccurred())
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer server.Close()
	cmd.SetContext(t.Context())
	cmd.SetIn(strings.NewReader(content))

	for _, input := range []string{dir, filepath.Join(dir, "*.yaml"), plugintest.WriteFile(t, utf16), stdinName, server.URL + "/written.yaml"} {
		g.Expect(ReadObjects(cmd, []string{input})).To(ConsistOf(HaveField("Name", "a")), input)
	}
	for input, message := range map[string]string{
		filepath.Join(dir, "missing"):                            "does not exist",
		t.TempDir():                                              "has no manifests",
		plugintest.WriteFile(t, "a: b\r---\rc: d"):               "save it with LF or CRLF",
		plugintest.WriteFile(t, "a: B\xfcro"):                    "written.yaml is not valid UTF-8",
		plugintest.WriteFile(t, "\ufeffa: B\xfcro"):              "written.yaml is not valid UTF-8",
		server.URL + "/missing":                                  "404 Not Found",
		plugintest.WriteFile(t, "a: "+strings.Repeat("b", 5000)): "b [truncated]",
	} {
		_, err := ReadObjects(cmd, []string{input})
		g.Expect(err).To(MatchError(ContainSubstring(message)))
	}
}

func TestReadObjectsSplitsAtCommasUnlessTheFileExists(t *testing.T) {
	g, cmd := NewWithT(t), &cobra.Command{}
	cmd.SetContext(t.Context())
	t.Chdir(t.TempDir())
	for file, name := range map[string]string{"a.yaml": "a", "b.yaml": "b", "b.yaml,a.yaml": "whole"} {
		g.Expect(os.WriteFile(file, []byte("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "+name+"}"), 0o600)).To(Succeed())
	}
	server := httptest.NewServer(http.FileServer(http.Dir(".")))
	defer server.Close()
	for _, prefix := range []string{"", server.URL + "/"} {
		g.Expect(ReadObjects(cmd, []string{prefix + "a.yaml," + prefix + "b.yaml"})).To(HaveExactElements(HaveField("Name", "a"), HaveField("Name", "b")))
		g.Expect(ReadObjects(cmd, []string{prefix + "b.yaml,a.yaml"})).To(HaveExactElements(HaveField("Name", "whole")))
	}
	g.Expect(ReadObjects(cmd, []string{"a.yaml,c.yaml"})).Error().To(MatchError(`the path "c.yaml" does not exist`))
}

func TestReadObjectsNamesTheFileAndItsLineForInvalidYAML(t *testing.T) {
	const valid = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n---\n"
	for name, row := range map[string]struct{ text, want string }{
		"a tab in the third document": {valid + valid + "apiVersion: v1\nmetadata:\n\tname: b\n", "line 11: "},
		"the fence of a code block":   {"```yaml\n" + valid, "line 1: "},
		"too little indentation":      {valid + "spec:\n    a: 1\n  b: 2\n", "line 7: "},
		"a list that is not closed":   {valid + "days: [mon\nspec: {}\n", "line 6: .* that begins in line 5"},
	} {
		file := plugintest.WriteFile(t, row.text)
		_, err := ReadObjects(&cobra.Command{}, []string{file})
		NewWithT(t).Expect(err).To(MatchError(And(HavePrefix(file+" is not valid YAML in UTF-8: "), MatchRegexp(row.want))), name)
	}
}
