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

package inputs

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
)

// Live returns a reader that reads objects from the API server, for a decision that cannot be undone. The kinds and
// namespaces that the cache cannot read are hidden in the same way, so a current cache gives the same result.
func Live(cached client.Client, apiServer client.Reader) client.Reader {
	return liveReader{Reader: apiServer, cached: cached}
}

type liveReader struct {
	client.Reader
	cached client.Client
}

func (r liveReader) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	err := r.cached.Get(ctx, key, o.DeepCopyObject().(client.Object), options...)
	if client.IgnoreNotFound(err) != nil {
		return err
	}
	if err != nil && !availability.IsInstalled(r.cached, o) {
		return err
	}
	return r.Reader.Get(ctx, key, o, options...)
}

func (r liveReader) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if err := r.cached.List(ctx, list.DeepCopyObject().(client.ObjectList), options...); err != nil {
		return err
	}
	err := r.Reader.List(ctx, list, options...)
	if meta.IsNoMatchError(err) { // The cache has no objects of an optional kind that is not installed.
		return nil
	}
	return client.IgnoreNotFound(err)
}
