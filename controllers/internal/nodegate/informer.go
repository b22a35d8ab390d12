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

package nodegate

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
)

// informer watches one kind of object in a workload cluster. The workload's lock guards synced and err.
type informer struct {
	store  toolscache.Store
	stop   context.CancelFunc
	synced bool
	// err is the result of the last list or watch request.
	err error
}

// resourceClient is the part of a typed client-go client that an informer uses.
type resourceClient[List runtime.Object] interface {
	List(context.Context, metav1.ListOptions) (List, error)
	Watch(context.Context, metav1.ListOptions) (watch.Interface, error)
}

// startInformer starts an informer on the workload's connection. It caches the results of trim, which must be
// idempotent if it returns its argument's type. onChange is called with the workload's lock held. Its first
// argument is nil for a new object, and its second for a deleted one. The caller must hold the lock.
func startInformer[Object, Cached any, List runtime.Object](
	w *gatedCluster, objects resourceClient[List], selector string, trim func(*Object) *Cached, indexers toolscache.Indexers, onChange func(before, after *Cached),
) *informer {
	ctx, stop := context.WithCancel(w.conn.lifetime)
	i := &informer{stop: stop}
	unlessStopped := func(do func()) {
		w.mu.Lock()
		defer w.mu.Unlock()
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
	i.store, runner = toolscache.NewInformerWithOptions(toolscache.InformerOptions{
		ListerWatcher: listWatch(objects, selector, func(err error) { unlessStopped(func() { i.err = err }) }),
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
				i.synced = true
				w.refresh()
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
