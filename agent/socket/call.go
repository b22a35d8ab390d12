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

// ErrNoAnswer is wrapped by the error of a Call that no agent answered.
var ErrNoAnswer = errors.New("the Aether agent on this node does not answer")

// In a rolling update one agent takes over from another in some 50 ms. A runtime that was
// told of an error would try the Pod again seconds later, so a call that nobody has heard
// is made again every retry for as long as takeover.
const (
	handoverTimeout = 500 * time.Millisecond
	retryInterval   = 5 * time.Millisecond
)

// Call asks the agent that listens on the socket at path, and waits for its answer until
// ctx ends, at most Timeout. An error that the agent answered is a *types.Error with a
// code of the CNI specification; where no agent answered, it wraps ErrNoAnswer and says
// why.
func Call(ctx context.Context, path string, request Request) error {
	data, err := json.Marshal(request)
	if err != nil {
		return fmt.Errorf("writing the request to the Aether agent: %w", err)
	}
	if len(data) > maxRequestBytes {
		return fmt.Errorf("the request to the Aether agent has %d bytes, more than %d", len(data), maxRequestBytes)
	}
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	reply, err := exchange(ctx, path, data)
	for start := time.Now(); isUndelivered(err) && time.Since(start) < handoverTimeout; {
		time.Sleep(retryInterval)
		next, nextErr := exchange(ctx, path, data)
		if isTimeout(nextErr) || nextErr != nil && ctx.Err() != nil {
			break // What kept the agent from answering was said before.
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

	// An agent that refuses a request may answer and hang up before it has read all of it:
	// its answer says more than the error of writing.
	_, writeErr := conn.Write(request)
	var reply response
	if err := readMessage(conn, maxResponseBytes, &reply); err != nil {
		return response{}, errors.Join(writeErr, err)
	}
	return reply, nil
}

// unheard tells whether no agent has read the request, so that it can be made again: there
// was no socket, nobody listened, or the one who did hung up with the request unread, of
// which Linux tells by ECONNRESET.
func isUndelivered(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, syscall.ECONNRESET)
}

// late tells whether the time for a call was over. A connection may say so before ctx does.
func isTimeout(err error) bool {
	return errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, context.DeadlineExceeded)
}

// explain says in words what the errors mean that come of an agent's life and death.
func describeError(err error) error {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("none has started since the node booted (%w)", fs.ErrNotExist)
	case errors.Is(err, syscall.ECONNREFUSED):
		return fmt.Errorf("it has ended (%w)", syscall.ECONNREFUSED)
	case isTimeout(err):
		return fmt.Errorf("it runs and does nothing (%w)", context.DeadlineExceeded)
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, syscall.ECONNRESET):
		return errors.New("it ended while it was asked")
	}
	return err
}
