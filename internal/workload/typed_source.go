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
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/pages"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/watchloop"
)

// resourceClient is the part of a typed or dynamic client-go client that an informer uses.
type resourceClient[List client.ObjectList] interface {
	List(context.Context, metav1.ListOptions) (List, error)
	Watch(context.Context, metav1.ListOptions) (watch.Interface, error)
}

// typedSource is the [watchloop.Source] of an informer. It fills a store with the objects that match its selectors.
type typedSource[Object, Cached any, List client.ObjectList] struct {
	objects resourceClient[List]
	// kind names the objects in the log.
	kind                         string
	labelSelector, fieldSelector string
	trim                         func(*Object) *Cached
	store                        watchloop.Store
	// onList is called when the handlers have received a complete list.
	onList func()
}

// List trims each page before it reads the next, so that a large list needs little memory.
func (s typedSource[Object, Cached, List]) List(ctx context.Context) (version string, err error) {
	var all []any
	for page, err := range pages.Read(func(token string) (List, error) { return s.listPage(ctx, token) }) {
		if err != nil {
			return "", err
		}
		for _, item := range object.ItemsOf(page) {
			all = append(all, s.trim(any(item).(*Object)))
		}
		version = page.GetResourceVersion()
	}

	s.store.Replace(all)
	s.onList()
	return version, nil
}

func (s typedSource[Object, Cached, List]) listPage(ctx context.Context, token string) (List, error) {
	ctx, cancel := context.WithTimeout(ctx, watchloop.ListTimeout)
	defer cancel()
	return s.objects.List(ctx, metav1.ListOptions{LabelSelector: s.labelSelector, FieldSelector: s.fieldSelector, Limit: pages.Size, Continue: token})
}

func (s typedSource[Object, Cached, List]) Watch(ctx context.Context, after string, timeoutSeconds int64, onEvent func(version string)) error {
	stream, err := s.objects.Watch(ctx, metav1.ListOptions{
		LabelSelector: s.labelSelector, FieldSelector: s.fieldSelector,
		ResourceVersion: after, AllowWatchBookmarks: true, TimeoutSeconds: &timeoutSeconds,
	})
	if err != nil {
		return err
	}
	defer stream.Stop()
	for event := range stream.ResultChan() {
		if err := s.apply(event); err != nil {
			return err
		}
		onEvent(event.Object.(metav1.Object).GetResourceVersion())
	}
	return nil
}

func (s typedSource[Object, Cached, List]) apply(event watch.Event) error {
	object, isExpected := any(event.Object).(*Object)
	switch {
	case event.Type == watch.Error:
		return apierrors.FromObject(event.Object)
	case !isExpected:
		return fmt.Errorf("the watch delivered a %T instead of a %T", event.Object, object)
	case event.Type == watch.Bookmark:
	case event.Type == watch.Deleted:
		s.store.Delete(s.trim(object))
	default:
		s.store.Set(s.trim(object))
	}
	return nil
}
