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

// Package fault provides a proxy that drops, delays or rejects selected requests between a client and an API
// server.
//
// It makes timing-dependent failures deterministic. For example, to crash a controller between two writes, a test
// holds the response to the first write and kills the controller.
//
// OnRequest and OnResponse register hooks that return Pass, Drop, Fail or Hold. A hook runs in the request's
// goroutine and finishes before the request proceeds. Hooks run concurrently for different requests. An OnRequest
// hook that kills the client must also return Drop, or the request is still forwarded.
//
// MuteWatches stops open watches from delivering events, but does not close them.
//
// The proxy has its own CA and bearer token, and uses the target's credentials upstream. Give each client under
// test its own proxy. The proxy uses HTTP/1.1, so closing one request's connection does not affect other requests.
package fault

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"slices"
	"sync"

	"k8s.io/client-go/rest"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/kubeconfig"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
)

// Proxy is a running proxy.
type Proxy struct {
	config *rest.Config
	port   *ports.Port
	token  string
	server *http.Server
	served chan struct{}
	// cancel cancels the contexts of all requests, including held ones.
	cancel func()

	mu        sync.Mutex
	lastID    int
	requests  []hook[func(*http.Request) Action]
	responses []hook[func(*http.Request, int) Action]

	// watches is the set of open watches. Its keys have the type *watchBody.
	watches sync.Map

	closeOnce sync.Once
	closeErr  error
}

type hook[F any] struct {
	id int
	f  F
}

// New starts a proxy in front of target on a free loopback port.
func New(target *rest.Config) (*Proxy, error) {
	upstream, err := url.Parse(target.Host)
	if err != nil {
		return nil, fmt.Errorf("starting a proxy: reading the target's address: %w", err)
	}
	transport, err := rest.TransportFor(target)
	if err != nil {
		return nil, fmt.Errorf("starting a proxy for %s: %w", target.Host, err)
	}
	ca, err := pki.NewCA("fault-proxy-ca")
	if err != nil {
		return nil, err
	}
	serving, err := ca.Serving()
	if err != nil {
		return nil, err
	}
	certificate, err := tls.X509KeyPair(serving.Cert, serving.Key)
	if err != nil {
		return nil, fmt.Errorf("starting a proxy for %s: %w", target.Host, err)
	}
	port, err := ports.Reserve()
	if err != nil {
		return nil, fmt.Errorf("starting a proxy for %s: %w", target.Host, err)
	}
	listener, err := net.Listen("tcp4", port.Address())
	if err != nil {
		return nil, fmt.Errorf("starting a proxy for %s: %w", target.Host, errors.Join(err, ports.Release(port)))
	}
	ctx, cancel := context.WithCancel(context.Background())
	p := &Proxy{
		port:   port,
		token:  rand.Text(),
		served: make(chan struct{}),
		cancel: cancel,
	}
	p.config = &rest.Config{
		Host:            "https://" + listener.Addr().String(),
		BearerToken:     p.token,
		TLSClientConfig: rest.TLSClientConfig{CAData: ca.Cert},
		QPS:             -1,
	}
	forward := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(upstream)
			// Remove the proxy's token, which would override the target's credentials.
			r.Out.Header.Del("Authorization")
		},
		Transport: transport,
		// Flush immediately, because watch responses are streams.
		FlushInterval:  -1,
		ModifyResponse: p.runResponseHooks,
		ErrorHandler:   handleError,
		ErrorLog:       log.New(io.Discard, "", 0),
	}
	p.server = &http.Server{
		Handler:     p.authenticated(p.withRequestHooks(forward)),
		BaseContext: func(net.Listener) context.Context { return ctx },
		TLSConfig:   &tls.Config{Certificates: []tls.Certificate{certificate}, MinVersion: tls.VersionTLS12},
		// An empty, non-nil map disables HTTP/2.
		TLSNextProto: map[string]func(*http.Server, *tls.Conn, http.Handler){},
		ErrorLog:     log.New(io.Discard, "", 0),
	}
	go func() {
		defer close(p.served)
		_ = p.server.ServeTLS(listener, "", "")
	}()
	return p, nil
}

