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
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// sourceOf returns a file with the given number of lines that count, and one line of each sort that does not.
func sourceOf(lines int) string {
	return "/*\nLicense\n*/\n\npackage lamp\n\nimport (\n\t\"fmt\"\n)\n\n// A comment.\n" + strings.Repeat("var _ = fmt.Sprint // Counts.\n", lines)
}

type repository struct{ Gomega }

// newRepository creates and enters a repository whose product has 1,000 lines, with a limit of 1,050.
func newRepository(t *testing.T) repository {
	t.Chdir(t.TempDir())
	r := repository{NewWithT(t)}
	r.Expect(git("init")).Error().NotTo(HaveOccurred())
	r.write("lamp/lamp.go", sourceOf(1000))
	r.write(limitFile, "1050\n")
	r.commit("Add a lamp")
	return r
}

func (r repository) write(name, text string) {
	r.Expect(os.MkdirAll(filepath.Dir(name), 0o700)).To(Succeed())
	r.Expect(os.WriteFile(name, []byte(text), 0o600)).To(Succeed())
}

func (r repository) commit(message string) {
	r.Expect(git("add", ".")).Error().NotTo(HaveOccurred())
	r.Expect(git("-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false", "commit", "-m", message)).Error().NotTo(HaveOccurred())
}

func TestRunFailsIfTheProductIsAboveItsLimitOrFarBelowIt(t *testing.T) {
	for name, row := range map[string]struct {
		file  string
		lines int
		want  string
	}{
		"the product reaches the limit":  {"lamp/new.go", 50, ""},
		"a new file has 200 lines":       {"lamp/new.go", 200, "150 lines too large"},
		"a test has 200 lines":           {"lamp/lamp_test.go", 200, ""},
		"a tool has 200 lines":           {"hack/tool/main.go", 200, ""},
		"the product shrinks a little":   {"lamp/lamp.go", 950, ""},
		"the product shrinks by a tenth": {"lamp/lamp.go", 900, "lower the number in hack/size/limit.txt to at most 1000"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRepository(t)
			r.write(row.file, sourceOf(row.lines))
			if row.want == "" {
				r.Expect(run()).To(Succeed())
			} else {
				r.Expect(run()).To(MatchError(ContainSubstring(row.want)))
			}
		})
	}
}
