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
	"os"
	"path/filepath"
	"testing"

	"github.com/containernetworking/cni/libcni"
	"github.com/fsnotify/fsnotify"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cri"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// The runtime's own library reports which plugins it would call.
func TestKeeperChainsPluginInDropInDirectory(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	const list = `{"cniVersion":"1.1.0","name":"n"}`
	write(t, path, list)
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	k := startKeeper(t, dir, nil)
	g.Eventually(k.logged, timeouts.Unit).Should(ContainElement(ContainSubstring(ErrNoPlugins.Error())))

	folder := filepath.Join(dir, "n")
	g.Expect(os.Mkdir(folder, 0o755)).To(Succeed())
	write(t, filepath.Join(folder, "10-bridge.conf"), `{"type":"bridge"}`)
	write(t, filepath.Join(folder, "20-portmap.conf"), `{"type":"portmap"}`)
	g.Eventually(k.Chained, timeouts.Unit, "5ms").Should(BeTrue())
	g.Eventually(k.Steady, timeouts.Unit, "5ms").Should(Succeed())
	g.Expect(content(t, path)).To(Equal(list))
	loaded, err := libcni.NetworkConfFromFile(path)
	g.Expect(err).NotTo(HaveOccurred())
	var called []string
	for _, plugin := range loaded.Plugins {
		called = append(called, plugin.Network.Type)
	}
	g.Expect(called).To(Equal([]string{"bridge", "portmap", "aether-cni"}))
	g.Expect(CheckPrograms(path, []byte(list), t.TempDir())).To(MatchError(ErrElsewhere))
}

func TestChainBesideWritesDropInAndTriggersReload(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, path, `{"cniVersion":"1.1.0","name":"n"}`)
	folder := filepath.Join(dir, "n")
	g.Expect(os.Mkdir(folder, 0o755)).To(Succeed())
	write(t, filepath.Join(folder, "10-bridge.conf"), `{"type":"bridge"}`)
	events := watch(t, dir)
	expectReloadEvent := func() {
		g.Eventually(events, timeouts.Unit).Should(Receive(HaveField("Op", fsnotify.Remove)), "containerd watches only the top-level directory")
	}

	g.Expect(ChainBeside(path, []byte(ours))).To(BeTrue())
	expectReloadEvent()
	g.Expect(ChainBeside(path, []byte(ours))).To(BeFalse())
	g.Expect(names(t, folder)).To(Equal([]string{"10-bridge.conf", "zz-aether-cni.conf"}))
	g.Expect(UnchainBeside(dir)).To(ConsistOf(filepath.Join(folder, "zz-aether-cni.conf")))
	expectReloadEvent()
	g.Expect(names(t, folder)).To(Equal([]string{"10-bridge.conf"}))
	g.Expect(names(t, dir)).To(Equal([]string{"10-n.conflist", "n"}))
	g.Expect(UnchainBeside(dir)).To(BeEmpty())
}

func TestChainBesideRejectsUnusableDropInDirectory(t *testing.T) {
	for name, list := range map[string]string{
		"missing directory":                   `{"name":"other"}`,
		"directory outside the CNI directory": `{"name":"../n"}`,
		"loadOnlyInlinedPlugins is set":       `{"name":"n","loadOnlyInlinedPlugins":true}`,
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			dir, path := newConfDir(t)
			write(t, path, list)
			for _, folder := range []string{filepath.Join(dir, "n"), filepath.Join(dir, "..", "n")} {
				g.Expect(os.Mkdir(folder, 0o755)).To(Succeed())
				write(t, filepath.Join(folder, "10-bridge.conf"), `{"type":"bridge"}`)
			}
			_, err := ChainBeside(path, []byte(ours))
			g.Expect(err).To(MatchError(ErrNoPlugins))
			g.Expect(names(t, filepath.Join(dir, "..", "n"))).To(HaveLen(1))
		})
	}
}

func TestKeeperWithInlineAndDropInPlugins(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, path, chained)
	g.Expect(os.Mkdir(filepath.Join(dir, "n"), 0o755)).To(Succeed())
	write(t, filepath.Join(dir, "n", "20-portmap.conf"), `{"type":"portmap"}`)
	inline, last := []string{"bridge", "aether-cni", "portmap"}, []string{"bridge", "portmap", "aether-cni"}
	k := &Keeper{Dir: dir, NodeDir: Folder{Name: dir}}
	for _, step := range []struct {
		name    string
		runtime *cri.Config
		want    []string
	}{
		{"the runtime is unknown", nil, inline},
		{"CRI-O does not report its plugins", &cri.Config{}, inline},
		{"containerd loads drop-ins", &cri.Config{Loaded: inline}, last},
		{"containerd has reloaded", &cri.Config{Loaded: last}, last},
		{"containerd is restarting", nil, last},
		{"containerd is downgraded and ignores drop-ins", &cri.Config{Loaded: []string{"bridge"}}, inline},
	} {
		k.runtimeConfig.reported = step.runtime
		if step.runtime != nil {
			k.runtimeConfig.dropIns = k.runtimeConfig.dropIns.after(*step.runtime, k.NodeDir)
		}
		g.Expect(k.repair()).Error().NotTo(HaveOccurred(), step.name)
		g.Expect(k.repair()).To(BeEmpty(), step.name)
		g.Expect(k.Chained()).To(BeTrue(), step.name)
		loaded, err := libcni.NetworkConfFromFile(path)
		g.Expect(err).NotTo(HaveOccurred())
		var called []string
		for _, plugin := range loaded.Plugins {
			called = append(called, plugin.Network.Type)
		}
		g.Expect(called).To(Equal(step.want), step.name)
	}
}
