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

// Package listing answers the reads of a command with a number of requests that does not depend on the number of objects.
package listing

import (
	"context"
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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

// Client answers reads from one list of each kind, and does not see later changes. Unlike an informer cache, it needs
// no watch permission, and it falls back to narrower requests if the user may not list a kind.
type Client struct {
	client.Client
	namespace string
	lists     memo.Cache[listKey, listedObjects]
	gets      memo.Cache[getKey, client.Object]
	// firstReads holds the key of the first object that was read of each kind, or an empty key if the first read was a list.
	firstReads memo.Cache[listKey, client.ObjectKey]
}

// NewClient returns a client for a command that works in a namespace, or in all if that is empty. To read any other
// namespace, the client lists a kind across all of them.
func NewClient(c client.Client, namespace string) *Client {
	return &Client{Client: c, namespace: namespace}
}

type getKey struct {
	kind   schema.GroupVersionKind
	object client.ObjectKey
	goType reflect.Type
}

type listKey struct {
	kind      form
	namespace string
}

// form is a kind, and whether only the metadata of its objects is read.
type form struct {
	schema.GroupVersionKind
	onlyMetadata bool
}

type listedObjects struct {
	ordered []client.Object
	byKey   map[client.ObjectKey]client.Object
	byPool  map[string][]client.Object
}

// Prefetch starts to list the kinds concurrently. A read waits only for its own kind, and returns any error.
// The channel receives the result of each list, and is closed after the last one. Callers need not read from it.
func (c *Client) Prefetch(ctx context.Context, namespace string, kinds ...schema.GroupVersionKind) <-chan error {
	results := make(chan error, len(kinds))
	var lists sync.WaitGroup
	for _, gvk := range kinds {
		kind := form{GroupVersionKind: gvk}
		c.noteRead(kind, client.ObjectKey{Namespace: namespace})
		lists.Go(func() {
			_, err := c.listIncluding(ctx, kind, namespace)
			results <- err
		})
	}

	go func() {
		lists.Wait()
		close(results)
	}()
	return results
}

// Get implements [client.Reader]. It lists a kind when a second object is read, because a list of Machines or Nodes can
// be large. It never lists Secrets, so that only the required credentials are read.
func (c *Client) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	gvk, err := c.GroupVersionKindFor(o)
	isSecret := gvk == corev1.SchemeGroupVersion.WithKind("Secret")
	if isSecret || err != nil {
		return c.Client.Get(ctx, key, o, options...)
	}

	_, onlyMetadata := o.(*metav1.PartialObjectMetadata)
	kind := form{gvk, onlyMetadata}

	getSingle := func() (client.Object, error) {
		return c.gets.Get(getKey{gvk, key, reflect.TypeOf(o)}, func() (client.Object, error) {
			single := o.DeepCopyObject().(client.Object)
			return single, c.Client.Get(ctx, key, single, options...)
		})
	}

	var found client.Object
	isListable := onlyMetadata || c.isTyped(gvk, o)
	isSingle := !isListable || c.noteRead(kind, key)
	if isSingle {
		found, err = getSingle()
	}
	if !isSingle || (isListable && apierrors.IsForbidden(err)) {
		var listed listedObjects
		listed, err = c.listIncluding(ctx, kind, key.Namespace)
		found = listed.byKey[key]
		if apierrors.IsForbidden(err) || IsDecodingError(err) { // One broken object must not hide the others.
			found, err = getSingle()
		}
	}

	switch {
	case err != nil:
		return err
	case found == nil:
		plural, _ := meta.UnsafeGuessKindToResource(gvk)
		return apierrors.NewNotFound(plural.GroupResource(), key.Name)
	}

	reflect.ValueOf(o).Elem().Set(reflect.ValueOf(found.DeepCopyObject()).Elem())
	return nil
}

