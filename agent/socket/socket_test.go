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

package socket_test

import (
	"context"
	"encoding/json"
	"io"
	"io/fs"
	"net"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/containernetworking/cni/pkg/types"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

var status = socket.Request{Command: socket.Status}

// listen answers each connection with serve, until the test ends.
func listen(t *testing.T, serve func(*net.UnixConn)) string {
	t.Helper()
	path := filepath.Join(workdir.ForSockets(t), "cni.sock")
	listener, err := net.Listen("unix", path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			serve(conn.(*net.UnixConn))
			_ = conn.Close()
		}
	}()
	return path
}

func TestCallSendsRequestAndReturnsResponse(t *testing.T) {
	g := NewWithT(t)
	sent := socket.Request{Command: socket.Add, Attachment: socket.Attachment{
		ContainerID: "abc", IfName: "eth0", Netns: "/run/netns/abc", Network: "pods",
		Pod:    socket.Pod{Namespace: "default", Name: "web", UID: "1"},
		Config: json.RawMessage(`{"name":"pods","prevResult":{"ips":[]}}`),
	}, Valid: []types.GCAttachment{{ContainerID: "abc", IfName: "eth0"}}}
	var refusal *types.Error
	path := listen(t, func(conn *net.UnixConn) {
		request, err := socket.Receive(conn)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(request).To(Equal(sent))
		g.Expect(socket.Answer(conn, refusal)).To(Succeed())
	})
	g.Expect(socket.Call(t.Context(), path, sent)).To(Succeed())

	refusal = types.NewError(types.ErrInvalidNetworkConfig, "no", "never")
	err := socket.Call(t.Context(), path, sent)
	g.Expect(err).To(Equal(refusal))
	g.Expect(err).NotTo(MatchError(socket.ErrNoAnswer))
}

func TestCallDescribesWhyTheAgentIsUnreachable(t *testing.T) {
	stale := filepath.Join(workdir.ForSockets(t), "cni.sock")
	listener, err := net.ListenUnix("unix", &net.UnixAddr{Name: stale})
	if err != nil {
		t.Fatal(err)
	}
	listener.SetUnlinkOnClose(false)
	_ = listener.Close()

	for _, row := range []struct {
		name, path string
		why        OmegaMatcher
	}{
		{"no socket", filepath.Join(workdir.ForSockets(t), "cni.sock"), And(MatchError(fs.ErrNotExist), MatchError(ContainSubstring("no agent has started")))},
		{"a socket file that a killed agent left", stale, And(MatchError(syscall.ECONNREFUSED), MatchError(ContainSubstring("the agent has exited")))},
		{"an agent that hangs", listen(t, func(*net.UnixConn) { <-t.Context().Done() }), And(MatchError(context.DeadlineExceeded), MatchError(ContainSubstring("did not respond in time")))},
		{"the agent exits before reading", listen(t, func(*net.UnixConn) {}), MatchError(ContainSubstring("exited while handling the request"))},
		{"the agent exits before responding", listenAndRespond(t, ""), MatchError(ContainSubstring("exited while handling the request"))},
		{"the agent exits while responding", listenAndRespond(t, `{"error":`), MatchError(ContainSubstring("exited while handling the request"))},
		{"garbage", listenAndRespond(t, "HTTP/1.1 400 Bad Request"), MatchError(ContainSubstring("invalid character 'H'"))},
		{"an oversized response", listenAndRespond(t, strings.Repeat(" ", 1<<20)), MatchError(ContainSubstring("longer than 65536 bytes"))},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			ctx, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
			defer cancel()
			err := socket.Call(ctx, row.path, status)
			g.Expect(err).To(MatchError(socket.ErrNoAnswer))
			g.Expect(err).To(MatchError(ContainSubstring(row.path)))
			g.Expect(err).To(row.why)
		})
	}
}

func listenAndRespond(t *testing.T, text string) string {
	return listen(t, func(conn *net.UnixConn) {
		_, _ = socket.Receive(conn)
		_, _ = io.WriteString(conn, text)
	})
}

func TestCallReturnsRejectionOfPartlySentRequest(t *testing.T) {
	g := NewWithT(t)
	path := listen(t, func(conn *net.UnixConn) { _ = socket.Answer(conn, types.NewError(100, "go away", "")) })
	long := status
	long.Config = json.RawMessage(`"` + strings.Repeat("x", 900<<10) + `"`)
	g.Expect(socket.Call(t.Context(), path, long)).To(MatchError("go away"))
}

func TestCallAndReceiveRejectOversizedRequests(t *testing.T) {
	g := NewWithT(t)
	long := status
	long.Config = json.RawMessage(`"` + strings.Repeat("x", 1<<20) + `"`)
	err := socket.Call(t.Context(), "/never/asked", long)
	g.Expect(err).To(MatchError(ContainSubstring("more than 1048576")))
	g.Expect(err).NotTo(MatchError(socket.ErrNoAnswer))

	data, err := json.Marshal(long)
	g.Expect(err).NotTo(HaveOccurred())
	_, err = socket.Receive(strings.NewReader(string(data)))
	g.Expect(err).To(MatchError(ContainSubstring("longer than 1048576 bytes")))
}
