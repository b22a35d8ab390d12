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

// readersCode is the function that the page leaves to its reader.
const readersCode = "\nfunc redirect(ctx context.Context, netns, interfaceName, namespace string) error { return nil }\n"

// The test follows steps 2 and 3 of "Build a custom Aether agent" in an overlay, which changes no file.
func TestDocumentedCustomAgentCompiles(t *testing.T) {
	g := NewWithT(t)
	page, err := os.ReadFile("../../../docs/development/aether.md")
	g.Expect(err).NotTo(HaveOccurred())
	example := regexp.MustCompile("(?s)```go\n *// agent/cmd/aether-agent/(\\S+)\n(.*?)```").FindStringSubmatch(string(page))
	g.Expect(example).NotTo(BeNil(), "the page has no Go file for this directory")
	field := regexp.MustCompile("set `(.*)` in the `app.Agent`").FindStringSubmatch(string(page))
	g.Expect(field).NotTo(BeNil(), "the page names no field of app.Agent")

	program, err := os.ReadFile("main.go")
	g.Expect(err).NotTo(HaveOccurred())
	const literal = "app.Agent{"
	g.Expect(strings.Count(string(program), literal)).To(Equal(1))

	overlay := writeOverlay(t, map[string]string{
		example[1]: example[2] + readersCode,
		"main.go":  strings.Replace(string(program), literal, literal+field[1]+",", 1),
	})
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
