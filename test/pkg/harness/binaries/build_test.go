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

package binaries

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestProgress(t *testing.T) {
	g := NewWithT(t)
	dir := t.TempDir()
	printed := func(name, text string) *process.Process {
		g.Expect(os.WriteFile(filepath.Join(dir, name+".log"), []byte(text), 0o644)).To(Succeed())
		p, err := process.Start(t.Context(), process.Spec{Name: name, Path: "true", LogDir: dir})
		g.Expect(err).NotTo(HaveOccurred())
		g.Eventually(p.Done(), timeouts.Unit).Should(BeClosed())
		return p
	}
	// The package "errors" was already compiled when go list ran, so the list omits it.
	all := printed("list", "io\na/b\na/main\n")
	programs := []string{"a/main"}
	for text, progress := range map[string]string{
		"": "linking",
		"go: downloading a/b v1.0.0\ngo: downloading a/c v1.0.0\n":  "2 modules downloaded",
		"go: downloading a/b v1.0.0\nio\na/b\n":                     "2 of 3 packages",
		"errors\nio\na/b\na/main\n":                                 "4 of 4 packages, linking",
		"io\n# a/b\nb/b.go:1:2: undefined: x\n\tand more\nerrors\n": "2 of 4 packages",
	} {
		g.Expect(read(printed("build", text)).progress(all, programs)).To(Equal(progress), text)
	}
}