// Config is a client configuration that goes through the proxy, without a
// client-side rate limit. Each call returns a copy.
func (p *Proxy) Config() *rest.Config { return rest.CopyConfig(p.config) }

// Kubeconfig renders Config as a kubeconfig.
func (p *Proxy) Kubeconfig() ([]byte, error) { return kubeconfig.FromConfig("fault-proxy", p.config) }

// OnRequest adds a hook that runs before each request is forwarded, until remove is called. The first hook that
// returns an action other than Pass wins. Hooks may read the request body.
func (p *Proxy) OnRequest(f func(*http.Request) Action) (remove func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lastID++
	id := p.lastID
	p.requests = append(p.requests, hook[func(*http.Request) Action]{id: id, f: f})
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.requests = slices.DeleteFunc(p.requests, func(h hook[func(*http.Request) Action]) bool { return h.id == id })
	}
}

// OnResponse adds a hook that receives the request and status code before the client gets the response. A write
// has already taken effect at that point. For a watch, the hook runs once, at the start.
func (p *Proxy) OnResponse(f func(request *http.Request, code int) Action) (remove func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lastID++
	id := p.lastID
	p.responses = append(p.responses, hook[func(*http.Request, int) Action]{id: id, f: f})
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.responses = slices.DeleteFunc(p.responses, func(h hook[func(*http.Request, int) Action]) bool { return h.id == id })
	}
}

// Close stops the proxy, closes all connections and drops held requests. Later calls return the result of the
// first call.
func (p *Proxy) Close() error {
	p.closeOnce.Do(func() {
		p.cancel()
		p.closeErr = p.server.Close()
		<-p.served
		p.closeErr = errors.Join(p.closeErr, ports.Release(p.port))
	})
	return p.closeErr
}

func (p *Proxy) authenticated(next http.Handler) http.Handler {
	want := []byte("Bearer " + p.token)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), want) != 1 {
			http.Error(w, "the proxy's bearer token is missing or wrong", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}

type contextKey struct{}

// inbound is a request with its buffered body.
type inbound struct {
	request *http.Request
	body    []byte
}

// clone returns the request with a body that can be read from its start.
func (in *inbound) clone() *http.Request {
	cloned := in.request.Clone(in.request.Context())
	cloned.Body = io.NopCloser(bytes.NewReader(in.body))
	return cloned
}

// withRequestHooks returns a handler that runs the request hooks and forwards the requests that pass.
func (p *Proxy) withRequestHooks(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// Buffer the body so that hooks can read it. API request bodies are not streams.
		body, err := io.ReadAll(r.Body)
		if err != nil {
			panic(http.ErrAbortHandler)
		}
		in := &inbound{request: r, body: body}
		p.mu.Lock()
		hooks := slices.Clone(p.requests)
		p.mu.Unlock()
		action := Pass
		for _, h := range hooks {
			if chosen := h.f(in.clone()); action.passes() {
				action = chosen
			}
		}
		if err := action.perform(r.Context()); err != nil {
			handleError(w, r, err)
			return
		}
		out := r.WithContext(context.WithValue(r.Context(), contextKey{}, in))
		out.Body = io.NopCloser(bytes.NewReader(body))
		out.ContentLength = int64(len(body))
		next.ServeHTTP(w, out)
	})
}

// runResponseHooks runs the response hooks and performs their action.
func (p *Proxy) runResponseHooks(response *http.Response) error {
	in, ok := response.Request.Context().Value(contextKey{}).(*inbound)
	if !ok {
		return errors.New("the response has no matching request")
	}
	p.mu.Lock()
	hooks := slices.Clone(p.responses)
	p.mu.Unlock()
	action := Pass
	for _, h := range hooks {
		if chosen := h.f(in.clone(), response.StatusCode); action.passes() {
			action = chosen
		}
	}
	p.trackWatch(response)
	return action.perform(response.Request.Context())
}
