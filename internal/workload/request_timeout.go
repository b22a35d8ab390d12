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

package workload

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// RequestTimeout limits each request of an operation on a workload cluster.
const RequestTimeout = 5 * time.Second

type requestTimeoutKey struct{}

// WithRequestTimeout returns a context for which the client of [Clusters.Do] gives each request its own [RequestTimeout].
// With one deadline for all requests, a slow read would leave no time for the write that follows it, in every attempt.
func WithRequestTimeout(ctx context.Context) context.Context {
	return context.WithValue(ctx, requestTimeoutKey{}, true)
}

// limitRequests applies [WithRequestTimeout] to a client. Watches and subresources keep the timeout of the connection.
func limitRequests(ctx context.Context, live client.Client) client.Client {
	full, isFull := live.(client.WithWatch)
	if !isFull || ctx.Value(requestTimeoutKey{}) == nil {
		return live
	}

	return interceptor.NewClient(full, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
			ctx, cancel := context.WithTimeout(ctx, RequestTimeout)
			defer cancel()
			return c.Get(ctx, key, o, options...)
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			ctx, cancel := context.WithTimeout(ctx, RequestTimeout)
			defer cancel()
			return c.Patch(ctx, o, patch, options...)
		},
		List:        limited(client.WithWatch.List),
		Create:      limited(client.WithWatch.Create),
		Update:      limited(client.WithWatch.Update),
		Apply:       limited(client.WithWatch.Apply),
		Delete:      limited(client.WithWatch.Delete),
		DeleteAllOf: limited(client.WithWatch.DeleteAllOf),
	})
}

// limited adds the timeout to a method of a client that takes one object.
func limited[Object, Option any](send func(client.WithWatch, context.Context, Object, ...Option) error) func(context.Context, client.WithWatch, Object, ...Option) error {
	return func(ctx context.Context, c client.WithWatch, o Object, options ...Option) error {
		ctx, cancel := context.WithTimeout(ctx, RequestTimeout)
		defer cancel()
		return send(c, ctx, o, options...)
	}
}
