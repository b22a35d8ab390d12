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

package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/text/encoding/unicode"
)

type endlessReader struct{}

func (endlessReader) Read(p []byte) (int, error) { return len(p), nil }

func TestCommandsRejectOversizedInput(t *testing.T) {
	large := written(t)
	NewWithT(t).Expect(os.Truncate(large, 300<<20)).To(Succeed())
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.Copy(w, endlessReader{}) }))
	defer server.Close()
	logIn(t, nowhere)
	for _, command := range []string{"preview -f", "convert -f", "holidays"} {
		for name, input := range map[string]string{"file": large, "standard input": stdinName, "URL": server.URL} {
			t.Run(command+" "+name, func(t *testing.T) {
				g, cmd := NewWithT(t), newCommand()
				cmd.SetIn(endlessReader{})
				cmd.SetArgs(append(strings.Fields(command), input))
				var before, after runtime.MemStats
				runtime.ReadMemStats(&before)
				g.Expect(cmd.ExecuteContext(t.Context())).To(MatchError(inputName(input) + " is larger than the limit of 10 MiB: check that it is the right input, or split it"))
				runtime.ReadMemStats(&after)
				g.Expect(after.TotalAlloc - before.TotalAlloc).To(BeNumerically("<", 200<<20))
			})
		}
	}
}

func TestReadObjectsAcceptsTheInputsOfKubectl(t *testing.T) {
	const content = "apiVersion: v1\r\nkind: List\r\nitems: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}]"
	g, cmd, dir := NewWithT(t), newCommand(), filepath.Dir(written(t, content))
	g.Expect(os.WriteFile(filepath.Join(dir, "README.md"), []byte("not a manifest"), 0o600)).To(Succeed())
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(content)
	g.Expect(err).NotTo(HaveOccurred())
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer server.Close()
	cmd.SetContext(t.Context())
	cmd.SetIn(strings.NewReader(content))

	for _, input := range []string{dir, filepath.Join(dir, "*.yaml"), written(t, utf16), stdinName, server.URL + "/written.yaml"} {
		g.Expect(readObjects(cmd, []string{input})).To(ConsistOf(HaveField("Name", "a")), input)
	}
	for input, message := range map[string]string{
		filepath.Join(dir, "missing"):               "does not exist",
		t.TempDir():                                 "has no manifests",
		written(t, "a: b\r---\rc: d"):               "save it with LF or CRLF",
		server.URL + "/missing":                     "404 Not Found",
		written(t, "a: "+strings.Repeat("b", 5000)): "b [truncated]",
	} {
		_, err := readObjects(cmd, []string{input})
		g.Expect(err).To(MatchError(ContainSubstring(message)))
	}
}

func TestWithoutControlCharacters(t *testing.T) {
	NewWithT(t).Expect(withoutControlCharacters("a\x1b[2J\nb")).To(Equal("a\uFFFD[2J\nb"))
}

func TestReadObjectsSplitsAtCommasUnlessTheFileExists(t *testing.T) {
	g, cmd := NewWithT(t), newCommand()
	cmd.SetContext(t.Context())
	t.Chdir(t.TempDir())
	for file, name := range map[string]string{"a.yaml": "a", "b.yaml": "b", "b.yaml,a.yaml": "whole"} {
		g.Expect(os.WriteFile(file, []byte("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "+name+"}"), 0o600)).To(Succeed())
	}
	server := httptest.NewServer(http.FileServer(http.Dir(".")))
	defer server.Close()
	for _, prefix := range []string{"", server.URL + "/"} {
		g.Expect(readObjects(cmd, []string{prefix + "a.yaml," + prefix + "b.yaml"})).To(HaveExactElements(HaveField("Name", "a"), HaveField("Name", "b")))
		g.Expect(readObjects(cmd, []string{prefix + "b.yaml,a.yaml"})).To(HaveExactElements(HaveField("Name", "whole")))
	}
	g.Expect(readObjects(cmd, []string{"a.yaml,c.yaml"})).Error().To(MatchError(`the path "c.yaml" does not exist`))
}
