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
	"bytes"
	"context"
	"fmt"
	"io"
	"reflect"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// NewClient is like [client.New], but decodes the responses to an uncached Get and to a status patch of the kinds in one
// pass. That needs an HTTP client in the options, which a manager sets.
func NewClient(config *rest.Config, options client.Options, kinds ...Kind) (client.Client, error) {
	if options.HTTPClient != nil {
		options.HTTPClient = withTransport(options.HTTPClient)
	}
	standard, err := client.New(config, options)
	if err != nil {
		return nil, err
	}
	return &decodingClient{Client: standard, kinds: kinds, hasCache: options.Cache != nil}, nil
}

type decodingClient struct {
	client.Client
	kinds    []Kind
	hasCache bool
}

func (c *decodingClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	if c.hasCache {
		return c.Client.Get(ctx, key, o, options...)
	}
	return c.fill(ctx, o, func(ctx context.Context) error { return c.Client.Get(ctx, key, o, options...) })
}

func (c *decodingClient) Status() client.SubResourceWriter {
	return statusWriter{SubResourceWriter: c.Client.Status(), client: c}
}

type statusWriter struct {
	client.SubResourceWriter
	client *decodingClient
}

func (w statusWriter) Patch(ctx context.Context, o client.Object, patch client.Patch, options ...client.SubResourcePatchOption) error {
	send := func(ctx context.Context) error { return w.SubResourceWriter.Patch(ctx, o, patch, options...) }
	fillsAnotherObject := (&client.SubResourcePatchOptions{}).ApplyOptions(options).SubResourceBody != nil
	if fillsAnotherObject {
		return send(ctx)
	}
	return w.client.fill(ctx, o, send)
}

// fill sends a request whose response replaces the content of o.
func (c *decodingClient) fill(ctx context.Context, o client.Object, send func(context.Context) error) error {
	kind, gvk, found := find(c.kinds, o, c.Scheme())
	if !found {
		return send(ctx)
	}
	response := &objectResponse{kind: kind, gvk: gvk}
	err := send(withReceiver(ctx, response))
	if err != nil || !response.isDecoded {
		return err
	}
	response.object.GetObjectKind().SetGroupVersionKind(o.GetObjectKind().GroupVersionKind()) // A patch keeps the caller's.
	reflect.ValueOf(o).Elem().Set(reflect.ValueOf(response.object).Elem())
	return nil
}

// objectResponse receives a response with one object. If it can decode the object, client-go gets an empty object of the
// same kind. Otherwise client-go gets the unchanged response.
type objectResponse struct {
	kind      Kind
	gvk       schema.GroupVersionKind
	object    runtime.Object
	isDecoded bool
}

func (r *objectResponse) receive(body io.ReadCloser) io.ReadCloser {
	data, _ := io.ReadAll(body) // The body repeats an error for client-go.
	r.object, r.isDecoded = r.kind.decodeObject(data, r.gvk)
	if r.isDecoded {
		data = fmt.Appendf(nil, `{"apiVersion":%q,"kind":%q}`, r.gvk.GroupVersion(), r.gvk.Kind)
	}
	return readCloser{Reader: io.MultiReader(bytes.NewReader(data), body), Closer: body}
}

type readCloser struct {
	io.Reader
	io.Closer
}
