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
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
)

// Watches is what the informers of one controller in one workload cluster share. Unlike those of the ClusterCache,
// these informers can have their own selectors and can be stopped one by one.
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
	// Err is the result of the last list or watch request.
	Err error
}

// resourceClient is the part of a typed client-go client that an informer uses.
type resourceClient[List runtime.Object] interface {
	List(context.Context, metav1.ListOptions) (List, error)
	Watch(context.Context, metav1.ListOptions) (watch.Interface, error)
}

// StartInformer starts an informer. It caches the results of trim, which must be
// idempotent if it returns its argument's type. onChange is called with the lock held. Its first
// argument is nil for a new object, and its second for a deleted one. The caller must hold the lock.
func StartInformer[Object, Cached any, List runtime.Object](
	w Watches, objects resourceClient[List], selector string, trim func(*Object) *Cached, indexers toolscache.Indexers, onChange func(before, after *Cached),
) *Informer {
	ctx, stop := context.WithCancel(w.Lifetime)
	i := &Informer{Stop: stop}
	unlessStopped := func(do func()) {
		w.Lock.Lock()
		defer w.Lock.Unlock()
		if ctx.Err() == nil {
			do()
		}
	}
	notify := func(oldObject, newObject any) {
		if tombstone, ok := oldObject.(toolscache.DeletedFinalStateUnknown); ok {
			oldObject = tombstone.Obj
		}
		before, _ := oldObject.(*Cached)
		after, _ := newObject.(*Cached)
		unlessStopped(func() { onChange(before, after) })
	}
	var runner toolscache.Controller
	i.Store, runner = toolscache.NewInformerWithOptions(toolscache.InformerOptions{
		ListerWatcher: listWatch(objects, selector, func(err error) { unlessStopped(func() { i.Err = err }) }),
		ObjectType:    any(new(Object)).(runtime.Object),
		Indexers:      indexers,
		Transform: func(in any) (any, error) {
			if object, ok := in.(*Object); ok {
				return trim(object), nil
			}
			return in, nil
		},
		Handler: toolscache.ResourceEventHandlerFuncs{
			AddFunc: func(o any) { notify(nil, o) }, UpdateFunc: notify, DeleteFunc: func(o any) { notify(o, nil) },
		},
	})
	go runner.RunWithContext(ctx)
	go func() {
		select {
		case <-runner.HasSyncedChecker().Done():
			unlessStopped(func() {
				i.Synced = true
				w.OnSync()
			})
		case <-ctx.Done():
		}
	}()
	return i
}

// listWatch lists and watches the objects that match a label selector, and passes the result of each request
// to onResult.
func listWatch[List runtime.Object](objects resourceClient[List], selector string, onResult func(error)) *toolscache.ListWatch {
	return &toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			options.LabelSelector = selector
			list, err := objects.List(ctx, options)
			onResult(err)
			return list, err
		},
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			options.LabelSelector = selector
			stream, err := objects.Watch(ctx, options)
			onResult(err)
			return stream, err
		},
	}
}
