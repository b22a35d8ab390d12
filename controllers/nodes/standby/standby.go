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

// Package standby lets the manager stand in for Aether's guard, as a further replica that needs no Node. Declared taints and
// schedules take away the Nodes on which the guard's Pods run.
//
// The standby takes the steps of package replica, so the rules in package guard apply. It differs from a guard Pod only in
// when it writes:
//
//   - It taints a new or rebooted Node at once, whether or not a guard runs. The guard may have gone down with that Node.
//   - It taints a Node for a missing agent only while no guard is available. Two replicas could together exceed maxClosed.
//   - It leaves a Node with the pending taint alone. The write that ends the hold adds Aether's taint, and also the declared
//     taints that decide whether an agent can run there.
//
// A Standby lasts for one connection, so a reconnect is like the restart of a replica.
package standby

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/events"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const (
	// fieldManager identifies the standby's writes and Events in workload clusters.
	fieldManager = "5spot-guard"
	// workers is the number of Nodes of one cluster that can be written at the same time.
	workers = 10
	// Failed writes are retried with exponential backoff between these delays. They are short, because the Node accepts Pods
	// in the meantime.
	minRetryDelay = 50 * time.Millisecond
	maxRetryDelay = 10 * time.Second
)

// Applied holds Aether's workloads as the cluster has them. Each is nil if it does not exist, and must not be modified.
type Applied struct {
	Agents *appsv1.DaemonSet
	Guard  *appsv1.Deployment
}

// Options connects a Standby to its cluster and its AetherInstallation. All fields are required.
type Options struct {
	Cluster  client.ObjectKey
	Clusters workload.Clusters
	// Clock is compared with the creation times of Nodes, so the manager passes the real clock.
	Clock clock.PassiveClock
	// Applied reads from a cache. isKnown is false until that cache has synced.
	Applied func() (applied Applied, isKnown bool)
	// MayWrite reports whether the Cluster and its AetherInstallation allow changes to Nodes now.
	MayWrite func() bool
	// OnChange is called when the result of [Standby.ReplacesGuard] has changed. It must not block.
	OnChange func()
}

// Standby guards the Nodes of one workload cluster.
type Standby struct {
	options  Options
	replica  replica.Replica
	recorder record.EventRecorder
	// queue holds the names of the Nodes to evaluate, and wholeCluster.
	queue workqueue.TypedRateLimitingInterface[string]
	// reviewed belongs to the worker that processes wholeCluster.
	reviewed review

	// mu guards the fields Synced and Err of the informers. It is never held during a request.
	mu          sync.Mutex
	nodes, pods *workload.Informer
}

// Start guards the Nodes of a cluster until ctx is done. It shares the connection's watch of Nodes, and adds one of Aether's Pods.
func Start(ctx context.Context, connection workload.Connection, options Options) (*Standby, error) {
	api, err := connection.WatchClient()
	if err != nil {
		return nil, fmt.Errorf("creating the watch client: %w", err)
	}

	s := newStandby(options)
	s.recorder = &events.Recorder{
		Lifetime: ctx, Sink: &typedcorev1.EventSinkImpl{Interface: api.Core.Events("")}, Scheme: clientgoscheme.Scheme, Component: fieldManager,
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	watches := workload.Watches{Lifetime: ctx, Lock: &s.mu, OnSync: s.Refresh}
	shareNode := func(node *corev1.Node) *corev1.Node { return node }
	s.nodes = options.Clusters.StartNodeInformer(watches, options.Cluster, shareNode, s.observeNode)
	s.pods = workload.StartInformer(watches, api.Core.Pods(agent.Namespace), podSelector, trimPod, podIndexers, s.observePod)

	context.AfterFunc(ctx, s.queue.ShutDown)
	go s.run(ctx)
	return s, nil
}

func newStandby(options Options) *Standby {
	backoff := workqueue.NewTypedItemExponentialFailureRateLimiter[string](minRetryDelay, maxRetryDelay)
	return &Standby{options: options, queue: workqueue.NewTypedRateLimitingQueue(backoff)}
}

// Refresh must be called when a result of Options.Applied or Options.MayWrite may have changed.
func (s *Standby) Refresh() { s.queue.Add(wholeCluster) }

func (s *Standby) observeNode(before, after *corev1.Node) {
	if after == nil {
		s.replica.Store.Forget(before)
		s.Refresh()
		return
	}

	s.replica.Store.Observe(gate.Aether, after, s.options.Clock.Now())
	s.queue.Add(after.Name)
}

func (s *Standby) observePod(before, after *corev1.Pod) {
	pod := cmp.Or(after, before)
	switch {
	case isGuard(pod):
		s.Refresh()
	case pod.Spec.NodeName != "":
		s.queue.Add(pod.Spec.NodeName)
	}
}

// watchState reports whether the watches have listed their objects, and whether one of them is failing.
func (s *Standby) watchState() (hasSynced, isFailing bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.nodes.Synced && s.pods.Synced, s.nodes.Err != nil || s.pods.Err != nil
}

// isCurrent reports whether the caches can be trusted.
func (s *Standby) isCurrent() bool {
	hasSynced, isFailing := s.watchState()
	_, isKnown := s.options.Applied()
	return hasSynced && !isFailing && isKnown
}

// run processes the queue until it is shut down. An idle cluster has no workers.
func (s *Standby) run(ctx context.Context) {
	var running errgroup.Group
	running.SetLimit(workers)
	for {
		item, isShutDown := s.queue.Get()
		if isShutDown || ctx.Err() != nil {
			break
		}
		running.Go(func() error {
			s.process(ctx, item)
			return nil
		})
	}

	_ = running.Wait() // The workers return no errors.
	longestGated.DeleteLabelValues(s.options.Cluster.Namespace, s.options.Cluster.Name)
}

// process reconciles an item of the queue, and requeues it if needed.
func (s *Standby) process(ctx context.Context, item string) {
	defer s.queue.Done(item)
	if item != wholeCluster {
		ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Node", klog.KRef("", item)))
	}

	requeueAfter, err := s.reconcile(workload.WithRequestTimeout(ctx), item)
	if err != nil {
		logFailure(ctx, err)
		s.queue.AddRateLimited(item)
		return
	}

	s.queue.Forget(item)
	if requeueAfter > 0 {
		s.queue.AddAfter(item, requeueAfter)
	}
}

func (s *Standby) reconcile(ctx context.Context, item string) (requeueAfter time.Duration, err error) {
	if item == wholeCluster {
		return s.review(ctx)
	}
	if !s.replica.Store.Initialized.Load() {
		return 0, nil // The first review enqueues all Nodes.
	}

	s.queue.AddAfter(wholeCluster, reviewDelay)
	if !s.isCurrent() {
		return gate.RecheckInterval, nil
	}
	return s.replica.Reconcile(ctx, host{s}, item, s.options.Clock.Now())
}

// logFailure logs an error, unless a Node has only changed, or the connection has ended. The manager reports an outage elsewhere.
func logFailure(ctx context.Context, err error) {
	isExpected := apierrors.IsConflict(err) || errors.Is(err, clustercache.ErrClusterNotConnected)
	if !isExpected && ctx.Err() == nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to guard the Nodes for Aether; will retry")
	}
}
