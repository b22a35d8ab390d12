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
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

// Reboot kills the node and starts it with a new boot ID and an empty /run. It returns once the init process runs.
func (n *Node) Reboot(ctx context.Context) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	return errors.Join(n.kill(), n.boot(ctx))
}

// Crash kills all processes of the node, but keeps its files and its Node object. Reboot starts it again.
func (n *Node) Crash() error {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.kill()
}

// Disconnect takes the node off the network. Its processes keep running.
func (n *Node) Disconnect(ctx context.Context) error { return n.connect(ctx, "down") }

// Reconnect restores the node's network connection.
func (n *Node) Reconnect(ctx context.Context) error { return n.connect(ctx, "up") }

func (n *Node) connect(ctx context.Context, state string) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.process == nil {
		return fmt.Errorf("node %s is not running", n.options.Name)
	}
	return ip(ctx, fmt.Sprintf("link set %s %s", n.network.link(n.host), state))
}

// Delete kills the node and deletes its files, but not its Node object. It is idempotent.
func (n *Node) Delete() error {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.remove()
}

// remove implements Delete. The caller must hold n.mu.
func (n *Node) remove() error {
	if n.deleted {
		return nil
	}
	if err := n.kill(); err != nil {
		return err
	}
	n.deleted = true
	err := errors.Join(n.network.cgroups.removeNode(n.id()), os.RemoveAll(n.root))
	n.network.release(n)
	return err
}

// Run runs a command on the node and returns its combined output.
func (n *Node) Run(ctx context.Context, program string, args ...string) (string, error) {
	return n.RunWithInput(ctx, nil, program, args...)
}

// RunWithInput is like Run, but passes input to the command's standard input.
func (n *Node) RunWithInput(ctx context.Context, input io.Reader, program string, args ...string) (string, error) {
	n.mu.Lock()
	initPID := n.init
	n.mu.Unlock()
	if initPID == 0 {
		return "", fmt.Errorf("node %s is not running", n.options.Name)
	}
	enter := []string{"--target", strconv.Itoa(initPID), "--net", "--mount", "--pid", "--uts", "--ipc", "--", program}
	cmd := exec.CommandContext(ctx, "nsenter", append(enter, args...)...)
	cmd.Stdin = input
	// Kill the whole process group on cancellation, because the command is a child of nsenter.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	out, err := cmd.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s %s on node %s: %w: %s", program, strings.Join(args, " "), n.options.Name, err, out)
	}
	return string(out), nil
}

// WaitForBoot waits until the init process has finished booting the node.
func (n *Node) WaitForBoot(ctx context.Context) error {
	_, err := n.Run(ctx, "bash", "-c", "until [ -e /run/booted ]; do sleep 0.05; done")
	return err
}

// Path converts a path on the node to a host path, which is valid while the node runs. Absolute symbolic links
// resolve against the host's root.
func (n *Node) Path(name string) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return filepath.Join("/proc", strconv.Itoa(n.init), "root", name)
}

// DiskPath is like Path for a node that is off. It finds only the node's own files, such as those in /etc/cni.
func (n *Node) DiskPath(name string) string { return filepath.Join(n.root, name) }
