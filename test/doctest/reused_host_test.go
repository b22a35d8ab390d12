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

package doctest_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

var hostCleanup = regexp.MustCompile(`(?m)^ *[-$] (.*zz-aether-cni.*)$`)

// With Ignition, k0smotron repeats the command at each boot. Pods would bypass Aether if it deleted the files then.
func TestHostCleanupRemovesAetherOnlyAfterAReset(t *testing.T) {
	// Each kubeconfig exists from the join until the reset.
	for page, kubeconfig := range map[string]string{
		"docs/how-to/providers.md":          "etc/kubernetes/kubelet.conf",
		"examples/providers/k0smotron.yaml": "var/lib/k0s/kubelet.conf",
		lendHosts:                           "var/lib/k0s/kubelet.conf",
	} {
		t.Run(page, func(t *testing.T) {
			g := NewWithT(t)
			text, err := os.ReadFile("../../" + page)
			g.Expect(err).NotTo(HaveOccurred())
			found := hostCleanup.FindStringSubmatch(string(text))
			g.Expect(found).NotTo(BeEmpty())
			command := found[1]
			g.Expect(command).NotTo(MatchRegexp(`['"$%\\]`), "k0smotron puts the command into quotes and systemd units without escaping it")
			g.Expect(command).To(HaveSuffix("|| true"), "over SSH, the shell can be zsh, which fails if a pattern matches no file")

			host := t.TempDir()
			cleanUp := func() {
				shell := exec.CommandContext(t.Context(), "sh", "-ec", strings.ReplaceAll(command, " /", " ./"))
				shell.Dir = host
				g.Expect(shell.CombinedOutput()).To(BeEmpty())
			}
			cleanUp() // A new host has no CNI directory.

			const (
				dropIn      = "etc/cni/net.d/network/zz-" + agent.PluginType + ".conf"
				entry       = "etc/cni/net.d/" + agent.EntryFile
				otherDropIn = "etc/cni/net.d/network/other.conf"
			)
			g.Expect(os.CopyFS(host, fstest.MapFS{kubeconfig: {}, dropIn: {}, entry: {}, otherDropIn: {}})).To(Succeed())
			cleanUp()
			g.Expect(filepath.Join(host, dropIn)).To(BeARegularFile())
			g.Expect(filepath.Join(host, entry)).To(BeARegularFile())

			g.Expect(os.Remove(filepath.Join(host, kubeconfig))).To(Succeed())
			cleanUp()
			g.Expect(filepath.Join(host, dropIn)).NotTo(BeAnExistingFile())
			g.Expect(filepath.Join(host, entry)).NotTo(BeAnExistingFile())
			g.Expect(filepath.Join(host, otherDropIn)).To(BeARegularFile())
		})
	}
}
