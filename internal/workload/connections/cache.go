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

// Package connections implements Cluster API's ClusterCache interface for large fleets that are mostly idle.
//
// The first use of a Cluster connects to it, and the connection ends when no controller uses it any more. Each
// connection has one Node watch, which all controllers share, and whose renewals show whether the Cluster is reachable.
// Cluster API's own implementation connects to every Cluster, probes it, and keeps its discovery tables.
//
// No method waits for a workload cluster, except [Cache.AwaitFirstAttempt].
package connections

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/failure"
)

// Options configure a Cache.
type Options struct {
	// Clusters reads Clusters from the manager's cache.
	Clusters client.Reader
	// Scheme contains the types that are read from and written to workload clusters.
	Scheme *runtime.Scheme
	// Config returns the current address, credentials and rate limits for a Cluster.
	Config func(context.Context, client.ObjectKey) (*rest.Config, error)
	// Fingerprint returns a value that changes with the kubeconfig of a Cluster. It is called at each renewal of the
	// Node watch, so it must be cheap.
	Fingerprint func(context.Context, client.ObjectKey) string
	// WatchFilterValue limits connections to Clusters whose cluster.x-k8s.io/watch-filter label has this value.
	WatchFilterValue string
	// Concurrency is the number of Clusters that can be in the process of connecting.
	Concurrency int
}

// Cache holds the connections to workload clusters.
type Cache struct {
	options  Options
	lifetime context.Context
	stop     context.CancelFunc
	// connecting has an element for each running attempt to connect.
	connecting chan struct{}

	mu        sync.Mutex
	clusters  map[client.ObjectKey]*cluster
	listeners []func(client.ObjectKey)
}

var _ clustercache.ClusterCache = &Cache{}

// New returns a Cache that logs with the logger of ctx. Its connections end when [Cache.Start] returns.
func New(ctx context.Context, options Options) *Cache {
	c := &Cache{options: options, connecting: make(chan struct{}, max(options.Concurrency, 1)), clusters: map[client.ObjectKey]*cluster{}}
	c.lifetime, c.stop = context.WithCancel(context.WithoutCancel(ctx))
	return c
}

// use records that a Cluster is needed, and starts to connect to it. The caller must hold the lock.
func (c *Cache) use(key client.ObjectKey) *cluster {
	used := c.clusters[key]
	if used == nil {
		used = c.startCluster(key)
		c.clusters[key] = used
	}
	used.lastUsed = time.Now()
	return used
}

// connection returns the connection to a Cluster. If there is none, the sources get an event when there is one.
func (c *Cache) connection(key client.ObjectKey) (*connection, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	current := c.use(key).connection
	if current == nil {
		return nil, clustercache.ErrClusterNotConnected
	}
	return current, nil
}

// GetClient returns a client that reads Nodes from the cache, and everything else from the API server.
func (c *Cache) GetClient(_ context.Context, key client.ObjectKey) (client.Client, error) {
	current, err := c.connection(key)
	if err != nil {
		return nil, err
	}
	return cachedClient{Client: current.live, nodes: current.nodes}, nil
}

// GetReader is like [Cache.GetClient].
func (c *Cache) GetReader(ctx context.Context, key client.ObjectKey) (client.Reader, error) {
	return c.GetClient(ctx, key)
}

// GetUncachedClient returns a client that sends all requests to the API server.
func (c *Cache) GetUncachedClient(_ context.Context, key client.ObjectKey) (client.Client, error) {
	current, err := c.connection(key)
	if err != nil {
		return nil, err
	}
	return current.live, nil
}

// GetRESTConfig returns the same config for as long as a connection lasts. Its clients share that connection's sockets.
func (c *Cache) GetRESTConfig(_ context.Context, key client.ObjectKey) (*rest.Config, error) {
	current, err := c.connection(key)
	if err != nil {
		return nil, err
	}
	return current.config, nil
}

// Nodes returns the cached Nodes of a Cluster.
func (c *Cache) Nodes(key client.ObjectKey) (*Nodes, error) {
	current, err := c.connection(key)
	if err != nil {
		return nil, err
	}
	return current.nodes, nil
}

// Watch adds a watcher of Nodes, unless the current connection has one of that name.
func (c *Cache) Watch(_ context.Context, key client.ObjectKey, watcher clustercache.Watcher) error {
	current, err := c.connection(key)
	if err != nil {
		return err
	}
	if !isNode(watcher.Object()) {
		return fmt.Errorf("watch %s is for a %T, but only Nodes are cached", watcher.Name(), watcher.Object())
	}
	if _, exists := current.watchers.LoadOrStore(watcher.Name(), true); exists {
		return nil
	}
	if err := watcher.Watch(informers{nodes: current.nodes}); err != nil {
		current.watchers.Delete(watcher.Name())
		return err
	}
	return nil
}

// GetHealthCheckingState treats each renewal of the Node watch as a successful probe. It reports no failure until the
// connection is given up. It does not count as a use of the Cluster.
func (c *Cache) GetHealthCheckingState(_ context.Context, key client.ObjectKey) clustercache.HealthCheckingState {
	c.mu.Lock()
	defer c.mu.Unlock()
	if known := c.clusters[key]; known != nil {
		return known.health
	}
	return clustercache.HealthCheckingState{}
}

// LastFailure returns the class of the last error of an unreachable Cluster, and the zero value for any other Cluster.
func (c *Cache) LastFailure(key client.ObjectKey) failure.Class {
	c.mu.Lock()
	defer c.mu.Unlock()
	known := c.clusters[key]
	if known == nil || known.connection != nil {
		return failure.Class{}
	}
	return known.cause
}

// HasFailed reports whether the Nodes of a Cluster are unreadable for a reason other than an attempt that is still running.
func (c *Cache) HasFailed(key client.ObjectKey) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	known := c.clusters[key]
	switch {
	case known == nil:
		return false
	case known.connection == nil:
		return known.wasTried()
	default:
		return apierrors.IsForbidden(known.connection.nodes.problem())
	}
}

// AwaitFirstAttempt connects to a Cluster, and waits until the first attempt has ended or ctx is done.
func (c *Cache) AwaitFirstAttempt(ctx context.Context, key client.ObjectKey) {
	c.mu.Lock()
	tried := c.use(key).tried
	c.mu.Unlock()
	select {
	case <-tried:
	case <-ctx.Done():
	}
}

// GetClusterSource returns a source that maps a Cluster to requests when its Nodes become readable or unreachable, when
// the class of its error changes, and before its unused connection is closed. The Cluster has only its name and
// namespace. The options are not needed, because the connection to an unreachable Cluster ends.
func (c *Cache) GetClusterSource(_ string, requests func(context.Context, client.Object) []ctrl.Request, _ ...clustercache.GetClusterSourceOption) source.Source {
	return source.Func(func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[ctrl.Request]) error {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.listeners = append(c.listeners, func(key client.ObjectKey) {
			for _, req := range requests(ctx, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}) {
				queue.Add(req)
			}
		})
		return nil
	})
}

// notify sends an event to all sources. The caller must not hold the lock.
func (c *Cache) notify(key client.ObjectKey) {
	c.mu.Lock()
	listeners := slices.Clone(c.listeners)
	c.mu.Unlock()
	for _, listener := range listeners {
		listener(key)
	}
}
