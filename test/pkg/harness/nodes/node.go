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

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// Options describes a node.
type Options struct {
	// Name is the Node's name and hostname.
	Name string
	// ProviderID is the Node's spec.providerID.
	ProviderID string
	// Taints and Labels are set on the Node when it registers.
	Taints []corev1.Taint
	Labels map[string]string
	// Credentials issues the credentials of the kubelet and kube-proxy.
	Credentials func(name, address string) (Credentials, error)
	// Kubeadm leaves the kubelet unconfigured and stopped until `kubeadm join` starts it, as on a new machine.
	// Taints and Labels are then ignored.
	Kubeadm bool
	// WithoutCNI leaves /etc/cni/net.d empty, so the Node stays NotReady until a CNI is installed.
	WithoutCNI bool
	// Images lists the image archives to preload with `ctr images import`. One of them contains SandboxImage.
	Images []string
	// SandboxImage is the image of the Pod sandboxes.
	SandboxImage string
	// Runtime is a directory with a containerd that replaces Debian's, such as the result of
	// binaries.EnsureRuntimes. It is mounted at /run/runtime.
	Runtime string
	// Containerd is appended to containerd's configuration, which is TOML.
	Containerd string
	// Registries maps registry hosts to the mirror URLs that the node pulls from.
	Registries map[string]string
	// OnUnexpectedExit, if set, is called when the node exits unexpectedly.
	OnUnexpectedExit func(error)
}

// Credentials holds the certificates and kubeconfigs of a node.
type Credentials struct {
	// CA is the PEM-encoded CA certificate with which the kubelet verifies its clients.
	CA []byte
	// Kubelet and Proxy are kubeconfigs.
	Kubelet, Proxy []byte
	// Serving is the kubelet's serving certificate and key.
	Serving pki.Pair
}

// Node is a real node on this host. Its methods are safe for concurrent use.
type Node struct {
	network *Network
	options Options
	host    int
	root    string

	mu      sync.Mutex
	process *process.Process
	init    int // host PID of the node's init process
	deleted bool
	// stopping is set before the process is killed on purpose.
	stopping *atomic.Bool
}

//go:embed init.sh
var initScript string

// Start creates a node and returns once its init process runs. The Node registers and becomes Ready about 10
// seconds later.
func (n *Network) Start(ctx context.Context, options Options) (_ *Node, err error) {
	node := &Node{network: n, options: options}
	// Hold the lock, so that Network.Close waits until the node has been created.
	node.mu.Lock()
	defer node.mu.Unlock()
	if err := n.reserveAddress(node); err != nil {
		return nil, fmt.Errorf("creating node %s: %w", options.Name, err)
	}
	// Include the address, because Nodes of different clusters can have the same name.
	node.root = n.work.Path(fmt.Sprintf("%d-%s", node.host, options.Name))
	defer func() {
		if err != nil {
			err = errors.Join(fmt.Errorf("creating node %s: %w", options.Name, err), node.remove())
		}
	}()
	if err := node.install(); err != nil {
		return nil, err
	}
	return node, node.boot(ctx)
}

// id returns a name for the node that is unique in its network.
func (n *Node) id() string { return filepath.Base(n.root) }

// Name is the Node's name.
func (n *Node) Name() string { return n.options.Name }

// Address returns the node's IP address.
func (n *Node) Address() string { return n.network.address(n.host) }

// boot starts the init process. The caller must hold n.mu.
func (n *Node) boot(ctx context.Context) error {
	if n.deleted {
		return fmt.Errorf("node %s was deleted", n.options.Name)
	}
	// Recreate the cgroups. Otherwise the kubelet spends 3 seconds on each container of the previous boot before
	// it reports its status.
	if err := errors.Join(n.network.cgroups.removeNode(n.id()), n.network.cgroups.make(n.id())); err != nil {
		return err
	}
	if err := n.newBootID(); err != nil {
		return err
	}
	// Do not use ctx. Only kill stops the process, and waits for it to exit.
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
	stopping := &atomic.Bool{}
	n.stopping = stopping
	go func() {
		<-p.Done()
		if err := p.Err(); err != nil && n.options.OnUnexpectedExit != nil && !stopping.Load() {
			n.options.OnUnexpectedExit(err)
		}
	}()
	if n.init, err = firstChild(ctx, p); err != nil {
		return errors.Join(err, n.kill())
	}
	link := n.network.link(n.host)
	for _, args := range []string{
		// Use a fixed MAC address, so that it survives a reboot.
		fmt.Sprintf("link add %s type veth peer name eth0 address 02:35:50:00:%02x:%02x netns %d", link, n.network.number, n.host, n.init),
		fmt.Sprintf("link set %s master %s up", link, n.network.bridge()),
	} {
		if err := ip(ctx, args); err != nil {
			// Include p.Err, which is the cause if the node has exited.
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
			return 0, errors.Join(errors.New("the node exited immediately"), p.Err())
		case <-ctx.Done():
			return 0, fmt.Errorf("waiting for the node's init process: %w", errors.Join(ctx.Err(), err))
		case <-time.After(time.Millisecond):
		}
	}
}

// kill kills all processes of the node. The kernel reports the exit of the init process only after the rest of its
// PID namespace has exited. The caller must hold n.mu.
func (n *Node) kill() error {
	if n.process == nil {
		return nil
	}
	n.stopping.Store(true)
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
	return errors.Join(err, n.removeVeth())
}

// removeVeth deletes the node's veth pair immediately. The kernel would only delete it some time after the network
// namespace.
func (n *Node) removeVeth() error {
	return removeLink(n.network.link(n.host))
}

// Log returns the last log lines of the node's init process and daemons.
func (n *Node) Log() string {
	var log strings.Builder
	for _, file := range []string{n.id(), n.options.Name + "-containerd", n.options.Name + "-kubelet", n.options.Name + "-kube-proxy"} {
		out, err := exec.Command("tail", "-n", "15", n.network.work.Path(file+".log")).CombinedOutput()
		if err != nil {
			continue // The daemon has not started, so it has no log.
		}
		fmt.Fprintf(&log, "%s:\n%s\n", file, out)
	}
	return log.String()
}
