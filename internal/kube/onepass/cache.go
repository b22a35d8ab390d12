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
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
)

// For returns cache options that decode the watches of the kinds in one pass. It returns options without an HTTP client
// or a scheme unchanged. A manager sets both before it creates its cache.
func For(options cache.Options, kinds ...Kind) cache.Options {
	if options.HTTPClient == nil || options.Scheme == nil {
		return options
	}

	options.HTTPClient = withTransport(options.HTTPClient)

	newInformer := options.NewInformer
	if newInformer == nil {
		newInformer = toolscache.NewSharedIndexInformer
	}

	options.NewInformer = func(source toolscache.ListerWatcher, example runtime.Object, resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
		kind, gvk, found := find(kinds, example, options.Scheme)
		if found {
			source = kind.wrap(toolscache.ToListerWatcherWithContext(source), gvk)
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
			standard, err := source.WatchWithContext(withBody(ctx, body), options)
			if err != nil || body.source == nil {
				return standard, err
			}
			return startWatcher(k, gvk, body, standard), nil
		},
	}
}
