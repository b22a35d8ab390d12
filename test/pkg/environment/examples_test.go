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

package environment

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// exampleHeader has the names that the examples take for granted.
const exampleHeader = `package example

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var ctx context.Context

func use(...any) {}
`

func TestDocumentedExamplesCompile(t *testing.T) {
	g := NewWithT(t)
	page, err := os.ReadFile("../../../docs/development/testing.md")
	g.Expect(err).NotTo(HaveOccurred())
	examples := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(string(page), -1)
	g.Expect(examples).NotTo(BeEmpty())

	declaration := regexp.MustCompile(`(?m)^([\w, ]+) :=`)
	source := []string{exampleHeader}
	for _, example := range examples {
		var variables []string
		for _, found := range declaration.FindAllStringSubmatch(example[1], -1) {
			variables = append(variables, found[1])
		}
		source = append(source, fmt.Sprintf("func _() {\n%suse(%s)\n}\n", example[1], strings.Join(variables, ", ")))
	}

	file := filepath.Join(t.TempDir(), "example.go")
	g.Expect(os.WriteFile(file, []byte(strings.Join(source, "\n")), 0o600)).To(Succeed())
	output, err := exec.CommandContext(t.Context(), "go", "build", file).CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), "%s", output)
}
