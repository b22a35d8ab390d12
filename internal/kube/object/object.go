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

// Package object reads and selects objects of any kind, and turns them into reconcile requests.
package object

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// PointerTo is a pointer to an API type, such as that of the items of a list.
type PointerTo[T any] interface {
	*T
	client.Object
}

// Find reads an object. It returns nil and no error if the object does not exist.
func Find[T any, P PointerTo[T]](ctx context.Context, c client.Reader, key client.ObjectKey) (*T, error) {
	o := new(T)
	if err := c.Get(ctx, key, P(o)); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return o, nil
}

// ItemsOf returns pointers to the items of a list.
func ItemsOf(list client.ObjectList) (items []client.Object) {
	err := meta.EachListItem(list, func(item runtime.Object) error {
		items = append(items, item.(client.Object))
		return nil
	})
	utilruntime.Must(err) // It fails only for a Go type without the field Items.
	return items
}

// AnyItem is like slices.ContainsFunc, but does not copy the items, which can have more than a kilobyte each.
func AnyItem[T any](items []T, matches func(*T) bool) bool {
	for i := range items {
		if matches(&items[i]) {
			return true
		}
	}
	return false
}

// Selects reports whether a selector is set and valid, and matches the labels of an object.
func Selects(selector *metav1.LabelSelector, o metav1.Object) bool {
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && parsed.Matches(labels.Set(o.GetLabels()))
}

// RequestsForItems returns a request for each item of a list that matches. If matches is nil, all items do.
func RequestsForItems[T any, P PointerTo[T]](items []T, matches func(*T) bool) (requests []reconcile.Request) {
	for i := range items {
		if matches == nil || matches(&items[i]) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(P(&items[i]))})
		}
	}
	return requests
}

// Requests returns a request for each object.
func Requests[T client.Object](objects []T) (requests []reconcile.Request) {
	for _, o := range objects {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o)})
	}
	return requests
}
