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

package connections

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// cachedClient reads Nodes from the cache. It fails instead of waiting for them, or returning outdated ones.
type cachedClient struct {
	client.Client
	nodes *Nodes
}

func isNode(o client.Object) bool {
	_, is := o.(*corev1.Node)
	return is
}

func (c cachedClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	if !isNode(o) {
		return c.Client.Get(ctx, key, o, options...)
	}
	if err := c.nodes.problem(); err != nil {
		return err
	}

	node := c.nodes.get(key.Name)
	if node == nil {
		return apierrors.NewNotFound(corev1.Resource("nodes"), key.Name)
	}

	*o.(*corev1.Node) = copyOf(node, (&client.GetOptions{}).ApplyOptions(options).UnsafeDisableDeepCopy)
	return nil
}

// List passes a request with a selector to the API server.
func (c cachedClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	nodes, isNodeList := list.(*corev1.NodeList)
	asked := (&client.ListOptions{}).ApplyOptions(options)
	if !isNodeList || asked.LabelSelector != nil || asked.FieldSelector != nil {
		return c.Client.List(ctx, list, options...)
	}
	if err := c.nodes.problem(); err != nil {
		return err
	}

	all := c.nodes.Store.List()
	nodes.Items = make([]corev1.Node, len(all))
	for i, node := range all {
		nodes.Items[i] = copyOf(node.(*corev1.Node), asked.UnsafeDisableDeepCopy)
	}
	return nil
}

func copyOf(node *corev1.Node, shallow *bool) corev1.Node {
	if ptr.Deref(shallow, false) {
		return *node
	}
	return *node.DeepCopy()
}

// informers is the part of controller-runtime's cache that a source of Nodes uses.
type informers struct {
	ctrlcache.Cache
	nodes *Nodes
}

func (i informers) GetInformer(context.Context, client.Object, ...ctrlcache.InformerGetOption) (ctrlcache.Informer, error) {
	return informer{nodes: i.nodes}, nil
}

func (informers) WaitForCacheSync(context.Context) bool { return true }

// informer calls its handlers directly. A shared informer would run three goroutines for each.
type informer struct {
	ctrlcache.Informer
	nodes *Nodes
}

func (i informer) AddEventHandlerWithOptions(handler toolscache.ResourceEventHandler, _ toolscache.HandlerOptions) (toolscache.ResourceEventHandlerRegistration, error) {
	i.nodes.Subscribe(Subscriber{Handler: handler})
	return registration{}, nil
}

// registration belongs to a handler that has received the cached Nodes.
type registration struct {
	toolscache.ResourceEventHandlerRegistration
}

func (registration) HasSynced() bool { return true }
