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
	"bufio"
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
)

// virtualCluster is a proxy that presents part of one API server as a separate cluster, because a host cannot run hundreds
// of API servers. It has its own address, CA and connections. It adds a suffix to names and hides it from clients.
// It labels the objects that clients write, and filters lists and watches by that label.
type virtualCluster struct {
	name, suffix string
	config       *rest.Config
	server       *http.Server
	// These fields cover only the traffic of this provider's manager, not Cluster API's. requests excludes probes, and
	// connections has the remote address of each open connection.
	requests, probes, openWatches atomic.Int64
	connections                   sync.Map
}

// virtualClusterLabel identifies the virtual cluster that an object belongs to.
const virtualClusterLabel = "share"

// startVirtualCluster starts a virtual cluster on an API server.
func startVirtualCluster(config *rest.Config, name string) (*virtualCluster, error) {
	upstream, err := url.Parse(config.Host)
	if err != nil {
		return nil, err
	}
	// A custom dialer stops client-go from sharing the transport, whose few connections cannot carry the watches
	// of all virtual clusters.
	config = rest.CopyConfig(config)
	config.Dial = (&net.Dialer{}).DialContext
	transport, err := rest.TransportFor(config)
	if err != nil {
		return nil, err
	}
	ca, err := pki.NewCA(name)
	if err != nil {
		return nil, err
	}
	serving, err := ca.Serving()
	if err != nil {
		return nil, err
	}
	admin, err := ca.Client("admin")
	if err != nil {
		return nil, err
	}
	certificate, err := tls.X509KeyPair(serving.Cert, serving.Key)
	if err != nil {
		return nil, err
	}
	clients := x509.NewCertPool()
	clients.AppendCertsFromPEM(ca.Cert)
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	s := &virtualCluster{name: name, suffix: "--" + name, config: &rest.Config{
		Host:            "https://" + listener.Addr().String(),
		TLSClientConfig: rest.TLSClientConfig{CAData: ca.Cert, CertData: admin.Cert, KeyData: admin.Key},
	}}
	quiet := log.New(io.Discard, "", 0)
	s.server = &http.Server{
		Handler: s.counted(&httputil.ReverseProxy{
			Rewrite: func(r *httputil.ProxyRequest) {
				r.SetURL(upstream)
				s.rewriteRequest(r.Out)
			},
			Transport:      transport,
			ModifyResponse: s.rewriteResponse,
			FlushInterval:  -1, // Flush immediately, because watch responses are streams.
			ErrorLog:       quiet,
		}),
		TLSConfig: &tls.Config{
			Certificates: []tls.Certificate{certificate}, ClientAuth: tls.RequireAndVerifyClientCert, ClientCAs: clients, MinVersion: tls.VersionTLS12,
		},
		ErrorLog: quiet,
		ConnState: func(c net.Conn, state http.ConnState) {
			if state == http.StateClosed {
				s.connections.Delete(c.RemoteAddr().String())
			}
		},
	}
	go func() { _ = s.server.ServeTLS(listener, "", "") }()
	return s, nil
}

func (s *virtualCluster) counted(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.UserAgent(), "5spot") {
			s.connections.Store(r.RemoteAddr, true)
			if r.URL.Path == "/" {
				s.probes.Add(1)
			} else {
				s.requests.Add(1)
			}
			if fault.Describe(r).Verb == "watch" {
				s.openWatches.Add(1)
				defer s.openWatches.Add(-1)
			}
		}
		body, err := s.rewriteBody(r)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
		next.ServeHTTP(w, r)
	})
}

// rewriteBody returns the request body. If it is a whole object, it gets the virtual cluster's suffix and label.
func (s *virtualCluster) rewriteBody(r *http.Request) ([]byte, error) {
	body, err := io.ReadAll(r.Body)
	verb := fault.Describe(r).Verb
	contentType := r.Header.Get("Content-Type")
	isWholeObject := verb == "create" || verb == "update" || contentType == string(types.ApplyYAMLPatchType)
	if err != nil || !isWholeObject {
		return body, err
	}
	if contentType == runtime.ContentTypeProtobuf {
		if body, err = protobufToJSON(body); err != nil {
			return nil, err
		}
		r.Header.Set("Content-Type", runtime.ContentTypeJSON)
	}
	o := &unstructured.Unstructured{}
	if err := o.UnmarshalJSON(body); err != nil {
		return nil, fmt.Errorf("a virtual cluster only accepts objects in JSON or Protobuf: %w", err)
	}
	s.adopt(o)
	return o.MarshalJSON()
}

func protobufToJSON(body []byte) ([]byte, error) {
	o, kind, err := scheme.Codecs.UniversalDeserializer().Decode(body, nil, nil)
	if err != nil {
		return nil, err
	}
	o.GetObjectKind().SetGroupVersionKind(*kind)
	return json.Marshal(o)
}

// adopt changes an object so that the API server stores it as part of this virtual cluster.
func (s *virtualCluster) adopt(o metav1.Object) {
	if namespace := o.GetNamespace(); namespace != "" {
		o.SetNamespace(namespace + s.suffix)
	} else {
		o.SetName(o.GetName() + s.suffix)
	}
	labels := o.GetLabels()
	if labels == nil {
		labels = map[string]string{}
	}
	labels[virtualClusterLabel] = s.name
	o.SetLabels(labels)
}

// scoped matches an API path up to the namespace, or up to the name of a cluster-scoped object.
var scoped = regexp.MustCompile(`^(/api|/apis/[^/]+)/[^/]+/[^/]+/[^/]+`)

// rewriteRequest restricts a request's path and label selector to this virtual cluster.
func (s *virtualCluster) rewriteRequest(r *http.Request) {
	if verb := fault.Describe(r).Verb; verb == "list" || verb == "watch" {
		query := r.URL.Query()
		selector := virtualClusterLabel + "=" + s.name
		if before := query.Get("labelSelector"); before != "" {
			selector = before + "," + selector
		}
		query.Set("labelSelector", selector)
		r.URL.RawQuery = query.Encode()
	}
	r.URL.Path = scoped.ReplaceAllString(r.URL.Path, "${0}"+s.suffix)
	// Request uncompressed JSON, because the suffix can only be removed from text.
	accepted := slices.DeleteFunc(strings.Split(r.Header.Get("Accept"), ","), func(kind string) bool { return !strings.Contains(kind, "json") })
	if len(accepted) == 0 {
		accepted = []string{"application/json"}
	}
	r.Header.Set("Accept", strings.Join(accepted, ","))
	r.Header.Del("Accept-Encoding")
}

// rewriteResponse removes the name suffix from the response body.
func (s *virtualCluster) rewriteResponse(r *http.Response) error {
	r.Header.Del("Content-Length")
	r.ContentLength = -1
	r.Body = &strippingReader{Closer: r.Body, from: bufio.NewReader(r.Body), without: []byte(s.suffix)}
	return nil
}

// strippingReader removes a string from a stream. It reads line by line, because each watch event is one line.
type strippingReader struct {
	io.Closer
	from          *bufio.Reader
	without, rest []byte
}

func (l *strippingReader) Read(p []byte) (int, error) {
	if len(l.rest) == 0 {
		line, err := l.from.ReadBytes('\n')
		if len(line) == 0 {
			return 0, err
		}
		l.rest = bytes.ReplaceAll(line, l.without, nil)
	}
	n := copy(p, l.rest)
	l.rest = l.rest[n:]
	return n, nil
}
