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
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// readersCode has the functions that the page leaves to its reader.
const readersCode = `package main

import "context"

func redirect(ctx context.Context, netns, interfaceName, namespace string) error { return nil }
func hasIdentity() bool { return true }
`

// The test adds the files of "Build a custom Aether agent", and follows its step 3, in an overlay, which changes no file.
func TestDocumentedCustomAgentCompiles(t *testing.T) {
	g := NewWithT(t)
	page, err := os.ReadFile("../../../docs/development/aether.md")
	g.Expect(err).NotTo(HaveOccurred())
	examples := regexp.MustCompile("(?s)```go\n *// agent/cmd/aether-agent/(\\S+)\n(.*?)```").FindAllStringSubmatch(string(page), -1)
	g.Expect(examples).To(HaveLen(2), "the page has one Go file for the mesh, and one for its readiness")
	field := regexp.MustCompile("set `(.*)` in the `app.Agent`").FindStringSubmatch(string(page))
	g.Expect(field).NotTo(BeNil(), "the page names no field of app.Agent")

	program, err := os.ReadFile("main.go")
	g.Expect(err).NotTo(HaveOccurred())
	const literal = "app.Agent{"
	g.Expect(strings.Count(string(program), literal)).To(Equal(1))

	files := map[string]string{
		"reader.go": readersCode,
		"main.go":   strings.Replace(string(program), literal, literal+field[1]+",", 1),
	}
	for _, example := range examples {
		files[example[1]] = example[2]
	}

	overlay := writeOverlay(t, files)
	// With -export, go list compiles the package, but does not spend the time to link it.
	output, err := exec.CommandContext(t.Context(), "go", "list", "-export", "-overlay", overlay, ".").CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), "%s", output)
}

// writeOverlay returns the path of a file for go's flag -overlay, which adds or replaces the given files.
func writeOverlay(t *testing.T, files map[string]string) string {
	g, dir := NewWithT(t), t.TempDir()
	replacements := map[string]string{}
	for name, text := range files {
		replacements[name] = filepath.Join(dir, name)
		g.Expect(os.WriteFile(replacements[name], []byte(text), 0o600)).To(Succeed())
	}

	data, err := json.Marshal(map[string]any{"Replace": replacements})
	g.Expect(err).NotTo(HaveOccurred())
	overlay := filepath.Join(dir, "overlay.json")
	g.Expect(os.WriteFile(overlay, data, 0o600)).To(Succeed())
	return overlay
}
