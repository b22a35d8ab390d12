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

// Package onepass decodes the watch events of large custom resources in one pass, with JSON v2. client-go scans each
// byte of an event ten times, which is the largest part of the manager's CPU time.
//
// client-go still sends, retries and counts the request. This package only reads the start of the response, up to the
// first event that is not a plain object of the watched kind. client-go reads that event and everything after it, so it
// handles all errors.
//
// Delete this package when API servers serve custom resources as CBOR by default, or when client-go decodes JSON
// about as fast.
package onepass

import (
	"context"
	"io"
	"net/http"
	"reflect"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// For returns cache options that decode the watches of the kinds in one pass. It returns options without an HTTP client
// or a scheme unchanged. A manager sets both before it creates its cache.
func For(options cache.Options, kinds ...Kind) cache.Options {
	if options.HTTPClient == nil || options.Scheme == nil {
		return options
	}
	httpClient := *options.HTTPClient
	if httpClient.Transport == nil {
		httpClient.Transport = http.DefaultTransport
	}
	httpClient.Transport = transport{httpClient.Transport}
	options.HTTPClient = &httpClient

	newInformer := options.NewInformer
	if newInformer == nil {
		newInformer = toolscache.NewSharedIndexInformer
	}
	options.NewInformer = func(source toolscache.ListerWatcher, example runtime.Object, resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
		gvk, err := apiutil.GVKForObject(example, options.Scheme)
		for _, kind := range kinds {
			if err == nil && kind.goType == reflect.TypeOf(example) {
				source = kind.wrap(toolscache.ToListerWatcherWithContext(source), gvk)
			}
		}
		return newInformer(source, example, resync, indexers)
	}
	return options
}

// wrap returns a source that sends the same requests, and takes over the response of each watch.
func (k Kind) wrap(source toolscache.ListerWatcherWithContext, gvk schema.GroupVersionKind) toolscache.ListerWatcher {
	return &toolscache.ListWatch{
		ListWithContextFunc: source.ListWithContext,
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			body := &sharedBody{released: make(chan struct{})}
			standard, err := source.WatchWithContext(context.WithValue(ctx, sharedBodyKey{}, body), options)
			if err != nil || body.source == nil {
				return standard, err
			}
			return startWatcher(k, gvk, body, standard), nil
		},
	}
}

// sharedBodyKey is the context key of a *sharedBody.
type sharedBodyKey struct{}

// transport puts a successful response into the sharedBody of the request's context, if there is one. This is the only
// way to get at the response, because controller-runtime does not reveal the namespace and selectors of an informer.
type transport struct {
	next http.RoundTripper
}

func (t transport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	body, isShared := request.Context().Value(sharedBodyKey{}).(*sharedBody)
	if err == nil && isShared && response.StatusCode == http.StatusOK {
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
