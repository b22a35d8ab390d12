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
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

const (
	providersPage    = "docs/how-to/providers.md"
	k0smotronExample = "examples/providers/k0smotron.yaml"
	dataDirExample   = "examples/providers/k0smotron-data-dir.yaml"
	kubeadmExample   = "examples/providers/k0smotron-kubeadm.yaml"

	aetherDropIn = "etc/cni/net.d/network/zz-" + agent.PluginType + ".conf"
	aetherEntry  = "etc/cni/net.d/" + agent.EntryFile
	otherDropIn  = "etc/cni/net.d/network/other.conf"
)

// installer describes how a bootstrap provider joins a host, after the user's own commands.
type installer struct {
	program, stub string
	commands      []string
	// kubeconfig exists from the join until the reset.
	kubeconfig string
}

var (
	kubeadm = installer{"kubeadm", kubeadmStub, []string{"kubeadm join"}, "etc/kubernetes/kubelet.conf"}
	k0s     = k0sWith("/var/lib/k0s")
	// defaultCleanUp is what k0smotron runs for a worker without cleanUpCommands.
	defaultCleanUp = []string{"systemctl stop k0sworker", "k0s reset"}
)

func k0sWith(dataDir string) installer {
	commands := []string{"k0s install worker --data-dir=" + dataDir, "systemctl start k0sworker"}
	return installer{"k0s", k0sStub, commands, path.Join(dataDir, "kubelet.conf")}
}

// join downloads the installer's program, and runs it.
func (i installer) join(h fakeHost) error {
	h.addProgram(i.program, i.stub)
	h.Expect(os.MkdirAll(h.path(path.Dir(i.kubeconfig)), 0o755)).To(Succeed())
	return h.run(i.commands...)
}

// newJoinedHost returns a host that runs Pods and has Aether's files.
func (i installer) newJoinedHost(t *testing.T) fakeHost {
	h := newFakeHost(t)
	h.Expect(i.join(h)).To(Succeed())
	h.addFiles(aetherDropIn, aetherEntry, otherDropIn)
	return h
}

func (h fakeHost) expectOnlyAetherRemoved() {
	h.t.Helper()
	h.Expect(h.path(aetherDropIn)).NotTo(BeAnExistingFile())
	h.Expect(h.path(aetherEntry)).NotTo(BeAnExistingFile())
	h.Expect(h.path(otherDropIn)).To(BeARegularFile())
}

// documentedList returns the first YAML list with the given key. If heading is not empty, the list must be in that section.
func documentedList(t *testing.T, file, heading, key string) []string {
	t.Helper()
	g := NewWithT(t)
	data, err := os.ReadFile("../../" + file)
	g.Expect(err).NotTo(HaveOccurred())

	text := string(data)
	if heading != "" {
		_, text, _ = strings.Cut(text, "# "+heading+"\n")
		text, _, _ = strings.Cut(text, "\n##")
	}

	var fields map[string][]string
	field := regexp.MustCompile(`(?m)^ *` + key + `:.*\n(?: *[-#] .*\n)*`).FindString(text)
	g.Expect(yaml.Unmarshal([]byte(field), &fields)).To(Succeed())
	g.Expect(fields[key]).NotTo(BeEmpty(), "%s in %s %s", key, file, heading)
	return fields[key]
}

func expectSafeToEmbed(g Gomega, commands []string) {
	g.Expect(commands).NotTo(ContainElement(MatchRegexp(`['"$%\\]`)), "k0smotron puts a command into quotes and systemd units without escaping it")
	g.Expect(commands).To(HaveEach(HaveSuffix("|| true")), "a failure ends the join, and zsh fails if a pattern matches no file")
}

