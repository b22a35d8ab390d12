//go:build extended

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

package conformance_test

import (
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

// isWrite reports whether a request changes an object. The review that returns the user's name does not.
func isWrite(request *http.Request) bool {
	return request.Method != http.MethodGet && !strings.HasSuffix(request.URL.Path, "/selfsubjectreviews")
}

func isCreation(request *http.Request) bool {
	return isWrite(request) && request.Method == http.MethodPost
}

// unreliableServer lets each write succeed only at its third attempt. The first attempt gets the error of an unreachable
// webhook. The second takes effect, but its response is lost.
type unreliableServer struct {
	mu sync.Mutex
	// last identifies the latest write, and attempts counts how often it was sent in a row.
	last     string
	attempts int
}

func (s *unreliableServer) onRequest(request *http.Request) fault.Action {
	if !isWrite(request) {
		return fault.Pass
	}
	body, _ := io.ReadAll(request.Body) // The proxy has the body in memory.
	write := request.Method + request.URL.Path + string(body)

	s.mu.Lock()
	defer s.mu.Unlock()
	if write != s.last {
		s.last = write
		s.attempts = 0
	}
	s.attempts++
	switch {
	case s.attempts == 1:
		return fault.Fail(http.StatusInternalServerError)
	case s.attempts == 3 && strings.Contains(write, `5spot-conformance":null`):
		// Without its deletion hook, the Machine is deleted. The real response depends on how soon the next one is created.
		return fault.Fail(http.StatusNotFound)
	}
	return fault.Pass
}

func (s *unreliableServer) onResponse(request *http.Request, _ int) fault.Action {
	s.mu.Lock()
	defer s.mu.Unlock()
	if isWrite(request) && s.attempts == 2 {
		return fault.Drop
	}
	return fault.Pass
}

var _ = Describe("A run whose writes fail", func() {
	var proxy *fault.Proxy
	BeforeEach(func() {
		var err error
		proxy, err = fault.New(env.Management.Config())
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(proxy.Close)
	})
	startBehindProxy := func(args ...string) *gexec.Session {
		GinkgoHelper()
		return startCommand("empty", append(args, "--kubeconfig", writeKubeconfig("proxy.kubeconfig", proxy.Config()))...)
	}
	// failCreations answers each creation with an error, and returns their number.
	failCreations := func(code int) *atomic.Int32 {
		var count atomic.Int32
		proxy.OnRequest(func(request *http.Request) fault.Action {
			if !isCreation(request) {
				return fault.Pass
			}
			count.Add(1)
			return fault.Fail(code)
		})
		return &count
	}

	It("repeats each write after a server error or a lost response, and passes", func() {
		server := &unreliableServer{}
		endRequestFaults := proxy.OnRequest(server.onRequest)
		endResponseFaults := proxy.OnResponse(server.onResponse)

		session := startBehindProxy()
		// The cleanup alternates between its writes, so it would never reach a second attempt.
		Eventually(session.Out, runTimeout).Should(gbytes.Say("Cleaning up"))
		endRequestFaults()
		endResponseFaults()
		Eventually(session, runTimeout).Should(gexec.Exit(0))

		Expect(session).To(gbytes.Say("PASSED"))
		expectNoObjectOfARun()
	})

	It("does not repeat a rejected write", func() {
		attempts := failCreations(http.StatusForbidden)

		session := startBehindProxy()
		Eventually(session).Should(gexec.Exit(1))

		Expect(session).To(gbytes.Say("FAILED: creating ScheduledMachine"))
		Expect(attempts.Load()).To(BeEquivalentTo(1))
	})

	It("reports the last error if the outage outlasts the timeout", func() {
		failCreations(http.StatusTooManyRequests)

		session := startBehindProxy("--timeout", "1s")
		Eventually(session).Should(gexec.Exit(1))

		Expect(session).To(gbytes.Say("FAILED: creating ScheduledMachine .*repeated a write for 1s, but it still fails: failed by the test's proxy"))
	})

	It("deletes after Ctrl-C an object whose creation seemed to fail", func() {
		proxy.OnResponse(func(request *http.Request, _ int) fault.Action {
			if isCreation(request) {
				return fault.Fail(http.StatusGatewayTimeout)
			}
			return fault.Pass
		})

		session := startBehindProxy()
		Eventually(session).Should(gbytes.Say("Repeating a failed write"))
		signalGroup(session, syscall.SIGINT)
		Eventually(session).Should(gexec.Exit(1))

		Expect(session.Err).To(gbytes.Say("interrupted in step 1"))
		Expect(session).To(gbytes.Say(`(?s)Deleting ScheduledMachine .*All objects of this run are deleted`))
		expectNoObjectOfARun()
	})
})
