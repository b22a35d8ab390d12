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

package install

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// machine has two directories for CNI configurations and two for plugins. Its runtime always uses the first of each.
type machine struct {
	dir string
	containerd
}

func newMachine(g Gomega, dir string, programsInBoth bool) *machine {
	m := &machine{dir: dir}
	m.conf, m.bin, m.cache = m.path("conf-0"), m.path("bin-0"), filepath.Join(dir, "cache")
	for _, folder := range []string{"conf-0", "conf-1", "bin-0", "bin-1"} {
		g.Expect(os.MkdirAll(m.path(folder), 0o755)).To(Succeed())
	}
	for name, text := range map[string]string{"bridge": otherPlugin, "portmap": otherPlugin, "cilium-cni": otherPlugin, "istio-cni": otherPlugin, "multus": multusPlugin} {
		g.Expect(os.WriteFile(filepath.Join(m.bin, name), []byte(text), 0o755)).To(Succeed())
		if programsInBoth {
			g.Expect(os.WriteFile(filepath.Join(m.path("bin-1"), name), []byte(text), 0o755)).To(Succeed())
		}
	}
	return m
}

func (m *machine) path(folder string) string { return filepath.Join(m.dir, "node", folder) }

// files returns all files on the machine, with their owner and mode.
func (m *machine) files(g Gomega) map[string]string {
	all := map[string]string{}
	g.Expect(filepath.WalkDir(m.path(""), func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		var text []byte
		if !entry.IsDir() {
			text, err = os.ReadFile(path)
		}
		owner := info.Sys().(*syscall.Stat_t)
		all[strings.TrimPrefix(path, m.path(""))] = fmt.Sprintf("%v %d:%d %s", info.Mode(), owner.Uid, owner.Gid, text)
		return err
	})).To(Succeed())
	return all
}

// aether is an installation of Aether on a machine, with the settings of its DaemonSet.
type aether struct {
	*machine
	t       *rapid.T
	version int
	// conf and bin select the configured directories. former holds the previously configured ones.
	conf, bin int
	former    []agent.Folders
	// reassertOff is true if conflistReassert is off.
	reassertOff bool
}

func (a *aether) options() Options {
	plugin, standIn := filepath.Join(a.dir, "plugin"), filepath.Join(a.dir, "stand-in")
	g := NewWithT(a.t)
	g.Expect(os.WriteFile(plugin, fmt.Appendf(nil, "%s%d", aetherPlugin, a.version), 0o755)).To(Succeed())
	g.Expect(os.WriteFile(standIn, []byte(passThroughPlugin), 0o755)).To(Succeed())
	now := a.folders()
	return Options{Plugin: plugin, StandIn: standIn, ConfDir: now.Conf, BinDir: now.Bin, Root: "/", Log: logr.Discard()}
}

func (a *aether) folders() agent.Folders {
	return agent.Folders{Conf: a.path(fmt.Sprintf("conf-%d", a.conf)), Bin: a.path(fmt.Sprintf("bin-%d", a.bin))}
}

// list encodes the previous directories as the agent receives them.
func (a *aether) list() string {
	list, err := json.Marshal(a.former)
	NewWithT(a.t).Expect(err).NotTo(HaveOccurred())
	return string(list)
}

// roll replaces the agent with one that has new settings. The previous directories are cleaned once no agent uses them.
func (a *aether) roll(change func()) {
	g, before := NewWithT(a.t), a.folders()
	change()
	o := a.options()
	g.Expect(Install(o)).To(Succeed())
	if before != a.folders() {
		a.former = append(a.former, before)
	}
	a.starts("in the middle of a change")
	o.Former = a.list()
	g.Expect(Install(o)).To(Succeed())
}

// reassert simulates the agent's reaction to a change in its directories.
func (a *aether) reassert() {
	if !a.reassertOff {
		NewWithT(a.t).Expect(Install(a.options())).To(Succeed())
	}
}

func (a *aether) remove() {
	a.agent = false
	o := a.options()
	o.Former = a.list()
	NewWithT(a.t).Expect(Uninstall(o)).To(Succeed())
}

func (a *aether) starts(when string) {
	NewWithT(a.t).Expect(a.startPod(a.t.Context())).To(Succeed(), "a new Pod "+when)
}

// inBubble hides the methods of testing.T that must not be called in a synctest bubble.
type inBubble struct{ rapid.TB }

