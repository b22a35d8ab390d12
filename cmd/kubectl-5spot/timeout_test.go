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

package main

import (
	"net"
	"os"
	"os/exec"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// startUnresponsiveServer starts a server that never responds. It sends each accepted connection to the channel.
func startUnresponsiveServer(t *testing.T) (server string, accepted <-chan net.Conn) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	connections := make(chan net.Conn, 100) // The connections stay open, so requests hang.
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			connections <- connection
		}
	}()
	return "http://" + listener.Addr().String(), connections
}

func TestCommandsTimeOutOnUnresponsiveCluster(t *testing.T) {
	NewWithT(t).Expect(newCommand().PersistentFlags().Lookup("request-timeout").DefValue).To(Equal("15s"))
	file := plugintest.BatchWorkerFile(t)
	for command, firstRequests := range map[string]int{
		"explain x": 5, "nodes": 11, "status": 12, "status sm/x": 5, "preview x": 5, "preview sharedschedule/x": 11, "resume x": 11, "preview -f " + file: 11,
	} {
		t.Run(command, func(t *testing.T) {
			g := NewWithT(t)
			server, accepted := startUnresponsiveServer(t)
			plugintest.LogIn(t, server)
			says := And(ContainSubstring("the request to the management cluster timed out"), ContainSubstring(server),
				ContainSubstring("select another cluster with --context or --kubeconfig"), ContainSubstring("--request-timeout"))

			out, err := plugin.Execute(t, append(plugintest.Arguments(command), "--request-timeout=200ms")...)
			g.Eventually(accepted, timeouts.Unit).Should(HaveLen(firstRequests), "no request follows those that start together")
			if strings.Contains(command, "-f") {
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(out).To(And(ContainSubstring("█ on"), ContainSubstring("\nNot checked\n  current cluster state: "), says))
				return
			}
			g.Expect(err).To(MatchError(says))
		})
	}
}

func TestCtrlCEndsACommandAtOnce(t *testing.T) {
	if command := os.Getenv("COMMAND"); command != "" {
		os.Args = plugintest.Arguments(command)
		main()
		return
	}
	for _, command := range []string{"explain x", "nodes", "preview x", "preview -f " + plugintest.BatchWorkerFile(t)} {
		t.Run(command, func(t *testing.T) {
			g := NewWithT(t)
			server, accepted := startUnresponsiveServer(t)
			plugintest.LogIn(t, server)
			again := exec.Command(os.Args[0], "-test.run=^TestCtrlCEndsACommandAtOnce$")
			again.Env = append(os.Environ(), "COMMAND=kubectl-5spot "+command+" --request-timeout=1h")
			g.Expect(again.Start()).To(Succeed())
			defer func() { _ = again.Process.Kill() }()
			ended := make(chan error, 1)
			go func() { ended <- again.Wait() }()
			g.Eventually(accepted, timeouts.Unit).Should(Receive())
			g.Expect(again.Process.Signal(os.Interrupt)).To(Succeed())
			g.Eventually(ended, timeouts.Unit).Should(Receive(HaveOccurred()))
		})
	}
}

func TestCommandsSkipTheRemainingObjectsAfterAnUnansweredRead(t *testing.T) {
	plugintest.LogIn(t, plugintest.ServeBatchWorker(t, "/scheduledmachines"))
	_, err := plugin.Execute(t, "resume", "x", "y", "z", "--request-timeout=1s")
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("skipped the remaining 2 of 3 objects")))
}
