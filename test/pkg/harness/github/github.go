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

// Package github imitates the parts of GitHub and of the Go module proxy from which clusterctl reads releases.
package github

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
)

// ClusterAPI is the repository of Cluster API.
const ClusterAPI = "kubernetes-sigs/cluster-api"

// Repository is a repository with releases.
type Repository struct {
	// Name has the form OWNER/NAME.
	Name string
	// Versions lists the releases.
	Versions []string
	// Dir is the directory with the release files. All versions serve the same files.
	Dir string
}

// Server serves releases on loopback.
type Server struct {
	// Env holds the environment variables that send all HTTPS requests of a program to this server, except those
	// for loopback.
	Env []string

	site, proxy *httptest.Server
}

// Start starts a server, and writes its CA certificate to dir.
func Start(dir string, repositories ...Repository) (*Server, error) {
	mux := http.NewServeMux()
	for _, repository := range repositories {
		mux.HandleFunc("proxy.golang.org/github.com/"+repository.Name+"/@v/list", func(w http.ResponseWriter, _ *http.Request) {
			for _, version := range repository.Versions {
				fmt.Fprintln(w, version)
			}
		})
		for _, version := range repository.Versions {
			mux.HandleFunc("github.com/"+repository.Name+"/releases/download/"+version+"/{file}", func(w http.ResponseWriter, r *http.Request) {
				http.ServeFile(w, r, filepath.Join(repository.Dir, r.PathValue("file")))
			})
		}
	}
	caFile := filepath.Join(dir, "github-ca.crt")
	certificate, err := newCertificate(caFile)
	if err != nil {
		return nil, fmt.Errorf("creating a certificate for GitHub: %w", err)
	}
	s := &Server{site: httptest.NewUnstartedServer(mux)}
	s.site.TLS = &tls.Config{Certificates: []tls.Certificate{certificate}, MinVersion: tls.VersionTLS12}
	s.site.StartTLS()
	s.proxy = httptest.NewServer(controlplane.Tunnel(func(ctx context.Context, network, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, network, s.site.Listener.Addr().String())
	}))
	s.Env = []string{"HTTPS_PROXY=" + s.proxy.URL, "SSL_CERT_FILE=" + caFile}
	return s, nil
}

func newCertificate(caFile string) (tls.Certificate, error) {
	ca, err := pki.NewCA("fake-github")
	if err != nil {
		return tls.Certificate{}, err
	}
	if err := os.WriteFile(caFile, ca.Cert, 0o600); err != nil {
		return tls.Certificate{}, err
	}
	pair, err := ca.Serving("github.com", "proxy.golang.org")
	if err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(pair.Cert, pair.Key)
}

// Close stops the server.
func (s *Server) Close() {
	s.proxy.Close()
	s.site.Close()
}
