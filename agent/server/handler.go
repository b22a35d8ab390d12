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
	"net"
	"os"
	"time"

	"github.com/containernetworking/cni/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

// requestTimeout is how long a client may take to send its request. It keeps stalled clients from
// blocking others; the plugin sends its request immediately.
const requestTimeout = 2 * time.Second

// errForbidden is the CNI error code returned to a client that is not root. The CNI specification
// reserves codes 100 and above for plugins.
const errForbidden uint = 100

// handleConnection reads one request, runs it and writes the response.
func (s *Server) handleConnection(ctx context.Context, conn *net.UnixConn) {
	defer func() { _ = conn.Close() }()
	start := time.Now()
	request, err := receive(conn)
	if err == nil {
		// Finish an accepted request even if the agent is shutting down.
		ctx, cancel := context.WithDeadline(context.WithoutCancel(ctx), start.Add(socket.Timeout))
		defer cancel()
		err = s.dispatch(ctx, request)
	}

	failure := toCNIError(err)
	log := s.Log.WithValues("command", commandLabel(request)).WithValues(logValues(request.Attachment)...)
	if failure != nil {
		log.Error(failure, "Rejected a request from the CNI plugin", "cause", causeLabel(failure))
	}
	if s.Observe != nil {
		s.Observe(commandLabel(request), time.Since(start), causeLabel(failure))
	}

	_ = conn.SetWriteDeadline(start.Add(socket.Timeout))
	if err := socket.Answer(conn, failure); err != nil {
		log.Error(err, "Failed to send the response to the CNI plugin")
	}
}

// receive checks that the client is authorized, and then reads its request.
func receive(conn *net.UnixConn) (socket.Request, error) {
	uid, err := callerUID(conn)
	if err != nil {
		return socket.Request{}, fmt.Errorf("reading the UID of the socket client: %w", err)
	}
	// Container runtimes run plugins as root. The agent's own UID is also allowed, for tests that do
	// not run as root.
	if uid != 0 && uid != os.Getuid() {
		return socket.Request{}, types.NewError(errForbidden, fmt.Sprintf("user %d may not call the Aether agent; only root is allowed", uid), "")
	}

	_ = conn.SetReadDeadline(time.Now().Add(requestTimeout))
	return socket.Receive(conn)
}

// toCNIError converts err to the CNI error that the plugin returns to the container runtime.
func toCNIError(err error) *types.Error {
	var failure *types.Error
	if err == nil || errors.As(err, &failure) {
		return failure
	}
	return types.NewError(types.ErrInternal, err.Error(), "")
}

func commandLabel(r socket.Request) string {
	switch r.Command {
	case socket.Add, socket.Check, socket.Del, socket.GC, socket.Status:
		return r.Command
	}
	return "unknown"
}

// causes maps CNI error codes to the names used in logs and metric labels. The names follow the CNI
// specification.
var causes = map[uint]string{
	types.ErrUnknownContainer:            "UnknownContainer",
	types.ErrInvalidEnvironmentVariables: "InvalidEnvironmentVariables",
	types.ErrIOFailure:                   "IOFailure",
	types.ErrDecodingFailure:             "DecodingFailure",
	types.ErrInvalidNetworkConfig:        "InvalidNetworkConfig",
	types.ErrInvalidNetNS:                "InvalidNetNS",
	types.ErrTryAgainLater:               "TryAgainLater",
	errForbidden:                         "Forbidden",
}

func causeLabel(failure *types.Error) string {
	if failure == nil {
		return ""
	}
	return cmp.Or(causes[failure.Code], "Internal")
}
