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

package cri

import (
	"context"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"google.golang.org/grpc"
	runtimeapi "k8s.io/cri-api/pkg/apis/runtime/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/internal/criconfig"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// fake is a container runtime that answers CRI requests with fixed data.
type fake struct {
	runtimeapi.UnimplementedRuntimeServiceServer
	pod, cniconfig string
	sandboxes      []*runtimeapi.PodSandbox
}

func (f fake) ListPodSandbox(_ context.Context, r *runtimeapi.ListPodSandboxRequest) (*runtimeapi.ListPodSandboxResponse, error) {
	response := &runtimeapi.ListPodSandboxResponse{}
	if r.GetFilter().GetLabelSelector()["io.kubernetes.pod.name"] == f.pod {
		response.Items = []*runtimeapi.PodSandbox{{Id: "1"}}
	}
	for _, sandbox := range f.sandboxes {
		if wanted := r.GetFilter().GetState(); wanted == nil || wanted.GetState() == sandbox.GetState() {
			response.Items = append(response.Items, sandbox)
		}
	}
	return response, nil
}

// PodSandboxStatus reports that only the sandbox "host" is on the host network.
func (f fake) PodSandboxStatus(_ context.Context, r *runtimeapi.PodSandboxStatusRequest) (*runtimeapi.PodSandboxStatusResponse, error) {
	options := &runtimeapi.NamespaceOption{}
	if r.GetPodSandboxId() == "host" {
		options.Network = runtimeapi.NamespaceMode_NODE
	}
	linux := &runtimeapi.LinuxPodSandboxStatus{Namespaces: &runtimeapi.Namespace{Options: options}}
	return &runtimeapi.PodSandboxStatusResponse{Status: &runtimeapi.PodSandboxStatus{Linux: linux}}, nil
}

func (f fake) Status(_ context.Context, r *runtimeapi.StatusRequest) (*runtimeapi.StatusResponse, error) {
	response := &runtimeapi.StatusResponse{Status: &runtimeapi.RuntimeStatus{}}
	if r.GetVerbose() {
		response.Info = map[string]string{"config": "{}", "cniconfig": f.cniconfig, "lastCNILoadStatus": "OK"}
	}
	return response, nil
}

func (fake) Version(context.Context, *runtimeapi.VersionRequest) (*runtimeapi.VersionResponse, error) {
	return &runtimeapi.VersionResponse{RuntimeVersion: "1.6.20"}, nil
}

// serve starts the fake runtime on a socket in runDir.
func (f fake) serve(t *testing.T, runDir, socket string) {
	t.Helper()
	server := grpc.NewServer()
	runtimeapi.RegisterRuntimeServiceServer(server, f)
	listener := listen(t, runDir, socket)
	if socket != criconfig.CRIOSocket {
		go func() { _ = server.Serve(listener) }()
		t.Cleanup(server.Stop)
		return
	}
	web := &http.Server{ReadHeaderTimeout: time.Second, Protocols: &http.Protocols{}}
	web.Protocols.SetHTTP1(true)
	web.Protocols.SetUnencryptedHTTP2(true)
	web.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.ProtoMajor == 2:
			server.ServeHTTP(w, r)
		case r.URL.Path == "/config":
			_, _ = w.Write([]byte(crioDefault))
		default:
			http.NotFound(w, r)
		}
	})
	go func() { _ = web.Serve(listener) }()
	t.Cleanup(func() { _ = web.Close() })
}

func listen(t *testing.T, runDir, socket string) net.Listener {
	t.Helper()
	g := NewWithT(t)
	path := filepath.Join(runDir, socket)
	g.Expect(os.MkdirAll(filepath.Dir(path), 0o755)).To(Succeed())
	listener, err := net.Listen("unix", path)
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = listener.Close() })
	return listener
}

func TestAskQueriesTheRuntimeThatRunsTheAgent(t *testing.T) {
	reported := Config{ConfDir: "/etc/cni/net.d", PluginDirs: []string{"/opt/cni/bin"}, Loaded: []string{"bridge", "aether-cni"}}
	for _, row := range []struct {
		name  string
		run   map[string]fake
		want  Config
		fails string
	}{
		{"containerd", map[string]fake{"containerd/containerd.sock": {pod: "ours", cniconfig: containerd1}}, reported, ""},
		{"k3s and Docker", map[string]fake{
			"containerd/containerd.sock": {pod: "other", cniconfig: containerd2}, "k3s/containerd/containerd.sock": {pod: "ours", cniconfig: containerd1},
		}, reported, ""},
		{"CRI-O", map[string]fake{criconfig.CRIOSocket: {pod: "ours"}}, Config{ConfDir: "/etc/cni/net.d/", PluginDirs: []string{"/opt/cni/bin/", "/usr/lib/cni/"}}, ""},
		{"silent", map[string]fake{"containerd/containerd.sock": {pod: "ours"}}, Config{}, errNoCNISettings.Error()},
		{"none", nil, Config{}, "cannot query the container runtime that runs the agent's Pod"},
		{"another's", map[string]fake{"containerd/containerd.sock": {pod: "other"}}, Config{}, "does not run Pod aether-system/ours"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			runDir := workdir.ForSockets(t)
			for socket, runtime := range row.run {
				runtime.serve(t, runDir, socket)
			}
			got, err := Ask(t.Context(), runDir, "ours")
			if row.fails != "" {
				g.Expect(err).To(MatchError(ContainSubstring(row.fails)))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(got).To(Equal(row.want))
		})
	}
}

func TestAskTimesOutOnUnresponsiveRuntime(t *testing.T) {
	g := NewWithT(t)
	runDir := workdir.ForSockets(t)
	listen(t, runDir, "containerd/containerd.sock")
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	_, err := Ask(ctx, runDir, "ours")
	g.Expect(err).To(MatchError(ContainSubstring("containerd.sock")))
}

func TestUnattachedPodsNamesOnlyRunningPodsThatNeedTheAgent(t *testing.T) {
	sandbox := func(namespace, name string) *runtimeapi.PodSandbox {
		return &runtimeapi.PodSandbox{Id: name, Metadata: &runtimeapi.PodSandboxMetadata{Namespace: namespace, Name: name}}
	}
	stopped := sandbox("shop", "stopped")
	stopped.State = runtimeapi.PodSandboxState_SANDBOX_NOTREADY
	runDir := workdir.ForSockets(t)
	fake{pod: "ours", sandboxes: []*runtimeapi.PodSandbox{
		sandbox("shop", "web"), sandbox("shop", "db"), sandbox("shop", "attached"), sandbox("shop", "host"), sandbox("aether-system", "guard"), stopped,
	}}.serve(t, runDir, "containerd.sock")
	NewWithT(t).Expect(UnattachedPods(t.Context(), runDir, "ours", []string{"attached"})).To(HaveExactElements("shop/db", "shop/web"))
}
