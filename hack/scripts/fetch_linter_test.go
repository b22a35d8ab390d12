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

// Package scripts_test tests the scripts that decide something.
package scripts_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/testcache"
)

// installsLinter is a micromamba that installs a linter which reports the given version of Go.
const installsLinter = `while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin"
printf '#!/bin/sh\necho "golangci-lint has version (devel) built with %s from (abc)"\n' > "$2/bin/golangci-lint"
chmod +x "$2/bin/golangci-lint"`

func TestFetchLinterAcceptsOnlyABuildWithAtLeastOurMinorVersionOfGo(t *testing.T) {
	NewWithT(t).Expect(testcache.DependOn("fetch-linter.sh")).To(Succeed())
	for name, row := range map[string]struct{ micromamba, problem string }{
		"an older patch":   {fmt.Sprintf(installsLinter, "go1.26.2"), ""},
		"a newer minor":    {fmt.Sprintf(installsLinter, "go1.27.0"), ""},
		"an older minor":   {fmt.Sprintf(installsLinter, "go1.25.9"), "built with Go 1.25, which is older than Go 1.26"},
		"no such version":  {"exit 1", "micromamba has failed"},
		"a broken package": {"exit 0", "it does not run on this machine"},
	} {
		t.Run(name, func(t *testing.T) {
			g, stubs := NewWithT(t), t.TempDir()
			for program, script := range map[string]string{"micromamba": row.micromamba, "go": "echo go1.26.8"} {
				g.Expect(os.WriteFile(filepath.Join(stubs, program), []byte("#!/bin/sh\n"+script+"\n"), 0o700)).To(Succeed())
			}
			linter := filepath.Join(t.TempDir(), "tools", "golangci-lint")
			command := exec.CommandContext(t.Context(), "hack/scripts/fetch-linter.sh", linter)
			command.Dir = "../.."
			command.Env = append(os.Environ(), "GO=go", "PATH="+stubs+":"+os.Getenv("PATH"))

			output, err := command.CombinedOutput()

			if row.problem == "" {
				g.Expect(err).NotTo(HaveOccurred(), "%s", output)
				g.Expect(linter).To(BeARegularFile())
			} else {
				g.Expect(err).To(HaveOccurred())
				g.Expect(string(output)).To(ContainSubstring(row.problem))
				g.Expect(linter).NotTo(BeAnExistingFile())
			}
		})
	}
}