// The agent's settings and other CNI components change in random order. New Pods must start at every step, and the node
// must end up like one that never had Aether.
func TestUninstallRestoresNodeAfterAnySequenceOfChanges(t *testing.T) {
	dir, err := os.MkdirTemp("/dev/shm", "aether") // A tmpfs keeps the test fast.
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	defer func() { NewWithT(t).Expect(os.RemoveAll(dir)).To(Succeed()) }()
	synctest.Test(t, func(t *testing.T) {
		property.Check(inBubble{t}, func(t *rapid.T) {
			g := NewWithT(t)
			work, err := os.MkdirTemp(dir, "")
			g.Expect(err).NotTo(HaveOccurred())
			defer func() { g.Expect(os.RemoveAll(work)).To(Succeed()) }()
			both := rapid.Bool().Draw(t, "programs in both folders")
			never := newMachine(g, filepath.Join(work, "never"), both)
			a := &aether{machine: newMachine(g, filepath.Join(work, "aether"), both), t: t}
			a.agent = true

			outsider := func(does func(string) error) func() {
				return func() {
					for _, m := range []*machine{never, a.machine} {
						g.Expect(does(m.containerd.conf)).To(Succeed())
					}
					a.reassert()
				}
			}
			change := func(change func()) func() { return func() { a.roll(change) } }
			steps := map[string]func(){
				"cniConfDir":       change(func() { a.conf = 1 }),
				"cniConfDir back":  change(func() { a.conf = 0 }),
				"cniBinDir":        change(func() { a.bin = 1 }),
				"image":            change(func() { a.version++ }),
				"conflistReassert": change(func() { a.reassertOff = true }),
				"tolerations":      change(func() {}), // Tolerations and resources change no file on the node.
				"resources":        change(func() {}),
				"base CNI":         outsider(writeBaseCNI),
				"Cilium":           outsider(cilium),
				"Cilium's end":     outsider(restore),
				"Multus":           outsider(multus),
				"Istio":            outsider(istio),
				"other folder": func() {
					g.Expect(writeBaseCNI(never.path("conf-1"))).To(Succeed())
					g.Expect(writeBaseCNI(a.path("conf-1"))).To(Succeed())
					a.reassert()
				},
			}
			names := slices.Sorted(maps.Keys(steps))
			for _, m := range []*machine{never, a.machine} {
				g.Expect(writeBaseCNI(m.containerd.conf)).To(Succeed())
			}
			a.roll(func() {})
			for _, step := range rapid.Permutation(names).Draw(t, "steps")[:rapid.IntRange(0, len(names)).Draw(t, "how many")] {
				steps[step]()
				a.starts("after " + step)
			}
			a.remove()
			a.starts("without Aether")
			g.Expect(a.files(g)).To(Equal(never.files(g)))
		})
	})
}

// Istio watches the original file and writes its copy with a delay, so the copy can still contain the removed entry.
func TestUninstallCleansConfigThatIstioCopiesConcurrently(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		m := newMachine(g, dir, false)
		g.Expect(writeBaseCNI(m.conf)).To(Succeed())
		o := Options{Plugin: filepath.Join(dir, "plugin"), ConfDir: m.conf, BinDir: m.bin, Log: logr.Discard()}
		g.Expect(os.WriteFile(o.Plugin, []byte(aetherPlugin), 0o755)).To(Succeed())
		g.Expect(Install(o)).To(Succeed())
		g.Expect(istio(m.conf)).To(Succeed())

		ended := make(chan error, 1)
		go func() {
			var errs []error
			for range 50 {
				errs = append(errs, copyLate(m.conf, filepath.Join(dir, "aside")))
			}
			ended <- errors.Join(errs...)
		}()
		time.Sleep(settleDelay / 4)
		g.Expect(Uninstall(o)).To(Succeed())
		g.Expect(<-ended).To(Succeed())
		g.Expect(m.startPod(t.Context())).To(Succeed())
		for path, text := range m.files(g) {
			g.Expect(path + text).NotTo(ContainSubstring(agent.PluginType))
		}
	})
}

// copyLate writes Istio's copy some time after it has read the original.
func copyLate(dir, aside string) error {
	const original, own = "10-base.conflist", "02-istio-cni.conflist"
	read, err := os.ReadFile(filepath.Join(dir, original))
	if err != nil {
		return err
	}
	time.Sleep(settleDelay / 2)
	return errors.Join(os.MkdirAll(aside, 0o755), replaceFile(aside, original, string(read)), istio(aside),
		os.Rename(filepath.Join(aside, own), filepath.Join(dir, own)))
}

// A tool can read the configuration before the uninstall, and write its only copy afterwards.
func TestUninstallKeepsANoOpPluginUntilItHasCleanedALateCopy(t *testing.T) {
	n := newNode(t)
	n.write(n.conf("10-n.conflist"), plain)
	n.Expect(Install(n.Options)).To(Succeed())

	synctest.Test(t, func(t *testing.T) {
		g, ended := NewWithT(t), make(chan error, 1)
		go func() { ended <- Uninstall(n.Options) }()
		time.Sleep(settleDelay / 2)
		g.Expect(os.WriteFile(n.conf("05-copy.conflist"), []byte(chained), 0o644)).To(Succeed())
		binary, err := os.ReadFile(n.binary())
		g.Expect(<-ended).To(Succeed())
		g.Expect(string(binary), err).To(Equal(passThroughPlugin))
	})
	n.Expect(n.files()).To(Equal(map[string]string{"05-copy.conflist": plain, "10-n.conflist": plain}))
}
