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
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// slow signals on begun when an ADD starts, and then waits for proceed.
type slow struct {
	Verify
	begun, proceed chan struct{}
}

func (s *slow) Attach(ctx context.Context, _ socket.Attachment) error {
	close(s.begun)
	<-s.proceed
	return ctx.Err()
}

func TestServerRejectsMalformedRequests(t *testing.T) {
	for name, row := range map[string]struct{ sent, answered string }{
		"invalid JSON":              {"GET / HTTP/1.1\r\n\r\n", `"code":6`},
		"wrong JSON type":           {"\"ADD\"\n", `"code":6`},
		"no command":                {`{}`, `does not support the command \"\"`},
		"an unknown command":        {`{"command":"ATTACH"}`, `does not support the command \"ATTACH\"`},
		"ADD without an attachment": {`{"command":"ADD"}`, `"code":6`},
		"an oversized request":      {strings.Repeat(" ", 1<<20+1), `longer than 1048576 bytes`},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			seen := &observed{}
			a := startServer(t, workdir.ForSockets(t), func(s *Server) { s.Observe = seen.observe })
			conn := dial(t, a.Socket)
			_, _ = io.WriteString(conn, row.sent)
			answer := make([]byte, 4096)
			n, err := conn.Read(answer)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(string(answer[:n])).To(ContainSubstring(row.answered))
			g.Expect(a.Ready(t.Context())).To(Succeed())
			g.Eventually(seen.all, timeouts.Unit).Should(ContainElement(Or(HavePrefix("unknown "), HavePrefix("ADD "))))
		})
	}
}

func TestServerIsNotBlockedByStalledClients(t *testing.T) {
	g := NewWithT(t)
	a := startServer(t, workdir.ForSockets(t))
	pod := attachment(t, "a")
	// Open more connections than the server handles at once. Half never send a request, and half never read the response.
	for range maxConcurrentCalls + 10 {
		dial(t, a.Socket)
		_, _ = io.WriteString(dial(t, a.Socket), `{"command":"STATUS"}`)
	}
	g.Expect(a.call(socket.Add, pod)).To(Succeed(), "the call must be served before the plugin gives up")
}

func TestServerHandlesConcurrentAdds(t *testing.T) {
	g := NewWithT(t)
	seen := &observed{}
	a := startServer(t, workdir.ForSockets(t), func(s *Server) { s.Observe = seen.observe })
	const pods = 100
	errs := make([]error, pods)
	var group sync.WaitGroup
	for i := range pods {
		pod := attachment(t, fmt.Sprintf("pod-%d", i))
		group.Go(func() { errs[i] = a.call(socket.Add, pod) })
	}
	group.Wait()
	g.Expect(errs).To(HaveEach(BeNil()))
	g.Expect(a.store.all()).To(HaveLen(pods))
	g.Eventually(seen.all, timeouts.Unit).Should(And(HaveLen(pods), HaveEach("ADD")))
}

func TestServerAcceptsOnlyRootClients(t *testing.T) {
	g, dir := NewWithT(t), workdir.ForSockets(t)
	g.Expect(os.Chmod(dir, 0o755)).To(Succeed())
	a := startServer(t, dir)
	// The caller starts in the socket's directory, and then changes its user. That user may be unable to enter TMPDIR or to
	// run the test binary.
	callAs := func(uid int) string {
		cmd := exec.Command("/proc/self/exe")
		cmd.Dir = dir
		cmd.Env = append(inRole("caller", filepath.Base(a.Socket)), fmt.Sprint("AETHER_TEST_USER=", uid))
		output, err := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() == cannotChangeUser {
			t.Skipf("this process may not become user %d: %s", uid, output)
		}
		g.Expect(err).NotTo(HaveOccurred(), string(output))
		return string(output)
	}
	g.Expect(callAs(0)).To(Equal("<nil>\n"))
	g.Expect(callAs(65534)).To(ContainSubstring("permission denied"))
	// The agent checks the caller's user even if the socket is world-writable.
	g.Expect(os.Chmod(a.Socket, 0o666)).To(Succeed())
	g.Expect(callAs(65534)).To(ContainSubstring("user 65534 may not call"))
}
