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

package connections

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// Watcher is a controller that needs the events of Nodes. All fields are required.
type Watcher struct {
	// Name identifies the watcher within a connection.
	Name       string
	Controller interface{ Watch(source.Source) error }
	Handler    handler.EventHandler
	Predicate  predicate.Predicate
}

// WatchNodes adds a watcher until the current connection ends, unless that connection has one of the same name.
func (c *Cache) WatchNodes(key client.ObjectKey, watcher Watcher) error {
	current, err := c.connection(key)
	if err != nil {
		return err
	}
	if _, exists := current.watchers.LoadOrStore(watcher.Name, true); exists {
		return nil
	}

	err = watcher.Controller.Watch(source.Func(func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		// Subscribe maps every cached Node to requests, which must not delay the calling reconcile.
		go current.nodes.Subscribe(Subscriber{Handler: watcher.enqueue(ctx, queue)})
		return nil
	}))
	if err != nil {
		current.watchers.Delete(watcher.Name)
	}
	return err
}

// enqueue returns a handler that passes the changes that the Predicate accepts to the Handler.
func (w Watcher) enqueue(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) toolscache.ResourceEventHandler {
	return toolscache.ResourceEventHandlerDetailedFuncs{
		AddFunc: func(node any, isInInitialList bool) {
			created := event.CreateEvent{Object: node.(*corev1.Node), IsInInitialList: isInInitialList}
			if w.Predicate.Create(created) {
				w.Handler.Create(ctx, created, queue)
			}
		},
		UpdateFunc: func(before, after any) {
			updated := event.UpdateEvent{ObjectOld: before.(*corev1.Node), ObjectNew: after.(*corev1.Node)}
			if w.Predicate.Update(updated) {
				w.Handler.Update(ctx, updated, queue)
			}
		},
		DeleteFunc: func(node any) {
			deleted := event.DeleteEvent{Object: node.(*corev1.Node)}
			if w.Predicate.Delete(deleted) {
				w.Handler.Delete(ctx, deleted, queue)
			}
		},
	}
}
