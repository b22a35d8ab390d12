//go:build e2e && periodic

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

// Package crio_test checks that the agent and CRI-O select the same CNI configuration. It runs CRI-O's CNI library
// on the directories that the installer and the agent write to.
package crio_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cri"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/install"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/server"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// old is a plugin that supports only CNI versions before 1.0. Only running it reveals that.
const old = `#!/bin/sh
if [ "$CNI_COMMAND" = VERSION ]; then echo '{"cniVersion":"0.4.0","supportedVersions":["0.3.1","0.4.0"]}'; else exec %s; fi
`

// The test checks that a Ready agent means that Pods go through the plugin, unless the agent cannot tell which
// configuration CRI-O uses and logs the candidates. An unready agent must name the reason. Aether must never change
// which network CRI-O selects.
func TestAgentReadinessMatchesCRIONetworkSelection(t *testing.T) {
	p := startAgent(t)
	nodes := make([]*node, 40)
	for seed := range nodes {
		nodes[seed] = p.startNode(rand.New(rand.NewPCG(uint64(seed), 0)))
	}
	outcomes := map[string]int{}
	for seed, n := range nodes {
		outcome := ""
		p.Eventually(func(g Gomega) {
			network, through := n.createPod()
			g.Expect(network).To(Equal(n.before))
			err := n.keeper.Steady()
			switch {
			case network == "":
				outcome = "no network"
			case through:
				outcome = "through the plugin"
				g.Expect(err).NotTo(HaveOccurred())
			case n.visible():
				outcome = "cannot be chained"
				g.Expect(err).To(And(MatchError(conflist.ErrNotList), MatchError(ContainSubstring("-"+network+"."))))
			case err != nil:
				outcome = "cannot be known"
				g.Expect(err).To(Or(MatchError(conflist.ErrUnseen), MatchError(conflist.ErrNotList), MatchError(conflist.ErrNewer)))
			default:
				outcome = "may be another than the first"
				g.Expect(n.logged()).To(MatchRegexp(`"files"=\S+ .*-%s[.]`, network))
			}
		}, "30s", "100ms").Should(Succeed(), "seed %d, CRI-O is configured to use %q from\n%s", seed, n.defaultNetwork, n.text)
		outcomes[outcome]++
	}
	t.Log(outcomes)
	p.Expect(outcomes).To(HaveLen(5), "the seeds must cover every outcome")
}

// plugin is Aether's CNI plugin and the server that answers it. All nodes share it.
type plugin struct {
	*testing.T
	*WithT
	server.Verify
	dir, path string
	// runtimes is the directory of the crio binary. flannel is the directory of a plugin that predates CNI 1.0.
	runtimes, flannel string
	// asked holds the names of the Pods that the plugin was called for.
	asked sync.Map
}

func (p *plugin) Attach(ctx context.Context, a socket.Attachment) error {
	p.asked.Store(a.Pod.Name, true)
	return p.Verify.Attach(ctx, a)
}

func startAgent(t *testing.T) *plugin {
	p := &plugin{T: t, WithT: NewWithT(t)}
	var err error
	p.runtimes, err = binaries.EnsureRuntimes(t.Context(), os.Stderr)
	p.Expect(err).NotTo(HaveOccurred())
	p.flannel, err = binaries.EnsureFlannel(t.Context(), os.Stderr)
	p.Expect(err).NotTo(HaveOccurred())
	p.dir = workdir.ForSockets(t)

	cni := &server.Server{Socket: filepath.Join(p.dir, "cni.sock"), Dir: filepath.Join(p.dir, "attachments"), Network: p}
	p.run(cni.Run)
	p.path = filepath.Join(p.dir, agent.PluginType)
	// The empty -toolexec turns off the linker cache (test/pkg/harness/cmd/linkonce), because the socket path makes each
	// binary different.
	output, err := exec.CommandContext(t.Context(), "go", "build", "-toolexec=", "-ldflags", "-X main.socket="+cni.Socket, "-o", p.path, "../../../agent/cmd/aether-cni").CombinedOutput()
	p.Expect(err).NotTo(HaveOccurred(), string(output))
	return p
}

// run runs a component of the agent until the test ends.
func (p *plugin) run(part func(context.Context) error) {
	ended := make(chan error, 1)
	go func() { ended <- part(p.Context()) }()
	p.Cleanup(func() { p.Expect(<-ended).To(Succeed()) })
}

// node has its own CNI directories, with the plugins loopback, old and flannel. The plugin far is in a second directory, which the
// agent cannot see.
type node struct {
	*plugin
	dir, conf string
	bins      []string
	// defaultNetwork is the network that CRI-O is configured to use, if any. text holds the configurations that were written.
	defaultNetwork, text string
	// before is the network that a Pod got before the installation.
	before string
	keeper *conflist.Keeper
	names  io.Writer
	made   *bufio.Scanner
	pods   int

	mu   sync.Mutex
	logs strings.Builder
}

