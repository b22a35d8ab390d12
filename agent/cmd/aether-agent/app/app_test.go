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
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	"k8s.io/client-go/rest"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/server"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// A port conflict is fatal for the probes, but only disables the metrics.
func TestAgentFailsOnlyIfProbePortIsInUse(t *testing.T) {
	g := NewWithT(t)
	other, err := net.Listen("tcp", "127.0.0.1:0")
	g.Expect(err).NotTo(HaveOccurred())
	taken := other.Addr().String()
	var lines []string
	a := &Agent{
		Config: &rest.Config{Host: taken}, Node: "a", Pod: "a", Socket: filepath.Join(workdir.ForSockets(t), "cni.sock"),
		HealthAddress: taken, MetricsAddress: taken, Log: funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{}),
	}
	g.Expect(a.Run(t.Context())).To(MatchError(ContainSubstring("address already in use; if another process on the node uses that port, set healthPort")))
	g.Expect(lines).To(ConsistOf(ContainSubstring("set metricsPort")))
	g.Expect(a.metricsAddress(t.Context())).To(Equal("0"))
	g.Expect(other.Close()).To(Succeed())
	g.Expect(a.metricsAddress(t.Context())).To(Equal(taken))
}

const unchained = `{"cniVersion":"1.0.0","name":"n","plugins":[{"type":"bridge"}]}`

// node has the CNI directories of a node after the plugin's binary and its entry were deleted. The API server of its
// agent is unavailable.
type node struct {
	*WithT
	Agent
	t *testing.T
}

func newNode(t *testing.T) *node {
	apiServer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) }))
	t.Cleanup(apiServer.Close)
	dir := workdir.ForSockets(t)
	n := &node{NewWithT(t), Agent{
		Config: &rest.Config{Host: apiServer.URL}, Node: "a", Pod: "a", Reassert: true,
		Socket: filepath.Join(dir, "cni.sock"), Record: filepath.Join(dir, "attachments"),
		Conflists: filepath.Join(dir, "net.d"), Plugins: filepath.Join(dir, "bin"), Program: filepath.Join(dir, "program"),
		HealthAddress: "127.0.0.1:0", MetricsAddress: "0", Log: logr.Discard(),
	}, t}
	n.Expect(os.CopyFS(dir, fstest.MapFS{
		"program":                  {},
		"bin/bridge":               {},
		"net.d/10-n.conflist":      {Data: []byte(unchained)},
		"net.d/" + agent.EntryFile: {Data: []byte(`{"type":"aether-cni"}`)},
	})).To(Succeed())
	return n
}

// start runs the agent until the test ends, and waits until it serves CNI requests.
func (n *node) start() {
	var running errgroup.Group
	running.Go(func() error { return n.Run(n.t.Context()) })
	n.t.Cleanup(func() { n.Expect(running.Wait()).To(Succeed()) })
	n.Eventually(socket.Call, timeouts.Unit).WithArguments(n.t.Context(), n.Socket, socket.Request{Command: socket.Status}).Should(Succeed())
}

func (n *node) binary() string { return filepath.Join(n.Plugins, agent.PluginType) }

func (n *node) conflist() (string, error) {
	data, err := os.ReadFile(filepath.Join(n.Conflists, "10-n.conflist"))
	return string(data), err
}

func TestAgentStartsWhileThePreviousAgentHoldsTheProbePort(t *testing.T) {
	n := newNode(t)
	previous, err := reusePort.Listen(t.Context(), "tcp", n.HealthAddress)
	n.Expect(err).NotTo(HaveOccurred())
	defer func() { _ = previous.Close() }()
	n.HealthAddress = previous.Addr().String()
	n.start()
}

func TestAgentRestoresTheBinaryAndItsEntry(t *testing.T) {
	n := newNode(t)
	n.start()
	n.Eventually(n.binary, timeouts.Unit).Should(BeARegularFile())
	n.Eventually(n.conflist, timeouts.Unit).Should(ContainSubstring(agent.PluginType))
}

// The uninstall runs such an agent. A plugin that it restored would outlive the DaemonSet, and reject all Pods.
func TestAgentRestoresNothingWithoutReassert(t *testing.T) {
	n := newNode(t)
	n.Reassert = false
	n.start()
	n.Consistently(n.conflist, "500ms").Should(Equal(unchained))
	n.Expect(n.binary()).NotTo(BeAnExistingFile())
}

// No Pod can start if the configuration names a binary that the runtime cannot find.
func TestAgentAddsNoEntryIfTheRuntimeUsesAnotherBinaryDirectory(t *testing.T) {
	n := newNode(t)
	n.Expect(os.Remove(filepath.Join(n.Plugins, "bridge"))).To(Succeed())
	n.start()
	n.Consistently(n.conflist, "500ms").Should(Equal(unchained))
}

type brokenMesh struct{ server.Verify }

func (brokenMesh) NodeReady(context.Context) error { return errors.New("no identity") }

func TestAgentAsksOnlyAMeshThatHasTheMethodAndIsNotBeingUninstalled(t *testing.T) {
	g := NewWithT(t)
	t.Setenv(agent.UninstallVariable, "")
	g.Expect((&Agent{}).meshCheck()).To(BeNil())
	g.Expect((&Agent{Network: server.Verify{}}).meshCheck()).To(BeNil())
	broken := &Agent{Network: brokenMesh{}}
	g.Expect(broken.meshCheck()(t.Context())).To(MatchError("no identity"))

	t.Setenv(agent.UninstallVariable, "true")
	g.Expect(broken.meshCheck()).To(BeNil(), "a broken mesh would keep the uninstall from removing the taint")
}

func TestHostDir(t *testing.T) {
	g := NewWithT(t)
	g.Expect(hostDir("/proc", "/node/proc")).To(Equal(conflist.Folder{Name: "/node/proc", Root: "/"}))
	g.Expect(hostDir(t.TempDir(), "/none")).To(Equal(conflist.Folder{Name: "/none"}))
}
