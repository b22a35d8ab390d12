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

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

// The client is compiled as a separate module, so it cannot use internal packages, and gets the dependency versions that this module requires.
func TestClientCodeStillCompiles(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	root, err := filepath.Abs("../..")
	g.Expect(err).NotTo(HaveOccurred())
	for from, to := range map[string]string{
		"testdata/user/user.go": "user.go",
		root + "/go.mod":        "go.mod",
		root + "/go.sum":        "go.sum",
	} {
		data, err := os.ReadFile(from)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(os.WriteFile(filepath.Join(dir, to), data, 0o600)).To(Succeed())
	}
	for _, arguments := range [][]string{
		{"mod", "edit", "-module=example.com/user", "-require=" + module + "@v0.1.99", "-replace=" + module + "=" + root},
		{"build", "."},
	} {
		command := exec.Command("go", arguments...)
		command.Dir, command.Env = dir, append(os.Environ(), "CGO_ENABLED=0") // Match the other builds, to share the build cache.
		output, err := command.CombinedOutput()
		g.Expect(err).NotTo(HaveOccurred(), "%s", output)
	}
}
