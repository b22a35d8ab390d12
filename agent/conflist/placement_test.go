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

package conflist

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/containernetworking/cni/libcni"
	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cri"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

type askFunc = func(context.Context) (cri.Config, error)

// containerdOf returns a runtime that loads a configuration list with containerd's library.
func containerdOf(path string, supportsDropIns bool) askFunc {
	return func(context.Context) (cri.Config, error) {
		config := cri.Config{ConfDir: filepath.Dir(path), Loaded: []string{}, SupportsDropIns: supportsDropIns}
		list, err := libcni.NetworkConfFromFile(path)
		if err != nil {
			return config, nil
		}
		inline, err := libcni.NetworkConfFromBytes(list.Bytes)
		if !supportsDropIns {
			list = inline
		}
		for _, plugin := range list.Plugins {
			config.Loaded = append(config.Loaded, plugin.Network.Type)
		}
		config.LoadedDropIn = len(list.Plugins) > len(inline.Plugins)
		return config, err
	}
}

func unanswered(context.Context) (cri.Config, error) { return cri.Config{}, context.DeadlineExceeded }

// host has containerd 2, the files of cni-install, and a Keeper that the test runs step by step.
type host struct {
	*WithT
	*Keeper
	t            *testing.T
	now          *clocktesting.FakeClock
	path, dropIn string
}

func newHost(t *testing.T) *host {
	dir, path := newConfDir(t)
	write(t, path, chained)
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	h := &host{WithT: NewWithT(t), t: t, now: clocktesting.NewFakeClock(time.Now()), path: path, dropIn: filepath.Join(dir, "n", dropInFile)}
	h.restartAgent()
	return h
}

// newHostWithOnlyDropIn returns a host whose primary CNI has rewritten its file.
func newHostWithOnlyDropIn(t *testing.T) *host {
	h := newHost(t)
	h.check()
	write(t, h.path, plain)
	h.check()
	return h
}

func (h *host) restartAgent() {
	dir := filepath.Dir(h.path)
	h.Keeper = &Keeper{Dir: dir, NodeDir: Folder{Name: dir}, Clock: h.now, Ask: containerdOf(h.path, true)}
}

// check queries the runtime, checks the files, and reports whether they needed a repair.
func (h *host) check() bool {
	h.t.Helper()
	h.now.Step(minQueryInterval)
	h.queryRuntime(h.t.Context())
	repaired, err := h.repair()
	h.Expect(err).NotTo(HaveOccurred())
	h.recordResult(repaired, err)
	return repaired != ""
}

func TestKeeperStopsRepairingOnceTheDropInIsLoaded(t *testing.T) {
	h := newHost(t)
	h.Expect(h.check()).To(BeFalse(), "a second entry is no repair")
	h.Expect(content(t, h.dropIn)).To(Equal(ours))
	write(t, h.path, plain)
	h.Expect(h.repair()).To(Equal(h.path), "the runtime has not reported the drop-in yet")

	h.check()
	h.Expect(content(t, h.path)).To(Equal(chained), "only the primary CNI removes the inline entry")
	write(t, h.path, plain)
	h.Expect(h.check()).To(BeFalse())
	h.Expect(content(t, h.path)).To(Equal(plain))
	h.Expect(h.Steady()).To(Succeed())
}

func TestKeeperWritesNoDropInThatMayNotWork(t *testing.T) {
	for name, change := range map[string]func(*host){
		"containerd 1":       func(h *host) { h.Ask = containerdOf(h.path, false) },
		"no answer":          func(h *host) { h.Ask = unanswered },
		"no runtime":         func(h *host) { h.Ask = nil },
		"another directory":  func(h *host) { h.Ask = containerdOf(filepath.Join(t.TempDir(), "n.conflist"), true) },
		"a dangling symlink": func(h *host) { h.Expect(os.Symlink("missing", filepath.Dir(h.dropIn))).To(Succeed()) },
	} {
		t.Run(name, func(t *testing.T) {
			h := newHost(t)
			change(h)
			write(t, h.path, plain)
			h.Expect(h.check()).To(BeTrue())
			h.Expect(h.check()).To(BeFalse())
			h.Expect(content(t, h.path)).To(Equal(chained))
			h.Expect(filepath.Dir(h.dropIn)).NotTo(BeADirectory())
		})
	}
}

// No Pod can start if a drop-in names a binary that does not exist.
func TestKeeperWritesNoDropInWithoutTheBinary(t *testing.T) {
	for name, list := range map[string]string{"beside inline plugins": plain, "beside other drop-ins": `{"cniVersion":"1.1.0","name":"n"}`} {
		t.Run(name, func(t *testing.T) {
			h := newHost(t)
			h.Bin = t.TempDir()
			write(t, h.path, list)
			if list != plain {
				h.Expect(os.Mkdir(filepath.Dir(h.dropIn), 0o755)).To(Succeed())
				write(t, filepath.Join(filepath.Dir(h.dropIn), "10-bridge.conf"), `{"type":"bridge"}`)
			}

			h.queryRuntime(t.Context())
			h.Expect(h.repair()).Error().To(MatchError(errNoBinary))
			h.Expect(h.dropIn).NotTo(BeAnExistingFile())
		})
	}
}

