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

package availability

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// probeTimeout keeps a hanging conversion webhook from delaying the start of the manager.
const probeTimeout = 10 * time.Second

// scopedCache is a cache that knows its namespaces, and reports the errors of its informers.
type scopedCache struct {
	cache.Cache
	namespaces []string
	// failures holds the channels of failuresOf.
	failures sync.Map
}

// NewCache is like cache.New, but lets [For] check permissions in exactly the namespaces that the cache watches, and
// repeat a check only after an informer has failed.
func NewCache(cfg *rest.Config, options cache.Options) (_ cache.Cache, err error) {
	c := &scopedCache{namespaces: slices.Sorted(maps.Keys(options.DefaultNamespaces))}
	if len(c.namespaces) == 0 {
		c.namespaces = []string{metav1.NamespaceAll}
	}

	handle := options.DefaultWatchErrorHandler
	if handle == nil {
		handle = toolscache.DefaultWatchErrorHandler
	}

	options.DefaultWatchErrorHandler = func(ctx context.Context, r *toolscache.Reflector, err error) {
		handle(ctx, r, err)
		select {
		case c.failuresOf(r.TypeDescription()) <- time.Now():
		default: // A check is already due.
		}
	}

	c.Cache, err = cache.New(cfg, options)
	return c, err
}

// failuresOf returns a channel that has an element after an informer for the named Go type has failed.
func (c *scopedCache) failuresOf(typeName string) chan time.Time {
	failures, _ := c.failures.LoadOrStore(typeName, make(chan time.Time, 1))
	return failures.(chan time.Time)
}

// prober finds out whether an informer would work, by sending the same kinds of requests.
type prober struct {
	api    metadata.Interface
	mapper meta.RESTMapper
	// namespaces is nil if the cache does not come from NewCache.
	namespaces []string
}

func newProber(mgr manager.Manager) (prober, error) {
	api, err := metadata.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return prober{}, fmt.Errorf("creating the client that checks the availability of APIs: %w", err)
	}
	p := prober{api: api, mapper: mgr.GetRESTMapper()}
	if scoped, is := mgr.GetCache().(*scopedCache); is {
		p.namespaces = scoped.namespaces
	}
	return p, nil
}

// probe returns nil if the kind is available.
func (p prober) probe(ctx context.Context, k *kind) *Error {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	_, err := p.mapper.RESTMapping(k.gvk().GroupKind(), k.version.Version)
	if err == nil {
		err = p.read(ctx, k.resource())
	}
	switch {
	case err == nil:
		return nil
	case apierrors.IsForbidden(err):
		return &Error{k, forbidden, err}
	case (meta.IsNoMatchError(err) || apierrors.IsNotFound(err)) && p.lacksCRD(ctx, k):
		return &Error{k, notInstalled, err}
	default:
		return &Error{k, failing, err}
	}
}

// lacksCRD confirms that a kind that is not served has no objects. An API server that has just started does not
// serve all of its CRDs yet. Without permission to read CRDs, discovery is the only evidence.
func (p prober) lacksCRD(ctx context.Context, k *kind) bool {
	definitions := p.api.Resource(apiextensionsv1.SchemeGroupVersion.WithResource("customresourcedefinitions"))
	_, err := definitions.Get(ctx, k.resource().GroupResource().String(), metav1.GetOptions{})
	return apierrors.IsNotFound(err) || apierrors.IsForbidden(err)
}

func (p prober) read(ctx context.Context, resource schema.GroupVersionResource) error {
	if p.namespaces == nil {
		err := p.readIn(ctx, metav1.NamespaceAll, resource)
		if apierrors.IsForbidden(err) && apierrors.IsForbidden(p.readIn(ctx, metav1.NamespaceAll, corev1.SchemeGroupVersion.WithResource("secrets"))) {
			return nil // Every release reads Secrets, so the program has its permissions in namespaces that are unknown here.
		}
		return err
	}

	for _, namespace := range p.namespaces {
		if err := p.readIn(ctx, namespace, resource); err != nil {
			return err
		}
	}
	return nil
}

func (p prober) readIn(ctx context.Context, namespace string, resource schema.GroupVersionResource) error {
	objects := p.api.Resource(resource).Namespace(namespace)
	list, err := objects.List(ctx, metav1.ListOptions{Limit: 1})
	if err != nil {
		return err
	}
	changes, err := objects.Watch(ctx, metav1.ListOptions{ResourceVersion: list.ResourceVersion})
	if err == nil {
		changes.Stop()
	}
	return err
}
