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
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fsnotify/fsnotify"
	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cri"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// The directories that the container runtimes of two distributions report. k3sConf and microK8sBin end in the default paths.
const (
	k3sConf      = "/var/lib/rancher/k3s/agent/etc/cni/net.d"
	k3sBin       = "/var/lib/rancher/k3s/data/cni"
	microK8sConf = "/var/snap/microk8s/7589/args/cni-network"
	microK8sBin  = "/var/snap/microk8s/7589/opt/cni/bin"
)

// The agent's directories are compared with those that the container runtime reports.
func TestCheckDirsReportsMismatchWithRuntime(t *testing.T) {
	usual := Folder{Name: "/etc/cni/net.d", Root: "/etc/cni/net.d"}
	bin := Folder{Name: "/opt/cni/bin", Root: "/opt/cni/bin"}
	ours, others := []string{"bridge", agent.PluginType}, []string{"bridge"}
	for _, row := range []struct {
		name     string
		reported cri.Config
		chained  bool
		want     string
	}{
		{"directories match", cri.Config{ConfDir: "/etc/cni/net.d", Loaded: ours}, true, ""},
		{"CRI-O reports no loaded plugins", cri.Config{ConfDir: "/etc/cni/net.d/"}, true, ""},
		{"different configuration directory", cri.Config{ConfDir: microK8sConf, Loaded: others}, true,
			"the container runtime reads its CNI configuration from " + microK8sConf + "; set cniConfDir to that directory"},
		{"both directories differ", cri.Config{ConfDir: microK8sConf, PluginDirs: []string{microK8sBin}, Loaded: others}, false,
			"set cniConfDir to that directory; in addition, the container runtime loads CNI plugins from " + microK8sBin + "; set cniBinDir to that directory"},
		{"different directory, plugin not chained", cri.Config{ConfDir: microK8sConf, Loaded: others}, false, "set cniConfDir to that directory"},
		{"different directory with CRI-O", cri.Config{ConfDir: microK8sConf}, true, "set cniConfDir to that directory"},
		{"different directory with a leftover entry", cri.Config{ConfDir: microK8sConf, Loaded: ours}, false, "set cniConfDir to that directory"},
		{"same directory through an unresolvable symlink", cri.Config{ConfDir: "/link/net.d", Loaded: ours}, true, ""},
		{"plugin chained but not loaded", cri.Config{ConfDir: "/etc/cni/net.d", Loaded: others}, true,
			"/etc/cni/net.d: the container runtime has not loaded the current CNI configuration"},
		{"plugin not chained, which another check reports", cri.Config{ConfDir: "/etc/cni/net.d", Loaded: others}, false, ""},
	} {
		t.Run(row.name, func(t *testing.T) {
			err := runtimeConfig{reported: &row.reported}.checkDirs(usual, bin, row.chained)
			if row.want == "" {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
				return
			}
			NewWithT(t).Expect(err).To(MatchError(ContainSubstring(row.want)))
		})
	}
	g := NewWithT(t)
	g.Expect(runtimeConfig{}.checkDirs(usual, bin, true)).To(Succeed(), "the files decide if the runtime is unreachable")

	g.Expect(checkBinDir(cri.Config{PluginDirs: []string{"/usr/lib/cni/", "/opt/cni/bin/"}}, bin)).To(Succeed())
	g.Expect(checkBinDir(cri.Config{}, bin)).To(Succeed())
	g.Expect(checkBinDir(cri.Config{PluginDirs: []string{"/a", "/b"}}, bin)).To(MatchError("the container runtime loads CNI plugins from /a or /b; set cniBinDir to that directory"))
}

