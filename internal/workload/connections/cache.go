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

// Package connections keeps the connections to workload clusters, for large fleets that are mostly idle.
//
// The first use of a Cluster connects to it, and the connection ends when no controller uses it any more. Each
// connection has one Node watch, which all controllers share, and whose renewals show whether the Cluster is reachable.
//
// Cluster API's ClusterCache instead connects to every Cluster, keeps its discovery tables, and probes it 8,640 times a
// day. With 100 Clusters that have no schedule, that takes more than twice the memory.
//
// No method waits for a workload cluster, except [Cache.AwaitFirstAttempt].
package connections

import (
	"context"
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
	"sigs.k8s.io/controller-runtime/pkg/handler"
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

// Health is the result of the attempts to connect to a Cluster. The zero value means that no attempt has ended yet.
type Health struct {
	// WasTried is true once an attempt has ended.
	WasTried bool
	// IsDown is true from a failed attempt or a lost connection until the next connection.
	IsDown bool
	// Cause is the class of the last error while IsDown is true.
	Cause failure.Class
	// LastResponse is the time of the last renewal of the Node watch.
	LastResponse time.Time
}

// Health reports no failure until the connection is given up. It does not count as a use of the Cluster.
func (c *Cache) Health(key client.ObjectKey) Health {
	c.mu.Lock()
	defer c.mu.Unlock()
	if known := c.clusters[key]; known != nil {
		return known.health
	}
	return Health{}
}

// AwaitsNodes reports whether Nodes that could not be read are about to arrive. [Cache.Source] then sends an event, even
// if the attempt fails.
func (c *Cache) AwaitsNodes(key client.ObjectKey) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	known := c.clusters[key]
	switch {
	case known == nil:
		return true
	case known.connection == nil:
		return !known.wasTried()
	default:
		return !apierrors.IsForbidden(known.connection.nodes.problem())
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

// Source returns a source that maps a Cluster to requests when its Nodes become readable or unreachable, when the class
// of its error changes, and before its unused connection is closed. The Cluster has only its name and namespace.
func (c *Cache) Source(requests handler.MapFunc) source.Source {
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
