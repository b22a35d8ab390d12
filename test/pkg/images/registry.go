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

package images

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	"github.com/google/go-containerregistry/pkg/v1/remote"
)

// Registry is an in-memory container registry.
type Registry struct {
	address string
	server  *http.Server
	// loopback is the address that ListenOnLoopback has added.
	loopback string
}

// Serve starts a registry without TLS on a local address, and pushes each image to it under its repository and
// tag.
func Serve(ctx context.Context, address string, built []Built) (*Registry, error) {
	var listen net.ListenConfig
	listener, err := listen.Listen(ctx, "tcp", net.JoinHostPort(address, "0"))
	if err != nil {
		return nil, fmt.Errorf("starting a registry: %w", err)
	}
	r := &Registry{address: listener.Addr().String(), server: &http.Server{
		Handler:           registry.New(registry.Logger(log.New(io.Discard, "", 0))),
		ReadHeaderTimeout: 10 * time.Second,
	}}
	go func() { _ = r.server.Serve(listener) }()
	for _, b := range built {
		tag, err := name.NewTag(fmt.Sprintf("%s/%s:%s", r.address, b.Tag.RepositoryStr(), b.Tag.TagStr()), name.Insecure)
		if err == nil {
			err = remote.Write(tag, b.Image, remote.WithContext(ctx))
		}
		if err != nil {
			_ = r.Close()
			return nil, fmt.Errorf("pushing %s: %w", b.Tag, err)
		}
	}
	return r, nil
}

// ListenOnLoopback also serves the registry on loopback, where tools push without TLS. It returns that address,
// for use as the host in image names. Call it before you start nodes.
func (r *Registry) ListenOnLoopback(ctx context.Context) (string, error) {
	var listen net.ListenConfig
	listener, err := listen.Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return "", fmt.Errorf("serving a registry on loopback: %w", err)
	}
	go func() { _ = r.server.Serve(listener) }()
	r.loopback = listener.Addr().String()
	return r.loopback, nil
}

// Mirrors maps every image host that tests use to the URL of this registry.
func (r *Registry) Mirrors() map[string]string {
	all := map[string]string{}
	for _, host := range Hosts {
		all[host] = r.URL()
	}
	if r.loopback != "" {
		all[r.loopback] = r.URL()
	}
	return all
}

// URL returns the URL at which nodes reach the registry.
func (r *Registry) URL() string { return "http://" + r.address }

// Close stops the registry.
func (r *Registry) Close() error { return r.server.Close() }