func TestRemoteMachineCommandsLetAHostJoinWhateverItsLastWindowLeft(t *testing.T) {
	args := documentedList(t, dataDirExample, "", "args")
	dataDir := strings.TrimPrefix(args[0], "--data-dir=")

	for name, row := range map[string]struct {
		installer           installer
		beforeJoin, cleanUp []string
	}{
		"the guide":   {k0s, documentedList(t, lendHosts, "", "preK0sCommands"), defaultCleanUp},
		"the example": {k0s, documentedList(t, k0smotronExample, "", "preK0sCommands"), defaultCleanUp},
		"another data directory": {
			k0sWith(dataDir),
			documentedList(t, dataDirExample, "", "preK0sCommands"),
			documentedList(t, dataDirExample, "", "cleanUpCommands"),
		},
		"kubeadm": {
			kubeadm,
			documentedList(t, kubeadmExample, "", "preKubeadmCommands"),
			documentedList(t, kubeadmExample, "", "cleanUpCommands"),
		},
	} {
		expectJoin := func(h fakeHost) {
			h.t.Helper()
			h.Expect(h.run(row.beforeJoin...)).To(Succeed())
			h.Expect(row.installer.join(h)).To(Succeed())
		}

		t.Run(name+"/a new host", func(t *testing.T) {
			h := newFakeHost(t)
			expectSafeToEmbed(h, row.beforeJoin)
			expectJoin(h)
		})

		t.Run(name+"/a reset host", func(t *testing.T) {
			h := row.installer.newJoinedHost(t)
			h.Expect(h.run(row.cleanUp...)).To(Succeed())
			h.Expect(h.path("pods")).NotTo(BeAnExistingFile())

			expectJoin(h)
			h.expectOnlyAetherRemoved()
		})

		t.Run(name+"/a host that was never reset", func(t *testing.T) {
			h := row.installer.newJoinedHost(t)
			withoutReset := slices.DeleteFunc(slices.Clone(row.beforeJoin), func(command string) bool {
				return strings.Contains(command, " reset")
			})
			h.Expect(h.run(withoutReset...)).To(Succeed())
			h.Expect(row.installer.join(h)).To(MatchError(ContainSubstring("already exists")))

			h = row.installer.newJoinedHost(t)
			expectJoin(h)
			h.expectOnlyAetherRemoved()
		})
	}
}

// Readers copy a block without the text around it.
func TestManifestsWithAResetWarnInAComment(t *testing.T) {
	g := NewWithT(t)
	pages, err := doctest.All()
	g.Expect(err).NotTo(HaveOccurred())
	reset := regexp.MustCompile(`(kubeadm|k0s) reset`)
	comment := regexp.MustCompile(`# .*`)

	var files []string
	for _, page := range pages {
		for _, document := range yamlDocuments(g, "../../"+page.Name) {
			if reset.MatchString(document) {
				comments := strings.Join(comment.FindAllString(document, -1), " ")
				g.Expect(comments).To(And(ContainSubstring("RemoteMachine"), ContainSubstring("erase"), ContainSubstring("etcd")), page.Name)
				files = append(files, page.Name)
			}
		}
	}
	g.Expect(files).To(ContainElements(lendHosts, k0smotronExample, dataDirExample, kubeadmExample))
}

// These commands are for any infrastructure. With Ignition, k0smotron repeats them at each boot. Pods would end if the
// commands reset the host then, or bypass Aether if the commands deleted its files.
func TestHostCleanupRemovesAetherOnlyAfterAReset(t *testing.T) {
	const heading = "Reused hosts"
	section, err := doctest.ReadSection(providersPage, heading)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())

	for name, row := range map[string]struct {
		installer installer
		commands  []string
	}{
		"kubeadm": {kubeadm, []string{section.Commands[0].Line}},
		"k0s":     {k0s, documentedList(t, providersPage, heading, "preK0sCommands")},
	} {
		t.Run(name, func(t *testing.T) {
			h := newFakeHost(t)
			expectSafeToEmbed(h, row.commands)
			h.Expect(h.run(row.commands...)).To(Succeed(), "a new host has no CNI directory")

			h = row.installer.newJoinedHost(t)
			h.Expect(h.run(row.commands...)).To(Succeed())
			for _, file := range []string{"pods", aetherDropIn, aetherEntry} {
				h.Expect(h.path(file)).To(BeARegularFile())
			}

			h.Expect(os.Remove(h.path(row.installer.kubeconfig))).To(Succeed())
			h.Expect(h.run(row.commands...)).To(Succeed())
			h.expectOnlyAetherRemoved()
		})
	}
}
