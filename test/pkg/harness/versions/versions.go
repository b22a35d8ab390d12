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

// Package versions watches objects for tests that must observe every resourceVersion.
package versions

import (
	"context"
	"fmt"
	"slices"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Watch calls handle synchronously for every version of the selected objects. It starts after the resourceVersion
// in after or, if that is empty, with an Added event for each existing object. It resumes if the API server closes
// the watch, and runs until stop is called or ctx is done. stop returns an error if the watch failed and may have
// missed versions.
func Watch(ctx context.Context, c client.WithWatch, list client.ObjectList, after string,
	handle func(watch.Event), options ...client.ListOption,
) (stop func() error, err error) {
	if after == "" {
		// The first request for a kind starts the API server's cache, which cannot serve a watch from an earlier version.
		// Version 0 waits for that cache.
		fromCache := &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}}
		if err := c.List(ctx, list.DeepCopyObject().(client.ObjectList), append(slices.Clip(options), fromCache)...); err != nil {
			return nil, fmt.Errorf("waiting for the API server's cache: %w", err)
		}

		if err := c.List(ctx, list, options...); err != nil {
			return nil, fmt.Errorf("listing the objects to watch: %w", err)
		}
		after = list.GetResourceVersion()
		_ = meta.EachListItem(list, func(o runtime.Object) error {
			handle(watch.Event{Type: watch.Added, Object: o})
			return nil
		})
	}
	watcher, err := watchtools.NewRetryWatcherWithContext(ctx, after, &cache.ListWatch{
		WatchFuncWithContext: func(ctx context.Context, raw metav1.ListOptions) (watch.Interface, error) {
			return c.Watch(ctx, list.DeepCopyObject().(client.ObjectList), append(slices.Clip(options), &client.ListOptions{Raw: &raw})...)
		},
	})
	if err != nil {
		return nil, fmt.Errorf("watching: %w", err)
	}
	done := make(chan error, 1)
	go func() {
		var last watch.Event
		for event := range watcher.ResultChan() {
			last = event
			handle(event)
		}
		if last.Type == watch.Error {
			// The error is permanent, because the watcher retries transient errors itself.
			done <- fmt.Errorf("the watch failed: %w", apierrors.FromObject(last.Object))
		}
		close(done)
	}()
	return sync.OnceValue(func() error {
		watcher.Stop()
		return <-done
	}), nil
}
