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

package nodes

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/pki"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/process"
)

// Options describes a node.
type Options struct {
	// Name is the Node's, and the host's.
	Name string
	// ProviderID is what the Node registers with.
	ProviderID string
	// Taints and Labels are what it registers with.
	Taints []corev1.Taint
	Labels map[string]string
	// Credentials makes what the node's programs identify themselves with.
	Credentials func(name, address string) (Credentials, error)
	// Kubeadm leaves the kubelet to kubeadm: nothing says how it joins, and it runs once
	// `kubeadm join` has had systemctl start it, as on a machine of whose disk that is the first
	// start. Taints and Labels are kubeadm's then as well.
	Kubeadm bool
	// WithoutCNI leaves /etc/cni/net.d empty: the Node does not turn Ready before
	// something puts a configuration there.
	WithoutCNI bool
	// Images are files that `ctr images import` reads. One of them holds SandboxImage.
	Images []string
	// SandboxImage is what each pod's sandbox runs.
	SandboxImage string
	// Runtime is a folder with a containerd to run in place of Debian's, such as binaries.EnsureRuntimes
	// returns. The node has it at /run/runtime.
	Runtime string
	// Containerd is appended to containerd's configuration, which is TOML.
	Containerd string
	// Registries are the URLs that the node pulls from instead of hosts.
	Registries map[string]string
	// Broken, where set, is told when the node ends and was not asked to.
	Broken func(error)
}

// Credentials are what a node's programs identify themselves with.
type Credentials struct {
	// CA is the authority of clients of the kubelet, PEM encoded.
	CA []byte
	// Kubelet and Proxy are kubeconfigs.
	Kubelet, Proxy []byte
	// Serving is the kubelet's own server's.
	Serving pki.Pair
}

// Node is a node of this machine. Its methods are safe for concurrent use.
type Node struct {
	network *Network
	options Options
	host    int
	root    string

	mu      sync.Mutex
	process *process.Process
	init    int // the host's id of the node's first process
	deleted bool
	// asked is set when the end of process is wanted.
	asked *atomic.Bool
}

//go:embed init.sh
var initScript string

// Start makes a node and returns once its first process runs. The Node registers and
// turns Ready some ten seconds later.
func (n *Network) Start(ctx context.Context, options Options) (_ *Node, err error) {
	node := &Node{network: n, options: options}
	// The network closes after what is in the making.
	node.mu.Lock()
	defer node.mu.Unlock()
	if err := n.take(node); err != nil {
		return nil, fmt.Errorf("making node %s: %w", options.Name, err)
	}
	// Two clusters may have Nodes of one name.
	node.root = n.work.Path(fmt.Sprintf("%d-%s", node.host, options.Name))
	defer func() {
		if err != nil {
			err = errors.Join(fmt.Errorf("making node %s: %w", options.Name, err), node.remove())
		}
	}()
	if err := node.install(); err != nil {
		return nil, err
	}
	return node, node.boot(ctx)
}

// id is the node's name among all of the network.
func (n *Node) id() string { return filepath.Base(n.root) }

// Name is the Node's name.
func (n *Node) Name() string { return n.options.Name }

// Address is the node's own.
func (n *Node) Address() string { return n.network.address(n.host) }

