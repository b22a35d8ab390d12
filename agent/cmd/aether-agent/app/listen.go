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

package app

import (
	"context"
	"net"
	"syscall"

	"golang.org/x/sys/unix"
)

// listening lets two agents have a port of the node at once: in a rolling update the new
// one is there before the old one ends, and either may answer.
var reusePort = net.ListenConfig{Control: func(_, _ string, conn syscall.RawConn) error {
	var optErr error
	if err := conn.Control(func(fd uintptr) {
		optErr = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_REUSEPORT, 1)
	}); err != nil {
		return err
	}
	return optErr
}}

// metricsAddress is where metrics can be served: without them Pods start as well, so a port that
// another program has is no reason to end.
func (a *Agent) metricsAddress(ctx context.Context) string {
	const none = "0"
	if a.MetricsAddress == none {
		return none
	}
	listener, err := reusePort.Listen(ctx, "tcp", a.MetricsAddress)
	if err != nil {
		a.Log.Error(err, "Serving no metrics; if another program of the node has that port, set metricsPort")
		return none
	}
	_ = listener.Close()
	return a.MetricsAddress
}
