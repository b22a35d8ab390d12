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
	"net"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestListenCreatesSocketWithMode0600(t *testing.T) {
	g := NewWithT(t)
	path := filepath.Join(workdir.ForSockets(t), "cni.sock")
	listener, err := listen(t.Context(), path)
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { _ = listener.Close() }()
	info, err := os.Stat(path)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(info.Mode()).To(Equal(os.ModeSocket | 0o600))
}

// No request may fail during the handover, because Pods keep starting during a rolling update.
func TestServerWaitsForThePreviousAgent(t *testing.T) {
	g, dir := NewWithT(t), filepath.Join(workdir.ForSockets(t), "run", "aether") // The first agent creates these directories.
	serves, pod := startServer(t, dir), attachment(t, "a")
	g.Expect(serves.call(socket.Add, pod)).To(Succeed())
	waiting := func() *agent {
		next := newAgent(t, dir).run()
		g.Eventually(next.log.String, timeouts.Unit).Should(ContainSubstring("Another agent is serving"))
		g.Expect(next.Ready(t.Context())).To(Succeed(), "a waiting agent is ready while the first one serves")
		g.Expect(next.log.String()).NotTo(ContainSubstring("Serving CNI requests"))
		return next
	}
	g.Expect(waiting().stop()).To(Succeed(), "a waiting agent can be stopped")

	for range 5 {
		next := waiting()
		g.Expect(serves.stop()).To(Succeed())
		// Usually, no agent is listening at this moment.
		g.Expect(next.call(socket.Add, attachment(t, "b"))).To(Succeed())
		g.Expect(next.call(socket.Check, pod)).To(Succeed())
		g.Expect(next.Ready(t.Context())).To(Succeed())
		g.Expect(next.log.String()).To(And(ContainSubstring("Serving CNI requests"), Not(ContainSubstring("corrupt"))))
		serves = next
	}
}

func TestServerRecoversFromBeingKilledDuringARequest(t *testing.T) {
	g, dir := NewWithT(t), workdir.ForSockets(t)
	killed := newAgent(t, dir)
	child, err := process.Start(t.Context(), process.Spec{
		Name: "agent", Path: "/proc/self/exe", Env: inRole("agent that hangs in each ADD", killed.Socket), LogDir: t.TempDir(),
	})
	g.Expect(err).NotTo(HaveOccurred())
	g.Eventually(func() error { return killed.Ready(t.Context()) }, timeouts.Unit, "20ms").Should(Succeed(), child.LogTail)

	pod := attachment(t, "a")
	answer := make(chan error, 1)
	go func() { answer <- killed.call(socket.Add, pod) }()
	g.Eventually(child.LogTail, timeouts.Unit, "5ms").Should(ContainSubstring("attaching"))
	g.Expect(child.Kill()).To(Succeed())
	g.Eventually(answer, timeouts.Unit).Should(Receive(MatchError(socket.ErrNoAnswer)))

	// The next agent finds a stale socket file, and no record of the unfinished ADD.
	g.Expect(killed.Socket).To(BeAnExistingFile())
	g.Expect(killed.Ready(t.Context())).To(MatchError(ContainSubstring("the agent has exited")))
	next := startServer(t, dir)
	g.Expect(next.call(socket.Check, pod)).To(MatchError(ContainSubstring("has not attached")))
	g.Expect(next.call(socket.Add, pod)).To(Succeed())
}

func TestServerFinishesRequestsDuringShutdown(t *testing.T) {
	g := NewWithT(t)
	slow := &slow{begun: make(chan struct{}), proceed: make(chan struct{})}
	a := startServer(t, workdir.ForSockets(t), func(s *Server) { s.Network = slow })
	answer, stopped := make(chan error, 1), make(chan error, 1)
	go func() { answer <- a.call(socket.Add, attachment(t, "a")) }()
	<-slow.begun
	go func() { stopped <- a.stop() }()
	g.Eventually(func() error { return a.Ready(t.Context()) }, timeouts.Unit, "5ms").Should(MatchError(socket.ErrNoAnswer))
	g.Expect(stopped).NotTo(Receive())
	close(slow.proceed)
	g.Eventually(answer, timeouts.Unit).Should(Receive(BeNil()))
	g.Eventually(stopped, timeouts.Unit).Should(Receive(BeNil()))
}

// dial connects as the plugin does.
func dial(t *testing.T, path string) net.Conn {
	t.Helper()
	conn, err := net.Dial("unix", path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return conn
}

func TestServingIsTrueOnlyForTheHolderOfTheLock(t *testing.T) {
	g, dir := NewWithT(t), workdir.ForSockets(t)
	first := startServer(t, dir)
	second := newAgent(t, dir).run()
	g.Eventually(second.log.String, timeouts.Unit).Should(ContainSubstring("waiting for it to exit"))
	g.Expect(second.Serving()).To(BeFalse())

	g.Expect(first.stop()).To(Succeed())
	g.Expect(first.Serving()).To(BeFalse())
	g.Eventually(second.Serving, timeouts.Unit).Should(BeTrue())
}
