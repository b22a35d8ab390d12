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

// Package server handles requests from the chained CNI plugin on the agent's Unix socket. It records
// each attachment (a Pod interface that it has set up) on disk, so that CNI CHECK and GC remain
// correct after the agent restarts.
package server

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	"k8s.io/utils/clock"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

// maxConcurrentCalls limits the requests that are handled at once, because each can use up to 1 MiB of
// memory. Further connections wait. A kubelet starts far fewer Pods at a time.
const maxConcurrentCalls = 64

// Server serves the CNI plugin's requests.
type Server struct {
	// Socket is the path of the Unix socket. Its directory is created if it is missing.
	Socket string
	// Dir is the directory in which the server records each Pod interface that it has set up. It is
	// created if it is missing. In production it is /run/aether/attachments, so that a reboot clears the
	// records along with the sandboxes.
	Dir string
	// Network configures each Pod's networking. It defaults to Verify.
	Network Network
	// Log receives a line for each attachment, detachment and rejected request.
	Log logr.Logger
	// Observe, if set, is called for each request before the response is sent. It receives the command
	// ("unknown" if unsupported), the duration, and the cause of failure (empty on success). Both
	// strings have few possible values, so they are safe to use as metric labels.
	Observe func(command string, took time.Duration, cause string)

	clock  clock.WithTicker // Defaults to the real clock.
	store  *store
	locked atomic.Bool
}

// Run serves requests until ctx is done, and then finishes the requests in progress. If another agent
// is serving the same socket, as during an update with maxSurge, Run first waits for it to exit.
func (s *Server) Run(ctx context.Context) error {
	s.Network = cmp.Or[Network](s.Network, Verify{})
	s.clock = cmp.Or[clock.WithTicker](s.clock, clock.RealClock{})

	release, err := lockSocketDir(ctx, s.Socket, s.Log)
	if err != nil {
		if ctx.Err() != nil {
			return nil
		}
		return err
	}
	defer release()
	s.locked.Store(true)
	defer s.locked.Store(false)
	if s.store, err = openStore(s.Dir, s.Log); err != nil {
		return err
	}

	listener, err := listen(ctx, s.Socket)
	if err != nil {
		return err
	}

	s.Log.Info("Serving CNI requests", "socket", s.Socket)

	serving, stop := context.WithCancel(ctx)
	context.AfterFunc(serving, func() { _ = listener.Close() })
	var sweeper sync.WaitGroup
	sweeper.Go(func() { s.sweep(serving) })
	err = s.accept(serving, listener)
	stop()
	sweeper.Wait()
	if ctx.Err() != nil {
		return nil
	}
	return fmt.Errorf("accepting connections on %s: %w", s.Socket, err)
}

// accept handles connections until the listener is closed, and then waits for requests in progress.
func (s *Server) accept(ctx context.Context, listener *net.UnixListener) error {
	var calls errgroup.Group
	calls.SetLimit(maxConcurrentCalls)
	for {
		conn, err := listener.AcceptUnix()
		if err != nil {
			_ = calls.Wait()
			return err
		}
		calls.Go(func() error {
			s.handleConnection(ctx, conn)
			return nil
		})
	}
}

// Attached reports whether any Pod is recorded on disk as set up through aether-cni, by this agent or
// a previous one.
func (s *Server) Attached() bool { return len((&store{dir: s.Dir}).files("*.json")) > 0 }

// Serving reports whether this Server holds the lock of the socket.
func (s *Server) Serving() bool { return s.locked.Load() }

// Ready sends a STATUS request through the socket. A response from any agent on the node counts, so
// that a new agent can become Ready while the old one still holds the socket.
func (s *Server) Ready(ctx context.Context) error {
	return socket.Call(ctx, s.Socket, socket.Request{Command: socket.Status})
}
