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

// Package nodes runs real Kubernetes nodes on one host. Each node runs containerd, kubelet and kube-proxy in its
// own PID, network, mount, UTS and IPC namespaces, and is attached to a shared bridge.
//
// A node's init process mounts private /run, /etc, /opt, /var/lib and /var/log directories and starts the daemons.
// When the test process exits for any reason, the kernel kills the init process and removes the node's processes,
// mounts and interfaces. Only the bridge and the cgroups remain. Their names contain a number that the owner
// claims with a socket, and NewNetwork removes those that are no longer claimed.
//
// A reboot restarts the init process on the same directories, except /run. The kubelet sees a new boot ID, because
// the node mounts a file over /proc/sys/kernel/random/boot_id.
package nodes

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// maxNetworks is the maximum number of networks on a host. A network's number is the third octet of its addresses.
const maxNetworks = 100

// Network is a Linux bridge and the nodes that are attached to it.
type Network struct {
	number  int
	claim   net.Listener
	bin     binaries.Dir
	work    *workdir.Dir
	cgroups cgroups

	mu    sync.Mutex
	nodes map[int]*Node // by the last octet of the node's address

	closeOnce sync.Once
	closeErr  error
}

// NewNetwork installs missing prerequisites and creates a bridge. The network exists until Close is called or ctx
// is done.
func NewNetwork(ctx context.Context, out io.Writer) (_ *Network, err error) {
	if err := install(ctx, out); err != nil {
		return nil, err
	}
	n := &Network{nodes: map[int]*Node{}}
	if n.bin, err = binaries.Ensure(ctx, out, binaries.Kubelet, binaries.KubeProxy); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, n.Close())
		}
	}()
	if err := n.claimNumber(); err != nil {
		return nil, err
	}
	if n.work, err = workdir.New("nodes"); err != nil {
		return nil, err
	}
	if n.cgroups, err = cgroupsOf(n.number); err != nil {
		return nil, err
	}
	if err := n.cgroups.make(""); err != nil {
		return nil, err
	}
	for _, args := range []string{
		// Set a fixed MAC address. Otherwise the bridge uses the address of a port, and removing that node would
		// briefly disconnect the others from the host.
		fmt.Sprintf("link add %s address 02:35:50:00:%02x:01 type bridge", n.bridge(), n.number),
		"address add " + n.Address() + "/24 dev " + n.bridge(),
		"link set " + n.bridge() + " up",
	} {
		if err := ip(ctx, args); err != nil {
			return nil, fmt.Errorf("creating a bridge: %w", err)
		}
	}
	context.AfterFunc(ctx, func() { _ = n.Close() })
	return n, nil
}

// claimNumber claims a free network number and removes the leftovers of all unclaimed numbers. The claim is an
// abstract socket, which disappears with its process and, like a bridge, is scoped to a network namespace.
func (n *Network) claimNumber() error {
	var errs []error
	for number := range maxNetworks {
		claim, err := net.Listen("unix", fmt.Sprintf("@5spot-harness-network-%d", number))
		if err != nil {
			continue // A running process owns this number.
		}
		err = removeLeftovers(number)
		if err == nil && n.claim == nil {
			n.number, n.claim = number, claim
			continue
		}
		errs = append(errs, err, claim.Close())
	}
	if n.claim == nil {
		return errors.Join(append(errs, fmt.Errorf("all %d node networks are in use; stop the processes that use them", maxNetworks))...)
	}
	return nil
}

// removeLeftovers removes the bridge and cgroups of an unclaimed network, and any veth interfaces that the kernel has
// not removed yet.
func removeLeftovers(number int) error {
	links, err := net.Interfaces()
	if err != nil {
		return fmt.Errorf("listing interfaces: %w", err)
	}
	dead := &Network{number: number}
	var errs []error
	for _, link := range links {
		if network, _, _ := strings.Cut(link.Name, "-"); network == dead.bridge() {
			errs = append(errs, removeLink(link.Name))
		}
	}
	cgroups, err := cgroupsOf(number)
	return errors.Join(append(errs, err, cgroups.remove())...)
}

// Close deletes all nodes and the network. Later calls return the result of the first call.
func (n *Network) Close() error {
	n.closeOnce.Do(func() { n.closeErr = n.close() })
	return n.closeErr
}

func (n *Network) close() error {
	n.mu.Lock()
	left := n.nodes
	n.nodes = nil
	n.mu.Unlock()
	var errs []error
	for _, node := range left {
		errs = append(errs, node.Delete())
	}
	if n.claim == nil {
		return errors.Join(errs...)
	}
	errs = append(errs, n.cgroups.remove(), removeLink(n.bridge()))
	if n.work != nil {
		errs = append(errs, n.work.Close())
	}
	return errors.Join(append(errs, n.claim.Close())...)
}

// Address returns the host's IP address in the nodes' /24 network.
func (n *Network) Address() string { return n.address(1) }

func (n *Network) address(host int) string { return fmt.Sprintf("10.250.%d.%d", n.number, host) }

func (n *Network) bridge() string { return fmt.Sprintf("5spot%d", n.number) }

// link returns the name of the host side of a node's veth pair.
func (n *Network) link(host int) string { return fmt.Sprintf("5spot%d-%d", n.number, host) }

// reserveAddress reserves an address for a node.
func (n *Network) reserveAddress(node *Node) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.nodes == nil {
		return errors.New("the network is closed")
	}
	for host := 10; host < 255; host++ {
		if n.nodes[host] == nil {
			n.nodes[host], node.host = node, host
			return nil
		}
	}
	return errors.New("the network has no free address")
}

func (n *Network) release(node *Node) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.nodes[node.host] == node {
		delete(n.nodes, node.host)
	}
}

// ip runs the ip command with space-separated arguments.
func ip(ctx context.Context, args string) error {
	cmd := exec.CommandContext(ctx, "ip", strings.Fields(args)...)
	// Use a separate process group, so that Ctrl-C does not interrupt cleanup.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("ip %s: %w: %s", args, err, strings.TrimSpace(string(out)))
	}
	return nil
}

// removeLink deletes a host network interface if it exists.
func removeLink(link string) error {
	if !present(link) {
		return nil
	}
	if err := ip(context.Background(), "link delete "+link); err != nil && present(link) {
		return err
	}
	return nil
}

// present reports whether a host network interface exists.
func present(link string) bool {
	_, err := net.InterfaceByName(link)
	return err == nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
