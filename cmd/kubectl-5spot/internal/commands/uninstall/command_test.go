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

package uninstall

import (
	"io"
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var plugin = plugintest.Plugin(func() *cobra.Command { return cli.NewRoot(NewCommand) })

func TestConfirmUninstallAcceptsOnlyYes(t *testing.T) {
	for answer, isAccepted := range map[string]bool{"yes\n": true, " YES\r\n": true, "": false, "\n": false, "y\n": false, "no\nyes\n": false} {
		var prompt strings.Builder
		err := confirmUninstall(strings.NewReader(answer), &prompt, "https://management.example.com")
		NewWithT(t).Expect(err == nil).To(Equal(isAccepted), "%q", answer)
		NewWithT(t).Expect(prompt.String()).To(ContainSubstring("https://management.example.com"))
	}
}

func TestConfirmUninstallNeedsATerminal(t *testing.T) {
	g := NewWithT(t)
	file, err := os.Open(plugintest.WriteFile(t, "yes\n"))
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { g.Expect(file.Close()).To(Succeed()) }()
	g.Expect(confirmUninstall(file, io.Discard, "")).To(MatchError(ContainSubstring("pass --yes")))
}

func TestUninstallRejectsInvalidArguments(t *testing.T) {
	plugintest.LogIn(t, plugintest.ServeBatchWorker(t))
	for line, want := range map[string]string{
		"uninstall -n team --yes":      "covers all namespaces",
		"uninstall team --yes":         "unknown command",
		"uninstall --timeout 0s --yes": "--timeout must be greater than zero",
	} {
		NewWithT(t).Expect(plugin.Execute(t, strings.Fields(line)...)).Error().To(MatchError(ContainSubstring(want)), line)
	}
}
