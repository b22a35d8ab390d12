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

package controlplane

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// startEgress starts a proxy through which the API server reaches nodes, Pods and Services, and returns the path
// of the egress selector configuration. Direct routing would not work, because all clusters on this host use the
// same Pod addresses.
func (cp *ControlPlane) startEgress() (configFile string, err error) {
	if cp.sockets, err = workdir.NewForSockets(); err != nil {
		return "", err
	}
	socket := cp.sockets.Path("egress.sock")
	listener, err := net.Listen("unix", socket)
	if err != nil {
		return "", fmt.Errorf("starting the proxy to nodes: %w", err)
	}
	cp.egress = &http.Server{Handler: Tunnel(cp.options.Dial), ReadHeaderTimeout: 10 * time.Second}
	go func() { _ = cp.egress.Serve(listener) }()
	config, err := json.Marshal(map[string]any{
		"apiVersion": "apiserver.k8s.io/v1beta1",
		"kind":       "EgressSelectorConfiguration",
		"egressSelections": []any{map[string]any{
			"name": "cluster",
			"connection": map[string]any{
				"proxyProtocol": "HTTPConnect",
				"transport":     map[string]any{"uds": map[string]any{"udsName": socket}},
			},
		}},
	})
	if err != nil {
		return "", err
	}
	return cp.work.WriteFile("egress.yaml", config)
}

// Tunnel is an HTTP CONNECT proxy that opens connections with the given dial function.
type Tunnel func(ctx context.Context, network, address string) (net.Conn, error)

// ServeHTTP implements http.Handler.
func (dial Tunnel) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	upstream, err := dial(r.Context(), "tcp", r.Host)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer func() { _ = upstream.Close() }()
	downstream, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	defer func() { _ = downstream.Close() }()
	if _, err := io.WriteString(downstream, "HTTP/1.1 200 Connected\r\n\r\n"); err != nil {
		return
	}
	ended := make(chan struct{}, 2)
	for _, way := range [][2]net.Conn{{downstream, upstream}, {upstream, downstream}} {
		go func() {
			_, _ = io.Copy(way[0], way[1])
			ended <- struct{}{}
		}()
	}
	<-ended
}