func (p *plugin) startNode(r *rand.Rand) *node {
	n := &node{plugin: p}
	var err error
	n.dir, err = os.MkdirTemp(p.dir, "node")
	p.Expect(err).NotTo(HaveOccurred())
	n.conf, n.bins = filepath.Join(n.dir, "net.d"), []string{filepath.Join(n.dir, "bin")}
	p.Expect(os.Mkdir(n.conf, 0o755)).To(Succeed())
	loopback := filepath.Join(p.runtimes, "loopback")
	n.write("bin/loopback", fmt.Sprintf("#!/bin/sh\nexec %s\n", loopback))
	n.write("bin/old", fmt.Sprintf(old, loopback))
	p.Expect(os.Symlink(filepath.Join(p.flannel, "flannel"), filepath.Join(n.bins[0], "flannel"))).To(Succeed())
	if r.IntN(2) == 0 {
		n.bins = append(n.bins, filepath.Join(n.dir, "more"))
		n.write("more/far", fmt.Sprintf("#!/bin/sh\nexec %s\n", loopback))
	}
	n.configure(r)
	n.startCRIO()
	n.before, _ = n.createPod()

	p.Expect(install.Install(install.Options{Plugin: p.path, BinDir: n.bins[0], ConfDir: n.conf, Log: logr.Discard()})).To(Succeed())
	n.keeper = &conflist.Keeper{
		Dir: n.conf, Bin: n.bins[0], NodeDir: conflist.Folder{Name: n.conf}, NodeBin: conflist.Folder{Name: n.bins[0]},
		Ask: func(context.Context) (cri.Config, error) {
			return cri.Config{ConfDir: n.conf, PluginDirs: n.bins, Network: n.defaultNetwork}, nil
		},
		Log: funcr.New(func(_, line string) {
			n.mu.Lock()
			defer n.mu.Unlock()
			n.logs.WriteString(line + "\n")
		}, funcr.Options{}),
	}
	p.run(n.keeper.Run)
	return n
}

// configure writes up to four configurations. Each has its own network, whose name is the end of the file name.
func (n *node) configure(r *rand.Rand) {
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	program := func() string {
		return pick("loopback", "loopback", "loopback", "loopback", "loopback", "old", "far", "missing")
	}
	if r.IntN(6) == 0 {
		n.defaultNetwork = pick("a", "b")
	}
	for _, network := range []string{"a", "b", "c", "d"}[:1+r.IntN(4)] {
		file := fmt.Sprintf("net.d/%02d-%s", r.IntN(100), network)
		head := fmt.Sprintf(`{"cniVersion":%q,"name":%q`, pick("", "0.3.1", "0.4.0", "0.4.0", "1.0.0", "1.0.0", "1.0.0", "1.1.0", "1.1.0", "0.9.0", "9.0.0"), network)
		switch r.IntN(8) {
		case 0:
			n.write(file+".conflist", head)
		case 1, 2:
			n.write(file+pick(".conf", ".json"), fmt.Sprintf(`%s,"type":%q}`, head, program()))
		case 3:
			n.write(file+".conflist", head+"}")
			n.write("net.d/"+network+"/10-first.conf", fmt.Sprintf(`{"type":%q}`, program()))
		case 4:
			n.write(file+".conflist", fmt.Sprintf(`{"cniVersion":"1.0.0","name":%q,"plugins":[{"type":"flannel"}]}`, network))
		default:
			n.write(file+".conflist", fmt.Sprintf(`%s,"plugins":[{"type":%q},{"type":%q}]}`, head, program(), pick("loopback", program())))
		}
	}
}

func (n *node) write(name, text string) {
	path := filepath.Join(n.dir, name)
	n.Expect(os.MkdirAll(filepath.Dir(path), 0o755)).To(Succeed())
	n.Expect(os.WriteFile(path, []byte(text), 0o755)).To(Succeed())
	if strings.HasPrefix(name, "net.d") {
		n.text += name + ": " + text + "\n"
	}
}

// visible reports whether the agent can tell from the files alone which configuration CRI-O uses.
func (n *node) visible() bool {
	return len(n.bins) == 1 && !strings.Contains(n.text, `"old"`) && !strings.Contains(n.text, "9.0.0")
}

// startCRIO runs CRI-O's CNI library in its own network namespace until the test ends.
func (n *node) startCRIO() {
	crio := exec.CommandContext(n.Context(), "unshare", append([]string{"--net", filepath.Join(n.runtimes, "crio"), n.defaultNetwork, n.conf, filepath.Join(n.dir, "cache")}, n.bins...)...)
	crio.Env = append(os.Environ(), "CNI_NETNS_OVERRIDE=1") // Otherwise, plugins refuse to configure their own namespace.
	crio.Stderr = n.Output()
	names, err := crio.StdinPipe()
	n.Expect(err).NotTo(HaveOccurred())
	made, err := crio.StdoutPipe()
	n.Expect(err).NotTo(HaveOccurred())
	n.Expect(crio.Start()).To(Succeed())
	n.Cleanup(func() { _ = crio.Wait() }) // The test's context kills it.
	n.names, n.made = names, bufio.NewScanner(made)
}

// createPod returns the name of the Pod's network, and whether Aether's plugin was called.
func (n *node) createPod() (network string, through bool) {
	n.pods++
	name := fmt.Sprintf("%s-%d", filepath.Base(n.dir), n.pods)
	_, err := fmt.Fprintln(n.names, name)
	n.Expect(err).NotTo(HaveOccurred())
	n.Expect(n.made.Scan()).To(BeTrue(), "CRI-O has exited")
	_, through = n.asked.Load(name)
	return n.made.Text(), through
}

func (n *node) logged() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.logs.String()
}
