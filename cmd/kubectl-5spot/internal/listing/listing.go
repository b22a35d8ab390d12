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

// Package listing saves requests in commands that read many objects.
package listing

import (
	"context"
	"reflect"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
)

// listingClient answers reads from one list of each kind. Unlike an informer cache, it needs no watch permission,
// and it falls back to narrower requests if the user may not list a kind.
type listingClient struct {
	client.Client
	// allNamespaces selects one list for the cluster instead of one for each namespace.
	allNamespaces bool
	lists         memo.Cache[listKey, listedObjects]
	gets          memo.Cache[getKey, client.Object]
}

// NewClient returns a client that lists each kind once, in each namespace or across all of them, and does not see
// later changes.
func NewClient(c client.Client, allNamespaces bool) client.Client {
	return &listingClient{Client: c, allNamespaces: allNamespaces}
}

type getKey struct {
	kind   schema.GroupVersionKind
	object client.ObjectKey
	goType reflect.Type
}

type listKey struct {
	kind      schema.GroupVersionKind
	namespace string
}

type listedObjects struct {
	ordered []client.Object
	byKey   map[client.ObjectKey]client.Object
	byPool  map[string][]client.Object
}

// Get implements [client.Reader]. It never lists Secrets, so that only the required credentials are read.
func (c *listingClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	kind, err := c.GroupVersionKindFor(o)
	if _, isSecret := o.(*corev1.Secret); isSecret || err != nil {
		return c.Client.Get(ctx, key, o, options...)
	}

	var listed listedObjects
	isTyped := c.isTyped(kind, o)
	if isTyped {
		listed, err = c.listIncluding(ctx, kind, key.Namespace)
	}

	found := listed.byKey[key]
	if !isTyped || apierrors.IsForbidden(err) {
		found, err = c.gets.Get(getKey{kind, key, reflect.TypeOf(o)}, func() (client.Object, error) {
			single := o.DeepCopyObject().(client.Object)
			return single, c.Client.Get(ctx, key, single, options...)
		})
	}

	switch {
	case err != nil:
		return err
	case found == nil:
		resource, _ := meta.UnsafeGuessKindToResource(kind)
		return apierrors.NewNotFound(resource.GroupResource(), key.Name)
	}

	reflect.ValueOf(o).Elem().Set(reflect.ValueOf(found.DeepCopyObject()).Elem())
	return nil
}

// List implements [client.Reader]. It supports the index of [pool.Indexed].
func (c *listingClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	want := (&client.ListOptions{}).ApplyOptions(options)
	key, indexed := PoolIndexKey(want)
	kind, err := c.GroupVersionKindFor(list)
	if err != nil || (want.FieldSelector != nil && !indexed) || !c.isTyped(kind, list) {
		return c.Client.List(ctx, list, options...)
	}

	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	listed, err := c.listIncluding(ctx, kind, want.Namespace)
	if err != nil {
		return err
	}

	candidates := listed.ordered
	if indexed {
		candidates = listed.byPool[key]
	}

	var items []runtime.Object
	for _, o := range candidates {
		switch {
		case (want.Namespace != "" && want.Namespace != o.GetNamespace()) || (want.LabelSelector != nil && !want.LabelSelector.Matches(labels.Set(o.GetLabels()))):
		case ptr.Deref(want.UnsafeDisableDeepCopy, false):
			items = append(items, o)
		default:
			items = append(items, o.DeepCopyObject())
		}
	}
	return meta.SetList(list, items)
}

// PoolIndexKey returns the key by which a request selects objects from the index of [pool.Indexed].
func PoolIndexKey(options *client.ListOptions) (key string, found bool) {
	if options.FieldSelector == nil {
		return "", false
	}
	return options.FieldSelector.RequiresExactMatch(pool.IndexName)
}

// isTyped reports whether an object has the Go type of its kind, as opposed to being unstructured or only metadata.
func (c *listingClient) isTyped(kind schema.GroupVersionKind, o runtime.Object) bool {
	return c.Scheme().AllKnownTypes()[kind] == reflect.TypeOf(o).Elem()
}

// listIncluding returns a list that includes the objects of a namespace.
func (c *listingClient) listIncluding(ctx context.Context, kind schema.GroupVersionKind, namespace string) (listedObjects, error) {
	if c.allNamespaces {
		if listed, err := c.listOnce(ctx, kind, ""); !apierrors.IsForbidden(err) {
			return listed, err
		}
	}
	return c.listOnce(ctx, kind, namespace)
}

func (c *listingClient) listOnce(ctx context.Context, kind schema.GroupVersionKind, namespace string) (listedObjects, error) {
	return c.lists.Get(listKey{kind, namespace}, func() (listedObjects, error) {
		objects, err := Objects(ctx, c.Client, kind, client.InNamespace(namespace))
		listed := listedObjects{ordered: objects, byKey: make(map[client.ObjectKey]client.Object, len(objects)), byPool: map[string][]client.Object{}}
		for _, o := range objects {
			listed.byKey[client.ObjectKeyFromObject(o)] = o
			for _, key := range schedules.IndexKeys(o) {
				listed.byPool[key] = append(listed.byPool[key], o)
			}
		}
		return listed, err
	})
}

// Objects lists the objects of a kind.
func Objects(ctx context.Context, c client.Client, kind schema.GroupVersionKind, options ...client.ListOption) ([]client.Object, error) {
	list, err := c.Scheme().New(kind.GroupVersion().WithKind(kind.Kind + "List"))
	if err != nil {
		return nil, err
	}
	if err := c.List(ctx, list.(client.ObjectList), options...); err != nil {
		return nil, err
	}
	return object.ItemsOf(list.(client.ObjectList)), nil
}
