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

package onepass

import (
	"cmp"
	"context"
	"io"
	"net/http"
)

type bodyKey struct{}

// withBody returns a context for a watch whose response [withTransport] puts behind the given body.
func withBody(ctx context.Context, body *sharedBody) context.Context {
	return context.WithValue(ctx, bodyKey{}, body)
}

// withTransport returns a copy of an HTTP client that passes each response to the sharedBody of its request. This is the
// only way to get at a response, because controller-runtime builds the requests and reveals none of them.
func withTransport(standard *http.Client) *http.Client {
	wrapped := *standard
	wrapped.Transport = transport{cmp.Or(standard.Transport, http.DefaultTransport)}
	return &wrapped
}

type transport struct {
	next http.RoundTripper
}

func (t transport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	body, isShared := request.Context().Value(bodyKey{}).(*sharedBody)
	isAccepted := err == nil && response.StatusCode == http.StatusOK
	if isShared && isAccepted {
		body.source = &stickyReader{ReadCloser: response.Body}
		response.Body = body
	}
	return response, err
}

// WrappedRoundTripper lets client-go find the TLS settings and the idle connections.
func (t transport) WrappedRoundTripper() http.RoundTripper { return t.next }

// stickyReader repeats its first error, so that client-go gets the error that this package has already read.
type stickyReader struct {
	io.ReadCloser
	err error
}

func (r *stickyReader) Read(p []byte) (n int, err error) {
	if r.err == nil {
		n, r.err = r.ReadCloser.Read(p)
	}
	return n, r.err
}