func TestSteadyNamesTheRuntimeDirectoryIfOnlyItsSuffixMatches(t *testing.T) {
	const usualConf, usualBin = "/etc/cni/net.d", "/opt/cni/bin"
	usual := Folder{Name: usualConf, Root: usualConf}
	ofK3s := Folder{Name: k3sConf, Root: k3sConf}
	link := Folder{Name: usualConf, Root: k3sConf}
	linkToOtherDisk := Folder{Name: usualConf, Root: strings.TrimPrefix(k3sConf, "/var")}

	k3s := cri.Config{ConfDir: k3sConf, PluginDirs: []string{k3sBin}, Loaded: []string{"flannel"}}
	k3sWithAether := cri.Config{ConfDir: k3sConf, PluginDirs: []string{k3sBin}, Loaded: []string{"flannel", agent.PluginType}}
	kubeadm := cri.Config{ConfDir: usualConf, PluginDirs: []string{usualBin}, Loaded: []string{"flannel"}}

	for name, row := range map[string]struct {
		reported  cri.Config
		dir       Folder
		bin, file string
		want      error
		// confAdvice and binAdvice count how often the message asks to set each field to the runtime's directory.
		confAdvice, binAdvice int
	}{
		"the defaults on k3s":               {k3s, usual, usualBin, "", ErrNone, 1, 1},
		"an unused file":                    {k3s, usual, usualBin, plain, errWrongBinDir, 1, 1},
		"an unused file with cniBinDir set": {k3s, usual, k3sBin, chained, errNotReloaded, 1, 0},
		"the settings for k3s elsewhere":    {kubeadm, ofK3s, k3sBin, "", ErrNone, 1, 1},
		"the right settings without a CNI":  {k3s, ofK3s, k3sBin, "", ErrNone, 0, 0},
		"a link without a CNI":              {k3s, link, k3sBin, "", ErrNone, 0, 0},
		"a working link":                    {k3sWithAether, linkToOtherDisk, k3sBin, chained, nil, 0, 0},
		"a working link and another fault":  {k3sWithAether, linkToOtherDisk, usualBin, chained, errWrongBinDir, 0, 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			k := &Keeper{Dir: t.TempDir(), Bin: t.TempDir(), NodeDir: row.dir, NodeBin: Folder{Name: row.bin, Root: row.bin}}
			k.runtimeConfig.reported = &row.reported
			write(t, filepath.Join(k.Bin, agent.PluginType), "")
			if row.file != "" {
				write(t, filepath.Join(k.Dir, "87-podman-bridge.conflist"), row.file)
			}

			err := k.Steady()
			if row.want == nil {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(row.want))
			message := err.Error()
			g.Expect(strings.Count(message, "from "+row.reported.ConfDir+"; set cniConfDir")).To(Equal(row.confAdvice), message)
			g.Expect(strings.Count(message, "from "+row.reported.PluginDirs[0]+"; set cniBinDir")).To(Equal(row.binAdvice), message)
		})
	}
}

func TestFolderMatchesNameOrMountSource(t *testing.T) {
	for _, row := range []struct {
		name, root, path string
		want             bool
	}{
		{"/etc/cni/net.d", "", "/etc/cni/net.d/", true},
		{"/var/snap/microk8s/current/args/cni-network", "/var/snap/microk8s/7589/args/cni-network", "/var/snap/microk8s/7589/args/cni-network", true},
		{"/opt/cni/bin", "/usr/lib/cni", "/usr/lib/cni", true},
		{"/opt/cni/bin", "/lib/rancher/k3s/data/cni", "/var/lib/rancher/k3s/data/cni", true},       // /var is a filesystem of its own.
		{"/opt/cni/bin", "/@/var/lib/rancher/k3s/data/cni", "/var/lib/rancher/k3s/data/cni", true}, // A btrfs subvolume.
		{"/opt/cni/bin", "/opt/cni/bin", "/usr/lib/cni", false},
		{"/opt/cni/bin", "/", "/usr/lib/cni", false},
		{"/opt/cni/bin", "/cni", "/usr/mycni", false},
	} {
		NewWithT(t).Expect(Folder{row.name, row.root}.matches(row.path)).To(Equal(row.want), "%+v", row)
	}
}

// fakeRuntime answers the Keeper's queries for the CNI configuration.
type fakeRuntime struct {
	mu       sync.Mutex
	response cri.Config
	err      error
	asked    int
}

func (r *fakeRuntime) ask(context.Context) (cri.Config, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.asked++
	return r.response, r.err
}

func (r *fakeRuntime) set(response cri.Config, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.response, r.err = response, err
}

func (r *fakeRuntime) times() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.asked
}