// The Keeper does not watch subdirectories. Until its next pass, the agent is not Ready and the Node can be tainted.
func TestCheckAndRepairPollsIfTheNextChangeMayBeInASubdirectory(t *testing.T) {
	for name, row := range map[string]struct {
		list            string
		supportsDropIns bool
		timeout         time.Duration
	}{
		"the entry is inline":                {chained, false, Recheck},
		"the entry is also a drop-in":        {chained, true, minRepairInterval},
		"the primary CNI has no drop-in yet": {`{"cniVersion":"1.1.0","name":"n"}`, false, minRepairInterval},
	} {
		h := newHost(t)
		h.Ask = nil
		if row.supportsDropIns {
			h.Ask = containerdOf(h.path, true)
		}
		write(t, h.path, row.list)
		timeout, _ := h.checkAndRepair(t.Context())
		h.Expect(timeout).To(Equal(row.timeout), name)
	}
}

func TestKeeperReplacesAnIgnoredDropInWithTheInlineEntry(t *testing.T) {
	for name, change := range map[string]func(*host){
		"containerd 1":           func(h *host) { h.Ask = containerdOf(h.path, false) },
		"CRI-O":                  func(h *host) { h.Ask = (&fakeRuntime{response: cri.Config{ConfDir: h.Dir}}).ask },
		"loadOnlyInlinedPlugins": func(h *host) { write(h.t, h.path, `{"loadOnlyInlinedPlugins":true,`+plain[1:]) },
	} {
		t.Run(name, func(t *testing.T) {
			h := newHostWithOnlyDropIn(t)
			change(h)
			h.Expect(h.check()).To(BeTrue())
			h.Expect(content(t, h.path)).To(ContainSubstring(ours))
			h.Expect(filepath.Dir(h.dropIn)).NotTo(BeADirectory())
		})
	}
}

func TestKeeperChangesNothingDuringARestart(t *testing.T) {
	h := newHostWithOnlyDropIn(t)
	write(t, h.path, plain[:10])
	h.now.Step(minQueryInterval)
	h.queryRuntime(t.Context())
	h.Expect(h.repair()).Error().To(MatchError(ErrMalformed))
	write(t, h.path, plain)
	h.Expect(h.repair()).To(BeEmpty(), "the primary CNI has restarted")

	h.Ask = unanswered
	for range 2 * maxUnansweredQueries {
		h.Expect(h.check()).To(BeFalse(), "containerd is restarting")
		h.Expect(h.Steady()).To(Succeed())
	}

	h.restartAgent()
	h.Expect(h.Chained()).To(BeTrue(), "the Keeper does not run with --cni-conflist-reassert=false")
	h.Expect(h.check()).To(BeFalse(), "the agent has restarted")
	h.Expect(h.Steady()).To(Succeed())
}

func TestKeeperAddsTheInlineEntryIfTheRuntimeNeverAnswers(t *testing.T) {
	h := newHostWithOnlyDropIn(t)
	h.restartAgent()
	h.Ask = unanswered
	for range maxUnansweredQueries - 1 {
		h.Expect(h.check()).To(BeFalse())
		h.Expect(h.Steady()).NotTo(Succeed())
	}
	h.Expect(h.check()).To(BeTrue())
	h.Expect(content(t, h.path)).To(Equal(chained))
	h.Expect(h.dropIn).To(BeARegularFile())
}

func TestKeeperRestoresTheObservedEntryInTheDropIn(t *testing.T) {
	const fancy = `{"type":"aether-cni", "kept": 1.0}`
	h := newHostWithOnlyDropIn(t)
	write(t, h.path, strings.Replace(chained, ours, fancy, 1))
	h.check()
	write(t, h.path, plain)
	h.restartAgent()
	h.check()

	h.Expect(os.RemoveAll(filepath.Dir(h.dropIn))).To(Succeed())
	h.Expect(h.check()).To(BeTrue())
	write(t, h.dropIn, "{")
	h.Expect(h.check()).To(BeTrue())
	h.Expect(content(t, h.dropIn)).To(Equal(fancy))
	h.Expect(content(t, h.path)).To(Equal(plain))

	write(t, h.path, strings.Replace(plain, `"n"`, `"renamed"`, 1))
	h.Expect(h.check()).To(BeTrue())
	h.Expect(content(t, filepath.Join(h.Dir, "renamed", dropInFile))).To(Equal(fancy))
}

func TestKeeperBecomesReadyBesideAWriterThatRestoresItsFile(t *testing.T) {
	h := newHost(t)
	write(t, h.path, plain)
	k := startKeeper(t, h.Dir, func(k *Keeper) {
		k.NodeDir = h.NodeDir
		k.Ask = h.Ask
		k.Reasserted = func() { write(t, h.path, plain) }
	})
	h.Eventually(k.Steady, timeouts.Unit).Should(Succeed())

	h.Expect(os.Remove(h.dropIn)).To(Succeed())
	h.Eventually(h.dropIn, timeouts.Unit).Should(BeARegularFile(), "no event announces this deletion")
}

func TestUnchainBesideRemovesEmptiedDirectoriesButNoSymlink(t *testing.T) {
	h := newHostWithOnlyDropIn(t)
	write(t, filepath.Join(h.Dir, "n", "."+dropInFile+"123"), ours)
	h.Expect(os.Symlink(t.TempDir(), filepath.Join(h.Dir, "linked"))).To(Succeed())
	write(t, filepath.Join(h.Dir, "linked", dropInFile), ours)
	h.Expect(UnchainBeside(h.Dir)).To(HaveLen(3))
	h.Expect(names(t, h.Dir)).To(ConsistOf(agent.EntryFile, "10-n.conflist", "linked"))
}
