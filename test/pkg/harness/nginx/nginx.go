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

// Package nginx runs nginx as a reverse proxy that terminates TLS in front of an API server. If nginx is not on the
// PATH, it unpacks the Debian package into bin/nginx/, because installing the package would start a service.
package nginx

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/apt"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// configuration is the format string for nginx.conf. Its arguments are the listening address and the URL of the API
// server. It leaves response buffering on, which is nginx's default.
const configuration = `daemon off;
master_process off;
pid nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path body;
  proxy_temp_path proxy;
  fastcgi_temp_path fastcgi;
  uwsgi_temp_path uwsgi;
  scgi_temp_path scgi;
  server {
    listen %s ssl http2;
    ssl_certificate serving.crt;
    ssl_certificate_key serving.key;
    ssl_client_certificate ca.crt;
    ssl_verify_client on;
    location / {
      proxy_pass %s;
      proxy_http_version 1.1;
      proxy_ssl_certificate upstream.crt;
      proxy_ssl_certificate_key upstream.key;
    }
  }
}
`

// Server is a running nginx.
type Server struct {
	// Config is a client configuration that goes through nginx. It has its own CA and client certificate.
	Config *rest.Config
	stops  stops.Stack
}

// Start starts nginx on a free loopback port, and waits until it listens. It uses the client certificate of target for
// its own requests, and runs until Stop is called or ctx is done.
func Start(ctx context.Context, out io.Writer, target *rest.Config) (_ *Server, err error) {
	s := &Server{}
	defer func() {
		if err != nil {
			err = fmt.Errorf("starting nginx: %w", errors.Join(err, s.Stop()))
		}
	}()
	program, err := ensure(ctx, out)
	if err != nil {
		return nil, err
	}
	work, err := workdir.New("nginx")
	if err != nil {
		return nil, err
	}
	s.stops.Push(work.Close)
	port, err := ports.Reserve()
	if err != nil {
		return nil, err
	}
	s.stops.Push(func() error { return ports.Release(port) })
	if s.Config, err = configure(work, port.Address(), target); err != nil {
		return nil, err
	}
	server, err := process.Start(ctx, process.Spec{
		Name: "nginx", Path: program, LogDir: work.Path(), Args: []string{"-p", work.Path(), "-c", work.Path("nginx.conf"), "-e", "stderr"},
	})
	if err != nil {
		return nil, err
	}
	s.stops.Push(server.Stop)
	const interval, timeout = 50 * time.Millisecond, time.Minute
	err = wait.PollUntilContextTimeout(ctx, interval, timeout, true, func(context.Context) (bool, error) {
		socket, err := net.Dial("tcp4", port.Address())
		if err != nil {
			return false, server.Err()
		}
		return true, socket.Close()
	})
	if err != nil {
		return nil, fmt.Errorf("the server did not listen: %w; end of its log:\n%s", err, server.LogTail())
	}
	return s, nil
}

// Stop stops the server and deletes its files.
func (s *Server) Stop() error { return s.stops.Stop() }

// configure writes the files of nginx, and returns the configuration of a client.
func configure(work *workdir.Dir, address string, target *rest.Config) (*rest.Config, error) {
	ca, err := pki.NewCA("nginx-ca")
	if err != nil {
		return nil, err
	}
	serving, err := ca.Serving()
	if err != nil {
		return nil, err
	}
	user, err := ca.Client("admin")
	if err != nil {
		return nil, err
	}
	for name, data := range map[string][]byte{
		"nginx.conf":   fmt.Appendf(nil, configuration, address, target.Host),
		"ca.crt":       ca.Cert,
		"serving.crt":  serving.Cert,
		"serving.key":  serving.Key,
		"upstream.crt": target.CertData,
		"upstream.key": target.KeyData,
	} {
		if _, err := work.WriteFile(name, data); err != nil {
			return nil, err
		}
	}
	return &rest.Config{Host: "https://" + address, TLSClientConfig: rest.TLSClientConfig{CAData: ca.Cert, CertData: user.Cert, KeyData: user.Key}}, nil
}

// ensure returns the path of the binary. If that is missing, it unpacks the Debian package and prints a message to out.
func ensure(ctx context.Context, out io.Writer) (string, error) {
	if installed, err := exec.LookPath("nginx"); err == nil {
		return installed, nil
	}
	root, err := binaries.Repository()
	if err != nil {
		return "", err
	}
	target := filepath.Join(root, "bin", "nginx")
	if _, err := os.Stat(target); errors.Is(err, fs.ErrNotExist) {
		fmt.Fprintf(out, "nginx was not found: unpacking the Debian package into %s without installing it\n", target)
		if err := apt.Unpack(ctx, target, "download", "nginx"); err != nil {
			return "", fmt.Errorf("downloading Debian package nginx (on other systems, add nginx to PATH): %w", err)
		}
	}
	return filepath.Join(target, "usr", "sbin", "nginx"), nil
}
