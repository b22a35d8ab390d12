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

package capi

import (
	"fmt"
	"go/scanner"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	. "github.com/onsi/gomega"
)

// sourceDir returns the directory of Cluster API's source. By default, that is the version in go.mod.
// `make test-messages` sets the variable to the newest version.
var sourceDir = sync.OnceValues(func() (string, error) {
	dir := os.Getenv("CLUSTER_API_SOURCE")
	if dir != "" {
		return dir, nil
	}

	output, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/cluster-api").Output()
	return strings.TrimSpace(string(output)), err
})

// describeSource names a file in core/reconcilers. The name of a directory in the module cache has the version.
func describeSource(g Gomega, file string) string {
	dir, err := sourceDir()
	g.Expect(err).NotTo(HaveOccurred())
	return fmt.Sprintf("core/reconcilers/%s of %s", file, filepath.Base(dir))
}

// reconcilerSource returns a file in core/reconcilers of Cluster API.
func reconcilerSource(g Gomega, file string) []byte {
	dir, err := sourceDir()
	g.Expect(err).NotTo(HaveOccurred())
	code, err := os.ReadFile(filepath.Join(dir, "core", "reconcilers", file))
	g.Expect(err).NotTo(HaveOccurred())
	return code
}

// formatIn returns the first string literal that contains one of the phrases, from the source of one of Cluster API's
// reconcilers. A version of Cluster API that rewords the message therefore fails the test.
func formatIn(g Gomega, file string, phrases ...string) string {
	literals := stringLiterals(g, reconcilerSource(g, file))
	found := slices.IndexFunc(literals, func(literal string) bool {
		return slices.ContainsFunc(phrases, func(phrase string) bool { return strings.Contains(literal, phrase) })
	})
	g.Expect(found).NotTo(Equal(-1), "%s has no message with any of the phrases %q: add its new wording to messages.go and to this test",
		describeSource(g, file), phrases)
	return literals[found]
}

func stringLiterals(g Gomega, code []byte) []string {
	var tokens scanner.Scanner
	tokens.Init(token.NewFileSet().AddFile("", -1, len(code)), code, nil, 0)

	var literals []string
	for {
		_, kind, text := tokens.Scan()
		if kind == token.EOF {
			return literals
		}
		if kind == token.STRING {
			literal, err := strconv.Unquote(text)
			g.Expect(err).NotTo(HaveOccurred())
			literals = append(literals, literal)
		}
	}
}