// k3s uses its own CNI directories, but the standard directories also exist on this node.
func TestKeeperTrustsTheRuntimeOverFiles(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, path, chained)
	loaded := []string{"bridge", agent.PluginType}
	r := &fakeRuntime{response: cri.Config{ConfDir: k3sConf, Loaded: []string{"flannel"}}}
	clock := clocktesting.NewFakeClock(time.Now())
	g.Expect((&Keeper{Dir: dir, Ask: r.ask}).Ready()).To(MatchError(errRuntimeNotQueried))
	k := startKeeper(t, dir, func(k *Keeper) {
		k.Ask, k.Clock = r.ask, clock
		k.NodeDir = Folder{Name: "/etc/cni/net.d", Root: "/etc/cni/net.d"}
	})
	g.Eventually(clock.HasWaiters, timeouts.Unit).Should(BeTrue())
	g.Expect(k.Ready()).To(MatchError(ContainSubstring("from " + k3sConf + "; set cniConfDir to that directory")))
	g.Expect(r.times()).To(Equal(1))

	r.set(cri.Config{ConfDir: "/etc/cni/net.d", Loaded: loaded}, nil)
	clock.Step(minQueryInterval)
	g.Eventually(k.Ready, timeouts.Unit).Should(Succeed())
	g.Eventually(clock.HasWaiters, timeouts.Unit).Should(BeTrue())
	g.Expect(r.times()).To(Equal(2))
	clock.Step(Recheck - time.Second)
	g.Consistently(r.times, "200ms").Should(Equal(2), "a healthy Keeper queries the runtime once a minute")

	r.set(cri.Config{}, errors.New("it is being restarted"))
	clock.Step(time.Second)
	g.Eventually(r.times, timeouts.Unit).Should(Equal(3))
	g.Consistently(k.Ready, "200ms").Should(Succeed(), "the files decide while the runtime is unreachable")
	g.Expect(k.logged()).To(HaveLen(2))
}

// containerd does not notice files that are moved into its directory.
func TestKeeperTriggersReloadOfStaleRuntimeConfig(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, path, chained)
	r := &fakeRuntime{response: cri.Config{ConfDir: dir, Loaded: []string{"bridge"}}}
	events := watch(t, dir)
	go func() {
		for event := range events {
			if event.Has(fsnotify.Remove) { // containerd's cniNetConfSyncer also reloads when a file is removed.
				r.set(cri.Config{ConfDir: dir, Loaded: []string{"bridge", agent.PluginType}}, nil)
			}
		}
	}()
	clock := clocktesting.NewFakeClock(time.Now())
	k := startKeeper(t, dir, func(k *Keeper) { k.Ask, k.Clock, k.NodeDir = r.ask, clock, Folder{Name: dir} })
	g.Eventually(clock.HasWaiters, timeouts.Unit).Should(BeTrue())
	g.Expect(k.Steady()).To(MatchError(errNotReloaded))
	g.Eventually(func() []string {
		response, _ := r.ask(t.Context())
		return response.Loaded
	}, "10s").Should(ContainElement(agent.PluginType))
	clock.Step(minQueryInterval)
	g.Eventually(k.Steady, timeouts.Unit).Should(Succeed())
	g.Expect(names(t, dir)).To(ConsistOf(filepath.Base(path)))
}

func TestKeeperDoesNotWaitForUnresponsiveRuntime(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	k := startKeeper(t, dir, func(k *Keeper) {
		k.Ask = func(ctx context.Context) (cri.Config, error) {
			<-ctx.Done()
			return cri.Config{}, ctx.Err()
		}
	})
	g.Eventually(k.Chained, timeouts.Unit, "5ms").Should(BeTrue())
	g.Eventually(k.Ready, timeouts.Unit, "5ms").Should(Succeed())
	write(t, path, plain)
	g.Eventually(k.Chained, timeouts.Unit, "5ms").Should(BeTrue())
}

// The configured directory also contains the primary CNI's binary, so only the runtime's response reveals the wrong
// setting.
func TestKeeperUnchainsIfBinDirIsWrong(t *testing.T) {
	for name, attached := range map[string]bool{"no Pod would start": false, "Pods came through it": true} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			dir, path := newConfDir(t)
			write(t, path, chained)
			beside := filepath.Join(dir, "other", dropInFile)
			g.Expect(os.Mkdir(filepath.Dir(beside), 0o755)).To(Succeed())
			write(t, beside, ours)
			bin := t.TempDir()
			for _, program := range []string{"bridge", agent.PluginType} {
				write(t, filepath.Join(bin, program), "")
			}
			r := &fakeRuntime{response: cri.Config{ConfDir: dir, PluginDirs: []string{"/usr/lib/cni"}, Loaded: []string{"bridge", agent.PluginType}}}
			k := startKeeper(t, dir, func(k *Keeper) {
				k.Bin, k.Ask, k.NodeDir, k.NodeBin = bin, r.ask, Folder{Name: dir}, Folder{Name: bin}
				k.Attached = func() bool { return attached }
			})
			g.Eventually(k.hasChecked, timeouts.Unit, "5ms").Should(BeTrue())
			g.Expect(k.Ready()).To(MatchError(ContainSubstring("loads CNI plugins from /usr/lib/cni; set cniBinDir to that directory")))
			g.Expect(content(t, path)).To(Equal(map[bool]string{false: plain, true: chained}[attached]))
			g.Expect(Missing(beside)).To(Equal(!attached))
		})
	}
}
