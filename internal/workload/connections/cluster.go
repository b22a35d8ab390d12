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
	"errors"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/failure"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/watchloop"
)

// Failed attempts to connect are repeated with exponential backoff between these delays, plus jitter.
const (
	minRetryDelay = time.Second
	maxRetryDelay = 25 * time.Second
	retryJitter   = 0.2
)

// cluster is a Cluster that a controller needs. One goroutine keeps it connected.
type cluster struct {
	key  client.ObjectKey
	stop context.CancelFunc
	// changed has an element if the Cluster has changed since the last attempt.
	changed chan struct{}
	// tried is closed when the first attempt has ended, or was not possible.
	tried chan struct{}

	// The lock of the Cache guards the remaining fields. uid is empty until the Cluster is connectable.
	uid        types.UID
	lastUsed   time.Time
	connection *connection
	health     Health
}

func (k *cluster) wake() {
	select {
	case k.changed <- struct{}{}:
	default:
	}
}

func (k *cluster) wasTried() bool {
	select {
	case <-k.tried:
		return true
	default:
		return false
	}
}

func (c *Cache) startCluster(key client.ObjectKey) *cluster {
	ctx, stop := context.WithCancel(ctrl.LoggerInto(c.lifetime, ctrl.LoggerFrom(c.lifetime, "controller", "clustercache", "Cluster", klog.KRef(key.Namespace, key.Name))))
	k := &cluster{key: key, stop: stop, changed: make(chan struct{}, 1), tried: make(chan struct{})}
	go c.keepConnected(ctx, k)
	return k
}

// keepConnected connects to a Cluster again and again, until ctx is done.
func (c *Cache) keepConnected(ctx context.Context, k *cluster) {
	for delay := minRetryDelay; ctx.Err() == nil; delay = min(2*delay, maxRetryDelay) {
		if c.admit(ctx, k) {
			wasReached, err := c.runConnection(ctx, k)
			if wasReached {
				delay = minRetryDelay
			}
			needsNewCredentials := apierrors.IsUnauthorized(err) || errors.Is(err, errKubeconfigChanged)
			if wasReached && needsNewCredentials {
				continue // The kubeconfig may have been rotated, so this is no outage yet.
			}
			c.recordFailure(ctx, k, err)
		} else if !k.wasTried() {
			close(k.tried)
			c.notify(k.key)
		}
		watchloop.Sleep(ctx, minRetryDelay)
		select {
		case <-ctx.Done():
		case <-k.changed:
		case <-time.After(wait.Jitter(delay, retryJitter) - minRetryDelay):
		}
	}
}

// admit reports whether the Cluster is connectable, and if so records its UID.
func (c *Cache) admit(ctx context.Context, k *cluster) bool {
	object := &clusterv1.Cluster{}
	if err := c.options.Clusters.Get(ctx, k.key, object, client.UnsafeDisableDeepCopy); err != nil || !c.isConnectable(object) {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	k.uid = object.UID
	return true
}

// runConnection connects with the current kubeconfig, and watches the Nodes until that fails for good.
func (c *Cache) runConnection(ctx context.Context, k *cluster) (wasReached bool, err error) {
	select {
	case c.connecting <- struct{}{}:
	case <-ctx.Done():
		return false, ctx.Err()
	}

	endAttempt := sync.OnceFunc(func() { <-c.connecting })
	defer endAttempt()
	opened, err := c.connect(ctx, k.key)
	if err != nil {
		return false, err
	}

	watch := &nodeWatch{connection: opened, onResponse: func(nodesChanged bool) {
		wasReached = true
		endAttempt()
		c.recordResponse(ctx, k, opened, nodesChanged)
	}}
	watch.hasNewKubeconfig = func() bool { return c.hasNewKubeconfig(ctx, k.key, opened) }
	err = opened.retries.Annotate(watchloop.Loop(ctx, watch))
	if !wasReached {
		opened.close()
	}
	return wasReached, err
}

// recordResponse makes a connection the current one. nodesChanged is true if the Nodes became readable or forbidden.
func (c *Cache) recordResponse(ctx context.Context, k *cluster, current *connection, nodesChanged bool) {
	previous, isRecorded := c.record(ctx, k, current, Health{WasTried: true, LastResponse: time.Now()})
	isNew := previous != current
	if isNew {
		ctrl.LoggerFrom(ctx).V(2).Info("Connected")
	}
	if isRecorded && (isNew || nodesChanged) {
		c.notify(k.key)
	}
}

// recordFailure ends the current connection, if there is one.
func (c *Cache) recordFailure(ctx context.Context, k *cluster, err error) {
	cause := failure.ClassOf(err)
	c.mu.Lock()
	last := k.health
	c.mu.Unlock()
	isNews := !last.IsDown || cause != last.Cause

	_, isRecorded := c.record(ctx, k, nil, Health{WasTried: true, IsDown: true, Cause: cause, LastResponse: last.LastResponse})
	switch {
	case !isRecorded:
	case isNews:
		ctrl.LoggerFrom(ctx).Error(err, "The workload cluster is unreachable; will retry")
		c.notify(k.key)
	default:
		ctrl.LoggerFrom(ctx).V(2).Info("The workload cluster is still unreachable", "error", err.Error())
	}
}

// record stores the state of a Cluster, unless it was removed, and closes a connection that is no longer current.
func (c *Cache) record(ctx context.Context, k *cluster, current *connection, health Health) (previous *connection, isRecorded bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	previous = k.connection
	if ctx.Err() != nil {
		return previous, false
	}

	k.connection = current
	k.health = health
	if previous != nil && previous != current {
		previous.close()
	}
	if !k.wasTried() {
		close(k.tried)
	}

	exportMetrics(k.key, current != nil)
	return previous, true
}
