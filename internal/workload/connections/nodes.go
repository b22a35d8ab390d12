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
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"unique"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/watchloop"
)

// ErrStale is the result of reading a cached Node while the Node watch is failing.
var ErrStale = errors.New("the Node watch is interrupted")

// Nodes holds the Nodes of one connection, and passes their changes to subscribers.
type Nodes struct {
	// Store holds Nodes, which must not be modified. Only the watch writes to it.
	Store toolscache.Indexer

	// failure points to the reason why the Store may be outdated, or to nil.
	failure atomic.Pointer[error]

	// mu is held during each change and its callbacks. Readers do not need it.
	mu          sync.Mutex
	subscribers []*Subscriber
}

// Subscriber receives the changes of Nodes. Its functions must return quickly, and are never called concurrently.
type Subscriber struct {
	Handler toolscache.ResourceEventHandler
	// OnProblem is optional. It receives nil when the Handler has got all Nodes, and otherwise why the watch is failing.
	OnProblem func(error)
}

func newNodes() *Nodes {
	n := &Nodes{Store: toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, toolscache.Indexers{hostIndex: hostKeys})}
	n.failure.Store(new(ErrStale))
	return n
}

// Subscribe passes the current state to s, and then each change until the returned function is called.
func (n *Nodes) Subscribe(s Subscriber) (unsubscribe func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, node := range n.Store.List() {
		s.Handler.OnAdd(node, true)
	}

	if s.OnProblem != nil {
		s.OnProblem(n.problem())
	}

	n.subscribers = append(n.subscribers, &s)
	return func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.subscribers = slices.DeleteFunc(n.subscribers, func(other *Subscriber) bool { return other == &s })
	}
}

// problem returns why the Nodes may be outdated, or nil.
func (n *Nodes) problem() error {
	return *n.failure.Load()
}

func (n *Nodes) setProblem(problem error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.problem() == nil && problem == nil {
		return
	}

	n.failure.Store(&problem)
	for _, s := range n.subscribers {
		if s.OnProblem != nil {
			s.OnProblem(problem)
		}
	}
}

func (n *Nodes) get(name string) *corev1.Node {
	item, _, _ := n.Store.GetByKey(name) // The methods of the Store fail only for an object without metadata.
	node, _ := item.(*corev1.Node)
	return node
}

// change calls one of the methods of a Store that notifies the current subscribers.
func (n *Nodes) change(apply func(watchloop.Store)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	store := watchloop.Store{Objects: n.Store}
	for _, s := range n.subscribers {
		store.Handlers = append(store.Handlers, s.Handler)
	}
	apply(store)
}

// trim returns the part of a Node that controllers read. Most of its size is in the list of images and in managedFields.
func trim(node *corev1.Node) *corev1.Node {
	kept := &corev1.Node{ObjectMeta: node.ObjectMeta, Spec: node.Spec}
	kept.Status.NodeInfo.BootID = node.Status.NodeInfo.BootID
	kept.Status.Conditions = make([]corev1.NodeCondition, len(node.Status.Conditions))
	for i, c := range node.Status.Conditions {
		kept.Status.Conditions[i] = corev1.NodeCondition{Type: unique.Make(c.Type).Value(), Status: unique.Make(c.Status).Value(), LastHeartbeatTime: c.LastHeartbeatTime, LastTransitionTime: c.LastTransitionTime}
	}

	managers := sets.New[string]()
	if slices.ContainsFunc(node.Spec.Taints, isStartupTaint) { // A NodeGate names the controller that keeps adding its taint.
		managers = fields.Managers(node, "spec", "taints")
	}
	if node.Spec.Unschedulable { // The answer of a drain names who has set the cordon.
		managers = managers.Union(fields.Managers(node, "spec", "unschedulable"))
	}
	kept.ManagedFields = lists.Filter(node.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return managers.Has(e.Manager) })
	return kept
}

func isStartupTaint(t corev1.Taint) bool {
	return taints.IsStartupKey(t.Key) && t.Key != corev1.TaintNodeNotReady
}
