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

// Package watchcache is a low-memory alternative to informers for watching a few objects in many clusters.
//
// Hundreds of workload clusters need thousands of watches, most of which are idle for weeks. Informers,
// or even bare client-go reflectors, would use most of the manager's memory. Here each watch costs one
// goroutine and a 512-byte buffer.
//
// The cache does not paginate. It keeps serving old data while the API server is unreachable, so callers must check
// connectivity.
package watchcache

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/watch"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/watchloop"
)

// Resource selects the objects of one kind.
type Resource struct {
	// Kind must have a regular plural, because the resource name is derived from it without discovery.
	Kind schema.GroupVersionKind
	// Namespace, LabelSelector and FieldSelector restrict the objects that are listed and watched. Each may be empty.
	Namespace, LabelSelector, FieldSelector string
	// MetadataOnly requests PartialObjectMetadata instead of whole objects.
	MetadataOnly bool
}

// Options configure a Cache. All fields are required.
type Options struct {
	// Resources lists the kinds to watch. Each kind may appear once.
	Resources []Resource
	// Decode converts an object's JSON to the form in which it is cached.
	Decode func(kind schema.GroupVersionKind, data []byte) (client.Object, error)
	// OnChange is called after the cache has changed. It must not block.
	OnChange func()
	// ConfigValid is called before each list request. The whole cache stops if it returns false.
	ConfigValid func(context.Context) bool
}

// Cache holds the watched objects of one API server. It is safe for concurrent use.
type Cache struct {
	options    Options
	restClient *rest.RESTClient
	cancel     context.CancelFunc

	mu      sync.Mutex
	objects map[schema.GroupVersionKind]map[types.UID]client.Object
}

// Start returns a Cache that fills in the background. It runs until ctx is done or Stop is called.
func Start(ctx context.Context, config *rest.Config, options Options) (*Cache, error) {
	watchConfig := rest.CopyConfig(config)
	watchConfig.Timeout = 0 // Each request has its own deadline.
	watchConfig.NegotiatedSerializer = clientgoscheme.Codecs
	restClient, err := rest.UnversionedRESTClientFor(watchConfig)
	if err != nil {
		return nil, fmt.Errorf("creating the watch client: %w", err)
	}

	c := &Cache{
		options: options, restClient: restClient,
		objects: map[schema.GroupVersionKind]map[types.UID]client.Object{},
	}

	ctx, c.cancel = context.WithCancel(ctx)
	for i := range options.Resources {
		resource := &options.Resources[i]
		go watchloop.Run(ctx, source{Cache: c, resource: resource}, func(err error) {
			watchloop.LogFailure(ctx, err, resource.Kind.Kind)
		})
	}
	return c, nil
}

// Stop closes all watches.
func (c *Cache) Stop() { c.cancel() }

// HasSynced reports whether every resource has been listed at least once.
func (c *Cache) HasSynced() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.objects) == len(c.options.Resources)
}

// List returns the cached objects of a kind. They are shared and must not be modified.
func (c *Cache) List(kind schema.GroupVersionKind) []client.Object {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Collect(maps.Values(c.objects[kind]))
}

// newRequest builds a GET request for a resource. If only metadata is needed, it asks for a response
// of kind metadataKind.
func (c *Cache) newRequest(resource *Resource, metadataKind string) *rest.Request {
	root, accept := "/apis", "application/json"
	if resource.Kind.Group == "" {
		root = "/api"
	}
	if resource.MetadataOnly {
		accept += ";as=" + metadataKind + ";g=meta.k8s.io;v=v1"
	}
	gvr, _ := meta.UnsafeGuessKindToResource(resource.Kind)
	return c.restClient.Get().AbsPath(root, gvr.Group, gvr.Version).Namespace(resource.Namespace).Resource(gvr.Resource).
		SetHeader("Accept", accept).Param("labelSelector", resource.LabelSelector).Param("fieldSelector", resource.FieldSelector)
}

// source is the [watchloop.Source] of one resource.
type source struct {
	*Cache
	resource *Resource
}

func (s source) List(ctx context.Context) (version string, err error) {
	if !s.options.ConfigValid(ctx) {
		s.Stop()
		return "", context.Canceled
	}

	data, err := s.newRequest(s.resource, "PartialObjectMetadataList").Timeout(watchloop.ListTimeout).DoRaw(ctx)
	if err != nil {
		return "", err
	}

	list := &metav1.List{}
	if err := utiljson.Unmarshal(data, list); err != nil {
		return "", err
	}

	objects := map[types.UID]client.Object{}
	for _, item := range list.Items {
		o, err := s.options.Decode(s.resource.Kind, item.Raw)
		if err != nil {
			return "", err
		}
		objects[o.GetUID()] = o
	}

	s.mu.Lock()
	s.objects[s.resource.Kind] = objects
	s.mu.Unlock()
	s.options.OnChange()
	return list.ResourceVersion, nil
}

func (s source) Watch(ctx context.Context, after string, timeoutSeconds int64, onEvent func(version string)) error {
	stream, err := s.newRequest(s.resource, "PartialObjectMetadata").Param("watch", "true").Param("resourceVersion", after).
		Param("allowWatchBookmarks", "true").Param("timeoutSeconds", fmt.Sprint(timeoutSeconds)).Stream(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = stream.Close() }()
	lines := bufio.NewReaderSize(stream, 512)
	for {
		// Wait for data here to save memory. Waiting inside handleNextEvent would double the stack size of every
		// idle watch goroutine.
		if _, err := lines.Peek(1); errors.Is(err, io.EOF) {
			return nil
		}
		version, err := s.handleNextEvent(lines)
		if err != nil {
			return err
		}
		onEvent(version)
	}
}

// handleNextEvent reads one watch event, applies it to the cache, and returns its resourceVersion.
func (s source) handleNextEvent(lines *bufio.Reader) (version string, err error) {
	line, err := lines.ReadBytes('\n')
	if err != nil {
		return "", err
	}

	event := &metav1.WatchEvent{}
	if err := utiljson.Unmarshal(line, event); err != nil {
		return "", err
	}

	switch watch.EventType(event.Type) {
	case watch.Error:
		failed := &apierrors.StatusError{}
		if err := utiljson.Unmarshal(event.Object.Raw, &failed.ErrStatus); err != nil {
			return "", err
		}
		return "", failed
	case watch.Bookmark:
		bookmark := &metav1.PartialObjectMetadata{}
		err := utiljson.Unmarshal(event.Object.Raw, bookmark)
		return bookmark.ResourceVersion, err
	}

	o, err := s.options.Decode(s.resource.Kind, event.Object.Raw)
	if err != nil {
		return "", err
	}

	s.mu.Lock()
	if event.Type == string(watch.Deleted) {
		delete(s.objects[s.resource.Kind], o.GetUID())
	} else {
		s.objects[s.resource.Kind][o.GetUID()] = o
	}

	s.mu.Unlock()
	s.options.OnChange()
	return o.GetResourceVersion(), nil
}
