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
	"net"
	"os"
	"runtime"

	"golang.org/x/sys/unix"
)

// Dial connects from the node's network namespace, so it can reach Pods and Services. address must have the form
// IP:PORT.
func (n *Node) Dial(ctx context.Context, network, address string) (net.Conn, error) {
	n.mu.Lock()
	initPID := n.init
	n.mu.Unlock()
	if initPID == 0 {
		return nil, fmt.Errorf("connecting to %s: node %s is not running", address, n.options.Name)
	}
	nodeNS, err := os.Open(fmt.Sprintf("/proc/%d/ns/net", initPID))
	if err != nil {
		return nil, fmt.Errorf("connecting to %s from node %s: %w", address, n.options.Name, err)
	}
	defer func() { _ = nodeNS.Close() }()
	hostNS, err := os.Open("/proc/thread-self/ns/net")
	if err != nil {
		return nil, err
	}
	defer func() { _ = hostNS.Close() }()

	// A socket stays in the network namespace that its thread was in when the socket was created.
	runtime.LockOSThread()
	if err := unix.Setns(int(nodeNS.Fd()), unix.CLONE_NEWNET); err != nil {
		runtime.UnlockOSThread()
		return nil, fmt.Errorf("entering the network of node %s: %w", n.options.Name, err)
	}
	conn, err := (&net.Dialer{}).DialContext(ctx, network, address)
	if restoreErr := unix.Setns(int(hostNS.Fd()), unix.CLONE_NEWNET); restoreErr != nil {
		// Keep the thread locked, so that Go discards it instead of reusing it in the wrong namespace.
		if conn != nil {
			restoreErr = errors.Join(restoreErr, conn.Close())
		}
		return nil, errors.Join(err, fmt.Errorf("leaving the network of node %s: %w", n.options.Name, restoreErr))
	}
	runtime.UnlockOSThread()
	return conn, err
}
