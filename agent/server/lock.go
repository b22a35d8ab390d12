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

package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/util/wait"
)

// lockRetryInterval is how often a waiting agent tries to take the socket lock. The CNI plugin retries
// a request for longer than this, so no request fails while a new agent takes over the socket.
const lockRetryInterval = 50 * time.Millisecond

// lockSocketDir waits for an exclusive lock on the socket's directory, so that only one agent serves
// the socket at a time. The lock is held until release is called or the process exits.
func lockSocketDir(ctx context.Context, path string, log logr.Logger) (release func(), err error) {
	socketDir := filepath.Dir(path)
	if err := os.MkdirAll(socketDir, 0o700); err != nil {
		return nil, fmt.Errorf("creating the agent's socket directory: %w", err)
	}

	dir, err := os.Open(socketDir)
	if err != nil {
		return nil, fmt.Errorf("opening the agent's socket directory: %w", err)
	}

	waiting := false
	err = wait.PollUntilContextCancel(ctx, lockRetryInterval, true, func(context.Context) (bool, error) {
		err := syscall.Flock(int(dir.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
		if !errors.Is(err, syscall.EWOULDBLOCK) {
			return err == nil, err
		}
		if !waiting {
			log.Info("Another agent is serving the CNI socket; waiting for it to exit", "socket", path)
			waiting = true
		}
		return false, nil
	})
	if err != nil {
		_ = dir.Close()
		return nil, fmt.Errorf("locking %s: %w", socketDir, err)
	}
	return func() { _ = dir.Close() }, nil
}

// listen creates the socket and replaces a stale one. The caller must hold the directory lock. Closing
// the listener leaves the socket file in place, because by then the file may belong to the next agent.
func listen(ctx context.Context, path string) (*net.UnixListener, error) {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("removing the previous agent's socket: %w", err)
	}

	config := net.ListenConfig{Control: ownerOnly}
	listener, err := config.Listen(ctx, "unix", path)
	if err != nil {
		return nil, fmt.Errorf("listening for the CNI plugin: %w", err)
	}

	unix := listener.(*net.UnixListener)
	unix.SetUnlinkOnClose(false)
	return unix, nil
}

// ownerOnly sets a socket's mode to 0600 before it is bound. Linux creates the socket file with that
// mode, so other users never have a chance to connect.
func ownerOnly(_, _ string, conn syscall.RawConn) error {
	var chmodErr error
	err := conn.Control(func(fd uintptr) { chmodErr = syscall.Fchmod(int(fd), 0o600) })
	return cmp.Or(err, chmodErr)
}