// boot starts the first process, n.mu being held.
func (n *Node) boot(ctx context.Context) error {
	if n.deleted {
		return fmt.Errorf("node %s was deleted", n.options.Name)
	}
	// A kubelet that finds the cgroups of the boot before looks for their containers, for
	// three seconds each, before it says a word.
	if err := errors.Join(n.network.cgroups.removeNode(n.id()), n.network.cgroups.make(n.id())); err != nil {
		return err
	}
	if err := n.newBootID(); err != nil {
		return err
	}
	// It ends in kill, which is waited for, whatever ctx does.
	p, err := process.Start(context.Background(), process.Spec{
		Name: n.id(),
		Path: "unshare",
		Args: []string{
			"--net", "--mount", "--pid", "--uts", "--ipc", "--propagation", "private",
			"--fork", "--kill-child", "--mount-proc", "--", "bash", "-c", initScript,
		},
		Env: []string{
			"ROOT=" + n.root,
			"BIN=" + filepath.Dir(n.network.bin.Path(binaries.Kubelet)),
			"RUNTIME=" + n.options.Runtime,
			"LOGS=" + n.network.work.Path(),
			"NODE=" + n.options.Name,
			"ADDRESS=" + n.Address(),
			"GATEWAY=" + n.network.Address(),
			"PODS=" + podRange,
			"LABELS=" + labels(n.options.Labels),
		},
		LogDir: n.network.work.Path(),
	})
	if err != nil {
		return err
	}
	n.process = p
	asked := &atomic.Bool{}
	n.asked = asked
	go func() {
		<-p.Done()
		if err := p.Err(); err != nil && n.options.Broken != nil && !asked.Load() {
			n.options.Broken(err)
		}
	}()
	if n.init, err = firstChild(ctx, p); err != nil {
		return errors.Join(err, n.kill())
	}
	link := n.network.link(n.host)
	for _, args := range []string{
		// The address of the interface stays over a reboot, as that of a card does.
		fmt.Sprintf("link add %s type veth peer name eth0 address 02:35:50:00:%02x:%02x netns %d", link, n.network.number, n.host, n.init),
		fmt.Sprintf("link set %s master %s up", link, n.network.bridge()),
	} {
		if err := ip(ctx, args); err != nil {
			// Where the node ended, that is why.
			return errors.Join(fmt.Errorf("connecting node %s: %w", n.options.Name, err), p.Err(), n.kill())
		}
	}
	return nil
}

// firstChild waits for the process that unshare forks, and returns its id.
func firstChild(ctx context.Context, p *process.Process) (int, error) {
	file := fmt.Sprintf("/proc/%[1]d/task/%[1]d/children", p.Pid())
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	for {
		data, err := os.ReadFile(file)
		if children := strings.Fields(string(data)); len(children) > 0 {
			return strconv.Atoi(children[0])
		}
		select {
		case <-p.Done():
			return 0, errors.Join(errors.New("the node ended at once"), p.Err())
		case <-ctx.Done():
			return 0, fmt.Errorf("waiting for the node's first process: %w", errors.Join(ctx.Err(), err))
		case <-time.After(time.Millisecond):
		}
	}
}

// kill ends everything that runs on the node, n.mu being held. The kernel ends all
// processes of a PID namespace before the end of its first one is told.
func (n *Node) kill() error {
	if n.process == nil {
		return nil
	}
	n.asked.Store(true)
	if n.init != 0 {
		select {
		case <-n.process.Done():
		default:
			if err := syscall.Kill(n.init, syscall.SIGKILL); err != nil && !errors.Is(err, syscall.ESRCH) {
				return fmt.Errorf("killing node %s: %w", n.options.Name, err)
			}
			select {
			case <-n.process.Done():
			case <-time.After(10 * time.Second):
			}
		}
	}
	err := n.process.Kill()
	n.process, n.init = nil, 0
	return errors.Join(err, n.unplug())
}

// unplug removes the cable at once: the kernel does so some time after the end of the
// network namespace at its other end.
func (n *Node) unplug() error {
	return removeLink(n.network.link(n.host))
}

// Log returns the end of what each of the node's programs printed.
func (n *Node) Log() string {
	var log strings.Builder
	for _, file := range []string{n.id(), n.options.Name + "-containerd", n.options.Name + "-kubelet", n.options.Name + "-kube-proxy"} {
		out, err := exec.Command("tail", "-n", "15", n.network.work.Path(file+".log")).CombinedOutput()
		if err != nil {
			continue // It did not come so far.
		}
		fmt.Fprintf(&log, "%s:\n%s\n", file, out)
	}
	return log.String()
}
