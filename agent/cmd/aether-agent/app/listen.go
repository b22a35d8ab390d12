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
	"cmp"
	"context"
	"net"
	"syscall"

	"golang.org/x/sys/unix"
)

// reusePort sets SO_REUSEPORT, so that two agents can listen on the same host port. A rollout with
// maxSurge needs that. Either of them may receive a request.
var reusePort = net.ListenConfig{Control: func(_, _ string, conn syscall.RawConn) error {
	var optErr error
	err := conn.Control(func(fd uintptr) {
		optErr = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_REUSEPORT, 1)
	})
	return cmp.Or(err, optErr)
}}

// metricsAddress returns a.MetricsAddress, or "0" to disable metrics if that address is unavailable. A
// port conflict must not stop the agent, because Pods do not depend on metrics.
func (a *Agent) metricsAddress(ctx context.Context) string {
	const none = "0"
	if a.MetricsAddress == none {
		return none
	}

	listener, err := reusePort.Listen(ctx, "tcp", a.MetricsAddress)
	if err != nil {
		a.Log.Error(err, "Metrics are disabled because the metrics port is unavailable; if another process on the node uses that port, set metricsPort")
		return none
	}

	_ = listener.Close()
	return a.MetricsAddress
}
