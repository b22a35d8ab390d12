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

package simulated

import (
	"context"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend"
)

const (
	// workers limits the concurrent requests to each cluster. An unreachable cluster does not block the others.
	workers = 20
	// leftBehind is how long the backend waits for Cluster API to delete the Node of a removed machine. Cluster API gives
	// up after 10 seconds (nodeDeletionTimeoutSeconds).
	leftBehind = 30 * time.Second
	// nodeDeletionTimeout is how long the backend tries to delete the Node of a removed machine.
	nodeDeletionTimeout = 5 * time.Minute
)

// item is a unit of work: the next step of a Node's machine, or a terminating Pod.
type item struct {
	node string
	pod  types.NamespacedName
	uid  types.UID
}

// fleet holds the machines of one cluster, which share a work queue.
type fleet struct {
	cluster client.ObjectKey
	conn    *connection
	queue   workqueue.TypedDelayingInterface[item]
	pods    toolscache.Indexer
	log     logr.Logger
	running sync.WaitGroup

	mu       sync.Mutex
	machines map[string]*machine // by Node
}

// newFleet starts the workers and the Pod informer of a cluster. To stop them, cancel ctx and then call stop.
func newFleet(ctx context.Context, cluster client.ObjectKey, kubeconfig func(context.Context) ([]byte, error)) *fleet {
	f := &fleet{
		cluster:  cluster,
		conn:     &connection{kubeconfig: kubeconfig},
		queue:    workqueue.NewTypedDelayingQueue[item](),
		log:      ctrl.Log.WithName("simulated").WithValues("Cluster", cluster),
		machines: map[string]*machine{},
	}
	pods, informer := f.podInformer()
	f.pods = pods
	for range workers {
		f.running.Go(func() { f.work(ctx) })
	}
	f.running.Go(func() { informer.RunWithContext(logr.NewContext(ctx, f.log)) })
	return f
}

// stop shuts down the queue, and waits until all goroutines have exited. The fleet's context must be done.
func (f *fleet) stop() {
	f.queue.ShutDown()
	f.running.Wait()
}

func (f *fleet) machine(node string) *machine {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.machines[node]
}

func (f *fleet) put(m *machine) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.machines[m.node] = m
}

func (f *fleet) add(m *machine) {
	f.put(m)
	f.queue.Add(item{node: m.node})
	f.seePodsOf(m.node)
}

// drop forgets m, unless another machine has already replaced it.
func (f *fleet) drop(m *machine) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.machines[m.node] == m {
		delete(f.machines, m.node)
	}
}

func (f *fleet) work(ctx context.Context) {
	for {
		i, shutdown := f.queue.Get()
		if shutdown {
			return
		}
		f.do(ctx, i)
		f.queue.Done(i)
	}
}

// do processes i, and requeues it for its next step.
func (f *fleet) do(ctx context.Context, i item) {
	if ctx.Err() != nil {
		return
	}
	if i.pod.Name != "" {
		f.endPod(ctx, i)
		return
	}
	m := f.machine(i.node)
	if m == nil {
		return
	}
	var wait time.Duration
	if m.removed.Load() {
		wait = f.collect(ctx, m)
	} else {
		wait = m.step(ctx, f.log)
	}
	if wait >= 0 {
		f.queue.AddAfter(i, wait)
	}
}

// remove waits for m's current step to finish. It then deletes m's Node at once if fate is DeleteNode and the cluster
// is reachable, and otherwise queues the deletion.
func (f *fleet) remove(ctx context.Context, m *machine, fate backend.NodeFate) {
	m.mu.Lock()
	m.life.removed = time.Now()
	if fate == backend.DeleteNode {
		m.life.collect = m.life.removed
	} else {
		m.life.collect = m.life.removed.Add(leftBehind)
	}
	m.mu.Unlock()
	switch {
	case fate == backend.LeaveNode:
		f.queue.AddAfter(item{node: m.node}, leftBehind)
	case f.conn.mayBeStale():
		f.queue.Add(item{node: m.node})
	default:
		if wait := f.collect(ctx, m); wait >= 0 {
			f.queue.AddAfter(item{node: m.node}, wait)
		}
	}
}

// collect deletes m's Node once that is due, and forgets m. It returns the requeue delay, or a negative value for none.
func (f *fleet) collect(ctx context.Context, m *machine) time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	if wait := time.Until(m.life.collect); m.life.collect.IsZero() || wait > 0 {
		return wait
	}
	if err := m.deleteNode(ctx); err != nil {
		if time.Since(m.life.removed) < nodeDeletionTimeout && !f.conn.over() {
			if m.failed == 0 {
				f.log.Error(err, "Deleting the Node of a removed machine", "Node", m.node)
			}
			return m.backoff()
		}
		f.log.Error(err, "Giving up the Node of a removed machine", "Node", m.node)
	}
	f.drop(m)
	return -1
}
