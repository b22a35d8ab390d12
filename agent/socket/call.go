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

package socket

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"syscall"
	"time"
)

// ErrNoAnswer is wrapped by the error that Call returns when no agent responds.
var ErrNoAnswer = errors.New("the Aether agent on this node does not answer")

// During an update with maxSurge, no agent listens on the socket for about 50 ms while the new agent takes
// over. Failing the request would delay the Pod by seconds, so an undelivered request is retried every
// retryInterval for up to handoverTimeout.
const (
	handoverTimeout = 500 * time.Millisecond
	retryInterval   = 5 * time.Millisecond
)

// Call sends a request to the agent's socket at path and waits for the response until ctx is done or
// Timeout expires. If the agent rejects the request, the error is a *types.Error with a CNI error
// code. If no agent responds, the error wraps ErrNoAnswer and the cause.
func Call(ctx context.Context, path string, request Request) error {
	data, err := json.Marshal(request)
	if err != nil {
		return fmt.Errorf("encoding the request to the Aether agent: %w", err)
	}
	if len(data) > maxRequestBytes {
		return fmt.Errorf("the request to the Aether agent is %d bytes long; it must not be more than %d bytes", len(data), maxRequestBytes)
	}

	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	reply, err := exchange(ctx, path, data)
	for start := time.Now(); isUndelivered(err) && time.Since(start) < handoverTimeout; {
		time.Sleep(retryInterval)
		next, nextErr := exchange(ctx, path, data)
		if isTimeout(nextErr) || (nextErr != nil && ctx.Err() != nil) {
			break // Report the previous error, which is more specific than a timeout.
		}
		reply, err = next, nextErr
	}

	if err != nil {
		return fmt.Errorf("%w on %s: %w", ErrNoAnswer, path, describeError(err))
	}
	if reply.Error != nil {
		return reply.Error
	}
	return nil
}

func exchange(ctx context.Context, path string, request []byte) (response, error) {
	conn, err := (&net.Dialer{}).DialContext(ctx, "unix", path)
	if err != nil {
		return response{}, err
	}
	defer func() { _ = conn.Close() }()
	stop := context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Unix(1, 0)) })
	defer stop()

	// The agent may reject a request and close the connection before reading all of it. Read the
	// response even if the write fails, because the response explains the rejection.
	_, writeErr := conn.Write(request)
	var reply response
	if err := readMessage(conn, maxResponseBytes, &reply); err != nil {
		return response{}, errors.Join(writeErr, err)
	}
	return reply, nil
}

// isUndelivered reports whether err shows that no agent read the request, so that a retry is safe.
// This is the case if the socket is missing, has no listener, or was closed with the request unread
// (ECONNRESET on Linux).
func isUndelivered(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, syscall.ECONNRESET)
}

// isTimeout reports whether err is a timeout. The connection's deadline can expire before the context
// reports an error.
func isTimeout(err error) bool {
	return errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, context.DeadlineExceeded)
}

// describeError translates a socket error into a description of the agent's state.
func describeError(err error) error {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("no agent has started since the node booted (%w)", fs.ErrNotExist)
	case errors.Is(err, syscall.ECONNREFUSED):
		return fmt.Errorf("the agent has exited (%w)", syscall.ECONNREFUSED)
	case isTimeout(err):
		return fmt.Errorf("the agent is running but did not respond in time (%w)", context.DeadlineExceeded)
	case errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, syscall.ECONNRESET):
		return errors.New("the agent exited while handling the request")
	}
	return err
}
