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

package availability

import (
	"context"

	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// guardedCache starts no informer for an unavailable kind.
type guardedCache struct {
	cache.Cache
	kinds kinds
}

func (c guardedCache) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	return c.kinds.get(ctx, c.Cache, key, o, options)
}

func (c guardedCache) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	return c.kinds.list(ctx, c.Cache, list, options)
}

func (c guardedCache) IndexField(ctx context.Context, o client.Object, name string, values client.IndexerFunc) error {
	add := func(ctx context.Context) error { return c.Cache.IndexField(ctx, o, name, values) }
	k := c.kinds.of(o)
	if k == nil {
		return add(ctx)
	}
	k.indexes.Store(name, true)
	if k.postpone(add) {
		return nil
	}
	return add(ctx)
}

func (c guardedCache) GetInformer(ctx context.Context, o client.Object, options ...cache.InformerGetOption) (cache.Informer, error) {
	k := c.kinds.of(o)
	if k.currentProblem() != nil {
		idle := toolscache.NewSharedIndexInformer(&toolscache.ListWatch{}, o, 0, toolscache.Indexers{})
		return guardedInformer{idle, c.Cache, k}, nil
	}
	informer, err := c.Cache.GetInformer(ctx, o, options...)
	if err != nil || k == nil {
		return informer, err
	}
	return guardedInformer{informer, c.Cache, k}, nil
}

// guardedInformer records the event handlers of controllers, and holds them back while its kind is unavailable.
type guardedInformer struct {
	cache.Informer
	informers cache.Informers
	kind      *kind
}

func (i guardedInformer) AddEventHandlerWithOptions(h toolscache.ResourceEventHandler, options toolscache.HandlerOptions) (toolscache.ResourceEventHandlerRegistration, error) {
	i.kind.mu.Lock()
	i.kind.handlers = append(i.kind.handlers, h)
	i.kind.mu.Unlock()

	var registration toolscache.ResourceEventHandlerRegistration
	add := func(ctx context.Context) error {
		informer, err := i.informers.GetInformer(ctx, i.kind.object, cache.BlockUntilSynced(false))
		if err == nil {
			registration, err = informer.AddEventHandlerWithOptions(h, options)
		}
		return err
	}

	if i.kind.postpone(add) {
		return postponedRegistration{}, nil
	}

	err := add(context.Background()) // The call does not block.
	return registration, err
}

// postponedRegistration counts as synced, so that the controller starts without the kind.
type postponedRegistration struct{}

func (postponedRegistration) HasSynced() bool { return true }

func (r postponedRegistration) HasSyncedChecker() toolscache.DoneChecker { return r }

func (postponedRegistration) Name() string { return "postponed event handler" }

func (postponedRegistration) Done() <-chan struct{} {
	done := make(chan struct{})
	close(done)
	return done
}
