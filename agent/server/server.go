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

// Package server answers the chained CNI plugin on the agent's Unix socket, and keeps
// record of the Pods that are attached, so that CHECK and GC tell the truth after a
// restart.
package server

import (
	"context"
	"fmt"
	"net"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	"k8s.io/utils/clock"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

// maxCalls are answered at once; more wait to be accepted. A kubelet starts far fewer Pods
// at a time, and each call may hold a request of a megabyte.
const maxConcurrentCalls = 64

// Server is the agent's end of the socket.
type Server struct {
	// Socket is the path of the Unix socket. Its folder is made if missing.
	Socket string
	// Dir is the folder of the record, /run/aether/attachments in production: sandboxes
	// and what is known of them end with the same reboot. It is made if missing.
	Dir string
	// Network does the work; nil means Verify.
	Network Network
	// Log takes one line for each decision.
	Log logr.Logger
	// Observe is told of each call before it is answered: the command ("unknown" where it is
	// none of the protocol's), how long it took, and what kind of failure it ended with, ""
	// for none. Both texts come from small sets, fit for a metric's labels. It may be nil.
	Observe func(command string, took time.Duration, cause string)

	clock clock.WithTicker // nil: the real one
	store *store
}

// Run serves until ctx ends and the calls it has accepted are answered. While another agent
// serves on the same socket, as in a rolling update, it waits for that one to end.
func (s *Server) Run(ctx context.Context) error {
	if s.Network == nil {
		s.Network = Verify{}
	}
	if s.clock == nil {
		s.clock = clock.RealClock{}
	}
	release, err := lockSocketDir(ctx, s.Socket, s.Log)
	if err != nil {
		if ctx.Err() != nil {
			return nil
		}
		return err
	}
	defer release()
	if s.store, err = openStore(s.Dir, s.Log); err != nil {
		return err
	}
	listener, err := listen(ctx, s.Socket)
	if err != nil {
		return err
	}
	s.Log.Info("Answering the CNI plugin", "socket", s.Socket)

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
	return fmt.Errorf("accepting calls on %s: %w", s.Socket, err)
}

// accept takes calls until the listener is closed, and returns when all are answered.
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

// Attached says whether there is a Pod on record, whichever agent attached it.
func (s *Server) Attached() bool { return len((&store{dir: s.Dir}).files("*.json")) > 0 }

// Ready asks for STATUS through the socket, the plugin's way. Whichever agent serves on
// this node may answer: a new one is ready to take over while the old one still runs.
func (s *Server) Ready(ctx context.Context) error {
	return socket.Call(ctx, s.Socket, socket.Request{Command: socket.Status})
}
