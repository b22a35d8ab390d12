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

// claimRetry is how soon an agent takes over from one that has ended. The plugin calls
// again for longer than that.
const lockRetryInterval = 50 * time.Millisecond

// claim locks the folder of the socket, so that one agent at a time serves there. The
// kernel gives the lock back however the agent ends; release does it sooner.
func lockSocketDir(ctx context.Context, path string, log logr.Logger) (release func(), err error) {
	socketDir := filepath.Dir(path)
	if err := os.MkdirAll(socketDir, 0o700); err != nil {
		return nil, fmt.Errorf("making the folder of the agent's socket: %w", err)
	}
	dir, err := os.Open(socketDir)
	if err != nil {
		return nil, fmt.Errorf("opening the folder of the agent's socket: %w", err)
	}
	waiting := false
	err = wait.PollUntilContextCancel(ctx, lockRetryInterval, true, func(context.Context) (bool, error) {
		err := syscall.Flock(int(dir.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
		if !errors.Is(err, syscall.EWOULDBLOCK) {
			return err == nil, err
		}
		if !waiting {
			log.Info("Another agent serves on this node: waiting for it to end", "socket", path)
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

// listen makes the socket in a claimed folder, where a socket that exists is stale. It is
// left behind when the listener closes: an agent that removed it could remove its
// successor's.
func listen(ctx context.Context, path string) (*net.UnixListener, error) {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("removing the socket of the agent before: %w", err)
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

// ownerOnly sets the mode of a socket that is not bound yet. Linux makes the file with that
// mode, so that there is no instant at which others could connect.
func ownerOnly(_, _ string, conn syscall.RawConn) error {
	var chmodErr error
	if err := conn.Control(func(fd uintptr) { chmodErr = syscall.Fchmod(int(fd), 0o600) }); err != nil {
		return err
	}
	return chmodErr
}