// noteRead reports whether the key is the first that was read of its kind. The key of a list has no name.
func (c *Client) noteRead(kind form, key client.ObjectKey) bool {
	first, _ := c.firstReads.Get(listKey{kind, c.scopeOf(key.Namespace)}, func() (client.ObjectKey, error) { return key, nil })
	return first == key
}

// List implements [client.Reader]. It supports the index of [pool.Indexed]. It passes on a request for Pods, because
// those of all namespaces are too many.
func (c *Client) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	want := (&client.ListOptions{}).ApplyOptions(options)
	key, indexed := PoolIndexKey(want)
	_, isPods := list.(*corev1.PodList)
	listKind, err := c.GroupVersionKindFor(list)
	if err != nil || isPods || (want.FieldSelector != nil && !indexed) || !c.isTyped(listKind, list) {
		return c.Client.List(ctx, list, options...)
	}

	kind := form{GroupVersionKind: listKind.GroupVersion().WithKind(strings.TrimSuffix(listKind.Kind, "List"))}
	c.noteRead(kind, client.ObjectKey{Namespace: want.Namespace})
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
		isElsewhere := want.Namespace != "" && o.GetNamespace() != "" && o.GetNamespace() != want.Namespace
		switch {
		case isElsewhere || (want.LabelSelector != nil && !want.LabelSelector.Matches(labels.Set(o.GetLabels()))):
		case ptr.Deref(want.UnsafeDisableDeepCopy, false):
			items = append(items, o)
		default:
			items = append(items, o.DeepCopyObject())
		}
	}
	return meta.SetList(list, items)
}

// HasIndex lets package bookings use the index of [pool.Indexed].
func (*Client) HasIndex(_ client.Object, name string) bool { return name == pool.IndexName }

// PoolIndexKey returns the key by which a request selects objects from the index of [pool.Indexed].
func PoolIndexKey(options *client.ListOptions) (key string, found bool) {
	if options.FieldSelector == nil {
		return "", false
	}
	return options.FieldSelector.RequiresExactMatch(pool.IndexName)
}

// isTyped reports whether an object has the Go type of its kind, as opposed to being unstructured or only metadata.
func (c *Client) isTyped(kind schema.GroupVersionKind, o runtime.Object) bool {
	return c.Scheme().AllKnownTypes()[kind] == reflect.TypeOf(o).Elem()
}

// scopeOf returns the namespace of the list that answers a read in a namespace.
func (c *Client) scopeOf(namespace string) string {
	if namespace == c.namespace {
		return namespace
	}
	return metav1.NamespaceAll
}

// listIncluding returns a list that includes the objects of a namespace.
func (c *Client) listIncluding(ctx context.Context, kind form, namespace string) (listedObjects, error) {
	listed, err := c.listOnce(ctx, kind, c.scopeOf(namespace))
	if apierrors.IsForbidden(err) {
		return c.listOnce(ctx, kind, namespace)
	}
	return listed, err
}

func (c *Client) listOnce(ctx context.Context, kind form, namespace string) (listedObjects, error) {
	return c.lists.Get(listKey{kind, namespace}, func() (listedObjects, error) {
		read := Objects
		if kind.onlyMetadata {
			read = metadataOfObjects
		}
		objects, err := read(ctx, c.Client, kind.GroupVersionKind, client.InNamespace(namespace))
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

// metadataOfObjects is like [Objects] for a kind without a Go type, such as a provider's template.
func metadataOfObjects(ctx context.Context, c client.Client, kind schema.GroupVersionKind, options ...client.ListOption) ([]client.Object, error) {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	err := c.List(ctx, list, options...)
	return object.ItemsOf(list), err
}

// IsDecodingError reports whether a response has a number, a time or a quantity that does not fit its Go type.
func IsDecodingError(err error) bool {
	isWrongQuantity := errors.Is(err, resource.ErrFormatWrong) || errors.Is(err, resource.ErrSuffix)
	return errors.As(err, new(*json.UnmarshalTypeError)) || errors.As(err, new(*time.ParseError)) || isWrongQuantity
}
