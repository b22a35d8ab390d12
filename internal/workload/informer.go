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
	"reflect"
	"sync"

	corev1 "k8s.io/api/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/watchloop"
)

// Watches is what the informers of one controller in one workload cluster share. Each informer has its own selector,
// and can be stopped on its own.
type Watches struct {
	// Lifetime stops all informers when it is done.
	Lifetime context.Context
	// Lock is held during every callback. It also guards Synced and Err of each informer.
	Lock sync.Locker
	// OnSync is called when an informer has synced.
	OnSync func()
}

// Informer watches one kind of object in a workload cluster.
type Informer struct {
	Store  toolscache.Store
	Stop   context.CancelFunc
	Synced bool
	// Err is set from a failed list or a repeatedly failing watch until the objects have been listed again.
	Err error
}

// StartInformer starts an informer that caches the results of trim. onChange is called with the lock held. Its first
// argument is nil for a new object, and its second for a deleted one. The caller must hold the lock.
func StartInformer[Object, Cached any, List client.ObjectList](
	w Watches, objects resourceClient[List], selector string, trim func(*Object) *Cached, indexers toolscache.Indexers, onChange func(before, after *Cached),
) *Informer {
	source := typedSource[Object, Cached, List]{objects: objects, kind: reflect.TypeFor[Object]().Name(), labelSelector: selector, trim: trim}
	return startInformer(w, source, indexers, onChange)
}

func startInformer[Object, Cached any, List client.ObjectList](
	w Watches, source typedSource[Object, Cached, List], indexers toolscache.Indexers, onChange func(before, after *Cached),
) *Informer {
	i := newInformer(w)
	setSynced := sync.OnceFunc(i.setSynced)
	i.Store = toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, indexers)
	source.store = watchloop.Store{Objects: i.Store, Handlers: []toolscache.ResourceEventHandler{handlerOf(i, onChange)}}
	source.onList = func() {
		i.setErr(nil)
		setSynced()
	}

	go watchloop.Run(i.lifetime, source, func(err error) {
		watchloop.LogFailure(i.lifetime, err, source.kind)
		i.setErr(err)
	})
	return i.Informer
}

// StartNodeInformer is like [StartInformer] for all Nodes, but shares the watch of the connection. Its Store may hold
// Nodes that are not trimmed.
func (c Clusters) StartNodeInformer(
	w Watches, cluster client.ObjectKey, trim func(*corev1.Node) *corev1.Node, onChange func(before, after *corev1.Node),
) *Informer {
	i := newInformer(w)
	nodes, err := c.Nodes(cluster)
	if err != nil {
		i.Err = err // The connection has just ended, so the caller is about to get an event.
		return i.Informer
	}

	i.Store = nodes.Store
	subscriber := connections.Subscriber{
		Handler: handlerOf(i, func(before, after *corev1.Node) {
			if after != nil {
				after = trim(after)
			}
			onChange(before, after)
		}),
		OnProblem: func(err error) {
			i.setErr(err)
			if err == nil {
				i.setSynced()
			}
		},
	}

	go func() { // The callbacks need the lock that the caller holds.
		context.AfterFunc(i.lifetime, nodes.Subscribe(subscriber))
	}()
	return i.Informer
}

// runningInformer updates an Informer until it is stopped.
type runningInformer struct {
	*Informer
	watches  Watches
	lifetime context.Context
}

func newInformer(w Watches) runningInformer {
	lifetime, stop := context.WithCancel(w.Lifetime)
	return runningInformer{Informer: &Informer{Stop: stop}, watches: w, lifetime: lifetime}
}

func (i runningInformer) unlessStopped(do func()) {
	i.watches.Lock.Lock()
	defer i.watches.Lock.Unlock()
	if i.lifetime.Err() == nil {
		do()
	}
}

func (i runningInformer) setErr(err error) {
	i.unlessStopped(func() { i.Err = err })
}

func (i runningInformer) setSynced() {
	i.unlessStopped(func() {
		i.Synced = true
		i.watches.OnSync()
	})
}

func handlerOf[Cached any](i runningInformer, onChange func(before, after *Cached)) toolscache.ResourceEventHandler {
	notify := func(oldObject, newObject any) {
		before, _ := oldObject.(*Cached)
		after, _ := newObject.(*Cached)
		i.unlessStopped(func() { onChange(before, after) })
	}
	return toolscache.ResourceEventHandlerFuncs{
		AddFunc: func(o any) { notify(nil, o) }, UpdateFunc: notify, DeleteFunc: func(o any) { notify(o, nil) },
	}
}
